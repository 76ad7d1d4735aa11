#pragma once

#include "tests/simulation/device.h"
#include "tests/simulation/expectedstate.h"
#include "tests/simulation/trace.h"
#include "tests/simulation/trafficchecker.h"
#include "tests/simulation/weightedchoice.h"

namespace daybook {

/// Performs random user actions in the app of one device, and records their expected results.
class SimulatedUser
{
public:
    SimulatedUser(Device &device, ExpectedState &expectedState, TrafficChecker &checker, Random &random,
                  Coverage &coverage, Trace &trace);
    Q_DISABLE_COPY_MOVE(SimulatedUser)

    /// Performs one random action, unless the app is closed or suspended.
    void performRandomAction();
    /// Takes a random corrective action on each entry that has failed or has a conflict.
    void resolveAll();
    /// Verifies that the store reflects the state either before or after the action that a crash interrupted.
    void verifyAfterRestart();
    /// Verifies that each entry last written on this device has its expected fields.
    void verifyAllEntries();
    /// Verifies that syncing has not changed entry \p id unexpectedly.
    void verifyEntry(const Device::Client &client, const ClientEntryId &id);
    /// Returns the ID of the entry that was last saved or opened.
    const ClientEntryId &lastEntryId() const { return m_lastEntryId; }

private:
    using Action = std::function<Result<void>(EntryStore &)>;

    /// Describes the possible effects of an action, for verification after a crash.
    struct ActionInfo
    {
        std::optional<ClientEntryId> id; ///< Empty if the target is new or unknown.
        std::optional<EntryFields> expectedFields;
        bool addsEntry = false;
        bool canChangeAny = false;
    };

    /// An open entry editor. The entry can change while the editor is open.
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
    std::map<UserName, ActionInfo> m_interruptedActions; ///< Actions with an unknown outcome.
    std::optional<Editor> m_editor;
    ClientEntryId m_lastEntryId;
    int m_counter = 0;
};

/// Returns the local fields of entry \p id, or std::nullopt if the entry is missing or deleted.
std::optional<EntryFields> visibleFields(const EntryStore &store, const ClientEntryId &id);

} // namespace daybook
