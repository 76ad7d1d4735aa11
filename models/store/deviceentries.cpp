#include "models/store/deviceentries.h"

#include "models/entry/entryscan.h"
#include "models/query/entryfilter.h"
#include "models/recurring/ruleentries.h"

#include <DaybookSync/RecordReader>

namespace daybook {

namespace {

/// Adapts a cursor whose first field is clockField.
class CursorRows final : public EntryRows
{
public:
    explicit CursorRows(RecordCursor cursor) : m_cursor(std::move(cursor)) {}

    Result<bool> next() override { return m_cursor.next(); }
    qint64 key() const override { return m_cursor.key(); }
    RecordId id() const override { return m_cursor.id(); }
    EntryTime recordedAt() const override { return decodeClock(m_cursor.derivedValue(0)); }
    const FieldValue &value(int index) const override { return m_cursor.value(index + 1); }

private:
    RecordCursor m_cursor;
};

EntrySource::Rows toRows(Result<RecordCursor> cursor)
{
    if (!cursor)
        return cursor.error();
    return std::unique_ptr<EntryRows>(std::make_unique<CursorRows>(*std::move(cursor)));
}

Query datedEntries(const RecordId &trackerId, const DateRange &dates, Qt::SortOrder order)
{
    return EntryFilter{.trackerId = trackerId, .from = dates.from, .to = dates.to}.toQuery(
        {.direction = order});
}

Result<QList<Entry>> selectEntries(const RecordReader &reader, const Query &query)
{
    TRY_ASSIGN(const QList<Record> records, reader.records(query));
    QList<Entry> entries;
    for (const Record &record : records)
        entries += Entry::from(record);
    return entries;
}

} // namespace

EntrySource::Rows DeviceEntries::rows(const RecordId &trackerId, const DateRange &dates, Qt::SortOrder order,
                                      const QStringList &fields) const
{
    return toRows(m_reader.cursor(datedEntries(trackerId, dates, order), QStringList(clockField) + fields));
}

EntrySource::Rows DeviceEntries::rowsAt(const QList<qint64> &keys, const QStringList &fields) const
{
    return toRows(m_reader.cursorAt(entryCollection().name, keys, QStringList(clockField) + fields));
}

Result<QList<Entry>> DeviceEntries::entries(const RecordId &trackerId, const DateRange &dates) const
{
    return selectEntries(m_reader, datedEntries(trackerId, dates, Qt::AscendingOrder));
}

Result<QList<Entry>> DeviceEntries::ruleEntries(const RecordId &, const RecordId &ruleId) const
{
    return selectEntries(m_reader, entriesOfRule(ruleId));
}

Result<QSet<QString>> DeviceEntries::rulePeriods(const RecordId &, const RecordId &ruleId) const
{
    return settledPeriods(m_reader, ruleId);
}

Result<QSet<RecordId>> DeviceEntries::unavailableIds(const QList<RecordId> &ids) const
{
    TRY_ASSIGN(const QList<Record> records, m_reader.recordsById(entryCollection().name, ids));
    QSet<RecordId> disputed;
    for (const Record &record : records) {
        if (record.sync.state == SyncState::Conflict)
            disputed += record.id;
    }
    return disputed;
}

} // namespace daybook
