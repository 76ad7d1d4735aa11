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

enum Column { Words, Value, Name, ColumnCount };

} // namespace

struct DiagnosticsDialog::Private
{
    explicit Private(DiagnosticsDialog *d)
        : dialog(d),
          figures(new QTreeWidget),
          outcomeIcon(new IconLabel),
          outcome(new QLabel),
          busy(new QProgressBar),
          findings(new QPlainTextEdit),
          saved(new QLabel),
          error(new MessageLine),
          verify(new QPushButton(glyph(QLatin1StringView("verify")), tr("&Verify")))
    {
    }

    void layOut();
    void prepareFigures();
    QLayout *outcomeRow();
    QLayout *buttons();
    void fill(QTreeWidgetItem *group, const QList<DiagnosticFigure> &rows) const;
    void setVerifying(bool verifying);
    void sayWhatVerifyDoes();
    void say(const QString &text, const QIcon &icon);
    void copy() const;
    void askForPath();

    DiagnosticsDialog *dialog;
    QTreeWidget *figures;
    IconLabel *outcomeIcon;
    QLabel *outcome;
    QProgressBar *busy;
    QPlainTextEdit *findings;
    QLabel *saved;
    MessageLine *error;
    QPushButton *verify;
};

void DiagnosticsDialog::Private::layOut()
{
    prepareFigures();
    findings->setReadOnly(true);
    findings->setTabChangesFocus(true);
    findings->setLineWrapMode(QPlainTextEdit::NoWrap);
    findings->setAccessibleName(tr("What Verify found"));
    findings->setMinimumHeight(findings->fontMetrics().lineSpacing() * 4);
    findings->hide();
    for (QLabel *label : {outcome, saved}) {
        label->setWordWrap(true);
        label->setTextFormat(Qt::PlainText);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }
    outcome->setObjectName(QStringLiteral("outcomeLabel"));
    saved->setObjectName(QStringLiteral("savedLabel"));
    saved->hide();
    auto *column = new QVBoxLayout(dialog);
    column->addWidget(figures, 3);
    column->addLayout(outcomeRow());
    column->addWidget(findings, 1);
    column->addWidget(saved);
    column->addWidget(error);
    column->addLayout(buttons());
    busy->hide();
    sayWhatVerifyDoes();
}

void DiagnosticsDialog::Private::prepareFigures()
{
    figures->setAccessibleName(tr("Figures"));
    figures->setHeaderLabels({tr("Figure"), tr("Value"), tr("Name in Prometheus text")});
    figures->headerItem()->setTextAlignment(Value, Qt::AlignRight | Qt::AlignVCenter);
    figures->setSelectionMode(QAbstractItemView::ExtendedSelection);
    figures->setUniformRowHeights(true);
    figures->setAllColumnsShowFocus(true);
    figures->setItemDelegateForColumn(Name, new QuietDelegate(figures));
    QHeaderView *header = figures->header();
    header->setStretchLastSection(false);
    header->setSectionsMovable(false);
    header->setSectionResizeMode(Words, QHeaderView::Stretch);
    header->setSectionResizeMode(Value, QHeaderView::ResizeToContents);
    header->setSectionResizeMode(Name, QHeaderView::Stretch);
    new EmptyText(tr("Reading the figures…"), figures);

    auto *copyAction = new QAction(glyph(QLatin1StringView("copy")), tr("Copy"), figures);
    copyAction->setShortcut(QKeySequence::Copy);
    copyAction->setShortcutContext(Qt::WidgetShortcut);
    connect(copyAction, &QAction::triggered, dialog, [this] { copy(); });
    figures->addAction(copyAction);
    figures->setContextMenuPolicy(Qt::ActionsContextMenu);
}

QLayout *DiagnosticsDialog::Private::outcomeRow()
{
    busy->setRange(0, 0);
    busy->setTextVisible(false);
    busy->setFixedWidth(dialog->fontMetrics().averageCharWidth() * 16);
    busy->setMaximumHeight(dialog->fontMetrics().height());
    busy->setAccessibleName(tr("Verifying"));
    QSizePolicy policy = busy->sizePolicy();
    policy.setRetainSizeWhenHidden(true); // so that nothing moves when it comes
    busy->setSizePolicy(policy);
    auto *row = new QHBoxLayout;
    row->addWidget(outcomeIcon);
    row->addWidget(outcome, 1);
    row->addWidget(busy);
    return row;
}

QLayout *DiagnosticsDialog::Private::buttons()
{
    auto *refresh = new QPushButton(glyph(QLatin1StringView("sync-now")), tr("&Refresh"));
    auto *save = new QPushButton(glyph(QLatin1StringView("save-report")), tr("&Save report…"));
    auto *close = new QPushButton(tr("&Close"));
    refresh->setObjectName(QStringLiteral("refreshButton"));
    verify->setObjectName(QStringLiteral("verifyButton"));
    save->setObjectName(QStringLiteral("saveReportButton"));
    close->setObjectName(QStringLiteral("closeButton"));
    refresh->setToolTip(tr("Read the figures once more"));
    save->setToolTip(tr("All figures and findings in a file, without values, notes and sessions"));
    connect(refresh, &QPushButton::clicked, dialog, [this] {
        error->clear();
        Q_EMIT dialog->figuresRequested();
    });
    connect(verify, &QPushButton::clicked, dialog, [this] {
        error->clear();
        findings->hide();
        setVerifying(true);
        say(tr("Verifying…"), glyph(QLatin1StringView("verify"), Tone::Quiet));
        Q_EMIT dialog->verifyRequested();
    });
    connect(save, &QPushButton::clicked, dialog, [this] { askForPath(); });
    connect(close, &QPushButton::clicked, dialog, &QDialog::reject);
    auto *row = new QHBoxLayout;
    for (QPushButton *button : {refresh, verify, save})
        row->addWidget(button);
    row->addStretch(1);
    row->addWidget(close);
    return row;
}

