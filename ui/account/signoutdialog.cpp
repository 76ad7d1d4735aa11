#include "ui/account/signoutdialog.h"

#include "sync/internal/problemtext.h"
#include "sync/internal/widgets/savefiledialog.h"
#include "ui/presentation/syncblocker.h"
#include "ui/widgets/dialogsize.h"
#include "ui_signoutdialog.h"

#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// In pixels. A wide dialog wraps fewer hints, but it must fit a small screen.
constexpr int maxInitialWidth = 600;

/// Escapes ampersands, which would otherwise mark a mnemonic.
QString escapeMnemonics(QString name) { return name.replace(QLatin1Char('&'), "&&"_L1); }

} // namespace

SignOutDialog::SignOutDialog(const ViewState &state, QWidget *parent)
    : QDialog(parent),
      ui(std::make_unique<Ui::SignOutDialog>()),
      m_viewState(state)
{
    ui->setupUi(this);
    setMinimumWidth(std::min(fontMetrics().averageCharWidth() * 100, maxInitialWidth));
    m_signOutButton = ui->buttonBox->button(QDialogButtonBox::Ok);
    m_signOutButton->setObjectName(u"signOutButton"_s);
    m_signOutButton->setText(tr("Sign Out"));
    for (QLabel *hint : {ui->keepHintLabel, ui->exportHintLabel, ui->removeHintLabel})
        hint->setForegroundRole(QPalette::PlaceholderText);

    // The .ui file defines this text with a %1 placeholder.
    ui->keepRadioButton->setText(ui->keepRadioButton->text().arg(escapeMnemonics(state.account.username)));

    connect(ui->buttonBox, &QDialogButtonBox::accepted, this, &SignOutDialog::submit);
    connect(ui->buttonBox, &QDialogButtonBox::rejected, this, &SignOutDialog::reject);

    ui->keepRadioButton->setFocus();
    updateControls();
}

SignOutDialog::~SignOutDialog() = default;

/// Updates the hint below each choice. The hints mention rejected or conflicting changes, which are not sent
/// automatically, and unacknowledged changes, which may already be on the server, only if there are any.
void SignOutDialog::updateHints()
{
    const QString &name = m_viewState.account.username;
    const bool hasPending = m_viewState.queue.queued() > 0;
    const bool hasFailed = m_viewState.queue.queued() < m_viewState.queue.unfinished();
    const bool hasUnacknowledged = m_viewState.unacknowledgedCount > 0;
    const auto setHint = [](QRadioButton *option, QLabel *label, const QString &hint) {
        option->setAccessibleDescription(hint);
        label->setText(hint);
    };

    QString keepHint;
    if (!hasPending && !hasFailed)
        keepHint = tr("The entries are available immediately when %1 signs in again.");
    else if (!hasFailed)
        keepHint = tr("The changes are synced when %1 signs in again.");
    else if (hasPending)
        keepHint =
            tr("Pending changes are synced when %1 signs in again. The others must be resolved first.");
    else
        keepHint = tr("The changes are synced after %1 signs in again and resolves them.");
    setHint(ui->keepRadioButton, ui->keepHintLabel, keepHint.arg(name));

    QString exportHint = tr("Save unsynced entries to a file, then discard them. Changes to trackers "
                            "and settings are kept.");
    if (hasUnacknowledged)
        exportHint = tr("Save unsynced entries to a file, then discard them. Unconfirmed changes, and "
                        "changes to trackers and settings, are kept until %1 signs in again.")
                         .arg(name);
    setHint(ui->exportRadioButton, ui->exportHintLabel, exportHint);
    setHint(ui->removeRadioButton, ui->removeHintLabel,
            tr("Daybook first checks that the server has all entries."));
}

QString SignOutDialog::syncStatusText() const
{
    if (const QString reason = syncBlockerFor(m_viewState).reason; !reason.isEmpty())
        return tr("Not syncing: %1.").arg(reason);
    if (m_viewState.service.isBusy)
        return tr("Syncing…");
    if (m_viewState.service.lastErrorCode.isEmpty())
        return tr("Some changes are still pending.");
    return tr("Not syncing: %1.").arg(problemText(m_viewState.service.lastErrorCode).reason);
}

