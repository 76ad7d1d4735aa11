#include "ui/importexport/importdialog.h"

#include "sync/widgets/support/inlinemessage.h"
#include "sync/widgets/support/themedicon.h"
#include "sync/widgets/support/widgetutils.h"
#include "ui/importexport/csvmappingview.h"
#include "ui/importexport/importresultview.h"
#include "ui/presentation/errortext.h"

#include <QCheckBox>
#include <QClipboard>
#include <QFileInfo>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QScreen>
#include <QSplitter>
#include <QVBoxLayout>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr int progressSteps = 1000;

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
      m_mapping(new CsvMappingView),
      m_result(new ImportResultView(trackers)),
      m_skipDuplicates(new QCheckBox(tr("&Skip existing entries"))),
      m_restoreDeleted(new QCheckBox(tr("&Restore deleted entries"))),
      m_useSavedOptions(new QCheckBox(tr("Use sa&ved choices"))),
      m_summary(createWrappingLabel()),
      m_progress(new QProgressBar),
      m_message(new InlineMessage),
      m_copyButton(new QPushButton(themedIcon("copy"_L1), tr("Copy Skipped &List"))),
      m_importButton(new QPushButton(tr("&Import"))),
      m_closeButton(new QPushButton)
{
    setWindowTitle(tr("Import %1").arg(QFileInfo(path).fileName()));
    setupUi();
    resize(QSize(fontMetrics().averageCharWidth() * 150, fontMetrics().lineSpacing() * 44)
               .boundedTo(screen()->availableSize() * 9 / 10));
    connect(m_mapping, &CsvMappingView::optionsChanged, this, [this, previous = ImportOptions()]() mutable {
        const ImportOptions &options = m_mapping->options();
        if (options.roles != previous.roles || options.format.encoding != previous.format.encoding ||
            options.format.separator != previous.format.separator)
            m_result->clearChoices(); // The series may have other names now.
        previous = options;
        requestPreview();
    });
    connect(m_result, &ImportResultView::choicesChanged, this, &ImportDialog::requestPreview);
    for (QCheckBox *checkBox : {m_skipDuplicates, m_restoreDeleted, m_useSavedOptions})
        connect(checkBox, &QCheckBox::clicked, this, &ImportDialog::requestPreview);
    connect(m_message, &InlineMessage::suggestionChosen, m_mapping, &CsvMappingView::answer);
    connect(m_copyButton, &QPushButton::clicked, this,
            [this] { QGuiApplication::clipboard()->setText(m_result->skippedText()); });
    connect(m_importButton, &QPushButton::clicked, this, &ImportDialog::startImport);
    connect(m_closeButton, &QPushButton::clicked, this, &ImportDialog::reject);
    setState(State::Scanning);
    m_result->setFocus(); // In a combo box, a stray key would change the format.
}

void ImportDialog::setupUi()
{
    m_mapping->setVisible(!m_path.endsWith(".json"_L1, Qt::CaseInsensitive));
    m_skipDuplicates->setChecked(true);
    m_useSavedOptions->setChecked(true);
    m_useSavedOptions->setToolTip(tr("Apply the choices that you made for the last file with these columns"));
    m_progress->setTextVisible(false);
    m_progress->setAccessibleName(tr("Import progress"));
    QSizePolicy policy = m_progress->sizePolicy();
    policy.setRetainSizeWhenHidden(true); // Keep the layout stable.
    m_progress->setSizePolicy(policy);
    m_importButton->setDefault(true);
    m_importButton->setObjectName(u"importButton"_s);
    m_closeButton->setObjectName(u"closeButton"_s);
    m_copyButton->setObjectName(u"copyButton"_s);
    m_copyButton->setToolTip(tr("Copy the list of skipped rows"));
    m_skipDuplicates->setObjectName(u"skipDuplicatesCheckBox"_s);
    m_restoreDeleted->setObjectName(u"restoreDeletedCheckBox"_s);
    m_useSavedOptions->setObjectName(u"useSavedOptionsCheckBox"_s);
    m_summary->setObjectName(u"summaryLabel"_s);
    m_closeButton->setAutoDefault(false);
    m_copyButton->setAutoDefault(false);

    auto *splitter = new QSplitter(Qt::Vertical);
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(m_mapping);
    splitter->addWidget(m_result);
    auto *checkBoxes = new QHBoxLayout;
    for (QCheckBox *checkBox : {m_skipDuplicates, m_restoreDeleted, m_useSavedOptions})
        checkBoxes->addWidget(checkBox);
    checkBoxes->addStretch();
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(m_copyButton);
    buttons->addWidget(m_progress, 1);
    buttons->addWidget(m_importButton);
    buttons->addWidget(m_closeButton);
    auto *column = new QVBoxLayout(this);
    column->addWidget(splitter, 1);
    column->addLayout(checkBoxes);
    column->addWidget(m_summary);
    column->addWidget(m_message);
    column->addLayout(buttons);
    assignMissingMnemonics(*this);
}

