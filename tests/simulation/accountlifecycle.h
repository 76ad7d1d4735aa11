#pragma once

#include "sync/store/accounttransfer.h"
#include "tests/simulation/device.h"
#include "tests/simulation/expectedstate.h"
#include "tests/simulation/trace.h"
#include "tests/simulation/weightedchoice.h"

namespace daybook {

/// People who come to a computer and go: they record before they sign in and take that along, and write down
/// and give up what is unsynced when they leave. Knows what each of that must leave behind.
class Passage
{
public:
    Passage(Computer &computer, Ledger &ledger, Random &random, Coverage &coverage, Story &story);
    Q_DISABLE_COPY_MOVE(Passage)

    /// Does one thing. Nothing where no window answers.
    void act();

private:
    bool record();
    bool backUp();
    bool moveIn();
    bool writeDown();
    bool giveUp();

    /// Also those that are shown as deleted.
    std::map<ClientEntryId, EntryFields> entriesOf(AccountId account) const;
    /// Entries that belong to no account.
    std::map<ClientEntryId, EntryFields> earlier() const;
    std::unique_ptr<AccountStore> storeOf(AccountId account);
    void run(const std::function<void()> &work) { m_computer.window->process->run(work); }

    Computer &m_computer;
    Ledger &m_ledger;
    Random &m_random;
    Story &m_story;
    Lot<> m_acts;
    QList<Entry> m_written; ///< unsynced when it was written down, of `m_writer`
    Owner m_writer = Owner::Ann;
    int m_made = 0;
    int m_restores = 0; ///< of the data folder, as far as it was looked at since
};

} // namespace daybook
