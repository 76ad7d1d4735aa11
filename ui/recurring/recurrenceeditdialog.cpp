#include "ui/recurring/recurrenceeditdialog.h"

#include "models/calendar/datetimeformat.h"
#include "ui/editor/datetimeedit.h"
#include "ui/editor/entryinputs.h"
#include "ui/trackers/scheduleedit.h"
#include "ui/widgets/controls.h"

#include <QFormLayout>
#include <QLabel>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns the term of \p rule to edit, or a monthly term from \p today for a new rule.
Recurrence::Term initialRecurrenceTerm(const std::optional<Recurrence> &rule, QDate today)
{
    if (rule)
        return rule->editableTerm(today);
    return {.schedule = {.dayOfMonth = today.day()}, .from = today};
}

} // namespace

RecurrenceEditDialog::RecurrenceEditDialog(const Tracker &tracker, const TrackerList &trackers,
                                           const std::optional<Recurrence> &rule, QDate today,
                                           QWidget *parent)
    : TrackerDialog(rule ? tr("Edit Recurring Entry") : tr("New Recurring Entry"), tr("&Save"), parent),
      m_rule(rule.value_or(Recurrence())),
      m_term(initialRecurrenceTerm(rule, today)),
      m_today(today),
      m_inputs(new EntryInputs(u"rule"_s)),
      m_note(new QLineEdit(m_term.entry.note)),
      m_from(new DateTimeEdit(DateTimeEdit::Parts::Date, [today] { return today; })),
      m_until(new DateTimeEdit(DateTimeEdit::Parts::Date, [today] { return today; })),
      m_preview(createHintLabel())
{
    m_inputs->setTrackers(trackers);
    m_inputs->setTracker(tracker);
    m_term.entry.trackerId = tracker.id;
    m_term.entry.recordedAt = today;
    if (rule)
        m_inputs->setEntry({{}, m_term.entry});
    m_note->setObjectName(u"ruleNote"_s);
    m_inputs->addInput(u"note"_s, tr("&Note"), m_note, 5);
    Schedule shown = m_term.schedule;
    if (shown.isMonthly()) // For a switch to weeks.
        shown.weekdays = 1 << (today.dayOfWeek() - Qt::Monday);
    m_schedule = new ScheduleEdit(u"rule"_s, ScheduleEdit::Choices::All, shown);
    m_from->setObjectName(u"ruleFromEdit"_s);
    m_from->setDate(m_term.from);
    m_until->setObjectName(u"ruleUntilEdit"_s);
    m_until->setPlaceholderText(tr("No end"));
    m_until->setDate(m_rule.until);
    m_preview->setObjectName(u"rulePreview"_s);

    auto *schedule = new QWidget;
    auto *form = new QFormLayout(schedule);
    form->setContentsMargins(0, 8, 0, 0);
    form->addRow(tr("&Repeat:"), m_schedule);
    form->addRow(rule ? tr("Change &from:") : tr("&From:"), m_from);
    form->addRow(tr("&Until:"), m_until);
    addWidget(m_inputs);
    addWidget(schedule);
    addWidget(m_preview, 1);
    m_preview->setAlignment(Qt::AlignTop);
    updatePreview();
    resize(QSize(37, 19) * fontMetrics().height());
    m_inputs->focusFirstValue();

    connect(m_schedule, &ScheduleEdit::edited, this, &RecurrenceEditDialog::updatePreview);
    for (const DateTimeEdit *edit : {m_from, m_until})
        connect(edit, &QLineEdit::textChanged, this, &RecurrenceEditDialog::updatePreview);
    connect(this, &TrackerDialog::submitted, this, &RecurrenceEditDialog::save);
    connect(m_inputs, &EntryInputs::submitRequested, this, &RecurrenceEditDialog::save);
}

void RecurrenceEditDialog::setLabelSuggestions(const QStringList &labels)
{
    m_inputs->setLabelSuggestions(labels);
}

/// Returns the rule with \p entry and the typed schedule and dates, or no value if one of them is invalid.
std::optional<Recurrence> RecurrenceEditDialog::scheduledRule(const EntryFields &entry) const
{
    const auto schedule = m_schedule->schedule();
    if (!schedule || !m_from->value() || (!m_until->text().isEmpty() && !m_until->value()))
        return {};
    Recurrence rule = m_rule;
    rule.setTerm({entry, *schedule, m_from->date()}, m_today);
    rule.until = m_until->date();
    return rule;
}

void RecurrenceEditDialog::updatePreview()
{
    // An empty entry always starts a new term, so the preview starts with the first changed day.
    const auto rule = scheduledRule({});
    constexpr qsizetype maxListedDays = 3;
    QStringList days;
    QDate day = rule ? rule->next(rule->terms.last().from) : QDate();
    for (; day.isValid() && days.size() < maxListedDays; day = rule->next(day.addDays(1)))
        days += locale().toString(day, dateFormat(locale()));
    if (day.isValid())
        days += u"…"_s;
    m_preview->setText(days.isEmpty() ? QString() : tr("Due on %1").arg(days.join(u", "_s)));
}

void RecurrenceEditDialog::save()
{
    const auto entry = m_inputs->validate(EntryTime(m_today), {{u"note"_s, m_note->text()}});
    if (!entry)
        return;
    const auto rule = scheduledRule(entry->fields());
    if (rule && rule->next(rule->start()).isValid()) {
        Q_EMIT saveRequested(*rule);
        return;
    }
    if (!m_schedule->schedule()) {
        m_schedule->setFocus();
        showMessage(tr("Select at least one day."));
        return;
    }
    DateTimeEdit *edit = m_from->value() ? m_until : m_from;
    edit->setFocus();
    showMessage(rule ? tr("The schedule has no day before this end. Choose a later end.")
                     : edit->errorText());
}

} // namespace daybook
