#include "tests/simulation/simulation.h"

#include "sync/protocol/endpoints.h"
#include "tests/simulation/expectations.h"
#include "tests/simulation/operationexchange.h"

#include <QCoreApplication>

#include <thread>

namespace daybook {

namespace {

using std::chrono::minutes;
using std::chrono::seconds;

constexpr int stepsPerRun = 120;

} // namespace

Simulation::Simulation(const ServerSnapshot &snapshot, quint64 seed, Coverage &coverage, bool withLifecycle)
    : m_snapshot(snapshot),
      m_coverage(coverage),
      m_withLifecycle(withLifecycle),
      m_random(seed),
      m_server(snapshot),
      m_network(m_scheduler, m_random, m_server, coverage),
      m_checker(m_trace, m_expectedState, coverage),
      m_events("event", m_random, coverage)
{
    m_scheduler.attachClock(m_server.clock());
    m_server.onExecuted = [this](UserName user, const QByteArray &key) {
        m_checker.checkExecution(user, key);
        m_network.wakeLongPolls();
    };
    m_server.onCrashed = [this](Failpoint point) { recordCrash(QStringLiteral("server"), point); };
    m_network.onSent = [this](const std::shared_ptr<SimulatedProcess> &process,
                              const TransportRequest &request) { handleSent(process, request); };
    m_network.onDelivered = [this](const SimulatedProcess &process, const Delivery &delivery,
                                   const std::function<void()> &handle) {
        m_checker.checkDelivery(process, delivery, handle);
    };
    setFailpointHandler([this, mainThread = std::this_thread::get_id()](Failpoint point) {
        if (std::this_thread::get_id() != mainThread)
            m_server.handleFailpoint(point);
        else if (m_crashAt == point)
            throw SimulatedCrash{*std::exchange(m_crashAt, std::nullopt)};
    });
    const auto &sessions = snapshot.sessions;
    addDevice(
        "desk",
        {{UserName::Ann, sessions.at(UserName::Ann)[0]}, {UserName::Bob, sessions.at(UserName::Bob)[0]}},
        seed);
    addDevice("laptop", {{UserName::Ann, sessions.at(UserName::Ann)[1]}}, seed);
    addDevice("attic", {{UserName::Bob, sessions.at(UserName::Bob)[1]}}, seed);
    registerEvents();
}

Simulation::~Simulation()
{
    m_crashAt.reset();
    for (const Node &node : m_nodes) // Clients can emit signals during destruction.
        node.device->onEntriesChanged = [](const Device::Client &, const QList<ClientEntryId> &) {};
    m_nodes.clear();
    setFailpointHandler(nullptr);
}

void Simulation::addDevice(const char *name, const Device::Sessions &sessions, quint64 seed)
{
    Node node;
    const quint64 deviceSeed = seed * 7919 + m_nodes.size();
    node.device = std::make_unique<Device>(QLatin1String(name), m_scheduler, m_network, m_snapshot.accountIds,
                                           sessions, deviceSeed);
    node.user = std::make_unique<SimulatedUser>(*node.device, m_expectedState, m_checker, m_random,
                                                m_coverage, m_trace);
    if (m_withLifecycle)
        node.lifecycle =
            std::make_unique<AccountLifecycle>(*node.device, m_expectedState, m_random, m_coverage, m_trace);
    SimulatedUser *user = node.user.get();
    node.device->onEntriesChanged = [user](const Device::Client &client, const QList<ClientEntryId> &ids) {
        for (const ClientEntryId &id : ids)
            user->verifyEntry(client, id);
    };
    node.device->onStoreFailed = [this](const Error &error) {
        m_trace.fail(QStringLiteral("store: ") + error.detail);
    };
    m_checker.addDevice(*node.device);
    node.device->startApp();
    m_nodes.push_back(std::move(node));
}

void Simulation::handleSent(const std::shared_ptr<SimulatedProcess> &process, const TransportRequest &request)
{
    for (const TransportRequest &operation : splitOperations(request))
        m_checker.checkSent(*process, operation,
                            m_network.countInFlight(operation.header(header::idempotencyKey)));
    if (m_deviceToSuspend == nullptr || !m_deviceToSuspend->ownsProcess(*process))
        return;
    Device &device = *std::exchange(m_deviceToSuspend, nullptr);
    suspendFor(process, leaseDuration + Milliseconds(randomInt(randomInt(2) == 0 ? 800 : 600'000)));
    m_scheduler.postDelayed(leaseDuration, [this, &device] { syncFromOtherClient(device); });
}

void Simulation::run()
{
    runRandomSteps();
    if (m_trace.isPassing())
        converge();
    if (m_trace.isPassing())
        verifyFinalState();
}

void Simulation::runRandomSteps()
{
    randomizeFaultRates();
    for (int remaining = stepsPerRun; remaining > 0 && m_trace.isPassing(); --remaining) {
        Node &node = randomNode();
        if (node.lifecycle && randomInt(4) == 0)
            node.lifecycle->performRandomAction();
        else if (randomInt(3) > 0)
            node.user->performRandomAction();
        else
            m_trace.log(QStringLiteral("%1: %2").arg(node.device->name, m_events.runRandom(*node.device)));
        const int roll = randomInt(100);
        advance(roll < 70   ? Milliseconds(randomInt(5000))
                : roll < 92 ? Milliseconds(randomInt(120'000))
                            : Milliseconds(minutes(randomInt(12))));
    }
}

void Simulation::advance(Milliseconds duration)
{
    for (const Milliseconds end = m_scheduler.now() + duration; m_trace.isPassing();) {
        const bool hasMore = m_scheduler.runNext(end);
        QCoreApplication::sendPostedEvents();
        restartCrashedClients();
        if (!hasMore)
            return;
    }
}

/// Records crashed clients, and schedules a restart for each app that is not running.
void Simulation::restartCrashedClients()
{
    for (Node &node : m_nodes) {
        Device &device = *node.device;
        for (std::unique_ptr<Device::Client> *client : {&device.app, &device.cli}) {
            if (!*client || (*client)->process->isAlive())
                continue;
            recordCrash(device.name, (*client)->process->crashedAt().value());
            device.kill(*client);
        }
        if (device.app || node.isRestartScheduled || m_isAway)
            continue;
        node.isRestartScheduled = true;
        m_scheduler.postDelayed(Milliseconds(randomInt(60'000)), [this, &node] {
            node.isRestartScheduled = false;
            startApp(node);
        });
    }
}

void Simulation::recordCrash(const QString &location, Failpoint point)
{
    m_coverage.count(crashName(point));
    m_trace.log(QStringLiteral("%1: %2").arg(location, crashName(point)));
}

void Simulation::startApp(Node &node)
{
    if (node.device->app || m_isAway) // The app may have been started since this call was scheduled.
        return;
    m_trace.log(node.device->name + QStringLiteral(" starts"));
    node.device->startApp();
    if (node.device->app->process->isAlive())
        node.user->verifyAfterRestart();
}

} // namespace daybook
