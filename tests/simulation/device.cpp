#include "tests/simulation/device.h"

#include "sync/sql/connection.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/accountrepository.h"
#include "tests/support/storefixture.h"

#include <QFile>

namespace daybook {

namespace {

/// Longer than in life, since each answer that nothing has changed takes real time.
constexpr std::chrono::seconds holdOfWindow = std::chrono::minutes(5);

} // namespace

Computer::Computer(QString computerName, Schedule &schedule, Network &network,
                   const std::map<Owner, QString> &accountIds, const Sessions &sessions, quint64 seed)
    : name(std::move(computerName)),
      m_schedule(schedule),
      m_network(network),
      m_random(seed),
      m_connection(must(Connection::open(path())))
{
    schedule.drive(clock);
    for (const auto &[owner, person] : sessions) {
        Account account;
        account.serverOrigin = QStringLiteral("https://sync.example");
        account.serverAccountId = accountIds.at(owner);
        account.username = owner == Owner::Ann ? QStringLiteral("ann") : QStringLiteral("bob");
        account.signedIn = true;
        auto transaction = must(Transaction::begin(*m_connection));
        m_known[owner] = must(AccountRepository(*m_connection).signIn(transaction, account));
        must(transaction.commit());
        const auto tokens = std::make_shared<MemoryTokenStore::Place>();
        tokens->lockPath = m_folder.filePath(QStringLiteral("%1.lock").arg(account.username));
        m_accounts[owner] = {m_known[owner].id, tokens};
        renewSession(owner, person);
    }
    watchTransitions();
    signIn(sessions.begin()->first);
}

Computer::~Computer()
{
    for (const std::unique_ptr<Program> *program : {&window, &commandLine})
        if (*program)
            (*program)->process->kill();
}

/// What no look at the end could tell: every change of state, every broken promise about what never changes.
void Computer::watchTransitions()
{
    const char *const statements[] = {
        R"(CREATE TABLE simulation_transitions (from_state INTEGER, to_state INTEGER, times INTEGER,
           PRIMARY KEY (from_state, to_state)) WITHOUT ROWID)",
        R"(CREATE TRIGGER simulation_moved AFTER UPDATE OF state ON offline_operations
           WHEN old.state <> new.state OR (new.state = 1 AND old.attempt_count <> new.attempt_count)
           BEGIN INSERT INTO simulation_transitions VALUES (old.state, new.state, 1)
           ON CONFLICT DO UPDATE SET times = times + 1; END)",
        // Retention may purge the history of a deleted entry, which does not count as data loss.
        "CREATE TABLE simulation_purged AS SELECT * FROM entry_history WHERE 0",
        R"(CREATE TRIGGER simulation_purging BEFORE DELETE ON entry_history
           WHEN NOT EXISTS (SELECT 1 FROM entries WHERE account_id = old.account_id AND local_id = old.local_id)
           BEGIN INSERT INTO simulation_purged
           SELECT * FROM entry_history WHERE history_id = old.history_id; END)",
        "CREATE TABLE simulation_broken (what TEXT)",
        R"(CREATE TRIGGER simulation_changed AFTER UPDATE ON offline_operations
           WHEN old.operation_id <> new.operation_id OR old.account_id <> new.account_id
           OR old.local_entity_id <> new.local_entity_id OR old.seq <> new.seq
           OR old.payload_json <> new.payload_json OR old.payload_fingerprint <> new.payload_fingerprint
           OR (old.base_version IS NOT NULL AND old.base_version IS NOT new.base_version)
           OR (old.first_attempt_at IS NOT NULL AND old.first_attempt_at IS NOT new.first_attempt_at)
           BEGIN INSERT INTO simulation_broken
           VALUES (lower(hex(old.operation_id)) || ' changed what never changes'); END)",
        R"(CREATE TRIGGER simulation_vanished AFTER DELETE ON offline_operations WHEN old.state <= 5
           BEGIN INSERT INTO simulation_broken
           VALUES (lower(hex(old.operation_id)) || ' was removed unfinished'); END)",
        R"(CREATE TRIGGER simulation_older AFTER UPDATE OF version ON entries
           WHEN new.version < old.version AND new.server_epoch = old.server_epoch
           BEGIN INSERT INTO simulation_broken
           VALUES ('an older version replaced a newer one of ' || lower(hex(old.local_id))); END)",
    };
    for (const char *statement : statements)
        must(execute(*m_connection, QLatin1String(statement)));
}

