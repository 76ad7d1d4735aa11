// What the window asks to be done with entries.

#include "app/application.h"

namespace daybook {

void Application::add(const EntryFields &fields)
{
    const auto id = m_sessions.session()->store().addEntry(fields);
    if (!id) {
        tell(id.error());
        return;
    }
    m_window.entryAdded(*id);
    showCategories();
}

void Application::edit(const EntryEdit &edit)
{
    const auto done = m_sessions.session()->store().editEntry(edit);
    if (!done) {
        tell(done);
        return;
    }
    m_window.entryEdited(edit.id);
    showCategories();
}

void Application::decide(const ConflictDecision &decision)
{
    const auto done = m_sessions.session()->store().decideConflict(decision);
    if (done) {
        m_window.conflictDecided(decision.id);
        showCategories();
        return;
    }
    tell(done);
    showDetails(); // another process may have changed them
}

void Application::remove(const QList<ClientEntryId> &ids)
{
    change(ids.size(), [ids](AccountStore &store) { return store.deleteEntries(ids); });
}

void Application::change(qsizetype entries, const BulkWork::Work &work)
{
    AccountStore &store = m_sessions.session()->store();
    if (entries <= BulkWork::manyEntries) {
        tell(work(store));
        return;
    }
    m_bulk.run(store, work);
    showFacts();
}

/// Once more means now: whatever the queue waits for, this is tried.
void Application::retry(const ClientEntryId &id)
{
    AccountSession *session = m_sessions.session();
    const auto entry = session->store().entry(id);
    const bool waits =
        entry && isUnsynced(entry->sync.state) && entry->sync.state != SyncState::NeedsAttention;
    if (!waits)
        tell(session->store().retryChange(id));
    if (session->service())
        session->service()->syncNow();
}

void Application::retryCause(const QString &errorCode)
{
    change(m_sessions.session()->facts().entries.needAttention,
           [errorCode](AccountStore &store) -> Result<void> {
               const auto retried = store.retryRefused(errorCode);
               return retried ? Result<void>() : Result<void>(retried.error());
           });
}

} // namespace daybook
