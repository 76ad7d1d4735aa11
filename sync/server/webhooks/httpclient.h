#pragma once

#include <QByteArray>
#include <QList>

#include <chrono>
#include <functional>
#include <memory>

namespace daybook {

/// Sends POST requests to servers that others have named: no redirects, no proxies, no private addresses
/// unless they are allowed, and an end in time for each. It is the only file that knows libcurl, which sees
/// every address before it connects, keeps connections and needs no thread for each of them.
/// **Thread:** one, but for wake().
class Poster
{
public:
    struct Options
    {
        bool allowPrivate = false; ///< addresses of this computer and its networks, and plain HTTP
        std::chrono::milliseconds patience = std::chrono::seconds(15); ///< for a whole request
    };
    struct Post
    {
        QByteArray url;
        QList<std::pair<QByteArray, QByteArray>> headers;
        QByteArray body;
    };
    struct Answer
    {
        int status = 0; ///< 0: there was none
        std::chrono::seconds retryAfter{};
        QByteArray failure; ///< why there was none; never names the URL
    };
    using Answered = std::function<void(const Answer &)>;

    explicit Poster(Options options);
    ~Poster();
    Q_DISABLE_COPY_MOVE(Poster)

    /// \p answered is called by work().
    void post(const Post &post, Answered answered);
    /// Sends and receives; returns when something has happened, after wake() or after \p atMost.
    void work(std::chrono::milliseconds atMost);
    void wake();

private:
    struct Private;
    const std::unique_ptr<Private> d;
};

} // namespace daybook
