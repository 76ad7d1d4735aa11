#include "ui/trackers/trackereditdialog.h"

#include "models/tracker/valuetext.h"
#include "sync/widgets/support/inlinemessage.h"
#include "sync/widgets/support/widgetutils.h"
#include "ui/editor/datetimeedit.h"
#include "ui/editor/valueedit.h"
#include "ui/presentation/entrytext.h"
#include "ui/trackers/trackerfieldseditor.h"
#include "ui/widgets/screenfitter.h"

#include <QCheckBox>
#include <QComboBox>
#include <QEvent>
#include <QFormLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QTimer>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

QString kindExplanation(TrackerKind kind)
{
    switch (kind) {
    case TrackerKind::Measurement:
        return TrackerEditDialog::tr("Values are averaged, as for weight or blood pressure.");
    case TrackerKind::Amount: return TrackerEditDialog::tr("Values are added up, as for expenses or habits.");
    case TrackerKind::DailyTotal:
        return TrackerEditDialog::tr("Each day is added up, and the days are averaged, as for sleep.");
    case TrackerKind::Meter: break;
    }
    return TrackerEditDialog::tr("You enter meter readings, and Daybook calculates the consumption.");
}

/// Makes the height of \p widget depend only on its width. QFormLayout would otherwise reserve the height of
/// the size hint, which assumes narrow lines.
void ignoreHeightHint(QWidget &widget)
{
    QSizePolicy policy = widget.sizePolicy();
    policy.setVerticalPolicy(QSizePolicy::Ignored);
    widget.setSizePolicy(policy);
}

QLabel *createEditorNote()
{
    QLabel *note = createWrappingLabel();
    ignoreHeightHint(*note);
    note->setForegroundRole(QPalette::PlaceholderText);
    return note;
}

QLabel *createBuddyLabel(const QString &text, QWidget *buddy)
{
    auto *label = new QLabel(text);
    label->setBuddy(buddy);
    return label;
}

} // namespace

TrackerEditDialog::TrackerEditDialog(const Tracker &tracker, bool isNew, QDate today, QWidget *parent)
    : TrackerDialog(isNew ? tr("New Tracker") : tr("Edit Tracker"), isNew ? tr("C&reate") : tr("&Save"),
                    parent),
      m_tracker(tracker),
      m_today(today),
      m_scrollArea(new QScrollArea)
{
    auto *contents = new QWidget;
    m_form = new QFormLayout(contents);
    m_form->setContentsMargins(2, 4, 2, 2);
    m_form->setSpacing(8);
    m_scrollArea->setFrameShape(QFrame::NoFrame);
    m_scrollArea->setFocusPolicy(Qt::NoFocus);
    m_scrollArea->setWidgetResizable(true);
    m_scrollArea->setWidget(contents);
    addWidget(m_scrollArea, 1);

    addNameAndKind();
    addFieldsAndTarget(isNew);
    addReminder();
    addMoreOptions();

    const auto markEdited = [this] {
        m_isEdited = true;
        updateRows();
    };
    for (const QLineEdit *edit : {m_name, m_defaultValue})
        connect(edit, &QLineEdit::textEdited, this, markEdited);
    for (const QComboBox *box : {m_color, m_kind, m_targetPeriod})
        connect(box, &QComboBox::currentIndexChanged, this, markEdited);
    for (const QCheckBox *box : contents->findChildren<QCheckBox *>())
        connect(box, &QCheckBox::toggled, this, markEdited);
    connect(m_reminderTime, &QLineEdit::textChanged, this, markEdited);
    connect(m_reminderTime, &QLineEdit::textChanged, m_reminderError, &InlineMessage::clear);
    connect(m_fields, &TrackerFieldsEditor::edited, this, markEdited);
    connect(this, &TrackerDialog::submitted, this, &TrackerEditDialog::save);

    updateRows();
    resize(620, 0);
    fitContents();
    contents->installEventFilter(this);
    m_name->selectAll();
    m_name->setFocus();
}

