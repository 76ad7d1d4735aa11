#pragma once

#include <QByteArray>
#include <QList>

#include <chrono>
#include <functional>
#include <memory>

namespace daybook::server {

/// Sends POST requests to servers that others have named: no redirects, no proxies, no private addresses
/// unless they are allowed, and an end in time for each. It is the only file that knows libcurl, which sees
/// every address before it connects, keeps connections and needs no thread for each of them.
/// **Thread:** one, but for wake().
class HttpClient
{
public:
    struct Options
    {
        bool allowPrivate = false; ///< addresses of this computer and its networks, and plain HTTP
        std::chrono::milliseconds timeout = std::chrono::seconds(15); ///< for a whole request
    };
    struct Request
    {
        QByteArray url;
        QList<std::pair<QByteArray, QByteArray>> headers;
        QByteArray body;
    };
    struct Response
    {
        int status = 0; ///< 0: there was none
        std::chrono::seconds retryAfter{};
        QByteArray errorText; ///< why there was none; never names the URL
    };
    using Callback = std::function<void(const Response &)>;

    explicit HttpClient(Options options);
    ~HttpClient();
    Q_DISABLE_COPY_MOVE(HttpClient)

    /// \p answered is called by work().
    void send(const Request &request, Callback callback);
    /// Sends and receives; returns when something has happened, after wake() or after \p atMost.
    void processEvents(std::chrono::milliseconds timeout);
    void wake();

private:
    struct Private;
    const std::unique_ptr<Private> d;
};

} // namespace daybook::server
