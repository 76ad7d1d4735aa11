#include "tests/bench/syncrunner.h"

#include "models/store/daybookschema.h"
#include "sync/network/networktransport.h"
#include "sync/storage/queue/attemptlog.h"
#include "sync/storage/queue/queuemetrics.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/accountrepository.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/bench/report.h"
#include "tests/bench/storesetup.h"
#include "tests/support/memorytokenstore.h"

#include <QTimer>

#include <utility>

namespace daybook {

SyncRunner::SyncRunner(ProfilePaths folder, qint64 maxOperations)
    : m_folder(std::move(folder)),
      m_maxOperations(maxOperations),
      m_authClient(std::make_unique<NetworkTransport>())
{
    connect(&m_authClient, &AuthClient::failed, this, [this](const Error &error) { Q_EMIT finished(error); });
    connect(&m_authClient, &AuthClient::signedIn, this, &SyncRunner::startSync);
}

void SyncRunner::start(const QString &server, const QString &username, const QString &password,
                       Milliseconds delay)
{
    m_delay = delay;
    m_authClient.signIn(server, username, password);
}

void SyncRunner::startSync(const AuthClient::Session &outcome)
{
    if (const auto bound = bindAccount(outcome.account); !bound) {
        Q_EMIT finished(bound.error());
        return;
    }
    const auto storage = std::make_shared<MemoryTokenStore::Storage>();
    storage->tokens = outcome.tokens;
    SyncService::Configuration configuration;
    configuration.database = m_folder.database(m_account.id);
    configuration.tokenStoreFactory = [storage] { return std::make_unique<MemoryTokenStore>(storage); };
    m_service = std::make_unique<SyncService>(configuration);
    Q_EMIT signedIn(m_account);
    connect(m_service.get(), &SyncService::recordsChanged, this, &SyncRunner::recordsChanged);
    connect(m_service.get(), &SyncService::statusChanged, this, [this](const ServiceStatus &status) {
        if (m_maxOperations > 0 && status.totalSent >= m_maxOperations)
            stop();
    });
    connect(m_service.get(), &SyncService::idle, this, &SyncRunner::stop);
    connect(m_service.get(), &SyncService::storeFailed, this,
            [this](const Error &error) { Q_EMIT finished(error); });
    connect(m_service.get(), &SyncService::stopped, this, [this] {
        m_elapsedMs = elapsedMs(m_timer);
        Q_EMIT finished(resultLine());
    });
    QTimer::singleShot(m_delay, Qt::PreciseTimer, this, [this] {
        m_startedAt = m_clock.now();
        m_timer.start();
        m_service->start();
    });
}

Result<void> SyncRunner::bindAccount(const Account &remoteAccount)
{
    TRY_ASSIGN(const auto connection, openDatabase(m_folder.databasePath(), daybookSchema()));
    AccountRepository accounts(*connection);
    TRY_ASSIGN(const auto current, accounts.current());
    TRY_ASSIGN(auto transaction, Transaction::begin(*connection));
    // This account has never sent an operation, so it is safe to bind it to any server.
    if (hasPlaceholderServer(current))
        TRY(executeUpdate(
            *connection,
            QStringLiteral(
                "UPDATE accounts SET server_origin = ?, server_account_id = ? WHERE account_id = ?"),
            remoteAccount.serverOrigin, remoteAccount.serverAccountId, current.id));
    TRY_ASSIGN(const auto account, accounts.signIn(transaction, remoteAccount));
    m_account = account;
    return transaction.commit();
}

void SyncRunner::stop() { m_service->stop(); }

/// Builds the result from the durations of the successful attempts that the database still has.
Result<QByteArray> SyncRunner::resultLine() const
{
    TRY_ASSIGN(const auto connection, openDatabase(m_folder.databasePath(), daybookSchema()));
    TRY_ASSIGN(const auto summary, queueSummary(*connection, m_account.id, m_clock.now()));
    if (m_maxOperations == 0 && summary.unfinished() > 0)
        return Error{ErrorKind::Network,
                     QStringLiteral("%1 operations are still unsynced (%2)")
                         .arg(QString::number(summary.unfinished()), m_service->status().lastErrorDetail)};
    TRY_ASSIGN(const auto attempts,
               selectAll(*connection,
                         QStringLiteral(R"(SELECT finished_at - started_at
FROM %1 WHERE account_id = ? AND result = ? AND started_at >= ?)")
                             .arg(allAttemptsSql()),
                         readNumber, m_account.id, AttemptResult::Acknowledged, m_startedAt));
    Durations durations;
    for (const qint64 milliseconds : attempts)
        durations.add(static_cast<double>(milliseconds));
    return toJsonLine(m_service->status().totalSent, m_elapsedMs, durations);
}

} // namespace daybook
