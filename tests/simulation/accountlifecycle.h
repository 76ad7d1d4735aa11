#pragma once

#include "sync/store/accounttransfer.h"
#include "tests/simulation/device.h"
#include "tests/simulation/expectedstate.h"
#include "tests/simulation/trace.h"
#include "tests/simulation/weightedchoice.h"

namespace daybook {

/// People who come to a computer and go: they record before they sign in and take that along, and write down
/// and give up what is unsynced when they leave. Knows what each of that must leave behind.
class AccountLifecycle
{
public:
    AccountLifecycle(Device &device, ExpectedState &expectedState, Random &random, Coverage &coverage,
                     Trace &trace);
    Q_DISABLE_COPY_MOVE(AccountLifecycle)

    /// Does one thing. Nothing where no window answers.
    void performRandomAction();

private:
    bool addLocalEntry();
    bool backUp();
    bool adoptLocalEntries();
    bool exportUnsynced();
    bool discardExported();

    /// Also those that are shown as deleted.
    std::map<ClientEntryId, EntryFields> entriesOf(AccountId account) const;
    /// Entries that belong to no account.
    std::map<ClientEntryId, EntryFields> localOnlyEntries() const;
    std::unique_ptr<EntryStore> openStore(AccountId account);
    void run(const std::function<void()> &action) { m_device.app->process->run(action); }

    Device &m_device;
    ExpectedState &m_expectedState;
    Random &m_random;
    Trace &m_trace;
    WeightedChoice<> m_actions;
    QList<Entry> m_exported; ///< unsynced when it was written down, of `m_writer`
    UserName m_exportUser = UserName::Ann;
    int m_counter = 0;
    int m_seenRestoreCount = 0; ///< of the data folder, as far as it was looked at since
};

} // namespace daybook
