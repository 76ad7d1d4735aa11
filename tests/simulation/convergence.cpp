#include "tests/simulation/simulation.h"

#include "sync/sql/statement.h"
#include "sync/store/integrity/integritycheck.h"
#include "sync/store/recordtable.h"
#include "tests/simulation/expectations.h"
#include "tests/support/storefixture.h"

#include <algorithm>
#include <set>

namespace daybook {

namespace {

using std::chrono::hours;

constexpr std::chrono::minutes longestPause(11); ///< that the server asked for before everything worked
constexpr Milliseconds longEnough = hours(6);    ///< for everything to arrive once everything works
constexpr int maximumRounds = 20; ///< of waiting and of what the person does about what is left

/// What is still to be sent and held back by nothing; and where it stands, for whoever looks into a failure.
QStringList whatIsOnItsWay(Computer &computer)
{
    const auto describe = [](const Statement &row) -> Result<QString> {
        return QStringLiteral("%1 of %2, %3 attempts, %4")
            .arg(name(static_cast<OperationState>(row.number(0))), row.id<ClientEntryId>(1).toString())
            .arg(row.number(2))
            .arg(row.text(3));
    };
    return must(selectAll(computer.connection(),
                          QStringLiteral("SELECT state, local_entity_id, attempt_count, last_error_code "
                                         "FROM offline_operations AS one WHERE account_id = ? AND state <= 2 "
                                         "AND NOT EXISTS (SELECT 1 FROM offline_operations AS other "
                                         "WHERE other.account_id = one.account_id AND other.state <= 5 "
                                         "AND other.local_entity_id = one.local_entity_id "
                                         "AND other.seq < one.seq) ORDER BY seq"),
                          describe, computer.accountOf(computer.current())));
}

std::optional<EntryFields> fieldsOf(const ServedEntries &served, const ClientEntryId &id)
{
    const auto found = served.find(id);
    const bool isThere = found != served.end() && !found->second.deleted;
    return isThere ? std::optional(found->second.fields) : std::nullopt;
}

} // namespace

/// Everything works again; whoever is at a computer sees to it that all is sent.
void World::settle()
{
    m_story.tell(QStringLiteral("everything works again"));
    m_network.weather = {};
    m_network.isUp = true;
    m_crashAt.reset();
    m_stopsWhenItSends = nullptr;
    m_server.crashAt(std::nullopt);
    settleAll();
    if (m_isServerRestored) // some learn only now what it lost
        settleAll();
}

void World::settleAll()
{
    for (Place &place : m_places) {
        place.computer->isPluggedIn = true;
        if (place.computer->window && place.computer->window->process->isStopped())
            place.computer->window->process->resume();
        pass(std::chrono::minutes(2)); // also for what crashed to be started again
        for (const Owner owner : place.computer->owners()) {
            if (m_story.goesOn())
                settle(place, owner);
        }
    }
    pass(longestPause);
    for (Place &place : m_places) {
        for (const Owner owner : place.computer->owners())
            catchUp(place, owner);
    }
}

/// With what the others have sent since.
void World::catchUp(Place &place, Owner owner)
{
    place.computer->signIn(owner);
    startWindow(place);
    for (int halfMinutes = 4; halfMinutes > 0 && m_story.goesOn(); --halfMinutes) {
        signInWhereAsked(*place.computer);
        pass(std::chrono::seconds(30));
    }
}

void World::settle(Place &place, Owner owner)
{
    Computer &computer = *place.computer;
    computer.signIn(owner);
    startWindow(place);
    for (int round = 0; round < maximumRounds && m_story.goesOn(); ++round) {
        const Milliseconds end = m_schedule.now() + longEnough;
        while (!whatIsOnItsWay(computer).isEmpty() && m_schedule.now() < end && m_story.goesOn()) {
            signInWhereAsked(computer);
            pass(std::chrono::seconds(30));
        }
        if (const QStringList left = whatIsOnItsWay(computer); !left.isEmpty())
            return m_story.fail(
                QStringLiteral("%1 does not send %2").arg(computer.name, left.join(QLatin1String("; "))));
        if (must(computer.window->store->queueSummary()).unfinished() == 0)
            return place.user->lookAtAll();
        place.user->resolveAll();
    }
    if (m_story.goesOn())
        m_story.fail(QStringLiteral("what the person does about the queue of %1 does not empty it")
                         .arg(computer.name));
}

void World::compare()
{
    for (const Owner owner : bothOwners) {
        const ServedEntries there = served(owner);
        compareWithMeant(owner, there);
        checkNothingVanished(owner, there);
        for (const Place &place : m_places)
            if (place.computer->knows(owner))
                compareWithShown(*place.computer, owner, there);
    }
    for (const Place &place : m_places)
        checkStore(*place.computer);
}

ServedEntries World::served(Owner owner) const
{
    ServedEntries served;
    for (const ServedEntry &entry : m_server.entries(owner))
        served[entry.id] = entry;
    return served;
}

/// The server has what was meant, all of it and nothing else.
void World::compareWithMeant(Owner owner, const ServedEntries &served)
{
    for (const auto &[id, meant] : m_ledger[owner]) {
        const auto there = fieldsOf(served, id);
        if (!meant.isContested && there != meant.fields)
            m_story.fail(QStringLiteral("%1 is %2 on the server instead of %3")
                             .arg(id.toString(), describe(there), describe(meant.fields)));
    }
    for (const auto &[id, entry] : served) {
        if (m_ledger[owner].count(id) == 0)
            m_story.fail(QStringLiteral("the server has %1, which nobody recorded").arg(id.toString()));
    }
}

void World::compareWithShown(const Computer &computer, Owner owner, const ServedEntries &served)
{
    const auto store =
        must(AccountStore::open(computer.path(), computer.accountOf(owner), m_server.clock(), m_random));
    std::set<ClientEntryId> ids;
    for (const auto &[id, entry] : served)
        ids.insert(id);
    for (const Entry &entry : must(store->entriesAfter({}, {}, 1'000'000)))
        ids.insert(entry.id);
    for (const ClientEntryId &id : ids) {
        if (const auto shown = shownFields(*store, id); shown != fieldsOf(served, id))
            m_story.fail(
                QStringLiteral("%1 shows %2 as %3, the server has %4")
                    .arg(computer.name, id.toString(), describe(shown), describe(fieldsOf(served, id))));
    }
}

/// What is still known of an entry: on the server, on some screen or in its past.
QStringList World::partsLeft(Owner owner, const ClientEntryId &id, const ServedEntries &served) const
{
    QStringList left;
    if (const auto fields = fieldsOf(served, id))
        left += partsOf(*fields);
    for (const Place &place : m_places) {
        const Computer &computer = *place.computer;
        if (!computer.knows(owner))
            continue;
        const AccountId account = computer.accountOf(owner);
        if (const auto entry = must(EntryRepository(computer.connection(), account).find(id)))
            left += partsOf(entry->fields);
        for (const PastEntry &past : historyOf(computer.connection(), account, id))
            left += partsOf(past.fields);
        const auto purged = must(selectAll(
            computer.connection(),
            QStringLiteral("SELECT value, recorded_at, recorded_offset, category, note "
                           "FROM simulation_purged WHERE account_id = ? AND local_id = ?"),
            [](const Statement &row) { return readFields(row, 0); }, account, id));
        for (const EntryFields &fields : purged)
            left += partsOf(fields);
    }
    return left;
}

/// Whatever people made of an entry is what it is by now, or can be found in its past.
void World::checkNothingVanished(Owner owner, const ServedEntries &served)
{
    for (const auto &[id, meant] : m_ledger[owner]) {
        const QStringList left = partsLeft(owner, id, served);
        for (const EntryFields &saved : meant.saved) {
            for (const QString &part : partsOf(saved)) {
                if (!left.contains(part))
                    return m_story.fail(
                        QStringLiteral("\"%1\" of %2 is nowhere any more").arg(part, id.toString()));
            }
        }
    }
}

void World::checkStore(const Computer &computer)
{
    Connection &connection = computer.connection();
    for (const Finding &finding : must(audit(connection)).findings)
        m_story.fail(QStringLiteral("invariant %1 on %2: %3")
                         .arg(finding.invariant)
                         .arg(computer.name, finding.detail));
    const auto readText = [](const Statement &row) -> Result<QString> { return row.text(0); };
    for (const QString &what :
         must(selectAll(connection, QStringLiteral("SELECT what FROM simulation_broken"), readText)))
        m_story.fail(what);
    const auto readMove = [this](const Statement &row) -> Result<bool> {
        const auto from = static_cast<OperationState>(row.number(0));
        const auto to = static_cast<OperationState>(row.number(1));
        if (!mayBecome(from, to))
            m_story.fail(QStringLiteral("%1 became %2").arg(name(from), name(to)));
        m_coverage.count(transitionName(from, to), row.number(2));
        return true;
    };
    must(selectAll(connection,
                   QStringLiteral("SELECT from_state, to_state, times FROM simulation_transitions"),
                   readMove));
}

} // namespace daybook
