#include "ui/report/reportdialog.h"

#include "sync/internal/filesystem.h"
#include "sync/internal/widgets/elidedlabel.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "sync/internal/widgets/savefiledialog.h"
#include "ui/editor/datetimeedit.h"
#include "ui/presentation/errortext.h"
#include "ui/report/reportdocument.h"
#include "ui/report/reportpreview.h"
#include "ui/widgets/controls.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QListWidget>
#include <QPrintDialog>
#include <QPrinter>
#include <QPushButton>
#include <QScreen>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Coalesces the changes while the user types.
constexpr std::chrono::milliseconds previewDelay(150);
constexpr int reportTrackerIdRole = Qt::UserRole;

} // namespace

ReportDialog::ReportDialog(const QList<Tracker> &trackers, const Calendar &calendar, QDate today,
                           const ReportRequest &initial, QWidget *parent)
    : QDialog(parent),
      m_trackers(new QListWidget),
      m_period(new QComboBox),
      m_from(new DateTimeEdit(DateTimeEdit::Parts::Date, [today] { return today; })),
      m_to(new DateTimeEdit(DateTimeEdit::Parts::Date, [today] { return today; })),
      m_name(new QLineEdit(initial.name.value_or(QString()))),
      m_paperSize(new QComboBox),
      m_label(new QComboBox),
      m_includesNotes(new QCheckBox(tr("Include n&otes"))),
      m_preview(new ReportPreview),
      m_message(new InlineMessage),
      m_status(new ElidedLabel),
      m_saveButton(new QPushButton(tr("&Save PDF…"))),
      m_printButton(new QPushButton(tr("&Print…"))),
      m_comparison(initial.comparison)
{
    setWindowTitle(tr("Report"));
    setupUi();
    for (const Tracker &tracker : trackers) {
        auto *item = new QListWidgetItem(tracker.title(), m_trackers);
        item->setData(reportTrackerIdRole, tracker.id.uuid());
        m_persons.insert(tracker.id, tracker.person);
        item->setCheckState(initial.trackerIds.contains(tracker.id) ? Qt::Checked : Qt::Unchecked);
        if (item->checkState() == Qt::Checked && !m_trackers->currentItem())
            m_trackers->setCurrentItem(item, QItemSelectionModel::NoUpdate);
    }
    addPeriods(calendar, today, initial.range);
    m_name->setModified(initial.name.has_value());
    showPerson();
    if (initial.label) {
        addLabels({*initial.label});
        m_label->setCurrentIndex(1);
    }
    m_includesNotes->setChecked(initial.includesNotes);
    m_paperSize->setCurrentIndex(static_cast<int>(initial.paperSize));

    m_requestTimer.setSingleShot(true);
    connect(&m_requestTimer, &QTimer::timeout, this, [this] { Q_EMIT documentRequested(request()); });
    connect(m_trackers, &QListWidget::itemChanged, this, &ReportDialog::showPerson);
    connect(m_label, &QComboBox::currentIndexChanged, this, &ReportDialog::scheduleRequest);
    connect(m_trackers, &QListWidget::itemChanged, this, &ReportDialog::scheduleRequest);
    connect(m_period, &QComboBox::currentIndexChanged, this, &ReportDialog::applyPeriod);
    for (const DateTimeEdit *edit : {m_from, m_to}) {
        connect(edit, &QLineEdit::textChanged, this, [this] {
            m_period->setCurrentIndex(m_period->count() - 1);
            scheduleRequest();
        });
    }
    connect(m_name, &QLineEdit::textChanged, this, [this] {
        m_name->setModified(true);
        scheduleRequest();
    });
    connect(m_paperSize, &QComboBox::currentIndexChanged, this, &ReportDialog::scheduleRequest);
    connect(m_includesNotes, &QCheckBox::toggled, this, &ReportDialog::scheduleRequest);
    connect(m_saveButton, &QPushButton::clicked, this, &ReportDialog::chooseFile);
    connect(m_printButton, &QPushButton::clicked, this, &ReportDialog::choosePrinter);
    applyPeriod();
}

ReportDialog::~ReportDialog()
{
    // A print dialog may be running a nested event loop, so it must survive. Reparenting also hides it.
    for (QPrintDialog *dialog : findChildren<QPrintDialog *>())
        dialog->setParent(parentWidget(), dialog->windowFlags());
}

