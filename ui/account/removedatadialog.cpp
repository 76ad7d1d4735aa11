#include "ui/account/removedatadialog.h"

#include "sync/internal/widgets/inlinemessage.h"
#include "ui/presentation/errortext.h"
#include "ui/widgets/screenfitter.h"

#include <QBoxLayout>
#include <QDialogButtonBox>
#include <QFileInfo>
#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

RemoveDataDialog::RemoveDataDialog(const QString &username, QWidget *parent)
    : QDialog(parent),
      m_username(username),
      m_warning(new InlineMessage(this)),
      m_textLabel(new QLabel(this)),
      m_progressBar(new QProgressBar(this)),
      m_confirmationLabel(new QLabel(tr("Type %1 to confirm:").arg(username), this)),
      m_confirmationEdit(new QLineEdit(this))
{
    setWindowTitle(tr("Remove Account Data"));
    setMinimumWidth(fontMetrics().averageCharWidth() * 72);
    m_textLabel->setTextFormat(Qt::PlainText);
    m_textLabel->setWordWrap(true);
    m_progressBar->setRange(0, 0);
    m_progressBar->setAccessibleName(windowTitle());
    m_confirmationLabel->setTextFormat(Qt::PlainText);
    m_confirmationEdit->setObjectName(u"confirmationEdit"_s);
    m_confirmationEdit->setAccessibleName(m_confirmationLabel->text());

    // The dialog can open without user action, so the buttons have no mnemonics.
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Cancel | QDialogButtonBox::Close, this);
    m_cancelButton = buttons->button(QDialogButtonBox::Cancel);
    m_closeButton = buttons->button(QDialogButtonBox::Close);
    m_closeButton->setObjectName(u"closeButton"_s);
    m_removeButton = buttons->addButton(tr("Remove Data"), QDialogButtonBox::ActionRole);
    m_removeButton->setObjectName(u"removeButton"_s);
    m_removeButton->setEnabled(false);
    m_retryButton = buttons->addButton(tr("Retry"), QDialogButtonBox::ActionRole);
    m_retryButton->setObjectName(u"retryButton"_s);
    m_deleteButton = buttons->addButton(tr("Delete Damaged Files"), QDialogButtonBox::ActionRole);
    m_deleteButton->setObjectName(u"deleteDamagedButton"_s);

    auto *confirmationLayout = new QHBoxLayout;
    confirmationLayout->addWidget(m_confirmationLabel);
    confirmationLayout->addWidget(m_confirmationEdit, 1);
    auto *mainLayout = new QVBoxLayout(this);
    mainLayout->addWidget(m_warning);
    mainLayout->addWidget(m_textLabel);
    mainLayout->addWidget(m_progressBar);
    mainLayout->addLayout(confirmationLayout);
    mainLayout->addStretch();
    mainLayout->addWidget(buttons);

    connect(m_confirmationEdit, &QLineEdit::textChanged, this,
            [this](const QString &text) { m_removeButton->setEnabled(text.trimmed() == m_username); });
    connect(m_removeButton, &QPushButton::clicked, this, &RemoveDataDialog::removalConfirmed);
    connect(m_retryButton, &QPushButton::clicked, this, &RemoveDataDialog::retryRequested);
    connect(m_deleteButton, &QPushButton::clicked, this,
            [this] { Q_EMIT deletionConfirmed(m_damagedFiles); });
    connect(buttons, &QDialogButtonBox::rejected, this, &RemoveDataDialog::reject);
    setPhase(Phase::Comparing, tr("Checking that the server has all entries…"));
}

void RemoveDataDialog::addJournalDraftNote()
{
    auto *label = new QLabel(tr("The removal includes the draft of a journal entry."), this);
    label->setWordWrap(true);
    auto *mainLayout = qobject_cast<QBoxLayout *>(contentsLayout(*this));
    mainLayout->insertWidget(mainLayout->indexOf(m_textLabel) + 1, label);
    label->show(); // An open dialog would show it only after the height is calculated.
    setPhase(m_phase, m_textLabel->text()); // Updates the height.
}

void RemoveDataDialog::setComparedCount(qint64 count)
{
    if (m_phase == Phase::Comparing && count > 0)
        m_textLabel->setText(tr("Checking that the server has all entries… (%L1)").arg(count));
}

