#include "sync/storage/tables/opendatabase.h"

#include "sync/internal/errordetail.h"
#include "sync/internal/logging.h"
#include "sync/record/reports/recoveryreport.h"
#include "sync/storage/schema/collectionlayout.h"
#include "sync/storage/schema/collectiontable.h"
#include "sync/storage/schema/migrator.h"
#include "sync/storage/snapshots/snapshotfolder_p.h"

namespace daybook {

using namespace Qt::StringLiterals;

Result<std::unique_ptr<Connection>> openDatabase(const QString &path, const Schema &schema)
{
    if (path.isEmpty()) // For example, the handle of a Database that is not open
        return Error{ErrorKind::StoreUnavailable, u"the database is not open, or has no path"_s};
    TRY(schema.check());
    for (const Collection &collection : schema.collections)
        TRY(CollectionTable(collection).check());
    TRY_ASSIGN(const bool isMissing, isDatabaseMissing(path));
    if (isMissing)
        return Error{
            ErrorKind::StoreCorrupt,
            errorDetail(
                QT_TRANSLATE_NOOP(
                    "Error",
                    "the database %1 is missing, but has snapshots; put the file back, or recover it"))
                .arg(path),
            databaseMissingCode};
    const auto create = [&schema](Connection &created) { return createDatabase(created, schema); };
    TRY_ASSIGN(auto connection, Connection::openOrCreate(path, latestSchemaVersion, create));
    TRY(checkTables(*connection, u"main"_s, schema));
    TRY(migrate(*connection, schema, [&] {
        // The migration is atomic, so a missing snapshot does not justify locking the user out.
        if (const auto created = createMigrationSnapshot(*connection, path, SystemClock().now()); !created)
            qCWarning(lcStore).noquote()
                << "cannot write a snapshot before the upgrade:" << created.error().detail;
    }));
    return connection;
}

} // namespace daybook
