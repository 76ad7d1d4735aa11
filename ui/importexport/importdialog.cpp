#include "ui/importexport/importdialog.h"

#include "models/entry/fieldtext.h"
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

using namespace Qt::StringLiterals;

namespace {

constexpr int progressSteps = 1000;

/// Returns the names of the fields in the columns of the preview.
QStringList previewFields()
{
    QStringList names = {u"recordedAt"_s, u"category"_s, u"value"_s};
    for (const FieldSpec &field : additionalEntryFields())
        names += field.name;
    return names << u"note"_s;
}

QString invalidRowReason(const InvalidRow &row)
{
    switch (row.reason) {
    case ErrorKind::InvalidValue:
        return row.text.isEmpty() ? ImportDialog::tr("Missing value") : ImportDialog::tr("Invalid number");
    case ErrorKind::InvalidTime:
        return row.text.isEmpty() ? ImportDialog::tr("Missing time")
                                  : ImportDialog::tr("Invalid date or time");
    case ErrorKind::InvalidText: return ImportDialog::tr("Text too long");
    case ErrorKind::NotFound: return ImportDialog::tr("Deleted before the export");
    default: return ImportDialog::tr("Malformed row");
    }
}

/// Returns the size and modification time, which reveal changes to the file.
std::pair<qint64, QDateTime> fileStamp(const QString &path)
{
    const QFileInfo file(path);
    return {file.size(), file.lastModified()};
}

} // namespace

ImportDialog::ImportDialog(const QString &path, const TrackerList &trackers, QWidget *parent)
    : QDialog(parent),
      m_path(path),
      m_trackers(trackers),
      m_optionsForm(new CsvOptionsForm(trackers)),
      m_tabs(new QTabWidget),
      m_skipDuplicates(new QCheckBox(tr("&Skip existing entries"))),
      m_summary(createWrappingLabel()),
      m_progress(new QProgressBar),
      m_error(new InlineMessage),
      m_copyButton(new QPushButton(themedIcon(QLatin1StringView("copy")), tr("Copy &List"))),
      m_importButton(new QPushButton(tr("&Import"))),
      m_closeButton(new QPushButton)
{
    setWindowTitle(tr("Import %1").arg(QFileInfo(path).fileName()));
    setupUi();
    resize(QSize(fontMetrics().averageCharWidth() * 110, fontMetrics().lineSpacing() * 32)
               .boundedTo(screen()->availableSize() * 9 / 10));
    connect(m_optionsForm, &CsvOptionsForm::overridesChanged, this, &ImportDialog::requestPreview);
    connect(m_skipDuplicates, &QCheckBox::clicked, this, &ImportDialog::requestPreview);
    connect(m_copyButton, &QPushButton::clicked, this, &ImportDialog::copyInvalidRows);
    connect(m_importButton, &QPushButton::clicked, this, &ImportDialog::startImport);
    connect(m_closeButton, &QPushButton::clicked, this, &ImportDialog::reject);
    updatePreview();
    setState(State::Scanning);
}

void ImportDialog::setupUi()
{
    m_optionsForm->setVisible(!m_path.endsWith(QLatin1StringView(".json"), Qt::CaseInsensitive));
    m_tabs->setAccessibleName(tr("File contents"));
    m_skipDuplicates->setChecked(true);
    m_progress->setTextVisible(false);
    m_progress->setAccessibleName(tr("Import progress"));
    QSizePolicy policy = m_progress->sizePolicy();
    policy.setRetainSizeWhenHidden(true); // Keep the layout stable.
    m_progress->setSizePolicy(policy);
    QStringList titles;
    for (const QString &name : previewFields())
        titles += fieldTitle(name);
    m_previewTree = addTreeTab(tr("Preview"), titles);
    m_previewTree->headerItem()->setTextAlignment(2, Qt::AlignRight | Qt::AlignVCenter);
    new PlaceholderLabel(tr("No valid entries"), m_previewTree);
    m_invalidRowsTree = addTreeTab(tr("Invalid Rows"), {tr("Line"), tr("Problem"), tr("Content")});
    m_invalidRowsPlaceholder = new PlaceholderLabel({}, m_invalidRowsTree);
    m_importButton->setDefault(true);
    m_importButton->setObjectName(QStringLiteral("importButton"));
    m_closeButton->setObjectName(QStringLiteral("closeButton"));
    m_copyButton->setObjectName(QStringLiteral("copyButton"));
    m_skipDuplicates->setObjectName(QStringLiteral("skipDuplicatesCheckBox"));
    m_summary->setObjectName(QStringLiteral("summaryLabel"));
    m_closeButton->setAutoDefault(false);
    m_copyButton->setAutoDefault(false);

    auto *buttons = new QHBoxLayout;
    buttons->addWidget(m_copyButton);
    buttons->addWidget(m_progress, 1);
    buttons->addWidget(m_importButton);
    buttons->addWidget(m_closeButton);
    auto *column = new QVBoxLayout(this);
    column->addWidget(m_optionsForm);
    column->addWidget(m_tabs, 1);
    column->addWidget(m_skipDuplicates);
    column->addWidget(m_summary);
    column->addWidget(m_error);
    column->addLayout(buttons);
    assignMissingMnemonics(*this);
}

