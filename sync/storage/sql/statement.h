#pragma once

#include "sync/core/clock.h"
#include "sync/core/decimal.h"
#include "sync/core/ids.h"
#include "sync/core/result.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QList>
#include <QSqlQuery>
#include <QVariant>

#include <optional>
#include <type_traits>

namespace daybook {

class Connection;

/// Converts \p value for binding. UUIDs are stored as 16 bytes, instants as milliseconds since the Unix
/// epoch, durations in their own unit, decimals as thousandths, and enums as integers. A null QString is
/// stored as empty text.
template<typename T>
QVariant toColumn(const T &value)
{
    if constexpr (std::is_enum_v<T>)
        return static_cast<int>(value);
    else
        return QVariant(value);
}
QVariant toColumn(const QString &text);
inline QVariant toColumn(const QByteArray &bytes) { return bytes.isNull() ? QByteArray("") : bytes; }
inline QVariant toColumn(QLatin1StringView text) { return QString(text); }
inline QVariant toColumn(std::nullopt_t) { return {}; }
inline QVariant toColumn(AccountId id) { return id.key(); }
inline QVariant toColumn(Decimal value) { return value.thousandths(); }
inline QVariant toColumn(Instant at) { return qint64(toEpochMilliseconds(at)); }
inline QVariant toColumn(Milliseconds length) { return qint64(length.count()); }
inline QVariant toColumn(std::chrono::minutes length) { return qint64(length.count()); }
template<typename Tag>
QVariant toColumn(const UuidId<Tag> &id)
{
    return id.uuid().toRfc4122();
}
/// Binds a JSON array for json_each(), so that one statement can write many rows.
inline QVariant toColumn(const QJsonArray &rows)
{
    return QString::fromUtf8(QJsonDocument(rows).toJson(QJsonDocument::Compact));
}
QVariant toColumn(const QList<qint64> &numbers); ///< like a QJsonArray, but faster
template<typename T>
QVariant toColumn(const std::optional<T> &value)
{
    return value ? toColumn(*value) : QVariant();
}

/// Converts each of \p values with toColumn().
template<typename... Values>
QVariantList toColumns(const Values &...values)
{
    QVariantList columns;
    columns.reserve(sizeof...(values));
    (columns.append(toColumn(values)), ...);
    return columns;
}

/// Executes a prepared statement from the connection's cache.
///
/// The destructor resets the statement, so that no read transaction stays open, and returns it to the cache.
/// Outside a transaction, a statement that writes holds the write lock of DatabaseLock until then. It must
/// begin with its verb, not with `WITH` or a comment.
class Statement
{
public:
    Statement(Connection &connection, const QString &sql);
    ~Statement();
    Q_DISABLE_COPY_MOVE(Statement)

    template<typename... Values>
    void bind(const Values &...values)
    {
        [[maybe_unused]] int position = 0;
        (bindValue(position++, toColumn(values)), ...);
    }

    void bind(const QVariantList &values)
    {
        for (int position = 0; position < values.size(); ++position)
            bindValue(position, values[position]);
    }

    /// Binds \p value to \p placeholder, such as `:name`.
    void bindNamed(const QString &placeholder, const QVariant &value)
    {
        m_query.bindValue(placeholder, value);
    }

    /// Executes a statement that returns no rows, and returns the number of changed rows.
    Result<int> run();
    /// Advances to the next row and returns false at the end. The first call executes the statement.
    Result<bool> next();

    bool isNull(int column) const { return m_query.isNull(column); }
    qint64 number(int column) const { return m_query.value(column).toLongLong(); }
    double real(int column) const { return m_query.value(column).toDouble(); }
    bool flag(int column) const { return number(column) != 0; }
    QString text(int column) const { return m_query.value(column).toString(); }
    QByteArray bytes(int column) const;
    Instant instant(int column) const { return fromEpochMilliseconds(number(column)); }
    template<typename Id>
    Id id(int column) const
    {
        return Id(QUuid::fromRfc4122(bytes(column)));
    }
    std::optional<qint64> optionalNumber(int column) const
    {
        return isNull(column) ? std::nullopt : std::optional(number(column));
    }
    std::optional<Instant> optionalInstant(int column) const
    {
        return isNull(column) ? std::nullopt : std::optional(instant(column));
    }

private:
    void bindValue(int position, const QVariant &value);
    Result<void> execute();
    Result<void> executeWithWriteLock();
    Result<void> toResult(bool hasSucceeded);
    template<typename Call>
    Result<void> retryWhileBusy(const Call &call);

