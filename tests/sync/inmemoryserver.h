#pragma once

#include "sync/queue/payload.h"
#include "tests/support/storefixture.h"

#include <algorithm>
#include <map>
#include <vector>

namespace daybook {

/// In an order of their own, since an entry may come back under another id.
using Values = std::vector<qint64>;

/// A server that executes each operation once, and says so again when asked again.
class PlainServer
{
public:
    struct Reply
    {
        bool accepted = false; ///< else it did not fit what is there
        ServerState entry;     ///< what is there now; in version 0 where it was never heard of
    };

    Reply execute(const Operation &operation)
    {
        const auto told = m_replies.find(operation.id);
        if (told != m_replies.end())
            return told->second;
        ServerState &entry = m_entries[operation.entryId];
        if (!fits(operation, entry))
            return m_replies[operation.id] = {false, entry};
        const bool deletes = operation.type == OperationType::DeleteEntry;
        if (deletes && entry.version == 0)
            entry = serverHas(0, fieldsWith(0), true);
        else
            entry = serverHas(entry.version + 1, deletes ? entry.fields : must(payloadFields(operation)),
                              deletes);
        return m_replies[operation.id] = {true, entry};
    }

    bool executed(const Operation &operation) const
    {
        const auto told = m_replies.find(operation.id);
        return told != m_replies.end() && told->second.accepted;
    }

    /// What an attempt does there, whoever hears of it: of what was given up only the receipt is asked for.
    void receive(const Operation &operation)
    {
        if (!operation.discardWanted)
            execute(operation);
    }

    /// Another device writes a note, where the entry is there.
    void annotate(const ClientEntryId &id)
    {
        ServerState &entry = m_entries[id];
        if (entry.version == 0 || entry.deleted)
            return;
        entry.fields.note += QLatin1Char('!');
        ++entry.version;
    }

    Values live() const
    {
        Values values;
        for (const auto &[id, entry] : m_entries)
            if (entry.version > 0 && !entry.deleted)
                values.push_back(entry.fields.value.thousandths());
        std::sort(values.begin(), values.end());
        return values;
    }

private:
    /// An edit that knows the tombstone brings the entry back.
    static bool fits(const Operation &operation, const ServerState &entry)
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
    std::map<OperationId, Reply> m_replies;
};

/// An attempt whose answer comes and is written down.
inline void answer(PlainServer &server, SyncJournal &journal, const Lease &lease)
{
    server.receive(lease.operation);
    if (server.executed(lease.operation))
        must(journal.recordConfirmed(
            {{lease, attemptEnd(AttemptResult::Confirmed), server.execute(lease.operation).entry}}));
    else if (lease.operation.discardWanted)
        must(journal.recordRefused(lease, attemptEnd(AttemptResult::Absent)));
    else if (const ServerState entry = server.execute(lease.operation).entry; entry.version > 0)
        must(journal.recordConflict(lease, attemptEnd(AttemptResult::Conflict), entry));
    else
        must(journal.recordConflict(lease, attemptEnd(AttemptResult::Conflict), std::nullopt));
}

} // namespace daybook
