#include "ui/pages/trackernotice.h"

#include "models/calendar/datetimeformat.h"
#include "models/tracker/editing/trackermerge.h"
#include "models/tracker/labelrename.h"
#include "models/tracker/valuetext.h"
#include "ui/pages/unlikelyentriesdialog.h"
#include "ui/trackers/currencydialog.h"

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
    if (!tracker || tracker->id != m_tracker.id) {
        m_statistics = {};
        m_reviewDialog.reset();
        m_shownTexts.clear();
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
    if (m_hasTracker &&
        (askAboutLateData() || askAboutUnlikelyEntry() || askAboutReading() || askAboutRenamedLabel() ||
         askAboutNamesake() || askAboutFields() || askAboutCurrency()))
        return;
    m_shownTexts.clear();
    clear();
}

/// Keeps the buttons and their focus if the question is unchanged.
bool TrackerNotice::ask(const QString &question, const Answers &answers)
{
    m_answers = answers;
    QStringList texts;
    for (const auto &[text, handler] : answers)
        texts += text;
    if (const QStringList shown = QStringList(question) + texts; std::exchange(m_shownTexts, shown) != shown)
        showQuestion(question, texts, this);
    return true;
}

bool TrackerNotice::askAboutLateData()
{
    if (!m_tracker.isRemoved() || !isListed(m_tracker))
        return false;
    Tracker target = m_tracker;
    for (QSet<RecordId> visited{target.id}; target.isMerged() && !visited.contains(target.mergedInto);
         visited += target.id)
        target = m_trackers.forId(target.mergedInto);
    const RecordId targetId = m_tracker.isMerged() ? target.id : RecordId();
    const auto merge = [this, sourceId = m_tracker.id, targetId] {
        Q_EMIT mergeRequested(sourceId, targetId);
    };
    const Answers answers{
        {m_tracker.stored.latestEntryAt ? tr("Move Entries…") : tr("Move Settings…"), merge},
        {tr("Restore Tracker"), [this] { Q_EMIT restoreRequested(); }}};
    if (!m_tracker.isMerged())
        return ask(tr("This tracker was deleted, but it still has these entries."), answers);
    const QString question =
        m_tracker.stored.latestEntryAt
            ? tr("This tracker was merged into “%1”, but it still has these entries.")
            : tr("This tracker was merged into “%1”, but another device has changed its settings.");
    return ask(question.arg(target.title()), answers);
}

bool TrackerNotice::askAboutUnlikelyEntry()
{
    // An irregular meter reading has its own question, because keeping it would not make it count.
    QSet<RecordId> irregularIds;
    for (const IrregularReading &irregular : std::as_const(m_statistics.irregularReadings)) {
        if (m_statistics.tracker.kind == TrackerKind::Meter)
            irregularIds += irregular.reading.id;
    }
    QList<UnlikelyEntry> entries = m_statistics.unlikelyEntries;
    entries.removeIf([&](const UnlikelyEntry &other) { return irregularIds.contains(other.entry.id); });
    if (entries.isEmpty() || (m_selectedId && irregularIds.contains(*m_selectedId)))
        return false;
    const auto selected = std::ranges::find_if(
        entries, [this](const UnlikelyEntry &other) { return other.entry.id == m_selectedId; });
    const UnlikelyEntry shown = selected == entries.end() ? entries.last() : *selected;
    const RecordId id = shown.entry.id;
    Answers answers{{tr("Correct…"), [this, id] { Q_EMIT entryAnswered(id, EntryAnswer::Correct); }},
                    {tr("Keep"), [this, id] { Q_EMIT keepRequested({id}); }}};
    if (shown.value.reason == UnusualValue::Reason::BelowPreviousReading)
        answers.append(
            {tr("Meter Was Replaced…"), [this, id] { Q_EMIT entryAnswered(id, EntryAnswer::ReplaceMeter); }});
    if (shown.value.reason == UnusualValue::Reason::TransferSide)
        answers.append(
            {tr("Mark as Transfer"), [this, id] { Q_EMIT entryAnswered(id, EntryAnswer::MarkAsTransfer); }});
    if (shown.value.isAboutDuplicate())
        answers.append({tr("Delete"), [this, id] { Q_EMIT entryAnswered(id, EntryAnswer::Delete); }});
    if (entries.size() > 1)
        answers.append({tr("Review All %L1…").arg(entries.size()), [this, entries] { review(entries); }});
    //: A date and a question
    return ask(
        tr("Entry of %1: %2")
            .arg(dateTimeText(shown.entry.fields.recordedAt, locale()), shown.value.question(locale())),
        answers);
}

