#include "tests/simulation/simulation.h"

#include "sync/internal/protocol/endpoints.h"
#include "sync/record/fieldsjson.h"
#include "sync/storage/integrity/integritycheck_p.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/tables/recordtable.h"
#include "tests/simulation/expectations.h"
#include "tests/simulation/operationexchange.h"
#include "tests/support/storefixture.h"
#include "tests/support/testhooks.h"

#include <QCoreApplication>

#include <algorithm>
#include <set>
#include <thread>

namespace daybook {

namespace {

using std::chrono::hours;
using std::chrono::minutes;
using std::chrono::seconds;

constexpr int stepsPerRun = 120;
constexpr Milliseconds convergenceTimeout = hours(6); ///< Time to drain a queue without faults.
constexpr int maxResolveRounds = 20;                  ///< Rounds of syncing and resolving failures.

const QString gainedCollectionCase = QStringLiteral("upgrade: a device gains a collection");
const QString gainedFieldCase = QStringLiteral("upgrade: a device gains fields");
const QString queuedUpgradeCase = QStringLiteral("upgrade: the queue is not empty");

/// Describes each operation of the current user that is ready or in flight and is not blocked by an earlier
/// operation.
QStringList describeSendableOperations(Device &device)
{
    const auto describe = [](const Statement &row) -> Result<QString> {
        return QStringLiteral("%1 of %2, %3 attempts, %4")
            .arg(name(static_cast<OperationState>(row.number(0))), row.id<RecordId>(1).toString())
            .arg(row.number(2))
            .arg(row.text(3));
    };
    return unwrap(
        selectAll(device.connection(),
                  QStringLiteral("SELECT state, local_entity_id, attempt_count, last_error_code "
                                 "FROM offline_operations AS candidate WHERE account_id = ? AND state <= 2 "
                                 "AND NOT EXISTS (SELECT 1 FROM offline_operations AS earlier "
                                 "WHERE earlier.account_id = candidate.account_id "
                                 "AND earlier.local_entity_id = candidate.local_entity_id "
                                 "AND earlier.seq < candidate.seq) ORDER BY seq"),
                  describe, device.accountId(device.currentUser())));
}

/// Removes the versions that contain a field value that is not in \p recoverable.
void removeUnrecoverable(QList<Fields> &versions, const QStringList &recoverable)
{
    versions.removeIf([&recoverable](const Fields &version) {
        const QStringList values = fieldValues(version);
        return std::any_of(values.begin(), values.end(),
                           [&recoverable](const QString &value) { return !recoverable.contains(value); });
    });
}

} // namespace

Simulation::Simulation(const ServerSnapshot &snapshot, quint64 seed, Coverage &coverage, bool withLifecycle)
    : m_snapshot(snapshot),
      m_coverage(coverage),
      m_withLifecycle(withLifecycle),
      m_random(seed),
      m_server(snapshot),
      m_network(m_scheduler, m_random, m_server, coverage),
      m_fieldChecker(m_server, m_generator, m_trace, coverage),
      m_checker(m_trace, m_expectedState, m_fieldChecker, coverage),
      m_events("event", m_random, coverage)
{
    m_scheduler.attachClock(m_server.clock());
    m_server.onExecuted = [this](UserName user, const QByteArray &key) {
        m_checker.checkExecution(user, key);
        m_network.wakeLongPolls();
        if (m_rollbacks)
            m_rollbacks->handleCommit();
    };
    m_server.onRecordChanged = [this](const ServerSideRecord &before, const ServerSideRecord &after) {
        m_recoveryChecker.checkServerChange(before, after);
    };
    m_server.onCrashed = [this](Failpoint point) { recordCrash(QStringLiteral("server"), point); };
    m_network.onSent = [this](const std::shared_ptr<SimulatedProcess> &process,
                              const TransportRequest &request) { handleSent(process, request); };
    m_network.onDelivered = [this](const SimulatedProcess &process, const Delivery &delivery,
                                   const std::function<void()> &handle) {
        handleDelivery(process, delivery, handle);
    };
    setFailpointHandler([this, mainThread = std::this_thread::get_id()](Failpoint point) {
        if (std::this_thread::get_id() != mainThread)
            m_server.handleFailpoint(point);
        else if (m_crashAt == point)
            throw SimulatedCrash{*std::exchange(m_crashAt, std::nullopt)};
    });
    if (seed % 2 == 0) {
        m_rollbacks.emplace(m_scheduler, m_random, m_server, m_network, m_checker, coverage, m_trace);
        m_rollbacks->onRolledBack = std::bind_front(&Simulation::handleRollback, this);
    }
    const auto &sessions = snapshot.sessions;
    const bool isDeskLatest = randomInt(2) == 0;
    const auto otherRelease = [&] {
        return !isDeskLatest       ? Release::Latest
               : randomInt(3) == 0 ? Release::ReadingsOnly
                                   : Release::WithGoals;
    };
    addDevice(
        "desk", isDeskLatest ? Release::Latest : Release::WithGoals,
        {{UserName::Ann, sessions.at(UserName::Ann)[0]}, {UserName::Bob, sessions.at(UserName::Bob)[0]}},
        seed);
    addDevice("laptop", otherRelease(), {{UserName::Ann, sessions.at(UserName::Ann)[1]}}, seed);
    const UserName atticUser = m_rollbacks ? UserName::Ann : UserName::Bob;
    addDevice("attic", otherRelease(), {{atticUser, sessions.at(atticUser)[2]}}, seed);
    if (m_rollbacks && randomInt(4) > 0) {
        const int limit = 2 + randomInt(6);
        for (const Node &node : m_nodes)
            node.user->setRecordLimit(limit);
    }
    registerEvents();
    for (const QString &name : {gainedCollectionCase, gainedFieldCase, queuedUpgradeCase})
        coverage.expect(name);
}

Simulation::~Simulation()
{
    m_crashAt.reset();
    for (const Node &node : m_nodes) // Clients can emit signals during destruction.
        node.device->onRecordsChanged = [](const Device::Client &, const QList<RecordId> &) {};
    m_nodes.clear();
    setFailpointHandler(nullptr);
}

void Simulation::addDevice(const char *name, Release release, const Device::Sessions &sessions, quint64 seed)
{
    Node node;
    const quint64 deviceSeed = seed * 7919 + m_nodes.size();
    node.device = std::make_unique<Device>(QLatin1String(name), release, m_scheduler, m_network,
                                           m_snapshot.accountIds, sessions, deviceSeed);
    node.user = std::make_unique<SimulatedUser>(*node.device, m_expectedState, m_recoveryChecker, m_generator,
                                                m_random, m_coverage, m_trace);
    if (m_withLifecycle)
        node.lifecycle = std::make_unique<AccountLifecycle>(*node.device, m_expectedState, m_recoveryChecker,
                                                            m_generator, m_random, m_coverage, m_trace);
    SimulatedUser *user = node.user.get();
    node.device->onRecordsChanged = [this, user, device = node.device.get()](const Device::Client &client,
                                                                             const QList<RecordId> &ids) {
        for (const RecordId &id : ids) {
            m_fieldChecker.checkMergeGroup(id, visibleFields(*client.store, id));
            m_recoveryChecker.checkRecord(*device, client, id);
            user->verifyRecord(client, id);
        }
    };
    node.device->onStoreFailed = [this](const Error &error) {
        m_trace.fail(QStringLiteral("store: ") + error.detail);
    };
    m_trace.log(QStringLiteral("%1 has release %2").arg(node.device->name).arg(static_cast<int>(release)));
    m_checker.addDevice(*node.device);
    node.device->startApp();
    m_nodes.push_back(std::move(node));
}

void Simulation::handleSent(const std::shared_ptr<SimulatedProcess> &process, const TransportRequest &request)
{
    for (const TransportRequest &operation : splitOperations(request))
        m_checker.checkSent(*process, operation,
                            m_network.countInFlight(operation.header(header::idempotencyKey)));
    if (m_rollbacks && request.method != "GET")
        m_rollbacks->handleSend();
    if (m_deviceToSuspend == nullptr || !m_deviceToSuspend->ownsProcess(*process))
        return;
    Device &device = *std::exchange(m_deviceToSuspend, nullptr);
    suspendFor(process, leaseDuration + Milliseconds(randomInt(randomInt(2) == 0 ? 800 : 600'000)));
    m_scheduler.postDelayed(leaseDuration, [this, &device] { syncFromOtherClient(device); });
}

void Simulation::handleDelivery(const SimulatedProcess &process, const Delivery &delivery,
                                const std::function<void()> &handle)
{
    m_checker.checkDelivery(process, delivery, handle);
    if (m_rollbacks)
        m_rollbacks->handleDelivery(delivery);
    const bool isFeedPage = delivery.request.url.path() == QLatin1String(path::changes) &&
                            delivery.reply.completion == TransportReply::Completion::Complete &&
                            delivery.reply.status == 200 && delivery.fault != NetworkFault::ForeignReply;
    for (const Node &node : m_nodes) {
        for (const Device::Client *client : {node.device->app.get(), node.device->cli.get()}) {
            if (isFeedPage && client && client->process.get() == &process && client->status.isPullComplete)
                m_recoveryChecker.checkCompletedSync(*node.device, *client, delivery);
        }
    }
}

void Simulation::handleRollback(const ServerContent &before, bool isAbandonedTimeline)
{
    ServerContent all = before;
    all.insert(m_server.content());
    for (const RecordId &id : all.keys()) {
        if (before.value(id) == m_server.content().value(id))
            continue;
        const std::optional<ServerSideRecord> record = m_server.find(id);
        m_trace.log(QStringLiteral("the server has %1 as %2, version %3")
                        .arg(id.toString(), describe(record ? record->liveFields() : std::nullopt))
                        .arg(record ? record->version : 0));
        m_recoveryChecker.recordRollback(id);
        m_fieldChecker.recordRollback(id);
        // The changes of two timelines are concurrent, even if they have the same author. Another device may
        // also upload a change that was executed before its author discarded it.
        for (auto &[user, records] : m_expectedState) {
            if (records.contains(id) && ((isAbandonedTimeline && record) || records[id].wasDiscarded))
                records[id].isConcurrentlyEdited = true;
        }
    }
    if (m_withLifecycle) // After a data folder was restored, the server may have held the only copy.
        dropUnrecoverableVersions();
}

void Simulation::run()
{
    runRandomSteps();
    if (m_trace.isPassing())
        converge();
    if (m_trace.isPassing())
        verifyFinalState();
    if (m_trace.isPassing())
        verifyGainedCollections();
}

void Simulation::runRandomSteps()
{
    randomizeFaultRates();
    for (int remaining = stepsPerRun; remaining > 0 && m_trace.isPassing(); --remaining) {
        Node &node = randomNode();
        if (m_rollbacks && randomInt(2) == 0) // Rollbacks lose rotated tokens and end many sessions.
            signInIfRequired(*node.device);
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
        if (device.app || node.isRestartScheduled || m_areAllClientsOff)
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
    if (node.device->app ||
        m_areAllClientsOff) // The app may have been started since this call was scheduled.
        return;
    m_trace.log(node.device->name + QStringLiteral(" starts"));
    node.device->startApp();
    if (node.device->app->process->isAlive())
        node.user->verifyAfterRestart();
}

void Simulation::registerEvents()
{
    const auto endApp = [](void (Device::*method)(std::unique_ptr<Device::Client> &)) {
        return [method](Device &device) {
            const bool isRunning = device.app != nullptr;
            if (isRunning)
                (device.*method)(device.app);
            return isRunning;
        };
    };
    m_events.add("arm client failpoint", 2, [this](Device &) {
        m_crashAt = randomFailpoint(FailpointTarget::Client);
        return true;
    });
    m_events.add("arm server failpoint", 2, [this](Device &) {
        m_server.crashAt(randomFailpoint(FailpointTarget::Server));
        return true;
    });
    m_events.add("kill app", 1, endApp(&Device::kill));
    m_events.add("quit app", 1, endApp(&Device::quit));
    m_events.add("work offline", 2, [this](Device &device) { return workOffline(device); });
    m_events.add("suspend app", 1, [this](Device &device) { return suspendApp(device); });
    m_events.add("suspend on next send", 4, [this](Device &device) { return suspendOnNextSend(device); });
    m_events.add("start or stop CLI", 3, [this](Device &device) { return toggleCli(device); });
    m_events.add("switch user", 1, [this](Device &device) { return switchUser(device); });
    m_events.add("upgrade", 1, [this](Device &device) { return upgrade(device); });
    m_events.add("sign in again", 4, [this](Device &device) { return signInIfRequired(device); });
    m_events.add("jump clock", 1, [this](Device &device) { return jumpClock(device); });
    m_events.add("disconnect device", 1,
                 [this](Device &device) { return disconnectTemporarily(device.isConnected); });
    m_events.add("server outage", 1, [this](Device &) { return disconnectTemporarily(m_network.isUp); });
    m_events.add("restart server", 1, [this](Device &) {
        m_server.restart();
        return true;
    });
    m_events.add("external write", 2, [this](Device &) { return writeFromExternalDevice(); });
    m_events.add("concurrent edit", 5, [this](Device &) { return editConcurrently(randomNode()); });
    m_events.add("long absence", 1, [this](Device &) { return simulateLongAbsence(); });
    m_events.add("change fault rates", 1, [this](Device &) { return randomizeFaultRates(); });
    if (m_withLifecycle)
        m_events.add("restore data folder", 4, [this](Device &device) { return restoreDataFolder(device); });
    if (!m_rollbacks)
        return;
    const auto inject = [this](void (RollbackInjector::*method)()) {
        return [this, method](Device &) {
            std::invoke(method, *m_rollbacks);
            return true;
        };
    };
    m_events.add("back up server", 5, inject(&RollbackInjector::backUp));
    m_events.add("restore server", 3, inject(&RollbackInjector::restoreRandomBackup));
    m_events.add("restore server on next send", 2, inject(&RollbackInjector::restoreOnNextSend));
    m_events.add("stall replication", 4, inject(&RollbackInjector::stallReplication));
}

bool Simulation::disconnectTemporarily(bool &isAvailable)
{
    const bool wasAvailable = std::exchange(isAvailable, false);
    m_scheduler.postDelayed(Milliseconds(randomInt(1'200'000)), [&isAvailable] { isAvailable = true; });
    return wasAvailable;
}

bool Simulation::workOffline(Device &device)
{
    if (!device.app || device.app->process->isSuspended())
        return false;
    const auto setOffline = [process = device.app->process, worker = device.app->worker.get()](bool offline) {
        process->run([worker, offline] { worker->setWorkingOffline(offline); });
    };
    setOffline(true);
    m_scheduler.postDelayed(Milliseconds(randomInt(600'000)), [setOffline] { setOffline(false); });
    return true;
}

/// Suspends \p process, as SIGSTOP, a debugger or heavy swapping would.
void Simulation::suspendFor(const std::shared_ptr<SimulatedProcess> &process, Milliseconds duration)
{
    m_trace.log(m_checker.processName(*process) + QStringLiteral(" is suspended"));
    process->suspend();
    m_scheduler.postDelayed(duration, [this, process] {
        m_trace.log(m_checker.processName(*process) + QStringLiteral(" resumes"));
        process->resume();
    });
}

bool Simulation::suspendApp(Device &device)
{
    if (!device.app || device.app->process->isSuspended())
        return false;
    suspendFor(device.app->process, Milliseconds(randomInt(600'000)));
    return true;
}

bool Simulation::suspendOnNextSend(Device &device)
{
    if (!device.app || device.app->process->isSuspended())
        return false;
    m_deviceToSuspend = &device;
    return true;
}

/// Syncs from the client that is not suspended, which takes over the expired leases.
void Simulation::syncFromOtherClient(Device &device)
{
    if (m_areAllClientsOff)
        return;
    if (device.app && !device.app->process->isSuspended())
        return device.app->process->run([worker = device.app->worker.get()] { worker->syncNow(); });
    if (device.cli)
        device.quit(device.cli);
    device.startCli();
}

bool Simulation::toggleCli(Device &device)
{
    if (!device.cli)
        device.startCli();
    else if (randomInt(2) == 0)
        device.quit(device.cli);
    else
        device.kill(device.cli);
    return true;
}

/// Ends the clients of \p device and installs a later release. The app restarts as it does after a crash.
bool Simulation::upgrade(Device &device)
{
    const Release previous = device.release();
    if (previous == Release::Latest)
        return false;
    for (std::unique_ptr<Device::Client> *client : {&device.app, &device.cli}) {
        if (*client && randomInt(2) == 0)
            device.quit(*client);
        else if (*client)
            device.kill(*client);
    }
    const bool gainsCollection = previous == Release::ReadingsOnly;
    device.upgrade(gainsCollection && randomInt(2) == 0 ? Release::WithGoals : Release::Latest);
    m_trace.log(QStringLiteral("%1 has release %2").arg(device.name).arg(static_cast<int>(device.release())));
    if (gainsCollection)
        m_coverage.count(gainedCollectionCase);
    if (device.release() == Release::Latest)
        m_coverage.count(gainedFieldCase);
    if (!describeSendableOperations(device).isEmpty())
        m_coverage.count(queuedUpgradeCase);
    return true;
}

bool Simulation::switchUser(Device &device)
{
    const std::vector<UserName> users = device.users();
    if (users.size() < 2)
        return false;
    device.signIn(device.currentUser() == users[0] ? users[1] : users[0]);
    return true;
}

Failpoint Simulation::randomFailpoint(FailpointTarget target)
{
    const std::vector<Failpoint> points = failpointsFor(target);
    return points[static_cast<size_t>(randomInt(static_cast<int>(points.size())))];
}

bool Simulation::signInIfRequired(Device &device)
{
    using ConnectionState = ServiceStatus::Connection;
    if (!device.app || device.app->process->isSuspended())
        return false;
    const ConnectionState connection = device.app->status.connection;
    if (connection != ConnectionState::SignInNeeded && connection != ConnectionState::Paused)
        return false;
    m_trace.log(device.name + QStringLiteral(" signs in"));
    device.renewSession(device.currentUser(), m_server.createSession(device.currentUser()));
    return true;
}

bool Simulation::jumpClock(Device &device)
{
    constexpr std::array<seconds, 7> jumps = {hours(24 * 365), -hours(24 * 365), hours(25), -hours(1),
                                              seconds(100),    -seconds(40),     hours(1)};
    device.setClock(device.clock.now() + jumps[static_cast<size_t>(randomInt(jumps.size()))]);
    return true;
}

/// Keeps all devices off for weeks while an external device writes. Stored responses and tokens expire during
/// that time.
bool Simulation::simulateLongAbsence()
{
    quitAllClients();
    for (int remaining = randomInt(4); remaining >= 0; --remaining) {
        advance(hours(randomInt(24 * 20)));
        writeFromExternalDevice();
    }
    startAllApps();
    return true;
}

void Simulation::quitAllClients()
{
    m_areAllClientsOff = true;
    for (const Node &node : m_nodes) {
        for (std::unique_ptr<Device::Client> *client : {&node.device->app, &node.device->cli}) {
            if (*client)
                node.device->quit(*client);
        }
    }
}

void Simulation::startAllApps()
{
    m_areAllClientsOff = false;
    for (Node &node : m_nodes)
        startApp(node);
}

bool Simulation::randomizeFaultRates()
{
    const int severity = randomInt(4);
    const int maxRate = severity == 0 ? 10 : severity == 1 ? 40 : 90;
    for (int &rate : m_network.faultRates.perMille)
        rate = randomInt(maxRate);
    m_network.faultRates.perMille[static_cast<size_t>(NetworkFault::Rejection)] =
        randomInt(severity == 3 ? 300 : 30);
    return true;
}

/// Lets the external device change a record before the edit of a user reaches the server.
bool Simulation::editConcurrently(Node &node)
{
    if (!node.user->editIfRunning())
        return false;
    const UserName user = node.device->currentUser();
    const std::optional<ServerSideRecord> record = m_server.find(node.user->lastRecordId());
    return record && writeFromExternalDevice(user, *record);
}

bool Simulation::writeFromExternalDevice()
{
    const UserName user = allUsers[static_cast<size_t>(randomInt(2))];
    const std::vector<ServerSideRecord> records = m_server.records(user);
    if (records.empty())
        return false;
    // Prefer a record that a user has just edited, to provoke conflicts.
    const RecordId &latestRecordId = randomNode().user->lastRecordId();
    const auto match = std::find_if(records.begin(), records.end(), [&](const ServerSideRecord &candidate) {
        return candidate.id == latestRecordId;
    });
    const ServerSideRecord &record =
        match != records.end() ? *match
                               : records[static_cast<size_t>(randomInt(static_cast<int>(records.size())))];
    return writeFromExternalDevice(user, record);
}

/// Edits or deletes \p record directly on the server, as a device outside the simulation would.
bool Simulation::writeFromExternalDevice(UserName user, const ServerSideRecord &record)
{
    if (record.deleted)
        return false;
    const Collection &collection = latestCollection(record.collection);
    std::optional<Fields> fields;
    RecordRequest change{OperationType::Delete, record.id};
    if (randomInt(4) > 0) {
        fields = m_generator.modify(collection, record.fields, m_server.clock().now());
        change = {OperationType::Update, record.id, *fields};
    }
    // After a data folder was restored, the server may hold the only copy of a version. Overwriting that
    // version is not data loss in the client.
    ExpectedRecord &expected = m_expectedState[user][record.id];
    if (expected.device != nullptr && expected.device->restoreCount() > 0)
        removeUnrecoverable(expected.savedVersions, recoverableValues(user, record.id, {}));
    expected.isConcurrentlyEdited = true;
    m_trace.log(
        QStringLiteral("the external device changes %1 to %2").arg(record.id.toString(), describe(fields)));
    m_recoveryChecker.recordExternalWrite(record.id, record.fields, fields);
    m_server.writeFromExternalDevice(user, record, change, OperationId::random(m_random));
    m_fieldChecker.recordServerState(record.id);
    if (fields && m_server.find(record.id)->fields != *fields)
        m_trace.fail(QStringLiteral("the server has not stored the external change as expected"));
    m_network.wakeLongPolls();
    return true;
}

/// Restores the last backup of \p device. Changes that were saved after the backup and never sent are lost.
bool Simulation::restoreDataFolder(Device &device)
{
    if (!device.app) // The outcome of a crash is still unverified, and may be on the server.
        return false;
    quitAllClients();
    advance(minutes(1)); // Lets in-flight requests arrive.
    const bool isRestored = device.restore();
    for (const UserName user : isRestored ? device.users() : std::vector<UserName>()) {
        for (auto &[id, expected] : m_expectedState[user])
            expected.isConcurrentlyEdited = expected.isConcurrentlyEdited || expected.device == &device;
    }
    if (isRestored) {
        m_recoveryChecker.recordDeviceRestore(device);
        dropUnrecoverableVersions();
    }
    startAllApps();
    return isRestored;
}

/// Stops expecting the versions that a restore has removed from every device and from the server.
void Simulation::dropUnrecoverableVersions()
{
    for (const UserName user : allUsers) {
        const ServerSideRecords onServer = readServerRecords(user);
        for (auto &[id, expected] : m_expectedState[user])
            removeUnrecoverable(expected.savedVersions, recoverableValues(user, id, onServer));
    }
}

/// Stops injecting faults and lets the devices sync, in random order, until their queues are empty.
void Simulation::converge()
{
    m_trace.log(QStringLiteral("fault injection ends"));
    m_network.faultRates = {};
    m_network.isUp = true;
    m_crashAt.reset();
    m_deviceToSuspend = nullptr;
    m_server.crashAt(std::nullopt);
    if (m_rollbacks)
        m_rollbacks->stop();
    std::vector<std::pair<Node *, UserName>> accounts;
    for (Node &node : m_nodes) {
        node.device->isConnected = true;
        if (node.device->app && node.device->app->process->isSuspended())
            node.device->app->process->resume();
        for (const UserName user : node.device->users())
            accounts.emplace(accounts.begin() + randomInt(static_cast<int>(accounts.size()) + 1), &node,
                             user);
    }
    advance(minutes(2)); // Also lets crashed apps restart.
    for (const auto &[node, user] : accounts)
        drainQueue(*node, user);
    // A lost deletion can surface only after another device has uploaded the record again.
    for (const auto &[node, user] : accounts) {
        catchUp(*node, user);
        const QList<Record> records = allRecords(*node->device->app->store);
        const auto isSettled = [](const Record &record) {
            return record.sync.state == SyncState::Synced || isLostDeletion(record);
        };
        if (const auto it = std::ranges::find_if_not(records, isSettled); it != records.end())
            m_trace.fail(QStringLiteral("guarantee 3: %1 needs a second sync for %2")
                             .arg(node->device->name, it->id.toString()));
        if (std::ranges::any_of(records, isLostDeletion))
            drainQueue(*node, user);
    }
    for (const auto &[node, user] : accounts)
        catchUp(*node, user);
}

/// Restarts the app for \p user and lets it complete a sync.
void Simulation::catchUp(Node &node, UserName user)
{
    node.device->signIn(user);
    startApp(node);
    waitForSync(*node.device);
    m_recoveryChecker.checkAllRecords(*node.device, *node.device->app);
}

/// Waits until the app has read the whole feed and has sent every operation that needs no user action.
void Simulation::waitForSync(Device &device)
{
    const Milliseconds end = m_scheduler.now() + convergenceTimeout;
    while (m_trace.isPassing()) {
        const QStringList unsent = describeSendableOperations(device);
        if (unsent.isEmpty() && device.app->status.isPullComplete)
            return;
        if (m_scheduler.now() >= end)
            return m_trace.fail(QStringLiteral("%1 never completes a sync; unsent: %2")
                                    .arg(device.name, unsent.join(QLatin1String("; "))));
        signInIfRequired(device);
        advance(seconds(30));
    }
}

void Simulation::drainQueue(Node &node, UserName user)
{
    Device &device = *node.device;
    catchUp(node, user);
    for (int round = 0; round < maxResolveRounds && m_trace.isPassing(); ++round) {
        if (unwrap(device.app->store->queueSummary()).unfinished() == 0)
            return node.user->verifyAllRecords();
        node.user->resolveAll();
        waitForSync(device);
    }
    if (m_trace.isPassing())
        m_trace.fail(
            QStringLiteral("the queue of %1 is not empty after resolving all failures").arg(device.name));
}

void Simulation::verifyFinalState()
{
    for (const UserName user : allUsers) {
        const ServerSideRecords serverRecords = readServerRecords(user);
        verifyServerState(user, serverRecords);
        m_recoveryChecker.verifyAcknowledgedChanges(user, serverRecords);
        m_recoveryChecker.verifyIdentities(user, serverRecords);
        verifyRevisions(user, serverRecords);
        for (const Node &node : m_nodes)
            if (node.device->hasAccount(user))
                verifyDeviceState(*node.device, user, serverRecords);
    }
    for (const Node &node : m_nodes)
        verifyStore(*node.device);
}

/// Upgrades each device that still lacks a collection, and verifies that it receives the records that its
/// cursor has already passed.
void Simulation::verifyGainedCollections()
{
    for (Node &node : m_nodes) {
        Device &device = *node.device;
        if (device.release() != Release::ReadingsOnly)
            continue;
        upgrade(device);
        for (const UserName user : device.users()) {
            catchUp(node, user);
            verifyDeviceState(device, user, readServerRecords(user));
        }
        verifyStore(device);
    }
}

ServerSideRecords Simulation::readServerRecords(UserName user) const
{
    ServerSideRecords serverRecords;
    for (const ServerSideRecord &record : m_server.records(user))
        serverRecords[record.id] = record;
    return serverRecords;
}

/// Verifies that each record with a single author has its expected state on the server, even after rollbacks.
void Simulation::verifyServerState(UserName user, const ServerSideRecords &serverRecords)
{
    for (const auto &[id, expected] : m_expectedState[user]) {
        const auto actual = serverFields(serverRecords, id);
        if (!expected.isConcurrentlyEdited && actual != expected.fields)
            m_trace.fail(QStringLiteral("%1 is %2 on the server, expected %3")
                             .arg(id.toString(), describe(actual), describe(expected.fields)));
    }
}

void Simulation::verifyDeviceState(const Device &device, UserName user,
                                   const ServerSideRecords &serverRecords)
{
    const auto store = unwrap(RecordStore::open(
        {device.path(), device.schema(), device.accountId(user), &m_server.clock(), &m_random}));
    std::set<RecordId> ids;
    for (const auto &[id, record] : serverRecords) {
        if (device.schema().find(record.collection) != nullptr)
            ids.insert(id);
    }
    for (const Record &record : allRecords(*store)) {
        ids.insert(record.id);
        const auto onServer = serverRecords.find(record.id);
        if (onServer != serverRecords.end() && onServer->second.collection != record.collection.name)
            m_trace.fail(
                QStringLiteral("%1 has %2 in the wrong collection").arg(device.name, record.id.toString()));
    }
    for (const RecordId &id : ids) {
        if (const auto visible = visibleFields(*store, id); visible != serverFields(serverRecords, id))
            m_trace.fail(QStringLiteral("%1 has %2 as %3, but the server has %4")
                             .arg(device.name, id.toString(), describe(visible),
                                  describe(serverFields(serverRecords, id))));
    }
}

/// Returns all field values of record \p id that exist on the server, on a device, or in a revision history.
QStringList Simulation::recoverableValues(UserName user, const RecordId &id,
                                          const ServerSideRecords &serverRecords) const
{
    QStringList values;
    if (const auto fields = serverFields(serverRecords, id))
        values += fieldValues(*fields);
    for (const Node &node : m_nodes) {
        const Device &device = *node.device;
        if (!device.hasAccount(user))
            continue;
        const AccountId account = device.accountId(user);
        if (const auto record = unwrap(RecordTable(device.connection(), device.schema(), account).find(id)))
            values += fieldValues(withLatestTypes(record->collection, record->fields));
        const auto readRevision = [](const Statement &row) {
            return decodeFields(latestCollection(row.text(0)), row.text(1).toUtf8());
        };
        const QString sql =
            QStringLiteral("SELECT collection, fields FROM (SELECT * FROM record_history UNION ALL "
                           "SELECT * FROM simulation_purged) WHERE account_id = ? AND local_id = ?");
        for (const Fields &fields : unwrap(selectAll(device.connection(), sql, readRevision, account, id)))
            values += fieldValues(fields);
    }
    return values;
}

/// Verifies that the revision histories keep every saved value that is no longer current. RecoveryChecker
/// verifies that the value was replaced on purpose.
void Simulation::verifyRevisions(UserName user, const ServerSideRecords &serverRecords)
{
    for (const auto &[id, expected] : m_expectedState[user]) {
        const QStringList recoverable = recoverableValues(user, id, serverRecords);
        for (const Fields &saved : expected.savedVersions) {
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
    for (const Violation &violation : unwrap(checkIntegrity(connection, device.schema())).violations)
        m_trace.fail(QStringLiteral("invariant %1 on %2: %3")
                         .arg(violation.invariant)
                         .arg(device.name, violation.detail));
    const auto readText = [](const Statement &row) -> Result<QString> { return row.text(0); };
    for (const QString &message :
         unwrap(selectAll(connection, QStringLiteral("SELECT message FROM simulation_violations"), readText)))
        m_trace.fail(message);
    const auto readId = [](const Statement &row) -> Result<RecordId> { return row.id<RecordId>(0); };
    for (const RecordId &id : unwrap(selectAll(
             connection, QStringLiteral("SELECT local_id FROM simulation_decreased_versions"), readId))) {
        if (!m_recoveryChecker.wasRolledBack(id))
            m_trace.fail(QStringLiteral("the version of %1 decreased without a rollback").arg(id.toString()));
    }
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
