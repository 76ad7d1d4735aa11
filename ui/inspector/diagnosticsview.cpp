#include "ui/inspector/diagnosticsview.h"

#include "sync/internal/widgets/placeholderlabel.h"
#include "sync/internal/widgets/savefiledialog.h"
#include "sync/internal/widgets/secondarytextdelegate.h"
#include "sync/internal/widgets/themedicon.h"
#include "sync/internal/widgets/treerows.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/widgets/progressdialog.h"
#include "ui_diagnosticsview.h"

#include <QAction>
#include <QClipboard>
#include <QDate>
#include <QDir>
#include <QGuiApplication>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

enum MetricColumn { LabelColumn, ValueColumn, NameColumn, MetricColumnCount };

} // namespace

DiagnosticsView::DiagnosticsView(QWidget *parent)
    : QWidget(parent),
      ui(std::make_unique<Ui::DiagnosticsView>())
{
    ui->setupUi(this);
    setupMetricsView();
    ui->refreshButton->setIcon(themedIcon("sync-now"_L1));
    ui->verifyButton->setIcon(themedIcon("verify"_L1));
    ui->saveReportButton->setIcon(themedIcon("save-report"_L1));
    ui->violationsEdit->setMinimumHeight(fontMetrics().lineSpacing() * 4);
    ui->violationsEdit->hide();
    ui->savedLabel->hide();
    ui->progressBar->setFixedSize(fontMetrics().averageCharWidth() * 16, fontMetrics().height());
    QSizePolicy policy = ui->progressBar->sizePolicy();
    policy.setRetainSizeWhenHidden(true); // Keep the layout stable.
    ui->progressBar->setSizePolicy(policy);
    setVerifying(false);
    showVerifyHint();

    connect(ui->refreshButton, &QPushButton::clicked, this, [this] {
        ui->errorMessage->clear();
        Q_EMIT metricsRequested();
    });
    connect(ui->verifyButton, &QPushButton::clicked, this, [this] {
        beginVerification();
        Q_EMIT verifyRequested();
    });
    connect(ui->stopVerifyingButton, &QPushButton::clicked, this, &DiagnosticsView::cancelRequested);
    connect(ui->saveReportButton, &QPushButton::clicked, this, &DiagnosticsView::saveReport);
}

DiagnosticsView::~DiagnosticsView() = default;

void DiagnosticsView::setupMetricsView()
{
    QTreeWidget *tree = ui->metricsTree;
    tree->headerItem()->setTextAlignment(ValueColumn, Qt::AlignRight | Qt::AlignVCenter);
    tree->setItemDelegateForColumn(NameColumn, new SecondaryTextDelegate(tree));
    QHeaderView *header = tree->header();
    header->setSectionsMovable(false);
    header->setSectionResizeMode(LabelColumn, QHeaderView::Stretch);
    header->setSectionResizeMode(ValueColumn, QHeaderView::ResizeToContents);
    header->setSectionResizeMode(NameColumn, QHeaderView::Stretch);
    new PlaceholderLabel(tr("Loading…"), tree);

    auto *copyAction = new QAction(themedIcon("copy"_L1), tr("Copy"), tree);
    copyAction->setShortcut(QKeySequence::Copy);
    copyAction->setShortcutContext(Qt::WidgetShortcut);
    connect(copyAction, &QAction::triggered, this, &DiagnosticsView::copySelection);
    tree->addAction(copyAction);
}

void DiagnosticsView::beginVerification()
{
    ui->errorMessage->clear();
    ui->violationsEdit->hide();
    setVerifying(true);
    setStatus(tr("Verifying…"), themedIcon("verify"_L1, Severity::Muted));
    setProgress(0);
}

void DiagnosticsView::setProgress(double fraction) { showFraction(*ui->progressBar, fraction); }

void DiagnosticsView::endVerification()
{
    if (ui->progressBar->isVisibleTo(this))
        showVerifyHint();
    setVerifying(false);
}

