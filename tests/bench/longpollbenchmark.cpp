#include "models/store/daybookschema.h"
#include "sync/protocol/changemessages.h"
#include "sync/server/auth/sessionrepository.h"
#include "sync/server/common/crypto.h"
#include "sync/server/storage/transactionexecutor.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/httpload.h"
#include "tests/bench/storesetup.h"
#include "tests/support/files.h"
#include "tests/support/postgresqlserver.h"
#include "tests/support/serverprocess.h"
#include "tests/sync/server/rawclient.h"

#include <QThread>

#include <sys/resource.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr int devicesPerAccount = 2;
constexpr int measuredChanges = 200;

/// Creates \p deviceCount sessions and returns their authentication headers. The sessions of an account are
/// adjacent. Writes to the database directly, because hashing thousands of passwords would take minutes.
Result<QList<QByteArray>> createSessions(const QString &database, int deviceCount)
{
    TRY_ASSIGN(const auto executor, server::TransactionExecutor::open(database));
    QList<QByteArray> headers;
    const auto create = [&](server::Transaction &transaction) {
        server::SessionRepository sessions(transaction, SystemClock().now(),
                                           {std::chrono::hours(1), std::chrono::hours(1)});
        for (qint64 actorId = 1; headers.size() < deviceCount; ++actorId) {
            const QString name = u"user%1"_s.arg(actorId);
            transaction.execute("INSERT INTO accounts (actor_id, account_id, username, username_key, "
                                "display_name, password_hash, created_at) VALUES (?, ?, ?, ?, '', '', 0)",
                                {actorId, name, name, name});
            for (int device = 0; device < devicesPerAccount; ++device)
                headers.append(authenticationHeaders(sessions.create(actorId, {name, name, {}}, {})));
        }
    };
    if (!server::initCrypto() ||
        executor->writeBlocking(create) != server::TransactionExecutor::Outcome::Committed)
        return Error{ErrorKind::Internal, u"cannot create the sessions"_s};
    return headers;
}

/// Returns the CPU time that \p process has used, in user and kernel mode.
double cpuMilliseconds(qint64 process)
{
    const QByteArrayList fields = fileContents(u"/proc/%1/stat"_s.arg(process)).split(' ');
    return (fields.value(13).toDouble() + fields.value(14).toDouble()) * 1000 / double(sysconf(_SC_CLK_TCK));
}

/// Reads a page from \p device. Fails unless it has \p changeCount changes.
Result<ChangePage> receivePage(server::RawClient &device, std::size_t changeCount)
{
    const auto page = decodeChangePage(daybookSchema(), device.receive().body);
    if (!page || page->changes.size() != changeCount)
        return Error{ErrorKind::Network, u"a long poll failed; check the limit for open files (ulimit -n)"_s};
    return *page;
}

Result<QList<ReportRow>> measureDevices(const QString &databaseName, const QString &database, int deviceCount)
{
    TRY_ASSIGN(const auto headers, createSessions(database, deviceCount));
    // As behind a reverse proxy. Otherwise, the limit for connections from one address would apply.
    ServerProcess server(database, {u"--trusted-proxy"_s, u"127.0.0.1"_s});
    if (!server.start())
        return Error{ErrorKind::Internal, u"cannot start the server"_s};
    const QList<quint16> ports = {static_cast<quint16>(server.url().port())};
    // The first use of each token fills the database caches, whose size does not depend on the connections.
    QList<QByteArray> firstPulls;
    for (const QByteArray &device : headers)
        firstPulls.append(server::get("/v1/changes", device));
    TRY(generateLoad(ports, 8, firstPulls));
    const double idleMegabytes = residentMegabytes(server.processId());

    std::vector<server::RawClient> devices;
    for (const QByteArray &device : headers)
        devices.emplace_back(server.url()).send(server::get("/v1/changes?wait=1", device));
    const auto renewAll = [&](const QByteArray &wait) -> Result<void> {
        for (std::size_t i = 0; i < devices.size(); ++i) {
            TRY_ASSIGN(const ChangePage page, receivePage(devices[i], 0));
            devices[i].send(server::get("/v1/changes?wait=" + wait + "&cursor=" + page.nextCursor.toLatin1(),
                                        headers[qsizetype(i)]));
        }
        QThread::sleep(2); // Lets the server register the long polls, or lets them expire.
        return {};
    };
    TRY(renewAll("1"));
    const double cpuBefore = cpuMilliseconds(server.processId());
    TRY(renewAll("1"));
    const double cpuPerPoll = (cpuMilliseconds(server.processId()) - cpuBefore) / deviceCount;
    TRY(renewAll("30"));
    const double busyMegabytes = residentMegabytes(server.processId());

    Durations delays;
    const QList<Operation> samples = sampleOperations(measuredChanges);
    server::RawClient writer(server.url());
    for (qsizetype i = 0; i < samples.size(); ++i) {
        const qsizetype sender = i * devicesPerAccount;
        QElapsedTimer timer;
        timer.start();
        writer.send(createRequest(samples[i], headers[sender]));
        TRY(receivePage(devices[std::size_t(sender) + 1], 1));
        delays.add(elapsedMs(timer));
        writer.receive();
    }
    const QString prefix = u"%L1 long polls, %2: "_s.arg(deviceCount).arg(databaseName);
    return QList<ReportRow>{valueRow("L4", prefix + u"server memory"_s, "MB", busyMegabytes),
                            valueRow("L4", prefix + u"memory per connection"_s, "kB",
                                     (busyMegabytes - idleMegabytes) * 1000 / deviceCount),
                            valueRow("L4", prefix + u"server CPU time per expired poll"_s, "ms", cpuPerPoll),
                            ReportRow{u"L4"_s, prefix + u"from a write to the other device"_s, u"ms"_s,
                                      delays.median(), delays.percentile(99)}};
}

} // namespace

Result<QList<ReportRow>> measureLongPolls(const QDir &folder, const Scale &scale)
{
    if (rlimit files = {}; getrlimit(RLIMIT_NOFILE, &files) == 0) {
        files.rlim_cur = files.rlim_max;
        setrlimit(RLIMIT_NOFILE, &files);
    }
    TRY_ASSIGN(const auto sqliteRows,
               measureDevices(u"SQLite"_s, folder.absoluteFilePath(u"polls.sqlite"_s), scale.pollingDevices));
    PostgresqlServer postgresql({u"fsync=on"_s, u"full_page_writes=on"_s});
    TRY_ASSIGN(const auto postgresqlRows,
               measureDevices(u"PostgreSQL"_s, postgresql.createDatabase(), scale.pollingDevices));
    return sqliteRows + postgresqlRows;
}

} // namespace daybook
