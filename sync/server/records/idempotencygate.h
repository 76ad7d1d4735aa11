#pragma once

#include "sync/server/records/entrycommands.h"

namespace daybook::server {

/// Lets every operation of an account happen at most once: claims its record, has it executed and stores the
/// response, all within the caller's transaction; whoever comes with a known operation id gets what was
/// stored. Nothing committed means nothing remembered.
class IdempotencyGate
{
public:
    struct Retention
    {
        std::chrono::seconds response{};  ///< a repeat gets the stored response
        std::chrono::seconds tombstone{}; ///< a repeat is still known
    };

    IdempotencyGate(Transaction &transaction, qint64 actorId, Instant now, Retention retention);

    /// \p obstacle: why it is not to be done now. A repeat of what has been done is answered all the same.
    ServerResponse execute(const EntryOperation &operation, const std::optional<Problem> &blocker = {});
    /// What became of the operation: 200 or 404.
    ServerResponse receipt(const QByteArray &operationId);
    /// The same, and what was not done until now never will be: a copy that comes late is refused.
    ServerResponse withdraw(const QByteArray &operationId);

private:
    struct IdempotencyRecord
    {
        OperationType type = OperationType::CreateEntry;
        QByteArray fingerprint;
        ClientEntryId entryId;
        ServerResponse response;  ///< content type among the headers
        bool hasResponse = false; ///< until a purge, even one whose clock was ahead
        qint64 version = 0;
        Instant completedAt;
        Instant responseExpiresAt;
    };

    bool claim(const EntryOperation &operation);
    std::optional<IdempotencyRecord> find(const QByteArray &operationId);
    void removeRecord(const QByteArray &operationId);
    void complete(const EntryOperation &operation, const OperationResult &result);
    ServerResponse replay(const EntryOperation &operation, const IdempotencyRecord &record);
    static QStringList differingFields(const EntryOperation &operation, const IdempotencyRecord &record);
    ServerResponse replayExpired(const EntryOperation &operation, const IdempotencyRecord &record);

    Transaction &m_transaction;
    const qint64 m_actorId;
    const Instant m_now;
    const Retention m_retention;
};

} // namespace daybook::server
