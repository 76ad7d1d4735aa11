#pragma once

#include "sync/client/network/transport.h"
#include "sync/testhooks/failpoint.h"
#include "tests/sync/server/servicefixture.h"

#include <QSqlDatabase>

#include <functional>
#include <map>

namespace daybook {

/// The two people whose entries must never mix.
enum class Owner { Ann, Bob };
inline constexpr std::array bothOwners = {Owner::Ann, Owner::Bob};

/// An entry as the server has it.
struct ServedEntry
{
    ClientEntryId id;
    qint64 version = 0;
    bool deleted = false;
    EntryFields fields;
    QByteArray lastOperation;

    bool operator==(const ServedEntry &) const = default;
};

using ServedEntries = std::map<ClientEntryId, ServedEntry>;

/// What every run starts from: a server with both accounts and their sessions, made once since checking
/// passwords is meant to take time.
struct ServerOrigin
{
    ServerOrigin();

    QByteArray database;
    std::map<Owner, QString> accountIds;
    /// For each owner as many sessions as computers, and the last one, which never ends, for somebody else of
    /// the same account.
    std::map<Owner, std::vector<Person>> sessions;
};

inline constexpr int sessionsOfOwner = 3;
inline constexpr auto passwordOfAll = "a long secret";

/// The real service on a file of its own, asked without sockets and one request after the other.
class SimulatedServer
{
public:
    explicit SimulatedServer(const ServerOrigin &origin);
    ~SimulatedServer();

    FakeClock &clock() { return m_fixture.clock; }
    /// As after kill -9 or an update: what was not committed is gone, and nothing was half done.
    void restart();
    void backUp();
    /// Goes back to the last backup; false where there is none.
    bool restore();
    /// Ends the process when it next gets there.
    void crashAt(std::optional<CrashPoint> point) { m_crashAt = point; }
    /// Called by the server's own threads.
    void pass(CrashPoint point);

    /// Called for each operation that was executed, not for one that was replayed.
    std::function<void(Owner, const QByteArray &)> executed;
    std::function<void(CrashPoint)> crashed;

    TransportReply answer(const TransportRequest &request);
    /// Another device of the owner writes an entry that the server has. Nothing where it has not.
    void writeElsewhere(Owner owner, const ClientEntryId &id, const std::optional<EntryFields> &fields,
                        const OperationId &operation);
    /// The person signs in anew.
    Person signInAgain(Owner owner);

    std::optional<ServedEntry> find(Owner owner, const ClientEntryId &id) const;
    std::vector<ServedEntry> entries(Owner owner) const; ///< in the order of their latest changes

private:
    TransportReply ask(const ServerRequest &request);
    void openDatabase();
    void goOnAfterCrash();
    std::vector<ServedEntry> select(Owner owner, const QString &condition) const;

    const ServerOrigin &m_origin;
    ServiceFixture m_fixture;
    QSqlDatabase m_database;
    QByteArray m_backup;
    std::optional<CrashPoint> m_crashAt;
    std::optional<CrashPoint> m_crashedAt; ///< during the present request
};

} // namespace daybook
