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
class Computer
{
public:
    /// A window or a command line: what one process has of the product.
    struct Program
    {
        Owner owner = Owner::Ann;
        std::shared_ptr<Process> process = std::make_shared<Process>();
        std::unique_ptr<AccountStore> store;
        std::unique_ptr<SyncWorker> worker;
        SyncFacts facts;
    };
    /// What the people at it have on this computer: an account and a session of it.
    using Sessions = std::map<Owner, Person>;

    Computer(QString name, Schedule &schedule, Network &network, const std::map<Owner, QString> &accountIds,
             const Sessions &sessions, quint64 seed);
    ~Computer();
    Q_DISABLE_COPY_MOVE(Computer)

    const QString name;
    FakeClock clock; ///< setClock() sets it
    bool isPluggedIn = true;
    std::unique_ptr<Program> window;
    std::unique_ptr<Program> commandLine; ///< a second process that sends from the same file

    /// Called when a worker says that entries changed.
    std::function<void(const Program &, const QList<ClientEntryId> &)> changed;
    std::function<void(const Error &)> storeFailed;

    /// The window, for whoever is signed in.
    void start();
    void startCommandLine();
    /// Ends a program as its user does.
    void quit(std::unique_ptr<Program> &program);
    /// Ends it as SIGKILL does: nothing is given back.
    void kill(std::unique_ptr<Program> &program);
    /// Signs in somebody who has an account here; what the other one left waits. Ends all programs.
    void signIn(Owner owner);
    /// Copies the data folder, as a backup does.
    void backUp();
    /// Puts the last copy in the place of the data folder; false where there is none. No program runs.
    bool restore();
    /// The owner typed the password again.
    void renewSession(Owner owner, const Person &person);

    bool runs(const Process &process) const;
    void setClock(Instant now);
    /// A lease may have ended early then.
    bool wasClockSetLately() const
    {
        return m_clockSetAt && clock.steady() - *m_clockSetAt < 2 * leaseLength;
    }

    Owner current() const { return m_current; }
    std::vector<Owner> owners() const;
    bool knows(Owner owner) const { return m_accounts.count(owner) > 0; }
    AccountId accountOf(Owner owner) const { return m_accounts.at(owner).id; }
    Connection &connection() const { return *m_connection; }
    QString path() const { return pathOf(m_restores); }
    int restores() const { return m_restores; } ///< how often the data folder was restored

private:
    struct OwnAccount
    {
        AccountId id;
        std::shared_ptr<MemoryTokenStore::Place> tokens;
    };

    /// \p hold: how long the server may hold back that nothing has changed.
    std::unique_ptr<Program> launch(std::chrono::seconds hold);
    void watchTransitions();
    QString pathOf(int restores) const
    {
        return m_folder.filePath(QStringLiteral("daybook%1.sqlite").arg(restores));
    }

    Schedule &m_schedule;
    Network &m_network;
    QTemporaryDir m_folder;
    int m_restores = 0;
    SeededRandom m_random;
    std::unique_ptr<Connection> m_connection; ///< of the one who looks on
    std::map<Owner, OwnAccount> m_accounts;
    std::map<Owner, Account> m_known;
    Owner m_current = Owner::Ann;
    int m_launched = 0;
    std::optional<Milliseconds> m_clockSetAt; ///< steady time
    /// Nothing of a killed process is undone by a destructor before the run is over.
    std::vector<std::unique_ptr<Program>> m_dead;
};

} // namespace daybook
