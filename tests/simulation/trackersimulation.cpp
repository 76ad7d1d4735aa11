#include "tests/simulation/trackersimulation.h"

#include "sync/storage/maintenance/accounttransfer.h"
#include "sync/storage/tables/accountrepository.h"
#include "tests/support/storefixture.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr int trackerStepsPerRun = 220;
constexpr int maxSyncRounds = 60;

} // namespace

TrackerSimulation::TrackerSimulation(const ServerSnapshot &snapshot, quint64 seed, Coverage &coverage)
    : m_random(seed),
      m_server(snapshot),
      m_network(m_scheduler, m_random, m_server, coverage),
      m_events("household", m_random, coverage)
{
    m_scheduler.attachClock(m_server.clock());
    m_server.onExecuted = [this](UserName, const QByteArray &) { m_network.wakeLongPolls(); };
    m_server.onRecordChanged = [](const ServerSideRecord &, const ServerSideRecord &) {};
    m_network.onSent = [](const auto &, const auto &) {};
    m_network.onDelivered = [](const auto &, const auto &, const auto &handle) { handle(); };
    for (int &rate : m_network.faultRates.perMille)
        rate = randomInt(30);

    for (const QString &name : {u"desk"_s, u"laptop"_s, u"attic"_s}) {
        const Device::Sessions sessions{{UserName::Ann, snapshot.sessions.at(UserName::Ann)[m_nodes.size()]}};
        auto device = std::make_unique<Device>(name, Release::Daybook, m_scheduler, m_network,
                                               snapshot.accountIds, sessions, seed * 7919 + m_nodes.size());
        device->onRecordsChanged = [](const Device::Client &, const QList<RecordId> &) {};
        device->onStoreFailed = [this](const Error &error) { m_trace.fail("store: "_L1 + error.detail); };
        device->startApp();
        const auto createUser = [&](AccountId account) {
            return std::make_unique<TrackerUser>(
                DatabaseHandle{device->path(), device->schema(), account, &device->clock, &m_random},
                m_oracle, coverage, m_trace);
        };
        auto user = createUser(device->accountId(UserName::Ann));
        auto localUser = createUser(unwrap(AccountRepository(device->connection()).localOnly()).id);
        m_nodes.push_back({std::move(device), std::move(user), std::move(localUser)});
    }

    m_events.add("work", 50, [](Node &node) { return node.user->performRandomAction(); });
    m_events.add("work without account", 8, [](Node &node) { return node.localUser->performRandomAction(); });
    m_events.add("adopt", 2, [this](Node &node) { return adopt(node); });
    m_events.add("days pass", 4, [this](Node &) { return passDays(); });
    const QString backup = m_sharedFolder.filePath(u"backup.daybook"_s);
    const QString exported = m_sharedFolder.filePath(u"export.json"_s);
    m_events.add("back up", 1, [backup](Node &node) { return node.user->backUp(backup); });
    m_events.add("restore", 1, [backup](Node &node) { return node.user->restore(backup); });
    m_events.add("export", 1, [exported](Node &node) { return node.user->exportTo(exported); });
    m_events.add("import", 1, [exported](Node &node) { return node.user->importFrom(exported); });
    m_events.add("connect or disconnect", 4, [](Node &node) {
        node.device->isConnected = !node.device->isConnected;
        return true;
    });
    if (seed % 2 != 0)
        return;
    m_backups.push_back(m_server.backUp());
    m_events.add("back up server", 2, [this](Node &) {
        m_backups.push_back(m_server.backUp());
        return true;
    });
    m_events.add("restore server", 1, [this](Node &) {
        const bool isAnnounced = randomInt(4) == 0;
        m_server.restore(m_backups[size_t(randomInt(m_backups.size()))], isAnnounced);
        m_network.wakeLongPolls();
        return true;
    });
}

bool TrackerSimulation::passDays()
{
    const std::chrono::days days(1 + randomInt(5));
    m_server.clock().setNow(m_server.clock().now() + days);
    for (const Node &node : m_nodes)
        node.device->setClock(node.device->clock.now() + days);
    return true;
}

bool TrackerSimulation::adopt(Node &node)
{
    const auto transfer = unwrap(AccountTransfer::open(node.user->store().handle()));
    bool hasMoved = false;
    while (unwrap(transfer->transferBatch(node.localUser->store().account().id)) > 0)
        hasMoved = true;
    node.localUser->store().takeUndoHistory();
    return hasMoved;
}

void TrackerSimulation::advance(Milliseconds duration)
{
    for (const Node &node : m_nodes) {
        Device &device = *node.device;
        if (device.app->status.connection == ServiceStatus::Connection::SignInNeeded) // After a rollback.
            device.renewSession(UserName::Ann, m_server.createSession(UserName::Ann));
        device.app->process->run([&device] { device.app->worker->syncNow(); });
    }
    for (const Milliseconds end = m_scheduler.now() + duration; m_scheduler.runNext(end);)
        QCoreApplication::sendPostedEvents();
}

/// Returns true if no device has anything left to send or to resolve.
bool TrackerSimulation::syncAll()
{
    advance(std::chrono::minutes(2));
    return std::ranges::all_of(m_nodes, [](const Node &node) {
        return !node.user->resolveFailures() && node.device->app->status.isPullComplete &&
               unwrap(node.user->store().queueSummary()).unfinished() == 0;
    });
}

void TrackerSimulation::run()
{
    for (int step = 0; step < trackerStepsPerRun && m_trace.isPassing(); ++step) {
        Node &node = m_nodes[size_t(randomInt(m_nodes.size()))];
        m_trace.log(u"%1: %2"_s.arg(node.device->name, m_events.runRandom(node)));
        node.user->checkEntries();
        node.localUser->checkEntries();
        advance(Milliseconds(randomInt(randomInt(3) == 0 ? 60'000 : 500)));
    }
    m_network.faultRates = {};
    for (Node &node : m_nodes) {
        node.device->isConnected = true;
        adopt(node);
    }
    // The second idle round delivers the changes of the device that sent last.
    for (int round = 0, idleCount = 0; idleCount < 2 && m_trace.isPassing(); ++round) {
        idleCount = syncAll() ? idleCount + 1 : 0;
        if (round == maxSyncRounds)
            m_trace.fail(u"the devices never finish syncing"_s);
    }
    const QStringList expected = m_nodes.front().user->checkFinalState();
    for (const Node &node : m_nodes) {
        if (node.user->checkFinalState() != expected)
            m_trace.fail(node.device->name + " shows other entries than the first device"_L1);
    }
}

} // namespace daybook
