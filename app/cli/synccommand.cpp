#include "app/cli/synccommand.h"

#include "app/cli/output.h"
#include "app/platform/singleinstance.h"
#include "app/profile/accountregistry.h"
#include "app/profile/profilepaths.h"
#include "models/store/entrystore.h"
#include "sync/core/text.h"

#include <QTextStream>
#include <QTimer>

#include <cstdio>

namespace daybook {

SyncCommand::SyncCommand(const Arguments &arguments, const ProfilePaths &folder, Clock &clock, Random &random)
    : m_arguments(arguments),
      m_folder(folder),
      m_clock(clock),
      m_random(random)
{
}

SyncCommand::~SyncCommand() = default;

void SyncCommand::start()
{
    const auto account = currentAccount(m_folder);
    if (!account || account->isLocalOnly() || !account->signedIn) {
        Q_EMIT finished(fail(account ? notSignedIn() : account.error()));
        return;
    }
    auto store = EntryStore::open(m_folder.databasePath(), account->id, m_clock, m_random);
    if (!store) {
        Q_EMIT finished(fail(store.error()));
        return;
    }
    m_store = std::move(*store);
    m_service = std::make_unique<SyncService>(SyncService::Configuration{
        m_folder.databasePath(),
        account->id,
        [place = placeOf(*account, m_folder)] { return std::make_unique<CredentialStore>(place); },
        m_arguments.faults,
        storeRetryInterval,
        {},
        TrustedCertificates(m_folder.certificatesPath())});
    connect(m_service.get(), &SyncService::idle, this, &SyncCommand::result);
    connect(m_service.get(), &SyncService::faultHit, this, &SyncCommand::takeHit);
    connect(m_service.get(), &SyncService::storeFailed, this,
            [this](const Error &error) { m_storeError = error; });
    QTimer::singleShot(m_arguments.timeout, this, &SyncCommand::result);
    m_service->syncNow(); // first: else start() may be idle before it hears of this
    m_service->start();
}

void SyncCommand::takeHit(const FaultHit &hit)
{
    m_hits.append(toJson(hit));
    printError(toLine(hit));
}

void SyncCommand::result()
{
    if (m_ended)
        return;
    m_ended = true;
    const ServiceStatus facts = m_service->status();
    connect(m_service.get(), &SyncService::stopped, this, [this, facts] { Q_EMIT finished(tell(facts)); });
    m_service->stop();
}

ExitCode SyncCommand::tell(const ServiceStatus &facts)
{
    notifyInstance(m_folder, InstanceMessage::DataChanged);
    if (m_storeError)
        return fail(*m_storeError);
    const auto summary = m_store->queueSummary();
    if (!summary)
        return fail(summary.error());
    if (m_arguments.command == QLatin1String("sync")) // else whoever wanted it tells the outcome
        print(*summary, facts);
    if (facts.connection == ServiceStatus::Connection::SignInNeeded)
        return fail({ErrorKind::Credentials, QStringLiteral("the session has ended; sign in again")});
    if (summary->sending > 0)
        QTextStream(stderr)
            << "daybook-cli: Another process is sending changes. If it does not finish, they can be "
               "retried within 90 seconds.\n";
    const auto entries = m_store->entryCounts();
    if (!entries)
        return fail(entries.error());
    // Each failed operation blocks one entry, including the operations that are queued behind it.
    // Another process may have written between the two reads, so the entry count only refines the summary.
    const qint64 failed = summary->needAttention() + summary->conflict;
    if (summary->queued() > 0 && (failed == 0 || entries->notSynced > failed)) {
        if (!facts.lastErrorDetail.isEmpty())
            printError(QStringLiteral("daybook-cli: %1\n").arg(toSingleLine(facts.lastErrorDetail)));
        return ExitCode::StillWaiting;
    }
    const bool isUpToDate =
        facts.connection == ServiceStatus::Connection::Online && !facts.isBusy && facts.isPullComplete;
    if (!isUpToDate && m_arguments.command == QLatin1String("sync"))
        return fail({ErrorKind::Network, facts.lastErrorDetail.isEmpty()
                                             ? QStringLiteral("not all that is new has been fetched")
                                             : facts.lastErrorDetail});
    return summary->unfinished() > 0 ? ExitCode::NeedsAttention : ExitCode::Success;
}

void SyncCommand::print(const QueueSummary &summary, const ServiceStatus &facts) const
{
    if (!m_arguments.json)
        return daybook::print(QStringLiteral("waiting: %1, needs attention: %2, conflicts: %3\n")
                                  .arg(summary.queued())
                                  .arg(summary.needAttention())
                                  .arg(summary.conflict));
    QJsonObject object = toJson(summary);
    object[QStringLiteral("faultHits")] = m_hits;
    object[QStringLiteral("clockDifferenceSeconds")] =
        facts.clockOffset ? QJsonValue(static_cast<double>(facts.clockOffset->count()) / 1000.0)
                          : QJsonValue();
    daybook::print(object);
}

} // namespace daybook
