#pragma once

#include "app/server/common/request.h"

#include <atomic>

namespace daybook::server {

/// Forwards only the first of several competing responses to a callback. Thread-safe.
class OnceResponder
{
public:
    explicit OnceResponder(ResponseCallback callback) : m_callback(std::move(callback)) {}

    bool hasResponded() const { return m_responded.test(); }
    void respond(ServerResponse response)
    {
        if (!m_responded.test_and_set())
            std::exchange(m_callback, {})(std::move(response));
    }

private:
    std::atomic_flag m_responded;
    ResponseCallback m_callback;
};

} // namespace daybook::server
