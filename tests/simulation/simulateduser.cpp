#include "tests/simulation/simulateduser.h"

#include "sync/record/merge.h"
#include "tests/support/storefixture.h"

namespace daybook {

namespace {

/// Returns \p fields without the fields that \p collection does not describe, as a typed form would.
Fields describedFields(const Collection &collection, Fields fields)
{
    for (const QString &name : unknownFieldNames(collection))
        fields.set(name, {});
    return fields;
}

} // namespace

bool isLostDeletion(const Record &record)
{
    return record.deleted && record.sync.state == SyncState::NeedsAttention &&
           record.sync.errorCode == clientcode::lostByServer;
}

std::optional<Record> findRecord(const RecordStore &store, const RecordId &id)
{
    const auto record = store.record(id);
    if (!record && record.error().kind != ErrorKind::NotFound)
        qFatal("%s", qUtf8Printable(record.error().detail));
    return record ? std::optional(*record) : std::nullopt;
}

std::optional<Fields> visibleFields(const Record &record)
{
    return record.deleted ? std::nullopt : std::optional(withLatestTypes(record.collection, record.fields));
}

std::optional<Fields> visibleFields(const RecordStore &store, const RecordId &id)
{
    const std::optional<Record> record = findRecord(store, id);
    return record ? visibleFields(*record) : std::nullopt;
}

QList<Record> allRecords(const RecordStore &store)
{
    QList<Record> records;
    for (const Collection &collection : store.schema().collections)
        records += unwrap(store.records(collection.name));
    return records;
}

SimulatedUser::SimulatedUser(Device &device, ExpectedState &expectedState, RecoveryChecker &checker,
                             FieldGenerator &generator, Random &random, Coverage &coverage, Trace &trace)
    : m_device(device),
      m_expectedState(expectedState),
      m_checker(checker),
      m_generator(generator),
      m_random(random),
      m_trace(trace),
      m_actions("user", random, coverage)
{
    const auto onUnsyncedRecord = [this](bool (SimulatedUser::*method)(const RecordId &)) {
        return [this, method] {
            const auto id = randomRecord(true);
            return id && (this->*method)(*id);
        };
    };
    m_actions.add("add", 30, [this] { return isAtRecordLimit() ? edit() : add(); });
    m_actions.add("add many", 2, [this] { return !m_recordLimit && addMany(); });
    m_actions.add("edit", 25, [this] { return edit(); });
    m_actions.add("open editor", 8, [this] { return openEditor(); });
    m_actions.add("save open editor", 10, [this] { return saveOpenEditor(); });
    m_actions.add("delete", 10, [this] { return remove(); });
    m_actions.add("undo", 7, [this] { return undo(); });
    m_actions.add("redo", 7, [this] { return redo(); });
    m_actions.add("retry", 6, onUnsyncedRecord(&SimulatedUser::retry));
    m_actions.add("discard", 8, onUnsyncedRecord(&SimulatedUser::discard));
    m_actions.add("send as new", 6, onUnsyncedRecord(&SimulatedUser::sendAsNew));
    m_actions.add("sync now", 5, [this] {
        m_device.app->process->run([this] { m_device.app->worker->syncNow(); });
        return true;
    });
}

void SimulatedUser::performRandomAction()
{
    if (m_device.app && !m_device.app->process->isSuspended())
        m_trace.log(QStringLiteral("%1: %2").arg(m_device.name, m_actions.runRandom()));
}

bool SimulatedUser::editIfRunning()
{
    return m_device.app && !m_device.app->process->isSuspended() && edit();
}

/// Runs \p action and takes the records that it changed as the new expected state. Returns false if the
/// action failed or crashed.
bool SimulatedUser::perform(const ActionInfo &info, const Action &action, const RecoveryChecker::View &view)
{
    const UserName user = m_device.app->user;
    m_interruptedActions[user] = info;
    const bool hasUnknownTarget = !info.id && !info.addsRecord;
    if (info.id) {
        m_checker.checkRecord(m_device, *m_device.app, *info.id);
        recordWriter(expectedRecords()[*info.id]);
    } else if (hasUnknownTarget) {
        m_checker.checkAllRecords(m_device, *m_device.app);
    }
    QList<RecordId> ids;
    RecordStore &recordStore = store();
    const auto connection =
        QObject::connect(&recordStore, &RecordStore::recordsChanged, &recordStore,
                         [&ids](const QList<RecordId> &changedIds) { ids += changedIds; });
    Result<void> result = Error{ErrorKind::Internal, QStringLiteral("crashed")};
    m_device.app->process->run([&] { result = action(recordStore); });
    QObject::disconnect(connection);
    for (const RecordId &id : info.id ? QList{*info.id} + ids : ids)
        m_checker.recordAction(m_device, id, view);
    if (!m_device.app->process->isAlive()) {
        if (hasUnknownTarget) // The crash may have prevented the signal.
            m_checker.recordActionOnAllRecords(m_device, view);
        return false;
    }
    m_interruptedActions.erase(user);
    if (!result && result.error().kind != ErrorKind::Stale && result.error().kind != ErrorKind::NotFound)
        m_trace.fail(QStringLiteral("an action failed: ") + result.error().detail);
    if (!result)
        return false;
    for (const RecordId &id : std::as_const(ids)) {
        ExpectedRecord &expected = expectedRecords()[id];
        recordWriter(expected);
        expected.fields = visibleFields(recordStore, id);
        if (expected.fields)
            expected.savedVersions.append(*expected.fields);
        m_lastRecordId = id;
        m_trace.log(
            QStringLiteral("%1 shows %2 as %3").arg(m_device.name, id.toString(), describe(expected.fields)));
    }
    if (info.id && info.expectedFields && visibleFields(recordStore, *info.id) != info.expectedFields)
        m_trace.fail(QStringLiteral("the stored record differs from the saved record"));
    return true;
}

/// Records this device as the last writer. A write to another device's record counts as a concurrent edit.
void SimulatedUser::recordWriter(ExpectedRecord &expected)
{
    expected.isConcurrentlyEdited =
        expected.isConcurrentlyEdited || (expected.device != nullptr && expected.device != &m_device);
    expected.device = &m_device;
}

bool SimulatedUser::isAtRecordLimit() { return m_recordLimit && records().size() >= *m_recordLimit; }

bool SimulatedUser::add()
{
    const Collection &collection = m_generator.randomCollection(m_device.schema());
    const Fields fields = m_generator.create(collection, m_device.clock.now());
    std::optional<RecordId> id;
    const bool isAdded = perform({{}, fields, true, false}, [&](RecordStore &recordStore) -> Result<void> {
        const auto addResult = recordStore.create(collection.name, fields);
        if (!addResult)
            return addResult.error();
        id = *addResult;
        return {};
    });
    if (isAdded && visibleFields(store(), *id) != fields)
        m_trace.fail(QStringLiteral("the stored record differs from the added record"));
    return isAdded;
}

/// Adds a burst of records, as an import would, so that the queue sends batches.
bool SimulatedUser::addMany()
{
    for (int remaining = 10 + randomInt(10); remaining > 0; --remaining) {
        if (!add())
            return false;
    }
    return true;
}

bool SimulatedUser::edit()
{
    const auto id = randomRecord();
    const auto editor = id ? createEditor(*id) : std::nullopt;
    return editor && save(*editor);
}

bool SimulatedUser::openEditor()
{
    const auto id = m_editor ? std::nullopt : randomRecord();
    if (!id)
        return false;
    m_lastRecordId = *id;
    m_editor = createEditor(*id);
    return m_editor.has_value();
}

bool SimulatedUser::saveOpenEditor()
{
    return m_editor && m_editor->user == m_device.app->user && save(*std::exchange(m_editor, std::nullopt));
}

/// If a field changed while the editor was open, saving the same field counts as a concurrent edit.
bool SimulatedUser::save(const Editor &editor)
{
    const Collection &collection = editor.base.collection;
    const RecordId &id = editor.base.id;
    RecordEdit edit{id, editor.base.fields,
                    editor.base.server ? std::optional(editor.base.server->version) : std::nullopt,
                    m_generator.modify(collection, editor.base.fields, m_device.clock.now())};
    const Fields base = withLatestTypes(collection, edit.base);
    const auto record = store().record(id);
    const Fields visible = record ? visibleFields(*record).value_or(base) : base;
    const MergeResult mergeResult =
        mergeFields(collection, base, withLatestTypes(collection, edit.fields), visible);
    if (!mergeResult.isConflictFree())
        expectedRecords()[id].isConcurrentlyEdited = true;
    if (randomInt(2) == 0) {
        edit.base = describedFields(collection, edit.base);
        edit.fields = describedFields(collection, edit.fields);
    }
    return perform({id, mergeResult.fields, false, false},
                   [&](RecordStore &recordStore) { return recordStore.update(edit); }, {base, false});
}

bool SimulatedUser::remove()
{
    const auto id = randomRecord();
    if (!id ||
        !perform({*id, {}, false, false}, [&](RecordStore &recordStore) { return recordStore.remove({*id}); },
                 {.showsConflict = false}))
        return false;
    if (visibleFields(store(), *id))
        m_trace.fail(QStringLiteral("a deleted record is still visible"));
    return true;
}

bool SimulatedUser::undo()
{
    return perform({{}, {}, false, true}, [](RecordStore &recordStore) { return recordStore.undo(); });
}

bool SimulatedUser::redo()
{
    return perform({{}, {}, false, true}, [](RecordStore &recordStore) { return recordStore.redo(); });
}

bool SimulatedUser::retry(const RecordId &id)
{
    return perform({id, {}, false, true},
                   [&](RecordStore &recordStore) { return recordStore.retryChange(id); });
}

bool SimulatedUser::sendAsNew(const RecordId &id)
{
    return perform({id, {}, false, true},
                   [&](RecordStore &recordStore) { return recordStore.sendAsNew(id); });
}

/// The local state after the call is the expected state, even if the server must still confirm the
/// cancellation.
bool SimulatedUser::discard(const RecordId &id)
{
    // Another device may still upload the lost change that this user discards.
    expectedRecords()[id].isConcurrentlyEdited |= m_checker.wasRolledBack(id);
    expectedRecords()[id].wasDiscarded = true;
    return perform({id, {}, false, true},
                   [&](RecordStore &recordStore) { return recordStore.discardChange(id); },
                   {.isDiscard = true});
}

/// Keeps the server version, the local version, or both as separate records.
bool SimulatedUser::resolveConflict(const RecordId &id)
{
    const auto details = store().details(id);
    const auto conflict = details ? findConflict(*details) : std::nullopt;
    if (!conflict)
        return false;
    ConflictResolution resolution{id, conflict->serverVersion, conflict->remote, {}};
    switch (randomInt(3)) {
    case 0: break;
    case 1: resolution.fields = conflict->local; break;
    default: resolution.duplicate = conflict->remote ? conflict->local : std::nullopt;
    }
    // Keeping the server's version discards the local change; see discard().
    if (resolution.fields == conflict->remote && m_checker.wasRolledBack(id))
        expectedRecords()[id].isConcurrentlyEdited = true;
    if (resolution.fields && randomInt(2) == 0)
        resolution.fields = describedFields(conflict->collection, *resolution.fields);
    return perform({id, {}, false, true},
                   [&](RecordStore &recordStore) { return recordStore.resolveConflict(resolution); });
}

void SimulatedUser::resolveAll()
{
    for (const Record &record : records()) {
        if (record.sync.state == SyncState::NeedsAttention || record.sync.state == SyncState::Conflict)
            resolveRecord(record);
    }
}

bool SimulatedUser::resolveRecord(const Record &record)
{
    const auto conflict = findConflict(unwrap(store().details(record.id)));
    if (conflict && conflict->local == conflict->remote)
        m_trace.fail(
            QStringLiteral("%1 has a conflict between identical versions").arg(record.id.toString()));
    const int choice = randomInt(4);
    if (choice == 0)
        return discard(record.id);
    if (choice == 1 && !record.deleted)
        return save(*createEditor(record.id));
    if (choice == 3 && record.sync.state == SyncState::Conflict)
        return resolveConflict(record.id);
    if (choice == 2 || record.sync.state == SyncState::Conflict)
        return sendAsNew(record.id);
    return retry(record.id);
}

QList<Record> SimulatedUser::records()
{
    QList<Record> records = allRecords(store());
    records.removeIf([this](const Record &record) { return !expectedRecords().contains(record.id); });
    return records;
}

/// Picks a random record. Favors the most recently used record, and sometimes includes records from other
/// devices.
std::optional<RecordId> SimulatedUser::randomRecord(bool unsyncedOnly)
{
    const bool includesOtherDevices = randomInt(m_recordLimit ? 2 : 4) == 0;
    std::vector<RecordId> ids;
    for (const Record &record : records()) {
        const bool isCandidate =
            unsyncedOnly ? record.sync.state != SyncState::Synced
                         : includesOtherDevices || expectedRecords()[record.id].device == &m_device;
        if (isCandidate)
            ids.push_back(record.id);
    }
    if (ids.empty())
        return std::nullopt;
    if (randomInt(2) == 0 && std::find(ids.begin(), ids.end(), m_lastRecordId) != ids.end())
        return m_lastRecordId;
    return ids[static_cast<size_t>(randomInt(static_cast<int>(ids.size())))];
}

std::optional<SimulatedUser::Editor> SimulatedUser::createEditor(const RecordId &id)
{
    const auto record = store().record(id);
    if (!record || record->deleted)
        return std::nullopt;
    return Editor{m_device.app->user, *record};
}

void SimulatedUser::verifyAfterRestart()
{
    const auto interruptedActionNode = m_interruptedActions.extract(m_device.app->user);
    const ActionInfo action = interruptedActionNode ? interruptedActionNode.mapped() : ActionInfo();
    m_editor.reset();
    int createdCount = 0;
    for (const Record &record : allRecords(store())) {
        // Skip pulled records. Another device may have saved them during a crash that it has not verified
        // yet.
        if (record.deleted || expectedRecords().count(record.id) > 0 ||
            unwrap(store().operations(record.id)).isEmpty())
            continue;
        ++createdCount;
        const bool isExpected =
            action.canChangeAny || (action.addsRecord && visibleFields(record) == action.expectedFields);
        if (!isExpected)
            m_trace.fail(QStringLiteral("an unexpected record exists after a crash"));
        expectedRecords()[record.id] = {visibleFields(record), &m_device};
    }
    if (createdCount > 1)
        m_trace.fail(QStringLiteral("a record is duplicated after a crash"));
    for (auto &[id, expected] : expectedRecords()) {
        if (expected.device != &m_device || expected.isConcurrentlyEdited || expected.isCancelRequested)
            continue;
        const auto fields = visibleFields(store(), id);
        if (fields == expected.fields)
            continue;
        const bool isFromLastAction =
            action.canChangeAny || (action.id == id && fields == action.expectedFields);
        if (!isFromLastAction)
            m_trace.fail(
                QStringLiteral(
                    "after a crash, %1 is %2, which is neither the old state (%3) nor the saved state")
                    .arg(id.toString(), describe(fields), describe(expected.fields)));
        expected.fields = fields;
    }
}

void SimulatedUser::verifyAllRecords()
{
    for (const auto &[id, expected] : expectedRecords()) {
        if (expected.device == &m_device)
            verifyRecord(*m_device.app, id);
    }
}

void SimulatedUser::verifyRecord(const Device::Client &client, const RecordId &id)
{
    const ExpectedRecords &expectedRecords = m_expectedState[client.user];
    const auto it = expectedRecords.find(id);
    if (m_interruptedActions.count(client.user) > 0 || it == expectedRecords.end() ||
        it->second.isConcurrentlyEdited || it->second.isCancelRequested || it->second.device != &m_device)
        return;
    const ExpectedRecord &expected = it->second;
    const auto fields = visibleFields(*client.store, id);
    const auto record = client.store->record(id);
    const bool hasConflict = record && record->sync.state == SyncState::Conflict;
    // After a rollback, two devices can hold different lost states of the same record. RecoveryChecker checks
    // both sides of the resulting conflict.
    if (hasConflict && m_checker.wasRolledBack(id)) {
        m_expectedState[client.user][id].isConcurrentlyEdited = fields != expected.fields;
        return;
    }
    if (fields != expected.fields)
        m_trace.fail(QStringLiteral("%1 is %2 locally, expected %3")
                         .arg(id.toString(), describe(fields), describe(expected.fields)));
    if (hasConflict && !expected.wasRejected)
        m_trace.fail(QStringLiteral("%1 has a conflict without a concurrent edit").arg(id.toString()));
}

} // namespace daybook
