#pragma once

#include "app/controllers/controllercontext.h"

namespace daybook {

/// Runs reconcileLateChanges() in the background after the records of one account have changed. Lives on the
/// GUI thread.
class LateChangeController final : public QObject
{
    Q_OBJECT

public:
    explicit LateChangeController(const ControllerContext &context);

private:
    void reconcile();

    const ControllerContext &m_context;
    RefreshScheduler m_scheduler;
    bool m_isRunning = false;
};

} // namespace daybook
