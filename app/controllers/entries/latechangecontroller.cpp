#include "app/controllers/entries/latechangecontroller.h"

#include "models/store/latechanges.h"

namespace daybook {

LateChangeController::LateChangeController(const ControllerContext &context)
    : m_context(context),
      m_scheduler({.delay = Milliseconds(500), .cooldownFactor = 9})
{
    if (context.session.account().isLocalOnly())
        return;
    connect(&m_scheduler, &RefreshScheduler::due, this, &LateChangeController::reconcile);
    connect(&context.database, &Database::reloaded, &m_scheduler, &RefreshScheduler::schedule);
    connect(&context.session, &AccountSession::recordsChanged, &m_scheduler, &RefreshScheduler::schedule);
    m_scheduler.schedule();
}

void LateChangeController::reconcile()
{
    if (m_isRunning || m_context.edits.isBusy())
        return m_scheduler.schedule();
    m_isRunning = true;
    m_scheduler.run(
        [database = m_context.store.handle()](const Progress &progress) {
            return reconcileLateChanges(database, progress);
        },
        [this](const Result<LateChanges> &changes) {
            m_isRunning = false;
            if (!changes || changes->isEmpty()) // After a failure, the next change starts another attempt.
                return;
            m_context.database.internals().reloadRecords();
            if (changes->restored > 0)
                m_context.message.showSuccess(
                    tr("The undone import keeps %Ln entry(s) that another device has entered too.", nullptr,
                       static_cast<int>(changes->restored)));
        });
}

} // namespace daybook
