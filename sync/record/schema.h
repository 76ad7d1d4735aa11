#pragma once

#include <DaybookSync/Collection>

namespace daybook {

/// The collections of an application. Pass the same schema to every object that opens its database.
struct DAYBOOKSYNC_EXPORT Schema
{
    QList<Collection> collections;

    /// Returns the collection \p name, or null if there is none.
    const Collection *find(const QString &name) const;
    /// Checks the descriptors. Fails with InvalidArgument and names the collection and the field.
    Result<void> check() const;
};

} // namespace daybook
