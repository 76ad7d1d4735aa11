#include "ui/importexport/importdialog.h"

#include "sync/internal/widgets/inlinemessage.h"
#include "sync/internal/widgets/themedicon.h"
#include "ui/importexport/csvmappingview.h"
#include "ui/importexport/fieldmappingview.h"
#include "ui/importexport/importresultview.h"
#include "ui/presentation/entrytext.h"
#include "ui/presentation/errortext.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/dialogsize.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QFileInfo>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QVBoxLayout>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr int progressSteps = 1000;
constexpr qsizetype maxNamedTrackers = 5;
constexpr int maxVisibleDestinations = 25;
constexpr qsizetype maxAnswerButtons = 4; ///< for the columns that can fill a field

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
      m_destinations(new QComboBox),
      m_destinationHint(createWrappingLabel()),
      m_fields(new FieldMappingView(activeTrackerNames(trackers))),
      m_mapping(new CsvMappingView),
      m_result(new ImportResultView(trackers)),
      m_skipDuplicates(new QCheckBox(tr("&Skip existing entries"))),
      m_restoreDeleted(new QCheckBox(tr("&Restore deleted entries"))),
      m_useSavedProfile(new QCheckBox(tr("Use sa&ved choices"))),
      m_summary(createWrappingLabel()),
      m_progress(new QProgressBar),
      m_message(new InlineMessage),
      m_copyButton(new QPushButton(themedIcon("copy"_L1), tr("Copy Skipped &List"))),
      m_importButton(new QPushButton(tr("&Import"))),
      m_closeButton(new QPushButton)
{
    setWindowTitle(tr("Import %1").arg(QFileInfo(path).fileName()));
    setupUi();
    resizeInCharacters(*this, 150, 44);
    connect(m_destination, &QLineEdit::textChanged, this, &ImportDialog::chooseDestination);
    connect(m_fields, &FieldMappingView::changeChosen, this, &ImportDialog::applyChange);
    connect(m_mapping, &CsvMappingView::changeChosen, this, &ImportDialog::applyChange);
    connect(m_result, &ImportResultView::tablesChosen, this, [this](const QStringList &numbers) {
        m_options.tables = numbers;
        m_options.skippedTables.clear();
        m_options.trackers.clear();
        m_options.rows.clear();
        resetPairs();
        requestPreview();
    });
    connect(m_result, &ImportResultView::pairsRejected, this, [this](const QList<qint64> &numbers) {
        m_options.rejectedPairs = numbers;
        if (m_options.confirmsPairs.has_value())
            m_options.confirmsPairs = true;
        requestPreview();
    });
    connect(m_result, &ImportResultView::transfersRejected, this, [this](const QList<qint64> &numbers) {
        m_options.rejectedTransfers = numbers;
        if (m_options.confirmsTransfers.has_value())
            m_options.confirmsTransfers = true;
        requestPreview();
    });
    connect(m_result, &ImportResultView::changeChosen, this, &ImportDialog::applyChange);
    for (QCheckBox *checkBox : {m_skipDuplicates, m_restoreDeleted, m_useSavedProfile})
        connect(checkBox, &QCheckBox::clicked, this, [this, checkBox] {
            if (checkBox == m_useSavedProfile) // The rows can have other numbers now.
                m_options.rows.clear();
            resetPairs();
            requestPreview();
        });
    connect(m_message, &InlineMessage::suggestionChosen, this, [this](const QString &text) {
        const QList<ImportAnswer> answers = m_report.question.value_or(ImportQuestion()).answers;
        if (const auto answer = std::ranges::find(answers, text, &ImportAnswer::text);
            answer != answers.end()) {
            m_result->setFocus(); // The button disappears, and Enter should import.
            applyChange(answer->change);
        }
    });
    connect(m_copyButton, &QPushButton::clicked, this,
            [this] { QGuiApplication::clipboard()->setText(m_result->skippedText()); });
    connect(m_importButton, &QPushButton::clicked, this, &ImportDialog::startImport);
    connect(m_closeButton, &QPushButton::clicked, this, &ImportDialog::reject);
    setState(State::Scanning);
    m_destinations->setFocus();
}

