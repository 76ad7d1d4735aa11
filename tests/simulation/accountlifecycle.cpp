#include "tests/simulation/accountlifecycle.h"

#include "sync/storage/maintenance/secureerase.h"
#include "sync/storage/tables/accountrepository.h"
#include "tests/simulation/simulateduser.h"
#include "tests/support/storefixture.h"

#include <algorithm>

namespace daybook {

AccountLifecycle::AccountLifecycle(Device &device, ExpectedState &expectedState, RecoveryChecker &checker,
                                   FieldGenerator &generator, Random &random, Coverage &coverage,
                                   Trace &trace)
    : m_device(device),
      m_expectedState(expectedState),
      m_checker(checker),
      m_generator(generator),
      m_random(random),
      m_trace(trace),
      m_actions("lifecycle", random, coverage)
{
    m_actions.add("add record without account", 3, [this] { return addLocalRecord(); });
    m_actions.add("adopt local records", 3, [this] { return adoptLocalRecords(); });
    m_actions.add("back up data folder", 2, [this] { return backUp(); });
    m_actions.add("export unsynced records", 2, [this] { return exportUnsynced(); });
    m_actions.add("discard exported records", 2, [this] { return discardExported(); });
}

/// A restore can bring back local records that were already adopted, so the first action after a restore
/// adopts them again.
void AccountLifecycle::performRandomAction()
{
    if (!m_device.app || m_device.app->process->isSuspended())
        return;
    if (std::exchange(m_seenRestoreCount, m_device.restoreCount()) < m_device.restoreCount())
        adoptLocalRecords();
    else
        m_trace.log(QStringLiteral("%1: %2").arg(m_device.name, m_actions.runRandom()));
}

/// Runs the user's \p action in the app. No lifecycle action deletes a record.
void AccountLifecycle::run(const std::function<void()> &action)
{
    m_checker.checkAllRecords(m_device, *m_device.app);
    m_device.app->process->run(action);
    m_checker.recordActionOnAllRecords(m_device, {.isDiscard = true});
}

void AccountLifecycle::wakeWorker()
{
    m_device.app->process->run(
        [worker = m_device.app->worker.get()] { worker->wake(AttemptTrigger::NewOperation); });
}

std::unique_ptr<RecordStore> AccountLifecycle::openStore(AccountId account)
{
    return unwrap(
        RecordStore::open({m_device.path(), m_device.schema(), account, &m_device.clock, &m_random}));
}

std::map<RecordId, Fields> AccountLifecycle::localOnlyRecords() const
{
    return recordsOf(unwrap(AccountRepository(m_device.connection()).localOnly()).id);
}

std::map<RecordId, Fields> AccountLifecycle::recordsOf(AccountId account) const
{
    std::map<RecordId, Fields> records;
    for (const Collection &collection : m_device.schema().collections) {
        for (const Record &record : storedRecords(m_device.connection(), collection, account))
            records.emplace(record.id, withLatestTypes(collection, record.fields));
    }
    return records;
}

bool AccountLifecycle::addLocalRecord()
{
    const Collection &collection = m_generator.randomCollection(m_device.schema());
    const Fields fields = m_generator.create(collection, m_device.clock.now());
    const auto localStore = openStore(unwrap(AccountRepository(m_device.connection()).localOnly()).id);
    std::optional<RecordId> id;
    run([&] { id = unwrap(localStore->create(collection.name, fields)); });
    if (id && localOnlyRecords().count(*id) == 0)
        m_trace.fail(QStringLiteral("a record that was added without an account is missing"));
    return id.has_value();
}

/// Backs up immediately before an adoption. A later restore then undoes the adoption on this device, but not
/// on the server.
bool AccountLifecycle::backUp()
{
    addLocalRecord();
    m_device.backUp();
    return adoptLocalRecords();
}

/// Verifies that each record is either local or in the account, even after a crash. After a restore, a record
/// may be in both.
bool AccountLifecycle::adoptLocalRecords()
{
    const UserName user = m_device.app->user;
    const auto before = localOnlyRecords();
    const ExpectedRecords &otherUserRecords =
        m_expectedState[user == UserName::Ann ? UserName::Bob : UserName::Ann];
    const auto belongsToOtherUser = [&otherUserRecords](const auto &record) {
        return otherUserRecords.count(record.first) > 0;
    };
    // A restore can bring back records that the other user has already adopted.
    if (std::any_of(before.begin(), before.end(), belongsToOtherUser))
        return false;
    const auto existing = recordsOf(m_device.accountId(user));
    const auto transfer = unwrap(AccountTransfer::open(
        {m_device.path(), m_device.schema(), m_device.accountId(user), &m_device.clock, &m_random}));
    const AccountId source = unwrap(AccountRepository(m_device.connection()).localOnly()).id;
    run([&] { unwrap(transfer->transferBatch(source)); });
    const auto after = localOnlyRecords();
    const auto store = openStore(m_device.accountId(user));
    for (const auto &[id, fields] : before) {
        if (existing.count(id) > 0) {
            // Adopted content that replaces a synced record leads to a conflict.
            if (existing.at(id) != fields && visibleFields(*store, id) == fields)
                m_expectedState[user][id] = {fields, &m_device, true};
            continue;
        }
        const bool isMoved = after.count(id) == 0;
        if (visibleFields(*store, id) != (isMoved ? std::optional(fields) : std::nullopt))
            m_trace.fail(QStringLiteral("%1 is missing or duplicated after adoption").arg(id.toString()));
        if (isMoved)
            m_expectedState[user][id] = {fields, &m_device, m_expectedState[user].count(id) > 0};
    }
    for (const auto &[id, fields] : recordsOf(m_device.accountId(user))) {
        if (existing.count(id) > 0 || before.count(id) > 0)
            continue;
        const auto isSame = [&content = fields](const auto &other) { return other.second == content; };
        if (std::any_of(existing.begin(), existing.end(), isSame))
            m_trace.fail(QStringLiteral("%1 is duplicated after adoption").arg(describe(fields)));
        m_expectedState[user][id] = {fields, &m_device};
    }
    wakeWorker();
    return after.size() < before.size();
}

bool AccountLifecycle::exportUnsynced()
{
    m_exportUser = m_device.app->user;
    m_exported =
        unwrap(unwrap(SecureErase::open({m_device.path(), m_device.schema(), m_device.accountId(m_exportUser),
                                         &m_device.clock, &m_random}))
                   ->unsyncedRecords());
    return !m_exported.isEmpty();
}

/// Discards the exported changes, and verifies that changes made after the export are kept.
bool AccountLifecycle::discardExported()
{
    const UserName user = m_device.app->user;
    const QList<Record> exportedRecords = std::exchange(m_exported, {});
    if (exportedRecords.isEmpty() || user != m_exportUser)
        return false;
    const AccountId account = m_device.accountId(user);
    QHash<RecordId, Record> before;
    for (const Record &record : exportedRecords)
        if (const auto current = openStore(account)->record(record.id))
            before.insert(record.id, *current);
    const auto erase =
        unwrap(SecureErase::open({m_device.path(), m_device.schema(), account, &m_device.clock, &m_random}));
    run([&] { unwrap(erase->discard(exportedRecords)); });
    const auto store = openStore(account);
    for (const Record &exportedRecord : exportedRecords) {
        if (!before.contains(exportedRecord.id))
            continue;
        const Record previous = before.value(exportedRecord.id);
        const auto visibleBefore = visibleFields(previous);
        const auto visible = visibleFields(*store, exportedRecord.id);
        m_expectedState[user][exportedRecord.id].savedVersions.clear(); // The history is discarded as well.
        if (visible == visibleBefore)
            continue;
        if (withLatestTypes(previous.collection, previous.fields) !=
                withLatestTypes(exportedRecord.collection, exportedRecord.fields) ||
            previous.deleted != exportedRecord.deleted)
            m_trace.fail(QStringLiteral("%1 was discarded with a change that was not exported")
                             .arg(exportedRecord.id.toString()));
        ExpectedRecord &expected = m_expectedState[user][exportedRecord.id];
        expected.fields = visible;
        expected.isCancelRequested = true;
        expected.wasDiscarded = true;
        expected.isConcurrentlyEdited |=
            m_checker.wasRolledBack(exportedRecord.id); // See SimulatedUser::discard().
    }
    wakeWorker();
    return true;
}

} // namespace daybook
