#pragma once

#include "sync/queue/payload.h"
#include "tests/support/storefixture.h"

#include <algorithm>
#include <map>
#include <vector>

namespace daybook {

/// Entry values in ascending order. Tests compare values because undo can restore an entry under a new id.
using SortedValues = std::vector<qint64>;

/// A minimal model of the server that executes each operation once and replays its response.
class InMemoryServer
{
public:
    struct Response
    {
        bool accepted = false; ///< false if the precondition failed
        ServerState entry;     ///< the current state; version 0 if the entry is unknown
    };

    Response execute(const Operation &operation)
    {
        const auto cached = m_responses.find(operation.id);
        if (cached != m_responses.end())
            return cached->second;
        ServerState &entry = m_entries[operation.entryId];
        if (!meetsPrecondition(operation, entry))
            return m_responses[operation.id] = {false, entry};
        const bool isDeletion = operation.type == OperationType::DeleteEntry;
        if (isDeletion && entry.version == 0)
            entry = makeServerState(0, fieldsWith(0), true);
        else
            entry = makeServerState(entry.version + 1,
                                    isDeletion ? entry.fields : unwrap(payloadFields(operation)), isDeletion);
        return m_responses[operation.id] = {true, entry};
    }

    bool hasExecuted(const Operation &operation) const
    {
        const auto cached = m_responses.find(operation.id);
        return cached != m_responses.end() && cached->second.accepted;
    }

    /// Handles the arrival of an attempt. A canceled operation only queries its receipt and is not executed.
    void receive(const Operation &operation)
    {
        if (!operation.cancelRequested)
            execute(operation);
    }

    /// Simulates another device that edits the note of an existing entry.
    void editRemotely(const ClientEntryId &id)
    {
        ServerState &entry = m_entries[id];
        if (entry.version == 0 || entry.deleted)
            return;
        entry.fields.note += QLatin1Char('!');
        ++entry.version;
    }

    SortedValues liveValues() const
    {
        SortedValues values;
        for (const auto &[id, entry] : m_entries)
            if (entry.version > 0 && !entry.deleted)
                values.push_back(entry.fields.value.thousandths());
        std::sort(values.begin(), values.end());
        return values;
    }

private:
    /// An update based on the tombstone's version restores the entry.
    static bool meetsPrecondition(const Operation &operation, const ServerState &entry)
    {
        const bool isCurrent = entry.version > 0 && entry.version == operation.baseVersion;
        switch (operation.type) {
        case OperationType::CreateEntry: return entry.version == 0 && !entry.deleted;
        case OperationType::UpdateEntry: return isCurrent;
        case OperationType::DeleteEntry: break;
        }
        return !entry.deleted && (isCurrent || entry.version == 0);
    }

    std::map<ClientEntryId, ServerState> m_entries;
    std::map<OperationId, Response> m_responses;
};

/// Delivers the leased operation to \p server and records the response in \p syncStore.
inline void completeAttempt(InMemoryServer &server, SyncStore &syncStore, const Lease &lease)
{
    server.receive(lease.operation);
    if (server.hasExecuted(lease.operation))
        unwrap(syncStore.recordAcknowledged(
            {{lease, attemptOutcome(AttemptResult::Acknowledged), server.execute(lease.operation).entry}}));
    else if (lease.operation.cancelRequested)
        unwrap(syncStore.recordRejected(lease, attemptOutcome(AttemptResult::NotExecuted)));
    else if (const ServerState entry = server.execute(lease.operation).entry; entry.version > 0)
        unwrap(syncStore.recordConflict(lease, attemptOutcome(AttemptResult::Conflict), entry));
    else
        unwrap(syncStore.recordConflict(lease, attemptOutcome(AttemptResult::Conflict), std::nullopt));
}

} // namespace daybook