/// Lists the trackers, and then the templates whose names are not in use.
void ImportDialog::setupDestinations()
{
    m_destinations->setObjectName(u"destinationCombo"_s);
    m_destinations->setEditable(true);
    m_destinations->setInsertPolicy(QComboBox::NoInsert);
    m_destinations->setCompleter(nullptr); // A new name can be the beginning of an existing one.
    m_destinations->setMaxVisibleItems(maxVisibleDestinations);
    m_destinations->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_destinations->addItems(activeTrackerNames(m_trackers));
    if (m_destinations->count() > 0)
        m_destinations->insertSeparator(m_destinations->count());
    for (const QList<TrackerTemplate> templates = trackerTemplates();
         const TrackerTemplate &offered : templates) {
        if (!declaredTraitsOf(offered.tracker).isGeneric && !m_trackers.findByTitle(offered.tracker.name))
            m_destinations->addItem(tr("New from template: %1").arg(offered.tracker.name), offered.id);
    }
    m_destinations->setCurrentIndex(-1);
    m_destination = m_destinations->lineEdit();
    m_destination->setObjectName(u"destinationEdit"_s);
    m_destination->setMaxLength(maximumTrackerNameCodePoints);
}

/// A template stays selected while the user changes the name of the new tracker.
void ImportDialog::chooseDestination(const QString &text)
{
    QString name = text.trimmed();
    if (const QVariant id = m_destinations->itemData(m_destinations->findText(name)); id.isValid()) {
        m_options.templateId = id.toString();
        name = templateTracker(m_options.templateId).value_or(Tracker()).name;
    } else if (name.isEmpty()) {
        m_options.templateId.clear();
    }
    m_options.preferredTrackerId = {};
    m_options.fields.clear(); // They name the fields of the previous destination.
    for (ColumnChoice &choice : m_options.columns) {
        choice.tracker.clear();
        choice.kind.reset();
    }
    m_options.invertsSigns.reset();
    applyChange({.tracker = name.isNull() ? u""_s : name});
}

