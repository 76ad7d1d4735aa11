#pragma once

#include "models/store/entrystore.h"
#include "sync/client/syncworker.h"
#include "tests/simulation/simulatednetwork.h"
#include "tests/support/memorytokenstore.h"

#include <QTemporaryDir>

namespace daybook {

class Connection;

/// A computer with its store file, its clock and the programs that run on it. Only the seams are simulated:
/// store, queue and worker are the product's.
class Device
{
public:
    /// A window or a command line: what one process has of the product.
    struct Client
    {
        UserName user = UserName::Ann;
        std::shared_ptr<SimulatedProcess> process = std::make_shared<SimulatedProcess>();
        std::unique_ptr<EntryStore> store;
        std::unique_ptr<SyncWorker> worker;
        ServiceStatus status;
    };
    /// What the people at it have on this computer: an account and a session of it.
    using Sessions = std::map<UserName, server::TestAccount>;

    Device(QString name, Scheduler &scheduler, SimulatedNetwork &network,
           const std::map<UserName, QString> &accountIds, const Sessions &sessions, quint64 seed);
    ~Device();
    Q_DISABLE_COPY_MOVE(Device)

    const QString name;
    FakeClock clock; ///< setClock() sets it
    bool isConnected = true;
    std::unique_ptr<Client> app;
    std::unique_ptr<Client> cli; ///< a second process that sends from the same file

    /// Called when a worker says that entries changed.
    std::function<void(const Client &, const QList<ClientEntryId> &)> onEntriesChanged;
    std::function<void(const Error &)> onStoreFailed;

    /// The window, for whoever is signed in.
    void startApp();
    void startCli();
    /// Ends a program as its user does.
    void quit(std::unique_ptr<Client> &client);
    /// Ends it as SIGKILL does: nothing is given back.
    void kill(std::unique_ptr<Client> &client);
    /// Signs in somebody who has an account here; what the other one left waits. Ends all programs.
    void signIn(UserName user);
    /// Copies the data folder, as a backup does.
    void backUp();
    /// Puts the last copy in the place of the data folder; false where there is none. No program runs.
    bool restore();
    /// The owner typed the password again.
    void renewSession(UserName user, const server::TestAccount &session);

    bool ownsProcess(const SimulatedProcess &process) const;
    void setClock(Instant now);
    /// A lease may have ended early then.
    bool wasClockSetRecently() const
    {
        return m_clockSetAt && clock.steady() - *m_clockSetAt < 2 * leaseDuration;
    }

    UserName currentUser() const { return m_currentUser; }
    std::vector<UserName> users() const;
    bool hasAccount(UserName user) const { return m_accounts.count(user) > 0; }
    AccountId accountId(UserName user) const { return m_accounts.at(user).id; }
    Connection &connection() const { return *m_connection; }
    QString path() const { return databasePath(m_restoreCount); }
    int restoreCount() const { return m_restoreCount; } ///< how often the data folder was restored

private:
    struct LocalAccount
    {
        AccountId id;
        std::shared_ptr<MemoryTokenStore::Storage> tokens;
    };

    /// \p hold: how long the server may hold back that nothing has changed.
    std::unique_ptr<Client> launch(std::chrono::seconds longPollTimeout);
    void installInvariantTriggers();
    QString databasePath(int generation) const
    {
        return m_folder.filePath(QStringLiteral("daybook%1.sqlite").arg(generation));
    }

    Scheduler &m_scheduler;
    SimulatedNetwork &m_network;
    QTemporaryDir m_folder;
    int m_restoreCount = 0;
    SeededRandom m_random;
    std::unique_ptr<Connection> m_connection; ///< of the one who looks on
    std::map<UserName, LocalAccount> m_accounts;
    std::map<UserName, Account> m_accountRecords;
    UserName m_currentUser = UserName::Ann;
    int m_launchCount = 0;
    std::optional<Milliseconds> m_clockSetAt; ///< steady time
    /// Nothing of a killed process is undone by a destructor before the run is over.
    std::vector<std::unique_ptr<Client>> m_killedClients;
};

} // namespace daybook
