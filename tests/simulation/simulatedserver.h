#pragma once

#include "sync/client/network/transport.h"
#include "sync/testhooks/failpoint.h"
#include "tests/sync/server/servicefixture.h"

#include <QSqlDatabase>

#include <functional>
#include <map>

namespace daybook {

/// The two people whose entries must never mix.
enum class UserName { Ann, Bob };
inline constexpr std::array allUsers = {UserName::Ann, UserName::Bob};

/// An entry as the server has it.
struct ServerSideEntry
{
    ClientEntryId id;
    qint64 version = 0;
    bool deleted = false;
    EntryFields fields;
    QByteArray lastOperation;

    bool operator==(const ServerSideEntry &) const = default;
};

using ServerSideEntries = std::map<ClientEntryId, ServerSideEntry>;

/// What every run starts from: a server with both accounts and their sessions, made once since checking
/// passwords is meant to take time.
struct ServerSnapshot
{
    ServerSnapshot();

    QByteArray database;
    std::map<UserName, QString> accountIds;
    /// For each owner as many sessions as computers, and the last one, which never ends, for somebody else of
    /// the same account.
    std::map<UserName, std::vector<server::TestAccount>> sessions;
};

inline constexpr int sessionsPerUser = 3;
inline constexpr auto simulationPassword = "a long secret";

/// The real service on a file of its own, asked without sockets and one request after the other.
class SimulatedServer
{
public:
    explicit SimulatedServer(const ServerSnapshot &snapshot);
    ~SimulatedServer();

    FakeClock &clock() { return m_fixture.clock; }
    /// As after kill -9 or an update: what was not committed is gone, and nothing was half done.
    void restart();
    void backUp();
    /// Goes back to the last backup; false where there is none.
    bool restore();
    /// Ends the process when it next gets there.
    void crashAt(std::optional<Failpoint> point) { m_crashAt = point; }
    /// Called by the server's own threads.
    void handleFailpoint(Failpoint point);

    /// Called for each operation that was executed, not for one that was replayed.
    std::function<void(UserName, const QByteArray &)> onExecuted;
    std::function<void(Failpoint)> onCrashed;

    TransportReply handleRequest(const TransportRequest &request);
    /// Another device of the owner writes an entry that the server has. Nothing where it has not.
    void writeFromExternalDevice(UserName user, const ClientEntryId &id,
                                 const std::optional<EntryFields> &fields, const OperationId &operation);
    /// The person signs in anew.
    server::TestAccount createSession(UserName user);

    std::optional<ServerSideEntry> find(UserName user, const ClientEntryId &id) const;
    std::vector<ServerSideEntry> entries(UserName user) const; ///< in the order of their latest changes

private:
    TransportReply execute(const server::ServerRequest &request);
    void openDatabase();
    void recoverFromCrash();
    std::vector<ServerSideEntry> select(UserName user, const QString &condition) const;

    const ServerSnapshot &m_snapshot;
    server::ServiceFixture m_fixture;
    QSqlDatabase m_database;
    QByteArray m_backup;
    std::optional<Failpoint> m_crashAt;
    std::optional<Failpoint> m_crashedAt; ///< during the present request
};

} // namespace daybook
