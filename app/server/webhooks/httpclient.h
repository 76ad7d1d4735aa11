#pragma once

#include <QByteArray>
#include <QList>

#include <chrono>
#include <functional>
#include <memory>

namespace daybook::server {

/// Sends POST requests to untrusted URLs with libcurl.
///
/// Redirects and proxies are disabled, private addresses are blocked by default, and every request has a
/// timeout. libcurl is used because it exposes each resolved address before connecting, and reuses
/// connections without a thread for each.
///
/// Only wake() is thread-safe.
class HttpClient
{
public:
    /// The settings that apply to all requests.
    struct Options
    {
        bool allowPrivate = false; ///< allows plain HTTP and loopback or private addresses
        std::chrono::milliseconds timeout = std::chrono::seconds(15); ///< for a whole request
    };
    /// A POST request.
    struct Request
    {
        QByteArray url;
        QList<std::pair<QByteArray, QByteArray>> headers;
        QByteArray body;
    };
    /// The result of a request. The response body is discarded.
    struct Response
    {
        int status = 0; ///< 0 if no response was received
        std::chrono::seconds retryAfter{};
        QByteArray errorText; ///< set if status is 0; never contains the URL
    };
    using Callback = std::function<void(const Response &)>;

    explicit HttpClient(Options options);
    ~HttpClient();
    Q_DISABLE_COPY_MOVE(HttpClient)

    /// Starts a request. processEvents() calls \p callback when it finishes.
    void send(const Request &request, Callback callback);
    /// Performs pending I/O. Returns on activity, after wake() or after \p timeout.
    void processEvents(std::chrono::milliseconds timeout);
    /// Makes processEvents() return early.
    void wake();

private:
    struct Private;
    const std::unique_ptr<Private> d;
};

} // namespace daybook::server
