#include "sync/record/conflict.h"

#include <algorithm>

namespace daybook {

std::optional<EntryConflict> findConflict(const EntryDetails &details)
{
    const auto head = std::find_if(
        details.operations.begin(), details.operations.end(),
        [](const OperationDetails &candidate) { return isUnfinished(candidate.operation.state); });
    if (head == details.operations.end() || head->operation.state != OperationState::Conflict)
        return {};
    EntryConflict conflict{details.entry.id, head->operation.base, {}, {}, {}};
    if (!details.entry.deleted)
        conflict.local = details.entry.fields;
    if (const std::optional<ServerState> &server = details.entry.server) {
        conflict.serverVersion = server->version;
        if (!server->deleted)
            conflict.remote = server->fields;
    }
    return conflict;
}

} // namespace daybook
