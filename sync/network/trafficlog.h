#pragma once

#include "sync/core/inspection/httpexchange.h"
#include "sync/network/transport.h"

#include <QMutex>
#include <QObject>

namespace daybook {

/// Keeps the most recent requests and responses in memory.
///
/// Tokens and passwords are redacted before they are stored. All functions are thread-safe.
class TrafficLog final : public QObject
{
    Q_OBJECT

public:
    // The oldest exchanges are dropped if one of these limits is exceeded.
    static constexpr qsizetype maxExchanges = 1000;
    static constexpr qsizetype maxBodyBytes = 8 * 1024 * 1024; ///< for all bodies together

    /// The sender of a request: the client, or a fault that sends a second copy. See HttpExchange::isCopy.
    enum class Origin { Client, Copy };

    /// Records one request for as long as it is in flight.
    class Recording
    {
    public:
        /// Adds \p request to \p log, which must outlive this object. See HttpExchange for \p faults.
        Recording(TrafficLog &log, const TransportRequest &request, const QList<Fault> &faults,
                  Origin origin);
        /// Marks the request as aborted unless finish() was called.
        ~Recording();
        Q_DISABLE_COPY_MOVE(Recording)

        /// Records that the client has received \p delivered. \p response is the same reply, unless a fault
        /// has withheld the server's response.
        void finish(const TransportReply &response, const TransportReply &delivered);

    private:
        TrafficLog &m_log;
        HttpExchange m_exchange;
        QByteArray m_accessToken;
        Milliseconds m_startedAt; ///< a steady time
    };

    /// \p clock must be thread-safe and must outlive the log.
    explicit TrafficLog(const Clock &clock) : m_clock(clock) {}

    QList<HttpExchange> exchanges() const; ///< oldest first
    /// Removes all exchanges. The responses to requests that are in flight are not recorded.
    void clear();

Q_SIGNALS:
    void changed(); ///< Emitted in the thread that made the change.

private:
    void store(HttpExchange &exchange);

    const Clock &m_clock;
    mutable QMutex m_mutex; ///< protects the members below
    QList<HttpExchange> m_exchanges;
    qsizetype m_bodyBytes = 0;
    qint64 m_lastNumber = 0;
};

} // namespace daybook
