#pragma once

#include "sync/store/accounttransfer.h"
#include "tests/simulation/device.h"
#include "tests/simulation/expectedstate.h"
#include "tests/simulation/trace.h"
#include "tests/simulation/weightedchoice.h"

namespace daybook {

/// Simulates and verifies the actions around signing in and out.
///
/// Users add entries without an account and later move them into an account. They also export unsynced
/// changes and then discard them.
class AccountLifecycle
{
public:
    AccountLifecycle(Device &device, ExpectedState &expectedState, Random &random, Coverage &coverage,
                     Trace &trace);
    Q_DISABLE_COPY_MOVE(AccountLifecycle)

    /// Performs one random action, unless the app is closed or suspended.
    void performRandomAction();

private:
    bool addLocalEntry();
    bool backUp();
    bool adoptLocalEntries();
    bool exportUnsynced();
    bool discardExported();

    /// Returns all entries of \p account, including entries that are marked as deleted.
    std::map<ClientEntryId, EntryFields> entriesOf(AccountId account) const;
    /// Returns the entries that belong to no server account.
    std::map<ClientEntryId, EntryFields> localOnlyEntries() const;
    std::unique_ptr<EntryStore> openStore(AccountId account);
    void run(const std::function<void()> &action) { m_device.app->process->run(action); }

    Device &m_device;
    ExpectedState &m_expectedState;
    Random &m_random;
    Trace &m_trace;
    WeightedChoice<> m_actions;
    QList<Entry> m_exported; ///< The unsynced entries of the last export.
    UserName m_exportUser = UserName::Ann;
    int m_counter = 0;
    int m_seenRestoreCount = 0; ///< Detects a restore since the last action.
};

} // namespace daybook
