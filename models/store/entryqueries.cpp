#include "models/store/entryqueries.h"

#include "models/query/entryfilter.h"
#include "models/subjects/money/counterparty.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"

using namespace Qt::StringLiterals;

namespace daybook {

Result<QList<Record>> trackerRecords(const RecordReader &reader)
{
    TRY_ASSIGN(const auto trackers, reader.records(trackerCollection().name));
    TRY_ASSIGN(const auto settings, reader.records(trackerSettingCollection().name));
    TRY_ASSIGN(const auto rules, reader.records(recurrenceCollection().name));
    return trackers + settings + rules;
}

Result<QList<EntryFields>> latestEntries(const RecordReader &reader)
{
    TRY_ASSIGN(const auto records,
               reader.lastOfEachGroup(entryCollection().name, u"tracker"_s, sortKeyField));
    QList<EntryFields> entries;
    for (const Record &record : records)
        entries += EntryFields::from(record.fields);
    return entries;
}

Result<TrackerList> readTrackerList(const RecordReader &reader)
{
    TRY_ASSIGN(const auto definitions, trackerRecords(reader));
    TRY_ASSIGN(const auto latest, latestEntries(reader));
    return TrackerList(definitions, latest);
}

Result<QStringList> recentLabels(const RecordReader &reader, const RecordId &trackerId, int limit)
{
    constexpr int maxRecentEntries = 2000; // Keeps this function fast enough for the GUI thread.
    const Query recent = EntryFilter{.trackerId = trackerId}.toQuery().limit(maxRecentEntries);
    TRY_ASSIGN(auto rows, reader.cursor(recent, {u"label"_s, u"parts"_s}));
    QMap<QString, int> counts;
    for (;;) {
        TRY_ASSIGN(const bool hasRow, rows.next());
        if (!hasRow)
            break;
        if (const auto *label = std::get_if<QString>(&rows.value(0)))
            ++counts[*label];
        for (const QStringList labels = decodeParts(rows.value(1)).keys(); const QString &label : labels)
            ++counts[label];
    }
    QStringList used = counts.keys();
    std::stable_sort(used.begin(), used.end(), [&counts](const QString &a, const QString &b) {
        return counts.value(a) > counts.value(b);
    });
    return used.mid(0, limit);
}

Result<QList<RecordId>> unlabeledPaymentsLike(const RecordReader &reader, const EntryFields &payment,
                                              const Progress &progress)
{
    const Query unlabeled =
        EntryFilter{.trackerId = payment.trackerId}.toQuery().where(u"label"_s, Query::Equal, QString());
    TRY_ASSIGN(auto rows, reader.cursor(unlabeled));
    const QString key = counterpartyOf(payment).key();
    QList<RecordId> ids;
    for (;;) {
        TRY(progress.check());
        TRY_ASSIGN(const bool hasRow, rows.next());
        if (!hasRow)
            return ids;
        TRY_ASSIGN(const Record record, rows.record());
        if (const EntryFields other = EntryFields::from(record.fields);
            other.parts.isEmpty() && counterpartyOf(other).key() == key)
            ids += record.id;
    }
}

} // namespace daybook
