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

constexpr int momentsOfARun = 120;

} // namespace

World::World(const ServerOrigin &origin, quint64 seed, Coverage &coverage, bool withPassages)
    : m_origin(origin),
      m_coverage(coverage),
      m_withPassages(withPassages),
      m_random(seed),
      m_server(origin),
      m_network(m_schedule, m_random, m_server, coverage),
      m_witness(m_story, m_ledger, coverage),
      m_happenings("world", m_random, coverage)
{
    m_schedule.drive(m_server.clock());
    m_server.executed = [this](Owner owner, const QByteArray &key) {
        m_witness.noteExecution(owner, key);
        m_network.tellWhoWaits();
    };
    m_server.crashed = [this](CrashPoint point) { noteCrash(QStringLiteral("server"), point); };
    m_network.sent = [this](const std::shared_ptr<Process> &process, const TransportRequest &request) {
        noteSent(process, request);
    };
    m_network.delivered = [this](const Process &process, const Delivery &delivery,
                                 const std::function<void()> &handle) {
        m_witness.noteDelivery(process, delivery, handle);
    };
    setCrashHandler([this, here = std::this_thread::get_id()](CrashPoint point) {
        if (std::this_thread::get_id() != here)
            m_server.pass(point);
        else if (m_crashAt == point)
            throw SimulatedCrash{*std::exchange(m_crashAt, std::nullopt)};
    });
    const auto &sessions = origin.sessions;
    addComputer("desk", {{Owner::Ann, sessions.at(Owner::Ann)[0]}, {Owner::Bob, sessions.at(Owner::Bob)[0]}},
                seed);
    addComputer("laptop", {{Owner::Ann, sessions.at(Owner::Ann)[1]}}, seed);
    addComputer("attic", {{Owner::Bob, sessions.at(Owner::Bob)[1]}}, seed);
    addHappenings();
}

World::~World()
{
    m_crashAt.reset();
    for (const Place &place : m_places) // programs that end now have nobody to tell
        place.computer->changed = [](const Computer::Program &, const QList<ClientEntryId> &) {};
    m_places.clear();
    setCrashHandler(nullptr);
}

void World::addComputer(const char *name, const Computer::Sessions &sessions, quint64 seed)
{
    Place place;
    const quint64 own = seed * 7919 + m_places.size();
    place.computer = std::make_unique<Computer>(QLatin1String(name), m_schedule, m_network,
                                                m_origin.accountIds, sessions, own);
    place.user = std::make_unique<User>(*place.computer, m_ledger, m_witness, m_random, m_coverage, m_story);
    if (m_withPassages)
        place.passage = std::make_unique<Passage>(*place.computer, m_ledger, m_random, m_coverage, m_story);
    User *user = place.user.get();
    place.computer->changed = [user](const Computer::Program &program, const QList<ClientEntryId> &ids) {
        for (const ClientEntryId &id : ids)
            user->look(program, id);
    };
    place.computer->storeFailed = [this](const Error &error) {
        m_story.fail(QStringLiteral("store: ") + error.detail);
    };
    m_witness.watch(*place.computer);
    place.computer->start();
    m_places.push_back(std::move(place));
}

void World::noteSent(const std::shared_ptr<Process> &process, const TransportRequest &request)
{
    for (const TransportRequest &operation : operationsIn(request))
        m_witness.noteSent(*process, operation,
                           m_network.countUnderWay(operation.header(header::idempotencyKey)));
    if (m_stopsWhenItSends == nullptr || !m_stopsWhenItSends->runs(*process))
        return;
    Computer &computer = *std::exchange(m_stopsWhenItSends, nullptr);
    stopForAWhile(process, leaseLength + Milliseconds(dice(dice(2) == 0 ? 800 : 600'000)));
    m_schedule.after(leaseLength, [this, &computer] { takeOver(computer); });
}

void World::run()
{
    live();
    if (m_story.goesOn())
        settle();
    if (m_story.goesOn())
        compare();
}

void World::live()
{
    changeWeather();
    for (int left = momentsOfARun; left > 0 && m_story.goesOn(); --left) {
        Place &place = anyPlace();
        if (place.passage && dice(4) == 0)
            place.passage->act();
        else if (dice(3) > 0)
            place.user->act();
        else
            m_story.tell(
                QStringLiteral("%1: %2").arg(place.computer->name, m_happenings.draw(*place.computer)));
        const int kind = dice(100);
        pass(kind < 70   ? Milliseconds(dice(5000))
             : kind < 92 ? Milliseconds(dice(120'000))
                         : Milliseconds(minutes(dice(12))));
    }
}

void World::pass(Milliseconds time)
{
    for (const Milliseconds end = m_schedule.now() + time; m_story.goesOn();) {
        const bool more = m_schedule.runNext(end);
        QCoreApplication::sendPostedEvents();
        tidy();
        if (!more)
            return;
    }
}

/// A program that crashed is started again by its user some time later.
void World::tidy()
{
    for (Place &place : m_places) {
        Computer &computer = *place.computer;
        for (std::unique_ptr<Computer::Program> *program : {&computer.window, &computer.commandLine}) {
            if (!*program || (*program)->process->isAlive())
                continue;
            noteCrash(computer.name, (*program)->process->crashedAt().value());
            computer.kill(*program);
        }
        if (computer.window || place.isRestartPlanned || m_isAway)
            continue;
        place.isRestartPlanned = true;
        m_schedule.after(Milliseconds(dice(60'000)), [this, &place] {
            place.isRestartPlanned = false;
            startWindow(place);
        });
    }
}

void World::noteCrash(const QString &where, CrashPoint point)
{
    m_coverage.count(crashName(point));
    m_story.tell(QStringLiteral("%1: %2").arg(where, crashName(point)));
}

void World::startWindow(Place &place)
{
    if (place.computer->window || m_isAway) // whoever signs in or comes back starts it as well
        return;
    m_story.tell(place.computer->name + QStringLiteral(" starts"));
    place.computer->start();
    if (place.computer->window->process->isAlive())
        place.user->lookAround();
}

} // namespace daybook
