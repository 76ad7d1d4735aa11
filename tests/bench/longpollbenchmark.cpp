#include "app/server/auth/sessionrepository.h"
#include "app/server/common/crypto.h"
#include "app/server/maintenance/distribution.h"
#include "app/server/storage/transactionexecutor.h"
#include "models/store/daybookschema.h"
#include "sync/internal/protocol/changemessages.h"
#include "tests/app/server/rawclient.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/httpload.h"
#include "tests/bench/storesetup.h"
#include "tests/support/cituscluster.h"
#include "tests/support/files.h"
#include "tests/support/serverprocess.h"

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
                                "display_name, password_hash, created_at) VALUES (?, ?, ?, ?, '', '*', 0)",
                                {actorId, name, name, name});
            transaction.execute("INSERT INTO account_state VALUES (?, 0, 1, 0)", {actorId});
            for (int device = 0; device < devicesPerAccount; ++device)
                headers.append(authenticationHeaders(sessions.create(actorId, {name, name, {}}, {})));
        }
    };
    if (!server::initCrypto() ||
        executor->writeBlocking(create) != server::TransactionExecutor::Outcome::Committed)
        return Error{ErrorKind::Internal, u"cannot create the sessions"_s};
    return headers;
}

/// Returns the CPU time that \p process and its finished children have used, in user and kernel mode.
double cpuMilliseconds(qint64 process)
{
    const QByteArrayList fields = fileContents(u"/proc/%1/stat"_s.arg(process)).split(' ');
    double ticks = 0;
    for (const int field : {13, 14, 15, 16})
        ticks += fields.value(field).toDouble();
    return ticks * 1000 / double(sysconf(_SC_CLK_TCK));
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

/// Measures the CPU time per request of the server, and of the database \p nodes (names and process IDs).
Result<QList<ReportRow>> measureNodes(const QString &database, const QList<QByteArray> &headers, int count,
                                      const QMultiMap<QString, qint64> &nodes)
{
    QMap<QString, QList<QByteArray>> loads;
    QList<QByteArray> firstPulls;
    for (const QByteArray &device : headers)
        firstPulls += server::get("/v1/changes", device);
    for (qsizetype i = 0; const Operation &sample : sampleOperations(count)) {
        loads[u"empty pull"_s] += firstPulls[i % headers.size()];
        loads[u"write"_s] += createRequest(sample, headers[i++ % headers.size()]);
    }
    const auto run = [&](const QList<QByteArray> &requests) -> Result<QMap<QString, double>> {
        QMap<QString, double> times;
        for (const auto &[name, process] : nodes.asKeyValueRange())
            times[name] -= cpuMilliseconds(process);
        ServerProcess server(database);
        server.start();
        TRY(generateLoad({static_cast<quint16>(server.url().port())}, 4, requests));
        times[u"the server for "_s + nodes.firstKey()] = cpuMilliseconds(server.processId());
        server.terminate();
        QThread::sleep(1); // A session counts after it has ended.
        for (const auto &[name, process] : nodes.asKeyValueRange())
            times[name] += cpuMilliseconds(process);
        return times;
    };
    TRY(run(firstPulls)); // The first use of a token is a write.
    QList<ReportRow> rows;
    for (const auto &[kind, requests] : loads.asKeyValueRange()) {
        TRY_ASSIGN(const auto times, run(requests));
        for (const auto &[name, milliseconds] : times.asKeyValueRange())
            rows += valueRow("L5", u"CPU time of %1 per %2"_s.arg(name, kind), "ms", milliseconds / count);
    }
    return rows;
}

} // namespace

Result<QList<ReportRow>> measureCitus(const QDir &, const Scale &scale)
{
    PostgresqlServer postgresql;
    const QString database = postgresql.createDatabase();
    TRY_ASSIGN(const auto headers, createSessions(database, scale.pollingDevices));
    TRY_ASSIGN(auto rows,
               measureNodes(database, headers, scale.requests, {{u"PostgreSQL"_s, postgresql.processId()}}));
    const auto sizeOf = [&](const QString &tables) {
        return postgresql
                   .query(u"SELECT sum(pg_total_relation_size(t)) FROM unnest('{%1}'::regclass[]) t"_s.arg(
                              tables),
                          database.section(u'/', -1))
                   .toDouble() /
               1000;
    };
    rows += valueRow("L5", u"Size of an entry with its response"_s, "kB",
                     sizeOf(u"records,idempotency_records,history"_s) / scale.requests);
    rows += valueRow("L5", u"Size of an account with two devices"_s, "kB",
                     sizeOf(u"accounts,sessions,token_pairs"_s) * devicesPerAccount / scale.pollingDevices);
    if (postgresql.query(u"SELECT 1 FROM pg_available_extensions WHERE name = 'citus'"_s).isEmpty()) {
        qWarning("Citus is not installed, so L5 measures only PostgreSQL.");
        return rows;
    }
    const CitusCluster citus;
    TRY_ASSIGN(const auto citusHeaders, createSessions(citus.url(), scale.pollingDevices));
    TRY(server::distributeDatabase(citus.url(), [](const QString &) {}));
    TRY_ASSIGN(const auto citusRows, measureNodes(citus.url(), citusHeaders, scale.requests,
                                                  {{u"the coordinator"_s, citus.coordinator.processId()},
                                                   {u"the workers"_s, citus.workers[0].processId()},
                                                   {u"the workers"_s, citus.workers[1].processId()}}));
    return rows + citusRows;
}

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
