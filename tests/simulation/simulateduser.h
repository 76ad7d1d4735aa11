#pragma once

#include "tests/simulation/device.h"
#include "tests/simulation/expectedstate.h"
#include "tests/simulation/fieldgenerator.h"
#include "tests/simulation/recoverychecker.h"
#include "tests/simulation/trace.h"
#include "tests/simulation/weightedchoice.h"

namespace daybook {

/// Performs random user actions in the app of one device, and records their expected results.
class SimulatedUser
{
public:
    SimulatedUser(Device &device, ExpectedState &expectedState, RecoveryChecker &checker,
                  FieldGenerator &generator, Random &random, Coverage &coverage, Trace &trace);
    Q_DISABLE_COPY_MOVE(SimulatedUser)

    /// Makes the user edit instead of adding if the device has \p count records, so that the devices often
    /// change the same record.
    void setRecordLimit(int count) { m_recordLimit = count; }
    /// Performs one random action, unless the app is closed or suspended.
    void performRandomAction();
    /// Edits a random record. Returns false if the app is closed or suspended, or if nothing was saved.
    bool editIfRunning();
    /// Takes a random corrective action on each record that has failed or has a conflict.
    void resolveAll();
    /// Verifies that the store reflects the state either before or after the action that a crash interrupted.
    void verifyAfterRestart();
    /// Verifies that each record last written on this device has its expected fields.
    void verifyAllRecords();
    /// Verifies that syncing has not changed record \p id unexpectedly.
    void verifyRecord(const Device::Client &client, const RecordId &id);
    /// Returns the ID of the record that was last saved or opened.
    const RecordId &lastRecordId() const { return m_lastRecordId; }

private:
    using Action = std::function<Result<void>(RecordStore &)>;

    /// Describes the possible effects of an action, for verification after a crash.
    struct ActionInfo
    {
        std::optional<RecordId> id; ///< Empty if the target is new or unknown.
        std::optional<Fields> expectedFields;
        bool addsRecord = false;
        bool canChangeAny = false;
    };

    /// An open record editor. The record can change while the editor is open.
    struct Editor
    {
        UserName user;
        Record base; ///< The record when the editor was opened.
    };

    bool perform(const ActionInfo &info, const Action &action, const RecoveryChecker::View &view = {});
    void recordWriter(ExpectedRecord &expected);
    bool isAtRecordLimit();
    bool add();
    bool addMany();
    bool edit();
    bool openEditor();
    bool saveOpenEditor();
    bool save(const Editor &editor);
    bool remove();
    bool undo();
    bool redo();
    bool retry(const RecordId &id);
    bool discard(const RecordId &id);
    bool sendAsNew(const RecordId &id);
    bool resolveConflict(const RecordId &id);
    bool resolveRecord(const Record &record);

    ExpectedRecords &expectedRecords() { return m_expectedState[m_device.app->user]; }
    RecordStore &store() { return *m_device.app->store; }
    QList<Record> records();
    std::optional<RecordId> randomRecord(bool unsyncedOnly = false);
    std::optional<Editor> createEditor(const RecordId &id);
    int randomInt(int bound) { return static_cast<int>(m_random.next64() % static_cast<quint64>(bound)); }

    Device &m_device;
    ExpectedState &m_expectedState;
    RecoveryChecker &m_checker;
    FieldGenerator &m_generator;
    Random &m_random;
    Trace &m_trace;
    WeightedChoice<> m_actions;
    std::map<UserName, ActionInfo> m_interruptedActions; ///< Actions with an unknown outcome.
    std::optional<Editor> m_editor;
    RecordId m_lastRecordId;
    std::optional<int> m_recordLimit;
};

/// Returns true if \p record is a deletion that the server has lost, and that the user must retry or discard.
bool isLostDeletion(const Record &record);
/// Looks up the record \p id, even if its deletion is pending.
std::optional<Record> findRecord(const RecordStore &store, const RecordId &id);
/// Returns the local fields of \p record with the types of the latest release, or std::nullopt if the record
/// is deleted.
std::optional<Fields> visibleFields(const Record &record);
/// Looks up the record \p id. Returns std::nullopt if it is missing or deleted.
std::optional<Fields> visibleFields(const RecordStore &store, const RecordId &id);
/// Returns the records of all collections in \p store, including pending deletions.
QList<Record> allRecords(const RecordStore &store);

} // namespace daybook
