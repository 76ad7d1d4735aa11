#include "tests/simulation/device.h"

#include "sync/storage/schema/collectiontable.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/accountrepository.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/support/storefixture.h"

#include <QFile>

namespace daybook {

namespace {

/// Longer than in production, because each empty long poll response costs real CPU time.
constexpr std::chrono::seconds appLongPollTimeout = std::chrono::minutes(5);

} // namespace

Device::Device(QString deviceName, Release release, Scheduler &scheduler, SimulatedNetwork &network,
               const std::map<UserName, QString> &accountIds, const Sessions &sessions, quint64 seed)
    : name(std::move(deviceName)),
      m_release(release),
      m_scheduler(scheduler),
      m_network(network),
      m_random(seed)
{
    openConnection();
    scheduler.attachClock(clock);
    for (const auto &[user, session] : sessions) {
        Account account;
        account.serverOrigin = QStringLiteral("https://sync.example");
        account.serverAccountId = accountIds.at(user);
        account.username = user == UserName::Ann ? QStringLiteral("ann") : QStringLiteral("bob");
        account.signedIn = true;
        auto transaction = unwrap(Transaction::begin(*m_connection));
        m_accountRecords[user] = unwrap(AccountRepository(*m_connection).signIn(transaction, account));
        unwrap(transaction.commit());
        const auto tokens = std::make_shared<MemoryTokenStore::Storage>();
        tokens->lockPath = m_folder.filePath(QStringLiteral("%1.lock").arg(account.username));
        m_accounts[user] = {m_accountRecords[user].id, tokens};
        renewSession(user, session);
    }
    signIn(sessions.begin()->first);
}

Device::~Device()
{
    for (const std::unique_ptr<Client> *client : {&app, &cli})
        if (*client)
            (*client)->process->kill();
}

void Device::openConnection()
{
    m_connection = unwrap(openDatabase(path(), schema()));
    installInvariantTriggers();
}

/// Installs triggers that record each state transition and each change to an immutable column. A check of the
/// final state would miss both.
void Device::installInvariantTriggers()
{
    const char *const statements[] = {
        R"(CREATE TABLE IF NOT EXISTS simulation_transitions (from_state INTEGER, to_state INTEGER, times INTEGER,
           PRIMARY KEY (from_state, to_state)) WITHOUT ROWID)",
        R"(CREATE TRIGGER IF NOT EXISTS simulation_state_changed AFTER UPDATE OF state ON offline_operations
           WHEN old.state <> new.state OR (new.state = 1 AND old.attempt_count <> new.attempt_count)
           BEGIN INSERT INTO simulation_transitions VALUES (old.state, new.state, 1)
           ON CONFLICT DO UPDATE SET times = times + 1; END)",
        R"(CREATE TRIGGER IF NOT EXISTS simulation_finished AFTER INSERT ON finished_operations
           BEGIN INSERT INTO simulation_transitions SELECT state, new.state, 1 FROM offline_operations
           WHERE seq = new.seq ON CONFLICT DO UPDATE SET times = times + 1; END)",
        R"(CREATE TRIGGER IF NOT EXISTS simulation_finished_again AFTER UPDATE OF state ON finished_operations
           BEGIN INSERT INTO simulation_transitions VALUES (old.state, new.state, 1)
           ON CONFLICT DO UPDATE SET times = times + 1; END)",
        // Retention may purge the history of a deleted record, which does not count as data loss.
        "CREATE TABLE IF NOT EXISTS simulation_purged AS SELECT * FROM record_history WHERE 0",
        "CREATE TABLE IF NOT EXISTS simulation_violations (message TEXT)",
        "CREATE TABLE IF NOT EXISTS simulation_decreased_versions (local_id BLOB)",
        R"(CREATE TRIGGER IF NOT EXISTS simulation_immutable_changed AFTER UPDATE ON offline_operations
           WHEN old.operation_id <> new.operation_id OR old.account_id <> new.account_id
           OR old.local_entity_id <> new.local_entity_id OR old.seq <> new.seq
           OR old.payload_json <> new.payload_json OR old.payload_fingerprint <> new.payload_fingerprint
           OR (old.base_version IS NOT NULL AND old.base_version IS NOT new.base_version)
           OR (old.first_attempt_at IS NOT NULL AND old.first_attempt_at IS NOT new.first_attempt_at)
           BEGIN INSERT INTO simulation_violations
           VALUES (lower(hex(old.operation_id)) || ' changed an immutable column'); END)",
        R"(CREATE TRIGGER IF NOT EXISTS simulation_pending_deleted AFTER DELETE ON offline_operations
           WHEN NOT EXISTS (SELECT 1 FROM finished_operations WHERE account_id = old.account_id AND seq = old.seq)
           BEGIN INSERT INTO simulation_violations
           VALUES (lower(hex(old.operation_id)) || ' was deleted while pending'); END)",
        "DROP TRIGGER IF EXISTS simulation_purging",
    };
    for (const char *statement : statements)
        unwrap(execute(*m_connection, QLatin1String(statement)));
    // The remaining triggers depend on the collections, which an upgrade can change.
    unwrap(execute(*m_connection, QStringLiteral(R"(
        CREATE TRIGGER simulation_purging BEFORE DELETE ON record_history
        WHEN NOT EXISTS (SELECT 1 FROM %1 WHERE account_id = old.account_id AND local_id = old.local_id)
        BEGIN INSERT INTO simulation_purged
        SELECT * FROM record_history WHERE history_id = old.history_id; END)")
                                      .arg(allRecordsSql(schema(), QStringLiteral("account_id, local_id")))));
    for (const Collection &collection : schema().collections) {
        unwrap(execute(*m_connection, QStringLiteral(R"(
            CREATE TRIGGER IF NOT EXISTS simulation_version_decreased_%1 AFTER UPDATE OF version ON %1
            WHEN new.version < old.version
            BEGIN INSERT INTO simulation_decreased_versions VALUES (old.local_id); END)")
                                          .arg(collection.name)));
    }
}

