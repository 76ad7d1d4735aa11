#pragma once

#include "sync/network/abstracttimer.h"

#include <QTimer>

namespace daybook {

/// An AbstractTimer that uses QTimer.
class DAYBOOKSYNC_EXPORT EventLoopTimer final : public AbstractTimer
{
public:
    EventLoopTimer();

    void setCallback(std::function<void()> handler) override;
    void start(Milliseconds delay) override;
    void stop() override;

private:
    QTimer m_timer;
    std::function<void()> m_handler;
};

} // namespace daybook
