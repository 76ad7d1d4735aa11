#pragma once

#include "app/server/records/recordrepository.h"

namespace daybook::server {

/// A change event that has not been delivered to a webhook yet.
struct OutboxEvent
{
    enum class State { Pending, InFlight, Delivered, Failed };

    qint64 number = 0; ///< orders the undelivered events of an account; can be reused after delivery
    qint64 actorId = 0;
    QString recordId;
    QByteArray operationId;
    QByteArray id; ///< identical for every webhook and attempt, like the payload
    QByteArray payload;
    int failures = 0;
    Instant dueAt{}; ///< time of the next attempt after a failure
    State state = State::Pending;
};

/// The due events of one webhook. Only the holder of the lease sends to that webhook.
struct DeliveryBatch
{
    qint64 webhookId = 0;
    QString url;
    QString secret;
    bool isActive = true;              ///< false if the webhook is gone or removed; its events are discarded
    qint64 leaseToken = 0;             ///< fencing token; lease() and commitResults() each increment it
    int failures = 0;                  ///< consecutive failed batches
    std::vector<OutboxEvent> events{}; ///< in order for each record
};

/// The number of undelivered events and the creation time of the oldest.
struct OutboxStats
{
    qint64 depth = 0;
    Instant oldestAt; ///< undefined if depth is 0
};

/// The transactional outbox for webhook events.
///
/// Events are committed together with the change that causes them and deleted after delivery. The events of
/// one record are delivered in order.
class Outbox
{
public:
    explicit Outbox(Transaction &transaction) : m_transaction(transaction) {}

    Subscribers subscribers(qint64 actorId) const;
    /// Queues an event with the state of \p record for each of the \p subscribers of the account.
    /// The caller must have locked the account.
    void add(qint64 actorId, const Subscribers &subscribers, const StoredRecord &record);

    /// Returns the batches that are due at \p now, without leasing them. With \p actorId, returns only the
    /// events of that account, and reads only its shard.
    std::vector<DeliveryBatch> findDue(Instant now, std::optional<qint64> actorId = {}) const;
    /// Leases \p batch until \p until. Returns false if another dispatcher has leased the webhook since
    /// findDue().
    bool lease(const DeliveryBatch &batch, Instant until);
    /// Stores the delivery results of \p batch and makes the webhook available again at \p availableAt. Does
    /// nothing if another dispatcher has taken over the lease.
    void commitResults(const DeliveryBatch &batch, int failures, Instant availableAt);

    OutboxStats stats() const;

private:
    Transaction &m_transaction;
};

} // namespace daybook::server
