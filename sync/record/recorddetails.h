#pragma once

#include "models/entry/entry.h"
#include "sync/record/attempt.h"
#include "sync/record/operation.h"

#include <QList>

namespace daybook {

/// An operation with every attempt of it, in their order.
struct OperationDetails
{
    Operation operation;
    QList<Attempt> attempts;

    bool operator==(const OperationDetails &) const = default;
};

/// Why values went out of sight. The numbers are stored: never renumber.
enum class RevisionReason {
    Edited = 0,
    Deleted = 1,
    Merged = 2,           ///< a three-way merge put the server's values in
    ChangedRemotely = 3,  ///< another device wrote it
    Discarded = 4,        ///< the person gave the change up
    ConflictResolved = 5, ///< a side of a conflict that did not stay
};

/// What an entry was before a change took it away.
struct Revision
{
    RevisionReason reason = RevisionReason::Edited;
    Instant replacedAt;
    std::optional<qint64> version; ///< the server's at that time
    EntryFields fields;

    bool operator==(const Revision &) const = default;
};

/// All there is to tell about why an entry is, or is not, synced, and what it was before.
struct EntryDetails
{
    Entry entry;
    QList<OperationDetails> operations; ///< in the order of intents
    QList<Revision> revisions{};        ///< the latest first; of a long past only so much as people look at

    bool operator==(const EntryDetails &) const = default;
};

/// Entries that need the person for the same cause.
struct FailureGroup
{
    QString errorCode; ///< empty: made by a newer version of the program
    qint64 entryCount = 0;

    bool operator==(const FailureGroup &) const = default;
};

/// How many entries the chips announce.
struct EntryCounts
{
    qint64 notSynced = 0;
    qint64 needAttention = 0;
    qint64 conflicts = 0;

    bool operator==(const EntryCounts &) const = default;
};

/// What one intent made of an entry.
struct EntryChange
{
    ClientEntryId id;
    std::optional<EntryFields> before; ///< empty: there was no such entry
    std::optional<EntryFields> after;  ///< empty: it is gone

    bool operator==(const EntryChange &) const = default;
};

/// An intent that can be taken back, or done again.
enum class MutationKind { Add, Edit, Delete, Import };

/// What undo and redo would do next; empty where they would do nothing.
struct UndoState
{
    std::optional<MutationKind> undo;
    std::optional<MutationKind> redo;
    qsizetype undoEntryCount = 1; ///< how many that is about
    qsizetype redoEntryCount = 1;

    bool operator==(const UndoState &) const = default;
};

} // namespace daybook

Q_DECLARE_METATYPE(daybook::EntryDetails)
