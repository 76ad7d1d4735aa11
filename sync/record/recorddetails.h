#pragma once

#include "models/entry/entry.h"
#include "sync/record/attempt.h"
#include "sync/record/operation.h"

#include <QList>

namespace daybook {

/// An operation and its attempts, oldest first.
struct OperationDetails
{
    Operation operation;
    QList<Attempt> attempts;

    bool operator==(const OperationDetails &) const = default;
};

/// The reason why a revision was replaced. The values are stored in the database and must not change.
enum class RevisionReason {
    Edited = 0,
    Deleted = 1,
    Merged = 2,           ///< a three-way merge applied changes from the server
    ChangedRemotely = 3,  ///< another device changed the entry
    Discarded = 4,        ///< the user discarded the change
    ConflictResolved = 5, ///< the revision is the losing side of a conflict
};

/// An earlier state of an entry.
struct Revision
{
    RevisionReason reason = RevisionReason::Edited;
    Instant replacedAt;
    std::optional<qint64> version; ///< the server version at that time
    EntryFields fields;

    bool operator==(const Revision &) const = default;
};

/// An entry with its sync history and its earlier revisions.
struct EntryDetails
{
    Entry entry;
    QList<OperationDetails> operations; ///< oldest first
    QList<Revision> revisions{};        ///< the most recent revisions, newest first

    bool operator==(const EntryDetails &) const = default;
};

/// The number of entries that failed to sync with the same error code.
struct FailureGroup
{
    QString errorCode; ///< empty if a newer version of Daybook created the operations
    qint64 entryCount = 0;

    bool operator==(const FailureGroup &) const = default;
};

/// The number of entries that match each sync filter.
struct EntryCounts
{
    qint64 notSynced = 0;
    qint64 needAttention = 0;
    qint64 conflicts = 0;

    bool operator==(const EntryCounts &) const = default;
};

/// The effect of one mutation on an entry.
struct EntryChange
{
    ClientEntryId id;
    std::optional<EntryFields> before; ///< empty if the entry was created
    std::optional<EntryFields> after;  ///< empty if the entry was deleted

    bool operator==(const EntryChange &) const = default;
};

/// The kind of a mutation that can be undone or redone.
enum class MutationKind { Add, Edit, Delete, Import };

/// Describes the next undo step and the next redo step. A kind is empty if there is no such step.
struct UndoState
{
    std::optional<MutationKind> undo;
    std::optional<MutationKind> redo;
    qsizetype undoEntryCount = 1; ///< entries that the step affects
    qsizetype redoEntryCount = 1;

    bool operator==(const UndoState &) const = default;
};

} // namespace daybook

Q_DECLARE_METATYPE(daybook::EntryDetails)
