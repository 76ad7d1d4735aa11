#include "sync/worker/puller.h"

#include "sync/internal/logging.h"
#include "sync/internal/protocol/changemessages.h"
#include "sync/network/requestbuilder.h"

#include <algorithm>

namespace daybook {

namespace {

using Kind = ClassifiedResponse::Kind;

/// The delay after a page was discarded because a push response or another process made it outdated.
constexpr Milliseconds stalePageRetryDelay = std::chrono::seconds(1);

/// If a full page arrives in this time, compressing it takes longer than transferring it.
constexpr Milliseconds fastPageDuration{25};

QList<RemoteRecord> toRemoteRecords(const ChangePage &page)
{
    QList<RemoteRecord> records;
    records.reserve(static_cast<qsizetype>(page.changes.size()));
    for (const RemoteChange &change : page.changes) {
        const ServerState state{change.record.version, change.record.fields, change.deleted};
        records.append({change.collection, change.record.id, state, change.error, change.changeNumber});
    }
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
               std::chrono::seconds longPollTimeout, RequestOutcome::Handler handler,
               std::function<bool()> mayPrefetch)
    : m_store(store),
      m_transport(transport),
      m_clock(clock),
      m_longPollTimeout(longPollTimeout),
      m_handler(std::move(handler)),
      m_mayPrefetch(std::move(mayPrefetch)),
      m_caughtUpAt(clock.steady())
{
}

Result<void> Puller::fetch(const QString &accessToken)
{
    if (timeUntilDue() != Milliseconds(0))
        return {};
    TRY_ASSIGN(const auto position, m_store.pullPosition());
    send(position, accessToken);
    return {};
}

void Puller::send(const PullPosition &position, const QString &accessToken)
{
    m_isCatchingUp |= position.history.isRepairing;
    m_isLongPoll = !m_isCatchingUp && m_longPollTimeout.count() > 0;
    const Request request{position,     accessToken,   m_ownChanges.skippableRange(position),
                          m_isLongPoll, m_clock.now(), m_clock.steady()};
    const auto timeout = m_isLongPoll ? m_longPollTimeout : std::chrono::seconds(0);
    TransportRequest message = changesRequest(m_store.account(), m_store.schema(), position.cursor, timeout,
                                              accessToken, m_pageSize.value(), request.skipped);
    message.acceptsCompression = !m_isConnectionFast;
    m_call = m_transport.sendForAccount(
        withHistory(message, position.history),
        [this, request](const TransportReply &reply) { handleReply(request, reply); });
}

void Puller::addOwnChanges(const RequestOutcome &push)
{
    for (const ClassifiedResponse &response : push.responses)
        if (response.changeNumber > 0)
            m_ownChanges.add(push.history, response.changeNumber);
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

void Puller::handleReply(const Request &request, const TransportReply &reply)
{
    const auto finishedCall = std::move(m_call); // Keep the call alive, because it owns the calling lambda.
    ClassifiedResponse response;
    const auto changed = processReply(request, reply, response);
    if (!changed)
        abort(); // A prefetched page would follow a page that was not stored.
    const RequestOutcome outcome{
        {response}, reply, request.isLongPoll ? m_clock.now() : request.sentAt, request.accessToken, changed};
    // A dropped long poll does not indicate an outage. Check with a regular request.
    if (request.isLongPoll && isDroppedLongPoll(response, reply)) {
        m_nextLongPollAt = request.startedAt + m_longPollTimeout;
        restart();
        if (fetch(request.accessToken))
            return;
    }
    m_handler(outcome);
}

Result<ChangedRecords> Puller::processReply(const Request &request, const TransportReply &reply,
                                            ClassifiedResponse &response)
{
    const PullPosition &position = request.position;
    const Milliseconds elapsed = m_clock.steady() - request.startedAt;
    const std::optional<ChangePage> page = parseChangePage(m_store.schema(), reply, position.cursor);
    if (!page) {
        m_isConnectionFast = false;
        if (reply.mayHaveTimedOut() && !request.isLongPoll)
            m_pageSize.recordFailure(m_pageSize.value());
        response = classifyFeedFailure(m_store.schema(), reply, position.cursor, m_clock.now());
        const bool isRejected = response.kind == Kind::Rejected || response.kind == Kind::HistoryDiverged;
        return isRejected ? handleRejection(position, reply, response) : ChangedRecords();
    }
    response.kind = Kind::Acknowledged;
    // The other changes of the page are applied, so a malformed change is only reported.
    if (const auto malformed = std::ranges::find_if(page->changes, &RemoteChange::isMalformed);
        malformed != page->changes.end()) {
        response.outcome.errorCode = clientcode::unexpectedReply;
        response.outcome.errorDetail = malformed->error;
    }
    const QList<RemoteRecord> records = toRemoteRecords(*page);
    if (!request.isLongPoll)
        m_pageSize.recordSuccess(records.size(), elapsed);
    m_isConnectionFast = records.size() == maximumPageChanges && elapsed < fastPageDuration;
    const Checkpoint checkpoint = responseCheckpoint(reply);
    // The cursor of an empty page is stored only if it has moved past the skipped changes.
    if (!m_isCatchingUp && records.isEmpty() && request.skipped.size() == 0 &&
        position.history.unverifiableBy(checkpoint).isEmpty()) {
        markCaughtUp(request, false);
        return ChangedRecords();
    }
    m_isCatchingUp = true;
    TRY(prefetch(request, *page));
    TRY_ASSIGN(const auto pulled,
               m_store.applyChanges(position, records, page->nextCursor, !page->hasMore, checkpoint));
    if (!pulled.isApplied)
        abort();
    // Delay the retry of a discarded page only in long polling mode. Otherwise the caller is waiting for the
    // pull to complete.
    if (!pulled.isApplied && m_longPollTimeout.count() > 0)
        m_dueAt = m_clock.steady() + stalePageRetryDelay;
    m_receivedCount += records.size();
    // A long poll that only repeats changes without moving the cursor must not start a busy loop.
    if (pulled.isUpToDate)
        markCaughtUp(request, !request.isLongPoll || page->nextCursor != position.cursor);
    return pulled.changed;
}

/// Requests the page after \p page, so that the server and the network work while \p page is stored. A repair
/// reads its pages one at a time, because storing a page can reset the cursor.
Result<void> Puller::prefetch(const Request &request, const ChangePage &page)
{
    if (!page.hasMore || !m_mayPrefetch())
        return {};
    TRY_ASSIGN(PullPosition next, m_store.pullPosition());
    next.cursor = page.nextCursor;
    if (!next.history.isRepairing)
        send(next, request.accessToken);
    return {};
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
/// shutting down or ignores `wait`, the next one starts only after the full timeout.
void Puller::markCaughtUp(const Request &request, bool hadChanges)
{
    m_ownChanges.clear();
    m_isCatchingUp = false;
    m_receivedCount = 0;
    m_caughtUpAt = m_clock.steady();
    if (m_longPollTimeout.count() == 0)
        m_dueAt = *m_caughtUpAt + pollInterval;
    else
        m_dueAt =
            hadChanges ? std::max(*m_caughtUpAt, m_nextLongPollAt) : request.startedAt + m_longPollTimeout;
}

} // namespace daybook
