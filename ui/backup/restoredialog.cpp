#include "ui/backup/restoredialog.h"

#include "models/calendar/datetimeformat.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "sync/internal/widgets/placeholderlabel.h"
#include "sync/internal/widgets/savefiledialog.h"
#include "ui/backup/restoremodel.h"
#include "ui/presentation/errortext.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/dialogsize.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QFileDialog>
#include <QHeaderView>
#include <QLabel>
#include <QListWidget>
#include <QProgressBar>
#include <QPushButton>
#include <QTreeView>
#include <QVBoxLayout>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr int backupPathRole = Qt::UserRole;

QListWidgetItem *createBackupItem(const QString &text, const QString &path)
{
    auto *item = new QListWidgetItem(text);
    item->setData(backupPathRole, path);
    item->setToolTip(plainToolTip(QDir::toNativeSeparators(path)));
    return item;
}

QString backupSourceText(const RestoreReport &report)
{
    if (report.source.isLocalOnly())
        return RestoreDialog::tr("The backup contains entries that were created without an account.");
    return RestoreDialog::tr("The backup contains the entries of %1 at %2.")
        .arg(report.source.username, report.source.serverOrigin);
}

QString restoreSummaryText(const RestoreReport &report)
{
    const auto number = [](qint64 count) { return QLocale().toString(count); };
    QStringList lines = {backupSourceText(report),
                         RestoreDialog::tr("Records to add: %1").arg(number(report.added)),
                         RestoreDialog::tr("Unchanged records: %1").arg(number(report.unchanged)),
                         RestoreDialog::tr("Records that are not in the backup and are kept: %1")
                             .arg(number(report.notInBackup))};
    if (report.skipped > 0)
        lines += RestoreDialog::tr("Records that are skipped because of a conflict: %1")
                     .arg(number(report.skipped));
    if (report.ofOtherAccount > 0)
        lines += RestoreDialog::tr("Records that are skipped because they were moved to another account: %1")
                     .arg(number(report.ofOtherAccount));
    if (!report.differences.isEmpty())
        lines +=
            RestoreDialog::tr(
                "Records that were changed or deleted since, and are restored only if you select them: %1")
                .arg(number(report.differences.size()));
    return lines.join(u'\n');
}

} // namespace

RestoreDialog::RestoreDialog(const QList<Snapshot> &snapshots, QWidget *parent)
    : QDialog(parent),
      m_sources(new QListWidget),
      m_chooseButton(new QPushButton(tr("Choose &File…"))),
      m_summary(createWrappingLabel()),
      m_differences(new RestoreModel(this)),
      m_differenceView(new QTreeView),
      m_selectAll(new QCheckBox(tr("S&elect all"))),
      m_message(new InlineMessage),
      m_allowOtherAccount(new QCheckBox(tr("Copy the entries to the current &account"))),
      m_progress(new QProgressBar),
      m_restoreButton(new QPushButton(tr("&Restore"))),
      m_closeButton(new QPushButton)
{
    setWindowTitle(tr("Restore Entries"));
    setupUi();
    for (const Snapshot &snapshot : snapshots) {
        const QString time =
            locale().toString(toUtcDateTime(snapshot.createdAt).toLocalTime(), dateTimeFormat(locale()));
        QString text = tr("%1 (daily snapshot)");
        if (snapshot.reason == Snapshot::Reason::Migration)
            text = tr("%1 (snapshot before an upgrade)");
        else if (snapshot.reason == Snapshot::Reason::AutomaticBackup)
            text = tr("%1 (automatic backup)");
        m_sources->addItem(createBackupItem(text.arg(time), snapshot.path));
    }
    connect(m_sources, &QListWidget::currentItemChanged, this, [this] {
        m_allowOtherAccount->setChecked(false);
        m_allowOtherAccount->hide();
        sendRequest(State::Previewing);
    });
    connect(m_allowOtherAccount, &QCheckBox::clicked, this, [this] { sendRequest(State::Previewing); });
    connect(m_selectAll, &QCheckBox::clicked, m_differences, &RestoreModel::setAllSelected);
    connect(m_differences, &RestoreModel::dataChanged, this, [this] { setState(m_state); });
    connect(m_chooseButton, &QPushButton::clicked, this, &RestoreDialog::chooseFile);
    connect(m_restoreButton, &QPushButton::clicked, this, [this] { sendRequest(State::Restoring); });
    connect(m_closeButton, &QPushButton::clicked, this, &RestoreDialog::reject);
    setState(State::Idle);
}

