#pragma once

#include "sync/core/result.h"

#include <QHash>
#include <QStringList>
#include <QVariantList>

#include <vector>

namespace daybook {

class Connection;

/// An `INSERT` statement whose list of values can be repeated.
struct InsertSql
{
    QString table;   ///< without quotes
    QString columns; ///< separated by commas
    /// The values, separated by commas. Each `?` is a parameter. May read no other table than `accounts`.
    QString row;
};

/// Collects the rows that a Transaction inserts, and writes several with one statement. SQLite opens each
/// index for each execution, which takes longer than inserting a row.
///
/// The rows are written before the commit, and before any statement that names their table or may change
/// `accounts`.
class InsertBuffer
{
public:
    explicit InsertBuffer(Connection &connection) : m_connection(connection) {}

    /// Adds a row with the parameters \p values. Its failure may be reported only by a later statement.
    Result<void> add(const InsertSql &sql, const QVariantList &values);
    /// Writes the rows that can affect the statement \p sql, or that it can affect.
    Result<void> flushBefore(const QString &sql);
    void clear() { m_groups.clear(); }

private:
    struct Group
    {
        InsertSql sql;
        QVariantList values = {};
        qsizetype rowCount = 0;
    };

    /// A statement with named placeholders, which QSqlQuery binds several times faster than positional ones.
    struct NamedStatement
    {
        QString sql;
        QStringList placeholders; ///< in the order of the values
    };

    const NamedStatement &statementFor(const InsertSql &sql, qsizetype rowCount);
    Result<void> write(Group &group);

    Connection &m_connection;
    std::vector<Group> m_groups;                 ///< one per table
    QHash<QString, NamedStatement> m_statements; ///< by their text with positional placeholders
    bool m_isWriting = false;
};

} // namespace daybook
