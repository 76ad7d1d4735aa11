#include "tests/simulation/simulateduser.h"

#include "sync/record/merge.h"
#include "tests/support/storefixture.h"

namespace daybook {

std::optional<EntryFields> visibleFields(const EntryStore &store, const ClientEntryId &id)
{
    const auto entry = store.entry(id);
    if (!entry && entry.error().kind != ErrorKind::NotFound)
        qFatal("%s", qUtf8Printable(entry.error().detail));
    return entry && !entry->deleted ? std::optional(entry->fields) : std::nullopt;
}

SimulatedUser::SimulatedUser(Device &device, ExpectedState &expectedState, TrafficChecker &checker,
                             Random &random, Coverage &coverage, Trace &trace)
    : m_device(device),
      m_expectedState(expectedState),
      m_checker(checker),
      m_random(random),
      m_trace(trace),
      m_actions("user", random, coverage)
{
    const auto onUnsyncedEntry = [this](bool (SimulatedUser::*method)(const ClientEntryId &)) {
        return [this, method] {
            const auto id = randomEntry(true);
            return id && (this->*method)(*id);
        };
    };
    m_actions.add("add", 30, [this] { return add(); });
    m_actions.add("add many", 2, [this] { return addMany(); });
    m_actions.add("edit", 25, [this] { return edit(); });
    m_actions.add("open editor", 8, [this] { return openEditor(); });
    m_actions.add("save open editor", 10, [this] { return saveOpenEditor(); });
    m_actions.add("delete", 10, [this] { return remove(); });
    m_actions.add("undo", 7, [this] { return undo(); });
    m_actions.add("redo", 7, [this] { return redo(); });
    m_actions.add("retry", 6, onUnsyncedEntry(&SimulatedUser::retry));
    m_actions.add("discard", 8, onUnsyncedEntry(&SimulatedUser::discard));
    m_actions.add("send as new", 6, onUnsyncedEntry(&SimulatedUser::sendAsNew));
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

/// Runs \p action and records the entries that it changed as the new expected state. Returns false if the
/// action failed or crashed.
bool SimulatedUser::perform(const ActionInfo &info, const Action &action)
{
    const UserName user = m_device.app->user;
    m_interruptedActions[user] = info;
    if (info.id)
        recordWriter(expectedEntries()[*info.id]);
    QList<ClientEntryId> ids;
    EntryStore &entryStore = store();
    const auto connection =
        QObject::connect(&entryStore, &EntryStore::entriesChanged, &entryStore,
                         [&ids](const QList<ClientEntryId> &changedIds) { ids += changedIds; });
    Result<void> result = Error{ErrorKind::Internal, QStringLiteral("crashed")};
    m_device.app->process->run([&] { result = action(entryStore); });
    QObject::disconnect(connection);
    if (!m_device.app->process->isAlive())
        return false;
    m_interruptedActions.erase(user);
    if (!result && result.error().kind != ErrorKind::Stale && result.error().kind != ErrorKind::NotFound)
        m_trace.fail(QStringLiteral("an action failed: ") + result.error().detail);
    if (!result)
        return false;
    for (const ClientEntryId &id : std::as_const(ids)) {
        ExpectedEntry &expected = expectedEntries()[id];
        recordWriter(expected);
        expected.fields = visibleFields(entryStore, id);
        if (expected.fields)
            expected.savedVersions.append(*expected.fields);
        m_lastEntryId = id;
        m_trace.log(
            QStringLiteral("%1 shows %2 as %3").arg(m_device.name, id.toString(), describe(expected.fields)));
    }
    if (info.id && info.expectedFields && visibleFields(entryStore, *info.id) != info.expectedFields)
        m_trace.fail(QStringLiteral("the stored entry differs from the saved entry"));
    return true;
}

/// Records this device as the last writer. A write to another device's entry counts as a concurrent edit.
void SimulatedUser::recordWriter(ExpectedEntry &expected)
{
    expected.isConcurrentlyEdited =
        expected.isConcurrentlyEdited || (expected.device != nullptr && expected.device != &m_device);
    expected.device = &m_device;
}

bool SimulatedUser::add()
{
    const EntryFields fields = randomFields();
    std::optional<ClientEntryId> id;
    const bool isAdded = perform({{}, fields, true, false}, [&](EntryStore &entryStore) -> Result<void> {
        const auto addResult = entryStore.addEntry(fields);
        if (!addResult)
            return addResult.error();
        id = *addResult;
        return {};
    });
    if (isAdded && visibleFields(store(), *id) != fields)
        m_trace.fail(QStringLiteral("the stored entry differs from the added entry"));
    return isAdded;
}

/// Adds a burst of entries, as an import would, so that the queue sends batches.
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
    const auto id = randomEntry();
    const auto editor = id ? createEditor(*id) : std::nullopt;
    return editor && save(*editor);
}

bool SimulatedUser::openEditor()
{
    const auto id = m_editor ? std::nullopt : randomEntry();
    if (!id)
        return false;
    m_lastEntryId = *id;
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
    const EntryFields fields = modifyRandomField(editor.base);
    const auto entry = store().entry(editor.id);
    const EntryFields visible = entry && !entry->deleted ? entry->fields : editor.base;
    const MergeResult mergeResult = mergeFields(editor.base, fields, visible);
    if (!mergeResult.isConflictFree()) {
        expectedEntries()[editor.id].isConcurrentlyEdited = true;
        if (entry->sync.state == SyncState::Synced && m_checker.isLatest(editor.id, visible))
            m_checker.recordRemoteValues(editor.id, editor.base, visible);
    }
    return perform({editor.id, mergeResult.fields, false, false}, [&](EntryStore &entryStore) {
        return entryStore.editEntry({editor.id, editor.base, editor.baseVersion, fields});
    });
}

bool SimulatedUser::remove()
{
    const auto id = randomEntry();
    if (!id || !perform({*id, {}, false, false},
                        [&](EntryStore &entryStore) { return entryStore.deleteEntries({*id}); }))
        return false;
    if (visibleFields(store(), *id))
        m_trace.fail(QStringLiteral("a deleted entry is still visible"));
    return true;
}

bool SimulatedUser::undo()
{
    return perform({{}, {}, false, true}, [](EntryStore &entryStore) { return entryStore.undo(); });
}

bool SimulatedUser::redo()
{
    return perform({{}, {}, false, true}, [](EntryStore &entryStore) { return entryStore.redo(); });
}

bool SimulatedUser::retry(const ClientEntryId &id)
{
    return perform({id, {}, false, true}, [&](EntryStore &entryStore) { return entryStore.retryChange(id); });
}

bool SimulatedUser::sendAsNew(const ClientEntryId &id)
{
    return perform({id, {}, false, true}, [&](EntryStore &entryStore) { return entryStore.sendAsNew(id); });
}

/// The local state after the call is the expected state, even if the server must still confirm the
/// cancellation.
bool SimulatedUser::discard(const ClientEntryId &id)
{
    return perform({id, {}, false, true},
                   [&](EntryStore &entryStore) { return entryStore.discardChange(id); });
}

/// Keeps the server version, the local version, or both as separate entries.
bool SimulatedUser::resolveConflict(const ClientEntryId &id)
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
    return perform({id, {}, false, true},
                   [&](EntryStore &entryStore) { return entryStore.resolveConflict(resolution); });
}

