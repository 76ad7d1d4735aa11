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
constexpr qsizetype indexedLengths[] = {2, 4, 7};
/// With more of them it is faster to let SQLite put together what they find.
constexpr qsizetype mostAlternatives = 200;

constexpr const char *tables[] = {
    // Divides and folds a search just as the schema's index does its texts.
    R"(CREATE VIRTUAL TABLE IF NOT EXISTS temp.searched USING fts5 (words,
    tokenize = "unicode61 remove_diacritics 2 categories 'L* M* N* Co So'"))",
    "CREATE VIRTUAL TABLE IF NOT EXISTS temp.searched_words USING fts5vocab (temp, searched, row)",
    "CREATE VIRTUAL TABLE IF NOT EXISTS temp.known_words USING fts5vocab (main, entries_search, instance)",
};

QString quoted(const QString &word) { return QLatin1Char('"') + word + QLatin1Char('"'); }

/// The words of \p text, each once, as the index would have them.
Result<QStringList> searchWords(Connection &connection, QString text)
{
    if (text.isEmpty())
        return QStringList();
    for (const char *statement : tables)
        if (const auto made = execute(connection, QString::fromLatin1(statement)); !made)
            return made.error();
    for (const char16_t character : {accountMark, byteOrderMark})
        text.replace(QChar(character), QLatin1Char(' '));
    if (const auto divided = execute(
            connection, QStringLiteral("REPLACE INTO temp.searched (rowid, words) VALUES (1, ?)"), text);
        !divided)
        return divided.error();
    const auto words =
        selectAll(connection, QStringLiteral("SELECT term FROM temp.searched_words WHERE term <> '' LIMIT ?"),
                  readText, maximumSearchWords);
    return words ? Result<QStringList>(QStringList(*words)) : Result<QStringList>(words.error());
}

/// SQLite puts together all that a beginning finds before it gives the first entry, but walks along what
/// single words and indexed beginnings find: \p beginning as the next longer ones of these, where they are
/// not too many.
Result<QString> alternatives(Connection &connection, const QString &beginning)
{
    const QString whole = quoted(beginning) + QLatin1Char('*');
    const auto *next =
        std::lower_bound(std::begin(indexedLengths), std::end(indexedLengths), beginning.toUcs4().size());
    const qsizetype length = next == std::end(indexedLengths) ? std::numeric_limits<int>::max() : *next;
    if (length == beginning.toUcs4().size())
        return whole;
    // From each straight to the next one. No word has characters as low or as high as those behind it.
    const auto found = selectAll(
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
        readText, length, beginning, mostAlternatives + 1);
    if (!found)
        return found.error();
    const bool isFew = !found->isEmpty() && found->size() <= mostAlternatives;
    return isFew ? QLatin1Char('(') + QStringList(*found).join(QLatin1String(" OR ")) + QLatin1Char(')')
                 : whole;
}

} // namespace

QString accountExpression(AccountId account)
{
    return quoted(QChar(accountMark) + QString::number(account.key()));
}

Result<QString> searchExpression(Connection &connection, AccountId account, const EntryFilter &filter)
{
    const auto beginnings = searchWords(connection, filter.search);
    if (!beginnings || beginnings->isEmpty())
        return beginnings ? Result<QString>(QString()) : Result<QString>(beginnings.error());
    const auto categoryWords = searchWords(connection, filter.category.value_or(QString()));
    if (!categoryWords)
        return categoryWords.error();
    const QLatin1StringView both(" AND ");
    QString expression = accountExpression(account);
    for (const QString &beginning : *beginnings) {
        const auto found = alternatives(connection, beginning);
        if (!found)
            return found;
        expression += both + *found;
    }
    for (const QString &word : *categoryWords)
        expression += both + quoted(word);
    return expression;
}

} // namespace daybook
