#include "sync/record/history/conflict.h"

#include "sync/record/merge.h"

#include <algorithm>

namespace daybook {

namespace {

/// Merges both sides of \p conflict in favor of \p kept. Returns no value if only a whole side can be kept.
std::optional<MergeResult> mergeSides(const RecordConflict &conflict, KeptVersion kept)
{
    if (!conflict.base || !conflict.isBaseReliable || !conflict.local || !conflict.remote)
        return {};
    const bool isLocal = kept == KeptVersion::Local;
    const Fields &keptFields = isLocal ? *conflict.local : *conflict.remote;
    const Fields &otherFields = isLocal ? *conflict.remote : *conflict.local;
    const MergeResult merged = mergeFields(conflict.collection, *conflict.base, keptFields, otherFields);
    // If no field conflicts, the automatic merge has failed because its result was invalid or too large.
    if (merged.isConflictFree() || !conflict.collection.check(merged.fields))
        return {};
    return merged;
}

} // namespace

QStringList RecordConflict::conflictingFields() const
{
    if (const auto merged = mergeSides(*this, KeptVersion::Local))
        return merged->conflicts;
    if (!local || !remote)
        return {};
    return differingFields(*local, *remote);
}

std::optional<RecordConflict> findConflict(const RecordDetails &details)
{
    const auto head = std::find_if(
        details.operations.begin(), details.operations.end(),
        [](const OperationDetails &candidate) { return isUnfinished(candidate.operation.state); });
    if (head == details.operations.end() || head->operation.state != OperationState::Conflict)
        return {};
    RecordConflict conflict{details.record.id, head->operation.base, {}, {}, {}, details.record.collection};
    conflict.isRaisedByRepair = head->operation.lastErrorCode == clientcode::lostByServer;
    conflict.isBaseReliable =
        !conflict.base || !(conflict.isRaisedByRepair || head->operation.mayExistOnServer);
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
    if (kept == KeptVersion::Both && conflict.collection.implicitState)
        return {};
    // With a copy, restoring the deleted original would double the record.
    if (kept == KeptVersion::Both && !conflict.remote)
        kept = KeptVersion::Local;
    if (kept == KeptVersion::Both)
        return ConflictResolution{conflict.id, conflict.serverVersion, conflict.remote, conflict.local};
    if (const auto merged = mergeSides(conflict, kept))
        return ConflictResolution{conflict.id, conflict.serverVersion, merged->fields, {}};
    const std::optional<Fields> &fields = kept == KeptVersion::Local ? conflict.local : conflict.remote;
    return ConflictResolution{conflict.id, conflict.serverVersion, fields, {}};
}

} // namespace daybook