void SimulatedUser::resolveAll()
{
    for (const Entry &entry : entries()) {
        if (entry.sync.state == SyncState::NeedsAttention || entry.sync.state == SyncState::Conflict)
            resolveEntry(entry);
    }
}

bool SimulatedUser::resolveEntry(const Entry &entry)
{
    const auto conflict = findConflict(unwrap(store().details(entry.id)));
    if (conflict && conflict->local == conflict->remote)
        m_trace.fail(QStringLiteral("%1 has a conflict between identical versions").arg(entry.id.toString()));
    const int choice = randomInt(4);
    if (choice == 0)
        return discard(entry.id);
    if (choice == 1 && !entry.deleted)
        return save(*createEditor(entry.id));
    if (choice == 3 && entry.sync.state == SyncState::Conflict)
        return resolveConflict(entry.id);
    if (choice == 2 || entry.sync.state == SyncState::Conflict)
        return sendAsNew(entry.id);
    return retry(entry.id);
}

std::vector<Entry> SimulatedUser::entries()
{
    std::vector<Entry> entries;
    for (const auto &[id, expected] : expectedEntries()) {
        if (const auto entry = store().entry(id))
            entries.push_back(*entry);
    }
    return entries;
}

/// Picks a random entry. Favors the most recently used entry, and sometimes includes entries from other
/// devices.
std::optional<ClientEntryId> SimulatedUser::randomEntry(bool unsyncedOnly)
{
    const bool includesOtherDevices = randomInt(4) == 0;
    std::vector<ClientEntryId> ids;
    for (const Entry &entry : entries()) {
        const bool isCandidate =
            unsyncedOnly ? entry.sync.state != SyncState::Synced
                         : includesOtherDevices || expectedEntries()[entry.id].device == &m_device;
        if (isCandidate)
            ids.push_back(entry.id);
    }
    if (ids.empty())
        return std::nullopt;
    if (randomInt(2) == 0 && std::find(ids.begin(), ids.end(), m_lastEntryId) != ids.end())
        return m_lastEntryId;
    return ids[static_cast<size_t>(randomInt(static_cast<int>(ids.size())))];
}

