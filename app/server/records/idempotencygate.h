#pragma once

#include "app/server/records/recordcommands.h"

#include <QSet>

namespace daybook::server {

/// Checks a new \p operation against the other \p records of its account.
using OperationCheck = std::optional<Problem> (*)(const RecordOperation &operation,
                                                  const RecordRepository &records);

/// Ensures that each operation of an account is executed at most once.
///
/// The gate claims an idempotency record, executes the operation and stores the response, all in the caller's
/// transaction. A retry with the same operation ID gets the stored response. If the transaction rolls back,
/// no record remains. Like a RecordRepository, the gate must be destroyed before its savepoint or transaction
/// ends.
class IdempotencyGate
{
public:
    /// The lifetimes of the two parts of an idempotency record.
    struct Retention
    {
        std::chrono::seconds response{};  ///< how long the stored response is replayed
        std::chrono::seconds tombstone{}; ///< how long a retry is recognized
    };

    /// While the account stores \p quotaBytes or more, new creates and updates fail with QuotaExceeded, and
    /// no rejection is stored. A quota of 0 means no limit. A problem from \p check is not stored either.
    IdempotencyGate(Transaction &transaction, const Schema &schema, qint64 actorId, Instant now,
                    Retention retention, qint64 quotaBytes, OperationCheck check = nullptr);
    ~IdempotencyGate();
    Q_DISABLE_COPY_MOVE(IdempotencyGate)

    /// Prepares to execute \p operations with a few multi-row statements, unless an ID or a record repeats.
    /// Afterward, call only execute(), at most once for each of them. The destructor writes the results.
    void beginBatch(const QList<const RecordOperation *> &operations);
    /// Executes \p operation, or replays its response if it has a record. If \p blocker is set, a new
    /// operation fails with that problem and leaves no record.
    OperationResult execute(const RecordOperation &operation, const std::optional<Problem> &blocker = {});
    /// Returns 200 with the outcome of the operation, or 404 if it was not executed.
    ServerResponse receipt(const QByteArray &operationId);
    /// Like receipt(), but also reserves an unused \p operationId, so that a delayed request with it is
    /// rejected.
    ServerResponse withdraw(const QByteArray &operationId);

private:
    struct IdempotencyRecord
    {
        OperationType type = OperationType::Create;
        QByteArray fingerprint;
        RecordId recordId;
        ServerResponse response;
        bool hasResponse = false; ///< false once purged, even before responseExpiresAt
        qint64 version = 0;
        Instant completedAt;
        Instant responseExpiresAt;
    };

    bool isOverQuota(qint64 reserveBytes = 0) const
    {
        return m_quotaBytes > 0 && m_records.storedBytes() >= m_quotaBytes + reserveBytes;
    }
    bool claim(const RecordOperation &operation);
    QSet<QByteArray> claimAll(const QList<const RecordOperation *> &operations);
    void appendClaim(std::vector<SqlValue> &values, const RecordOperation &operation) const;
    void writeCompletedRows();
    std::optional<IdempotencyRecord> find(const QByteArray &operationId);
    void releaseClaim(const QByteArray &operationId);
    void complete(const RecordOperation &operation, const OperationResult &result);
    ServerResponse replay(const RecordOperation &operation, const IdempotencyRecord &record);
    static QStringList differingFields(const RecordOperation &operation, const IdempotencyRecord &record);
    ServerResponse replayExpired(const RecordOperation &operation, const IdempotencyRecord &record);

    Transaction &m_transaction;
    RecordRepository m_records;
    const qint64 m_actorId;
    const Instant m_now;
    const Retention m_retention;
    const qint64 m_quotaBytes;
    const OperationCheck m_check;
    bool m_isBatch = false;
    QSet<QByteArray> m_unusedClaims; ///< the packed IDs that beginBatch() has claimed for execute()
    std::vector<SqlValue> m_completedRows;
};

} // namespace daybook::server
