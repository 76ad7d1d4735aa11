#include "ui/trackers/trackereditdialog.h"

#include "models/subjects/subject.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/widgets/flowlayout.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "ui/editor/datetimeedit.h"
#include "ui/editor/valueedit.h"
#include "ui/presentation/entrytext.h"
#include "ui/trackers/formulaeditor.h"
#include "ui/trackers/scheduleedit.h"
#include "ui/trackers/trackerfieldseditor.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/screenfitter.h"

#include <QCheckBox>
#include <QComboBox>
#include <QEvent>
#include <QFormLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QTimer>

#include <QSpinBox>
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
    QLabel *note = createHintLabel();
    ignoreHeightHint(*note);
    return note;
}

} // namespace

TrackerEditDialog::TrackerEditDialog(const Tracker &tracker, Mode mode, Calendar calendar, QDate today,
                                     QWidget *parent)
    : TrackerDialog(mode == Mode::Create ? tr("New Tracker") : tr("Edit Tracker"),
                    mode == Mode::Create ? tr("C&reate") : tr("&Save"), parent),
      m_tracker(tracker),
      m_calendar(std::move(calendar)),
      m_today(today)
{
    auto *contents = new QWidget;
    m_form = new QFormLayout(contents);
    m_form->setContentsMargins(2, 4, 2, 2);
    m_form->setSpacing(8);
    m_scrollArea = createScrollArea(contents);
    addWidget(m_scrollArea, 1);

    addNameAndKind();
    addGoal();
    addFieldsAndTarget(mode);
    addReminder();
    addMoreOptions();

    constexpr auto onEdited = &TrackerEditDialog::markEdited;
    for (const QLineEdit *edit :
         std::initializer_list<QLineEdit *>{m_name, m_defaultValue, m_goal, m_goalStart, m_group})
        connect(edit, &QLineEdit::textEdited, this, onEdited);
    for (const QComboBox *box : {m_color, m_kind, m_targetPeriod})
        connect(box, &QComboBox::currentIndexChanged, this, onEdited);
    connect(m_reminder, &QCheckBox::toggled, this, onEdited);
    for (const ScheduleEdit *edit : {m_targetDays, m_reminderDays})
        connect(edit, &ScheduleEdit::edited, this, onEdited);
    connect(m_monthStart, &QSpinBox::valueChanged, this, onEdited);
    connect(m_fields, &TrackerFieldsEditor::edited, this, onEdited);
    connect(m_formulas, &FormulaEditor::edited, this, onEdited);
    connect(this, &TrackerDialog::submitted, this, [this] {
        if (Tracker edited = m_tracker; applyTo(edited))
            Q_EMIT saveRequested(edited, targetStart(edited));
    });

    updateRows();
    m_hadTargetDaysRow = !m_targetDays->isHidden();
    resize(620, 0);
    fitContents();
    contents->installEventFilter(this);
    m_name->selectAll();
    m_name->setFocus();
}

void TrackerEditDialog::markEdited()
{
    m_isEdited = true;
    updateRows();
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
    m_kindRow = kindRow;
}

