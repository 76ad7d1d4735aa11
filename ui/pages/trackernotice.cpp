#include "ui/pages/trackernotice.h"

#include "models/items/datetimeformat.h"
#include "models/tracker/trackermapping.h"
#include "models/tracker/valuetext.h"

#include <QToolButton>

namespace daybook {

TrackerNotice::TrackerNotice(QWidget *parent) : InlineMessage(parent)
{
    connect(this, &InlineMessage::suggestionChosen, this, [this](const QString &text) {
        const Answers answers = m_answers; // An answer can replace the question.
        if (const auto answer = std::ranges::find(answers, text, &Answers::value_type::first);
            answer != answers.end())
            answer->second();
    });
}

void TrackerNotice::setTracker(const std::optional<Tracker> &tracker, const TrackerList &trackers)
{
    if (!tracker || tracker->key != m_tracker.key) {
        m_statistics = {};
        m_question.clear();
    }
    m_hasTracker = tracker.has_value();
    m_tracker = tracker.value_or(Tracker());
    m_trackers = trackers;
    updateQuestion();
}

void TrackerNotice::setStatistics(const TrackerStatistics &statistics)
{
    m_statistics = statistics;
    updateQuestion();
}

void TrackerNotice::setSelectedEntry(const std::optional<RecordId> &id)
{
    m_selectedId = id;
    updateQuestion();
}

void TrackerNotice::updateQuestion()
{
    if (m_hasTracker && (askAboutUnit() || askAboutLateEntries() || askAboutReading() || askAboutNamesake()))
        return;
    m_question.clear();
    clear();
}

/// Keeps the buttons and their focus if the question is unchanged, and does not show it again if it was
/// closed.
bool TrackerNotice::ask(const QString &question, const Answers &answers)
{
    m_answers = answers;
    if (std::exchange(m_question, question) == question)
        return true;
    QStringList texts;
    for (const auto &[text, handler] : answers)
        texts += text;
    showQuestion(question, texts, findChild<QToolButton *>());
    return true;
}

bool TrackerNotice::askAboutUnit()
{
    const auto found = std::ranges::find_if_not(std::as_const(m_tracker.fields), &QString::isEmpty,
                                                &TrackerField::disputedUnit);
    if (found == m_tracker.fields.cend())
        return false;
    const qsizetype index = found - m_tracker.fields.cbegin();
    Tracker kept = m_tracker;
    kept.fields[index].disputedUnit.clear();
    Tracker changed = kept;
    changed.fields[index].unit = found->disputedUnit;
    return ask(
        tr("A device with Daybook 1.0 has changed the unit of “%1” from %2 to %3. All numbers still "
           "count as %2. If that device has added numbers in %3, select those entries and choose Edit > "
           "Correct the Unit.")
            .arg(found->name, found->storedUnit, found->disputedUnit),
        {{tr("Keep Counting as %1").arg(found->storedUnit), [this, kept] { Q_EMIT saveRequested(kept); }},
         {tr("Change to %1…").arg(found->disputedUnit),
          [this, changed] { Q_EMIT unitChangeRequested(changed); }}});
}

bool TrackerNotice::askAboutLateEntries()
{
    if (!m_tracker.mergedInto || !m_tracker.latestEntryAt)
        return false;
    const Tracker target = m_trackers.forKey(*m_tracker.mergedInto);
    Tracker separate = m_tracker;
    separate.isHidden = false;
    separate.distinctFrom += target.key;
    return ask(tr("This tracker was merged into “%1”, but it still has these entries.").arg(target.title()),
               {{tr("Move Entries…"), [this, key = target.key] { Q_EMIT mergeRequested(key); }},
                {tr("Keep Separate"), [this, separate] { Q_EMIT saveRequested(separate); }}});
}

bool TrackerNotice::askAboutReading()
{
    const QList<IrregularReading> &readings = m_statistics.irregularReadings;
    if (readings.isEmpty())
        return false;
    const auto selected = std::ranges::find_if(
        readings, [this](const IrregularReading &other) { return other.reading.id == m_selectedId; });
    const IrregularReading &shown = selected == readings.end() ? readings.first() : *selected;
    const TrackerField field = m_statistics.tracker.visibleFields().at(shown.field);
    const QString value =
        formatValue(field, fromSteps(field, shown.reading.values[shown.field].value_or(0)), locale());
    const auto answer = [this, id = shown.reading.id](EntryAnswer chosen) {
        return [=, this] { Q_EMIT entryAnswered(id, chosen); };
    };
    const QString text =
        shown.verdict == MeterVerdict::Suspect
            ? tr("The reading %1 of %2 does not fit the others, and is left out of the figures.")
            : tr("The reading %1 of %2 is below the previous one, so the consumption between them is "
                 "unknown. Was the meter replaced?");
    return ask(
        text.arg(withUnit(value, field.unit, locale()), dateTimeText(shown.reading.recordedAt, locale())),
        {{tr("Correct…"), answer(EntryAnswer::Correct)},
         {tr("Delete…"), answer(EntryAnswer::Delete)},
         {tr("Meter Was Replaced…"), answer(EntryAnswer::ReplaceMeter)}});
}

bool TrackerNotice::askAboutNamesake()
{
    for (const Tracker &other : m_trackers.named(m_tracker.name)) {
        const TrackerMapping mapping = TrackerMapping::propose(m_tracker, other);
        if (m_tracker.distinctFrom.contains(other.key) || other.distinctFrom.contains(m_tracker.key) ||
            other.mergedInto || mapping.isAmbiguous || !mapping.isPossible())
            continue;
        Tracker separate = m_tracker;
        separate.distinctFrom += other.key;
        return ask(tr("“%1” has the same name. Merge the trackers if they record the same thing, or rename "
                      "one of them.")
                       .arg(other.title()),
                   {{tr("Merge…"), [this, key = other.key] { Q_EMIT mergeRequested(key); }},
                    {tr("Keep Separate"), [this, separate] { Q_EMIT saveRequested(separate); }}});
    }
    return false;
}

} // namespace daybook
