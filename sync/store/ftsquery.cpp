#include "sync/store/ftsquery.h"

#include "sync/sql/statement.h"

#include <algorithm>
#include <iterator>
#include <limits>

namespace daybook {

namespace {

/// What the schema puts in front of an account's number, so that no word can be taken for it.
constexpr char16_t accountMark = 0xE000;
/// A letter to SQLite, but not to whoever pastes one.
constexpr char16_t byteOrderMark = 0xFEFF;

/// Of so many characters the index has all beginnings of words.
constexpr qsizetype indexedPrefixLengths[] = {2, 4, 7};
/// With more of them it is faster to let SQLite put together what they find.
constexpr qsizetype maxPrefixAlternatives = 200;

constexpr const char *tokenizerTablesSql[] = {
    // Divides and folds a search just as the schema's index does its texts.
    R"(CREATE VIRTUAL TABLE IF NOT EXISTS temp.searched USING fts5 (words,
    tokenize = "unicode61 remove_diacritics 2 categories 'L* M* N* Co So'"))",
    "CREATE VIRTUAL TABLE IF NOT EXISTS temp.searched_words USING fts5vocab (temp, searched, row)",
    "CREATE VIRTUAL TABLE IF NOT EXISTS temp.known_words USING fts5vocab (main, entries_search, instance)",
};

QString quoted(const QString &word) { return QLatin1Char('"') + word + QLatin1Char('"'); }

/// The words of \p text, each once, as the index would have them.
Result<QStringList> tokenizeSearch(Connection &connection, QString text)
{
    if (text.isEmpty())
        return QStringList();
    for (const char *statement : tokenizerTablesSql)
        if (const auto created = execute(connection, QString::fromLatin1(statement)); !created)
            return created.error();
    for (const char16_t character : {accountMark, byteOrderMark})
        text.replace(QChar(character), QLatin1Char(' '));
    if (const auto tokenized = execute(
            connection, QStringLiteral("REPLACE INTO temp.searched (rowid, words) VALUES (1, ?)"), text);
        !tokenized)
        return tokenized.error();
    const auto words =
        selectAll(connection, QStringLiteral("SELECT term FROM temp.searched_words WHERE term <> '' LIMIT ?"),
                  readText, maxSearchWords);
    return words ? Result<QStringList>(QStringList(*words)) : Result<QStringList>(words.error());
}

/// SQLite puts together all that a beginning finds before it gives the first entry, but walks along what
/// single words and indexed beginnings find: \p beginning as the next longer ones of these, where they are
/// not too many.
Result<QString> expandPrefix(Connection &connection, const QString &prefix)
{
    const QString prefixQuery = quoted(prefix) + QLatin1Char('*');
    const auto *next = std::lower_bound(std::begin(indexedPrefixLengths), std::end(indexedPrefixLengths),
                                        prefix.toUcs4().size());
    const qsizetype length = next == std::end(indexedPrefixLengths) ? std::numeric_limits<int>::max() : *next;
    if (length == prefix.toUcs4().size())
        return prefixQuery;
    // From each straight to the next one. No word has characters as low or as high as those behind it.
    const auto terms = selectAll(
        connection,
        QStringLiteral(
            "WITH RECURSIVE known (word) AS ("
            "SELECT (SELECT substr(term, 1, @length) FROM temp.known_words "
            "WHERE term >= @beginning AND term < @beginning || char(0x10FFFF) ORDER BY term LIMIT 1) "
            "UNION ALL SELECT (SELECT substr(term, 1, @length) FROM temp.known_words "
            "WHERE term >= word || char(iif(length(word) = @length, 0x10FFFF, 1)) "
            "AND term < @beginning || char(0x10FFFF) ORDER BY term LIMIT 1) "
            "FROM known WHERE word IS NOT NULL) "
            "SELECT '\"' || word || iif(length(word) = @length, '\"*', '\"') "
            "FROM known WHERE word IS NOT NULL LIMIT @most"),
        readText, length, prefix, maxPrefixAlternatives + 1);
    if (!terms)
        return terms.error();
    const bool canExpand = !terms->isEmpty() && terms->size() <= maxPrefixAlternatives;
    return canExpand ? QLatin1Char('(') + QStringList(*terms).join(QLatin1String(" OR ")) + QLatin1Char(')')
                     : prefixQuery;
}

} // namespace

QString accountExpression(AccountId account)
{
    return quoted(QChar(accountMark) + QString::number(account.key()));
}

Result<QString> searchExpression(Connection &connection, AccountId account, const EntryFilter &filter)
{
    const auto prefixes = tokenizeSearch(connection, filter.search);
    if (!prefixes || prefixes->isEmpty())
        return prefixes ? Result<QString>(QString()) : Result<QString>(prefixes.error());
    const auto categoryWords = tokenizeSearch(connection, filter.category.value_or(QString()));
    if (!categoryWords)
        return categoryWords.error();
    const QLatin1StringView andOperator(" AND ");
    QString expression = accountExpression(account);
    for (const QString &prefix : *prefixes) {
        const auto expanded = expandPrefix(connection, prefix);
        if (!expanded)
            return expanded;
        expression += andOperator + *expanded;
    }
    for (const QString &word : *categoryWords)
        expression += andOperator + quoted(word);
    return expression;
}

} // namespace daybook