void TrackerEditDialog::addGoal()
{
    const TrackerField field = m_tracker.visibleFields().constFirst();
    const Goal goal = field.goal().value_or(Goal{m_today});
    m_goal = new ValueEdit(goal.value ? formatValue(field, *goal.value, locale()) : QString());
    m_goal->setObjectName(u"goalEdit"_s);
    m_goal->setPlaceholderText(tr("None"));
    m_goalStart = new DateTimeEdit(DateTimeEdit::Parts::Date, [this] { return m_today; });
    m_goalStart->setObjectName(u"goalStartEdit"_s);
    m_goalStart->setPlaceholderText(tr("A year ago"));
    m_goalStart->setDate(goal.from);
    m_goalRow = new QWidget;
    auto *row = new QHBoxLayout(m_goalRow);
    row->setContentsMargins({});
    row->addWidget(m_goal, 1);
    row->addWidget(createBuddyLabel(tr("Count &from:"), m_goalStart));
    row->addWidget(m_goalStart, 1);
    m_form->addRow(createBuddyLabel(tr("&Goal:"), m_goal), m_goalRow);
    m_goalError = addMessageRow(u"goalMessage"_s);
    for (const QLineEdit *edit : std::initializer_list<QLineEdit *>{m_goal, m_goalStart})
        connect(edit, &QLineEdit::textEdited, m_goalError, &InlineMessage::clear);
    // Another goal starts today, unless the user has typed a date.
    connect(m_goal, &QLineEdit::textEdited, this, [this, goal] {
        const auto typed = TrackerFieldsEditor::parseOptional(*m_goal, m_fields->leadingField(), goal.value);
        const bool isSameGoal = typed && *typed == goal.value;
        if (!m_goalStart->isModified())
            m_goalStart->setDate(isSameGoal ? goal.from : m_today);
    });
}

void TrackerEditDialog::addFieldsAndTarget(Mode mode)
{
    const bool isStored = mode == Mode::Edit;
    m_fields = new TrackerFieldsEditor(m_tracker, isStored);
    m_fields->setContentsMargins(0, 10, 0, 0);
    m_form->addRow(m_fields);
    m_targetNote = createEditorNote();
    m_targetNote->setContentsMargins(0, 0, 0, 10);
    m_form->addRow(m_targetNote);
    connect(m_fields, &TrackerFieldsEditor::primaryFieldChanged, this,
            [this](const TrackerField &before, const TrackerField &after) {
                if (const auto goal = m_tracker.fields.first().goal(); goal && !before.isHidden)
                    TrackerFieldsEditor::followField(*m_goal, goal->value, before, after);
            });
    m_formulas = new FormulaEditor(m_tracker, m_today);
    m_formulas->setContentsMargins(0, 0, 0, 10);
    m_form->addRow(m_formulas);

    m_targetPeriod = new QComboBox;
    m_targetPeriod->setObjectName(u"targetPeriodComboBox"_s);
    m_targetPeriod->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_targetPeriod->addItems({tr("Day"), tr("Week"), tr("Month")}); // in the order of PeriodUnit
    m_targetPeriod->setCurrentIndex(static_cast<int>(m_tracker.targetPeriod));
    m_form->addRow(tr("&Period:"), m_targetPeriod);
    m_targetDays = new ScheduleEdit(u"target"_s, ScheduleEdit::Choices::Weekdays, m_tracker.targetDays);
    m_form->addRow(tr("Da&ys:"), m_targetDays);
    m_targetDaysError = addMessageRow(u"targetDaysMessage"_s);
    connect(m_targetDays, &ScheduleEdit::edited, m_targetDaysError, &InlineMessage::clear);
    m_monthStart = new QSpinBox;
    m_monthStart->setObjectName(u"monthStartSpinBox"_s);
    m_monthStart->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_monthStart->setToolTip(tr("The day on which a month of this tracker starts, such as payday"));
    m_monthStart->setRange(1, 31);
    m_monthStart->setValue(m_tracker.monthStartDay);
    m_form->addRow(tr("Month s&tarts on:"), m_monthStart);

    m_appliesToPast = new QCheckBox(tr("Apply the change to past periods too"));
    m_appliesToPast->setObjectName(u"pastTargetCheckBox"_s);
    connect(m_appliesToPast, &QCheckBox::clicked, this, [this] { m_isPastChosen = true; });
    m_form->addRow(QString(), m_appliesToPast);
}

