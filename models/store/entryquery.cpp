#include "models/store/entryquery.h"

#include "sync/core/textsearch.h"
#include "sync/sql/statement.h"
#include "sync/store/collectiontable.h"

#include <QDateTime>

#include <algorithm>
#include <numeric>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Keeps labels() fast enough for the GUI thread.
constexpr int maxRecentEntries = 2000;

/// Defines the table `used`, which has each category of `@account` and a final NULL. The recursion emulates a
/// loose index scan, which SQLite lacks.
constexpr QLatin1StringView usedCategoriesSql(
    "WITH RECURSIVE used (category) AS (SELECT min(category) FROM entries WHERE account_id = @account AND "
    "deleted = 0 "
    "UNION ALL SELECT (SELECT min(entries.category) FROM entries WHERE account_id = @account AND deleted = 0 "
    "AND entries.category > used.category) FROM used WHERE used.category IS NOT NULL) ");

/// A piece of SQL together with the values of its parameters.
struct SqlFragment
{
    QString sql;
    QVariantList values{};

    template<typename... Values>
    void add(const QString &text, const Values &...parameters)
    {
        sql += text;
        (values.append(toColumn(parameters)), ...);
    }
};

/// SQLite uses a partial index only if the query repeats the index's condition literally.
QString syncStateCondition(EntryFilter::Sync sync)
{
    switch (sync) {
    case EntryFilter::Sync::All: return u"deleted = 0"_s;
    case EntryFilter::Sync::NotSynced: return u"sync_state BETWEEN 1 AND 6"_s;
    case EntryFilter::Sync::NeedsAttention: return u"sync_state BETWEEN 1 AND 6 AND sync_state = 5"_s;
    case EntryFilter::Sync::Conflicts: return u"sync_state BETWEEN 1 AND 6 AND sync_state = 6"_s;
    }
    Q_UNREACHABLE();
}

/// Returns a condition that the category is one of \p spellings.
SqlFragment categoryCondition(const QStringList &spellings)
{
    SqlFragment condition{u"category IN (%1)"_s.arg(QStringList(spellings.size(), u"?"_s).join(u','))};
    for (const QString &spelling : spellings)
        condition.values += toColumn(spelling);
    return condition;
}

/// Returns the condition for \p filter without its search text. \p spellings are those of its category.
SqlFragment filterCondition(const EntryFilter &filter, const QStringList &spellings, AccountId account)
{
    const auto startOfUtcDay = [&filter](QDate date) {
        return fromEpochMilliseconds(date.startOfDay(utcZone).toMSecsSinceEpoch()) +
               std::chrono::hours(filter.dayStartHour);
    };
    SqlFragment condition;
    condition.add(u"account_id = ? AND "_s + syncStateCondition(filter.sync), account);
    if (filter.errorCode)
        condition.add(u" AND sync_error = ?"_s, *filter.errorCode);
    if (filter.category) {
        const SqlFragment category = categoryCondition(spellings);
        condition.sql += u" AND "_s + category.sql;
        condition.values += category.values;
    }
    // A UTC offset is less than a day. The first comparison of each pair limits the index range accordingly.
    if (filter.from.isValid())
        condition.add(u" AND recorded_at > ? AND recorded_at + recorded_at_offset * 60000 >= ?"_s,
                      startOfUtcDay(filter.from.addDays(-1)), startOfUtcDay(filter.from));
    if (filter.to.isValid())
        condition.add(u" AND recorded_at < ? AND recorded_at + recorded_at_offset * 60000 < ?"_s,
                      startOfUtcDay(filter.to.addDays(2)), startOfUtcDay(filter.to.addDays(1)));
    return condition;
}

QString quotedColumnOf(const Field &field)
{
    return u'"' + CollectionTable::columnsOf(field).constFirst().name + u'"';
}

/// Returns the text fields as UTF-8 BLOBs, because SQLite is slow at joining text and converting it to
/// UTF-16.
QStringList searchedColumns()
{
    QStringList columns;
    for (const Field &field : entryCollection().fields) {
        if (field.type == Field::Text)
            columns += u"CAST(%1 AS BLOB)"_s.arg(quotedColumnOf(field));
    }
    return columns;
}

/// Returns the ids of the first \p limit rows after sorting them by their values. Ties keep their order.
template<typename Value>
QList<RecordId> sortedIds(const QList<RecordId> &ids, const QList<Value> &values, Qt::SortOrder direction,
                          qsizetype limit)
{
    std::vector<qsizetype> rows(static_cast<size_t>(ids.size()));
    std::iota(rows.begin(), rows.end(), 0);
    std::stable_sort(rows.begin(), rows.end(), [&](qsizetype a, qsizetype b) {
        return direction == Qt::AscendingOrder ? values[a] < values[b] : values[b] < values[a];
    });
    QList<RecordId> sorted(std::min(limit, ids.size()));
    std::transform(rows.begin(), rows.begin() + sorted.size(), sorted.begin(),
                   [&ids](qsizetype row) { return ids[row]; });
    return sorted;
}

} // namespace

