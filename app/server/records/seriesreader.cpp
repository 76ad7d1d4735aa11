#include "app/server/records/seriesreader.h"

#include "app/server/storage/storedids.h"

#include <algorithm>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

std::vector<SeriesRow> readSeriesRows(Rows rows)
{
    std::vector<SeriesRow> read;
    while (rows.next())
        read.push_back({rows.required(unpackRecordId(rows.bytes(0))), rows.integer(1), rows.integer(2),
                        rows.integer(3), rows.bytes(4)});
    return read;
}

} // namespace

std::vector<SeriesRow> SeriesReader::takePage(SeriesRange &range, Qt::SortOrder order, int size) const
{
    const bool isAscending = order == Qt::AscendingOrder;
    const char *sql =
        isAscending ? "SELECT record_id, change_number, sort_key, created_at, fields FROM records"
                      " WHERE actor_id = ? AND collection = ? AND series = ? AND sort_key BETWEEN ? AND ?"
                      " ORDER BY sort_key LIMIT ?"
                    : "SELECT record_id, change_number, sort_key, created_at, fields FROM records"
                      " WHERE actor_id = ? AND collection = ? AND series = ? AND sort_key BETWEEN ? AND ?"
                      " ORDER BY sort_key DESC LIMIT ?";
    std::vector<SeriesRow> page = readSeriesRows(m_transaction.execute(
        sql, {m_actorId, range.collection, range.series, range.minSortKey, range.maxSortKey, size}));
    if (std::ssize(page) < size) {
        range.minSortKey = 1;
        range.maxSortKey = 0;
    } else if (const qint64 lastKey = page.back().sortKey; lastKey == page.front().sortKey) {
        return takePage(range, order, 2 * size);
    } else {
        std::erase_if(page, [lastKey](const SeriesRow &row) { return row.sortKey == lastKey; });
        (isAscending ? range.minSortKey : range.maxSortKey) = lastKey;
    }
    const auto precedes = [isAscending](const SeriesRow &a, const SeriesRow &b) {
        const auto [first, second] = isAscending ? std::pair(&a, &b) : std::pair(&b, &a);
        return std::tie(first->sortKey, first->createdAt, first->changeNumber) <
               std::tie(second->sortKey, second->createdAt, second->changeNumber);
    };
    if (!std::ranges::is_sorted(page, precedes))
        std::ranges::sort(page, precedes);
    return page;
}

std::vector<SeriesRow> SeriesReader::withTextField(const QString &collection, const QString &series,
                                                   const QString &field) const
{
    return readSeriesRows(
        m_transaction.execute("SELECT record_id, change_number, sort_key, created_at, fields FROM records"
                              " WHERE actor_id = ? AND collection = ? AND series = ? AND fields LIKE ?",
                              {m_actorId, collection, series, QString(u"%\""_s + field + u"\":\"%"_s)}));
}

std::optional<SeriesRow> SeriesReader::find(qint64 changeNumber) const
{
    const std::vector<SeriesRow> rows = readSeriesRows(
        m_transaction.execute("SELECT record_id, change_number, sort_key, created_at, fields FROM records"
                              " WHERE actor_id = ? AND change_number = ?",
                              {m_actorId, changeNumber}));
    return rows.empty() ? std::nullopt : std::optional(rows.front());
}

QByteArray SeriesReader::changeStamp() const
{
    Rows last =
        m_transaction.execute("SELECT change_number, last_operation_id FROM records WHERE actor_id = ?"
                              " ORDER BY change_number DESC LIMIT 1",
                              {m_actorId});
    return last.next() ? QByteArray(QByteArray::number(last.integer(0)) + ' ' + last.bytes(1).toHex())
                       : QByteArray();
}

} // namespace daybook::server
