#include "ui/diagnostics/diagnosticsdialog.h"

#include "ui/presentation/themedicon.h"
#include "ui/widgets/iconlabel.h"
#include "ui/widgets/inlinemessage.h"
#include "ui/widgets/placeholderlabel.h"
#include "ui/widgets/savefiledialog.h"
#include "ui/widgets/secondarytextdelegate.h"
#include "ui/widgets/treerows.h"
#include "ui/widgets/widgetutils.h"

#include <QAction>
#include <QClipboard>
#include <QDate>
#include <QDir>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QScreen>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace daybook {

namespace {

enum MetricColumn { LabelColumn, ValueColumn, NameColumn, MetricColumnCount };

} // namespace

struct DiagnosticsDialog::Private
{
    explicit Private(DiagnosticsDialog *d)
        : dialog(d),
          metrics(new QTreeWidget),
          outcomeIcon(new IconLabel),
          outcome(new QLabel),
          busy(new QProgressBar),
          violations(new QPlainTextEdit),
          saved(new QLabel),
          error(new InlineMessage),
          verify(new QPushButton(themedIcon(QLatin1StringView("verify")), tr("&Verify")))
    {
    }

    void setupUi();
    void setupMetricsView();
    QLayout *outcomeRow();
    QLayout *buttons();
    void updateGroup(QTreeWidgetItem *group, const QList<DiagnosticMetric> &rows) const;
    void setVerifying(bool verifying);
    void showVerifyHint();
    void setStatus(const QString &text, const QIcon &icon);
    void copy() const;
    void saveReport();

    DiagnosticsDialog *dialog;
    QTreeWidget *metrics;
    IconLabel *outcomeIcon;
    QLabel *outcome;
    QProgressBar *busy;
    QPlainTextEdit *violations;
    QLabel *saved;
    InlineMessage *error;
    QPushButton *verify;
};

void DiagnosticsDialog::Private::setupUi()
{
    setupMetricsView();
    violations->setReadOnly(true);
    violations->setTabChangesFocus(true);
    violations->setLineWrapMode(QPlainTextEdit::NoWrap);
    violations->setAccessibleName(tr("What Verify found"));
    violations->setMinimumHeight(violations->fontMetrics().lineSpacing() * 4);
    violations->hide();
    for (QLabel *label : {outcome, saved}) {
        label->setWordWrap(true);
        label->setTextFormat(Qt::PlainText);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }
    outcome->setObjectName(QStringLiteral("outcomeLabel"));
    saved->setObjectName(QStringLiteral("savedLabel"));
    saved->hide();
    auto *column = new QVBoxLayout(dialog);
    column->addWidget(metrics, 3);
    column->addLayout(outcomeRow());
    column->addWidget(violations, 1);
    column->addWidget(saved);
    column->addWidget(error);
    column->addLayout(buttons());
    busy->hide();
    showVerifyHint();
}

void DiagnosticsDialog::Private::setupMetricsView()
{
    metrics->setAccessibleName(tr("Figures"));
    metrics->setHeaderLabels({tr("Figure"), tr("Value"), tr("Name in Prometheus text")});
    metrics->headerItem()->setTextAlignment(ValueColumn, Qt::AlignRight | Qt::AlignVCenter);
    metrics->setSelectionMode(QAbstractItemView::ExtendedSelection);
    metrics->setUniformRowHeights(true);
    metrics->setAllColumnsShowFocus(true);
    metrics->setItemDelegateForColumn(NameColumn, new SecondaryTextDelegate(metrics));
    QHeaderView *header = metrics->header();
    header->setStretchLastSection(false);
    header->setSectionsMovable(false);
    header->setSectionResizeMode(LabelColumn, QHeaderView::Stretch);
    header->setSectionResizeMode(ValueColumn, QHeaderView::ResizeToContents);
    header->setSectionResizeMode(NameColumn, QHeaderView::Stretch);
    new PlaceholderLabel(tr("Reading the figures…"), metrics);

    auto *copyAction = new QAction(themedIcon(QLatin1StringView("copy")), tr("Copy"), metrics);
    copyAction->setShortcut(QKeySequence::Copy);
    copyAction->setShortcutContext(Qt::WidgetShortcut);
    connect(copyAction, &QAction::triggered, dialog, [this] { copy(); });
    metrics->addAction(copyAction);
    metrics->setContextMenuPolicy(Qt::ActionsContextMenu);
}

QLayout *DiagnosticsDialog::Private::outcomeRow()
{
    busy->setRange(0, 0);
    busy->setTextVisible(false);
    busy->setFixedWidth(dialog->fontMetrics().averageCharWidth() * 16);
    busy->setMaximumHeight(dialog->fontMetrics().height());
    busy->setAccessibleName(tr("Verifying"));
    QSizePolicy policy = busy->sizePolicy();
    policy.setRetainSizeWhenHidden(true); // Keep the layout stable.
    busy->setSizePolicy(policy);
    auto *row = new QHBoxLayout;
    row->addWidget(outcomeIcon);
    row->addWidget(outcome, 1);
    row->addWidget(busy);
    return row;
}

