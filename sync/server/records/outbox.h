#pragma once

#include "sync/server/records/entryrepository.h"

namespace daybook::server {

/// A change of an entry that one receiver has not taken yet.
struct OutboxEvent
{
    enum class State { Pending, InFlight, Delivered, Failed };

    qint64 number = 0; ///< later events have higher ones
    qint64 actorId = 0;
    QString entryId;
    QByteArray operationId;
    QByteArray id; ///< the same for every receiver and at every attempt, as are the bytes of the payload
    QByteArray payload;
    int failures = 0;
    Instant dueAt{}; ///< of one that has failed: when it is tried again
    State state = State::Pending;
};

/// What is due for one receiver. Whoever has leased it is the only one who sends to this receiver.
struct DeliveryBatch
{
    qint64 webhookId = 0;
    QString url;
    QString secret;
    bool isActive = true;              ///< false: the receiver has gone, its events are forgotten
    qint64 lease = 0;                  ///< when it was read; leasing and settling each raise it by one
    int failures = 0;                  ///< since it last took something
    std::vector<OutboxEvent> events{}; ///< those of one entry in their order
};

struct OutboxStats
{
    qint64 depth = 0;
    Instant oldestAt; ///< means nothing where depth is 0
};

/// The events that are to leave the database: a change and its events are committed together, and an event
/// is forgotten once its receiver has taken it. Those of one entry go out one after the other.
class Outbox
{
public:
    explicit Outbox(Transaction &transaction) : m_transaction(transaction) {}

    /// An event of \p entry as it is now, for each receiver that wants it.
    void add(qint64 actorId, const QString &accountId, const StoredEntry &entry);

    /// Reads, leases nothing.
    std::vector<DeliveryBatch> findDue(Instant now) const;
    /// False: somebody was faster, or has sent since what findDue() read.
    bool lease(const DeliveryBatch &batch, Instant until);
    /// Writes what became of its events; from \p freeAt on anybody may lease it again. Where somebody has
    /// done so already, nothing is written.
    void commitResults(const DeliveryBatch &batch, int failures, Instant freeAt);

    OutboxStats stats() const;

private:
    Transaction &m_transaction;
};

} // namespace daybook::server
