#include "sync/store/maintenance/recordinventory.h"

#include "sync/sql/sqlerror.h"
#include "sync/sql/statement.h"
#include "sync/store/revisionlog.h"

#include <QFileInfo>
#include <QUrl>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

Result<RecordInventory> RecordInventory::ofDatabase(Connection &connection)
{
    return read(connection, u"main"_s);
}

Result<RecordInventory> RecordInventory::ofCopy(Connection &connection, const QString &path)
{
    const QFileInfo file(path);
    const QString uri =
        QUrl::fromLocalFile(file.absoluteFilePath()).toString(QUrl::FullyEncoded) + "?mode=ro&immutable=1"_L1;
    TRY(execute(connection, u"ATTACH ? AS copy"_s, uri));
    auto inventory = [&]() -> Result<RecordInventory> {
        TRY_ASSIGN(const QString check, selectOne(connection, u"PRAGMA copy.quick_check(1)"_s, readText));
        // SQLite fills an incomplete last page with zeros, which the check does not always detect.
        TRY_ASSIGN(const qint64 pageSize, selectOne(connection, u"PRAGMA copy.page_size"_s, readNumber));
        if (check != "ok"_L1 || file.size() % pageSize != 0)
            return corruptRowError(u"%1 is truncated or damaged"_s.arg(path));
        return read(connection, u"copy"_s);
    }();
    TRY(execute(connection, u"DETACH copy"_s));
    return inventory;
}

Result<RecordInventory> RecordInventory::read(Connection &connection, const QString &schemaName)
{
    // The file may have other collections than the current schema.
    TRY_ASSIGN(const auto tables,
               selectAll(connection, u"SELECT name FROM %1.collections"_s.arg(schemaName), readText));
    // A deletion in the local-only account leaves a revision, but usually no tombstone.
    QString rows =
        u"SELECT account_id, local_id, version AS deletion, 0 AS sync_state FROM %1.record_tombstones "
        "UNION ALL SELECT account_id, local_id, replaced_at, 0 FROM %1.record_history "
        "WHERE reason IN (?, ?)"_s.arg(schemaName);
    for (const QString &table : tables)
        rows += u" UNION ALL SELECT account_id, local_id, iif(deleted, ifnull(version, 0), NULL), sync_state "
                "FROM %1.\"%2\""_s.arg(schemaName, table);
    Statement row(connection, u"SELECT server_account_id, local_id, deletion, sync_state = ? "
                              "FROM (%1) JOIN %2.accounts USING (account_id)"_s.arg(rows, schemaName));
    row.bind(SyncState::Synced, RevisionReason::Deleted, RevisionReason::ImportUndone);
    for (RecordInventory inventory;;) {
        TRY_ASSIGN(const bool hasRow, row.next());
        if (!hasRow)
            return inventory;
        Contents &contents = inventory.m_accounts[row.text(0)];
        if (row.isNull(2))
            contents.isSynced.insert(row.id<RecordId>(1), row.flag(3));
        else
            contents.deletions.insert(row.id<RecordId>(1), row.number(2));
    }
}

void RecordInventory::unite(const RecordInventory &other)
{
    for (const auto &[account, contents] : other.m_accounts.asKeyValueRange()) {
        m_accounts[account].isSynced.insert(contents.isSynced);
        m_accounts[account].deletions.unite(contents.deletions);
    }
}

bool RecordInventory::covers(const RecordInventory &older) const
{
    for (const auto &[account, contents] : older.m_accounts.asKeyValueRange()) {
        for (auto id = contents.isSynced.keyBegin(); id != contents.isSynced.keyEnd(); ++id)
            if (!coversRecord(contents, account, *id))
                return false;
    }
    return true;
}

QSet<RecordId> RecordInventory::lostUnsyncedRecords(const RecordInventory &older,
                                                    const QString &account) const
{
    const Contents contents = older.m_accounts.value(account);
    QSet<RecordId> ids;
    for (const auto &[id, isSynced] : contents.isSynced.asKeyValueRange())
        if (!isSynced && !coversRecord(contents, account, id))
            ids.insert(id);
    return ids;
}

bool RecordInventory::coversRecord(const Contents &older, const QString &account, const RecordId &id) const
{
    // If the older copy has both the record and a deletion, the user has undone that deletion.
    const auto isLater = [&](qint64 deletion) { return !older.deletions.contains(id, deletion); };
    const auto hasRecord = [&](const Contents &contents) {
        return contents.isSynced.contains(id) || std::ranges::any_of(contents.deletions.values(id), isLater);
    };
    // A local-only record may have been transferred to any account.
    return account.isEmpty() ? std::any_of(m_accounts.begin(), m_accounts.end(), hasRecord)
                             : hasRecord(m_accounts.value(account));
}

} // namespace daybook