InlineMessage *TrackerEditDialog::addMessageRow(const QString &objectName)
{
    auto *message = new InlineMessage;
    message->setObjectName(objectName);
    ignoreHeightHint(*message);
    m_form->addRow(QString(), message);
    return message;
}

void TrackerEditDialog::addNameAndKind()
{
    m_name = new QLineEdit(m_tracker.name);
    m_name->setObjectName(u"nameEdit"_s);
    m_color = new QComboBox;
    m_color->setObjectName(u"colorComboBox"_s);
    QStringList colors = trackerColors();
    if (!colors.contains(m_tracker.color))
        colors.append(m_tracker.color);
    for (const QString &color : std::as_const(colors))
        m_color->addItem(colorIcon(color), hueName(QColor(color)), color);
    m_color->setCurrentIndex(m_color->findData(m_tracker.color));
    auto *nameRow = new QHBoxLayout;
    nameRow->addWidget(m_name, 1);
    nameRow->addSpacing(8);
    nameRow->addWidget(createBuddyLabel(tr("C&olor:"), m_color));
    nameRow->addWidget(m_color);
    m_form->addRow(createBuddyLabel(tr("&Name:"), m_name), nameRow);
    m_nameError = addMessageRow(u"nameMessage"_s);
    connect(m_name, &QLineEdit::textEdited, m_nameError, &InlineMessage::clear);

    m_kind = new QComboBox;
    m_kind->setObjectName(u"kindComboBox"_s);
    m_kind->addItems(trackerKindTexts());
    m_kind->setCurrentIndex(static_cast<int>(m_tracker.kind));
    m_kindNote = createEditorNote();
    auto *kindRow = new QHBoxLayout;
    kindRow->addWidget(m_kind, 0, Qt::AlignTop);
    kindRow->addWidget(m_kindNote, 1);
    m_form->addRow(createBuddyLabel(tr("&Kind:"), m_kind), kindRow);
}

void TrackerEditDialog::addFieldsAndTarget(bool isNew)
{
    m_fields = new TrackerFieldsEditor(m_tracker.fields, !isNew);
    m_fields->setContentsMargins(0, 10, 0, 0);
    m_form->addRow(m_fields);
    m_targetNote = createEditorNote();
    m_targetNote->setContentsMargins(0, 0, 0, 10);
    m_form->addRow(m_targetNote);

    m_targetPeriod = new QComboBox;
    m_targetPeriod->setObjectName(u"targetPeriodComboBox"_s);
    m_targetPeriod->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_targetPeriod->addItems({tr("Day"), tr("Week"), tr("Month")}); // in the order of PeriodUnit
    m_targetPeriod->setCurrentIndex(static_cast<int>(m_tracker.targetPeriod));
    m_form->addRow(tr("Target &period:"), m_targetPeriod);

    m_appliesToPast = new QCheckBox(tr("Apply the changed target to past periods too"));
    m_appliesToPast->setObjectName(u"pastTargetCheckBox"_s);
    m_appliesToPast->setChecked(std::ranges::none_of(m_tracker.fields, &TrackerField::hasHadTarget));
    m_form->addRow(QString(), m_appliesToPast);
}

