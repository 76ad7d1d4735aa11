#include "sync/store/ftsquery.h"

#include "sync/sql/statement.h"

#include <algorithm>
#include <iterator>
#include <limits>

namespace daybook {

namespace {

/// The schema prefixes the account id with this private-use character to distinguish it from words.
constexpr char16_t accountMark = 0xE000;
/// The tokenizer treats this as a letter, but in pasted text it is invisible.
constexpr char16_t byteOrderMark = 0xFEFF;

/// Must match the `prefix` option of `entries_search`.
constexpr qsizetype indexedPrefixLengths[] = {2, 4, 7};
/// The maximum number of terms that expandPrefix() produces. Above it, a plain prefix query is faster.
constexpr qsizetype maxPrefixAlternatives = 200;

constexpr const char *tokenizerTablesSql[] = {
    // Tokenizes the search text with the same rules as the index.
    R"(CREATE VIRTUAL TABLE IF NOT EXISTS temp.searched USING fts5 (words,
    tokenize = "unicode61 remove_diacritics 2 categories 'L* M* N* Co So'"))",
    "CREATE VIRTUAL TABLE IF NOT EXISTS temp.searched_words USING fts5vocab (temp, searched, row)",
    "CREATE VIRTUAL TABLE IF NOT EXISTS temp.known_words USING fts5vocab (main, entries_search, instance)",
};

QString quoted(const QString &word) { return QLatin1Char('"') + word + QLatin1Char('"'); }

/// Returns the distinct tokens of \p text.
Result<QStringList> tokenizeSearch(Connection &connection, QString text)
{
    if (text.isEmpty())
        return QStringList();
    for (const char *statement : tokenizerTablesSql)
        TRY(execute(connection, QString::fromLatin1(statement)));
    for (const char16_t character : {accountMark, byteOrderMark})
        text.replace(QChar(character), QLatin1Char(' '));
    TRY(execute(connection, QStringLiteral("REPLACE INTO temp.searched (rowid, words) VALUES (1, ?)"), text));
    TRY_ASSIGN(const auto words,
               selectAll(connection,
                         QStringLiteral("SELECT term FROM temp.searched_words WHERE term <> '' LIMIT ?"),
                         readText, maxSearchWords));
    return QStringList(words);
}

/// Rewrites \p prefix as an OR of whole terms and indexed prefixes, unless there are too many.
///
/// FTS5 reads the matches of such a query incrementally, whereas it collects all matches of an unindexed
/// prefix before it returns the first row.
Result<QString> expandPrefix(Connection &connection, const QString &prefix)
{
    const QString prefixQuery = quoted(prefix) + QLatin1Char('*');
    const auto *next = std::lower_bound(std::begin(indexedPrefixLengths), std::end(indexedPrefixLengths),
                                        prefix.toUcs4().size());
    const qsizetype length = next == std::end(indexedPrefixLengths) ? std::numeric_limits<int>::max() : *next;
    if (length == prefix.toUcs4().size())
        return prefixQuery;
    // Skips from one distinct prefix to the next. No term contains U+0001 or U+10FFFF, so these serve as
    // bounds.
    TRY_ASSIGN(
        const auto terms,
        selectAll(connection,
                  QStringLiteral(
                      "WITH RECURSIVE known (word) AS ("
                      "SELECT (SELECT substr(term, 1, @length) FROM temp.known_words "
                      "WHERE term >= @prefix AND term < @prefix || char(0x10FFFF) ORDER BY term LIMIT 1) "
                      "UNION ALL SELECT (SELECT substr(term, 1, @length) FROM temp.known_words "
                      "WHERE term >= word || char(iif(length(word) = @length, 0x10FFFF, 1)) "
                      "AND term < @prefix || char(0x10FFFF) ORDER BY term LIMIT 1) "
                      "FROM known WHERE word IS NOT NULL) "
                      "SELECT '\"' || word || iif(length(word) = @length, '\"*', '\"') "
                      "FROM known WHERE word IS NOT NULL LIMIT @limit"),
                  readText, length, prefix, maxPrefixAlternatives + 1));
    const bool canExpand = !terms.isEmpty() && terms.size() <= maxPrefixAlternatives;
    return canExpand ? QLatin1Char('(') + QStringList(terms).join(QLatin1String(" OR ")) + QLatin1Char(')')
                     : prefixQuery;
}

} // namespace

QString accountExpression(AccountId account)
{
    return quoted(QChar(accountMark) + QString::number(account.key()));
}

Result<QString> searchExpression(Connection &connection, AccountId account, const EntryFilter &filter)
{
    TRY_ASSIGN(const auto prefixes, tokenizeSearch(connection, filter.search));
    if (prefixes.isEmpty())
        return QString();
    TRY_ASSIGN(const auto categoryWords, tokenizeSearch(connection, filter.category.value_or(QString())));
    const QLatin1StringView andOperator(" AND ");
    QString expression = accountExpression(account);
    for (const QString &prefix : prefixes) {
        TRY_ASSIGN(const auto expanded, expandPrefix(connection, prefix));
        expression += andOperator + expanded;
    }
    for (const QString &word : categoryWords)
        expression += andOperator + quoted(word);
    return expression;
}

} // namespace daybook
