#pragma once

#include "tests/simulation/device.h"
#include "tests/simulation/trace.h"
#include "tests/simulation/valuelineage.h"

namespace daybook {

/// Checks the guarantees that must hold even if the server is rolled back.
///
/// 1. After a completed sync, each synced record has the state that the server held at its last response.
///    See checkCompletedSync().
/// 2. No change that a device has is silently lost or reverted. On the server and on each device, a value may
///    give way only to a value whose author has seen it. See checkServerChange(), checkRecord() and
///    verifyAcknowledgedChanges(). A copy in a revision history is not enough.
/// 3. Both hold without operator action, in any order of devices and after repeated rollbacks.
///    RollbackInjector and Simulation::converge() create these conditions, and no check here depends on them.
/// 4. A record keeps its ID and is never duplicated. See verifyIdentities().
///
/// The checker sees only user actions, the records that RecordStore returns, and the server's records. It
/// knows nothing about checkpoints, versions or operations.
class RecoveryChecker
{
public:
    /// Describes the information that the user sees during an action.
    struct View
    {
        /// The content of the editor when it was opened. If empty, the user sees the current local state.
        std::optional<Fields> editorFields = {};
        /// If false, the action does not resolve a conflict, even if the record leaves the Conflict state.
        bool showsConflict = true;
        /// If true, a record that disappears is not deleted. The user has only discarded this device's copy.
        bool isDiscard = false;
    };

    RecoveryChecker(const ExpectedState &expectedState, Trace &trace, const Scheduler &scheduler);

    /// Checks the changes that syncing has made to record \p id since the checker last read it.
    void checkRecord(const Device &device, const Device::Client &client, const RecordId &id);
    /// Calls checkRecord() for each record that the device has or had.
    void checkAllRecords(const Device &device, const Device::Client &client);
    /// Attributes the changes to record \p id since the last check to the user of the app.
    void recordAction(const Device &device, const RecordId &id, const View &view);
    /// Attributes the changes to all records since the last check to the user of the app.
    void recordActionOnAllRecords(const Device &device, const View &view);
    /// Records that the user of the external device changes record \p id.
    void recordExternalWrite(const RecordId &id, const Fields &before, const std::optional<Fields> &after);
    /// Forgets the records of \p device, because its data folder was replaced.
    void recordDeviceRestore(const Device &device);
    /// Records that a rollback has changed record \p id on the server.
    void recordRollback(const RecordId &id) { m_rolledBackIds.insert(id); }
    bool wasRolledBack(const RecordId &id) const { return m_rolledBackIds.contains(id); }

    /// Checks a write that has changed an existing record on the server.
    void checkServerChange(const ServerSideRecord &before, const ServerSideRecord &after);
    /// Checks the synced records after \p delivery has completed a sync of \p client.
    void checkCompletedSync(const Device &device, const Device::Client &client, const Delivery &delivery);

    /// Verifies that each server state that a device has received is still on the server, or was replaced by
    /// a user after reading it. The resolution of a conflict or lost deletion is such a replacement.
    void verifyAcknowledgedChanges(UserName user, const ServerSideRecords &serverRecords);
    /// Verifies that a user action has created the ID of each record on the server.
    void verifyIdentities(UserName user, const ServerSideRecords &serverRecords);

private:
    /// One record on one device.
    struct Replica
    {
        std::optional<Record> record; ///< Empty if the device has no row.
        /// A conflicting change whose server state is being uploaded again. If the server gets another
        /// state first, the uploaded state becomes a third state.
        std::optional<Record> beforeUpload;
        Milliseconds changedAt{};
        bool isDiscarded = false;        ///< If true, another device may bring the record back.
        QSet<QString> enteredValues;     ///< The values that actions on this device have written.
        QList<QStringList> serverStates; ///< The server states that the device has received.
    };
    using Replicas = QHash<RecordId, Replica>;

    Replicas &replicasOf(const Device &device, UserName user) { return m_replicas[{device.name, user}]; }
    QList<RecordId> allIds(const Device &device, const Device::Client &client);
    void update(Replica &replica, const std::optional<Record> &record);
    void checkReplacement(const QString &location, const RecordId &id, const QStringList &before,
                          const QStringList &after);

    const ExpectedState &m_expectedState;
    Trace &m_trace;
    const Scheduler &m_scheduler;
    std::map<std::pair<QString, UserName>, Replicas> m_replicas;
    QHash<RecordId, ValueLineage> m_lineages;
    QSet<RecordId> m_rolledBackIds;
};

} // namespace daybook
