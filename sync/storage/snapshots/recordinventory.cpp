#include "sync/storage/snapshots/recordinventory.h"

#include "sync/internal/protocol/fieldcodec.h"
#include "sync/record/fieldsjson.h"
#include "sync/record/history/recorddetails.h"
#include "sync/storage/schema/collectionlayout.h"
#include "sync/storage/schema/collectiontable.h"
#include "sync/storage/schema/migrator.h"
#include "sync/storage/sql/connection.h"
#include "sync/storage/sql/sqlerror.h"
#include "sync/storage/sql/statement.h"

#include <QFileInfo>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

Result<RecordInventory> RecordInventory::ofDatabase(Connection &connection)
{
    return read(connection, u"main"_s);
}

Result<RecordInventory> RecordInventory::ofCopy(Connection &connection, const QString &path)
{
    RecordInventory inventory;
    TRY(readCopy(connection, path, [&]() -> Result<void> {
        TRY_ASSIGN(inventory, read(connection, u"copy"_s));
        return {};
    }));
    return inventory;
}

Result<RecordInventory> RecordInventory::read(Connection &connection, const QString &schemaName)
{
    RecordInventory inventory;
    // Calls readRow with the columns of each row of the table, and with the contents of the row's account.
    const auto readTable = [&](const QString &table, const QString &columns,
                               const auto &readRow) -> Result<void> {
        Statement row(connection, u"SELECT %1, server_account_id FROM %2.%3 "
                                  "JOIN (SELECT account_id, server_account_id FROM %2.accounts) "
                                  "USING (account_id)"_s.arg(columns, schemaName, table));
        for (const int accountColumn = int(columns.count(u',')) + 1;;) {
            TRY_ASSIGN(const bool hasRow, row.next());
            if (!hasRow)
                return {};
            readRow(row, row.id<RecordId>(0), inventory.m_accounts[row.text(accountColumn)]);
        }
    };
    TRY(readTable(u"record_tombstones"_s, u"local_id, version"_s,
                  [](const Statement &row, const RecordId &id, Contents &contents) {
                      contents.deletions.insert(id, row.number(1));
                  }));
    TRY(readTable(u"record_history"_s, u"local_id, fields, reason, replaced_at, version"_s,
                  [](const Statement &row, const RecordId &id, Contents &contents) {
                      contents.revisions.insert(id, qHash(row.text(1).toUtf8()));
                      // A deletion in the local-only account usually leaves no tombstone.
                      const auto reason = static_cast<RevisionReason>(row.number(2));
                      // Discarding removes a record that has no server version. Its tombstone may be damaged.
                      const bool isDiscardedCreate = reason == RevisionReason::Discarded && row.isNull(4);
                      if (reason == RevisionReason::Deleted || reason == RevisionReason::BulkInsertUndone ||
                          isDiscardedCreate)
                          contents.deletions.insert(id, row.number(3));
                  }));
    // The file may have other collections than the current schema.
    TRY_ASSIGN(const auto layouts, readLayouts(connection, schemaName));
    for (const Collection &layout : layouts) {
        const CollectionTable table(layout);
        TRY(readTable(table.name(), table.storedColumns(),
                      [&table](const Statement &row, const RecordId &id, Contents &contents) {
                          const auto record = table.readRecord(row);
                          if (record && record->deleted)
                              contents.deletions.insert(id, record->server ? record->server->version : 0);
                          else if (record) // An invalid row cannot be restored, and replaces no valid row.
                              contents.records.insert(id, {qHash(encodeFields(record->fields)),
                                                           record->sync.state == SyncState::Synced,
                                                           record->server.has_value()});
                      }));
    }
    return inventory;
}

void RecordInventory::unite(const RecordInventory &older)
{
    for (const auto &[account, added] : older.m_accounts.asKeyValueRange()) {
        Contents &contents = m_accounts[account];
        contents.revisions.unite(added.revisions);
        contents.deletions.unite(added.deletions);
        for (const auto &[id, state] : added.records.asKeyValueRange()) {
            if (!contents.records.contains(id))
                contents.records.insert(id, state);
            else if (contents.records.value(id).fieldsHash != state.fieldsHash)
                contents.revisions.insert(id, state.fieldsHash);
        }
    }
}

bool RecordInventory::covers(const RecordInventory &older) const
{
    for (const auto &[account, contents] : older.m_accounts.asKeyValueRange()) {
        for (auto id = contents.records.keyBegin(); id != contents.records.keyEnd(); ++id)
            if (!coversRecord(contents, account, *id))
                return false;
    }
    return true;
}

QSet<RecordId> RecordInventory::lostUnsyncedRecords(const RecordInventory &older,
                                                    const QString &account) const
{
    const Contents contents = older.m_accounts.value(account);
    const QHash<RecordId, State> current = m_accounts.value(account).records;
    QSet<RecordId> ids;
    for (auto it = contents.records.begin(); it != contents.records.end(); ++it) {
        const RecordId &id = it.key();
        if (it->isSynced || coversRecord(contents, account, id))
            continue;
        // The server merges with a synced state, but nothing would protect a later unsynced state.
        const bool hasUnsyncedState = current.contains(id) && !current.value(id).isSynced;
        const bool hasMergeBase =
            (it->hasServerState && !hasUnsyncedState) ||
            (current.contains(id) && contents.revisions.contains(id, current.value(id).fieldsHash));
        if (hasMergeBase ||
            !anyHolder(account, [&id](const Contents &holder) { return holder.records.contains(id); }))
            ids.insert(id);
    }
    return ids;
}

bool RecordInventory::anyHolder(const QString &account,
                                const std::function<bool(const Contents &)> &predicate) const
{
    // A local-only record may have been transferred to any account.
    return account.isEmpty() ? std::any_of(m_accounts.begin(), m_accounts.end(), predicate)
                             : predicate(m_accounts.value(account));
}

bool RecordInventory::coversRecord(const Contents &older, const QString &account, const RecordId &id) const
{
    const size_t hash = older.records.value(id).fieldsHash;
    // If the older copy has both the record and a deletion, the user has undone that deletion.
    const auto isLater = [&](qint64 deletion) { return !older.deletions.contains(id, deletion); };
    return anyHolder(account, [&](const Contents &contents) {
        const auto record = contents.records.find(id);
        return (record != contents.records.end() &&
                (record->fieldsHash == hash || contents.revisions.contains(id, hash))) ||
               std::ranges::any_of(contents.deletions.values(id), isLater);
    });
}

Result<void> readCopy(Connection &connection, const QString &path, const std::function<Result<void>()> &read)
{
    const QFileInfo file(path);
    const QString uri = Connection::fileUri(file.filePath()) + "?mode=ro&immutable=1"_L1;
    TRY(execute(connection, u"ATTACH ? AS copy"_s, uri));
    const auto result = [&]() -> Result<void> {
        TRY_ASSIGN(const QString check, selectOne(connection, u"PRAGMA copy.quick_check(1)"_s, readText));
        // SQLite fills an incomplete last page with zeros, which the check does not always detect.
        TRY_ASSIGN(const qint64 pageSize, selectOne(connection, u"PRAGMA copy.page_size"_s, readNumber));
        if (check != "ok"_L1 || file.size() % pageSize != 0)
            return corruptRowError(u"%1 is truncated or damaged"_s.arg(path));
        TRY(checkTables(connection, u"copy"_s));
        return read();
    }();
    TRY(execute(connection, u"DETACH copy"_s));
    return result;
}

} // namespace daybook
