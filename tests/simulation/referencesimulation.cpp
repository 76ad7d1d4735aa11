#include "tests/simulation/referencesimulation.h"

#include "sync/internal/protocol/endpoints.h"
#include "sync/storage/maintenance/accounttransfer.h"
#include "tests/simulation/failpointtargets.h"
#include "tests/simulation/operationexchange.h"
#include "tests/support/sitecollections.h"
#include "tests/support/storefixture.h"
#include "tests/support/testhooks.h"

#include <QCoreApplication>

#include <thread>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr int referenceStepsPerRun = 250;
constexpr int maxReferenceSyncRounds = 80;

} // namespace

ReferenceSimulation::ReferenceSimulation(const ServerSnapshot &snapshot, quint64 seed, Coverage &coverage)
    : m_hasSeparateRecords(seed % 3 == 1),
      m_random(seed),
      m_coverage(coverage),
      m_server(snapshot),
      m_network(m_scheduler, m_random, m_server, coverage),
      m_events("references", m_random, coverage)
{
    m_scheduler.attachClock(m_server.clock());
    m_server.onExecuted = [this](UserName, const QByteArray &) { m_network.wakeLongPolls(); };
    m_server.onRecordChanged = [](const ServerSideRecord &, const ServerSideRecord &) {};
    m_backend.onViolation = [this](const ForeignKeyBackend::Violation &violation) { judge(violation); };
    m_network.onSent = [this](const auto &process, const auto &request) { handleSent(*process, request); };
    m_network.onDelivered = [](const auto &, const auto &, const auto &handle) { handle(); };
    for (int &rate : m_network.faultRates.perMille)
        rate = randomInt(30);
    // A rejection leaves its key unused, so no client could prevent the execution of a duplicate.
    const NetworkFault omitted =
        m_hasSeparateRecords ? NetworkFault::Rejection : NetworkFault::DuplicateRequest;
    m_network.faultRates.perMille[size_t(omitted)] = 0;
    setFailpointHandler([this, mainThread = std::this_thread::get_id()](Failpoint point) {
        if (std::this_thread::get_id() == mainThread && m_crashAt == point)
            throw SimulatedCrash{*std::exchange(m_crashAt, std::nullopt)};
    });

    for (const QString &name : {u"desk"_s, u"laptop"_s, u"attic"_s}) {
        const Device::Sessions sessions{{UserName::Ann, snapshot.sessions.at(UserName::Ann)[m_nodes.size()]}};
        auto device = std::make_unique<Device>(name, Release::Sites, m_scheduler, m_network,
                                               snapshot.accountIds, sessions, seed * 7919 + m_nodes.size());
        device->onRecordsChanged = [](const Device::Client &, const QList<RecordId> &) {};
        device->onStoreFailed = [this](const Error &error) { m_trace.fail("store: "_L1 + error.detail); };
        const AccountId local = unwrap(AccountRepository(device->connection()).localOnly()).id;
        auto localStore =
            unwrap(RecordStore::open({device->path(), siteSchema(), local, &device->clock, &m_random}));
        m_nodes.push_back({std::move(device),
                           std::make_unique<SiteUser>(name, m_hasSeparateRecords, m_random, coverage),
                           std::move(localStore)});
        m_nodes.back().device->startApp();
    }
    addEvents(seed % 3 == 0);
}

ReferenceSimulation::~ReferenceSimulation()
{
    m_crashAt.reset();
    m_nodes.clear();
    setFailpointHandler(nullptr);
}

