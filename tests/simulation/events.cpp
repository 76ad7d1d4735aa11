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
    m_events.add("crash is near", 2, [this](Device &) {
        m_crashAt = randomFailpoint(FailpointTarget::Client);
        return true;
    });
    m_events.add("server crash is near", 2, [this](Device &) {
        m_server.crashAt(randomFailpoint(FailpointTarget::Server));
        return true;
    });
    m_events.add("window killed", 1, endApp(&Device::kill));
    m_events.add("window closed", 1, endApp(&Device::quit));
    m_events.add("window works offline", 2, [this](Device &device) { return workOffline(device); });
    m_events.add("window stopped", 1, [this](Device &device) { return suspendApp(device); });
    m_events.add("stopped while sending", 4, [this](Device &device) { return suspendOnNextSend(device); });
    m_events.add("command line starts or ends", 3, [this](Device &device) { return toggleCli(device); });
    m_events.add("used by another", 1, [this](Device &device) { return switchUser(device); });
    m_events.add("signed in again", 4, [this](Device &device) { return signInIfRequired(device); });
    m_events.add("clock set", 1, [this](Device &device) { return jumpClock(device); });
    m_events.add("unplugged", 1,
                 [this](Device &device) { return disconnectTemporarily(device.isConnected); });
    m_events.add("server gone", 1, [this](Device &) { return disconnectTemporarily(m_network.isUp); });
    m_events.add("server restarted", 1, [this](Device &) {
        m_server.restart();
        return true;
    });
    m_events.add("another device writes", 2, [this](Device &) { return writeFromExternalDevice(); });
    m_events.add("everybody away", 1, [this](Device &) { return simulateLongAbsence(); });
    m_events.add("weather changes", 1, [this](Device &) { return randomizeFaultRates(); });
    if (!m_withLifecycle)
        return;
    m_events.add("data folder restored", 4, [this](Device &device) { return restoreDataFolder(device); });
    m_events.add("server backed up or restored", 3, [this](Device &) { return backUpOrRestoreServer(); });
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

/// As SIGSTOP does it, a debugger, or a computer that has no memory left.
void Simulation::suspendFor(const std::shared_ptr<SimulatedProcess> &process, Milliseconds duration)
{
    m_trace.log(m_checker.processName(*process) + QStringLiteral(" stops"));
    process->stop();
    m_scheduler.postDelayed(duration, [this, process] {
        m_trace.log(m_checker.processName(*process) + QStringLiteral(" goes on"));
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

/// Nothing goes out any more, so the person has the other program send it.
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

/// Weeks without a computer on, but with a phone; the server forgets replies meanwhile, and tokens end.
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

/// A phone, say: it edits or deletes what the server has.
bool Simulation::writeFromExternalDevice()
{
    const UserName user = allUsers[static_cast<size_t>(randomInt(2))];
    const std::vector<ServerSideEntry> entries = m_server.entries(user);
    if (entries.empty())
        return false;
    // Often the one that is worked on at home.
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
    // Where the data folder was restored and has not shown it again, what this writes over is nowhere else.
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