/// Reads the rows in the order of the time index. Searching and sorting by other fields happen here, because
/// SQLite ignores case only for ASCII, and Qt SQL cannot interrupt a statement that is sorting.
Result<QList<RecordId>> EntryQuery::entryIds(const EntryFilter &filter, const EntryOrder &order, int limit,
                                             const Progress &progress) const
{
    const bool isByMember = order.field.startsWith(EntryOrder::valuesPrefix);
    const Field *sortField = entryCollection().field(isByMember ? u"values"_s : order.field);
    if (!sortField && order.field != EntryOrder::syncStateField)
        return Error{ErrorKind::InvalidArgument, u"Entries have no field '%1'."_s.arg(order.field)};
    const bool isByTime = order.isByTime();
    const bool isByText = sortField && sortField->type == Field::Text;
    const TextSearch search(filter.search);

    QStringList columns{u"local_id"_s};
    if (!isByTime)
        columns += sortField ? quotedColumnOf(*sortField) : u"sync_state"_s;
    const int firstSearchedColumn = static_cast<int>(columns.size());
    if (!search.isEmpty())
        columns += searchedColumns();
    TRY_ASSIGN(const QStringList spellings, filter.category ? spellingsOf(*filter.category) : QStringList());
    const SqlFragment condition = filterCondition(filter, spellings, m_account);
    Statement row(m_connection,
                  u"SELECT %1 FROM entries WHERE %2 ORDER BY recorded_at %3, record_key %3"_s.arg(
                      columns.join(u", "_s), condition.sql,
                      isByTime && order.direction == Qt::AscendingOrder ? u"ASC"_s : u"DESC"_s));
    row.bind(condition.values);
    std::string searchedText; // Keeps its capacity between rows, and appends faster than QByteArray.
    const auto matchesSearch = [&] {
        searchedText.clear();
        for (int column = firstSearchedColumn; column < columns.size(); ++column) {
            const QByteArray text = row.bytes(column);
            searchedText.append(text.constData(), static_cast<size_t>(text.size()));
            searchedText += ' '; // A search word cannot contain a space.
        }
        return search.matches(QString::fromStdString(searchedText));
    };

    QList<RecordId> ids;
    QStringList texts;
    QList<qint64> numbers;
    while (!isByTime || ids.size() < limit) {
        TRY(progress.check());
        TRY_ASSIGN(const bool hasRow, row.next());
        if (!hasRow)
            break;
        if (!search.isEmpty() && !matchesSearch())
            continue;
        ids += row.id<RecordId>(0);
        if (isByText) {
            texts += order.sortText(row.text(1));
        } else if (isByMember) {
            TRY_ASSIGN(const EntryValues values, decodeEntryValues(row.bytes(1)));
            numbers += EntryOrder::sortKey(values, order.field);
        } else if (!isByTime) {
            numbers += row.number(1);
        }
    }
    if (isByTime)
        return ids;
    return isByText ? sortedIds(ids, texts, order.direction, limit)
                    : sortedIds(ids, numbers, order.direction, limit);
}

Result<QList<Entry>> EntryQuery::entriesById(const QList<RecordId> &ids) const
{
    static const CollectionTable table(entryCollection());
    static const QString sql =
        u"SELECT %1 FROM entries WHERE account_id = ? AND local_id = ?"_s.arg(table.recordColumns());
    const auto read = [](const Statement &row) { return table.readRecord(row); };
    QList<Entry> entries;
    for (const RecordId &id : ids) {
        TRY_ASSIGN(const auto record, selectFirst(m_connection, sql, read, m_account, id));
        if (record)
            entries += Entry::from(*record);
    }
    return entries;
}

Result<QMap<QString, Instant>> EntryQuery::categoriesInUse() const
{
    using Use = std::pair<QString, Instant>;
    TRY_ASSIGN(
        const auto uses,
        selectAll(
            m_connection,
            usedCategoriesSql +
                u"SELECT category, (SELECT max(recorded_at) FROM entries WHERE account_id = @account "
                "AND deleted = 0 AND entries.category = used.category) FROM used WHERE category IS NOT NULL"_s,
            [](const Statement &row) -> Result<Use> { return Use(row.text(0), row.instant(1)); }, m_account));
    return QMap<QString, Instant>(std::map<QString, Instant>(uses.begin(), uses.end()));
}

Result<QStringList> EntryQuery::spellingsOf(const QString &key) const
{
    TRY_ASSIGN(auto spellings,
               selectAll(m_connection,
                         usedCategoriesSql + u"SELECT category FROM used WHERE category IS NOT NULL"_s,
                         readText, m_account));
    spellings.removeIf(
        [folded = foldCategory(key)](const QString &category) { return foldCategory(category) != folded; });
    return spellings.isEmpty() ? QStringList{key} : spellings;
}

/// Ignores other spellings of \p key, because it runs in the GUI thread and finding them reads all
/// categories.
Result<QStringList> EntryQuery::labels(const QString &key, int limit) const
{
    return selectAll(
        m_connection,
        u"SELECT label FROM (SELECT label FROM entries WHERE account_id = ? AND deleted = 0 AND category = ? "
        "ORDER BY recorded_at DESC LIMIT ?) WHERE label <> '' GROUP BY label ORDER BY count(*) DESC, label LIMIT ?"_s,
        readText, m_account, key, maxRecentEntries, limit);
}

} // namespace daybook
