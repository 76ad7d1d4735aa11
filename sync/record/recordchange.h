#pragma once

#include <DaybookSync/Record>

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

/// An edit of a record, together with the merge base that is needed to detect concurrent changes.
///
/// Fields that the collection does not describe keep their values, even if `fields` omits them.
struct RecordEdit
{
    RecordId id;
    Fields base;                       ///< the fields when the editor was opened
    std::optional<qint64> baseVersion; ///< the server version at that time, if any
    Fields fields;
};

/// A record for RecordStore::insert().
struct NewRecord
{
    RecordId id; ///< null to generate an id
    Fields fields;
};

/// Describes whether an account uses a record id, as far as this device knows.
enum class IdState {
    Unused,
    Present, ///< a record has the id; this includes a deletion that is in conflict
    Deleted, ///< the local-only account remembers only the deletions of RecordId::derived() ids
};

/// The id and the effect of an inserted record.
struct InsertResult
{
    RecordId id;
    InsertOutcome outcome = InsertOutcome::Created;
};

} // namespace daybook
