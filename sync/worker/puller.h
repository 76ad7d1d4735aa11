#pragma once

#include "sync/storage/syncstore.h"
#include "sync/worker/adaptivelimit.h"
#include "sync/worker/ownchanges.h"
#include "sync/worker/requestoutcome.h"

namespace daybook {

/// Reads the server's change feed and applies it to the store.
///
/// After reading all pages, it long polls for further changes, or polls every pollInterval if long polling is
/// disabled. SyncWorker decides when fetch() may be called.
///
/// Use it only in the thread of the transport. The destructor aborts the request in flight without calling
/// the handler.
class Puller
{
public:
    static constexpr Milliseconds pollInterval = std::chrono::minutes(5);

    /// Constructs a puller that calls \p handler after each request. A zero \p longPollTimeout disables long
    /// polling. If \p mayPrefetch returns true, the puller requests the next page before it stores a page.
    Puller(SyncStore &store, Transport &transport, const Clock &clock, std::chrono::seconds longPollTimeout,
           RequestOutcome::Handler handler, std::function<bool()> mayPrefetch);
    Q_DISABLE_COPY_MOVE(Puller)

    /// Requests the next page if a pull is due and no request is in flight. Fails if the position cannot be
    /// read.
    Result<void> fetch(const QString &accessToken);
    /// Notes the changes that the \p push has made, so that the next pull can skip them.
    void addOwnChanges(const RequestOutcome &push);
    void abort() { m_call.reset(); }
    /// Aborts the request in flight and makes a pull without long polling due immediately.
    void restart();
    /// Makes a pull due immediately, even while operations are being sent. Call this if the server is known
    /// to have changes.
    void scheduleNow()
    {
        m_caughtUpAt.reset();
        m_dueAt = {};
    }

    /// Returns true if the pull has been deferred for so long that it must run even while operations are
    /// being sent.
    bool isOverdue() const;
    /// Returns true if the last page of the change feed has been stored since restart().
    bool isComplete() const { return !m_isCatchingUp; }
    /// Returns the time until the next pull is due, or no value while a request is in flight.
    std::optional<Milliseconds> timeUntilDue() const;
    /// Returns true if a request other than a long poll is in flight.
    bool isFetching() const { return m_call != nullptr && !m_isLongPoll; }
    /// Returns the number of records received while catching up, or 0 if the puller has caught up.
    qint64 receivedCount() const { return m_isCatchingUp ? m_receivedCount : 0; }

private:
    struct Request
    {
        PullPosition position;
        QString accessToken;
        ChangeRange skipped;
        bool isLongPoll = false;
        Instant sentAt;
        Milliseconds startedAt{}; ///< steady time
    };

    void send(const PullPosition &position, const QString &accessToken);
    void handleReply(const Request &request, const TransportReply &reply);
    Result<ChangedRecords> processReply(const Request &request, const TransportReply &reply,
                                        ClassifiedResponse &response);
    Result<void> prefetch(const Request &request, const ChangePage &page);
    Result<ChangedRecords> handleRejection(const PullPosition &position, const TransportReply &reply,
                                           const ClassifiedResponse &response);
    void markCaughtUp(const Request &request, bool hadChanges);

    SyncStore &m_store;
    Transport &m_transport;
    const Clock &m_clock;
    const std::chrono::seconds m_longPollTimeout;
    RequestOutcome::Handler m_handler;
    std::function<bool()> m_mayPrefetch;

    OwnChanges m_ownChanges;
    AdaptiveLimit m_pageSize{maximumPageChanges};
    std::unique_ptr<TransportCall> m_call;
    bool m_isLongPoll = false;       ///< applies to the latest request
    bool m_isCatchingUp = true;      ///< the server may have more pages
    bool m_isConnectionFast = false; ///< judging by the latest page
    qint64 m_receivedCount = 0;
    // The following times are steady times.
    Milliseconds m_dueAt{};
    Milliseconds m_nextLongPollAt{};          ///< prevents a busy loop if a proxy drops every long poll
    std::optional<Milliseconds> m_caughtUpAt; ///< empty after scheduleNow()
};

} // namespace daybook
