#include "tests/simulation/simulation.h"

namespace daybook {

using std::chrono::hours;
using std::chrono::seconds;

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
    m_events.add("long absence", 1, [this](Device &) { return simulateLongAbsence(); });
    m_events.add("change fault rates", 1, [this](Device &) { return randomizeFaultRates(); });
    if (!m_withLifecycle)
        return;
    m_events.add("restore data folder", 4, [this](Device &device) { return restoreDataFolder(device); });
    m_events.add("back up or restore server", 3, [this](Device &) { return backUpOrRestoreServer(); });
}

bool Simulation::disconnectTemporarily(bool &isAvailable)
{
    const bool wasAvailable = std::exchange(isAvailable, false);
    m_scheduler.postDelayed(Milliseconds(randomInt(1'200'000)), [&isAvailable] { isAvailable = true; });
    return wasAvailable;
}

bool Simulation::workOffline(Device &device)
{
    if (!device.app || device.app->process->isStopped())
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
    process->stop();
    m_scheduler.postDelayed(duration, [this, process] {
        m_trace.log(m_checker.processName(*process) + QStringLiteral(" resumes"));
        process->resume();
    });
}

bool Simulation::suspendApp(Device &device)
{
    if (!device.app || device.app->process->isStopped())
        return false;
    suspendFor(device.app->process, Milliseconds(randomInt(600'000)));
    return true;
}

bool Simulation::suspendOnNextSend(Device &device)
{
    if (!device.app || device.app->process->isStopped())
        return false;
    m_deviceToSuspend = &device;
    return true;
}

/// Syncs from the client that is not suspended, which takes over the expired leases.
void Simulation::syncFromOtherClient(Device &device)
{
    if (m_isAway)
        return;
    if (device.app && !device.app->process->isStopped())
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
    using Connection = ServiceStatus::Connection;
    if (!device.app || device.app->process->isStopped())
        return false;
    const Connection connection = device.app->status.connection;
    if (connection != Connection::SignInNeeded && connection != Connection::Paused)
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
    m_isAway = true;
    for (const Node &node : m_nodes) {
        for (std::unique_ptr<Device::Client> *client : {&node.device->app, &node.device->cli}) {
            if (*client)
                node.device->quit(*client);
        }
    }
}

void Simulation::startAllApps()
{
    m_isAway = false;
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

/// Edits or deletes an entry directly on the server, as a device outside the simulation would.
bool Simulation::writeFromExternalDevice()
{
    const UserName user = allUsers[static_cast<size_t>(randomInt(2))];
    const std::vector<ServerSideEntry> entries = m_server.entries(user);
    if (entries.empty())
        return false;
    // Prefer an entry that a user has just edited, to provoke conflicts.
    const ClientEntryId &latest = randomNode().user->lastEntryId();
    const auto match = std::find_if(entries.begin(), entries.end(),
                                    [&](const ServerSideEntry &candidate) { return candidate.id == latest; });
    const ServerSideEntry &entry =
        match != entries.end() ? *match
                               : entries[static_cast<size_t>(randomInt(static_cast<int>(entries.size())))];
    if (entry.deleted)
        return false;
    std::optional<EntryFields> fields = entry.fields;
    if (randomInt(4) == 0)
        fields.reset();
    else if (randomInt(2) == 0)
        fields->category = QStringLiteral("phone");
    else
        fields->value = Decimal::fromThousandths(1'000'000 + randomInt(1000)).value();
    // After a data folder was restored, the server may hold the only copy of a version. Overwriting that
    // version is not data loss in the client.
    ExpectedEntry &expected = m_expectedState[user][entry.id];
    if (expected.device != nullptr && expected.device->restoreCount() > 0)
        expected.savedVersions.removeIf(
            [recoverable = recoverableValues(user, entry.id, {})](const EntryFields &saved) {
                const QStringList parts = fieldValues(saved);
                return !std::all_of(parts.begin(), parts.end(), [&recoverable](const QString &part) {
                    return recoverable.contains(part);
                });
            });
    m_checker.recordExternalWrite(user, entry.id, entry.fields, fields);
    m_server.writeFromExternalDevice(user, entry.id, fields, OperationId::random(m_random));
    m_network.wakeLongPolls();
    return true;
}

} // namespace daybook
