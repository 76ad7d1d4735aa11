#include "tests/simulation/accountlifecycle.h"

#include "sync/store/accountrepository.h"
#include "sync/store/recordtable.h"
#include "sync/store/secureerase.h"
#include "tests/simulation/simulateduser.h"
#include "tests/support/storefixture.h"

#include <algorithm>

namespace daybook {

AccountLifecycle::AccountLifecycle(Device &device, ExpectedState &expectedState, Random &random,
                                   Coverage &coverage, Trace &trace)
    : m_device(device),
      m_expectedState(expectedState),
      m_random(random),
      m_trace(trace),
      m_actions("lifecycle", random, coverage)
{
    m_actions.add("add entry without account", 3, [this] { return addLocalEntry(); });
    m_actions.add("adopt local entries", 3, [this] { return adoptLocalEntries(); });
    m_actions.add("back up data folder", 2, [this] { return backUp(); });
    m_actions.add("export unsynced entries", 2, [this] { return exportUnsynced(); });
    m_actions.add("discard exported entries", 2, [this] { return discardExported(); });
}

/// A restore can bring back local entries that were already adopted, so the first action after a restore
/// adopts them again.
void AccountLifecycle::performRandomAction()
{
    if (!m_device.app || m_device.app->process->isSuspended())
        return;
    if (std::exchange(m_seenRestoreCount, m_device.restoreCount()) < m_device.restoreCount())
        adoptLocalEntries();
    else
        m_trace.log(QStringLiteral("%1: %2").arg(m_device.name, m_actions.runRandom()));
}

std::unique_ptr<EntryStore> AccountLifecycle::openStore(AccountId account)
{
    return unwrap(EntryStore::open(m_device.path(), account, m_device.clock, m_random));
}

std::map<ClientEntryId, EntryFields> AccountLifecycle::localOnlyEntries() const
{
    return entriesOf(unwrap(AccountRepository(m_device.connection()).localOnly()).id);
}

std::map<ClientEntryId, EntryFields> AccountLifecycle::entriesOf(AccountId account) const
{
    const auto read = [](const Statement &row) -> Result<std::pair<ClientEntryId, EntryFields>> {
        const Entry entry = unwrap(readEntry(row));
        return std::pair(entry.id, entry.fields);
    };
    std::map<ClientEntryId, EntryFields> entries;
    for (const auto &[id, fields] :
         unwrap(selectAll(m_device.connection(),
                          QStringLiteral("SELECT %1 FROM entries WHERE account_id = ?").arg(entryColumns()),
                          read, account)))
        entries.emplace(id, fields);
    return entries;
}

bool AccountLifecycle::addLocalEntry()
{
    EntryFields fields;
    fields.value = Decimal::fromThousandths(++m_counter).value();
    fields.recordedAt = {m_device.clock.now(), {}};
    fields.note = QStringLiteral("%1, before").arg(m_device.name);
    const auto localStore = openStore(unwrap(AccountRepository(m_device.connection()).localOnly()).id);
    std::optional<ClientEntryId> id;
    run([&] { id = unwrap(localStore->addEntry(fields)); });
    if (id && localOnlyEntries().count(*id) == 0)
        m_trace.fail(QStringLiteral("an entry that was added without an account is missing"));
    return id.has_value();
}

/// Backs up immediately before an adoption. A later restore then undoes the adoption on this device, but not
/// on the server.
bool AccountLifecycle::backUp()
{
    addLocalEntry();
    m_device.backUp();
    return adoptLocalEntries();
}

/// Verifies that each entry is either local or in the account, even after a crash. After a restore, an entry
/// may be in both.
bool AccountLifecycle::adoptLocalEntries()
{
    const UserName user = m_device.app->user;
    const auto before = localOnlyEntries();
    const ExpectedEntries &otherUserEntries =
        m_expectedState[user == UserName::Ann ? UserName::Bob : UserName::Ann];
    const auto belongsToOtherUser = [&otherUserEntries](const auto &entry) {
        return otherUserEntries.count(entry.first) > 0;
    };
    // A restore can bring back entries that the other user has already adopted.
    if (std::any_of(before.begin(), before.end(), belongsToOtherUser))
        return false;
    const auto existing = entriesOf(m_device.accountId(user));
    const auto transfer =
        unwrap(AccountTransfer::open(m_device.path(), m_device.accountId(user), m_device.clock, m_random));
    run([&] { unwrap(transfer->transferBatch()); });
    const auto after = localOnlyEntries();
    const auto store = openStore(m_device.accountId(user));
    for (const auto &[id, fields] : before) {
        if (existing.count(id) > 0) {
            // Adopted content that replaces a synced entry leads to a conflict.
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
    for (const auto &[id, fields] : entriesOf(m_device.accountId(user))) {
        if (existing.count(id) > 0 || before.count(id) > 0)
            continue;
        const auto isSame = [&content = fields](const auto &other) { return other.second == content; };
        if (std::any_of(existing.begin(), existing.end(), isSame))
            m_trace.fail(QStringLiteral("%1 is duplicated after adoption").arg(describe(fields)));
        m_expectedState[user][id] = {fields, &m_device};
    }
    run([worker = m_device.app->worker.get()] { worker->wake(AttemptTrigger::NewOperation); });
    return after.size() < before.size();
}

bool AccountLifecycle::exportUnsynced()
{
    m_exportUser = m_device.app->user;
    m_exported = unwrap(
        unwrap(SecureErase::open(m_device.path(), m_device.accountId(m_exportUser), m_device.clock, m_random))
            ->unsyncedEntries());
    return !m_exported.isEmpty();
}

/// Discards the exported changes, and verifies that changes made after the export are kept.
bool AccountLifecycle::discardExported()
{
    const UserName user = m_device.app->user;
    const QList<Entry> exportedEntries = std::exchange(m_exported, {});
    if (exportedEntries.isEmpty() || user != m_exportUser)
        return false;
    const AccountId account = m_device.accountId(user);
    QHash<ClientEntryId, Entry> before;
    for (const Entry &entry : exportedEntries)
        if (const auto current = openStore(account)->entry(entry.id))
            before.insert(entry.id, *current);
    const auto erase = unwrap(SecureErase::open(m_device.path(), account, m_device.clock, m_random));
    run([&] { unwrap(erase->discard(exportedEntries)); });
    const auto store = openStore(account);
    for (const Entry &exportedEntry : exportedEntries) {
        if (!before.contains(exportedEntry.id))
            continue;
        const Entry previous = before.value(exportedEntry.id);
        const auto visibleBefore = previous.deleted ? std::nullopt : std::optional(previous.fields);
        const auto visible = visibleFields(*store, exportedEntry.id);
        m_expectedState[user][exportedEntry.id].savedVersions.clear(); // The history is discarded as well.
        if (visible == visibleBefore)
            continue;
        if (previous.fields != exportedEntry.fields || previous.deleted != exportedEntry.deleted)
            m_trace.fail(QStringLiteral("%1 was discarded with a change that was not exported")
                             .arg(exportedEntry.id.toString()));
        ExpectedEntry &expected = m_expectedState[user][exportedEntry.id];
        expected.fields = visible;
        expected.isCancelRequested = true;
    }
    run([worker = m_device.app->worker.get()] { worker->wake(AttemptTrigger::NewOperation); });
    return true;
}

} // namespace daybook