void ImportDialog::setupUi()
{
    setupDestinations();
    m_destinationHint->setObjectName(u"destinationLabel"_s);
    m_result->insertTab(1, m_mapping, tr("Columns"));
    m_skipDuplicates->setChecked(true);
    m_useSavedProfile->setChecked(true);
    m_useSavedProfile->setToolTip(tr("Apply the choices that you made for the last file with these columns"));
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
    m_useSavedProfile->setObjectName(u"useSavedProfileCheckBox"_s);
    m_summary->setObjectName(u"summaryLabel"_s);
    m_closeButton->setAutoDefault(false);
    m_copyButton->setAutoDefault(false);

    auto *destination = new QHBoxLayout;
    destination->addWidget(createBuddyLabel(tr("Import i&nto:"), m_destinations));
    destination->addWidget(m_destinations, 2);
    destination->addWidget(m_destinationHint, 3);
    auto *checkBoxes = new QHBoxLayout;
    for (QCheckBox *checkBox : {m_skipDuplicates, m_restoreDeleted, m_useSavedProfile})
        checkBoxes->addWidget(checkBox);
    checkBoxes->addStretch();
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(m_copyButton);
    buttons->addWidget(m_progress, 1);
    buttons->addWidget(m_importButton);
    buttons->addWidget(m_closeButton);
    auto *column = new QVBoxLayout(this);
    column->addLayout(destination);
    column->addWidget(m_fields);
    column->addWidget(m_result, 1);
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

ImportRequest ImportDialog::previewRequest() const
{
    return {.path = m_path,
            .options = m_options,
            .skipDuplicates = m_skipDuplicates->isChecked(),
            .pastedText = m_text,
            .restoresDeleted = m_restoreDeleted->isChecked(),
            .usesSavedProfiles = m_useSavedProfile->isChecked(),
            .collectsChanges = true,
            .source = m_report.source};
}

void ImportDialog::applyChange(const ImportOptions &change)
{
    if (m_state != State::Scanning && m_state != State::Ready)
        return;
    const ImportOptions before = m_options;
    withdrawAnswers(change);
    m_options.apply(change);
    if (change.rows.isEmpty() || m_options != before)
        requestPreview();
}

/// Discards the earlier choices that may have another meaning after \p change.
void ImportDialog::withdrawAnswers(const ImportOptions &change)
{
    const bool changesColumns = change.format.separator.has_value() || change.textStartsTable.has_value();
    const bool changesSeries = changesColumns || !change.format.encoding.isNull() ||
                               !change.tracker.isNull() || !change.skippedTables.isEmpty();
    const bool changesDestination = !change.tracker.isNull() || !change.trackers.isEmpty();
    const bool keepsPairs = !change.rows.isEmpty() || change.confirmsPairs.has_value() ||
                            change.confirmsTransfers.has_value() || !change.receipts.isEmpty() ||
                            change.otherReceipts || change.overruledChecks != 0;
    if (changesColumns) {
        m_options.columns.clear();
        m_options.fields.clear();
    }
    if (changesSeries)
        m_options.trackers.clear();
    if (changesDestination) {
        m_options.overruledChecks &= ImportOptions::Balance;
        m_options.similarRows.reset();
        m_options.receipts.clear();
        m_options.otherReceipts.reset();
    }
    if (!keepsPairs)
        resetPairs();
    if (!keepsPairs && !change.similarRows) // The rows can have other numbers now.
        m_options.rows.clear();
}

/// Withdraws each confirmation for which \p report has a pair that the user has not seen, as after a decision
/// on a row. \returns true if the preview must be repeated.
bool ImportDialog::reopenQuestions(const ImportReport &report)
{
    const auto reopen = [](std::optional<bool> &isConfirmed, const QList<ImportPair> &pairs,
                           const QList<ImportPair> &seen) {
        QSet<QString> texts;
        for (const ImportPair &pair : seen)
            texts += pair.rowText + pair.entryText;
        const auto isNew = [&texts](const ImportPair &pair) {
            return !texts.contains(pair.rowText + pair.entryText);
        };
        if (isConfirmed != true || std::ranges::none_of(pairs, isNew))
            return false;
        isConfirmed.reset();
        return true;
    };
    QList<ImportPair> sides = report.transfers;
    sides.removeIf([](const ImportPair &pair) { return !pair.isOtherSide; });
    const bool hasNewPair = reopen(m_options.confirmsPairs, report.pairs, m_report.pairs);
    return reopen(m_options.confirmsTransfers, sides, m_report.transfers) || hasNewPair;
}

/// Discards the answers about pairs, because the next preview can have other pairs.
void ImportDialog::resetPairs()
{
    m_options.confirmsPairs.reset();
    m_options.rejectedPairs.clear();
    m_options.confirmsTransfers.reset();
    m_options.rejectedTransfers.clear();
}

void ImportDialog::requestPreview()
{
    setState(State::Scanning);
    if (const auto stamp = fileStamp(m_path); std::exchange(m_fileStamp, stamp) != stamp) {
        m_report.source.reset();
        m_options.rows.clear();
        resetPairs();
    }
    Q_EMIT importRequested(previewRequest());
}

void ImportDialog::startImport()
{
    if (fileStamp(m_path) != m_fileStamp) { // The file changed, so the preview may be wrong.
        requestPreview();
        return;
    }
    setState(State::Importing);
    setProgress(0, 0);
    ImportRequest request = previewRequest();
    request.writeEntries = true;
    request.isAccepted = true;
    Q_EMIT importRequested(request);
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
    if (wasImporting ? report.isCanceled && report.importedCount() == 0 : reopenQuestions(report)) {
        requestPreview();
        return;
    }
    if (wasImporting && report.error && report.importedCount() == 0) {
        m_report.error = report.error; // Nothing has changed, so the preview is still valid.
        setState(State::Ready);
        return;
    }
    m_report = report;
    const bool isFinished = wasImporting && !report.question;
    if (!isFinished) // An import uses the mapping of its preview.
        m_mapping->setReport(report);
    m_fields->setReport(report);
    m_fields->setVisible(m_fields->topLevelItemCount() > 0);
    m_result->setReport(report);
    m_result->setTabVisible(m_result->indexOf(m_mapping), !report.tables.isEmpty());
    if (report.question && report.series.isEmpty())
        m_result->setCurrentWidget(m_mapping);
    showDestination();
    setState(isFinished ? State::Finished : State::Ready);
}

void ImportDialog::setState(State state)
{
    m_state = state;
    const bool isEditable = state == State::Scanning || state == State::Ready;
    m_destinations->setEnabled(isEditable);
    m_fields->setEditable(isEditable);
    m_mapping->setEditable(isEditable);
    m_result->setEditable(isEditable);
    for (QCheckBox *checkBox : {m_skipDuplicates, m_restoreDeleted, m_useSavedProfile})
        checkBox->setEnabled(isEditable);
    m_restoreDeleted->setVisible(m_report.deleted > 0 || m_restoreDeleted->isChecked());
    m_useSavedProfile->setVisible(m_report.usedSavedProfile || !m_useSavedProfile->isChecked());
    m_progress->setVisible(state == State::Scanning || state == State::Importing);
    m_progress->setRange(0, 0);
    // The user can start the import only after its preview is complete.
    m_importButton->setEnabled(state == State::Ready && !m_report.question &&
                               m_report.importedCount() + m_report.newlyLeftOut > 0);
    m_importButton->setVisible(state != State::Finished);
    if (state == State::Finished)
        m_closeButton->setDefault(true); // The previous default button is now hidden.
    if (state == State::Importing)
        m_closeButton->setText(tr("Stop"));
    else if (state == State::Finished)
        m_closeButton->setText(tr("Cl&ose"));
    else
        m_closeButton->setText(tr("Cancel"));
    m_copyButton->setVisible(!m_result->skippedText().isEmpty());
    if (state != State::Ready && state != State::Finished)
        return;
    m_summary->setText(summaryText());
    showMessage();
}

void ImportDialog::showDestination()
{
    QStringList titles;
    QStringList newTitles;
    DateRange days;
    for (const ImportSeries &series : std::as_const(m_report.series)) {
        titles += series.tracker.title();
        if (series.isNewTracker)
            newTitles += tr("“%1”").arg(series.tracker.title());
        days.from = days.from.isValid() ? std::min(days.from, series.days.from) : series.days.from;
        days.to = std::max(days.to, series.days.to);
    }
    titles.removeDuplicates();
    newTitles.removeDuplicates();
    if (m_report.isExport)
        m_destination->setPlaceholderText(tr("The trackers in the file"));
    else if (titles.size() > 1)
        m_destination->setPlaceholderText(tr("Several trackers, as listed below"));
    else
        m_destination->setPlaceholderText(titles.value(0));
    if (const QSignalBlocker blocker(m_destination);
        !m_destination->isModified() || !m_options.trackers.isEmpty()) {
        if (titles.size() == 1)
            m_destination->setText(titles.first());
        else if (m_options.trackers.isEmpty())
            m_destination->setText(m_options.tracker);
        else
            m_destination->setText({});
        m_destination->selectAll();
    }
    QStringList sentences;
    if (days.from.isValid())
        sentences += tr("The file covers %1 to %2.")
                         .arg(locale().toString(days.from, u"d MMM yyyy"_s),
                              locale().toString(days.to, u"d MMM yyyy"_s));
    if (!newTitles.isEmpty()) {
        QString names = newTitles.mid(0, maxNamedTrackers).join(", "_L1);
        if (newTitles.size() > maxNamedTrackers)
            names += u", …"_s;
        sentences += tr("%n new tracker(s): %1.", nullptr, int(newTitles.size())).arg(names);
    }
    if (const auto created = templateTracker(m_options.templateId); created && !newTitles.isEmpty())
        sentences += tr("Template: %1.").arg(created->name);
    if (!m_report.profileName.isEmpty())
        sentences += tr("Layout: %1.").arg(m_report.profileName);
    m_destinationHint->setText(sentences.join(u' '));
}

/// Returns the titles of the first trackers that receive entries.
QString ImportDialog::destinationText() const
{
    QStringList titles;
    for (const ImportSeries &series : m_report.series) {
        if (!titles.contains(tr("“%1”").arg(series.tracker.title())))
            titles += tr("“%1”").arg(series.tracker.title());
    }
    if (titles.size() > maxNamedTrackers)
        titles = titles.first(maxNamedTrackers - 1) << u"…"_s;
    return locale().createSeparatedList(titles);
}

QString ImportDialog::summaryText() const
{
    const ImportReport &report = m_report;
    if (report.question || (report.error && report.importedCount() == 0))
        return {};
    const bool isFinished = m_state == State::Finished;
    const auto added = static_cast<int>(report.added);
    const QString destination = destinationText();
    QStringList sentences;
    if (!isFinished)
        sentences << tr("%Ln entry(s) can be added.", nullptr, added);
    else if (destination.isEmpty())
        sentences << tr("%Ln entry(s) added.", nullptr, added);
    else
        sentences << tr("%Ln entry(s) added to %1.", nullptr, added).arg(destination);
    if (const auto changed = static_cast<int>(report.changed); changed > 0) {
        if (isFinished)
            sentences << tr("%Ln entry(s) updated.", nullptr, changed);
        else
            sentences << tr("%Ln entry(s) can be updated.", nullptr, changed);
    }
    QSet<qint64> transfers;
    for (const ImportPair &pair : report.transfers) {
        if (!pair.isRejected)
            transfers += pair.number;
    }
    if (!transfers.isEmpty())
        sentences << tr("%Ln row(s) count neither as spending nor as income; see the Transfers tab.", nullptr,
                        static_cast<int>(transfers.size()));
    if (report.labeled > 0)
        sentences << tr("%Ln entry(s) get the label that their payee had last time.", nullptr,
                        static_cast<int>(report.labeled));
    if (report.needsConfirmation)
        sentences << tr("Check the tracker, the units and the results above.");
    if (const auto trackers = static_cast<int>(report.restoredTrackers); trackers > 0) {
        if (isFinished)
            sentences << tr("%Ln tracker(s) restored.", nullptr, trackers);
        else
            sentences << tr("%Ln tracker(s) can be restored.", nullptr, trackers);
    }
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
        return row.reason >= SkippedRow::Reason::NoValues && row.reason < SkippedRow::Reason::Existing;
    };
    if (std::ranges::any_of(report.skippedRows, isLeftOut))
        sentences << tr("Some rows are left out; see the Skipped tab.");
    if (!report.notices.isEmpty())
        sentences << tr("See the Notices tab too.");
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
        showQuestion(*m_report.question);
    else
        m_message->clear();
}

