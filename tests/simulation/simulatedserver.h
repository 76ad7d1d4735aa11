#pragma once

#include "sync/internal/testhooks/failpoint.h"
#include "sync/network/transport.h"
#include "tests/app/server/servicefixture.h"

#include <QHash>
#include <QSqlDatabase>

#include <functional>
#include <map>

namespace daybook {

/// The two simulated users. Their records must never mix.
enum class UserName { Ann, Bob };
inline constexpr std::array allUsers = {UserName::Ann, UserName::Bob};

/// The server state of a record.
struct ServerSideRecord
{
    QString collection;
    RecordId id;
    qint64 version = 0;
    bool deleted = false;
    Fields fields;
    QByteArray lastOperation;
    qint64 changeNumber = 0;

    std::optional<Fields> liveFields() const { return deleted ? std::nullopt : std::optional(fields); }
    bool operator==(const ServerSideRecord &) const = default;
};

using ServerSideRecords = std::map<RecordId, ServerSideRecord>;
/// The records of all users. Implicit sharing makes a snapshot cheap.
using ServerContent = QHash<RecordId, ServerSideRecord>;

/// Returns the fields of record \p id, or std::nullopt if it is missing or deleted.
inline std::optional<Fields> serverFields(const ServerSideRecords &serverRecords, const RecordId &id)
{
    const auto it = serverRecords.find(id);
    return it == serverRecords.end() ? std::nullopt : it->second.liveFields();
}

/// The initial server database for every run, with both accounts and their sessions. It is created once,
/// because password hashing is slow.
struct ServerSnapshot
{
    ServerSnapshot();

    QByteArray database;
    std::map<UserName, QString> accountIds;
    /// One session per device for each user, followed by a non-expiring session for the external device.
    std::map<UserName, std::vector<server::TestAccount>> sessions;
};

inline constexpr int sessionsPerUser = 4;
inline constexpr auto simulationPassword = "a long secret";

/// Runs the production server on a private database. Requests are passed in directly, one at a time, without
/// sockets.
class SimulatedServer
{
public:
    struct Backup
    {
        QByteArray database;
        ServerContent content;
        std::map<UserName, qint64> lastChangeNumbers;
    };

    explicit SimulatedServer(const ServerSnapshot &snapshot);
    ~SimulatedServer();

    FakeClock &clock() { return m_fixture.clock; }
    /// Restarts the service on the same database.
    void restart();
    Backup backUp();
    /// Replaces the database with \p backup. If \p isAnnounced is true, also runs `daybook-server restored`.
    void restore(const Backup &backup, bool isAnnounced);
    /// Makes the server crash the next time it reaches \p point.
    void crashAt(std::optional<Failpoint> point) { m_crashAt = point; }
    /// Called on a server thread at each failpoint.
    void handleFailpoint(Failpoint point);

    /// Called for each executed operation, but not for a replay.
    std::function<void(UserName, const QByteArray &)> onExecuted;
    /// Called with the previous and the new state after a write has changed an existing record.
    std::function<void(const ServerSideRecord &, const ServerSideRecord &)> onRecordChanged;
    std::function<void(Failpoint)> onCrashed;

    /// If set, receives each request in place of the server, and can pass it on to process().
    std::function<TransportReply(const TransportRequest &)> interceptRequest;

    TransportReply handleRequest(const TransportRequest &request);
    TransportReply process(const TransportRequest &request); ///< ignores `interceptRequest`
    /// Sends \p change, which updates or deletes \p record, as a device outside the simulation would.
    void writeFromExternalDevice(UserName user, const ServerSideRecord &record, const RecordRequest &change,
                                 const OperationId &operation);
    /// Signs \p user in with the password and returns the new session.
    server::TestAccount createSession(UserName user);

    std::optional<ServerSideRecord> find(const RecordId &id) const;
    std::vector<ServerSideRecord> records(UserName user) const; ///< Ordered by last change.
    const ServerContent &content() const { return m_content; }

private:
    TransportReply execute(const server::ServerRequest &request);
    void openDatabase();
    void recoverFromCrash();
    void readChanges(UserName user);
    std::vector<ServerSideRecord> select(UserName user, const QString &condition) const;

    const ServerSnapshot &m_snapshot;
    server::ServiceFixture m_fixture;
    QSqlDatabase m_database;
    ServerContent m_content;
    std::map<UserName, qint64> m_lastChangeNumbers; ///< The latest change that m_content contains.
    std::optional<Failpoint> m_crashAt;
    std::optional<Failpoint> m_crashedAt; ///< Set if the current request crashed.
};

} // namespace daybook