QLayout *DiagnosticsDialog::Private::buttons()
{
    auto *refresh = new QPushButton(themedIcon(QLatin1StringView("sync-now")), tr("&Refresh"));
    auto *save = new QPushButton(themedIcon(QLatin1StringView("save-report")), tr("&Save report…"));
    auto *close = new QPushButton(tr("&Close"));
    refresh->setObjectName(QStringLiteral("refreshButton"));
    verify->setObjectName(QStringLiteral("verifyButton"));
    save->setObjectName(QStringLiteral("saveReportButton"));
    close->setObjectName(QStringLiteral("closeButton"));
    refresh->setToolTip(tr("Read the figures once more"));
    save->setToolTip(tr("All figures and findings in a file, without values, notes and sessions"));
    connect(refresh, &QPushButton::clicked, dialog, [this] {
        error->clear();
        Q_EMIT dialog->metricsRequested();
    });
    connect(verify, &QPushButton::clicked, dialog, [this] {
        error->clear();
        violations->hide();
        setVerifying(true);
        setStatus(tr("Verifying…"), themedIcon(QLatin1StringView("verify"), Severity::Muted));
        Q_EMIT dialog->verifyRequested();
    });
    connect(save, &QPushButton::clicked, dialog, [this] { saveReport(); });
    connect(close, &QPushButton::clicked, dialog, &QDialog::reject);
    auto *row = new QHBoxLayout;
    for (QPushButton *button : {refresh, verify, save})
        row->addWidget(button);
    row->addStretch(1);
    row->addWidget(close);
    return row;
}

void DiagnosticsDialog::Private::updateGroup(QTreeWidgetItem *group,
                                             const QList<DiagnosticMetric> &rows) const
{
    QStringList keys;
    for (const DiagnosticMetric &metric : rows)
        keys.append(metric.name + QLatin1Char('\n') + metric.label);
    updateChildItems(group, keys);
    for (int row = 0; row < rows.size(); ++row) {
        QTreeWidgetItem *item = group->child(row);
        item->setText(LabelColumn, rows[row].label);
        item->setText(ValueColumn, rows[row].value.isEmpty() ? tr("not known") : rows[row].value);
        item->setText(NameColumn, rows[row].name);
        item->setTextAlignment(ValueColumn, Qt::AlignRight | Qt::AlignVCenter);
        for (const MetricColumn column : {LabelColumn, NameColumn})
            item->setToolTip(column, plainToolTip(item->text(column)));
    }
}

void DiagnosticsDialog::Private::setVerifying(bool verifying)
{
    busy->setVisible(verifying);
    verify->setEnabled(!verifying);
}

void DiagnosticsDialog::Private::showVerifyHint()
{
    setStatus(tr("Verify reads the whole data file and checks that everything in it agrees."),
              themedIcon(QLatin1StringView("verify"), Severity::Muted));
}

void DiagnosticsDialog::Private::setStatus(const QString &text, const QIcon &icon)
{
    outcome->setText(text);
    outcomeIcon->setIcon(icon);
}

void DiagnosticsDialog::Private::copy() const
{
    QString text;
    for (QTreeWidgetItemIterator it(metrics, QTreeWidgetItemIterator::Selected); *it; ++it) {
        QStringList cells;
        for (int column = LabelColumn; column < MetricColumnCount; ++column)
            cells.append((*it)->text(column));
        while (cells.last().isEmpty()) // Group rows have only a label.
            cells.removeLast();
        text += cells.join(QLatin1Char('\t')) + QLatin1Char('\n');
    }
    QGuiApplication::clipboard()->setText(text);
}

void DiagnosticsDialog::Private::saveReport()
{
    const QString name = QStringLiteral("daybook-report-%1").arg(QDate::currentDate().toString(Qt::ISODate));
    openSaveFileDialog(dialog, tr("Save report"), {tr("Text (*.txt)")}, name, [this](const QString &path) {
        error->clear();
        saved->hide();
        Q_EMIT dialog->saveReportRequested(path);
    });
}

DiagnosticsDialog::DiagnosticsDialog(QWidget *parent) : QDialog(parent), d(std::make_unique<Private>(this))
{
    setWindowTitle(tr("Diagnostics"));
    d->setupUi();
    resize(QSize(fontMetrics().averageCharWidth() * 136, fontMetrics().lineSpacing() * 36)
               .boundedTo(screen()->availableSize() * 9 / 10));
}

DiagnosticsDialog::~DiagnosticsDialog() = default;

void DiagnosticsDialog::setMetrics(const QList<DiagnosticMetric> &metrics)
{
    QStringList groups;
    for (const DiagnosticMetric &metric : metrics) {
        if (!groups.contains(metric.group))
            groups.append(metric.group);
    }
    QTreeWidgetItem *root = d->metrics->invisibleRootItem();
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
        d->updateGroup(item, members);
        if (isNew)
            item->setExpanded(true);
    }
}

void DiagnosticsDialog::setVerificationResult(const VerificationResult &result)
{
    d->setVerifying(false);
    d->setStatus(result.summary, result.isClean
                                     ? themedIcon(QLatin1StringView("synced"), Severity::Information)
                                     : themedIcon(QLatin1StringView("needs-attention"), Severity::Error));
    d->violations->setPlainText(result.violations.join(QLatin1Char('\n')));
    d->violations->setVisible(!result.violations.isEmpty());
}

void DiagnosticsDialog::showReportSaved(const QString &path)
{
    d->saved->setText(tr("The report is saved in %1").arg(QDir::toNativeSeparators(path)));
    d->saved->show();
}

void DiagnosticsDialog::showError(const QString &text)
{
    if (d->busy->isVisibleTo(this))
        d->showVerifyHint();
    d->setVerifying(false);
    d->error->showError(text);
}

void DiagnosticsDialog::showEvent(QShowEvent *event)
{
    QDialog::showEvent(event);
    if (!event->spontaneous())
        Q_EMIT metricsRequested();
}

} // namespace daybook