std::vector<Owner> Computer::owners() const
{
    std::vector<Owner> owners;
    for (const auto &[owner, account] : m_accounts)
        owners.push_back(owner);
    return owners;
}

std::unique_ptr<Computer::Program> Computer::launch(std::chrono::seconds hold)
{
    auto program = std::make_unique<Program>();
    program->owner = m_current;
    const AccountId account = accountOf(m_current);
    const std::shared_ptr<Process> process = program->process;
    const QString leaseOwner = QStringLiteral("%1/%2").arg(name).arg(++m_launched);
    const auto isOnline = [this] { return isPluggedIn; };
    program->store = must(AccountStore::open(path(), account, clock, m_random));
    program->worker = std::make_unique<SyncWorker>(SyncWorker::Parts{
        must(SyncJournal::open(path(), account, leaseOwner, clock, m_random)),
        m_network.transportFor(process, isOnline), m_network.transportFor(process, isOnline),
        m_network.transportFor(process, isOnline),
        std::make_unique<MemoryTokenStore>(m_accounts.at(m_current).tokens),
        std::make_unique<SimulatedWakeup>(m_schedule, process),
        std::make_unique<SimulatedWakeup>(m_schedule, process), clock, m_random, hold});
    SyncWorker *worker = program->worker.get();
    QObject::connect(worker, &SyncWorker::entriesChanged, worker,
                     [this, seen = program.get()](const QList<ClientEntryId> &ids) { changed(*seen, ids); });
    QObject::connect(worker, &SyncWorker::factsChanged, worker,
                     [seen = program.get()](const SyncFacts &facts) { seen->facts = facts; });
    QObject::connect(worker, &SyncWorker::storeFailed, worker,
                     [this](const Error &error) { storeFailed(error); });
    // As the account session of the window does it: the worker hears of it in a thread of its own.
    QObject::connect(program->store.get(), &AccountStore::operationQueued, worker, [this, worker, process] {
        m_schedule.after(Milliseconds(0), [worker, process] {
            process->run([worker] { worker->wake(AttemptTrigger::NewOperation); });
        });
    });
    return program;
}

void Computer::start()
{
    window = launch(holdOfWindow);
    window->process->run([worker = window->worker.get()] { worker->start(); });
}

void Computer::startCommandLine()
{
    commandLine = launch({});
    commandLine->process->run([worker = commandLine->worker.get()] { worker->start(); });
}

void Computer::quit(std::unique_ptr<Program> &program)
{
    if (program->process->isStopped()) // it gets the signal when it goes on
        program->process->resume();
    program->process->run([worker = program->worker.get()] { worker->stop(); });
    if (!program->process->isAlive())
        return kill(program);
    program->process->kill();
    program.reset();
}

void Computer::kill(std::unique_ptr<Program> &program)
{
    program->process->kill();
    m_dead.push_back(std::move(program));
    for (const auto &[owner, account] : m_accounts) // the lock of a dead process is none
        QFile::remove(account.tokens->lockPath);
}

bool Computer::runs(const Process &process) const
{
    return (window && window->process.get() == &process) ||
           (commandLine && commandLine->process.get() == &process);
}

void Computer::setClock(Instant now)
{
    clock.setNow(now);
    m_clockSetAt = clock.steady();
}

void Computer::signIn(Owner owner)
{
    for (std::unique_ptr<Program> *program : {&window, &commandLine})
        if (*program)
            quit(*program);
    auto transaction = must(Transaction::begin(*m_connection));
    m_known[owner] = must(AccountRepository(*m_connection).signIn(transaction, m_known[owner]));
    must(transaction.commit());
    m_current = owner;
}

void Computer::backUp()
{
    const QString copy = pathOf(m_restores + 1);
    QFile::remove(copy);
    must(execute(*m_connection, QStringLiteral("VACUUM INTO '%1'").arg(copy)));
}

/// What killed programs still have open is the former file.
bool Computer::restore()
{
    if (!QFile::exists(pathOf(m_restores + 1)))
        return false;
    ++m_restores;
    m_connection = must(Connection::open(path()));
    return true;
}

void Computer::renewSession(Owner owner, const Person &person)
{
    m_accounts.at(owner).tokens->tokens = {QString::fromLatin1(person.accessToken),
                                           QString::fromLatin1(person.refreshToken)};
    if (window && window->owner == owner)
        window->process->run([worker = window->worker.get()] { worker->sessionRenewed(); });
}

} // namespace daybook
