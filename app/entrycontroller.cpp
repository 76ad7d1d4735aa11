// What the window asks to be done with entries.

#include "app/application.h"

namespace daybook {

void Application::add(const EntryFields &fields)
{
    const auto id = m_sessions.session()->store().addEntry(fields);
    if (!id) {
        showErrorIfFailed(id.error());
        return;
    }
    m_window.entryAdded(*id);
    updateCategories();
}

void Application::edit(const EntryEdit &edit)
{
    const auto done = m_sessions.session()->store().editEntry(edit);
    if (!done) {
        showErrorIfFailed(done);
        return;
    }
    m_window.entryEdited(edit.id);
    updateCategories();
}

void Application::decide(const ConflictResolution &decision)
{
    const auto done = m_sessions.session()->store().resolveConflict(decision);
    if (done) {
        m_window.conflictResolved(decision.id);
        updateCategories();
        return;
    }
    showErrorIfFailed(done);
    updateDetails(); // another process may have changed them
}

void Application::remove(const QList<ClientEntryId> &ids)
{
    change(ids.size(), [ids](EntryStore &store) { return store.deleteEntries(ids); });
}

void Application::change(qsizetype entries, const BulkEditJob::Work &work)
{
    EntryStore &store = m_sessions.session()->store();
    if (entries <= BulkEditJob::maxSynchronousEntries) {
        showErrorIfFailed(work(store));
        return;
    }
    m_bulkEdit.run(store, work);
    updateViewState();
}

/// Once more means now: whatever the queue waits for, this is tried.
void Application::retry(const ClientEntryId &id)
{
    AccountSession *session = m_sessions.session();
    const auto entry = session->store().entry(id);
    const bool waits =
        entry && isUnsynced(entry->sync.state) && entry->sync.state != SyncState::NeedsAttention;
    if (!waits)
        showErrorIfFailed(session->store().retryChange(id));
    if (session->service())
        session->service()->syncNow();
}

void Application::retryCause(const QString &errorCode)
{
    change(m_sessions.session()->viewState().entryCounts.needAttention,
           [errorCode](EntryStore &store) -> Result<void> {
               const auto retried = store.retryRejected(errorCode);
               return retried ? Result<void>() : Result<void>(retried.error());
           });
}

} // namespace daybook
