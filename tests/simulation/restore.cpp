#include "tests/simulation/simulation.h"

#include "tests/support/storefixture.h"

namespace daybook {

namespace {

/// Only a cursor tells a restored server from the former one: who never read anything has none.
bool hasConfirmedUnread(const Computer &computer)
{
    const QString sql = QStringLiteral("SELECT count(*) FROM accounts JOIN entries USING (account_id) "
                                       "WHERE change_cursor = '' AND version > 0");
    return must(selectOnly(computer.connection(), sql, readNumber)) > 0;
}

} // namespace

/// What was not sent since the backup is lost with the folder.
bool World::restoreFolder(Computer &computer)
{
    if (!computer.window) // nobody has seen yet what a crash has left, and the server may have that
        return false;
    switchAllOff();
    pass(std::chrono::minutes(1)); // what is on its way arrives
    const bool isRestored = computer.restore();
    for (const Owner owner : isRestored ? computer.owners() : std::vector<Owner>()) {
        for (auto &[id, meant] : m_ledger[owner])
            meant.isContested = meant.isContested || meant.computer == &computer;
    }
    if (isRestored) {
        m_witness.noteRestored(computer);
        forgetWhatIsNowhere();
    }
    switchAllOn();
    return isRestored;
}

/// While everybody goes on. Each computer has what the server lost, and its people decide about that.
bool World::restoreServer()
{
    if (dice(2) == 0) {
        m_server.backUp();
        return true;
    }
    if (std::any_of(m_places.begin(), m_places.end(),
                    [](const Place &place) { return hasConfirmedUnread(*place.computer); }))
        return false;
    std::map<Owner, ServedEntries> before;
    for (const Owner owner : bothOwners)
        before[owner] = served(owner);
    if (!m_server.restore())
        return false;
    m_isServerRestored = true;
    for (const Owner owner : bothOwners) {
        const ServedEntries after = served(owner);
        for (const auto &[id, entry] : before[owner]) {
            if (const auto found = after.find(id); found != after.end() && found->second == entry)
                continue;
            m_ledger[owner][id].isContested = true;
            m_witness.noteLostByServer(id);
        }
    }
    forgetWhatIsNowhere();
    return true;
}

/// Nobody can bring it back; all else has to stay.
void World::forgetWhatIsNowhere()
{
    for (const Owner owner : bothOwners) {
        const ServedEntries onServer = served(owner);
        for (auto &[id, meant] : m_ledger[owner])
            meant.saved.removeIf([left = partsLeft(owner, id, onServer)](const EntryFields &saved) {
                const QStringList parts = partsOf(saved);
                return !std::all_of(parts.begin(), parts.end(),
                                    [&left](const QString &part) { return left.contains(part); });
            });
    }
}

} // namespace daybook
