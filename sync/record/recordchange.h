#pragma once

#include <DaybookSync/Fields>
#include <DaybookSync/Ids>

#include <optional>

namespace daybook {

/// The effect of one mutation on a record.
struct RecordChange
{
    RecordId id;
    std::optional<Fields> before; ///< empty if the record was created
    std::optional<Fields> after;  ///< empty if the record was deleted
    QString collection;

    bool operator==(const RecordChange &) const = default;
};

} // namespace daybook
