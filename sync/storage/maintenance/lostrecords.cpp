#include "sync/storage/maintenance/lostrecords.h"

#include "sync/internal/logging.h"
#include "sync/storage/maintenance/backup.h"
#include "sync/storage/maintenance/dailysnapshot_p.h"
#include "sync/storage/maintenance/lostrecords_p.h"
#include "sync/storage/snapshots/recordinventory.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/tables/opendatabase.h"

#include <QFileInfo>
#include <QLockFile>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// The `meta` key of the offer. Its value is a JSON array of the accounts for which the offer is closed.
constexpr QLatin1StringView lostRecordsOfferKey("lost_records_offer");

} // namespace

qint64 lostRecordCount(const QList<LostRecords> &lost)
{
    qint64 count = 0;
    for (const LostRecords &records : lost)
        count += records.ids.size();
    return count;
}

Result<void> offerLostRecords(Connection &connection)
{
    return execute(connection, u"INSERT OR REPLACE INTO meta VALUES (?, '[]')"_s, lostRecordsOfferKey);
}

QList<Snapshot> listCopies(const QString &databasePath, const QString &backupFolder)
{
    QList<Snapshot> copies = listSnapshots(databasePath);
    const QList<Snapshot> backups =
        backupFolder.isEmpty() ? QList<Snapshot>() : RotatingFolder(backupFolder).copies();
    // Each list keeps its order, which does not depend on the clock.
    qsizetype position = 0;
    for (Snapshot backup : backups) {
        while (position < copies.size() && copies[position].createdAt > backup.createdAt)
            ++position;
        backup.reason = Snapshot::Reason::AutomaticBackup;
        copies.insert(position++, backup);
    }
    return copies;
}

Result<QList<LostRecords>> findLostRecords(const DatabaseHandle &database, const Account &account,
                                           const QString &backupFolder)
{
    TRY_ASSIGN(const auto connection, openDatabase(database.path, database.schema));
    TRY_ASSIGN(
        const auto offer,
        selectFirst(
            *connection,
            u"SELECT 1 FROM meta WHERE key = ? AND ? NOT IN (SELECT atom FROM json_each(meta.value))"_s,
            readNumber, lostRecordsOfferKey, account.id));
    QList<LostRecords> lost;
    if (!offer)
        return lost;
    TRY_ASSIGN(const auto lock, lockSnapshots(database.path));
    TRY_ASSIGN(RecordInventory later, RecordInventory::ofDatabase(*connection));
    bool isComplete =
        backupFolder.isEmpty() || QFileInfo::exists(backupFolder); // The drive may be unplugged.
    for (const Snapshot &snapshot : listCopies(database.path, backupFolder)) {
        const auto inventory = RecordInventory::ofCopy(*connection, snapshot.path);
        if (!inventory) {
            qCInfo(lcStore) << "cannot read" << snapshot.path << inventory.error().detail;
            if (inventory.error().kind != ErrorKind::StoreCorrupt)
                isComplete = false; // The error may be temporary.
            continue;
        }
        if (const auto ids = later.lostUnsyncedRecords(*inventory, account.serverAccountId); !ids.isEmpty())
            lost.append({snapshot, ids});
        later.unite(*inventory);
    }
    if (lost.isEmpty() && isComplete)
        TRY(closeLostRecordsOffer(database.withAccount(account.id)));
    return lost;
}

Result<qint64> restoreLostRecords(const DatabaseHandle &database, const Account &account,
                                  const QString &backupFolder, const Progress &progress)
{
    TRY_ASSIGN(const auto lost, findLostRecords(database, account, backupFolder));
    qint64 count = 0;
    for (const LostRecords &records : lost) {
        const RestoreRequest request{
            .path = records.snapshot.path, .isPreview = false, .lostIds = records.ids};
        TRY_ASSIGN(const RestoreReport report,
                   restoreBackup(database.withAccount(account.id), request, progress));
        count += report.added + report.changed;
    }
    return count;
}

Result<void> closeLostRecordsOffer(const DatabaseHandle &database)
{
    TRY_ASSIGN(const auto connection, openDatabase(database.path, database.schema));
    return execute(*connection, u"UPDATE meta SET value = json_insert(value, '$[#]', ?) WHERE key = ?"_s,
                   database.account, lostRecordsOfferKey);
}

} // namespace daybook
