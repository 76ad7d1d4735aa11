#pragma once

#include "tests/simulation/device.h"
#include "tests/simulation/expectedstate.h"
#include "tests/simulation/trace.h"
#include "tests/simulation/trafficchecker.h"
#include "tests/simulation/weightedchoice.h"

namespace daybook {

/// Whoever sits at a computer: does what people do with its window, and knows what they mean by it.
class SimulatedUser
{
public:
    SimulatedUser(Device &device, ExpectedState &expectedState, TrafficChecker &checker, Random &random,
                  Coverage &coverage, Trace &trace);
    Q_DISABLE_COPY_MOVE(SimulatedUser)

    /// Does one thing. Nothing where no window answers.
    void performRandomAction();
    /// Does something about each entry that goes no further without a person.
    void resolveAll();
    /// The window was started, perhaps after a crash: what is there is what was meant before or by the last
    /// act.
    void verifyAfterRestart();
    /// Every entry is shown as it is meant.
    void verifyAllEntries();
    /// What is shown of it may have changed without the person.
    void verifyEntry(const Device::Client &client, const ClientEntryId &id);
    /// The entry that was written or opened last.
    const ClientEntryId &lastEntryId() const { return m_lastEntryId; }

private:
    using Action = std::function<Result<void>(EntryStore &)>;

    /// What an act is about, in case it does not return.
    struct ActionInfo
    {
        std::optional<ClientEntryId> id; ///< empty: one that it makes, or any
        std::optional<EntryFields> expectedFields;
        bool addsEntry = false;
        bool canChangeAny = false;
    };

    /// An editor stays open while other things happen.
    struct Editor
    {
        UserName user;
        ClientEntryId id;
        EntryFields base;
        std::optional<qint64> baseVersion;
    };

    bool perform(const ActionInfo &info, const Action &action);
    void recordWriter(ExpectedEntry &expected);
    bool add();
    bool addMany();
    bool edit();
    bool openEditor();
    bool saveOpenEditor();
    bool save(const Editor &editor);
    bool remove();
    bool undo();
    bool redo();
    bool retry(const ClientEntryId &id);
    bool discard(const ClientEntryId &id);
    bool sendAsNew(const ClientEntryId &id);
    bool resolveConflict(const ClientEntryId &id);
    bool resolveEntry(const Entry &entry);

    ExpectedEntries &expectedEntries() { return m_expectedState[m_device.app->user]; }
    EntryStore &store() { return *m_device.app->store; }
    std::vector<Entry> entries();
    std::optional<ClientEntryId> randomEntry(bool unsyncedOnly = false);
    std::optional<Editor> createEditor(const ClientEntryId &id);
    EntryFields randomFields();
    EntryFields modifyRandomField(EntryFields fields);
    int randomInt(int bound) { return static_cast<int>(m_random.next64() % static_cast<quint64>(bound)); }

    Device &m_device;
    ExpectedState &m_expectedState;
    TrafficChecker &m_checker;
    Random &m_random;
    Trace &m_trace;
    WeightedChoice<> m_actions;
    std::map<UserName, ActionInfo> m_interruptedActions; ///< it is not known yet whether it was done
    std::optional<Editor> m_editor;
    ClientEntryId m_lastEntryId;
    int m_counter = 0;
};

/// As the window shows it; empty where it does not.
std::optional<EntryFields> visibleFields(const EntryStore &store, const ClientEntryId &id);

} // namespace daybook