void DiagnosticsDialog::Private::fill(QTreeWidgetItem *group, const QList<DiagnosticFigure> &rows) const
{
    QStringList keys;
    for (const DiagnosticFigure &figure : rows)
        keys.append(figure.name + QLatin1Char('\n') + figure.words);
    alignRows(group, keys);
    for (int row = 0; row < rows.size(); ++row) {
        QTreeWidgetItem *item = group->child(row);
        item->setText(Words, rows[row].words);
        item->setText(Value, rows[row].value.isEmpty() ? tr("not known") : rows[row].value);
        item->setText(Name, rows[row].name);
        item->setTextAlignment(Value, Qt::AlignRight | Qt::AlignVCenter);
        for (const Column column : {Words, Name})
            item->setToolTip(column, plainToolTip(item->text(column)));
    }
}

void DiagnosticsDialog::Private::setVerifying(bool verifying)
{
    busy->setVisible(verifying);
    verify->setEnabled(!verifying);
}

void DiagnosticsDialog::Private::sayWhatVerifyDoes()
{
    say(tr("Verify reads the whole data file and checks that everything in it agrees."),
        glyph(QLatin1StringView("verify"), Tone::Quiet));
}

void DiagnosticsDialog::Private::say(const QString &text, const QIcon &icon)
{
    outcome->setText(text);
    outcomeIcon->setIcon(icon);
}

void DiagnosticsDialog::Private::copy() const
{
    QString text;
    for (QTreeWidgetItemIterator each(figures, QTreeWidgetItemIterator::Selected); *each; ++each) {
        QStringList cells;
        for (int column = Words; column < ColumnCount; ++column)
            cells.append((*each)->text(column));
        while (cells.last().isEmpty()) // the name of a group
            cells.removeLast();
        text += cells.join(QLatin1Char('\t')) + QLatin1Char('\n');
    }
    QGuiApplication::clipboard()->setText(text);
}

void DiagnosticsDialog::Private::askForPath()
{
    const QString name = QStringLiteral("daybook-report-%1").arg(QDate::currentDate().toString(Qt::ISODate));
    askForNewFile(dialog, tr("Save report"), {tr("Text (*.txt)")}, name, [this](const QString &path) {
        error->clear();
        saved->hide();
        Q_EMIT dialog->saveReportRequested(path);
    });
}

DiagnosticsDialog::DiagnosticsDialog(QWidget *parent) : QDialog(parent), d(std::make_unique<Private>(this))
{
    setWindowTitle(tr("Diagnostics"));
    d->layOut();
    resize(QSize(fontMetrics().averageCharWidth() * 136, fontMetrics().lineSpacing() * 36)
               .boundedTo(screen()->availableSize() * 9 / 10));
}

DiagnosticsDialog::~DiagnosticsDialog() = default;

void DiagnosticsDialog::setFigures(const QList<DiagnosticFigure> &figures)
{
    QStringList groups;
    for (const DiagnosticFigure &figure : figures) {
        if (!groups.contains(figure.group))
            groups.append(figure.group);
    }
    QTreeWidgetItem *root = d->figures->invisibleRootItem();
    alignRows(root, groups);
    for (int row = 0; row < groups.size(); ++row) {
        QTreeWidgetItem *item = root->child(row);
        QList<DiagnosticFigure> members;
        std::copy_if(figures.begin(), figures.end(), std::back_inserter(members),
                     [&](const DiagnosticFigure &figure) { return figure.group == groups[row]; });
        const bool isNew = item->childCount() == 0;
        QFont font = item->font(Words);
        font.setBold(true);
        item->setFont(Words, font);
        item->setText(Words, groups[row]);
        item->setFirstColumnSpanned(true);
        d->fill(item, members);
        if (isNew)
            item->setExpanded(true);
    }
}

void DiagnosticsDialog::setVerified(const VerifyOutcome &outcome)
{
    d->setVerifying(false);
    d->say(outcome.summary, outcome.clean ? glyph(QLatin1StringView("synced"), Tone::Information)
                                          : glyph(QLatin1StringView("needs-attention"), Tone::Alarm));
    d->findings->setPlainText(outcome.findings.join(QLatin1Char('\n')));
    d->findings->setVisible(!outcome.findings.isEmpty());
}

void DiagnosticsDialog::reportSaved(const QString &path)
{
    d->saved->setText(tr("The report is saved in %1").arg(QDir::toNativeSeparators(path)));
    d->saved->show();
}

void DiagnosticsDialog::showError(const QString &text)
{
    if (d->busy->isVisibleTo(this))
        d->sayWhatVerifyDoes();
    d->setVerifying(false);
    d->error->show(text);
}

void DiagnosticsDialog::showEvent(QShowEvent *event)
{
    QDialog::showEvent(event);
    if (!event->spontaneous())
        Q_EMIT figuresRequested();
}

} // namespace daybook