void TrackerEditDialog::addReminder()
{
    const Reminder reminder = m_tracker.reminder.value_or(Reminder{{QTime(20, 0)}});
    m_reminder = new QCheckBox(tr("Remind me at"));
    m_reminder->setObjectName(u"reminderCheckBox"_s);
    m_reminder->setChecked(m_tracker.reminder.has_value());
    m_addTimeButton = createIconButton("add"_L1, tr("Add Time"),
                                       tr("Remind me at a further time. To remove a time, clear it."));
    m_addTimeButton->setObjectName(u"addTimeButton"_s);
    m_reminder->setMinimumHeight(m_addTimeButton->sizeHint().height());
    auto *times = new QWidget;
    times->setLayout(m_reminderRow = new FlowLayout);
    m_reminderRow->setContentsMargins({});
    m_reminderRow->addWidget(m_reminder);
    m_reminderRow->addWidget(m_addTimeButton);
    m_form->addRow(createBuddyLabel(tr("R&eminder:"), m_reminder), times);
    m_reminderDays = new ScheduleEdit(u"reminder"_s, ScheduleEdit::Choices::WeekdaysOrMonthly, reminder.days);
    m_form->addRow(QString(), m_reminderDays);
    m_reminderError = addMessageRow(u"reminderMessage"_s);
    for (const QTime time : reminder.times)
        addReminderTime(time);
    connect(m_reminderDays, &ScheduleEdit::edited, m_reminderError, &InlineMessage::clear);
    connect(m_reminder, &QCheckBox::toggled, m_reminderError, &InlineMessage::clear);
    connect(m_addTimeButton, &QPushButton::clicked, this, [this] {
        addReminderTime({});
        m_reminderTimes.last()->show();
        m_reminderTimes.last()->setFocus();
        updateRows();
    });
}

void TrackerEditDialog::addReminderTime(QTime time)
{
    auto *edit = new DateTimeEdit(DateTimeEdit::Parts::Time);
    const bool isFirst = m_reminderTimes.isEmpty();
    const QString number = isFirst ? QString() : QString::number(m_reminderTimes.size() + 1);
    edit->setObjectName(u"reminderTimeEdit"_s + number);
    edit->setAccessibleName(tr("Reminder time"));
    edit->setValue({.time = time});
    m_reminderRow->insertWidget(m_reminderRow->indexOf(m_addTimeButton), edit);
    if (isFirst)
        setTabOrder(m_reminder, edit);
    else
        setTabOrder(m_reminderTimes.last(), edit);
    m_reminderTimes += edit;
    connect(edit, &QLineEdit::textChanged, this, &TrackerEditDialog::markEdited);
    connect(edit, &QLineEdit::textChanged, m_reminderError, &InlineMessage::clear);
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
    m_defaultValueRow = row;
    m_defaultValueError = addMessageRow(u"defaultValueMessage"_s);
    connect(m_defaultValue, &QLineEdit::textEdited, m_defaultValueError, &InlineMessage::clear);

    m_group = new QLineEdit(m_tracker.group);
    m_group->setObjectName(u"groupEdit"_s);
    m_group->setPlaceholderText(tr("A heading in the sidebar, such as the name of a person"));
    m_group->setMaxLength(maximumTrackerNameCodePoints);
    m_form->addRow(tr("Gro&up:"), m_group);
    auto *button = new QPushButton(tr("&More Options"));
    addExtraButton(button);
    button->setObjectName(u"moreOptionsButton"_s);
    button->setAutoDefault(false);
    button->setToolTip(tr("Show the other settings, such as fields, formulas and the group"));
    connect(button, &QPushButton::clicked, this, [this, button] {
        m_fields->showAllOptions();
        m_formulas->showAllOptions();
        m_showsAllOptions = true;
        updateRows();
        m_fields->findChild<QLineEdit *>()->setFocus();
        button->hide();
    });
}

