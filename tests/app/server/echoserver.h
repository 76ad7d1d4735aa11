#pragma once

#include "app/server/http/httpserver.h"

#include <QUrl>

#include <atomic>
#include <mutex>
#include <thread>

namespace daybook::server {

/// An HttpServer that records each request and responds from another thread, by default with the request
/// target.
class EchoServer
{
public:
    explicit EchoServer(const HttpLimits &limits = {}) : EchoServer(HttpOptions{.limits = limits}) {}
    explicit EchoServer(const HttpOptions &options)
    {
        auto result = HttpServer::listen(options, [this](ServerRequest request, ResponseCallback respond) {
            handle(std::move(request), std::move(respond));
        });
        if (!result)
            qFatal("%s", qUtf8Printable(result.error().detail));
        m_http = std::move(*result);
    }
    ~EchoServer()
    {
        release();
        const std::lock_guard lock(m_mutex);
        m_responseThread = {};
    }

    HttpServer &httpServer() { return *m_http; }
    QUrl url() const { return QUrl(m_http->url()); }
    void destroyServer() { m_http.reset(); }

    /// Returns `method target body` for each request.
    QList<QByteArray> receivedRequests() const
    {
        const std::lock_guard lock(m_mutex);
        return m_receivedRequests;
    }
    ServerRequest lastRequest() const
    {
        const std::lock_guard lock(m_mutex);
        return m_lastRequest;
    }
    int maxConcurrentRequests() const { return m_maxConcurrentRequests; }

    void setResponse(ServerResponse response)
    {
        const std::lock_guard lock(m_mutex);
        m_response = std::move(response);
    }
    /// Delays responses until release() is called.
    void hold() { m_holding = true; }
    void release()
    {
        QList<std::function<void()>> held;
        {
            const std::lock_guard lock(m_mutex);
            m_holding = false;
            held.swap(m_held);
        }
        for (const auto &sendResponse : held)
            sendResponse();
    }

private:
    void handle(ServerRequest request, ResponseCallback respond)
    {
        const std::lock_guard lock(m_mutex);
        m_maxConcurrentRequests = std::max(m_maxConcurrentRequests.load(), ++m_concurrentRequests);
        m_receivedRequests.append((request.method + ' ' + request.target + ' ' + request.body).trimmed());
        m_lastRequest = request;
        m_retainedCallbacks.append(respond);
        ServerResponse response = m_response;
        if (response.body.isNull() && response.status == 200)
            response.body = request.target;
        const auto sendResponse = [this, response, respond = std::move(respond)] {
            --m_concurrentRequests;
            respond(response);
        };
        if (m_holding)
            m_held.append(sendResponse);
        else
            m_responseThread = std::jthread(sendResponse); // Joins the thread of the previous reply.
    }

    mutable std::mutex m_mutex;
    QList<QByteArray> m_receivedRequests;
    QList<std::function<void()>> m_held;
    ServerRequest m_lastRequest;
    QList<ResponseCallback>
        m_retainedCallbacks; // Connections must close even if a handler keeps its callback.
    ServerResponse m_response;
    std::atomic<bool> m_holding = false;
    std::atomic<int> m_concurrentRequests = 0;
    std::atomic<int> m_maxConcurrentRequests = 0;
    std::jthread m_responseThread; // ThreadSanitizer cannot follow QThreadPool.
    std::unique_ptr<HttpServer> m_http;
};

} // namespace daybook::server