void TrackerEditDialog::addReminder()
{
    const Reminder reminder = m_tracker.reminder.value_or(Reminder{QTime(20, 0)});
    m_reminder = new QCheckBox(tr("If the day has no entry, remind me at"));
    m_reminder->setObjectName(u"reminderCheckBox"_s);
    m_reminder->setChecked(m_tracker.reminder.has_value());
    m_reminderTime = new DateTimeEdit(DateTimeEdit::Parts::Time);
    m_reminderTime->setObjectName(u"reminderTimeEdit"_s);
    m_reminderTime->setAccessibleName(tr("Reminder time"));
    m_reminderTime->setValue({.time = reminder.time});
    auto *timeRow = new QHBoxLayout;
    timeRow->addWidget(m_reminder);
    timeRow->addWidget(m_reminderTime);
    timeRow->addStretch();
    m_form->addRow(createBuddyLabel(tr("R&eminder:"), m_reminder), timeRow);

    m_weekdayRow = new QWidget;
    auto *weekdayLayout = new QHBoxLayout(m_weekdayRow);
    weekdayLayout->setContentsMargins({});
    m_form->addRow(QString(), m_weekdayRow);
    m_reminderError = addMessageRow(u"reminderMessage"_s);
    for (int i = 0; i < 7; ++i) {
        const int bit = (locale().firstDayOfWeek() - 1 + i) % 7;
        auto *box = new QCheckBox(locale().standaloneDayName(bit + 1, QLocale::ShortFormat));
        box->setObjectName(u"weekdayCheckBox%1"_s.arg(bit + 1));
        box->setAccessibleName(locale().standaloneDayName(bit + 1));
        box->setChecked((reminder.weekdays >> bit & 1) != 0);
        connect(box, &QCheckBox::toggled, m_reminderError, &InlineMessage::clear);
        weekdayLayout->addWidget(box);
        m_weekdays[static_cast<size_t>(bit)] = box;
    }
    weekdayLayout->addStretch();
    connect(m_reminder, &QCheckBox::toggled, m_reminderError, &InlineMessage::clear);
}

void TrackerEditDialog::addMoreOptions()
{
    m_defaultValue = new ValueEdit;
    m_defaultValue->setObjectName(u"defaultValueEdit"_s);
    m_defaultValue->setPlaceholderText(tr("None"));
    m_defaultValue->setMaximumWidth(fontMetrics().averageCharWidth() * 16);
    if (m_tracker.defaultValue)
        m_defaultValue->setText(formatValue(m_tracker.fields.first(), *m_tracker.defaultValue, locale()));
    connect(m_fields, &TrackerFieldsEditor::primaryFieldChanged, this,
            [this](const TrackerField &before, const TrackerField &after) {
                TrackerFieldsEditor::followField(*m_defaultValue, m_tracker.defaultValue, before, after);
            });
    QLabel *note = createEditorNote();
    note->setText(tr("Lets you add an entry with one click."));
    m_defaultValue->setAccessibleDescription(note->text());
    auto *row = new QHBoxLayout;
    row->addWidget(m_defaultValue);
    row->addWidget(note, 1);
    m_form->addRow(createBuddyLabel(tr("&Default value:"), m_defaultValue), row);
    m_form->setRowVisible(row, m_tracker.defaultValue.has_value());
    m_defaultValueError = addMessageRow(u"defaultValueMessage"_s);
    connect(m_defaultValue, &QLineEdit::textEdited, m_defaultValueError, &InlineMessage::clear);

    auto *button = new QPushButton(tr("&More Options"));
    addExtraButton(button);
    button->setObjectName(u"moreOptionsButton"_s);
    button->setAutoDefault(false);
    button->setToolTip(tr("Add or remove fields, and set formats and a default value"));
    connect(button, &QPushButton::clicked, this, [this, button, row] {
        m_fields->showAllOptions();
        m_form->setRowVisible(row, true);
        m_fields->findChild<QLineEdit *>()->setFocus();
        button->hide();
    });
}

