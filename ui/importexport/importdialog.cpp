#include "ui/importexport/importdialog.h"

#include "ui/importexport/csvoptionsform.h"
#include "ui/presentation/entrytext.h"
#include "ui/presentation/errortext.h"
#include "ui/presentation/themedicon.h"
#include "ui/widgets/inlinemessage.h"
#include "ui/widgets/placeholderlabel.h"
#include "ui/widgets/widgetutils.h"

#include <QCheckBox>
#include <QClipboard>
#include <QFileInfo>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QScreen>
#include <QTabWidget>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace daybook {

namespace {

constexpr int progressSteps = 1000;

QStringList cellsOf(const EntryFields &fields, const QLocale &locale)
{
    QStringList cells;
    for (const EntryField field :
         {EntryField::RecordedAt, EntryField::Category, EntryField::Value, EntryField::Note})
        cells += fieldText(fields, field, locale).simplified();
    return cells;
}

QString whyText(const BadRow &row)
{
    switch (row.why) {
    case ErrorKind::InvalidValue:
        return row.text.isEmpty() ? ImportDialog::tr("no value")
                                  : ImportDialog::tr("no number that can be kept");
    case ErrorKind::InvalidTime:
        return row.text.isEmpty() ? ImportDialog::tr("no time") : ImportDialog::tr("no such date or time");
    case ErrorKind::InvalidText: return ImportDialog::tr("category or note too long");
    case ErrorKind::NotFound: return ImportDialog::tr("deleted before it was exported");
    default: return ImportDialog::tr("cannot be taken apart");
    }
}

/// By which a file tells that it has changed.
std::pair<qint64, QDateTime> stateOf(const QString &path)
{
    const QFileInfo file(path);
    return {file.size(), file.lastModified()};
}

} // namespace

ImportDialog::ImportDialog(const QString &path, const QStringList &categories, QWidget *parent)
    : QDialog(parent),
      m_path(path),
      m_rules(new CsvRulesForm(categories)),
      m_tabs(new QTabWidget),
      m_skipsKnown(new QCheckBox(tr("&Skip entries that are here already"))),
      m_summary(wrappingLabel()),
      m_progress(new QProgressBar),
      m_problem(new MessageLine),
      m_copy(new QPushButton(glyph(QLatin1StringView("copy")), tr("Copy &list"))),
      m_import(new QPushButton(tr("&Import"))),
      m_close(new QPushButton)
{
    setWindowTitle(tr("Import %1").arg(QFileInfo(path).fileName()));
    layOut();
    resize(QSize(fontMetrics().averageCharWidth() * 110, fontMetrics().lineSpacing() * 32)
               .boundedTo(screen()->availableSize() * 9 / 10));
    connect(m_rules, &CsvRulesForm::chosenChanged, this, &ImportDialog::look);
    connect(m_skipsKnown, &QCheckBox::clicked, this, &ImportDialog::look);
    connect(m_copy, &QPushButton::clicked, this, &ImportDialog::copyBadRows);
    connect(m_import, &QPushButton::clicked, this, &ImportDialog::import);
    connect(m_close, &QPushButton::clicked, this, &ImportDialog::reject);
    showRows();
    enter(Phase::Looking);
}