QWidget *ReportDialog::createOptions()
{
    m_trackers->setObjectName(u"reportTrackers"_s);
    m_trackers->setAccessibleName(tr("Trackers"));
    m_trackers->setSpacing(3);
    m_trackers->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_trackers->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Expanding);
    m_period->setObjectName(u"reportPeriod"_s);
    m_period->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_period->setMinimumContentsLength(12);
    m_from->setObjectName(u"reportFrom"_s);
    m_to->setObjectName(u"reportTo"_s);
    m_name->setObjectName(u"reportName"_s);
    m_label->setObjectName(u"reportLabel"_s);
    m_label->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_label->addItem(tr("All Labels"));
    m_name->setMaxLength(100);
    m_paperSize->setObjectName(u"reportPaperSize"_s);
    m_paperSize->addItems({tr("A4"), tr("Letter")}); // In the order of PaperSize.
    m_includesNotes->setObjectName(u"reportNotes"_s);

    auto *form = new QFormLayout;
    form->addRow(tr("P&eriod:"), m_period);
    form->addRow(tr("&From:"), m_from);
    form->addRow(tr("&To:"), m_to);
    form->addRow(tr("&Label:"), m_label);
    form->setRowVisible(m_label, false);
    form->addRow(tr("&Name:"), m_name);
    form->addRow(tr("P&aper:"), m_paperSize);
    form->addRow(QString(), m_includesNotes);
    auto *options = new QWidget;
    auto *layout = new QVBoxLayout(options);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(createBuddyLabel(tr("T&rackers:"), m_trackers));
    layout->addWidget(m_trackers, 1);
    layout->addLayout(form);
    return options;
}

void ReportDialog::setupUi()
{
    m_options = createOptions();
    m_preview->setObjectName(u"reportPreview"_s);
    m_preview->setAccessibleName(tr("Preview"));
    m_message->setObjectName(u"reportMessage"_s);
    m_status->setObjectName(u"reportStatus"_s);
    m_status->setForegroundRole(QPalette::PlaceholderText);
    m_saveButton->setObjectName(u"savePdfButton"_s);
    m_printButton->setObjectName(u"printButton"_s);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Cancel);
    buttons->addButton(m_printButton, QDialogButtonBox::ActionRole);
    buttons->addButton(m_saveButton, QDialogButtonBox::AcceptRole);
    connect(buttons, &QDialogButtonBox::rejected, this, &ReportDialog::reject);

    auto *layout = new QGridLayout(this);
    layout->setSpacing(fontMetrics().height() * 2 / 3);
    layout->addWidget(m_options, 0, 0);
    layout->addWidget(m_preview, 0, 1);
    layout->addWidget(m_message, 1, 0, 1, 2);
    auto *footer = new QHBoxLayout;
    layout->addLayout(footer, 2, 0, 1, 2);
    footer->addWidget(m_status, 1);
    footer->addWidget(buttons);
    layout->setRowStretch(0, 1);
    layout->setColumnStretch(1, 1);
    m_saveButton->setDefault(true);
    resize((QSize(68, 50) * fontMetrics().height()).boundedTo(screen()->availableSize() * 9 / 10));
}

void ReportDialog::addPeriods(const Calendar &calendar, QDate today, const DateRange &initial)
{
    const auto add = [this](const QString &text, const DateRange &range) {
        m_period->addItem(text);
        m_ranges.append(range);
    };
    const Period month = calendar.period(PeriodUnit::Month, today);
    const Period year = calendar.period(PeriodUnit::Year, today);
    add(tr("This Month"), month.range);
    add(tr("Last Month"), month.shifted(-1).range);
    for (const int count : {14, 30, 90, 365})
        add(tr("Last %Ln Day(s)", nullptr, count), Period::lastDays(count, today).range);
    add(tr("This Year"), year.range);
    add(tr("Last Year"), year.shifted(-1).range);
    add(tr("All Time"), {});
    m_period->addItem(tr("Custom"));
    m_from->setDate(initial.from.isValid() ? initial.from : month.range.from);
    m_to->setDate(initial.to.isValid() ? initial.to : today);
    const qsizetype index = m_ranges.indexOf(initial);
    m_period->setCurrentIndex(static_cast<int>(index < 0 ? m_ranges.size() : index));
}

void ReportDialog::addLabels(const QStringList &labels)
{
    for (const QString &label : labels) {
        if (m_label->findText(label, Qt::MatchFixedString) < 1)
            m_label->addItem(label);
    }
    m_options->findChild<QFormLayout *>()->setRowVisible(m_label, m_label->count() > 1);
}

/// Shows the name that the selected trackers have in common, unless the user has typed one.
void ReportDialog::showPerson()
{
    QStringList names;
    for (const QList<RecordId> ids = request().trackerIds; const RecordId &id : ids)
        names += m_persons.value(id);
    names.removeDuplicates();
    const QSignalBlocker blocker(m_name);
    const bool usesSeveralNames = names.size() > 1 && !m_name->isModified();
    m_name->setPlaceholderText(usesSeveralNames ? tr("As saved for each tracker") : tr("Optional"));
    if (!m_name->isModified())
        m_name->setText(names.size() == 1 ? names.first() : QString());
}

