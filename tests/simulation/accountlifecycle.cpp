#include "tests/simulation/accountlifecycle.h"

#include "sync/store/accountrepository.h"
#include "sync/store/recordtable.h"
#include "tests/simulation/simulateduser.h"
#include "tests/support/storefixture.h"

#include <algorithm>

namespace daybook {

Passage::Passage(Computer &computer, Ledger &ledger, Random &random, Coverage &coverage, Story &story)
    : m_computer(computer),
      m_ledger(ledger),
      m_random(random),
      m_story(story),
      m_acts("passage", random, coverage)
{
    m_acts.add("record without an account", 3, [this] { return record(); });
    m_acts.add("move earlier entries in", 3, [this] { return moveIn(); });
    m_acts.add("back up the data folder", 2, [this] { return backUp(); });
    m_acts.add("write down what is unsynced", 2, [this] { return writeDown(); });
    m_acts.add("give up what is written down", 2, [this] { return giveUp(); });
}

/// What is there again since the data folder was restored is moved in again.
void Passage::act()
{
    if (!m_computer.window || m_computer.window->process->isStopped())
        return;
    if (std::exchange(m_restores, m_computer.restores()) < m_computer.restores())
        moveIn();
    else
        m_story.tell(QStringLiteral("%1: %2").arg(m_computer.name, m_acts.draw()));
}

std::unique_ptr<AccountStore> Passage::storeOf(AccountId account)
{
    return must(AccountStore::open(m_computer.path(), account, m_computer.clock, m_random));
}

std::map<ClientEntryId, EntryFields> Passage::earlier() const
{
    return entriesOf(must(AccountRepository(m_computer.connection()).localOnly()).id);
}

std::map<ClientEntryId, EntryFields> Passage::entriesOf(AccountId account) const
{
    const auto read = [](const Statement &row) -> Result<std::pair<ClientEntryId, EntryFields>> {
        const Entry entry = must(readEntry(row));
        return std::pair(entry.id, entry.fields);
    };
    std::map<ClientEntryId, EntryFields> entries;
    for (const auto &[id, fields] :
         must(selectAll(m_computer.connection(),
                        QStringLiteral("SELECT %1 FROM entries WHERE account_id = ?").arg(entryColumns()),
                        read, account)))
        entries.emplace(id, fields);
    return entries;
}

bool Passage::record()
{
    EntryFields fields;
    fields.value = DecimalValue::fromThousandths(++m_made).value();
    fields.recordedAt = {m_computer.clock.now(), {}};
    fields.note = QStringLiteral("%1, before").arg(m_computer.name);
    const auto nobodys = storeOf(must(AccountRepository(m_computer.connection()).localOnly()).id);
    std::optional<ClientEntryId> id;
    run([&] { id = must(nobodys->addEntry(fields)); });
    if (id && earlier().count(*id) == 0)
        m_story.fail(QStringLiteral("what was recorded without an account is not there"));
    return id.has_value();
}

/// Just before something is moved in, which is undone here where the data folder is restored, and nowhere
/// else.
bool Passage::backUp()
{
    record();
    m_computer.backUp();
    return moveIn();
}

/// Wherever it crashes, each is in one of the two; what a restored data folder has once more may be in both.
bool Passage::moveIn()
{
    const Owner owner = m_computer.window->owner;
    const auto before = earlier();
    const Meanings &ofOther = m_ledger[owner == Owner::Ann ? Owner::Bob : Owner::Ann];
    const auto isOfOther = [&ofOther](const auto &entry) { return ofOther.count(entry.first) > 0; };
    if (std::any_of(before.begin(), before.end(), isOfOther)) // moved in before the data folder was restored
        return false;
    const auto known = entriesOf(m_computer.accountOf(owner));
    const auto handover =
        must(Handover::open(m_computer.path(), m_computer.accountOf(owner), m_computer.clock, m_random));
    run([&] { must(handover->adoptSome()); });
    const auto after = earlier();
    const auto store = storeOf(m_computer.accountOf(owner));
    for (const auto &[id, fields] : before) {
        if (known.count(id) > 0) {
            // Adopted content that replaces a synced entry leads to a conflict.
            if (known.at(id) != fields && shownFields(*store, id) == fields)
                m_ledger[owner][id] = {fields, &m_computer, true};
            continue;
        }
        const bool isMoved = after.count(id) == 0;
        if (shownFields(*store, id) != (isMoved ? std::optional(fields) : std::nullopt))
            m_story.fail(QStringLiteral("%1 is not in one place after moving").arg(id.toString()));
        if (isMoved)
            m_ledger[owner][id] = {fields, &m_computer, m_ledger[owner].count(id) > 0};
    }
    for (const auto &[id, fields] : entriesOf(m_computer.accountOf(owner))) {
        if (known.count(id) > 0 || before.count(id) > 0)
            continue;
        const auto isSame = [&content = fields](const auto &other) { return other.second == content; };
        if (std::any_of(known.begin(), known.end(), isSame))
            m_story.fail(QStringLiteral("%1 is there twice after moving").arg(describe(fields)));
        m_ledger[owner][id] = {fields, &m_computer};
    }
    run([worker = m_computer.window->worker.get()] { worker->wake(AttemptTrigger::NewOperation); });
    return after.size() < before.size();
}

bool Passage::writeDown()
{
    m_writer = m_computer.window->owner;
    m_written = must(
        must(Handover::open(m_computer.path(), m_computer.accountOf(m_writer), m_computer.clock, m_random))
            ->unsynced());
    return !m_written.isEmpty();
}

/// What the server is known to have is left; what changed since it was written down stays.
bool Passage::giveUp()
{
    const Owner owner = m_computer.window->owner;
    const QList<Entry> written = std::exchange(m_written, {});
    if (written.isEmpty() || owner != m_writer)
        return false;
    const AccountId account = m_computer.accountOf(owner);
    QHash<ClientEntryId, Entry> before;
    for (const Entry &entry : written)
        if (const auto now = storeOf(account)->entry(entry.id))
            before.insert(entry.id, *now);
    const auto handover = must(Handover::open(m_computer.path(), account, m_computer.clock, m_random));
    run([&] { must(handover->discard(written)); });
    const auto store = storeOf(account);
    for (const Entry &known : written) {
        if (!before.contains(known.id))
            continue;
        const Entry was = before.value(known.id);
        const auto shownBefore = was.deleted ? std::nullopt : std::optional(was.fields);
        const auto shown = shownFields(*store, known.id);
        m_ledger[owner][known.id].saved.clear(); // nothing of it stays
        if (shown == shownBefore)
            continue;
        if (was.fields != known.fields || was.deleted != known.deleted)
            m_story.fail(QStringLiteral("%1 was given up with a change that nobody wrote down")
                             .arg(known.id.toString()));
        Meant &meant = m_ledger[owner][known.id];
        meant.fields = shown;
        meant.isGivenUp = true;
    }
    run([worker = m_computer.window->worker.get()] { worker->wake(AttemptTrigger::NewOperation); });
    return true;
}

} // namespace daybook
