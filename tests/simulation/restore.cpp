#include "tests/simulation/simulation.h"

#include "tests/support/storefixture.h"

namespace daybook {

namespace {

/// A client detects a server restore through its change cursor, so a client without a cursor cannot detect
/// it.
bool hasSyncedEntriesWithoutCursor(const Device &device)
{
    const QString sql = QStringLiteral("SELECT count(*) FROM accounts JOIN entries USING (account_id) "
                                       "WHERE change_cursor = '' AND version > 0");
    return unwrap(selectOne(device.connection(), sql, readNumber)) > 0;
}

} // namespace

/// Restores the last backup of \p device. Changes that were saved after the backup and never sent are lost.
bool Simulation::restoreDataFolder(Device &device)
{
    if (!device.app) // The outcome of a crash is still unverified, and may be on the server.
        return false;
    quitAllClients();
    advance(std::chrono::minutes(1)); // Lets in-flight requests arrive.
    const bool isRestored = device.restore();
    for (const UserName user : isRestored ? device.users() : std::vector<UserName>()) {
        for (auto &[id, expected] : m_expectedState[user])
            expected.isConcurrentlyEdited = expected.isConcurrentlyEdited || expected.device == &device;
    }
    if (isRestored) {
        m_checker.recordDeviceRestore(device);
        dropUnrecoverableVersions();
    }
    startAllApps();
    return isRestored;
}

/// Backs up or restores the server while the clients keep running. The devices still have the changes that
/// the server loses.
bool Simulation::backUpOrRestoreServer()
{
    if (randomInt(2) == 0) {
        m_server.backUp();
        return true;
    }
    if (std::any_of(m_nodes.begin(), m_nodes.end(),
                    [](const Node &node) { return hasSyncedEntriesWithoutCursor(*node.device); }))
        return false;
    std::map<UserName, ServerSideEntries> before;
    for (const UserName user : allUsers)
        before[user] = readServerEntries(user);
    if (!m_server.restore())
        return false;
    m_isServerRestored = true;
    for (const UserName user : allUsers) {
        const ServerSideEntries after = readServerEntries(user);
        for (const auto &[id, entry] : before[user]) {
            if (const auto it = after.find(id); it != after.end() && it->second == entry)
                continue;
            m_expectedState[user][id].isConcurrentlyEdited = true;
            m_checker.recordServerLoss(id);
        }
    }
    dropUnrecoverableVersions();
    return true;
}

/// Stops expecting the versions that a restore has removed from every device and from the server.
void Simulation::dropUnrecoverableVersions()
{
    for (const UserName user : allUsers) {
        const ServerSideEntries onServer = readServerEntries(user);
        for (auto &[id, expected] : m_expectedState[user])
            expected.savedVersions.removeIf(
                [recoverable = recoverableValues(user, id, onServer)](const EntryFields &saved) {
                    const QStringList values = fieldValues(saved);
                    return !std::all_of(values.begin(), values.end(), [&recoverable](const QString &value) {
                        return recoverable.contains(value);
                    });
                });
    }
}

} // namespace daybook
