#pragma once

#include "sync/server/common/request.h"

#include <atomic>

namespace daybook {

/// One reply that several may give: only the first gets through. **Thread:** any.
class Answer
{
public:
    explicit Answer(ReplyHandler done) : m_done(std::move(done)) {}

    bool isGiven() const { return m_given.test(); }
    void give(ServerReply reply)
    {
        if (!m_given.test_and_set())
            std::exchange(m_done, {})(std::move(reply));
    }

private:
    std::atomic_flag m_given;
    ReplyHandler m_done;
};

} // namespace daybook
