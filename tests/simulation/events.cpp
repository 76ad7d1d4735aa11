#include "tests/simulation/simulation.h"

namespace daybook {

using std::chrono::hours;
using std::chrono::seconds;

void World::addHappenings()
{
    const auto endWindow = [](void (Computer::*how)(std::unique_ptr<Computer::Program> &)) {
        return [how](Computer &computer) {
            const bool isOpen = computer.window != nullptr;
            if (isOpen)
                (computer.*how)(computer.window);
            return isOpen;
        };
    };
    m_happenings.add("crash is near", 2, [this](Computer &) {
        m_crashAt = anyCrashPoint(Crashing::Program);
        return true;
    });
    m_happenings.add("server crash is near", 2, [this](Computer &) {
        m_server.crashAt(anyCrashPoint(Crashing::Server));
        return true;
    });
    m_happenings.add("window killed", 1, endWindow(&Computer::kill));
    m_happenings.add("window closed", 1, endWindow(&Computer::quit));
    m_happenings.add("window works offline", 2, [this](Computer &at) { return workOffline(at); });
    m_happenings.add("window stopped", 1, [this](Computer &at) { return stopWindow(at); });
    m_happenings.add("stopped while sending", 4, [this](Computer &at) { return stopWhileSending(at); });
    m_happenings.add("command line starts or ends", 3, [this](Computer &at) { return useCommandLine(at); });
    m_happenings.add("used by another", 1, [this](Computer &at) { return switchOwner(at); });
    m_happenings.add("signed in again", 4, [this](Computer &at) { return signInWhereAsked(at); });
    m_happenings.add("clock set", 1, [this](Computer &at) { return setClock(at); });
    m_happenings.add("unplugged", 1, [this](Computer &at) { return interrupt(at.isPluggedIn); });
    m_happenings.add("server gone", 1, [this](Computer &) { return interrupt(m_network.isUp); });
    m_happenings.add("server restarted", 1, [this](Computer &) {
        m_server.restart();
        return true;
    });
    m_happenings.add("another device writes", 2, [this](Computer &) { return writeElsewhere(); });
    m_happenings.add("everybody away", 1, [this](Computer &) { return beAway(); });
    m_happenings.add("weather changes", 1, [this](Computer &) { return changeWeather(); });
    if (!m_withPassages)
        return;
    m_happenings.add("data folder restored", 4, [this](Computer &at) { return restoreFolder(at); });
    m_happenings.add("server backed up or restored", 3, [this](Computer &) { return restoreServer(); });
}

bool World::interrupt(bool &connection)
{
    const bool wasThere = std::exchange(connection, false);
    m_schedule.after(Milliseconds(dice(1'200'000)), [&connection] { connection = true; });
    return wasThere;
}

bool World::workOffline(Computer &computer)
{
    if (!computer.window || computer.window->process->isStopped())
        return false;
    const auto set = [process = computer.window->process,
                      worker = computer.window->worker.get()](bool offline) {
        process->run([worker, offline] { worker->setWorkingOffline(offline); });
    };
    set(true);
    m_schedule.after(Milliseconds(dice(600'000)), [set] { set(false); });
    return true;
}

/// As SIGSTOP does it, a debugger, or a computer that has no memory left.
void World::stopForAWhile(const std::shared_ptr<Process> &process, Milliseconds time)
{
    m_story.tell(m_witness.nameOf(*process) + QStringLiteral(" stops"));
    process->stop();
    m_schedule.after(time, [this, process] {
        m_story.tell(m_witness.nameOf(*process) + QStringLiteral(" goes on"));
        process->resume();
    });
}

bool World::stopWindow(Computer &computer)
{
    if (!computer.window || computer.window->process->isStopped())
        return false;
    stopForAWhile(computer.window->process, Milliseconds(dice(600'000)));
    return true;
}

bool World::stopWhileSending(Computer &computer)
{
    if (!computer.window || computer.window->process->isStopped())
        return false;
    m_stopsWhenItSends = &computer;
    return true;
}

/// Nothing goes out any more, so the person has the other program send it.
void World::takeOver(Computer &computer)
{
    if (m_isAway)
        return;
    if (computer.window && !computer.window->process->isStopped())
        return computer.window->process->run([worker = computer.window->worker.get()] { worker->syncNow(); });
    if (computer.commandLine)
        computer.quit(computer.commandLine);
    computer.startCommandLine();
}

bool World::useCommandLine(Computer &computer)
{
    if (!computer.commandLine)
        computer.startCommandLine();
    else if (dice(2) == 0)
        computer.quit(computer.commandLine);
    else
        computer.kill(computer.commandLine);
    return true;
}

bool World::switchOwner(Computer &computer)
{
    const std::vector<Owner> owners = computer.owners();
    if (owners.size() < 2)
        return false;
    computer.signIn(computer.current() == owners[0] ? owners[1] : owners[0]);
    return true;
}

CrashPoint World::anyCrashPoint(Crashing who)
{
    const std::vector<CrashPoint> points = crashPointsOf(who);
    return points[static_cast<size_t>(dice(static_cast<int>(points.size())))];
}

bool World::signInWhereAsked(Computer &computer)
{
    using Reach = SyncFacts::Connection;
    if (!computer.window || computer.window->process->isStopped())
        return false;
    const Reach reach = computer.window->facts.connection;
    if (reach != Reach::SignInNeeded && reach != Reach::Paused)
        return false;
    m_story.tell(computer.name + QStringLiteral(" signs in"));
    computer.renewSession(computer.current(), m_server.signInAgain(computer.current()));
    return true;
}

bool World::setClock(Computer &computer)
{
    constexpr std::array<seconds, 7> jumps = {hours(24 * 365), -hours(24 * 365), hours(25), -hours(1),
                                              seconds(100),    -seconds(40),     hours(1)};
    computer.setClock(computer.clock.now() + jumps[static_cast<size_t>(dice(jumps.size()))]);
    return true;
}

/// Weeks without a computer on, but with a phone; the server forgets replies meanwhile, and tokens end.
bool World::beAway()
{
    switchAllOff();
    for (int left = dice(4); left >= 0; --left) {
        pass(hours(dice(24 * 20)));
        writeElsewhere();
    }
    switchAllOn();
    return true;
}

void World::switchAllOff()
{
    m_isAway = true;
    for (const Place &place : m_places) {
        for (std::unique_ptr<Computer::Program> *program :
             {&place.computer->window, &place.computer->commandLine}) {
            if (*program)
                place.computer->quit(*program);
        }
    }
}

void World::switchAllOn()
{
    m_isAway = false;
    for (Place &place : m_places)
        startWindow(place);
}

bool World::changeWeather()
{
    const int mood = dice(4);
    const int most = mood == 0 ? 10 : mood == 1 ? 40 : 90;
    for (int &share : m_network.weather.perMille)
        share = dice(most);
    m_network.weather.perMille[static_cast<size_t>(Mishap::Refusal)] = dice(mood == 3 ? 300 : 30);
    return true;
}

/// A phone, say: it edits or deletes what the server has.
bool World::writeElsewhere()
{
    const Owner owner = bothOwners[static_cast<size_t>(dice(2))];
    const std::vector<ServedEntry> entries = m_server.entries(owner);
    if (entries.empty())
        return false;
    // Often the one that is worked on at home.
    const ClientEntryId &latest = anyPlace().user->latest();
    const auto same = std::find_if(entries.begin(), entries.end(),
                                   [&](const ServedEntry &served) { return served.id == latest; });
    const ServedEntry &entry =
        same != entries.end() ? *same : entries[static_cast<size_t>(dice(static_cast<int>(entries.size())))];
    if (entry.deleted)
        return false;
    std::optional<EntryFields> fields = entry.fields;
    if (dice(4) == 0)
        fields.reset();
    else if (dice(2) == 0)
        fields->category = QStringLiteral("phone");
    else
        fields->value = DecimalValue::fromThousandths(1'000'000 + dice(1000)).value();
    // Where the data folder was restored and has not shown it again, what this writes over is nowhere else.
    Meant &meant = m_ledger[owner][entry.id];
    if (meant.computer != nullptr && meant.computer->restores() > 0)
        meant.saved.removeIf([known = partsLeft(owner, entry.id, {})](const EntryFields &saved) {
            const QStringList parts = partsOf(saved);
            return !std::all_of(parts.begin(), parts.end(),
                                [&known](const QString &part) { return known.contains(part); });
        });
    m_witness.noteElsewhere(owner, entry.id, entry.fields, fields);
    m_server.writeElsewhere(owner, entry.id, fields, OperationId::random(m_random));
    m_network.tellWhoWaits();
    return true;
}

} // namespace daybook