void RestoreDialog::setupUi()
{
    m_sources->setAccessibleName(tr("Backups and snapshots"));
    new PlaceholderLabel(tr("There are no snapshots yet."), m_sources);
    // Otherwise the list makes its first row current on focus, but does not highlight it.
    connect(m_sources, &QListWidget::currentItemChanged, this, [](QListWidgetItem *item) {
        if (item)
            item->setSelected(true);
    });
    m_chooseButton->setAutoDefault(false);
    m_summary->setAlignment(Qt::AlignTop);
    m_summary->setMinimumHeight(fontMetrics().lineSpacing() * 5);
    m_differenceView->setModel(m_differences);
    m_differenceView->setAccessibleName(tr("Changed and deleted records"));
    m_differenceView->setRootIsDecorated(false);
    m_differenceView->setUniformRowHeights(true);
    m_differenceView->header()->setSectionResizeMode(QHeaderView::Stretch);
    m_selectAll->setObjectName(u"selectAllCheckBox"_s);
    m_allowOtherAccount->setObjectName(u"otherAccountCheckBox"_s);
    m_allowOtherAccount->hide();
    m_progress->setTextVisible(false);
    m_progress->setAccessibleName(tr("Restore progress"));
    m_restoreButton->setObjectName(u"restoreButton"_s);
    auto *buttons = new QDialogButtonBox;
    buttons->addButton(m_restoreButton, QDialogButtonBox::AcceptRole);
    buttons->addButton(m_closeButton, QDialogButtonBox::RejectRole);

    auto *layout = new QVBoxLayout(this);
    layout->addWidget(createBuddyLabel(tr("&Backup to restore:"), m_sources));
    layout->addWidget(m_sources, 1);
    layout->addWidget(m_chooseButton, 0, Qt::AlignLeading);
    layout->addWidget(m_message);
    layout->addWidget(m_allowOtherAccount);
    layout->addWidget(m_summary);
    layout->addWidget(m_differenceView, 2);
    layout->addWidget(m_selectAll);
    layout->addWidget(m_progress);
    layout->addWidget(buttons);
    resizeInCharacters(*this, 110, 32);
}

void RestoreDialog::chooseFile()
{
    // The file dialog is a sibling, because this dialog may be deleted while it runs a nested event loop.
    auto *dialog = new QFileDialog(parentWidget(), tr("Choose Backup"), defaultFileDialogFolder());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    dialog->setNameFilters({tr("Daybook backups (*.daybook *.sqlite)"), tr("All files (*)")});
    connect(dialog, &QFileDialog::fileSelected, this, &RestoreDialog::selectFile);
    dialog->open();
}

void RestoreDialog::selectFile(const QString &path)
{
    if (m_state == State::Restoring)
        return;
    m_sources->insertItem(0, createBackupItem(QFileInfo(path).fileName(), path));
    m_sources->setCurrentRow(0);
}

void RestoreDialog::sendRequest(State state)
{
    const QListWidgetItem *item = m_sources->currentItem();
    if (!item)
        return;
    const bool isPreview = state == State::Previewing;
    m_message->clear();
    if (isPreview) {
        m_summary->setText(tr("Comparing…"));
        m_differences->setDifferences({});
    }
    m_progress->setValue(0);
    setState(state);
    Q_EMIT restoreRequested({.path = item->data(backupPathRole).toString(),
                             .isPreview = isPreview,
                             .allowsOtherAccount = m_allowOtherAccount->isChecked(),
                             .selectedIds = m_differences->selectedIds()});
}

void RestoreDialog::setTrackers(const TrackerList &trackers) { m_differences->setTrackers(trackers); }

void RestoreDialog::setProgress(double fraction) { m_progress->setValue(qRound(fraction * 100)); }

void RestoreDialog::setResult(const Result<RestoreReport> &result)
{
    const bool isRestore = m_state == State::Restoring;
    m_summary->clear();
    if (result) {
        if (isRestore)
            m_message->showSuccess(
                tr("%Ln record(s) restored.", nullptr, static_cast<int>(result->added + result->changed)));
        else
            m_summary->setText(restoreSummaryText(*result));
        if (result->changed > 0)
            m_summary->setText(tr("The replaced values of changed entries remain under Earlier Versions."));
        m_hasAdditions = !isRestore && result->added > 0;
        m_differences->setDifferences(result->differences);
        setState(State::Ready);
    } else {
        const Error &error = result.error();
        if (error.kind != ErrorKind::Canceled)
            m_message->showError(errorText(error));
        if (error.code == backupcode::otherAccount)
            m_allowOtherAccount->show();
        const bool isInterrupted = isRestore && error.kind != ErrorKind::InvalidArgument;
        if (isInterrupted)
            m_summary->setText(
                tr("The restore is incomplete. Click Restore to restore the remaining entries."));
        setState(isInterrupted ? State::Ready : State::Idle);
    }
    growToFit(*this);
}

void RestoreDialog::reject()
{
    const bool isRestoring = m_state == State::Restoring;
    Q_EMIT stopRequested();
    if (!isRestoring)
        QDialog::reject();
}

void RestoreDialog::setState(State state)
{
    m_state = state;
    const bool isRestoring = state == State::Restoring;
    if (isRestoring)
        m_closeButton->setFocus();
    m_sources->setEnabled(!isRestoring);
    m_chooseButton->setEnabled(!isRestoring);
    m_allowOtherAccount->setEnabled(!isRestoring);
    m_progress->setVisible(isRestoring || state == State::Previewing);
    for (QWidget *widget : QWidgetList{m_differenceView, m_selectAll}) {
        widget->setVisible(m_differences->rowCount() > 0);
        widget->setEnabled(!isRestoring);
    }
    const qsizetype selectedCount = m_differences->selectedIds().size();
    m_selectAll->setChecked(selectedCount == m_differences->rowCount());
    m_restoreButton->setEnabled(state == State::Ready && (m_hasAdditions || selectedCount > 0));
    m_closeButton->setText(isRestoring ? tr("&Stop") : tr("&Close"));
}

} // namespace daybook
