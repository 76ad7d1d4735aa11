#include "sync/client/pusher.h"

#include "sync/client/network/requestbuilder.h"
#include "sync/testhooks/failpoint.h"

#include <algorithm>

namespace daybook {

namespace {

/// Returns \p verdict as Unexpected if it is a gateway's 5xx response without Retry-After. The content of the
/// request may have caused such a response, so it must not block the account.
Verdict withoutGatewayBlock(Verdict verdict)
{
    if (verdict.kind == Verdict::Kind::AccountBlocked && !verdict.retryAfter &&
        verdict.end.httpStatus >= 500 && verdict.end.errorCode == clientcode::unexpectedReply)
        verdict.kind = Verdict::Kind::Unexpected;
    return verdict;
}

} // namespace

// One attempt is at most two exchanges, the operation and its receipt; its lease outlives both.
static_assert(leaseLength > 2 * exchangeDeadline);

Push::Push(SyncJournal &journal, Transport &transport, const SyncPass &pass, const Clock &clock,
           Random &random, Handler handler)
    : m_journal(journal),
      m_transport(transport),
      m_pass(pass),
      m_clock(clock),
      m_random(random),
      m_handler(std::move(handler)),
      m_dispatcher(transport)
{
}

PushStart Push::start(const QString &accessToken, AttemptTrigger trigger)
{
    m_trigger = trigger;
    PushStart started;
    bool asksForMany = isLong();
    for (int lanes = freeLanes(); lanes > 0;) {
        const auto leased =
            asksForMany ? m_journal.leaseBatch(m_batchSize, m_trigger) : m_journal.lease(lanes, m_trigger);
        if (!leased) {
            started.error = leased.error();
            break;
        }
        started.changed += leased->changed;
        started.hasLeased |= !leased->leases.isEmpty();
        const bool isAll = leased->leases.size() <= lanes;
        lanes -= sendOver(lanes, leased->leases, accessToken);
        if (isAll && !std::exchange(asksForMany, false))
            break;
    }
    return started;
}

/// Few operations go side by side, each in a request of its own; what would have to wait for them goes
/// together. How many lanes that takes.
int Push::sendOver(int lanes, const QList<Lease> &leases, const QString &accessToken)
{
    if (leases.size() > lanes) {
        send(leases, accessToken);
        return 1;
    }
    for (const Lease &lease : leases)
        send({lease}, accessToken);
    return static_cast<int>(leases.size());
}

void Push::send(const QList<Lease> &leases, const QString &accessToken)
{
    QList<OperationId> operations;
    for (const Lease &lease : leases)
        operations.append(lease.operation.id);
    m_dispatcher.send(operations, requestFor(m_journal.account(), leases, accessToken),
                      [this, flight = Flight{leases, accessToken, m_clock.now()}](
                          const TransportReply &reply) { answered(flight, reply); });
}

void Push::answered(const Flight &flight, const TransportReply &reply)
{
    crashPoint(CrashPoint::ReplyReceived);
    const QList<Verdict> verdicts = classify(flight.leases, reply, m_clock.now());
    if (verdicts.first().kind != Verdict::Kind::AskReceipt)
        return settle(flight, verdicts, reply);
    const OperationId &operation = flight.leases.first().operation.id;
    m_dispatcher.send({operation}, receiptRequest(m_journal.account(), operation, flight.accessToken),
                      [this, asking = Flight{flight.leases, flight.accessToken, m_clock.now()}](
                          const TransportReply &answer) { receiptRead(asking, answer); });
}

void Push::receiptRead(const Flight &flight, const TransportReply &reply)
{
    Verdict verdict = classifyReceipt(flight.leases.first().operation, reply, m_clock.now());
    // The operation was executed; that its receipt is gone is no verdict on it.
    if (verdict.kind == Verdict::Kind::Refused)
        verdict.kind = Verdict::Kind::ServerError;
    settle(flight, {verdict}, reply);
}

/// A long queue that the server takes as it comes.
bool Push::isFlowing(const QList<Verdict> &verdicts) const
{
    return isLong() && verdicts.size() > 1 &&
           std::all_of(verdicts.begin(), verdicts.end(),
                       [](const Verdict &verdict) { return verdict.kind == Verdict::Kind::Confirmed; });
}

/// Where writing fails nothing is lost: the rows stay `sending`, their leases end, and the server replays.
/// While the queue flows, what goes next is leased in the same transaction: half as often waits the disk.
void Push::settle(const Flight &flight, const QList<Verdict> &verdicts, const TransportReply &reply)
{
    QList<EndedAttempt> attempts;
    for (qsizetype i = 0; i < verdicts.size(); ++i)
        attempts.append({flight.leases[i], withoutGatewayBlock(verdicts[i])});
    QList<Lease> next;
    const auto changed = m_journal.together([&]() -> Result<ChangedEntries> {
        const auto ended = record(attempts, m_pass.waits().probeStep, m_journal, m_random);
        if (!ended || !isFlowing(verdicts))
            return ended;
        const auto leased = m_journal.leaseBatch(m_batchSize, m_trigger);
        if (!leased)
            return leased.error();
        next = leased->leases;
        return *ended + leased->changed;
    });
    if (changed) {
        sendOver(freeLanes(), next, flight.accessToken);
        fitBatches(verdicts, reply);
    } else {
        attempts.clear();
    }
    m_handler({attempts, reply, flight.sentAt, flight.accessToken, changed});
}

/// Only a request of its own judges an operation, so a batch that was refused as such is halved; so is one
/// that may have taken a slow line longer than a request has. More go again once as many have got through.
void Push::fitBatches(const QList<Verdict> &verdicts, const TransportReply &reply)
{
    const int size = static_cast<int>(verdicts.size());
    const bool isTooSlow = reply.status == 408 || reply.end == TransportReply::End::NoReply;
    if (verdicts.first().kind == Verdict::Kind::NotJudged || (isTooSlow && size > 1))
        m_batchSize = std::clamp(size / 2, 1, m_batchSize);
    else if (reply.status / 100 == 2 && size >= m_batchSize)
        m_batchSize = std::min(2 * m_batchSize, operationsPerRequest);
}

} // namespace daybook