QTreeWidget *ImportDialog::addTreeTab(const QString &name, const QStringList &columns)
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
    setWindowTitle(tr("Paste Entries"));
}

void ImportDialog::requestPreview()
{
    setState(State::Scanning);
    m_fileStamp = fileStamp(m_path);
    Q_EMIT importRequested(
        {m_path, m_optionsForm->overrides(), m_skipDuplicates->isChecked(), false, m_text});
}

void ImportDialog::startImport()
{
    if (fileStamp(m_path) != m_fileStamp) { // The file changed, so the previewed format may be wrong.
        requestPreview();
        return;
    }
    // While a preview is pending, the last report does not include the latest overrides.
    const CsvFormat format = m_state == State::Ready ? m_report.format : m_optionsForm->overrides();
    setState(State::Importing);
    setProgress(0, 0);
    Q_EMIT importRequested({m_path, format, m_skipDuplicates->isChecked(), true, m_text});
}

void ImportDialog::setProgress(qint64 added, double fraction)
{
    m_progress->setRange(0, progressSteps);
    m_progress->setValue(static_cast<int>(fraction * progressSteps));
    m_summary->setText(tr("%Ln entry(s) added so far…", nullptr, static_cast<int>(added)));
}

void ImportDialog::setReport(const ImportReport &report)
{
    if (m_state == State::Importing && !report.isWriteRequested)
        return; // A late result of an earlier preview.
    const bool isFormatComplete = !report.isCsv || report.format.isComplete();
    if (m_state == State::Importing && !isFormatComplete && report.columns.isEmpty() && !report.error) {
        requestPreview(); // The import was stopped before the format was detected.
        return;
    }
    if (m_state == State::Importing && report.error && report.columns.isEmpty() &&
        report.importedCount() == 0) {
        m_report.error = report.error; // The import did not start, so the preview is still valid.
        setState(State::Ready);
        return;
    }
    m_report = report;
    if (m_state != State::Importing || !isFormatComplete)
        m_optionsForm->setReport(report);
    m_optionsForm->setVisible(report.isCsv);
    updatePreview();
    setState(m_state == State::Importing && isFormatComplete ? State::Finished : State::Ready);
}

void ImportDialog::setState(State state)
{
    m_state = state;
    const bool isEditable = state == State::Scanning || state == State::Ready;
    m_optionsForm->setEnabled(isEditable);
    m_skipDuplicates->setEnabled(isEditable);
    m_progress->setVisible(state == State::Scanning || state == State::Importing);
    m_progress->setRange(0, 0);
    m_importButton->setEnabled(isEditable && m_report.importedCount() > 0);
    m_importButton->setVisible(state != State::Finished);
    if (state == State::Finished)
        m_closeButton->setDefault(true); // The previous default button is now hidden.
    m_closeButton->setText(state == State::Importing  ? tr("Stop")
                           : state == State::Finished ? tr("Cl&ose")
                                                      : tr("Cancel"));
    m_copyButton->setVisible(m_report.invalid > 0);
    if (state != State::Ready && state != State::Finished)
        return;
    m_summary->setText(summaryText());
    if (const QString text = errorMessage(); text.isEmpty())
        m_error->clear();
    else
        m_error->showError(text);
}

/// Shows the values as plain numbers, because the file may define a tracker that the account does not have
/// yet.
QString ImportDialog::previewText(const EntryFields &entry, const QString &fieldName) const
{
    const Tracker tracker = m_trackers.forCategory(entry.category);
    if (fieldName == "category"_L1)
        return tracker.name;
    QString text = fieldText(Fields(entry).value(fieldName), locale());
    if (fieldName == "value"_L1) {
        EntryValues remaining = entry.values;
        for (const TrackerField &field : tracker.fields) {
            if (remaining.contains(field.key))
                text += " / "_L1 + fieldText(remaining.take(field.key), locale());
        }
        for (const Decimal value : std::as_const(remaining))
            text += " / "_L1 + fieldText(value, locale());
    }
    return text;
}

