#include "models/store/entryquery.h"

#include "sync/sql/statement.h"
#include "sync/store/ftsquery.h"
#include "sync/store/recordtable.h"

namespace daybook {

namespace {

/// One lookup in the search index costs about as much as scanning 100 matches, so lookups pay off only for
/// few entries.
constexpr int maxEntriesForLookup = 200;
constexpr qsizetype idLookupBatchSize = 50;

/// A piece of SQL together with the values of its parameters.
struct SqlFragment
{
    QString sql;
    QVariantList values{};

    template<typename... Values>
    SqlFragment &add(const QString &text, const Values &...parameters)
    {
        sql += text;
        (values.append(toColumn(parameters)), ...);
        return *this;
    }

    SqlFragment &add(const SqlFragment &other)
    {
        sql += other.sql;
        values += other.values;
        return *this;
    }
};

/// SQLite uses a partial index only if the query repeats the index's condition literally.
QString syncStateCondition(EntryFilter::Sync sync)
{
    switch (sync) {
    case EntryFilter::Sync::All: return QStringLiteral("deleted = 0");
    case EntryFilter::Sync::NotSynced: return QStringLiteral("sync_state BETWEEN 1 AND 6");
    case EntryFilter::Sync::NeedsAttention: return QStringLiteral("sync_state = 5");
    case EntryFilter::Sync::Conflicts: return QStringLiteral("sync_state = 6");
    }
    Q_UNREACHABLE();
}

SqlFragment syncFilter(const EntryFilter &filter, AccountId account)
{
    SqlFragment query;
    query.add(QStringLiteral("account_id = ? AND ") + syncStateCondition(filter.sync), account);
    if (filter.errorCode)
        query.add(QStringLiteral(" AND sync_error = ?"), *filter.errorCode);
    return query;
}

/// Returns the condition for \p filter without its search text.
SqlFragment filterCondition(const EntryFilter &filter, AccountId account)
{
    SqlFragment query = syncFilter(filter, account);
    // The unary plus disables the category index, so that SQLite uses the smaller sync state index.
    if (filter.category)
        query.add(filter.sync == EntryFilter::Sync::All ? QStringLiteral(" AND category = ?")
                                                        : QStringLiteral(" AND +category = ?"),
                  *filter.category);
    return query;
}

/// Returns a `FROM … WHERE` clause that scans the entries and, if \p expression is not empty, looks each up
/// in the search index. \p index is an optional `INDEXED BY` clause.
SqlFragment fromEntries(const EntryFilter &filter, AccountId account, const QString &expression,
                        const QString &index = {})
{
    SqlFragment query{QStringLiteral(" FROM entries ") + index};
    if (expression.isEmpty())
        query.add(QStringLiteral(" WHERE "));
    else
        query.add(QStringLiteral(" CROSS JOIN entries_search "
                                 "ON entries_search.rowid = position WHERE entries_search MATCH ? AND "),
                  expression);
    return query.add(filterCondition(filter, account));
}

/// Returns a `FROM … WHERE` clause that scans the search index and stops at the oldest entry that matches the
/// sync filter.
SqlFragment fromSearch(const EntryFilter &filter, AccountId account, const QString &expression)
{
    SqlFragment query;
    query.add(QStringLiteral(" FROM entries_search CROSS JOIN entries "
                             "ON position = entries_search.rowid WHERE entries_search MATCH ? AND "),
              expression);
    query.add(filterCondition(filter, account));
    if (filter.sync != EntryFilter::Sync::All)
        query.add(QStringLiteral(" AND entries_search.rowid >= (SELECT min(position) FROM entries WHERE "))
            .add(syncFilter(filter, account))
            .add(QStringLiteral(")"));
    return query;
}

/// These limits keep categories() cheap, because it runs after every save.
constexpr int maxSampledCategories = 500;
constexpr int maxRecentEntries = 2000;

} // namespace

/// The `FROM … WHERE` clause for a filter and the column that orders its rows.
struct EntryQuery::Scan
{
    SqlFragment from;
    QString orderColumn;

