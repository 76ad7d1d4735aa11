#pragma once

#include <DaybookSync/Collection>
#include <DaybookSync/Ids>

namespace daybook {

struct DatabaseHandle;

/// The collections of an application. Pass the same schema to every object that opens its database.
struct DAYBOOKSYNC_EXPORT Schema
{
    QList<Collection> collections;
    /// Optional. Daybook uses this function to upgrade the data of its earlier versions. Called in the sync
    /// thread when such an account has read the change feed, and before it sends anything. Returns the ids of
    /// the records that it has changed. After an error or a crash, it is called again.
    std::function<Result<QList<RecordId>>(const DatabaseHandle &)> reviseCarriedChanges = {};

    /// Returns the collection \p name, or null if there is none.
    const Collection *find(const QString &name) const;
    /// Checks the descriptors. Fails with InvalidArgument and names the collection and the field.
    Result<void> check() const;
};

} // namespace daybook