void ReferenceSimulation::addEvents(bool hasRollbacks)
{
    m_events.add("work", 50, [this](Node &node) {
        for (int count = 1 + randomInt(3); count > 0; --count) {
            m_trace.log(
                u"%1: %2"_s.arg(node.device->name, node.user->performRandomAction(*node.device->app->store)));
            noteOrphans(node);
        }
        return true;
    });
    m_events.add("work without account", 12,
                 [](Node &node) { return !node.user->performRandomAction(*node.localStore).isEmpty(); });
    m_events.add("transfer", 1, [this](Node &node) { return transfer(node); });
    m_events.add("resolve", 4, [this](Node &node) {
        const int count = node.user->resolveFailures(*node.device->app->store);
        if (count > 0 && m_hasSeparateRecords)
            m_trace.fail(u"a record needs attention"_s);
        return count > 0;
    });
    m_events.add("connect or disconnect", 6, [](Node &node) {
        node.device->isConnected = !node.device->isConnected;
        return true;
    });
    m_events.add("kill app", 2, [](Node &node) {
        node.device->app->process->kill();
        return true;
    });
    m_events.add("run second process", 1, [](Node &node) {
        if (node.device->cli)
            node.device->kill(node.device->cli);
        else
            node.device->startCli();
        return true;
    });
    if (!hasRollbacks)
        return;
    m_backups.push_back(m_server.backUp());
    m_events.add("back up server", 2, [this](Node &) {
        m_backups.push_back(m_server.backUp());
        return true;
    });
    m_events.add("restore server", 1, [this](Node &) {
        m_server.restore(m_backups[size_t(randomInt(m_backups.size()))], false);
        m_network.wakeLongPolls();
        return true;
    });
}

bool ReferenceSimulation::transfer(Node &node)
{
    const auto mover = unwrap(AccountTransfer::open(node.device->app->store->handle()));
    bool hasMoved = false;
    while (unwrap(mover->transferBatch(node.localStore->account().id)) > 0)
        hasMoved = true;
    node.localStore->takeUndoHistory();
    return hasMoved;
}

/// Finds the orphans without the library's query, which is under test.
void ReferenceSimulation::noteOrphans(Node &node)
{
    QHash<RecordId, Record> visible;
    for (const Collection &collection : siteSchema().collections) {
        for (const auto stored =
                 storedRecords(node.device->connection(), collection, node.device->accountId(UserName::Ann));
             const Record &record : stored) {
            if (!record.deleted)
                visible.insert(record.id, record);
        }
    }
    node.deletedIds.removeIf([&visible](const RecordId &id) { return visible.contains(id); });
    for (const auto earlier = std::exchange(node.visibleIds, visible.keys()); const RecordId &id : earlier) {
        if (!visible.contains(id))
            node.deletedIds += id;
    }
    for (const Record &record : std::as_const(visible)) {
        for (const auto &[name, value] : record.fields) {
            if (const auto target = RecordId::fromString(std::get<QString>(value));
                target && !visible.contains(*target))
                node.orphans += record.id;
        }
    }
}

void ReferenceSimulation::handleSent(const SimulatedProcess &process, const TransportRequest &request)
{
    const auto node = std::ranges::find_if(
        m_nodes, [&](const Node &candidate) { return candidate.device->ownsProcess(process); });
    const QList<TransportRequest> operations = splitOperations(request);
    for (const TransportRequest &operation : operations) {
        m_senders.insert(operation.header(header::idempotencyKey), &*node);
        m_trace.log(u"%1 sends %2 %3 %4 %5"_s.arg(node->device->name, QString::fromLatin1(operation.method),
                                                  operation.url.path(), QString::fromUtf8(operation.body),
                                                  QString::fromLatin1(operation.header("If-Match"))));
    }
    if (!operations.isEmpty())
        noteOrphans(*node);
}

void ReferenceSimulation::judge(const ForeignKeyBackend::Violation &violation)
{
    const Node *sender = m_senders.value(violation.key);
    const auto other = m_server.find(violation.isDeletion ? violation.referrer : violation.target);
    const bool isRace = other && m_senders.value(other->lastOperation) != sender;
    const QString description = u"the backend rejects the %1 of %2: %3 refers to %4"_s.arg(
        violation.isDeletion ? "deletion"_L1 : "write"_L1, sender->device->name,
        violation.referrer.toString(), violation.target.toString());
    // After a rollback, a device must upload a lost state that conflicts with its user's change. No order is
    // valid if that user has deleted the target.
    const bool isLostOrphan =
        !m_backups.empty() && !violation.isDeletion && sender->deletedIds.contains(violation.target);
    if (m_hasSeparateRecords || (!isRace && !isLostOrphan && !sender->orphans.contains(violation.referrer)))
        return m_trace.fail(description);
    m_trace.log(description);
    m_coverage.count(isRace ? u"references: rejected after another device's change"_s
                            : u"references: rejected for an orphan"_s);
}

