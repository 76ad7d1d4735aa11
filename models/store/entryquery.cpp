#include "models/store/entryquery.h"

#include "sync/sql/statement.h"
#include "sync/store/ftsquery.h"
#include "sync/store/recordtable.h"

namespace daybook {

namespace {

/// Looking one entry up in the search index takes as long as a walk over a hundred of them.
constexpr int fewEntries = 200;
/// How many entries one statement looks up by their ids.
constexpr qsizetype idsAtOnce = 50;

/// Text of a statement together with the values of its parameters, growing side by side.
struct Query
{
    QString sql;
    QVariantList values{};

    template<typename... Values>
    Query &add(const QString &text, const Values &...parameters)
    {
        sql += text;
        (values.append(toColumn(parameters)), ...);
        return *this;
    }

    Query &add(const Query &other)
    {
        sql += other.sql;
        values += other.values;
        return *this;
    }
};

/// The condition word for word as the partial index has it.
QString badgeCondition(EntryFilter::Sync sync)
{
    switch (sync) {
    case EntryFilter::Sync::All: return QStringLiteral("deleted = 0");
    case EntryFilter::Sync::NotSynced: return QStringLiteral("sync_state BETWEEN 1 AND 6");
    case EntryFilter::Sync::NeedsAttention: return QStringLiteral("sync_state = 5");
    case EntryFilter::Sync::Conflicts: return QStringLiteral("sync_state = 6");
    }
    Q_UNREACHABLE();
}

Query badge(const EntryFilter &filter, AccountId account)
{
    Query query;
    query.add(QStringLiteral("account_id = ? AND ") + badgeCondition(filter.sync), account);
    if (filter.errorCode)
        query.add(QStringLiteral(" AND sync_error = ?"), *filter.errorCode);
    return query;
}

/// What the filter shows, the search left out.
Query shownBy(const EntryFilter &filter, AccountId account)
{
    Query query = badge(filter, account);
    // The plus keeps the category's index out of it where the badge's is shorter.
    if (filter.category)
        query.add(filter.sync == EntryFilter::Sync::All ? QStringLiteral(" AND category = ?")
                                                        : QStringLiteral(" AND +category = ?"),
                  *filter.category);
    return query;
}

/// `FROM … WHERE` by way of the entries, each looked up in the search index where there is a search. \p index
/// is that of the entries, where SQLite is not to choose one.
Query fromEntries(const EntryFilter &filter, AccountId account, const QString &words,
                  const QString &index = {})
{
    Query query{QStringLiteral(" FROM entries ") + index};
    if (words.isEmpty())
        query.add(QStringLiteral(" WHERE "));
    else
        query.add(QStringLiteral(" CROSS JOIN entries_search "
                                 "ON entries_search.rowid = position WHERE entries_search MATCH ? AND "),
                  words);
    return query.add(shownBy(filter, account));
}

/// `FROM … WHERE` by way of the search index, no farther than the last entry that may be shown.
Query fromSearch(const EntryFilter &filter, AccountId account, const QString &words)
{
    Query query;
    query.add(QStringLiteral(" FROM entries_search CROSS JOIN entries "
                             "ON position = entries_search.rowid WHERE entries_search MATCH ? AND "),
              words);
    query.add(shownBy(filter, account));
    if (filter.sync != EntryFilter::Sync::All)
        query.add(QStringLiteral(" AND entries_search.rowid >= (SELECT min(position) FROM entries WHERE "))
            .add(badge(filter, account))
            .add(QStringLiteral(")"));
    return query;
}

/// Categories are read with each Save.
constexpr int categoriesCompared = 500;
constexpr int entriesLookedAt = 2000;

} // namespace

/// The list as the filter shows it: `FROM … WHERE`, and the column whose order is that of the walk.
struct EntryList::Walk
{
    Query from;
    QString place;