/// Updates the children of \p group in place, which preserves the selection and the scroll position.
void DiagnosticsView::updateGroup(QTreeWidgetItem *group, const QList<DiagnosticMetric> &rows) const
{
    QStringList keys;
    for (const DiagnosticMetric &metric : rows)
        keys.append(metric.name + QLatin1Char('\n') + metric.label);
    updateChildItems(group, keys);
    for (int row = 0; row < rows.size(); ++row) {
        QTreeWidgetItem *item = group->child(row);
        item->setText(LabelColumn, rows[row].label);
        item->setText(ValueColumn, rows[row].value.isEmpty() ? tr("Unknown") : rows[row].value);
        item->setText(NameColumn, rows[row].name);
        item->setTextAlignment(ValueColumn, Qt::AlignRight | Qt::AlignVCenter);
        for (const MetricColumn column : {LabelColumn, NameColumn})
            item->setToolTip(column, plainToolTip(item->text(column)));
    }
}

void DiagnosticsView::setVerifying(bool verifying)
{
    ui->progressBar->setVisible(verifying);
    ui->verifyButton->setEnabled(!verifying);
    ui->saveReportButton->setEnabled(!verifying);
    ui->stopVerifyingButton->setVisible(verifying);
}

void DiagnosticsView::showVerifyHint()
{
    setStatus(tr("Click Verify to check the integrity of the database."),
              themedIcon("verify"_L1, Severity::Muted));
}

void DiagnosticsView::setStatus(const QString &text, const QIcon &icon)
{
    ui->outcomeLabel->setText(text);
    ui->statusIcon->setIcon(icon);
}

void DiagnosticsView::copySelection() const
{
    QString text;
    for (QTreeWidgetItemIterator it(ui->metricsTree, QTreeWidgetItemIterator::Selected); *it; ++it) {
        QStringList cells;
        for (int column = LabelColumn; column < MetricColumnCount; ++column)
            cells.append((*it)->text(column));
        while (cells.last().isEmpty()) // Group rows have only a label.
            cells.removeLast();
        text += cells.join(QLatin1Char('\t')) + QLatin1Char('\n');
    }
    QGuiApplication::clipboard()->setText(text);
}

void DiagnosticsView::saveReport()
{
    const QString name = u"daybook-report-%1"_s.arg(QDate::currentDate().toString(Qt::ISODate));
    openSaveFileDialog(this, tr("Save Report"), {tr("Text files (*.txt)")}, name,
                       [this](const QString &path) {
                           beginVerification(); // The report includes a verification.
                           ui->savedLabel->hide();
                           Q_EMIT saveReportRequested(path);
                       });
}

void DiagnosticsView::setMetrics(const QList<DiagnosticMetric> &metrics)
{
    QStringList groups;
    for (const DiagnosticMetric &metric : metrics) {
        if (!groups.contains(metric.group))
            groups.append(metric.group);
    }
    QTreeWidgetItem *root = ui->metricsTree->invisibleRootItem();
    updateChildItems(root, groups);
    for (int row = 0; row < groups.size(); ++row) {
        QTreeWidgetItem *item = root->child(row);
        QList<DiagnosticMetric> members;
        std::copy_if(metrics.begin(), metrics.end(), std::back_inserter(members),
                     [&](const DiagnosticMetric &metric) { return metric.group == groups[row]; });
        const bool isNew = item->childCount() == 0;
        QFont font = item->font(LabelColumn);
        font.setBold(true);
        item->setFont(LabelColumn, font);
        item->setText(LabelColumn, groups[row]);
        item->setFirstColumnSpanned(true);
        updateGroup(item, members);
        if (isNew)
            item->setExpanded(true);
    }
}

void DiagnosticsView::setVerificationResult(const VerificationResult &result)
{
    setVerifying(false);
    if (result.isClean)
        setStatus(result.summary, themedIcon("synced"_L1, Severity::Information));
    else
        setStatus(result.summary, themedIcon("needs-attention"_L1, Severity::Error));
    ui->violationsEdit->setPlainText(result.violations.join(QLatin1Char('\n')));
    ui->violationsEdit->setVisible(!result.violations.isEmpty());
}

void DiagnosticsView::showReportSaved(const QString &path)
{
    endVerification();
    ui->savedLabel->setText(tr("The report was saved to %1.").arg(QDir::toNativeSeparators(path)));
    ui->savedLabel->show();
}

void DiagnosticsView::showError(const QString &text)
{
    endVerification();
    ui->errorMessage->showError(text);
}

void DiagnosticsView::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (!event->spontaneous())
        Q_EMIT metricsRequested();
}

} // namespace daybook
