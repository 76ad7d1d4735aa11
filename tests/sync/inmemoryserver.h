#pragma once

#include "tests/support/storefixture.h"

#include <algorithm>
#include <map>
#include <vector>

namespace daybook {

/// Entry values in ascending order.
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
        ServerState &entry = m_entries[operation.recordId];
        if (!meetsPrecondition(operation, entry))
            return m_responses[operation.id] = {false, entry};
        const bool isDeletion = operation.type == OperationType::Delete;
        if (isDeletion && entry.version == 0)
            entry = makeServerState(0, fieldsWith(0), true);
        else
            entry =
                makeServerState(entry.version + 1, isDeletion ? entry.fields : *operation.fields, isDeletion);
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
    void editRemotely(const RecordId &id)
    {
        ServerState &entry = m_entries[id];
        if (entry.version == 0 || entry.deleted)
            return;
        EntryFields fields = EntryFields::from(entry.fields);
        fields.note += QLatin1Char('!');
        entry.fields = fields;
        ++entry.version;
    }

    SortedValues liveValues() const
    {
        SortedValues values;
        for (const auto &[id, entry] : m_entries)
            if (entry.version > 0 && !entry.deleted)
                values.push_back(storedValue(entry.fields).thousandths());
        std::sort(values.begin(), values.end());
        return values;
    }

private:
    /// An update based on the tombstone's version restores the entry.
    static bool meetsPrecondition(const Operation &operation, const ServerState &entry)
    {
        const bool isCurrent = entry.version > 0 && entry.version == operation.baseVersion;
        switch (operation.type) {
        case OperationType::Create: return entry.version == 0 && !entry.deleted;
        case OperationType::Update: return isCurrent;
        case OperationType::Delete: break;
        }
        return !entry.deleted && (isCurrent || entry.version == 0);
    }

    std::map<RecordId, ServerState> m_entries;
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