void ImportDialog::layOut()
{
    m_rules->setVisible(!m_path.endsWith(QLatin1StringView(".json"), Qt::CaseInsensitive));
    m_tabs->setAccessibleName(tr("What stands in the file"));
    m_skipsKnown->setChecked(true);
    m_progress->setTextVisible(false);
    m_progress->setAccessibleName(tr("Progress of the import"));
    QSizePolicy policy = m_progress->sizePolicy();
    policy.setRetainSizeWhenHidden(true); // so that nothing moves when it comes
    m_progress->setSizePolicy(policy);
    m_first = addList(tr("First entries"), {tr("Time"), tr("Category"), tr("Value"), tr("Note")});
    m_first->headerItem()->setTextAlignment(2, Qt::AlignRight | Qt::AlignVCenter);
    new EmptyText(tr("No entry can be read yet."), m_first);
    m_bad = addList(tr("Rows that cannot be read"), {tr("Line"), tr("Why"), tr("What stands there")});
    m_noneBad = new EmptyText({}, m_bad);
    m_import->setDefault(true);
    m_import->setObjectName(QStringLiteral("import"));
    m_close->setObjectName(QStringLiteral("closeButton"));
    m_copy->setObjectName(QStringLiteral("copyButton"));
    m_skipsKnown->setObjectName(QStringLiteral("skipKnownCheckBox"));
    m_summary->setObjectName(QStringLiteral("summaryLabel"));
    m_close->setAutoDefault(false);
    m_copy->setAutoDefault(false);

    auto *buttons = new QHBoxLayout;
    buttons->addWidget(m_copy);
    buttons->addWidget(m_progress, 1);
    buttons->addWidget(m_import);
    buttons->addWidget(m_close);
    auto *column = new QVBoxLayout(this);
    column->addWidget(m_rules);
    column->addWidget(m_tabs, 1);
    column->addWidget(m_skipsKnown);
    column->addWidget(m_summary);
    column->addWidget(m_problem);
    column->addLayout(buttons);
}

QTreeWidget *ImportDialog::addList(const QString &name, const QStringList &columns)
{
    auto *list = new QTreeWidget;
    list->setHeaderLabels(columns);
    list->setAccessibleName(name);
    list->setRootIsDecorated(false);
    list->setUniformRowHeights(true);
    list->setAllColumnsShowFocus(true);
    list->header()->setSectionsMovable(false);
    list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_tabs->addTab(list, name);
    return list;
}

void ImportDialog::setText(const QString &text)
{
    m_text = text.toUtf8();
    setWindowTitle(tr("Paste entries"));
}

void ImportDialog::look()
{
    enter(Phase::Looking);
    m_stateOfFile = stateOf(m_path);
    Q_EMIT importRequested({m_path, m_rules->chosen(), m_skipsKnown->isChecked(), false, m_text});
}

void ImportDialog::import()
{
    if (stateOf(m_path) != m_stateOfFile) { // other columns may stand where the rules say
        look();
        return;
    }
    // What was changed just now is not looked through yet.
    const CsvRules rules = m_phase == Phase::Ready ? m_report.rules : m_rules->chosen();
    enter(Phase::Importing);
    setProgress(0, 0);
    Q_EMIT importRequested({m_path, rules, m_skipsKnown->isChecked(), true, m_text});
}

void ImportDialog::setProgress(qint64 added, double done)
{
    m_progress->setRange(0, progressSteps);
    m_progress->setValue(static_cast<int>(done * progressSteps));
    m_summary->setText(tr("Entries added so far: %1").arg(locale().toString(added)));
}

void ImportDialog::setReport(const ImportReport &report)
{
    if (m_phase == Phase::Importing && !report.isWritten)
        return; // it was on its way when the import began
    const bool isRead = !report.isTable || report.rules.isComplete();
    if (m_phase == Phase::Importing && !isRead && report.columns.isEmpty() && !report.error) {
        look(); // it was stopped before anything was known of the file
        return;
    }
    if (m_phase == Phase::Importing && report.error && report.columns.isEmpty() && report.taken() == 0) {
        m_report.error = report.error; // it never began: what was seen before still holds
        enter(Phase::Ready);
        return;
    }
    m_report = report;
    if (m_phase != Phase::Importing || !isRead)
        m_rules->setReport(report);
    m_rules->setVisible(report.isTable);
    showRows();
    enter(m_phase == Phase::Importing && isRead ? Phase::Done : Phase::Ready);
}

void ImportDialog::enter(Phase phase)
{
    m_phase = phase;
    const bool isChoosing = phase == Phase::Looking || phase == Phase::Ready;
    m_rules->setEnabled(isChoosing);
    m_skipsKnown->setEnabled(isChoosing);
    m_progress->setVisible(phase == Phase::Looking || phase == Phase::Importing);
    m_progress->setRange(0, 0);
    m_import->setEnabled(isChoosing && m_report.taken() > 0);
    m_import->setVisible(phase != Phase::Done);
    if (phase == Phase::Done)
        m_close->setDefault(true); // Enter is not to do nothing
    m_close->setText(phase == Phase::Importing ? tr("Stop")
                     : phase == Phase::Done    ? tr("Cl&ose")
                                               : tr("Cancel"));
    m_copy->setVisible(m_report.bad > 0);
    if (phase != Phase::Ready && phase != Phase::Done)
        return;
    m_summary->setText(summary());
    if (const QString text = problem(); text.isEmpty())
        m_problem->clear();
    else
        m_problem->show(text);
}

