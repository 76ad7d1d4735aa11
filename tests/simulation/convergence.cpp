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

constexpr std::chrono::minutes maxRetryAfter(11);     ///< Exceeds every injected Retry-After.
constexpr Milliseconds convergenceTimeout = hours(6); ///< Time to drain a queue without faults.
constexpr int maxResolveRounds = 20;                  ///< Rounds of syncing and resolving failures.

/// Describes each operation of the current user that is ready or in flight and is not blocked by an earlier
/// operation.
QStringList describeSendableOperations(Device &device)
{
    const auto describe = [](const Statement &row) -> Result<QString> {
        return QStringLiteral("%1 of %2, %3 attempts, %4")
            .arg(name(static_cast<OperationState>(row.number(0))), row.id<ClientEntryId>(1).toString())
            .arg(row.number(2))
            .arg(row.text(3));
    };
    return unwrap(
        selectAll(device.connection(),
                  QStringLiteral("SELECT state, local_entity_id, attempt_count, last_error_code "
                                 "FROM offline_operations AS one WHERE account_id = ? AND state <= 2 "
                                 "AND NOT EXISTS (SELECT 1 FROM offline_operations AS other "
                                 "WHERE other.account_id = one.account_id AND other.state <= 5 "
                                 "AND other.local_entity_id = one.local_entity_id "
                                 "AND other.seq < one.seq) ORDER BY seq"),
                  describe, device.accountId(device.currentUser())));
}

std::optional<EntryFields> serverFields(const ServerSideEntries &serverEntries, const ClientEntryId &id)
{
    const auto it = serverEntries.find(id);
    const bool exists = it != serverEntries.end() && !it->second.deleted;
    return exists ? std::optional(it->second.fields) : std::nullopt;
}

} // namespace

/// Stops injecting faults and lets every device sync until its queue is empty.
void Simulation::converge()
{
    m_trace.log(QStringLiteral("fault injection ends"));
    m_network.faultRates = {};
    m_network.isUp = true;
    m_crashAt.reset();
    m_deviceToSuspend = nullptr;
    m_server.crashAt(std::nullopt);
    drainAllQueues();
    if (m_isServerRestored) // Some devices detect the restore only during the first pass.
        drainAllQueues();
}

void Simulation::drainAllQueues()
{
    for (Node &node : m_nodes) {
        node.device->isConnected = true;
        if (node.device->app && node.device->app->process->isStopped())
            node.device->app->process->resume();
        advance(std::chrono::minutes(2)); // Also lets crashed apps restart.
        for (const UserName user : node.device->users()) {
            if (m_trace.isPassing())
                drainQueue(node, user);
        }
    }
    advance(maxRetryAfter);
    for (Node &node : m_nodes) {
        for (const UserName user : node.device->users())
            catchUp(node, user);
    }
}

/// Pulls the changes that the other devices have sent in the meantime.
void Simulation::catchUp(Node &node, UserName user)
{
    node.device->signIn(user);
    startApp(node);
    for (int halfMinutes = 4; halfMinutes > 0 && m_trace.isPassing(); --halfMinutes) {
        signInIfRequired(*node.device);
        advance(std::chrono::seconds(30));
    }
}

void Simulation::drainQueue(Node &node, UserName user)
{
    Device &device = *node.device;
    device.signIn(user);
    startApp(node);
    for (int round = 0; round < maxResolveRounds && m_trace.isPassing(); ++round) {
        const Milliseconds end = m_scheduler.now() + convergenceTimeout;
        while (!describeSendableOperations(device).isEmpty() && m_scheduler.now() < end &&
               m_trace.isPassing()) {
            signInIfRequired(device);
            advance(std::chrono::seconds(30));
        }
        if (const QStringList unsent = describeSendableOperations(device); !unsent.isEmpty())
            return m_trace.fail(
                QStringLiteral("%1 never sends %2").arg(device.name, unsent.join(QLatin1String("; "))));
        if (unwrap(device.app->store->queueSummary()).unfinished() == 0)
            return node.user->verifyAllEntries();
        node.user->resolveAll();
    }
    if (m_trace.isPassing())
        m_trace.fail(
            QStringLiteral("the queue of %1 is not empty after resolving all failures").arg(device.name));
}

void Simulation::verifyFinalState()
{
    for (const UserName user : allUsers) {
        const ServerSideEntries serverEntries = readServerEntries(user);
        verifyServerState(user, serverEntries);
        verifyNoDataLoss(user, serverEntries);
        for (const Node &node : m_nodes)
            if (node.device->hasAccount(user))
                verifyDeviceState(*node.device, user, serverEntries);
    }
    for (const Node &node : m_nodes)
        verifyStore(*node.device);
}

