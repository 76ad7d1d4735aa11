#include "sync/storage/sql/insertbuffer.h"

#include "sync/storage/sql/connection.h"
#include "sync/storage/sql/statement.h"

#include <QScopedValueRollback>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr qsizetype rowsPerInsert = 25;

} // namespace

Result<void> InsertBuffer::add(const InsertSql &sql, const QVariantList &values)
{
    const auto found =
        std::ranges::find(m_groups, sql.table, [](const Group &group) { return group.sql.table; });
    Group &group = found != m_groups.end() ? *found : m_groups.emplace_back(Group{sql});
    Q_ASSERT(group.sql.columns == sql.columns && group.sql.row == sql.row);
    group.values += values;
    return ++group.rowCount < rowsPerInsert ? Result<void>() : write(group);
}

Result<void> InsertBuffer::flushBefore(const QString &sql)
{
    if (m_isWriting || m_groups.empty())
        return {};
    const bool mayChangeAccounts = !sql.startsWith(u"SELECT") && sql.contains(u"accounts");
    const bool needsAll = sql == u"COMMIT" || mayChangeAccounts;
    for (Group &group : m_groups) {
        if (group.rowCount > 0 && (needsAll || sql.contains(group.sql.table)))
            TRY(write(group));
    }
    return {};
}

const InsertBuffer::NamedStatement &InsertBuffer::statementFor(const InsertSql &sql, qsizetype rowCount)
{
    const QString positional = u"INSERT INTO \"%1\" (%2) VALUES (%3)"_s.arg(
        sql.table, sql.columns, QStringList(rowCount, sql.row).join(u"), ("));
    NamedStatement &named = m_statements[positional];
    if (!named.sql.isEmpty())
        return named;
    const QStringList parts = positional.split(u'?');
    named.sql = parts.first();
    for (qsizetype i = 1; i < parts.size(); ++i) {
        named.placeholders += u":p"_s + QString::number(i);
        named.sql += named.placeholders.last() + parts[i];
    }
    return named;
}

Result<void> InsertBuffer::write(Group &group)
{
    // After a failure, SQLite may have rolled back, and would commit the rows by themselves.
    TRY(m_connection.m_writeStatus.value());
    const QScopedValueRollback guard(m_isWriting, true);
    // Two sizes keep the number of prepared statements small.
    const auto &[sql, placeholders] =
        statementFor(group.sql, group.rowCount == rowsPerInsert ? rowsPerInsert : 1);
    Q_ASSERT(group.values.size() % placeholders.size() == 0);
    for (qsizetype offset = 0; offset < group.values.size(); offset += placeholders.size()) {
        Statement statement(m_connection, sql);
        for (qsizetype i = 0; i < placeholders.size(); ++i)
            statement.bindNamed(placeholders[i], group.values.at(offset + i));
        TRY(statement.run());
    }
    group.values.clear();
    group.rowCount = 0;
    return {};
}

} // namespace daybook
