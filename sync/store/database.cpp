#include "sync/store/database.h"

#include "sync/store/collectiontable.h"
#include "sync/store/migrator.h"

namespace daybook {

Result<std::unique_ptr<Connection>> openDatabase(const QString &path, const Schema &schema)
{
    TRY(schema.check());
    for (const Collection &collection : schema.collections)
        TRY(CollectionTable(collection).check());
    TRY_ASSIGN(auto connection, Connection::openOrCreate(path, latestSchemaVersion, [&](Connection &created) {
                   return createDatabase(created, schema);
               }));
    TRY(migrate(*connection, schema));
    return connection;
}

} // namespace daybook