QString SignOutDialog::countsText() const
{
    const QueueSummary &queue = m_viewState.queue;
    if (queue.unfinished() == 0)
        return tr("All changes are synced.");
    const auto unconfirmed = static_cast<int>(std::min(m_viewState.unacknowledgedCount, queue.queued()));
    const auto unsent = static_cast<int>(queue.queued()) - unconfirmed;
    const auto rejected = static_cast<int>(queue.needAttention());
    const auto conflicts = static_cast<int>(queue.conflict);
    QStringList parts;
    if (unsent > 0)
        parts += tr("%Ln change(s) not sent yet", nullptr, unsent);
    if (unconfirmed > 0)
        parts += tr("%Ln change(s) sent but unconfirmed", nullptr, unconfirmed);
    if (rejected > 0)
        parts += tr("%Ln change(s) needing attention", nullptr, rejected);
    if (conflicts > 0)
        parts += tr("%Ln conflict(s) with another device", nullptr, conflicts);
    if (parts.size() == 1)
        return parts.first();
    return tr("%Ln change(s) not synced:", nullptr, static_cast<int>(queue.unfinished())) + u' ' +
           parts.join(u" · "_s);
}

void SignOutDialog::setViewState(const ViewState &state)
{
    if (m_phase != Phase::Choosing || !state.isQueueKnown)
        return;
    m_viewState = state;
    updateControls();
}

void SignOutDialog::showError(const QString &text)
{
    setPhase(Phase::Choosing);
    ui->errorMessage->showError(text);
    growToFit(*this);
}

void SignOutDialog::setPhase(Phase phase)
{
    m_phase = phase;
    ui->errorMessage->clear();
    updateControls();
}

void SignOutDialog::updateControls()
{
    const bool isChoosing = m_phase == Phase::Choosing;
    const bool hasPending = m_viewState.queue.queued() > 0;
    ui->countsLabel->setText(countsText());
    updateHints();
    const bool hasUnsynced = m_viewState.queue.unfinished() > 0;
    ui->exportRadioButton->setVisible(hasUnsynced);
    ui->exportHintLabel->setVisible(hasUnsynced);
    for (QRadioButton *option : {ui->keepRadioButton, ui->exportRadioButton, ui->removeRadioButton})
        option->setEnabled(isChoosing);
    if (!hasUnsynced && ui->exportRadioButton->isChecked())
        ui->keepRadioButton->setChecked(true);

    ui->syncStatusLabel->setVisible(hasPending);
    ui->syncStatusLabel->setText(syncStatusText());
    ui->progressBar->setVisible(hasPending && syncBlockerFor(m_viewState).reason.isEmpty());
    m_syncTotal = std::max(m_syncTotal, m_viewState.queue.queued());
    ui->progressBar->setMaximum(static_cast<int>(m_syncTotal));
    ui->progressBar->setValue(static_cast<int>(m_syncTotal - m_viewState.queue.queued()));

    m_signOutButton->setEnabled(isChoosing);
    growToFit(*this);
}

void SignOutDialog::showEvent(QShowEvent *event)
{
    QDialog::showEvent(event);
    resize(width(), layout()->totalHeightForWidth(width())); // The size hint of wrapped labels is too tall.
}

void SignOutDialog::submit()
{
    if (ui->keepRadioButton->isChecked()) {
        setPhase(Phase::SignedOut);
        Q_EMIT signOutRequested();
    } else if (ui->exportRadioButton->isChecked()) {
        chooseExportFile();
    } else {
        accept();
        Q_EMIT removeDataRequested(m_viewState.account);
    }
}

void SignOutDialog::chooseExportFile()
{
    openSaveFileDialog(
        this, tr("Export Unsynced Entries"), {tr("CSV files (*.csv)"), tr("JSON files (*.json)")},
        u"daybook-%1-unsynced"_s.arg(m_viewState.account.username), [this](const QString &path) {
            setPhase(Phase::Discarding);
            Q_EMIT discardRequested(path);
        });
}

void SignOutDialog::reject()
{
    if (m_phase != Phase::Discarding)
        QDialog::reject();
}

} // namespace daybook