    SqlFragment select(const QString &columns, const std::optional<EntryKey> &after,
                       const std::optional<EntryKey> &until, qint64 limit, qint64 skip) const
    {
        SqlFragment query{QStringLiteral("SELECT ") + columns};
        query.add(from);
        if (after)
            query.add(QStringLiteral(" AND %1 < ?").arg(orderColumn), after->position);
        if (until)
            query.add(QStringLiteral(" AND %1 >= ?").arg(orderColumn), until->position);
        return query.add(QStringLiteral(" ORDER BY %1 DESC LIMIT ? OFFSET ?").arg(orderColumn), limit, skip);
    }
};

/// Chooses between scanning the entries that match the sync filter and scanning the matches of the search.
Result<EntryQuery::Scan> EntryQuery::planScan(const EntryFilter &filter) const
{
    TRY_ASSIGN(const auto expression, searchExpression(m_connection, m_account, filter));
    TRY_ASSIGN(const auto useLookup, expression.isEmpty() ? Result<bool>(true) : matchesFewEntries(filter));
    return useLookup
               ? Scan{fromEntries(filter, m_account, expression), QStringLiteral("position")}
               : Scan{fromSearch(filter, m_account, expression), QStringLiteral("entries_search.rowid")};
}

Result<bool> EntryQuery::matchesFewEntries(const EntryFilter &filter) const
{
    if (filter.sync == EntryFilter::Sync::All)
        return false;
    SqlFragment query{QStringLiteral("SELECT count(*) FROM (SELECT 1 FROM entries WHERE ")};
    query.add(syncFilter(filter, m_account)).add(QStringLiteral(" LIMIT ?)"), maxEntriesForLookup + 1);
    TRY_ASSIGN(const auto count, selectOne(m_connection, query.sql, readNumber, query.values));
    return count <= maxEntriesForLookup;
}

Result<QList<Entry>> EntryQuery::entriesAfter(const EntryFilter &filter, const std::optional<EntryKey> &after,
                                              int limit, qint64 skip) const
{
    TRY_ASSIGN(const auto scan, planScan(filter));
    const SqlFragment query = scan.select(entryColumns(), after, {}, limit, skip);
    return selectAll(m_connection, query.sql, readEntry, query.values);
}

Result<EntryRange> EntryQuery::countRange(const EntryFilter &filter, const std::optional<EntryKey> &after,
                                          qint64 limit, const std::optional<EntryKey> &until) const
{
    TRY_ASSIGN(const auto scan, planScan(filter));
    const SqlFragment range = scan.select(QStringLiteral("position"), after, until, limit, 0);
    return selectOne(
        m_connection, QStringLiteral("SELECT count(*), min(position) FROM (%1)").arg(range.sql),
        [](const Statement &row) -> Result<EntryRange> {
            const auto last = row.optionalNumber(1);
            return EntryRange{row.number(0), last ? std::optional(EntryKey{*last}) : std::nullopt};
        },
        range.values);
}

Result<QList<Entry>> EntryQuery::entriesById(const EntryFilter &filter, const QList<ClientEntryId> &ids) const
{
    TRY_ASSIGN(const auto expression, searchExpression(m_connection, m_account, filter));
    // Without INDEXED BY, SQLite would scan a whole category instead of looking up 50 ids.
    const SqlFragment from =
        fromEntries(filter, m_account, expression, QStringLiteral("INDEXED BY entries_by_id"));
    QList<Entry> entries;
    for (qsizetype first = 0, count = 0; first < ids.size(); first += count) {
        // Using only two list lengths keeps the number of cached statements small.
        count = ids.size() - first >= idLookupBatchSize ? idLookupBatchSize : 1;
        SqlFragment query{QStringLiteral("SELECT ") + entryColumns()};
        query.add(from).add(QStringLiteral(" AND local_id IN (?%1)")
                                .arg(QStringLiteral(", ?").repeated(static_cast<int>(count) - 1)));
        for (const ClientEntryId &id : ids.sliced(first, count))
            query.values.append(toColumn(id));
        TRY_ASSIGN(const auto batch, selectAll(m_connection, query.sql, readEntry, query.values));
        entries += batch;
    }
    return entries;
}

Result<EntryCounts> EntryQuery::counts() const
{
    const auto countOf = [](EntryFilter::Sync sync) {
        return QStringLiteral("(SELECT count(*) FROM entries WHERE account_id = @account AND %1)")
            .arg(syncStateCondition(sync));
    };
    using Sync = EntryFilter::Sync;
    return selectOne(
        m_connection,
        QStringLiteral("SELECT %1, %2, %3")
            .arg(countOf(Sync::NotSynced), countOf(Sync::NeedsAttention), countOf(Sync::Conflicts)),
        [](const Statement &row) -> Result<EntryCounts> {
            return EntryCounts{row.number(0), row.number(1), row.number(2)};
        },
        m_account);
}

Result<QList<FailureGroup>> EntryQuery::failureGroups() const
{
    return selectAll(
        m_connection,
        QStringLiteral("SELECT sync_error, count(*) FROM entries WHERE account_id = ? AND sync_state = 5 "
                       "GROUP BY sync_error ORDER BY count(*) DESC, sync_error"),
        [](const Statement &row) -> Result<FailureGroup> {
            return FailureGroup{row.text(0), row.number(1)};
        },
        m_account);
}

/// Considers only the first maxSampledCategories categories in alphabetical order. Imported bank data can
/// have tens of thousands.
Result<QStringList> EntryQuery::sampleCategories(int limit, Instant now) const
{
    // The recursive query emulates a loose index scan, which SQLite lacks. It compares positions because the
    // index does not contain the timestamp.
    TRY_ASSIGN(
        const auto names,
        selectAll(m_connection,
                  QStringLiteral(
                      "WITH RECURSIVE used (category) AS ("
                      "SELECT min(category) FROM entries WHERE account_id = @account AND deleted = 0 "
                      "UNION ALL SELECT (SELECT min(entries.category) FROM entries "
                      "WHERE account_id = @account AND deleted = 0 AND entries.category > used.category) "
                      "FROM used WHERE used.category IS NOT NULL LIMIT @sampleSize) "
                      "SELECT category FROM used WHERE category <> '' ORDER BY "
                      "(SELECT max(position) FROM entries WHERE account_id = @account AND deleted = 0 "
                      "AND entries.category = used.category AND position < (@now + 1) * 32768) DESC, "
                      "category LIMIT @limit"),
                  readText, m_account, maxSampledCategories, now, limit));
    return QStringList(names);
}

Result<QStringList> EntryQuery::categories(int limit, Instant now) const
{
    TRY_ASSIGN(const auto sample, sampleCategories(limit, now));
    if (sample.size() < limit)
        return sample;
    TRY_ASSIGN(
        const auto recent,
        selectAll(m_connection,
                  QStringLiteral(
                      "SELECT category FROM (SELECT category, position FROM entries WHERE account_id = ? "
                      "AND deleted = 0 AND position < (? + 1) * 32768 ORDER BY position DESC LIMIT ?) "
                      "WHERE category <> '' GROUP BY category ORDER BY max(position) DESC, category LIMIT ?"),
                  readText, m_account, now, maxRecentEntries, limit));
    QStringList merged = recent + sample;
    merged.removeDuplicates();
    return merged.first(limit);
}

} // namespace daybook
