#pragma once

#include "sync/storage/recordstore.h"
#include "sync/worker/syncworker.h"
#include "tests/simulation/release.h"
#include "tests/simulation/simulatednetwork.h"
#include "tests/support/memorytokenstore.h"

#include <QTemporaryDir>

namespace daybook {

class Connection;

/// A simulated device with a database, a clock, and up to two client processes.
///
/// The store, queue and worker are production code. Only the clock, timers, transport and token store are
/// simulated.
class Device
{
public:
    /// One client process: the desktop app or the CLI.
    struct Client
    {
        UserName user = UserName::Ann;
        std::shared_ptr<SimulatedProcess> process = std::make_shared<SimulatedProcess>();
        std::unique_ptr<RecordStore> store;
        std::unique_ptr<SyncWorker> worker;
        ServiceStatus status;
    };
    /// The server session for each account on the device.
    using Sessions = std::map<UserName, server::TestAccount>;

    Device(QString name, Release release, Scheduler &scheduler, SimulatedNetwork &network,
           const std::map<UserName, QString> &accountIds, const Sessions &sessions, quint64 seed);
    ~Device();
    Q_DISABLE_COPY_MOVE(Device)

    const QString name;
    FakeClock clock; ///< Use setClock() to change the time.
    bool isConnected = true;
    std::unique_ptr<Client> app;
    std::unique_ptr<Client> cli; ///< A second process that syncs the same database.

    /// Called when a worker emits recordsChanged().
    std::function<void(const Client &, const QList<RecordId> &)> onRecordsChanged;
    std::function<void(const Error &)> onStoreFailed;

    /// Starts the app for the current user.
    void startApp();
    void startCli();
    /// Shuts \p client down cleanly.
    void quit(std::unique_ptr<Client> &client);
    /// Ends \p client as SIGKILL would, without releasing its leases.
    void kill(std::unique_ptr<Client> &client);
    /// Quits all clients and switches to \p user. The pending operations of the previous user stay in the
    /// queue.
    void signIn(UserName user);
    /// Saves a copy of the database.
    void backUp();
    /// Replaces the database with the last backup. Returns false if there is no backup. No client may be
    /// running.
    bool restore();
    /// Installs \p release, which migrates the database. No client may be running.
    void upgrade(Release release);
    /// Stores new tokens, as if \p user had entered the password again.
    void renewSession(UserName user, const server::TestAccount &session);

    bool ownsProcess(const SimulatedProcess &process) const;
    void setClock(Instant now);
    /// Returns true if the clock jumped recently enough to have made a lease expire early.
    bool wasClockSetRecently() const
    {
        return m_clockSetAt && clock.steady() - *m_clockSetAt < 2 * leaseDuration;
    }

    Release release() const { return m_release; }
    const Schema &schema() const { return schemaOf(m_release); }
    /// Returns the descriptor that the device had when it queued \p operation.
    const Collection &collectionWhenQueued(const Operation &operation) const;

    UserName currentUser() const { return m_currentUser; }
    std::vector<UserName> users() const;
    bool hasAccount(UserName user) const { return m_accounts.count(user) > 0; }
    AccountId accountId(UserName user) const { return m_accounts.at(user).id; }
    Connection &connection() const { return *m_connection; }
    QString path() const { return databasePath(m_restoreCount); }
    int restoreCount() const { return m_restoreCount; }

private:
    struct LocalAccount
    {
        AccountId id;
        std::shared_ptr<MemoryTokenStore::Storage> tokens;
    };

    /// Creates a client for the current user. A zero \p longPollTimeout disables long polling.
    std::unique_ptr<Client> launch(std::chrono::seconds longPollTimeout);
    void openConnection();
    void installInvariantTriggers();
    QString databasePath(int generation) const
    {
        return m_folder.filePath(QStringLiteral("daybook%1.sqlite").arg(generation));
    }

    Release m_release;
    std::map<OperationId, Release> m_operationsOfEarlierReleases;
    Scheduler &m_scheduler;
    SimulatedNetwork &m_network;
    QTemporaryDir m_folder;
    int m_restoreCount = 0;
    SeededRandom m_random;
    std::unique_ptr<Connection> m_connection; ///< Used by the simulation's own queries.
    std::map<UserName, LocalAccount> m_accounts;
    std::map<UserName, Account> m_accountRecords;
    UserName m_currentUser = UserName::Ann;
    int m_launchCount = 0;
    std::optional<Milliseconds> m_clockSetAt; ///< In steady time.
    /// Killed clients are kept until the run ends, so that their destructors cannot clean up.
    std::vector<std::unique_ptr<Client>> m_killedClients;
};

} // namespace daybook
