#include "tests/simulation/recoverychecker.h"

#include "tests/simulation/simulateduser.h"
#include "tests/support/storefixture.h"

namespace daybook {

namespace {

QStringList localValues(const std::optional<Record> &record)
{
    return ValueLineage::valuesOf(record ? visibleFields(*record) : std::nullopt);
}

bool isOnServer(const std::optional<Record> &record)
{
    return record && record->server && !record->server->deleted;
}

/// Returns the values of the last known server state of \p record. A missing record counts as deleted.
QStringList remoteValues(const Record &record)
{
    return ValueLineage::valuesOf(
        isOnServer(record) ? std::optional(withLatestTypes(record.collection, record.server->fields))
                           : std::nullopt);
}

bool needsResolution(const std::optional<Record> &record)
{
    return record && (record->sync.state == SyncState::Conflict || isLostDeletion(*record));
}

/// Returns true if the server state of \p before no longer fits into a conflict or lost deletion.
///
/// This is the only exemption from guarantee 2. A conflict has two sides, but a rollback can leave a device
/// with three states: its own change, a conflicting state that the server has lost, and the server's state.
/// The user must then be shown a conflict or lost deletion, and must find the lost content among the
/// revisions.
bool isKeptAsThirdState(const std::optional<Record> &before, const std::optional<Record> &after,
                        const RecordStore &store)
{
    if (!before || !(before->server || needsResolution(before)) ||
        (after && remoteValues(*after) == remoteValues(*before)))
        return false;
    if (!needsResolution(after) && !isLostDeletion(*before))
        return false;
    const auto hasLostContent = [&](const Revision &revision) {
        // The device may have been upgraded since it received the lost state.
        return withLatestTypes(before->collection, revision.fields) ==
               withLatestTypes(before->collection, before->server->fields);
    };
    return !before->server || before->server->deleted ||
           std::ranges::any_of(unwrap(store.revisions(before->id)), hasLostContent);
}

} // namespace

RecoveryChecker::RecoveryChecker(const ExpectedState &expectedState, Trace &trace, const Scheduler &scheduler)
    : m_expectedState(expectedState),
      m_trace(trace),
      m_scheduler(scheduler)
{
}

void RecoveryChecker::checkRecord(const Device &device, const Device::Client &client, const RecordId &id)
{
    Replicas &replicas = replicasOf(device, client.user);
    const std::optional<Record> record = findRecord(*client.store, id);
    const auto known = replicas.constFind(id);
    if (known == replicas.cend() ? !record : known->record == record)
        return;
    const SyncState state = record ? record->sync.state : SyncState::Synced;
    if (wasRolledBack(id) && state != SyncState::Sending)
        m_trace.log(
            QStringLiteral("%1 has %2 as %3 in state %4, server version %5")
                .arg(device.name, id.toString(), describe(record ? visibleFields(*record) : std::nullopt))
                .arg(static_cast<int>(state))
                .arg(record && record->server ? record->server->version : 0));
    const bool isNew = known == replicas.cend();
    Replica &replica = replicas[id];
    if (isNew) // A restored data folder may contain a discarded change whose cancellation is pending.
        replica.isDiscarded =
            std::ranges::any_of(unwrap(client.store->operations(id)), [](const Operation &operation) {
                return operation.cancelRequested && isUnfinished(operation.state);
            });
    // The two sides of a conflict may change places.
    const bool showsLocalState =
        needsResolution(record) && remoteValues(*record) == localValues(replica.record);
    if (!isNew && !replica.isDiscarded && !showsLocalState)
        checkReplacement(device.name, id, localValues(replica.record), localValues(record));
    if (wasRolledBack(id) && (isKeptAsThirdState(replica.record, record, *client.store) ||
                              isKeptAsThirdState(replica.beforeUpload, record, *client.store)))
        replica.serverStates.clear();
    if (isOnServer(replica.record) && record && !isOnServer(record))
        replica.beforeUpload = replica.record;
    update(replica, record);
}

void RecoveryChecker::checkAllRecords(const Device &device, const Device::Client &client)
{
    for (const RecordId &id : allIds(device, client))
        checkRecord(device, client, id);
}

void RecoveryChecker::recordAction(const Device &device, const RecordId &id, const View &view)
{
    Replicas &replicas = replicasOf(device, device.app->user);
    const std::optional<Record> record = findRecord(*device.app->store, id);
    const bool isNew = !replicas.contains(id);
    if (isNew ? !record : replicas[id].record == record)
        return;
    Replica &replica = replicas[id];
    ValueLineage &lineage = m_lineages[id];
    const QStringList before = localValues(replica.record);
    const QStringList after = localValues(record);
    const QStringList shown = view.editorFields ? fieldValues(*view.editorFields) : before;
    const bool isResolution =
        view.showsConflict && needsResolution(replica.record) && !needsResolution(record);
    const QStringList remote = isResolution ? remoteValues(*replica.record) : QStringList();
    for (qsizetype i = 0; i < after.size(); ++i) {
        if (!remote.isEmpty())
            lineage.addReplacement(remote[i], after[i]);
        if (before[i] == after[i])
            continue;
        if (!isNew)
            lineage.addReplacement(shown[i], after[i]);
        // A user knows the values entered on this device, even if the editor was opened earlier.
        if (isResolution || replica.enteredValues.contains(before[i]))
            lineage.addReplacement(before[i], after[i]);
        replica.enteredValues.insert(after[i]);
    }
    if (view.isDiscard && (!record || record->deleted)) // The user has also discarded a pending upload.
        replica.serverStates.clear();
    replica.isDiscarded = view.isDiscard || (replica.isDiscarded && before == after);
    update(replica, record);
}

void RecoveryChecker::recordActionOnAllRecords(const Device &device, const View &view)
{
    for (const RecordId &id : allIds(device, *device.app))
        recordAction(device, id, view);
}

void RecoveryChecker::recordExternalWrite(const RecordId &id, const Fields &before,
                                          const std::optional<Fields> &after)
{
    const QStringList oldValues = fieldValues(before);
    const QStringList newValues = ValueLineage::valuesOf(after);
    for (qsizetype i = 0; i < oldValues.size(); ++i)
        m_lineages[id].addReplacement(oldValues[i], newValues[i]);
}

void RecoveryChecker::recordDeviceRestore(const Device &device)
{
    for (const UserName user : device.users())
        replicasOf(device, user).clear();
}

void RecoveryChecker::checkServerChange(const ServerSideRecord &before, const ServerSideRecord &after)
{
    checkReplacement(QStringLiteral("the server"), after.id, ValueLineage::valuesOf(before.liveFields()),
                     ValueLineage::valuesOf(after.liveFields()));
}

void RecoveryChecker::checkCompletedSync(const Device &device, const Device::Client &client,
                                         const Delivery &delivery)
{
    const Replicas &replicas = replicasOf(device, client.user);
    for (const RecordId &id : replicas.keys()) {
        const auto onServer = delivery.serverRecords.constFind(id);
        const auto held = onServer == delivery.serverRecords.cend() ? std::nullopt : onServer->liveFields();
        const auto isWronglySynced = [&] {
            const Replica &replica = *replicas.constFind(id);
            // A parallel request may have delivered a later state than this response.
            return replica.record && replica.record->sync.state == SyncState::Synced &&
                   replica.changedAt < delivery.sentAt && visibleFields(*replica.record) != held;
        };
        if (!isWronglySynced())
            continue;
        checkRecord(device, client, id); // Another process may have changed the record and then crashed.
        if (isWronglySynced())
            m_trace.fail(QStringLiteral("guarantee 1: %1 shows %2 as synced with %3, but the server held %4")
                             .arg(device.name, id.toString(), describe(visibleFields(*client.store, id)),
                                  describe(held)));
    }
}

void RecoveryChecker::verifyAcknowledgedChanges(UserName user, const ServerSideRecords &serverRecords)
{
    for (const auto &[owner, replicas] : m_replicas) {
        if (owner.second != user)
            continue;
        for (const auto &[id, replica] : replicas.asKeyValueRange()) {
            const QStringList finalValues = ValueLineage::valuesOf(serverFields(serverRecords, id));
            for (const QStringList &state : replica.serverStates)
                checkReplacement(QStringLiteral("the final state, compared with ") + owner.first, id, state,
                                 finalValues);
        }
    }
}

void RecoveryChecker::verifyIdentities(UserName user, const ServerSideRecords &serverRecords)
{
    for (const auto &[id, record] : serverRecords) {
        if (!m_expectedState.at(user).contains(id))
            m_trace.fail(
                QStringLiteral("guarantee 4: the server has %1, which no user created").arg(id.toString()));
    }
}

QList<RecordId> RecoveryChecker::allIds(const Device &device, const Device::Client &client)
{
    const Replicas &replicas = replicasOf(device, client.user);
    QList<RecordId> ids = replicas.keys();
    for (const Record &record : allRecords(*client.store)) {
        if (!replicas.contains(record.id))
            ids.append(record.id);
    }
    return ids;
}

void RecoveryChecker::update(Replica &replica, const std::optional<Record> &record)
{
    replica.record = record;
    replica.changedAt = m_scheduler.now();
    if (!record || record->sync.state == SyncState::Synced)
        replica.beforeUpload.reset();
    replica.isDiscarded = replica.isDiscarded && (!record || record->deleted);
    if (!record || !record->server)
        return;
    if (const QStringList state = remoteValues(*record); !replica.serverStates.contains(state))
        replica.serverStates.append(state);
}

void RecoveryChecker::checkReplacement(const QString &location, const RecordId &id, const QStringList &before,
                                       const QStringList &after)
{
    const ValueLineage &lineage = m_lineages[id];
    for (qsizetype i = 0; i < before.size(); ++i) {
        if (!lineage.leadsTo(before[i], after[i]))
            return m_trace.fail(
                QStringLiteral("guarantee 2: %1 replaces \"%2\" of %3 with \"%4\", whose author never saw it")
                    .arg(location, before[i], id.toString(), after[i]));
    }
}

} // namespace daybook