std::optional<SimulatedUser::Editor> SimulatedUser::createEditor(const ClientEntryId &id)
{
    const auto entry = store().entry(id);
    if (!entry || entry->deleted)
        return std::nullopt;
    return Editor{m_device.app->user, id, entry->fields,
                  entry->server ? std::optional(entry->server->version) : std::nullopt};
}

EntryFields SimulatedUser::randomFields()
{
    EntryFields fields;
    fields.value = Decimal::fromThousandths(1 + randomInt(900'000)).value();
    fields.recordedAt = {m_device.clock.now(), std::chrono::minutes(60 * (randomInt(24) - 11))};
    fields.category = randomInt(2) == 0 ? QString() : QStringLiteral("weight");
    fields.note = QStringLiteral("%1 %2").arg(m_device.name).arg(++m_counter);
    return fields;
}

EntryFields SimulatedUser::modifyRandomField(EntryFields fields)
{
    if (randomInt(2) == 0)
        fields.value = Decimal::fromThousandths(1 + randomInt(900'000)).value();
    else
        fields.note = QStringLiteral("%1 %2").arg(m_device.name).arg(++m_counter);
    return fields;
}

void SimulatedUser::verifyAfterRestart()
{
    const auto interruptedActionNode = m_interruptedActions.extract(m_device.app->user);
    const ActionInfo action = interruptedActionNode ? interruptedActionNode.mapped() : ActionInfo();
    m_editor.reset();
    const auto visible = unwrap(store().entriesAfter({}, {}, 1'000'000));
    int createdCount = 0;
    for (const Entry &entry : visible) {
        // Skip pulled entries. Another device may have saved them during a crash that it has not verified
        // yet.
        if (expectedEntries().count(entry.id) > 0 || unwrap(store().operations(entry.id)).isEmpty())
            continue;
        ++createdCount;
        const bool isExpected =
            action.canChangeAny || (action.addsEntry && entry.fields == action.expectedFields);
        if (!isExpected)
            m_trace.fail(QStringLiteral("an unexpected entry exists after a crash"));
        expectedEntries()[entry.id] = {entry.fields, &m_device};
    }
    if (createdCount > 1)
        m_trace.fail(QStringLiteral("an entry is duplicated after a crash"));
    for (auto &[id, expected] : expectedEntries()) {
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

void SimulatedUser::verifyAllEntries()
{
    for (const auto &[id, expected] : expectedEntries()) {
        if (expected.device == &m_device)
            verifyEntry(*m_device.app, id);
    }
}

void SimulatedUser::verifyEntry(const Device::Client &client, const ClientEntryId &id)
{
    const ExpectedEntries &expectedEntries = m_expectedState[client.user];
    const auto it = expectedEntries.find(id);
    if (m_interruptedActions.count(client.user) > 0 || it == expectedEntries.end() ||
        it->second.isConcurrentlyEdited || it->second.isCancelRequested || it->second.device != &m_device)
        return;
    const ExpectedEntry &expected = it->second;
    const auto fields = visibleFields(*client.store, id);
    if (fields != expected.fields)
        m_trace.fail(QStringLiteral("%1 is %2 locally, expected %3")
                         .arg(id.toString(), describe(fields), describe(expected.fields)));
    const auto entry = client.store->entry(id);
    if (entry && entry->sync.state == SyncState::Conflict && !expected.wasRejected)
        m_trace.fail(QStringLiteral("%1 has a conflict without a concurrent edit").arg(id.toString()));
}

} // namespace daybook
