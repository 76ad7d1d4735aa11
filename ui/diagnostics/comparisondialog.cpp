#include "ui/diagnostics/comparisondialog.h"

#include "sync/internal/widgets/accessibility.h"
#include "sync/internal/widgets/themedicon.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/presentation/entrytext.h"
#include "ui/widgets/dialogsize.h"
#include "ui_comparisondialog.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

enum DifferenceColumn { DifferenceKindColumn, LocalVersionColumn, ServerVersionColumn };

/// Keeps the dialog responsive if the server has lost all entries.
constexpr int maxDifferenceRows = 1000;

QString differenceKindText(RecordDifference::Kind kind)
{
    switch (kind) {
    case RecordDifference::Kind::MissingOnServer: return ComparisonDialog::tr("Missing on the server");
    case RecordDifference::Kind::DifferentContent: return ComparisonDialog::tr("Different content");
    case RecordDifference::Kind::MissingLocally: return ComparisonDialog::tr("Missing on this device");
    case RecordDifference::Kind::NotDownloaded: break;
    }
    return ComparisonDialog::tr("Not downloaded yet");
}

QString comparisonSummary(const ServerComparison &comparison)
{
    const auto mismatches = static_cast<int>(comparison.mismatchCount());
    const auto notDownloaded = static_cast<int>(comparison.count(RecordDifference::Kind::NotDownloaded));
    const auto unsynced = static_cast<int>(comparison.unsyncedCount);
    QStringList sentences{ComparisonDialog::tr("%Ln synced record(s) compared with the server.", nullptr,
                                               static_cast<int>(comparison.comparedCount))};
    if (mismatches > 0)
        sentences << ComparisonDialog::tr("%Ln record(s) must be repaired.", nullptr, mismatches);
    else
        sentences << ComparisonDialog::tr("No repair is needed.");
    if (notDownloaded > 0)
        sentences << ComparisonDialog::tr("The next sync will download %Ln change(s).", nullptr,
                                          notDownloaded);
    if (unsynced > 0)
        sentences << ComparisonDialog::tr(
            "%Ln record(s) with a pending change, an error or a conflict skipped.", nullptr, unsynced);
    if (comparison.differences.size() > maxDifferenceRows)
        sentences
            << ComparisonDialog::tr("Only the first %L1 differences are listed.").arg(maxDifferenceRows);
    return sentences.join(QLatin1Char(' '));
}

} // namespace

ComparisonDialog::ComparisonDialog(QWidget *parent)
    : QDialog(parent),
      ui(std::make_unique<Ui::ComparisonDialog>())
{
    ui->setupUi(this);
    resizeInCharacters(*this, 120, 26);
    QHeaderView *header = ui->differenceTree->header();
    header->setSectionsMovable(false);
    header->setSectionResizeMode(QHeaderView::Stretch);
    header->setSectionResizeMode(DifferenceKindColumn, QHeaderView::ResizeToContents);
    showProgress(0);

    connect(ui->compareButton, &QPushButton::clicked, this, &ComparisonDialog::compareRequested);
    connect(ui->repairButton, &QPushButton::clicked, this, &ComparisonDialog::repairRequested);
    connect(ui->buttonBox, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

ComparisonDialog::~ComparisonDialog() = default;

void ComparisonDialog::showProgress(qint64 receivedCount)
{
    setState(State::Running,
             tr("Comparing… %Ln record(s) read from the server.", nullptr, static_cast<int>(receivedCount)),
             themedIcon("verify"_L1, Severity::Muted));
}

void ComparisonDialog::showRepairing()
{
    setState(State::Running, tr("Repairing… The repair continues if you close this dialog."),
             themedIcon("sync-now"_L1, Severity::Muted));
}

void ComparisonDialog::showResult(const ServerComparison &comparison)
{
    const QString summary = comparisonSummary(comparison);
    if (comparison.mismatchCount() > 0)
        setState(State::Repairable, summary, themedIcon("needs-attention"_L1, Severity::Error));
    else
        setState(State::Finished, summary, themedIcon("synced"_L1, Severity::Information));
    for (const RecordDifference &difference : comparison.differences.mid(0, maxDifferenceRows))
        addRow(difference);
    announce(this, summary);
}

void ComparisonDialog::showError(const QString &text)
{
    setState(State::Finished, tr("The entries could not be compared with the server."),
             themedIcon("verify"_L1, Severity::Muted));
    ui->errorMessage->showError(text);
}

void ComparisonDialog::setState(State state, const QString &text, const QIcon &icon)
{
    ui->statusLabel->setText(text);
    ui->statusIcon->setIcon(icon);
    ui->errorMessage->clear();
    ui->differenceTree->clear();
    ui->progressBar->setVisible(state == State::Running);
    ui->compareButton->setEnabled(state != State::Running);
    ui->repairButton->setEnabled(state == State::Repairable);
    ui->repairHintLabel->setVisible(state == State::Repairable);
}

void ComparisonDialog::addRow(const RecordDifference &difference)
{
    auto *item = new QTreeWidgetItem({differenceKindText(difference.kind)});
    const auto setVersion = [&](DifferenceColumn column, const std::optional<Fields> &fields) {
        if (!fields) {
            item->setText(column, fieldText({}, locale()));
            return;
        }
        const Collection &collection = difference.collection;
        QStringList lines{headlineText(collection, *fields, m_trackers, locale()),
                          recordedAtText(collection, *fields, locale()),
                          detailLines(collection, *fields, m_trackers, locale()).join(u' ').simplified()};
        lines.removeAll(QString());
        item->setText(column, lines.join(u'\n'));
        item->setToolTip(column, plainToolTip(recordText(collection, *fields, m_trackers, locale())));
    };
    setVersion(LocalVersionColumn, difference.local);
    setVersion(ServerVersionColumn, difference.remote);
    ui->differenceTree->addTopLevelItem(item);
}

} // namespace daybook
