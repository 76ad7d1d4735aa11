#include "models/store/entrycursor.h"

#include "models/store/daybookschema.h"
#include "models/store/entryquery.h"
#include "sync/store/opendatabase.h"

namespace daybook {

namespace {

constexpr qsizetype entriesPerPage = 500;

} // namespace

Result<std::unique_ptr<EntryCursor>> EntryCursor::open(const DatabaseHandle &database,
                                                       const ExportScope &scope, const Progress &progress)
{
    TRY_ASSIGN(auto connection, openDatabase(database.path, daybookSchema()));
    TRY_ASSIGN(auto snapshot, ReadTransaction::begin(*connection));
    std::optional<QList<RecordId>> ids;
    if (scope.filter) {
        TRY_ASSIGN(ids, EntryQuery(*connection, database.account)
                            .entryIds(*scope.filter, scope.order, EntrySource::noLimit, progress));
    } else if (!scope.isEverything()) {
        ids = scope.ids;
    }
    return std::unique_ptr<EntryCursor>(
        new EntryCursor(std::move(connection), std::move(snapshot), database.account, std::move(ids)));
}

EntryCursor::EntryCursor(std::unique_ptr<Connection> connection, ReadTransaction snapshot, AccountId account,
                         std::optional<QList<RecordId>> ids)
    : m_connection(std::move(connection)),
      m_snapshot(std::move(snapshot)),
      m_account(account),
      m_ids(std::move(ids))
{
}

Result<QList<Record>> EntryCursor::next()
{
    QList<Record> page;
    TRY(m_ids ? readListedEntries(page) : readAllEntries(page));
    return page;
}

void EntryCursor::rewind()
{
    m_rows.reset();
    m_isAtEnd = false;
    m_nextIndex = 0;
}

Result<void> EntryCursor::readAllEntries(QList<Record> &page)
{
    if (!m_rows) {
        m_rows.emplace(*m_connection,
                       QStringLiteral("SELECT %1 FROM entries WHERE account_id = ? AND deleted = 0 "
                                      "ORDER BY recorded_at, record_key")
                           .arg(m_table.recordColumns()));
        m_rows->bind(m_account);
    }
    while (!m_isAtEnd && page.size() < entriesPerPage) {
        TRY_ASSIGN(const bool hasRow, m_rows->next());
        m_isAtEnd = !hasRow;
        if (hasRow) {
            TRY_ASSIGN(page.emplaceBack(), m_table.readRecord(*m_rows));
        }
    }
    return {};
}

Result<void> EntryCursor::readListedEntries(QList<Record> &page)
{
    const QString sql =
        QStringLiteral("SELECT %1 FROM entries WHERE account_id = ? AND local_id = ? AND deleted = 0")
            .arg(m_table.recordColumns());
    const auto readRecord = [this](const Statement &row) { return m_table.readRecord(row); };
    while (m_nextIndex < m_ids->size() && page.size() < entriesPerPage) {
        TRY_ASSIGN(const auto records,
                   selectAll(*m_connection, sql, readRecord, m_account, m_ids->at(m_nextIndex++)));
        page += records;
    }
    return {};
}

} // namespace daybook