void ImportDialog::showQuestion(const ImportQuestion &question)
{
    using Topic = ImportQuestion::Topic;
    QStringList sentences = {question.text};
    if (question.topic == Topic::Encoding)
        sentences += tr("Further encodings are under Advanced.");
    else if (question.topic == Topic::TimeColumn || question.topic == Topic::ValueColumn)
        sentences += tr("Choose the role of each column above its name.");
    else if (question.topic == Topic::Field && question.answers.size() > maxAnswerButtons)
        sentences += tr("Choose it in the list of fields.");
    else if (question.topic == Topic::Currency)
        sentences += tr("Enter any other as the unit in the list of fields.");
    else if (question.topic == Topic::Pairs)
        sentences += tr("Uncheck the pairs that are different payments.");
    else if (question.topic == Topic::Transfers)
        sentences += tr("Uncheck the rows that are no transfers.");
    QStringList answers;
    // The list of fields has the columns, but neither the times between them nor another tracker.

    const bool isAbridged = question.topic == Topic::Field && question.answers.size() > maxAnswerButtons;
    for (const ImportAnswer &answer : question.answers) {
        const FieldChoice choice = answer.change.fields.value(0);
        if (!isAbridged || choice.columns.isEmpty() || choice.isSpan)
            answers += answer.text;
    }
    if (isAbridged)
        answers = answers.last(std::min(answers.size(), maxAnswerButtons));
    if (question.topic == Topic::Encoding)
        answers = answers.mid(0, maxAnswerButtons);
    m_message->showQuestion(sentences.join(u' '), answers, m_skipDuplicates);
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