void TrackerEditDialog::updateRows()
{
    const auto kind = static_cast<TrackerKind>(m_kind->currentIndex());
    QString kindNote = kindExplanation(kind);
    if (kind != m_tracker.kind && m_tracker.stored.latestEntryAt)
        kindNote += u' ' + tr("The values of existing entries stay unchanged.");
    m_kindNote->setText(kindNote);
    m_kind->setAccessibleDescription(kindNote);
    const SubjectTraits &traits = traitsOf(m_tracker);
    m_form->setRowVisible(m_kindRow,
                          m_showsAllOptions || traits.isGeneric || declaredTraitsOf(m_tracker).isGeneric);
    m_fields->setKind(kind);
    const bool isMeasurement = !m_fields->hasTotals();
    const bool hasPeriod =
        !isMeasurement && (m_fields->showsLimits() || (m_showsAllOptions && !traits.hasPortions));
    const auto period = static_cast<PeriodUnit>(m_targetPeriod->currentIndex());
    const bool isPeriodChanged =
        period != m_tracker.targetPeriod || m_targetDays->schedule() != m_tracker.targetDays;
    m_form->setRowVisible(m_appliesToPast,
                          m_tracker.stored.latestEntryAt && (isPeriodChanged || m_fields->isTargetChanged()));
    const bool hasPastTarget =
        m_tracker.stored.latestEntryAt && std::ranges::any_of(m_tracker.fields, &TrackerField::hasHadTarget);
    if (!m_isPastChosen)
        m_appliesToPast->setChecked(!hasPastTarget && !m_fields->hasOnlyBudgets());
    if (!isMeasurement)
        m_targetNote->setText(tr("A target is optional, and applies to the total of each period."));
    else if (kind == TrackerKind::DailyTotal)
        m_targetNote->setText(tr("A target is optional. A day whose total misses it is marked."));
    else
        m_targetNote->setText(
            tr("The range is optional. A value outside it is marked. Set one limit or both."));
    m_form->setRowVisible(m_targetNote, m_fields->showsLimits());
    const TrackerField leading = m_fields->leadingField();
    m_formulas->setEditedFields(m_fields->shownFields());
    const bool suitsGoal = traits.hasGoal && kind == TrackerKind::Measurement &&
                           leading.type == FieldType::Number && m_tracker.visibleFields().size() == 1;
    m_goal->setUnit(unitSymbol(leading.unit, locale()));
    const bool canHaveGoal = isAveraged(Tracker{.kind = kind}.aggregationOf(leading));
    m_form->setRowVisible(m_goalRow, leading.goal() || (canHaveGoal && (suitsGoal || m_showsAllOptions ||
                                                                        !m_goal->text().isEmpty())));
    m_form->setRowVisible(m_formulas, m_showsAllOptions || !m_tracker.calculatedFields.isEmpty());
    m_form->setRowVisible(m_targetPeriod, hasPeriod);
    m_form->setRowVisible(m_targetDays,
                          !isMeasurement && period == PeriodUnit::Day && m_fields->hasMinimum());
    m_form->setRowVisible(m_monthStart,
                          (hasPeriod && period == PeriodUnit::Month) || m_tracker.monthStartDay != 1);
    m_form->setRowVisible(m_group, m_showsAllOptions || !m_tracker.group.isEmpty());
    for (DateTimeEdit *edit : std::as_const(m_reminderTimes))
        edit->setEnabled(m_reminder->isChecked());
    m_addTimeButton->setVisible(m_reminder->isChecked() && m_reminderTimes.size() < maximumReminderTimes);
    m_form->setRowVisible(m_reminder->parentWidget(), !traits.hasPortions);
    m_form->setRowVisible(m_reminderDays, !traits.hasPortions && m_reminder->isChecked());
    const bool hasDefaultValue = m_tracker.defaultValue && leading.type != FieldType::CheckMark;
    m_form->setRowVisible(m_defaultValueRow, !traits.hasPortions && (hasDefaultValue || m_showsAllOptions));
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
    const int neededHeight = m_form->hasHeightForWidth() ? m_form->totalHeightForWidth(m_scrollArea->width())
                                                         : m_form->totalSizeHint().height();
    const int missingHeight = neededHeight - m_scrollArea->height();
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

/// Shows \p text in \p message, focuses \p control and returns false.
bool TrackerEditDialog::fail(InlineMessage *message, QWidget *control, const QString &text)
{
    message->showError(text);
    control->setFocus();
    m_scrollArea->ensureWidgetVisible(control);
    return false;
}

bool TrackerEditDialog::applyGoal(Tracker &tracker)
{
    if (m_goalRow->isHidden())
        return true;
    TrackerField &field = *std::ranges::find(tracker.fields, false, &TrackerField::isHidden);
    const TrackerField *initial = m_tracker.field(field.key);
    const Goal stored = initial ? initial->goal().value_or(Goal()) : Goal();
    const auto value = TrackerFieldsEditor::parseOptional(*m_goal, field, stored.value);
    if (!value)
        return fail(m_goalError, m_goal, value.error().detail);
    if (!m_goalStart->text().isEmpty() && !m_goalStart->value())
        return fail(m_goalError, m_goalStart, m_goalStart->errorText());
    const QDate from = m_goalStart->date();
    if (*value != stored.value) {
        field.setGoal(*value, from);
    } else if (stored.value && from != stored.from) {
        field.goals.removeIf([&](const Goal &goal) { return goal.from >= std::min(from, stored.from); });
        field.goals.append({from, stored.value});
    }
    return true;
}

bool TrackerEditDialog::applyReminder(Tracker &tracker)
{
    tracker.reminder.reset();
    if (!m_reminder->isChecked())
        return true;
    const auto days = m_reminderDays->schedule();
    if (!days)
        return fail(m_reminderError, m_reminder, tr("Select at least one day, or turn off the reminder."));
    Reminder reminder{{}, *days};
    for (DateTimeEdit *edit : std::as_const(m_reminderTimes)) {
        const auto typed = edit->value();
        if (!typed && !edit->text().isEmpty())
            return fail(m_reminderError, edit, edit->errorText());
        if (typed && !reminder.times.contains(typed->time))
            reminder.times += typed->time;
    }
    if (reminder.times.isEmpty())
        return fail(m_reminderError, m_reminderTimes.first(), m_reminderTimes.first()->errorText());
    std::ranges::sort(reminder.times);
    tracker.reminder = reminder;
    return true;
}

QDate TrackerEditDialog::targetStart(const Tracker &edited) const
{
    if (m_appliesToPast->isChecked())
        return {};
    if (!m_fields->hasOnlyBudgets())
        return m_today;
    return m_calendar.withMonthStart(edited.monthStartDay).period(edited.targetPeriod, m_today).range.from;
}

bool TrackerEditDialog::applyTo(Tracker &tracker)
{
    if (m_name->text() != m_tracker.name)
        tracker.name = cleanText(*m_name);
    if (const QString problem = nameProblem(tracker.name); !problem.isEmpty())
        return fail(m_nameError, m_name, problem);
    tracker.color = m_color->currentData().toString();
    tracker.kind = static_cast<TrackerKind>(m_kind->currentIndex());
    tracker.targetPeriod = static_cast<PeriodUnit>(m_targetPeriod->currentIndex());
    tracker.monthStartDay = m_monthStart->value();
    tracker.group = cleanText(*m_group);
    if (!m_fields->applyTo(tracker) || !applyGoal(tracker) || !m_formulas->applyTo(tracker))
        return false;
    if (!m_targetDays->isHidden() && !m_targetDays->schedule())
        return fail(m_targetDaysError, m_targetDays, tr("Select at least one day."));
    if (!m_targetDays->isHidden())
        tracker.targetDays = *m_targetDays->schedule();
    else if (m_hadTargetDaysRow)
        tracker.targetDays = {};
    if (traitsOf(m_tracker).hasPortions) // Its questions stay open, because only they set the schedule.
        return true;
    tracker.isSetupPending = false;
    if (!applyReminder(tracker))
        return false;
    const auto defaultValue =
        TrackerFieldsEditor::parseOptional(*m_defaultValue, tracker.fields.first(), m_tracker.defaultValue);
    if (!defaultValue)
        return fail(m_defaultValueError, m_defaultValue, defaultValue.error().detail);
    tracker.defaultValue = *defaultValue;
    return true;
}

} // namespace daybook