void TrackerEditDialog::updateRows()
{
    const auto kind = static_cast<TrackerKind>(m_kind->currentIndex());
    QString kindNote = kindExplanation(kind);
    if (kind != m_tracker.kind && m_tracker.latestEntryAt)
        kindNote += u' ' + tr("The values of existing entries stay unchanged.");
    m_kindNote->setText(kindNote);
    m_kind->setAccessibleDescription(kindNote);
    m_fields->setKind(kind);
    const bool isMeasurement = !m_fields->hasTotals();
    const bool isPeriodChanged = m_targetPeriod->currentIndex() != static_cast<int>(m_tracker.targetPeriod);
    m_form->setRowVisible(m_appliesToPast,
                          m_tracker.latestEntryAt && (isPeriodChanged || m_fields->isTargetChanged()));
    m_targetNote->setText(
        isMeasurement && kind == TrackerKind::DailyTotal
            ? tr("The target is optional and applies to the total of each day. Set one limit or both.")
        : isMeasurement
            ? tr("The target is optional and applies to each value. Set one limit or both.")
            : tr("The target is optional and applies to the total of each period. Set a minimum for a "
                 "goal, or a maximum for a budget."));
    m_form->setRowVisible(m_targetPeriod, !isMeasurement);
    m_reminderTime->setEnabled(m_reminder->isChecked());
    m_form->setRowVisible(m_weekdayRow, m_reminder->isChecked());
}

bool TrackerEditDialog::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_scrollArea->widget() && event->type() == QEvent::LayoutRequest)
        QTimer::singleShot(0, this, &TrackerEditDialog::fitContents);
    return TrackerDialog::eventFilter(watched, event);
}

/// Grows the dialog as far as the screen allows, because a scroll area does not pass on the size of its
/// contents.
void TrackerEditDialog::fitContents()
{
    layout()->activate();
    const int missingHeight = m_form->totalHeightForWidth(m_scrollArea->width()) - m_scrollArea->height();
    const int maximumHeight = availableClientArea(*this).height();
    if (missingHeight > 0 && height() < maximumHeight)
        resize(width(), std::min(height() + missingHeight, maximumHeight));
    if (QWidget *focused = focusWidget())
        m_scrollArea->ensureWidgetVisible(focused);
}

void TrackerEditDialog::showError(const Error &error)
{
    if (error.code != duplicateTrackerName) {
        TrackerDialog::showError(error);
        return;
    }
    m_nameError->showError(describe(error));
    m_name->setFocus();
}

void TrackerEditDialog::save()
{
    const auto fail = [this](InlineMessage *message, QWidget *control, const QString &text) {
        message->showError(text);
        control->setFocus();
        m_scrollArea->ensureWidgetVisible(control);
    };
    Tracker tracker = m_tracker;
    if (m_name->text() != m_tracker.name)
        tracker.name = cleanText(*m_name);
    // The tracker of the entries without a category may stay unnamed.
    const bool staysUnnamed = tracker.name.isEmpty() && m_tracker.name.isEmpty() && m_tracker.latestEntryAt;
    if (const QString problem = nameProblem(tracker.name); !problem.isEmpty() && !staysUnnamed)
        return fail(m_nameError, m_name, problem);
    tracker.color = m_color->currentData().toString();
    tracker.kind = static_cast<TrackerKind>(m_kind->currentIndex());
    tracker.targetPeriod = static_cast<PeriodUnit>(m_targetPeriod->currentIndex());
    if (!m_fields->applyTo(tracker))
        return;

    tracker.reminder.reset();
    if (m_reminder->isChecked()) {
        int weekdays = 0;
        for (size_t bit = 0; bit < m_weekdays.size(); ++bit)
            weekdays |= m_weekdays[bit]->isChecked() ? 1 << bit : 0;
        if (weekdays == 0)
            return fail(m_reminderError, m_reminder,
                        tr("Select at least one day, or turn off the reminder."));
        const auto typed = m_reminderTime->value();
        if (!typed)
            return fail(m_reminderError, m_reminderTime, m_reminderTime->errorText());
        tracker.reminder = Reminder{typed->time, weekdays};
    }

    const auto defaultValue =
        TrackerFieldsEditor::parseOptional(*m_defaultValue, tracker.fields.first(), m_tracker.defaultValue);
    if (!defaultValue)
        return fail(m_defaultValueError, m_defaultValue, defaultValue.error().detail);
    tracker.defaultValue = *defaultValue;
    Q_EMIT saveRequested(tracker,
                         m_appliesToPast->isChecked() || !m_tracker.latestEntryAt ? QDate() : m_today);
}

} // namespace daybook