ServerSideEntries Simulation::readServerEntries(UserName user) const
{
    ServerSideEntries serverEntries;
    for (const ServerSideEntry &entry : m_server.entries(user))
        serverEntries[entry.id] = entry;
    return serverEntries;
}

/// Verifies that the server has exactly the expected entries.
void Simulation::verifyServerState(UserName user, const ServerSideEntries &serverEntries)
{
    for (const auto &[id, expected] : m_expectedState[user]) {
        const auto actual = serverFields(serverEntries, id);
        if (!expected.isConcurrentlyEdited && actual != expected.fields)
            m_trace.fail(QStringLiteral("%1 is %2 on the server, expected %3")
                             .arg(id.toString(), describe(actual), describe(expected.fields)));
    }
    for (const auto &[id, entry] : serverEntries) {
        if (m_expectedState[user].count(id) == 0)
            m_trace.fail(QStringLiteral("the server has %1, which no user created").arg(id.toString()));
    }
}

void Simulation::verifyDeviceState(const Device &device, UserName user,
                                   const ServerSideEntries &serverEntries)
{
    const auto store =
        unwrap(EntryStore::open(device.path(), device.accountId(user), m_server.clock(), m_random));
    std::set<ClientEntryId> ids;
    for (const auto &[id, entry] : serverEntries)
        ids.insert(id);
    for (const Entry &entry : unwrap(store->entriesAfter({}, {}, 1'000'000)))
        ids.insert(entry.id);
    for (const ClientEntryId &id : ids) {
        if (const auto visible = visibleFields(*store, id); visible != serverFields(serverEntries, id))
            m_trace.fail(QStringLiteral("%1 has %2 as %3, but the server has %4")
                             .arg(device.name, id.toString(), describe(visible),
                                  describe(serverFields(serverEntries, id))));
    }
}

/// Returns all field values of entry \p id that exist on the server, on a device, or in a revision history.
QStringList Simulation::recoverableValues(UserName user, const ClientEntryId &id,
                                          const ServerSideEntries &serverEntries) const
{
    QStringList values;
    if (const auto fields = serverFields(serverEntries, id))
        values += fieldValues(*fields);
    for (const Node &node : m_nodes) {
        const Device &device = *node.device;
        if (!device.hasAccount(user))
            continue;
        const AccountId account = device.accountId(user);
        if (const auto entry = unwrap(RecordTable(device.connection(), account).find(id)))
            values += fieldValues(entry->fields);
        for (const Revision &revision : historyOf(device.connection(), account, id))
            values += fieldValues(revision.fields);
        const auto purged = unwrap(selectAll(
            device.connection(),
            QStringLiteral("SELECT value, recorded_at, recorded_offset, category, note "
                           "FROM simulation_purged WHERE account_id = ? AND local_id = ?"),
            [](const Statement &row) { return readFields(row, 0); }, account, id));
        for (const EntryFields &fields : purged)
            values += fieldValues(fields);
    }
    return values;
}

/// Verifies that every value that a user saved is either current or in a revision history.
void Simulation::verifyNoDataLoss(UserName user, const ServerSideEntries &serverEntries)
{
    for (const auto &[id, expected] : m_expectedState[user]) {
        const QStringList recoverable = recoverableValues(user, id, serverEntries);
        for (const EntryFields &saved : expected.savedVersions) {
            for (const QString &value : fieldValues(saved)) {
                if (!recoverable.contains(value))
                    return m_trace.fail(QStringLiteral("\"%1\" of %2 is lost").arg(value, id.toString()));
            }
        }
    }
}

void Simulation::verifyStore(const Device &device)
{
    Connection &connection = device.connection();
    for (const Violation &violation : unwrap(checkIntegrity(connection)).violations)
        m_trace.fail(QStringLiteral("invariant %1 on %2: %3")
                         .arg(violation.invariant)
                         .arg(device.name, violation.detail));
    const auto readText = [](const Statement &row) -> Result<QString> { return row.text(0); };
    for (const QString &message :
         unwrap(selectAll(connection, QStringLiteral("SELECT what FROM simulation_broken"), readText)))
        m_trace.fail(message);
    const auto readTransition = [this](const Statement &row) -> Result<bool> {
        const auto from = static_cast<OperationState>(row.number(0));
        const auto to = static_cast<OperationState>(row.number(1));
        if (!canTransition(from, to))
            m_trace.fail(QStringLiteral("invalid transition from %1 to %2").arg(name(from), name(to)));
        m_coverage.count(transitionName(from, to), row.number(2));
        return true;
    };
    unwrap(selectAll(connection,
                     QStringLiteral("SELECT from_state, to_state, times FROM simulation_transitions"),
                     readTransition));
}

} // namespace daybook
