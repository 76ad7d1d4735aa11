#include "sync/account/servercomparison.h"

#include "sync/account/changefeedreader.h"
#include "sync/record/merge.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/accountrepository.h"
#include "sync/storage/tables/opendatabase.h"
#include "sync/storage/tables/recordtable.h"

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

using DifferenceKind = RecordDifference::Kind;

/// Returns true if \p record, which is empty if it does not exist locally, is synced and equals \p remote.
bool isConfirmedBy(const std::optional<Record> &record, const RemoteChange &remote)
{
    if (!record)
        return remote.deleted;
    if (isUnsynced(record->sync.state) || remote.deleted || record->collection.name != remote.collection.name)
        return false;
    return differingFields(record->fields, remote.record.fields).isEmpty();
}

/// Compares the records of one account with the change feed.
///
/// Both sides can change during the comparison. The comparer therefore reads the feed, takes a snapshot of
/// the database, and then continues to read the feed. A record that the second read omits had the same server
/// state before and after the snapshot, so its difference really existed at that time.
class FeedComparer
{
public:
    FeedComparer(Connection &connection, const Schema &schema, AccountId account, ChangeFeedReader &feed)
        : m_connection(connection),
          m_account(account),
          m_records(connection, schema, account),
          m_feed(feed)
    {
    }

    Result<ServerComparison> run()
    {
        TRY_ASSIGN(const QString endCursor,
                   m_feed.read({}, [this](const RemoteChange &change) { return addChange(change); }));
        TRY(compareSnapshot());
        if (!m_result.differences.isEmpty()) {
            TRY_ASSIGN(const QSet<RecordId> changedSince, idsAfter(endCursor));
            m_result.differences.removeIf([&changedSince](const RecordDifference &difference) {
                return changedSince.contains(difference.id);
            });
            TRY(markNotDownloaded());
        }
        std::ranges::sort(m_result.differences, {}, [](const RecordDifference &difference) {
            return std::pair(difference.kind, difference.id.uuid());
        });
        return m_result;
    }

private:
    /// Keeps the content of \p change only if it may differ, to limit memory use.
    Result<void> addChange(const RemoteChange &change)
    {
        const RecordId &id = change.record.id;
        m_serverIds.insert(id);
        TRY_ASSIGN(const auto record, m_records.find(id));
        if (isConfirmedBy(record, change))
            m_candidates.remove(id);
        else
            m_candidates.insert(id, change);
        return {};
    }

    Result<void> compareSnapshot()
    {
        TRY_ASSIGN(const auto snapshot, ReadTransaction::begin(m_connection));
        TRY_ASSIGN(m_pullCursor,
                   selectOne(m_connection, u"SELECT change_cursor FROM accounts WHERE account_id = ?"_s,
                             readText, m_account));
        for (const CollectionTable &table : m_records.tables())
            TRY(scanTable(table));
        for (const RemoteChange &remote : std::as_const(m_candidates)) {
            TRY(m_feed.reportProgress());
            TRY(compareRecord(remote));
        }
        return {};
    }

    /// Counts the records of \p table, and finds the synced records that the feed omits.
    Result<void> scanTable(const CollectionTable &table)
    {
        const auto readState = [](const Statement &row) -> Result<std::pair<RecordId, SyncState>> {
            return std::pair(row.id<RecordId>(0), static_cast<SyncState>(row.number(1)));
        };
        const QString sql = u"SELECT local_id, sync_state FROM %1 WHERE account_id = ?"_s;
        TRY_ASSIGN(const auto states, selectAll(m_connection, sql.arg(table.name()), readState, m_account));
        for (const auto &[id, state] : states) {
            TRY(m_feed.reportProgress());
            if (isUnsynced(state))
                ++m_result.unsyncedCount;
            else
                ++m_result.comparedCount;
            if (isUnsynced(state) || m_serverIds.contains(id))
                continue;
            TRY_ASSIGN(const auto record, m_records.find(id));
            m_result.differences.append(
                {DifferenceKind::MissingOnServer, table.collection(), id, record->fields, {}});
        }
        return {};
    }

    Result<void> compareRecord(const RemoteChange &remote)
    {
        const RecordId &id = remote.record.id;
        TRY_ASSIGN(const auto record, m_records.find(id));
        if (isConfirmedBy(record, remote) || (record && isUnsynced(record->sync.state)))
            return {};
        const bool isNewer = !record || !record->server || remote.record.version > record->server->version;
        if (isNewer && !remote.error.isEmpty()) // The pull reports it as an InvalidRecord.
            return {};
        if (isNewer)
            m_newerIds.insert(id);
        const auto remoteFields = remote.deleted ? std::nullopt : std::optional(remote.record.fields);
        if (record)
            m_result.differences.append(
                {DifferenceKind::DifferentContent, record->collection, id, record->fields, remoteFields});
        else
            m_result.differences.append(
                {DifferenceKind::MissingLocally, remote.collection, id, std::nullopt, remoteFields});
        return {};
    }

    /// Finds the differences that the next pull removes: newer versions that follow the stored cursor.
    Result<void> markNotDownloaded()
    {
        if (!m_newerIds.isEmpty() && !m_pullCursor.isEmpty()) {
            const auto pendingIds = idsAfter(m_pullCursor);
            // A server rejects the cursor after a restore. A higher version then need not be newer.
            if (!pendingIds && pendingIds.error().kind == ErrorKind::Rejected)
                return {};
            TRY(pendingIds);
            m_newerIds.intersect(*pendingIds);
        }
        for (RecordDifference &difference : m_result.differences) {
            if (m_newerIds.contains(difference.id))
                difference.kind = DifferenceKind::NotDownloaded;
        }
        return {};
    }

    Result<QSet<RecordId>> idsAfter(const QString &cursor)
    {
        QSet<RecordId> ids;
        TRY(m_feed.read(cursor, [&ids](const RemoteChange &change) {
            ids.insert(change.record.id);
            return Result<void>();
        }));
        return ids;
    }

    Connection &m_connection;
    AccountId m_account;
    RecordTable m_records;
    ChangeFeedReader &m_feed;

    QSet<RecordId> m_serverIds;                 ///< includes tombstones
    QHash<RecordId, RemoteChange> m_candidates; ///< changes that did not match the database on arrival
    QSet<RecordId> m_newerIds;                  ///< differences for which the server has a higher version
    QString m_pullCursor;                       ///< the position of the sync worker in the snapshot
    ServerComparison m_result;
};

} // namespace

Result<ServerComparison> compareWithServer(const DatabaseHandle &database, const Account &account,
                                           const CredentialScope &credentials,
                                           std::unique_ptr<Transport> transport, const Progress &progress)
{
    TRY_ASSIGN(const auto connection, openDatabase(database.path, database.schema));
    ChangeFeedReader feed(account, database.schema, credentials, std::move(transport), progress);
    return FeedComparer(*connection, database.schema, account.id, feed).run();
}

} // namespace daybook