std::vector<UserName> Device::users() const
{
    std::vector<UserName> users;
    for (const auto &[user, account] : m_accounts)
        users.push_back(user);
    return users;
}

std::unique_ptr<Device::Client> Device::launch(std::chrono::seconds longPollTimeout)
{
    auto client = std::make_unique<Client>();
    client->user = m_currentUser;
    const AccountId account = accountId(m_currentUser);
    const std::shared_ptr<SimulatedProcess> process = client->process;
    process->leaseOwner = QStringLiteral("%1/%2").arg(name).arg(++m_launchCount);
    const auto isOnline = [this] { return isConnected; };
    client->store = unwrap(RecordStore::open({path(), schema(), account, &clock, &m_random}));
    client->worker = std::make_unique<SyncWorker>(SyncWorker::Dependencies{
        unwrap(SyncStore::open({path(), schema(), account, &clock, &m_random}, process->leaseOwner)),
        m_network.createTransport(process, isOnline), m_network.createTransport(process, isOnline),
        m_network.createTransport(process, isOnline),
        std::make_unique<MemoryTokenStore>(m_accounts.at(m_currentUser).tokens),
        std::make_unique<SimulatedTimer>(m_scheduler, process),
        std::make_unique<SimulatedTimer>(m_scheduler, process), clock, m_random, longPollTimeout});
    SyncWorker *worker = client->worker.get();
    QObject::connect(
        worker, &SyncWorker::recordsChanged, worker,
        [this, target = client.get()](const QList<RecordId> &ids) { onRecordsChanged(*target, ids); });
    QObject::connect(worker, &SyncWorker::statusChanged, worker,
                     [target = client.get()](const ServiceStatus &status) { target->status = status; });
    QObject::connect(worker, &SyncWorker::storeFailed, worker,
                     [this](const Error &error) { onStoreFailed(error); });
    // In the application, this notification is a queued signal to the sync thread.
    QObject::connect(client->store.get(), &RecordStore::operationQueued, worker, [this, worker, process] {
        m_scheduler.postDelayed(Milliseconds(0), [worker, process] {
            process->run([worker] { worker->wake(AttemptTrigger::NewOperation); });
        });
    });
    return client;
}

void Device::startApp()
{
    app = launch(appLongPollTimeout);
    app->process->run([worker = app->worker.get()] { worker->start(); });
}

void Device::startCli()
{
    cli = launch({});
    cli->process->run([worker = cli->worker.get()] { worker->start(); });
}

void Device::quit(std::unique_ptr<Client> &client)
{
    if (client->process->isSuspended()) // A suspended process handles SIGTERM only after it resumes.
        client->process->resume();
    client->process->run([worker = client->worker.get()] { worker->stop(); });
    if (!client->process->isAlive())
        return kill(client);
    client->process->kill();
    client.reset();
}

void Device::kill(std::unique_ptr<Client> &client)
{
    client->process->kill();
    m_killedClients.push_back(std::move(client));
    for (const auto &[user, account] : m_accounts) // A dead process holds no locks.
        QFile::remove(account.tokens->lockPath);
}

bool Device::ownsProcess(const SimulatedProcess &process) const
{
    return (app && app->process.get() == &process) || (cli && cli->process.get() == &process);
}

void Device::setClock(Instant now)
{
    clock.setNow(now);
    m_clockSetAt = clock.steady();
}

void Device::signIn(UserName user)
{
    for (std::unique_ptr<Client> *client : {&app, &cli})
        if (*client)
            quit(*client);
    auto transaction = unwrap(Transaction::begin(*m_connection));
    m_accountRecords[user] =
        unwrap(AccountRepository(*m_connection).signIn(transaction, m_accountRecords[user]));
    unwrap(transaction.commit());
    m_currentUser = user;
}

void Device::backUp()
{
    const QString copy = databasePath(m_restoreCount + 1);
    QFile::remove(copy);
    unwrap(execute(*m_connection, QStringLiteral("VACUUM INTO '%1'").arg(copy)));
}

/// Switches to a new file name, because killed clients still have the previous file open.
bool Device::restore()
{
    if (!QFile::exists(databasePath(m_restoreCount + 1)))
        return false;
    ++m_restoreCount;
    openConnection();
    return true;
}

void Device::upgrade(Release release)
{
    const auto readId = [](const Statement &row) -> Result<OperationId> { return row.id<OperationId>(0); };
    for (const OperationId &id :
         unwrap(selectAll(*m_connection,
                          QStringLiteral("SELECT operation_id FROM offline_operations UNION ALL SELECT "
                                         "operation_id FROM finished_operations"),
                          readId)))
        m_operationsOfEarlierReleases.try_emplace(id, m_release);
    m_release = release;
    openConnection();
}

const Collection &Device::collectionWhenQueued(const Operation &operation) const
{
    const auto it = m_operationsOfEarlierReleases.find(operation.id);
    const Release queuedBy = it == m_operationsOfEarlierReleases.end() ? m_release : it->second;
    return *schemaOf(queuedBy).find(operation.collection.name);
}

void Device::renewSession(UserName user, const server::TestAccount &session)
{
    m_accounts.at(user).tokens->tokens = {QString::fromLatin1(session.accessToken),
                                          QString::fromLatin1(session.refreshToken)};
    if (app && app->user == user)
        app->process->run([worker = app->worker.get()] { worker->resumeAfterSignIn(); });
}

} // namespace daybook
