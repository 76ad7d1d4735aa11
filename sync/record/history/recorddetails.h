#pragma once

#include <DaybookSync/Operation>
#include <DaybookSync/Record>

#include <QList>

namespace daybook {

/// An operation and its attempts, oldest first.
struct OperationDetails
{
    Operation operation;
    QList<Attempt> attempts;

    bool operator==(const OperationDetails &) const = default;
};

/// A deleted record that can still be restored.
struct DeletedRecord
{
    RecordId id;
    Revision revision; ///< the last state of the record
};

/// A record with its sync history and its earlier revisions.
struct RecordDetails
{
    Record record;
    QList<OperationDetails> operations; ///< oldest first
    QList<Revision> revisions{};        ///< the most recent revisions, newest first

    bool operator==(const RecordDetails &) const = default;
};

} // namespace daybook