    Query select(const QString &columns, const std::optional<EntryKey> &after,
                 const std::optional<EntryKey> &until, qint64 limit, qint64 skip) const
    {
        Query query{QStringLiteral("SELECT ") + columns};
        query.add(from);
        if (after)
            query.add(QStringLiteral(" AND %1 < ?").arg(place), after->position);
        if (until)
            query.add(QStringLiteral(" AND %1 >= ?").arg(place), until->position);
        return query.add(QStringLiteral(" ORDER BY %1 DESC LIMIT ? OFFSET ?").arg(place), limit, skip);
    }
};

/// Either way costs what it goes past: the search goes past found entries of any badge, the badge past those
/// that are not found.
Result<EntryList::Walk> EntryList::walk(const EntryFilter &filter) const
{
    const auto words = searchExpression(m_connection, m_account, filter);
    if (!words)
        return words.error();
    const auto few = words->isEmpty() ? Result<bool>(true) : showsFew(filter);
    if (!few)
        return few.error();
    return *few ? Walk{fromEntries(filter, m_account, *words), QStringLiteral("position")}
                : Walk{fromSearch(filter, m_account, *words), QStringLiteral("entries_search.rowid")};
}

Result<bool> EntryList::showsFew(const EntryFilter &filter) const
{
    if (filter.sync == EntryFilter::Sync::All)
        return false;
    Query query{QStringLiteral("SELECT count(*) FROM (SELECT 1 FROM entries WHERE ")};
    query.add(badge(filter, m_account)).add(QStringLiteral(" LIMIT ?)"), fewEntries + 1);
    const auto counted = selectOnly(m_connection, query.sql, readNumber, query.values);
    return counted ? Result<bool>(*counted <= fewEntries) : Result<bool>(counted.error());
}

Result<QList<Entry>> EntryList::entriesAfter(const EntryFilter &filter, const std::optional<EntryKey> &after,
                                             int limit, qint64 skip) const
{
    const auto way = walk(filter);
    if (!way)
        return way.error();
    const Query query = way->select(entryColumns(), after, {}, limit, skip);
    return selectAll(m_connection, query.sql, readEntry, query.values);
}

Result<EntryStretch> EntryList::measure(const EntryFilter &filter, const std::optional<EntryKey> &after,
                                        qint64 limit, const std::optional<EntryKey> &until) const
{
    const auto way = walk(filter);
    if (!way)
        return way.error();
    const Query stretch = way->select(QStringLiteral("position"), after, until, limit, 0);
    return selectOnly(
        m_connection, QStringLiteral("SELECT count(*), min(position) FROM (%1)").arg(stretch.sql),
        [](const Statement &row) -> Result<EntryStretch> {
            const auto last = row.maybeNumber(1);
            return EntryStretch{row.number(0), last ? std::optional(EntryKey{*last}) : std::nullopt};
        },
        stretch.values);
}

Result<QList<Entry>> EntryList::entriesById(const EntryFilter &filter, const QList<ClientEntryId> &ids) const
{
    const auto words = searchExpression(m_connection, m_account, filter);
    if (!words)
        return words.error();
    // It would rather walk over a whole category than look fifty up.
    const Query from = fromEntries(filter, m_account, *words, QStringLiteral("INDEXED BY entries_by_id"));
    QList<Entry> entries;
    for (qsizetype first = 0, count = 0; first < ids.size(); first += count) {
        // So many or one: two statements that stay prepared.
        count = ids.size() - first >= idsAtOnce ? idsAtOnce : 1;
        Query query{QStringLiteral("SELECT ") + entryColumns()};
        query.add(from).add(QStringLiteral(" AND local_id IN (?%1)")
                                .arg(QStringLiteral(", ?").repeated(static_cast<int>(count) - 1)));
        for (const ClientEntryId &id : ids.sliced(first, count))
            query.values.append(toColumn(id));
        const auto found = selectAll(m_connection, query.sql, readEntry, query.values);
        if (!found)
            return found.error();
        entries += *found;
    }
    return entries;
}

Result<EntryCounts> EntryList::counts() const
{
    const auto countOf = [](EntryFilter::Sync sync) {
        return QStringLiteral("(SELECT count(*) FROM entries WHERE account_id = @account AND %1)")
            .arg(badgeCondition(sync));
    };
    using Sync = EntryFilter::Sync;
    return selectOnly(
        m_connection,
        QStringLiteral("SELECT %1, %2, %3")
            .arg(countOf(Sync::NotSynced), countOf(Sync::NeedsAttention), countOf(Sync::Conflicts)),
        [](const Statement &row) -> Result<EntryCounts> {
            return EntryCounts{row.number(0), row.number(1), row.number(2)};
        },
        m_account);
}

Result<QList<AttentionCause>> EntryList::attentionCauses() const
{
    return selectAll(
        m_connection,
        QStringLiteral("SELECT sync_error, count(*) FROM entries WHERE account_id = ? AND sync_state = 5 "
                       "GROUP BY sync_error ORDER BY count(*) DESC, sync_error"),
        [](const Statement &row) -> Result<AttentionCause> {
            return AttentionCause{row.text(0), row.number(1)};
        },
        m_account);
}

/// Of the first so many in the alphabet; a table of payees has tens of thousands.
Result<QStringList> EntryList::someCategories(int limit, Instant now) const
{
    // From each category straight to the next: SQLite has no loose index scan of its own. The index knows the
    // latest place in each, but not the time.
    const auto found = selectAll(
        m_connection,
        QStringLiteral("WITH RECURSIVE used (category) AS ("
                       "SELECT min(category) FROM entries WHERE account_id = @account AND deleted = 0 "
                       "UNION ALL SELECT (SELECT min(entries.category) FROM entries "
                       "WHERE account_id = @account AND deleted = 0 AND entries.category > used.category) "
                       "FROM used WHERE used.category IS NOT NULL LIMIT @most) "
                       "SELECT category FROM used WHERE category <> '' ORDER BY "
                       "(SELECT max(position) FROM entries WHERE account_id = @account AND deleted = 0 "
                       "AND entries.category = used.category AND position < (@now + 1) * 32768) DESC, "
                       "category LIMIT @limit"),
        readText, m_account, categoriesCompared, now, limit);
    return found ? Result<QStringList>(QStringList(*found)) : Result<QStringList>(found.error());
}

Result<QStringList> EntryList::categories(int limit, Instant now) const
{
    const auto some = someCategories(limit, now);
    if (!some || some->size() < limit)
        return some;
    const auto latest =
        selectAll(m_connection,
                  QStringLiteral(
                      "SELECT category FROM (SELECT category, position FROM entries WHERE account_id = ? "
                      "AND deleted = 0 AND position < (? + 1) * 32768 ORDER BY position DESC LIMIT ?) "
                      "WHERE category <> '' GROUP BY category ORDER BY max(position) DESC, category LIMIT ?"),
                  readText, m_account, now, entriesLookedAt, limit);
    if (!latest)
        return latest.error();
    QStringList all = *latest + *some;
    all.removeDuplicates();
    return all.first(limit);
}

} // namespace daybook