void ImportDialog::showRows()
{
    m_first->clear();
    for (const EntryFields &fields : std::as_const(m_report.first)) {
        auto *item = new QTreeWidgetItem(m_first, cellsOf(fields, locale()));
        item->setTextAlignment(2, Qt::AlignRight | Qt::AlignVCenter);
        item->setToolTip(3, plainToolTip(fields.note));
    }
    m_noneBad->setText(m_report.taken() + m_report.known > 0 ? tr("Every row can be read.")
                                                             : tr("No entry can be read yet."));
    m_bad->clear();
    for (const BadRow &row : std::as_const(m_report.badRows))
        new QTreeWidgetItem(m_bad, {locale().toString(row.line), whyText(row), row.text.simplified()});
    m_tabs->setTabText(1, tr("Cannot be read: %1").arg(locale().toString(m_report.bad)));
}

QString ImportDialog::summary() const
{
    const auto count = [this](qint64 number) { return locale().toString(number); };
    const ImportReport &report = m_report;
    if (report.isTable && !report.rules.isComplete())
        return {};
    QStringList sentences;
    if (m_phase == Phase::Done)
        sentences << (report.added == 1 ? tr("1 entry was added.")
                                        : tr("%1 entries were added.").arg(count(report.added)));
    else
        sentences << (report.added == 1 ? tr("1 entry can be added.")
                                        : tr("%1 entries can be added.").arg(count(report.added)));
    if (report.changed > 0)
        sentences << (m_phase == Phase::Done ? tr("Unsynced changes made again: %1.")
                                             : tr("Unsynced changes that can be made again: %1."))
                         .arg(count(report.changed));
    if (report.known > 0)
        sentences << (report.known == 1 ? tr("1 is here already.")
                                        : tr("%1 are here already.").arg(count(report.known)));
    if (report.bad > 0)
        sentences << (report.bad == 1 ? tr("1 row cannot be read.")
                                      : tr("%1 rows cannot be read.").arg(count(report.bad)));
    return sentences.join(QLatin1Char(' '));
}

/// What went wrong, or what only the person can say.
QString ImportDialog::problem() const
{
    const CsvRules &rules = m_report.rules;
    if (m_report.error)
        return m_report.error->kind == ErrorKind::DiskFull
                   ? tr("The disk is full. Make room and import the file again: that adds the rest.")
                   : errorText(*m_report.error);
    if (!m_report.isTable || rules.isComplete())
        return {};
    if (m_report.columns.isEmpty())
        return tr("There are no rows in the file.");
    if (rules.columnOf(CsvPurpose::Value) == noColumn)
        return tr("Choose the column with the values.");
    if (rules.columnOf(CsvPurpose::Time) == noColumn)
        return tr("Choose the column with the times.");
    if (!rules.decimalPoint)
        return tr("“%1” can be two numbers. Choose how numbers are written.").arg(m_report.doubtfulNumber);
    return tr("“%1” can be two days. Choose how dates are written.").arg(m_report.doubtfulDate);
}

void ImportDialog::copyBadRows() const
{
    QString text;
    for (const BadRow &row : m_report.badRows)
        text += QStringLiteral("%1\t%2\t%3\n")
                    .arg(QString::number(row.line), whyText(row), row.text.simplified());
    QGuiApplication::clipboard()->setText(text);
}

/// While entries are added, that ends first, and what came of it can be read.
void ImportDialog::reject()
{
    if (m_phase != Phase::Done) // else it would be an export that ends
        Q_EMIT stopRequested();
    if (m_phase != Phase::Importing)
        QDialog::reject();
}

} // namespace daybook
