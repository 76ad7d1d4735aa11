#include "models/store/entrycursor.h"

#include "models/store/daybookschema.h"
#include "sync/store/database.h"

namespace daybook {

namespace {

constexpr qsizetype entriesPerPage = 500;

} // namespace

Result<std::unique_ptr<EntryCursor>> EntryCursor::open(const QString &databasePath, AccountId account)
{
    TRY_ASSIGN(auto connection, openDatabase(databasePath, daybookSchema()));
    TRY_ASSIGN(auto snapshot, ReadTransaction::begin(*connection));
    return std::unique_ptr<EntryCursor>(new EntryCursor(std::move(connection), std::move(snapshot), account));
}

EntryCursor::EntryCursor(std::unique_ptr<Connection> connection, ReadTransaction snapshot, AccountId account)
    : m_connection(std::move(connection)),
      m_snapshot(std::move(snapshot)),
      m_account(account),
      m_rows(
          *m_connection,
          QStringLiteral(
              "SELECT %1 FROM entries WHERE account_id = ? AND deleted = 0 ORDER BY recorded_at, record_key")
              .arg(m_table.recordColumns()))
{
    m_rows.bind(account);
}

Result<QList<Record>> EntryCursor::next()
{
    QList<Record> page;
    while (!m_isAtEnd && page.size() < entriesPerPage) {
        TRY_ASSIGN(const bool hasRow, m_rows.next());
        m_isAtEnd = !hasRow;
        if (hasRow) {
            TRY_ASSIGN(page.emplaceBack(), m_table.readRecord(m_rows));
        }
    }
    return page;
}

Result<bool> EntryCursor::hasValues(const FieldSpec &field)
{
    // Absent text is stored as '', and other absent values as NULL. Neither satisfies the comparison.
    TRY_ASSIGN(
        const qint64 exists,
        selectOne(
            *m_connection,
            QStringLiteral(
                "SELECT EXISTS (SELECT 1 FROM entries WHERE account_id = ? AND deleted = 0 AND \"%1\" <> '')")
                .arg(CollectionTable::columnsOf(field).first().name),
            readNumber, m_account));
    return exists != 0;
}

} // namespace daybook