void RemoveDataDialog::warnAboutUnconfirmedEntries(qint64 count)
{
    askForConfirmation(
        tr("%Ln entry(s) on this device did not match the server.", nullptr, static_cast<int>(count)),
        tr("To keep these entries, cancel, then sync and compare with the server, or export them."));
}

void RemoveDataDialog::warnAboutFailedComparison(const Error &error)
{
    askForConfirmation(tr("Daybook could not check that the server has all entries.") + QLatin1Char('\n') +
                           errorText(error),
                       tr("To be safe, cancel, then try again later or export the entries."));
}

void RemoveDataDialog::warnAboutOfflineMode()
{
    askForConfirmation(tr("Daybook cannot check that the server has all entries while you work offline."),
                       tr("To be safe, cancel and turn off Work Offline."));
}

void RemoveDataDialog::warnAboutSignedOutAccount()
{
    askForConfirmation(
        tr("Daybook cannot check that the server has all entries, because %1 is signed out.").arg(m_username),
        tr("To be safe, cancel, sign in as %1, and remove the data when you sign out.").arg(m_username));
}

void RemoveDataDialog::warnAboutJournalDraft()
{
    askForConfirmation(tr("The server has all saved entries, but drafts are not synced."),
                       tr("To keep the draft, cancel, open the journal and save the entry."));
}

void RemoveDataDialog::askForConfirmation(const QString &warning, const QString &advice)
{
    setPhase(Phase::Confirming,
             tr("If you remove the data of %1, entries and changes that only this device has are lost "
                "permanently.")
                     .arg(m_username) +
                 u"\n\n"_s + advice,
             warning);
    m_confirmationEdit->setFocus();
}

void RemoveDataDialog::showRemoving()
{
    setPhase(Phase::Removing, tr("Removing the account's data from this device…"));
}

void RemoveDataDialog::showRemoved()
{
    setPhase(Phase::Finished, tr("The account's data was removed from this device. Exports and backups, "
                                 "including automatic backups, were not changed."));
}

void RemoveDataDialog::offerToDeleteDamagedFiles(const QStringList &files, const QString &problem)
{
    m_damagedFiles = files;
    QStringList names;
    for (const QString &path : files)
        names += QFileInfo(path).fileName();
    setPhase(Phase::OfferingDeletion,
             tr("The account's data was removed, except from these damaged files in the data folder, which "
                "Daybook cannot edit:") +
                 u"\n\n"_s + names.join(u'\n') + u"\n\n"_s +
                 tr("They may also have the only copy of entries of other accounts, or of entries without an "
                    "account. If you delete the files, those entries are lost permanently."),
             problem);
}

void RemoveDataDialog::showNotRemoved(const Error &error)
{
    setPhase(Phase::Finished, tr("No data was removed."), errorText(error));
}

void RemoveDataDialog::showIncomplete(const Error &error)
{
    setPhase(Phase::Incomplete,
             tr("Some data of the removed account may still be readable on this device. Daybook tries again "
                "at the next start."),
             errorText(error));
}

void RemoveDataDialog::reject()
{
    if (m_phase != Phase::Removing)
        QDialog::reject();
}

void RemoveDataDialog::setPhase(Phase phase, const QString &text, const QString &warning)
{
    m_phase = phase;
    m_textLabel->setText(text);
    if (warning.isEmpty())
        m_warning->clear();
    else
        m_warning->showError(warning);
    const bool isConfirming = phase == Phase::Confirming;
    const bool hasResult =
        phase == Phase::Incomplete || phase == Phase::OfferingDeletion || phase == Phase::Finished;
    m_progressBar->setVisible(!isConfirming && !hasResult);
    m_confirmationLabel->setVisible(isConfirming);
    m_confirmationEdit->setVisible(isConfirming);
    m_removeButton->setVisible(isConfirming);
    m_retryButton->setVisible(phase == Phase::Incomplete);
    m_deleteButton->setVisible(phase == Phase::OfferingDeletion);
    m_cancelButton->setVisible(!hasResult);
    m_cancelButton->setEnabled(phase != Phase::Removing);
    m_closeButton->setVisible(hasResult);
    if (isConfirming)
        m_removeButton->setDefault(true);
    else if (hasResult)
        m_closeButton->setDefault(true);
    else
        m_cancelButton->setDefault(true);
    if (hasResult)
        m_closeButton->setFocus();
    layout()->activate();
    const int dialogWidth = isVisible() ? width() : minimumWidth();
    resize(dialogWidth, layout()->totalHeightForWidth(dialogWidth));
}

} // namespace daybook