    Connection &m_connection;
    QString m_sql;
    QSqlQuery m_query;
    qsizetype m_boundCount;     ///< the number of values from the previous execution
    Result<void> m_preparation; ///< reported on execution
    bool m_executed = false;
    bool m_hasWriteLock = false;
};

/// Executes \p sql and returns the number of changed rows.
template<typename... Values>
Result<int> executeUpdate(Connection &connection, const QString &sql, const Values &...values)
{
    Statement statement(connection, sql);
    statement.bind(values...);
    return statement.run();
}

/// Executes \p sql and returns true if it changed exactly one row.
template<typename... Values>
Result<bool> updateOne(Connection &connection, const QString &sql, const Values &...values)
{
    TRY_ASSIGN(const int changed, executeUpdate(connection, sql, values...));
    return changed == 1;
}

/// Executes \p sql and ignores the number of changed rows.
template<typename... Values>
Result<void> execute(Connection &connection, const QString &sql, const Values &...values)
{
    TRY(executeUpdate(connection, sql, values...));
    return {};
}

/// The type `T` of a row converter with the signature `Result<T>(const Statement &)`.
template<typename Read>
using RowType = std::decay_t<decltype(*std::declval<const Read &>()(std::declval<const Statement &>()))>;

/// Returns all rows, each converted by \p read.
template<typename Read, typename... Values>
Result<QList<RowType<Read>>> selectAll(Connection &connection, const QString &sql, const Read &read,
                                       const Values &...values)
{
    Statement statement(connection, sql);
    statement.bind(values...);
    QList<RowType<Read>> rows;
    for (;;) {
        TRY_ASSIGN(const bool hasRow, statement.next());
        if (!hasRow)
            return rows;
        TRY_ASSIGN(auto row, read(statement));
        rows.append(std::move(row));
    }
}

/// Works like selectAll() for \p sql, whose parameters are \p account and the list `IN (@ids)`. Qt describes
/// the columns of a query on each execution, which takes longer than reading several rows.
template<typename Read>
Result<QList<RowType<Read>>> selectByIds(Connection &connection, QString sql, const Read &read,
                                         AccountId account, const QList<RecordId> &ids)
{
    // Two sizes keep the number of prepared statements small. Unused parameters are NULL.
    const qsizetype idsPerQuery = ids.size() == 1 ? 1 : 50;
    sql.replace(QLatin1StringView("@ids"), QStringLiteral(",?").repeated(idsPerQuery).mid(1));
    QList<RowType<Read>> rows;
    for (qsizetype offset = 0; offset < ids.size(); offset += idsPerQuery) {
        QVariantList values{toColumn(account)};
        for (qsizetype i = offset; i < offset + idsPerQuery; ++i)
            values += i < ids.size() ? toColumn(ids[i]) : QVariant();
        TRY_ASSIGN(auto found, selectAll(connection, sql, read, values));
        rows += std::move(found);
    }
    return rows;
}

/// Returns the first row, or an empty value if there is none.
template<typename Read, typename... Values>
Result<std::optional<RowType<Read>>> selectFirst(Connection &connection, const QString &sql, const Read &read,
                                                 const Values &...values)
{
    Statement statement(connection, sql);
    statement.bind(values...);
    TRY_ASSIGN(const bool hasRow, statement.next());
    if (!hasRow)
        return std::optional<RowType<Read>>();
    TRY_ASSIGN(auto row, read(statement));
    return std::optional<RowType<Read>>(std::move(row));
}

/// Returns the first row of a query that always has one, such as a count.
template<typename Read, typename... Values>
Result<RowType<Read>> selectOne(Connection &connection, const QString &sql, const Read &read,
                                const Values &...values)
{
    TRY_ASSIGN(const auto first, selectFirst(connection, sql, read, values...));
    return first.value_or(RowType<Read>());
}

// Row converters for a single column.
inline Result<qint64> readNumber(const Statement &row) { return row.number(0); }
inline Result<QString> readText(const Statement &row) { return row.text(0); }

} // namespace daybook
