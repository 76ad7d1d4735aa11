#pragma once

#include <DaybookSync/Fault>

#include <QUrl>

namespace daybook {

/// The headers and the body of an HTTP request or response.
struct HttpMessage
{
    QList<std::pair<QByteArray, QByteArray>> headers;
    QByteArray body;
};

/// A request and its response, as recorded by TrafficLog. It contains no tokens or passwords.
struct HttpExchange
{
    qint64 number = 0; ///< increases by one with each request
    /// For a finished pull, `records` has the ids that occur in the response.
    RequestPurpose purpose;
    QList<Fault> faults; ///< the Fault::effect() of each injected fault
    /// True if a fault has sent this request in addition to the client's request. The client does not receive
    /// the response.
    bool isCopy = false;
    Instant startedAt;
    std::optional<Milliseconds> duration; ///< empty while the request is in flight

    QByteArray method;
    QUrl url;
    HttpMessage request;

    int status = 0; ///< 0 if there was no response
    HttpMessage response;
    /// Explains why the client received no complete response. If a fault has withheld the response, `status`
    /// and `response` are set nevertheless.
    QString error;
    bool isAborted = false;      ///< the client stopped waiting for the response
    qsizetype replayedCount = 0; ///< the operations for which the server returned a stored response
};

} // namespace daybook