/// Copies the selected period to the date fields, so that a custom range starts from it.
void ReportDialog::applyPeriod()
{
    const bool isCustom = m_period->currentIndex() == m_ranges.size();
    const DateRange range = m_ranges.value(m_period->currentIndex());
    for (const auto &[edit, day] : {std::pair(m_from, range.from), std::pair(m_to, range.to)}) {
        const QSignalBlocker blocker(edit);
        if (day.isValid())
            edit->setDate(day);
        else if (!isCustom)
            edit->clear();
        else if (!edit->isEnabled()) // All Time has cleared the text.
            edit->setDate(edit->previousValue().date);
        edit->setEnabled(isCustom || day.isValid());
    }
    scheduleRequest();
}

ReportRequest ReportDialog::request() const
{
    ReportRequest result{
        .range = m_ranges.value(m_period->currentIndex(), {m_from->date(), m_to->date()}),
        .name = m_name->isModified() ? std::optional(m_name->text().simplified()) : std::nullopt,
        .includesNotes = m_includesNotes->isChecked(),
        .paperSize = static_cast<PaperSize>(m_paperSize->currentIndex()),
        .label = m_label->currentIndex() > 0 ? std::optional(m_label->currentText()) : std::nullopt,
        .comparison = m_comparison};
    for (int row = 0; row < m_trackers->count(); ++row) {
        if (const QListWidgetItem *item = m_trackers->item(row); item->checkState() == Qt::Checked)
            result.trackerIds += RecordId(item->data(reportTrackerIdRole).toUuid());
    }
    return result;
}

/// Explains why the options describe no report. Returns an empty string if they are valid.
QString ReportDialog::inputProblem() const
{
    if (m_trackers->count() == 0)
        return tr("There are no trackers yet. Add an entry first.");
    const ReportRequest current = request();
    if (current.trackerIds.isEmpty())
        return tr("Select at least one tracker.");
    for (const DateTimeEdit *edit : {m_from, m_to}) {
        if (edit->isEnabled() && !edit->value())
            return edit->errorText();
    }
    if (current.range.from > current.range.to)
        return tr("The first day is after the last day. Change one of the dates.");
    return {};
}

void ReportDialog::scheduleRequest()
{
    const QString problem = inputProblem();
    m_document.reset();
    m_message->clear();
    m_requestTimer.start(isVisible() ? previewDelay : std::chrono::milliseconds(0));
    if (!problem.isEmpty()) {
        m_requestTimer.stop();
        m_message->showError(problem);
        m_preview->setDocument({});
    }
    updateControls();
}

void ReportDialog::setDocument(const ReportRequest &request, const Result<Document> &document)
{
    if (request != this->request())
        return;
    if (document) {
        m_document = *document;
    } else {
        const bool isReadError = document.error().kind != ErrorKind::InvalidArgument;
        m_message->showError(isReadError ? readErrorText(document.error()) : errorText(document.error()));
    }
    m_preview->setDocument(m_document);
    updateControls();
}

void ReportDialog::setBusy(const QString &status)
{
    m_busyStatus = status;
    m_message->clear();
    updateControls();
}

void ReportDialog::showOutputError(const Error &error)
{
    setBusy({});
    m_message->showError(errorText(error));
    m_saveButton->setFocus();
}

void ReportDialog::updateControls()
{
    const bool isBusy = !m_busyStatus.isEmpty();
    m_options->setEnabled(!isBusy);
    m_saveButton->setEnabled(m_document && !isBusy);
    m_printButton->setEnabled(m_document && !isBusy);
    if (isBusy)
        m_status->setText(m_busyStatus);
    else if (!m_document)
        m_status->setText(m_message->isHidden() ? tr("Preparing the preview…") : QString());
    else
        m_status->setText(tr("%Ln page(s)", nullptr, m_document->pageCount()));
}

void ReportDialog::chooseFile()
{
    openSaveFileDialog(this, tr("Save Report"), {tr("PDF files (*.pdf)")}, m_document->title(),
                       [this, document = m_document](const QString &path) {
                           setBusy(tr("Saving…"));
                           Q_EMIT saveRequested(document, path);
                       });
}

void ReportDialog::choosePrinter()
{
    const auto printer = std::make_shared<QPrinter>(QPrinter::HighResolution);
    if (isWindows && printer->outputFormat() != QPrinter::NativeFormat) // The dialog would not open.
        return m_message->showError(tr("No printer is installed. Add a printer, or save a PDF file."));
    printer->setPageSize(m_document->pageSize());
    printer->setDocName(m_document->title());
    auto *dialog = new QPrintDialog(printer.get(), this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setMinMax(1, m_document->pageCount());
    connect(dialog, &QObject::destroyed, [printer] {}); // The printer must outlive the dialog.
    connect(dialog, &QDialog::finished, this, [this, document = m_document, printer](int result) {
        if (result != QDialog::Accepted)
            return;
        setBusy(tr("Printing…"));
        Q_EMIT printRequested(document, printer);
    });
    dialog->open();
}

} // namespace daybook