void TrackerNotice::review(const QList<UnlikelyEntry> &entries)
{
    auto *dialog = new UnlikelyEntriesDialog(m_tracker, entries, window());
    m_reviewDialog.reset(dialog);
    connect(dialog, &UnlikelyEntriesDialog::keepRequested, this, &TrackerNotice::keepRequested);
    connect(dialog, &UnlikelyEntriesDialog::unitCorrectionRequested, this,
            &TrackerNotice::unitCorrectionRequested);
    connect(dialog, &UnlikelyEntriesDialog::editRequested, this,
            [this](const RecordId &id) { Q_EMIT entryAnswered(id, EntryAnswer::Correct); });
    dialog->open();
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
    QString text;
    if (shown.verdict == MeterVerdict::Suspect)
        text = tr("The reading %1 of %2 does not fit the others, and is left out of the figures.");
    else
        text = tr("The reading %1 of %2 is below the previous one, so the consumption between them is "
                  "unknown. Was the meter replaced?");
    Answers answers{{tr("Correct…"), answer(EntryAnswer::Correct)},
                    {tr("Delete…"), answer(EntryAnswer::Delete)}};
    if (m_statistics.tracker.kind == TrackerKind::Meter)
        answers.append({tr("Meter Was Replaced…"), answer(EntryAnswer::ReplaceMeter)});
    else
        answers.append({tr("Keep"), [this, id = shown.reading.id] { Q_EMIT keepRequested({id}); }});
    return ask(
        text.arg(withUnit(value, field.unit, locale()), dateTimeText(shown.reading.recordedAt, locale())),
        answers);
}

/// Uses the tracker of the statistics, because their labels are outdated right after a rename.
bool TrackerNotice::askAboutRenamedLabel()
{
    const auto rename = unfinishedRename(m_statistics.tracker, m_statistics.usedLabels);
    if (!rename)
        return false;
    Tracker kept = m_tracker;
    keepLabel(kept, rename->from);
    return ask(
        tr("The label “%1” was renamed to “%2”, but it is still in use.").arg(rename->from, rename->to),
        {{tr("Rename…"), [this, label = rename->from] { Q_EMIT labelRenameRequested(label); }},
         {tr("Keep Both Labels"), [this, kept] { Q_EMIT saveRequested(kept); }}});
}

/// Suggests the older tracker as the target, so that two devices merge in the same direction.
bool TrackerNotice::askAboutNamesake()
{
    for (const Tracker &other : m_trackers.named(m_tracker.name)) {
        const bool isOtherOlder = other.id < m_tracker.id;
        const Tracker &older = isOtherOlder ? other : m_tracker;
        const Tracker &newer = isOtherOlder ? m_tracker : other;
        const TrackerMapping mapping = TrackerMapping::propose(newer, older);
        if (m_tracker.distinctFrom.contains(other.id) || other.distinctFrom.contains(m_tracker.id) ||
            other.isRemoved() || mapping.isAmbiguous || !mapping.isPossible())
            continue;
        Tracker separate = m_tracker;
        separate.distinctFrom += other.id;
        return ask(
            tr("“%1” has the same name. Merge the trackers if they record the same thing, or rename "
               "one of them.")
                .arg(other.title()),
            {{tr("Merge…"), [this, mapping] { Q_EMIT mergeRequested(mapping.source.id, mapping.target.id); }},
             {tr("Keep Separate"), [this, separate] { Q_EMIT saveRequested(separate); }}});
    }
    return false;
}

bool TrackerNotice::askAboutFields()
{
    const auto fields = m_tracker.namesakeFields();
    if (!fields)
        return false;
    const QString toKey = fields->first.key;
    const QString fromKey = fields->second.key;
    const Answers::value_type rename{tr("Rename…"), [this] { Q_EMIT editRequested(); }};
    if (!withCombinedFields(m_tracker, fromKey, toKey))
        return ask(tr("Two fields are named “%1”, but their units or kinds differ. Rename one of them.")
                       .arg(fields->first.name),
                   {rename});
    return ask(
        tr("Two fields are named “%1”. Combine them if they record the same thing, or rename one of them.")
            .arg(fields->first.name),
        {{tr("Combine"), [this, fromKey, toKey] { Q_EMIT combineRequested(fromKey, toKey); }}, rename});
}

bool TrackerNotice::askAboutCurrency()
{
    const QString symbol = CurrencyDialog::ambiguousSymbol(m_tracker);
    if (symbol.isEmpty() || !m_tracker.stored.record)
        return false;
    return ask(tr("Which currency does “%1” mean in this tracker?").arg(symbol),
               {{tr("Choose Currency…"), [this] { Q_EMIT currencyChoiceRequested(); }}});
}

} // namespace daybook
