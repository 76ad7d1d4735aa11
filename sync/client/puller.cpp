#include "sync/client/puller.h"

#include "sync/client/network/requestbuilder.h"
#include "sync/core/logging.h"
#include "sync/protocol/changemessages.h"

#include <algorithm>

namespace daybook {

namespace {

using Kind = ClassifiedResponse::Kind;

/// The delay after a page was discarded because a push response or another process made it outdated.
constexpr Milliseconds stalePageRetryDelay = std::chrono::seconds(1);

QList<RemoteRecord> toRemoteRecords(const ChangePage &page)
{
    QList<RemoteRecord> records;
    records.reserve(static_cast<qsizetype>(page.changes.size()));
    for (const auto &[collection, record, deleted, error, changeNumber] : page.changes)
        records.append({collection,
                        record.id,
                        {record.serverId, record.version, record.fields, deleted},
                        error,
                        changeNumber});
    return records;
}

/// Returns true if \p response may mean only that an intermediary ended an idle connection. A gateway reports
/// that with the same statuses as an outage, but without Retry-After.
bool isDroppedLongPoll(const ClassifiedResponse &response, const TransportReply &reply)
{
    const Kind kind = response.kind;
    return kind == Kind::Unknown || kind == Kind::Unexpected || kind == Kind::ServerError ||
           (kind == Kind::Throttled && !hasProtocolHeader(reply) && !response.retryAfter);
}

} // namespace

Puller::Puller(SyncStore &store, Transport &transport, const Clock &clock,
               std::chrono::seconds longPollTimeout, RequestOutcome::Handler handler)
    : m_store(store),
      m_transport(transport),
      m_clock(clock),
      m_longPollTimeout(longPollTimeout),
      m_handler(std::move(handler)),
      m_caughtUpAt(clock.steady())
{
}

Result<void> Puller::fetch(const QString &accessToken)
{
    if (timeUntilDue() != Milliseconds(0))
        return {};
    TRY_ASSIGN(const auto position, m_store.pullPosition());
    m_isCatchingUp |= position.history.isRepairing;
    m_isLongPoll = !m_isCatchingUp && m_longPollTimeout.count() > 0;
    m_requestStartedAt = m_clock.steady();
    m_sentAt = m_clock.now();
    const auto timeout = m_isLongPoll ? m_longPollTimeout : std::chrono::seconds(0);
    m_call = m_transport.sendForAccount(withHistory(changesRequest(m_store.account(), m_store.schema(),
                                                                   position.cursor, timeout, accessToken),
                                                    position.history),
                                        [this, position, accessToken](const TransportReply &reply) {
                                            handleReply(position, accessToken, reply);
                                        });
    return {};
}

void Puller::restart()
{
    abort();
    m_isCatchingUp = true;
    m_dueAt = {};
}

bool Puller::isOverdue() const { return !m_caughtUpAt || m_clock.steady() - *m_caughtUpAt >= pollInterval; }

std::optional<Milliseconds> Puller::timeUntilDue() const
{
    if (m_call)
        return std::nullopt;
    return std::max(m_dueAt - m_clock.steady(), Milliseconds(0));
}

void Puller::handleReply(const PullPosition &position, const QString &accessToken,
                         const TransportReply &reply)
{
    const auto finishedCall = std::move(m_call); // Keep the call alive, because it owns the calling lambda.
    ClassifiedResponse response;
    const auto changed = processReply(position, reply, response);
    const RequestOutcome outcome{
        {response}, reply, m_isLongPoll ? m_clock.now() : m_sentAt, accessToken, changed};
    // A dropped long poll does not indicate an outage. Check with a regular request.
    if (m_isLongPoll && isDroppedLongPoll(response, reply)) {
        m_nextLongPollAt = m_requestStartedAt + m_longPollTimeout;
        restart();
        if (fetch(accessToken))
            return;
    }
    m_handler(outcome);
}

Result<ChangedRecords> Puller::processReply(const PullPosition &position, const TransportReply &reply,
                                            ClassifiedResponse &response)
{
    const std::optional<ChangePage> page = parseChangePage(m_store.schema(), reply);
    if (!page) {
        response = classifyFailure(reply, m_clock.now());
        const bool isRejected = response.kind == Kind::Rejected || response.kind == Kind::HistoryDiverged;
        return isRejected ? handleRejection(position, reply, response) : ChangedRecords();
    }
    response.kind = Kind::Acknowledged;
    const QList<RemoteRecord> records = toRemoteRecords(*page);
    const Checkpoint checkpoint = responseCheckpoint(reply);
    if (!m_isCatchingUp && records.isEmpty() && position.history.unverifiableBy(checkpoint).isEmpty()) {
        markCaughtUp(false);
        return ChangedRecords();
    }
    m_isCatchingUp = true;
    TRY_ASSIGN(const auto pulled,
               m_store.applyChanges(position, records, page->nextCursor, !page->hasMore, checkpoint));
    // Delay the retry of a discarded page only in long polling mode. Otherwise the caller is waiting for the
    // pull to complete.
    if (!pulled.isApplied && m_longPollTimeout.count() > 0)
        m_dueAt = m_clock.steady() + stalePageRetryDelay;
    m_receivedCount += records.size();
    if (pulled.isUpToDate)
        markCaughtUp(true);
    return pulled.changed;
}

/// Begins a repair if the server rejects a checkpoint or the cursor. Other rejections only postpone the next
/// pull.
Result<ChangedRecords> Puller::handleRejection(const PullPosition &position, const TransportReply &reply,
                                               const ClassifiedResponse &response)
{
    const QString &code = response.outcome.errorCode;
    const bool isCursorInvalid =
        !position.cursor.isEmpty() && (code == problemInfo(ProblemCode::CursorExpired).name ||
                                       code == problemInfo(ProblemCode::InvalidCursor).name);
    const QList<Checkpoint> lost = response.kind == Kind::HistoryDiverged
                                       ? lostCheckpoints(position.history, reply)
                                       : QList<Checkpoint>();
    if (!isCursorInvalid && lost.isEmpty()) {
        m_dueAt = m_clock.steady() + pollInterval;
        return ChangedRecords();
    }
    restart();
    TRY(m_store.beginRepair(position.history, lost));
    return ChangedRecords();
}

/// Schedules the next request. If a long poll ended early without changes, for example because the server is
/// shutting down, the next one starts only after the full timeout.
void Puller::markCaughtUp(bool hadChanges)
{
    m_isCatchingUp = false;
    m_receivedCount = 0;
    m_caughtUpAt = m_clock.steady();
    if (m_longPollTimeout.count() == 0)
        m_dueAt = *m_caughtUpAt + pollInterval;
    else
        m_dueAt =
            hadChanges ? std::max(*m_caughtUpAt, m_nextLongPollAt) : m_requestStartedAt + m_longPollTimeout;
}

} // namespace daybook
