#include "models/import/match/serieschecker.h"

#include "models/entry/importedid.h"
#include "models/store/entryqueries.h"
#include "models/store/entrystore.h"
#include "models/subjects/subject.h"

#include <map>

using namespace Qt::StringLiterals;
using namespace std::chrono;

namespace daybook {

namespace {

/// The number of new entries of each series that the checks examine.
constexpr qsizetype maxCheckedEntries = 1000;
/// The number of entries with which findUnusualValue() compares a row.
constexpr qsizetype maxEarlierEntries = 10;

/// Returns some entries of all trackers that have the time of \p row, with any UTC offset.
Result<QList<Record>> entriesAt(const EntryStore &store, const EntryTime &row)
{
    constexpr int maxEntriesPerQuery = 100;
    const auto from = [](const EntryTime &start, Milliseconds length) {
        return Query(entryCollection().name)
            .where(sortKeyField, Query::GreaterOrEqual, start.sortKey())
            .where(sortKeyField, Query::Less, start.sortKey() + qint64(length.count()))
            .orderBy(sortKeyField)
            .limit(maxEntriesPerQuery);
    };
    const auto &time = row.time();
    if (!time)
        return store.records(from(row, 1ms));
    // A file may omit the seconds or the milliseconds.
    const Milliseconds length = time->instant == floor<minutes>(time->instant) ? 60s : 1s;
    // These offsets yield all dates that the instant can have.
    QList<Record> records;
    for (const minutes offset : {minutes(-12h), time->utcOffset, minutes(14h)}) {
        TRY_ASSIGN(const auto found, store.records(from(OffsetDateTime{time->instant, offset}, length)));
        records += found;
    }
    return records;
}

/// Returns up to \p count of \p rows at equal distances.
QList<qsizetype> spreadSample(const QList<qsizetype> &rows, qsizetype count)
{
    QList<qsizetype> sample;
    for (qsizetype i = 0; i < rows.size(); i += (rows.size() + count - 1) / count)
        sample += rows[i];
    return sample;
}

} // namespace

SeriesChecker::SeriesChecker(const EntryStore &store, const TrackerList &trackers,
                             const ImportRequest &request, const ImportRows &rows, ImportReport &report)
    : m_store(store),
      m_trackers(trackers),
      m_plan(rows.plan()),
      m_request(request),
      m_rows(rows),
      m_report(report)
{
}

Result<void> SeriesChecker::check()
{
    std::map<const SeriesDestination *, QList<qsizetype>> newRows;
    QSet<const SeriesDestination *> known;
    for (qsizetype i = 0; i < m_rows.count(); ++i) {
        const SeriesDestination *destination = &m_rows.at(i).destination();
        if (m_rows.outcomes[i] != RowOutcome::New)
            known += destination;
        else if (QList<qsizetype> &rows = newRows[destination]; rows.size() < maxCheckedEntries)
            rows += i;
    }
    for (const ImportPlan::Part &part : m_plan.parts()) {
        for (const SeriesDestination &destination : part.destinations) {
            const QList<qsizetype> &rows = newRows[&destination];
            if (rows.isEmpty())
                continue;
            TRY(checkFarValues(rows));
            if (!known.contains(&destination))
                TRY(checkOtherTrackers(rows));
            addPlausibilityNotices(rows);
            addNoticeForTimes(rows);
        }
    }
    return {};
}

void SeriesChecker::askAboutScale(qsizetype index, const QString &key)
{
    const PlannedRow row = m_rows.at(index);
    const Tracker &tracker = m_plan.tracker(row.destination().trackerId);
    const TrackerField &field = *tracker.field(key);
    if (m_report.question || (m_plan.options().overruledChecks & ImportOptions::Scale) != 0)
        return;
    if (field.type == FieldType::CheckMark)
        m_report.ask(
            {ImportQuestion::Topic::Scale,
             tr("Line %1 has the number %2, but “%3” is either checked or not.")
                 .arg(QString::number(row.content().row.line),
                      m_rows.draftAt(index).values.value(key).number.toUserText(QLocale()), tracker.title()),
             {otherTrackerAnswer(row.destination()),
              {tr("Skip Numbers Other Than 0 and 1"), {.overruledChecks = ImportOptions::Scale}}}});
    if (field.type != FieldType::Rating)
        return;
    m_report.ask({ImportQuestion::Topic::Scale,
                  tr("Line %1 has the rating %2, but the scale of “%3” has whole numbers from 1 to %4. "
                     "Does the file use another scale?")
                      .arg(QString::number(row.content().row.line),
                           m_rows.draftAt(index).values.value(key).number.toUserText(QLocale()),
                           tracker.title(), QString::number(field.ratingWords.size())),
                  {otherTrackerAnswer(row.destination()),
                   {tr("Skip Ratings Outside the Scale"), {.overruledChecks = ImportOptions::Scale}}}});
}

/// Asks if many \p rows, which belong to one series, are in another tracker.
Result<void> SeriesChecker::checkOtherTrackers(const QList<qsizetype> &rows)
{
    constexpr qsizetype sampleSize = 40;
    const QList<qsizetype> sample = spreadSample(rows, sampleSize);
    if ((m_plan.options().overruledChecks & ImportOptions::OtherTracker) != 0 || !m_request.skipDuplicates ||
        sample.size() < 2)
        return {};
    const SeriesDestination &destination = m_rows.at(rows.first()).destination();
    // Statements overlap in part, and their amounts are rarely equal by chance.
    const qsizetype minMatchingPercent = m_plan.tracker(destination.trackerId).spendingField() ? 33 : 90;
    const QList<Tracker> trackers = m_trackers.listed();
    QMap<RecordId, qsizetype> counts;
    for (const qsizetype i : sample) {
        const PlannedRow row = m_rows.at(i);
        const CellValues values = row.content().values;
        const auto *filled = std::ranges::find_if(values, &std::optional<CellValue>::has_value);
        if (filled == values.end())
            continue;
        const Rational number = Rational((*filled)->number).abs();
        TRY_ASSIGN(const auto records, entriesAt(m_store, row.entry->recordedAt()));
        QSet<RecordId> trackerIds;
        // A paired entry has another date than its row.
        for (const Tracker &other : trackers) {
            if (other.id != destination.trackerId &&
                !m_rows.pairedIds
                     .value(IdScope(other.id).apply(IdScope(destination.trackerId).apply(m_rows.ids[i])))
                     .isNull())
                trackerIds += other.id;
        }
        for (const Record &record : records) {
            const EntryFields other = EntryFields::from(record.fields);
            // The unit of the file may be unknown. A duration is stored in seconds, but read in hours.
            const auto isEqual = [&number](const Quantity &value) {
                const Rational stored = Rational(value.number).abs();
                return stored == number ||
                       (value.unit == u"s" && (stored / Rational(3600)).toString() == number.toString());
            };
            if (other.trackerId != destination.trackerId && std::ranges::any_of(other.values, isEqual))
                trackerIds += other.trackerId;
        }
        for (const RecordId &id : std::as_const(trackerIds))
            ++counts[id];
    }
    if (const auto most = std::max_element(counts.cbegin(), counts.cend());
        most != counts.cend() && *most > 1 && *most * 100 >= sample.size() * minMatchingPercent) {
        const Tracker other = m_trackers.forId(most.key());
        m_report.ask(
            {ImportQuestion::Topic::OtherTracker,
             tr("The tracker “%1” already has many values of “%2”.").arg(other.title(), destination.name),
             {{tr("Import Into “%1”").arg(other.title()),
               trackerChange(destination.name, m_trackers.uniqueNameOf(other))},
              {tr("Import Anyway"), {.overruledChecks = ImportOptions::OtherTracker}}}});
    }
    return {};
}

/// Asks if most \p rows, which belong to one series, are far from the entries of their tracker.
Result<void> SeriesChecker::checkFarValues(const QList<qsizetype> &rows)
{
    const PlannedRow firstRow = m_rows.at(rows.first());
    const Tracker &tracker = m_plan.tracker(firstRow.destination().trackerId);
    if ((m_plan.options().overruledChecks & ImportOptions::FarValues) != 0)
        return {};
    constexpr qsizetype sampleSize = 9;
    const QList<qsizetype> sample = spreadSample(rows, sampleSize);
    qsizetype farCount = 0;
    ImportQuestion question{ImportQuestion::Topic::FarValues, {}};
    for (const qsizetype i : sample) {
        EntryFields entry = m_rows.draftAt(i);
        TRY_ASSIGN(AdjacentEntries adjacent, m_store.adjacentEntries(tracker, entry.recordedAt, {}));
        if (adjacent.earlier.isEmpty() &&
            tracker.aggregationOf(tracker.fields.first()) != TrackerKind::Meter) {
            TRY_ASSIGN(adjacent.earlier,
                       m_store.entries({.trackerId = tracker.id}, {.direction = Qt::AscendingOrder},
                                       maxEarlierEntries));
        }
        const auto unusual = findUnusualValue(tracker, entry, adjacent);
        // Without entries to compare, only the definition can show that the unit is wrong.
        const bool isFar =
            unusual && (tracker.stored.latestEntryAt || unusual->reason == UnusualValue::Reason::Implausible);
        if (!isFar || farCount++ > 0)
            continue;
        question.text = tr("The values do not fit the tracker “%1”. %2")
                            .arg(tracker.title(), unusual->question(QLocale()));
        const PlannedRow row = m_rows.at(i);
        const QList<SeriesDestination::Target> &targets = row.destination().fields;
        const qsizetype field =
            std::ranges::find(targets, unusual->field.key, &SeriesDestination::Target::key) - targets.begin();
        if (field == targets.size())
            continue;
        for (const QString &unit : unusual->field.convertibleUnits()) {
            const ProfileReader &reader = *row.part->reader;
            const ColumnIndex column{
                reader.index(),
                reader.profile().columns[reader.series()[row.entry->series].fields[field].rule].column};
            entry.setValue(unusual->field.key,
                           Quantity(row.content().values[field].value_or(CellValue()).number, unit));
            if (!findUnusualValue(tracker, entry, adjacent))
                question.answers.append(
                    {tr("The File Has %1").arg(unit), columnChange(column, {.unit = unit})});
        }
    }
    question.answers += otherTrackerAnswer(firstRow.destination());
    question.answers.append({tr("Import Anyway"), {.overruledChecks = ImportOptions::FarValues}});
    if (farCount * 2 > sample.size())
        m_report.ask(question);
    return {};
}

/// Names the first \p rows that findUnusualValue() questions, compared with the earlier ones.
void SeriesChecker::addPlausibilityNotices(const QList<qsizetype> &rows)
{
    constexpr int maxNotices = 5;
    QList<qsizetype> sorted = rows;
    std::ranges::stable_sort(sorted, {},
                             [this](qsizetype i) { return m_rows.at(i).entry->recordedAt().sortKey(); });
    AdjacentEntries adjacent{.earlier = {}, .later = {}, .now = m_store.handle().clock->now()};
    for (const qsizetype i : std::as_const(sorted)) {
        const EntryFields entry = m_rows.draftAt(i);
        if (const auto unusual = findUnusualValue(m_plan.tracker(entry.trackerId), entry, adjacent);
            unusual && ++m_noticeCount <= maxNotices)
            m_report.notices +=
                tr("Line %1: %2").arg(m_rows.at(i).content().row.line).arg(unusual->question(QLocale()));
        adjacent.earlier.prepend({{}, entry, false, {}, {}});
        adjacent.earlier.resize(std::min(adjacent.earlier.size(), maxEarlierEntries));
    }
}

/// Adds the notice of the subject about the times of \p rows.
void SeriesChecker::addNoticeForTimes(const QList<qsizetype> &rows)
{
    const auto noticeFor =
        traitsOf(m_plan.tracker(m_rows.at(rows.first()).destination().trackerId)).importRules.noticeFor;
    if (!noticeFor)
        return;
    QList<EntryTime> times;
    for (const qsizetype i : rows)
        times += m_rows.at(i).entry->recordedAt();
    if (const QString notice = noticeFor(times); !notice.isEmpty())
        m_report.notices += notice;
}

/// Returns the answer that selects a new tracker instead of that of \p destination.
ImportAnswer SeriesChecker::otherTrackerAnswer(const SeriesDestination &destination) const
{
    return newTrackerAnswer(m_trackers, destination.name, m_plan.tracker(destination.trackerId));
}

} // namespace daybook