/// Lets the devices sync, possibly up to a crash at a failpoint, and starts the dead apps again.
void ReferenceSimulation::advance(Milliseconds duration)
{
    for (const Node &node : m_nodes) {
        Device &device = *node.device;
        if (device.app->status.connection == ServiceStatus::Connection::SignInNeeded) // After a rollback.
            device.renewSession(UserName::Ann, m_server.createSession(UserName::Ann));
        device.app->process->run([&device] { device.app->worker->syncNow(); });
    }
    for (const Milliseconds end = m_scheduler.now() + duration; m_scheduler.runNext(end);)
        QCoreApplication::sendPostedEvents();
    m_crashAt.reset();
    for (const Node &node : m_nodes) {
        Device &device = *node.device;
        if (device.app->process->isAlive())
            continue;
        m_coverage.count(device.app->process->crashedAt() ? u"references: crash at a failpoint"_s
                                                          : u"references: kill"_s);
        device.kill(device.app);
        device.startApp();
    }
}

/// Returns true if no device has anything left to send or to resolve.
bool ReferenceSimulation::syncAll()
{
    advance(std::chrono::minutes(2));
    bool isIdle = true;
    for (Node &node : m_nodes) {
        RecordStore &store = *node.device->app->store;
        noteOrphans(node);
        isIdle &= m_hasSeparateRecords || node.user->resolveFailures(store) == 0;
        isIdle &= node.device->app->status.isPullComplete && unwrap(store.queueSummary()).unfinished() == 0;
    }
    return isIdle;
}

void ReferenceSimulation::checkFinalState(const QList<Record> &expected)
{
    const auto contentOf = [](const auto &records) {
        QHash<RecordId, Fields> content;
        for (const auto &record : records) {
            if (!record.deleted)
                content.insert(record.id, record.fields);
        }
        return content;
    };
    const QHash<RecordId, Fields> onServer = contentOf(m_server.content());
    if (m_hasSeparateRecords && onServer != contentOf(expected))
        m_trace.fail(u"the server differs from the records that the users have saved"_s);
    for (const Node &node : m_nodes) {
        QList<Record> shown;
        for (const Collection &collection : siteSchema().collections)
            shown += unwrap(node.device->app->store->records(collection.name));
        for (const Record &record : std::as_const(shown)) {
            if (record.sync.state != SyncState::Synced)
                m_trace.log(u"%1 has %2, waiting for \"%3\" %4"_s.arg(
                    node.device->name, QDebug::toString(record), record.waitingFor, record.rejectionReason));
        }
        const auto isSynced = [](const Record &record) { return record.sync.state == SyncState::Synced; };
        if (contentOf(shown) != onServer || !std::ranges::all_of(shown, isSynced))
            m_trace.fail(node.device->name + " differs from the server"_L1);
        for (const auto report = unwrap(checkIntegrity(node.device->connection(), siteSchema()));
             const Violation &violation : report.violations)
            m_trace.fail(violation.detail);
    }
}

void ReferenceSimulation::run()
{
    const std::vector<Failpoint> failpoints = failpointsFor(FailpointTarget::Client);
    for (int step = 0; step < referenceStepsPerRun && m_trace.isPassing(); ++step) {
        Node &node = m_nodes[size_t(randomInt(m_nodes.size()))];
        m_trace.log(u"%1: %2"_s.arg(node.device->name, m_events.runRandom(node)));
        noteOrphans(node);
        if (randomInt(12) == 0)
            m_crashAt = failpoints[size_t(randomInt(failpoints.size()))];
        advance(Milliseconds(randomInt(randomInt(4) == 0 ? 60'000 : 500)));
    }
    m_network.faultRates = {};
    QList<Record> expected;
    for (Node &node : m_nodes) {
        node.device->isConnected = true;
        transfer(node);
        expected += node.user->records(*node.device->app->store);
    }
    // The second idle round delivers the changes of the device that sent last.
    for (int round = 0, idleCount = 0; idleCount < 2 && m_trace.isPassing(); ++round) {
        idleCount = syncAll() ? idleCount + 1 : 0;
        if (round == maxReferenceSyncRounds)
            m_trace.fail(u"the devices never finish syncing"_s);
    }
    checkFinalState(expected);
}

} // namespace daybook
