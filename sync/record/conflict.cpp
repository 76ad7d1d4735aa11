#include "sync/record/conflict.h"

#include <algorithm>

namespace daybook {

std::optional<RecordConflict> findConflict(const RecordDetails &details)
{
    const auto head = std::find_if(
        details.operations.begin(), details.operations.end(),
        [](const OperationDetails &candidate) { return isUnfinished(candidate.operation.state); });
    if (head == details.operations.end() || head->operation.state != OperationState::Conflict)
        return {};
    RecordConflict conflict{details.record.id, head->operation.base, {}, {}, {}, details.record.collection};
    conflict.isRaisedByRepair = head->operation.lastErrorCode == clientcode::lostByServer;
    if (!details.record.deleted)
        conflict.local = details.record.fields;
    if (const std::optional<ServerState> &server = details.record.server) {
        conflict.serverVersion = server->version;
        if (!server->deleted)
            conflict.remote = server->fields;
    }
    return conflict;
}

std::optional<ConflictResolution> makeResolution(const RecordConflict &conflict, KeptVersion kept)
{
    if (kept == KeptVersion::Both && conflict.collection.mergeCreates)
        return {};
    // With a copy, restoring the deleted original would double the record.
    if (kept == KeptVersion::Both && !conflict.remote)
        kept = KeptVersion::Local;
    return ConflictResolution{conflict.id, conflict.serverVersion,
                              kept == KeptVersion::Local ? conflict.local : conflict.remote,
                              kept == KeptVersion::Both ? conflict.local : std::nullopt};
}

} // namespace daybook