void ImportDialog::setText(const QString &text)
{
    m_text = text.toUtf8();
    setWindowTitle(tr("Paste Entries"));
}

ImportRequest ImportDialog::makeRequest(bool writeEntries) const
{
    return {m_path,
            m_result->withChoices(m_mapping->options()),
            m_skipDuplicates->isChecked(),
            writeEntries,
            m_text,
            m_restoreDeleted->isChecked(),
            m_useSavedOptions->isChecked()};
}

void ImportDialog::requestPreview()
{
    setState(State::Scanning);
    m_fileStamp = fileStamp(m_path);
    Q_EMIT importRequested(makeRequest(false));
}

void ImportDialog::startImport()
{
    if (fileStamp(m_path) != m_fileStamp) { // The file changed, so the preview may be wrong.
        requestPreview();
        return;
    }
    setState(State::Importing);
    setProgress(0, 0);
    Q_EMIT importRequested(makeRequest(true));
}

void ImportDialog::setProgress(qint64 added, double fraction)
{
    m_progress->setRange(0, progressSteps);
    m_progress->setValue(static_cast<int>(fraction * progressSteps));
    if (m_state == State::Importing)
        m_summary->setText(tr("%Ln entry(s) added so far…", nullptr, static_cast<int>(added)));
}

void ImportDialog::setReport(const ImportReport &report)
{
    const bool wasImporting = m_state == State::Importing;
    if (wasImporting && !report.isWriteRequested)
        return; // A late result of an earlier preview.
    if (wasImporting && report.isCanceled && report.importedCount() == 0) {
        requestPreview();
        return;
    }
    if (wasImporting && report.error && report.importedCount() == 0) {
        m_report.error = report.error; // Nothing has changed, so the preview is still valid.
        setState(State::Ready);
        return;
    }
    m_report = report;
    m_mapping->setReport(report);
    m_mapping->setVisible(report.isCsv);
    m_result->setReport(report);
    setState(wasImporting && !report.question ? State::Finished : State::Ready);
}

void ImportDialog::setState(State state)
{
    m_state = state;
    const bool isEditable = state == State::Scanning || state == State::Ready;
    m_mapping->setEditable(isEditable);
    m_result->setEditable(isEditable);
    for (QCheckBox *checkBox : {m_skipDuplicates, m_restoreDeleted, m_useSavedOptions})
        checkBox->setEnabled(isEditable);
    m_restoreDeleted->setVisible(m_report.deleted > 0 || m_restoreDeleted->isChecked());
    m_useSavedOptions->setVisible(m_report.usedSavedOptions || !m_useSavedOptions->isChecked());
    m_progress->setVisible(state == State::Scanning || state == State::Importing);
    m_progress->setRange(0, 0);
    m_importButton->setEnabled(isEditable && m_report.importedCount() > 0);
    m_importButton->setVisible(state != State::Finished);
    if (state == State::Finished)
        m_closeButton->setDefault(true); // The previous default button is now hidden.
    m_closeButton->setText(state == State::Importing  ? tr("Stop")
                           : state == State::Finished ? tr("Cl&ose")
                                                      : tr("Cancel"));
    m_copyButton->setVisible(!m_result->skippedText().isEmpty());
    if (state != State::Ready && state != State::Finished)
        return;
    m_summary->setText(summaryText());
    showMessage();
}

QString ImportDialog::summaryText() const
{
    const ImportReport &report = m_report;
    if (report.question || (report.error && report.importedCount() == 0))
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
    if (report.deleted > 0)
        sentences << tr("%Ln entry(s) that you have deleted are skipped.", nullptr,
                        static_cast<int>(report.deleted));
    if (report.isCanceled)
        sentences << tr("Import the file again to add the rest.");
    if (report.invalid > 0)
        sentences << tr("%Ln row(s) cannot be read.", nullptr, static_cast<int>(report.invalid));
    const auto isLeftOut = [](const SkippedRow &row) {
        return row.reason == SkippedRow::Reason::NoValues || row.reason == SkippedRow::Reason::FailedPayment;
    };
    if (!report.notices.isEmpty() || std::ranges::any_of(report.skippedRows, isLeftOut))
        sentences << tr("Some data is left out or changed; see the Skipped tab.");
    return sentences.join(QLatin1Char(' '));
}

void ImportDialog::showMessage()
{
    if (m_report.error && m_report.error->kind == ErrorKind::DiskFull)
        m_message->showError(
            tr("The disk is full. Free up space, then import the file again to add the remaining "
               "entries."));
    else if (m_report.error)
        m_message->showError(errorText(*m_report.error));
    else if (m_report.question)
        m_message->showQuestion(m_mapping->questionText(), m_mapping->answers(), m_skipDuplicates);
    else
        m_message->clear();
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
