#pragma once

#include "tests/simulation/accountlifecycle.h"
#include "tests/simulation/failpointtargets.h"
#include "tests/simulation/simulateduser.h"
#include "tests/simulation/trafficchecker.h"

namespace daybook {

/// One run from one seed: two computers of Ann's and one of Bob's, the first of which Bob uses as well, one
/// server, and whatever may go wrong between them. At the end everything works again, and all that was meant
/// has to be on the server, once.
class World
{
public:
    /// \p withPassages: people also record before they sign in, and leave nothing behind; backups of their
    /// computers and of the server are restored.
    World(const ServerOrigin &origin, quint64 seed, Coverage &coverage, bool withPassages = false);
    ~World();
    Q_DISABLE_COPY_MOVE(World)

    void run();
    const Story &story() const { return m_story; }

private:
    struct Place
    {
        std::unique_ptr<Computer> computer;
        std::unique_ptr<User> user;
        std::unique_ptr<Passage> passage; ///< null where that does not happen
        bool isRestartPlanned = false;
    };

    void addComputer(const char *name, const Computer::Sessions &sessions, quint64 seed);
    void addHappenings();
    void noteSent(const std::shared_ptr<Process> &process, const TransportRequest &request);
    void live();
    void pass(Milliseconds time);
    void tidy();
    void noteCrash(const QString &where, CrashPoint point);
    void startWindow(Place &place);

    bool interrupt(bool &connection);
    bool workOffline(Computer &computer);
    void stopForAWhile(const std::shared_ptr<Process> &process, Milliseconds time);
    bool stopWindow(Computer &computer);
    bool stopWhileSending(Computer &computer);
    void takeOver(Computer &computer);
    bool switchOwner(Computer &computer);
    bool setClock(Computer &computer);
    bool useCommandLine(Computer &computer);
    CrashPoint anyCrashPoint(Crashing who);
    bool signInWhereAsked(Computer &computer);
    bool beAway();
    void switchAllOff();
    void switchAllOn();
    bool restoreFolder(Computer &computer);
    bool restoreServer();
    void forgetWhatIsNowhere();
    bool changeWeather();
    bool writeElsewhere();

    void settle();
    void settleAll();
    void settle(Place &place, Owner owner);
    void catchUp(Place &place, Owner owner);
    void compare();
    ServedEntries served(Owner owner) const;
    QStringList partsLeft(Owner owner, const ClientEntryId &id, const ServedEntries &served) const;
    void compareWithMeant(Owner owner, const ServedEntries &served);
    void compareWithShown(const Computer &computer, Owner owner, const ServedEntries &served);
    void checkNothingVanished(Owner owner, const ServedEntries &served);
    void checkStore(const Computer &computer);

    Place &anyPlace() { return m_places[static_cast<size_t>(dice(static_cast<int>(m_places.size())))]; }
    int dice(int sides) { return static_cast<int>(m_random.bits() % static_cast<quint64>(sides)); }

    const ServerOrigin &m_origin;
    Coverage &m_coverage;
    const bool m_withPassages;
    SeededRandom m_random;
    Schedule m_schedule;
    Story m_story{m_schedule};
    SimulatedServer m_server;
    Network m_network;
    Ledger m_ledger;
    Witness m_witness;
    std::vector<Place> m_places;
    Lot<Computer &> m_happenings;
    bool m_isAway = false;
    bool m_isServerRestored = false;
    Computer *m_stopsWhenItSends = nullptr;
    std::optional<CrashPoint> m_crashAt;
};

} // namespace daybook