void ImportDialog::updatePreview()
{
    m_previewTree->clear();
    for (const EntryFields &fields : std::as_const(m_report.preview)) {
        QStringList cells;
        for (const QString &name : previewFields())
            cells += previewText(fields, name).simplified();
        auto *item = new QTreeWidgetItem(m_previewTree, cells);
        item->setTextAlignment(2, Qt::AlignRight | Qt::AlignVCenter);
        item->setToolTip(item->columnCount() - 1, plainToolTip(fields.note));
    }
    m_invalidRowsPlaceholder->setText(m_report.importedCount() + m_report.duplicates > 0
                                          ? tr("All rows are valid")
                                          : tr("No valid entries"));
    m_invalidRowsTree->clear();
    for (const InvalidRow &row : std::as_const(m_report.invalidRows))
        new QTreeWidgetItem(m_invalidRowsTree,
                            {locale().toString(row.line), invalidRowReason(row), row.text.simplified()});
    m_tabs->setTabText(1, tr("Invalid Rows (%1)").arg(locale().toString(m_report.invalid)));
}

QString ImportDialog::summaryText() const
{
    const ImportReport &report = m_report;
    if (report.isCsv && !report.format.isComplete())
        return {};
    const bool isFinished = m_state == State::Finished;
    const auto added = static_cast<int>(report.added);
    QStringList sentences{isFinished ? tr("%Ln entry(s) added.", nullptr, added)
                                     : tr("%Ln entry(s) can be added.", nullptr, added)};
    if (const auto changed = static_cast<int>(report.changed); changed > 0)
        sentences << (isFinished ? tr("%Ln unsynced change(s) reapplied.", nullptr, changed)
                                 : tr("%Ln unsynced change(s) can be reapplied.", nullptr, changed));
    if (const auto trackers = static_cast<int>(report.restoredTrackers); trackers > 0)
        sentences << (isFinished ? tr("%Ln tracker(s) restored.", nullptr, trackers)
                                 : tr("%Ln tracker(s) can be restored.", nullptr, trackers));
    if (report.duplicates > 0)
        sentences << tr("%Ln entry(s) already exist.", nullptr, static_cast<int>(report.duplicates));
    if (report.invalid > 0)
        sentences << tr("%Ln row(s) cannot be read.", nullptr, static_cast<int>(report.invalid));
    return sentences.join(QLatin1Char(' '));
}

/// Returns the error, or asks for a format option that could not be detected. Empty if there is no problem.
QString ImportDialog::errorMessage() const
{
    const CsvFormat &format = m_report.format;
    if (m_report.error)
        return m_report.error->kind == ErrorKind::DiskFull
                   ? tr("The disk is full. Free up space, then import the file again to add the remaining "
                        "entries.")
                   : errorText(*m_report.error);
    if (!m_report.isCsv || format.isComplete())
        return {};
    if (m_report.columns.isEmpty())
        return tr("The file contains no rows.");
    if (format.columnIndex(ColumnRole::Value) == noColumn)
        return tr("Choose the column that contains the values.");
    if (format.columnIndex(ColumnRole::Time) == noColumn)
        return tr("Choose the column that contains the times.");
    if (!format.decimalPoint)
        return tr("The number “%1” is ambiguous. Choose the number format.").arg(m_report.ambiguousNumber);
    return tr("The date “%1” is ambiguous. Choose the date format.").arg(m_report.ambiguousDate);
}

void ImportDialog::copyInvalidRows() const
{
    QString text;
    for (const InvalidRow &row : m_report.invalidRows)
        text += QStringLiteral("%1\t%2\t%3\n")
                    .arg(QString::number(row.line), invalidRowReason(row), row.text.simplified());
    QGuiApplication::clipboard()->setText(text);
}

/// During an import, stops the import and keeps the dialog open to show the result.
void ImportDialog::reject()
{
    if (m_state != State::Finished) // After the import, the signal could stop an unrelated export.
        Q_EMIT stopRequested();
    if (m_state != State::Importing)
        QDialog::reject();
}

} // namespace daybook
