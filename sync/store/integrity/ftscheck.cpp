#include "sync/store/integrity/ftscheck.h"

#include "sync/sql/statement.h"
#include "sync/store/ftsquery.h"

namespace daybook {

namespace {

/// Uses the same tokenizer as the schema, but no prefix indexes.
constexpr const char *referenceIndexSql[] = {
    R"(CREATE VIRTUAL TABLE temp.reference_index USING fts5 (words, content = '', detail = none, columnsize = 0,
    tokenize = "unicode61 remove_diacritics 2 categories 'L* M* N* Co So'"))",
    R"(INSERT INTO temp.reference_index (rowid, words) SELECT position, words FROM entry_words ORDER BY position)",
    R"(CREATE VIRTUAL TABLE temp.reference_terms USING fts5vocab ('temp', 'reference_index', 'row'))",
    R"(CREATE VIRTUAL TABLE temp.actual_terms USING fts5vocab ('main', 'entries_search', 'row'))",
};

/// Reports only the number of differing terms, because the terms are user data.
Result<void> compareIndexTerms(Connection &connection, IntegrityReport &report)
{
    for (const char *statement : referenceIndexSql)
        TRY(execute(connection, QString::fromLatin1(statement)));
    TRY_ASSIGN(const auto differing,
               selectOne(connection, QStringLiteral(R"(SELECT count(*) FROM (SELECT term FROM (
    SELECT term, doc FROM temp.actual_terms UNION ALL SELECT term, doc FROM temp.reference_terms)
GROUP BY term, doc HAVING count(*) = 1))"),
                         readNumber));
    if (differing > 0)
        report.add(7,
                   QStringLiteral("search: %1 terms of the index do not match the entries").arg(differing));
    return {};
}

/// Checks that the index contains exactly the entries of \p account under the account's token.
Result<void> compareIndexedEntries(Connection &connection, AccountId account, IntegrityReport &report)
{
    const QString expression = accountExpression(account);
    const auto readId = [](const Statement &row) -> Result<ClientEntryId> {
        return row.id<ClientEntryId>(0);
    };
    TRY_ASSIGN(const auto missing,
               selectAll(connection, QStringLiteral(R"(SELECT local_id FROM entries WHERE account_id = ?
AND position NOT IN (SELECT rowid FROM entries_search WHERE entries_search MATCH ?))"),
                         readId, account, expression));
    for (const ClientEntryId &id : missing)
        report.add(7, QStringLiteral("entry %1 of account %2: is missing from the search index")
                          .arg(id.toString(), QString::number(account.key())));
    TRY_ASSIGN(const auto orphans, selectOne(connection, QStringLiteral(R"(SELECT count(*) FROM entries_search
WHERE entries_search MATCH ? AND NOT EXISTS (
    SELECT 1 FROM entries WHERE position = entries_search.rowid AND account_id = ?))"),
                                             readNumber, expression, account));
    if (orphans > 0)
        report.add(7, QStringLiteral("search: the index contains %1 nonexistent entries of account %2")
                          .arg(QString::number(orphans), QString::number(account.key())));
    return {};
}

Result<void> compareSearchIndex(Connection &connection, IntegrityReport &report)
{
    TRY_ASSIGN(const auto accounts,
               selectAll(connection, QStringLiteral("SELECT account_id FROM accounts"), readNumber));
    for (const qint64 account : accounts)
        TRY(compareIndexedEntries(connection, AccountId(account), report));
    return compareIndexTerms(connection, report);
}

} // namespace

Result<void> checkSearchIndex(Connection &connection, IntegrityReport &report)
{
    const auto compared = compareSearchIndex(connection, report);
    if (compared || compared.error().kind != ErrorKind::StoreCorrupt)
        return compared;
    report.add(0, QStringLiteral("search: the index cannot be read"));
    return {};
}

} // namespace daybook
