#include "app/server/common/response.h"
#include "app/server/http/httpserver.h"
#include "models/store/daybookschema.h"
#include "sync/core/clock.h"
#include "sync/internal/protocol/changemessages.h"
#include "sync/internal/protocol/endpoints.h"
#include "tests/app/server/rawclient.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/httpload.h"
#include "tests/bench/reference.h"
#include "tests/bench/samples.h"
#include "tests/bench/storesetup.h"
#include "tests/support/files.h"
#include "tests/support/postgresqlserver.h"
#include "tests/support/serverprocess.h"

#include <QRegularExpression>
#include <QThread>

#include <algorithm>
#include <array>
#include <map>
#include <memory>

namespace daybook {

namespace {

constexpr double tailLatencyGoal = 10;   ///< A multiple of the median.
constexpr double serverMemoryGoal = 1.2; ///< Memory must not grow with the request count.
constexpr int connections = 64;
constexpr int serverRounds = 3;
constexpr int userCount = connections;
constexpr double pgbenchGoal = 2;
const Error serverStartError{ErrorKind::Internal, QStringLiteral("cannot start the server")};

/// Returns one request per sample. The authentication \p headers are assigned round-robin.
QList<QByteArray> requestsFor(const QList<Operation> &samples, const QList<QByteArray> &headers)
{
    QList<QByteArray> requests;
    for (const Operation &sample : samples)
        requests.append(createRequest(sample, headers[requests.size() % headers.size()]));
    return requests;
}

/// Signs in and returns the authentication headers.
Result<QByteArray> signIn(const QUrl &server, const QString &username = sampleUsername)
{
    server::RawClient client(server);
    client.send(postMessage(path::sessions, {}, encodeSignIn({username, samplePassword, {}})));
    const auto session = decodeSession(client.receive().body);
    if (!session)
        return Error{ErrorKind::Network, QStringLiteral("cannot sign in")};
    return authenticationHeaders(*session);
}

/// Measures the HTTP layer alone, with a handler that returns a fixed response.
Result<LoadResult> loadWithoutStorage(const QList<Operation> &samples)
{
    const Operation &sample = samples.first();
    const RecordResource record{sample.recordId, 1, *sample.fields, sample.createdAt, sample.createdAt};
    server::ServerResponse reply = server::jsonResponse(201, encodeRecord(record));
    reply.headers.emplaceBack("Location", path::record(entryCollection(), sample.recordId));
    reply.headers.emplaceBack("ETag", server::entityTag(1));
    const auto server =
        server::HttpServer::listen({}, [reply](const server::ServerRequest &,
                                               const server::ResponseCallback &result) { result(reply); });
    if (!server)
        return server.error();
    return generateLoad({static_cast<quint16>(QUrl((*server)->url()).port())}, connections,
                        requestsFor(samples, {QByteArray()}));
}

/// Creates userCount accounts and returns their authentication headers.
Result<QList<QByteArray>> signInUsers(const ServerProcess &server)
{
    QList<QByteArray> users;
    while (users.size() < userCount) {
        const QString name = sampleUsername + QString::number(users.size());
        server.addAccount(name, samplePassword);
        TRY_ASSIGN(const auto headers, signIn(server.url(), name));
        users.append(headers);
    }
    return users;
}

/// Starts \p count server processes and sends \p requests to them. The first tenth of the requests is an
/// unmeasured warm-up.
Result<LoadResult> loadProcesses(const QString &database, int count, const QList<QByteArray> &requests)
{
    std::vector<std::unique_ptr<ServerProcess>> servers;
    QList<quint16> ports;
    for (; count > 0; --count) {
        servers.push_back(std::make_unique<ServerProcess>(database));
        if (!servers.back()->start())
            return serverStartError;
        ports.append(static_cast<quint16>(servers.back()->url().port()));
    }
    const qsizetype warmUpCount = requests.size() / 10;
    const auto warmUpResult = generateLoad(ports, connections, requests.first(warmUpCount));
    return warmUpResult ? generateLoad(ports, connections, requests.mid(warmUpCount)) : warmUpResult;
}

/// Runs operation.pgbench \p count times on a copy of \p database, and returns the milliseconds taken. Uses
/// as many connections as one server process has writers.
Result<double> runPgbench(PostgresqlServer &postgresql, const QString &database, int count)
{
    const QString copy = postgresql.createDatabase(database);
    postgresql.query(QStringLiteral("UPDATE token_pairs SET access_hash = sha256(int8send(session_id))"),
                     copy.section(u'/', -1));
    const int clients = std::clamp(2 * QThread::idealThreadCount(), 4, 32);
    const QByteArray output = postgresql.run(
        QStringLiteral("pgbench"),
        {QStringLiteral("--no-vacuum"), QStringLiteral("--protocol=prepared"), QStringLiteral("--file=-"),
         QStringLiteral("--client=%1").arg(clients), QStringLiteral("--jobs=%1").arg(clients),
         QStringLiteral("--transactions=%1").arg(count / clients), copy},
        fileContents(QStringLiteral(DAYBOOK_PGBENCH_SCRIPT)));
    static const QRegularExpression ratePattern(QStringLiteral("tps = ([0-9.]+)"));
    const double perSecond = ratePattern.match(QString::fromLatin1(output)).captured(1).toDouble();
    if (perSecond <= 0)
        return Error{ErrorKind::Internal, QStringLiteral("pgbench reported no rate")};
    return count * 1000 / perSecond;
}

/// Counts the entries of all \p users by reading their change feeds.
qsizetype countEntries(const QUrl &server, const QList<QByteArray> &users)
{
    qsizetype count = 0;
    for (const QByteArray &headers : users) {
        ChangePage page;
        do {
            server::RawClient client(server);
            client.send(server::get("/v1/changes?cursor=" + page.nextCursor.toLatin1(), headers));
            page = decodeChangePage(daybookSchema(), client.receive().body).value_or(ChangePage());
            count += static_cast<qsizetype>(page.changes.size());
        } while (page.hasMore);
    }
    return count;
}

} // namespace

// The server and its baselines are interleaved, so that background load affects them equally.
Result<QList<ReportRow>> measureServer(const QDir &folder, const Scale &scale)
{
    ServerProcess server(folder.filePath(QStringLiteral("load.sqlite")));
    if (!server.addAccount(sampleUsername, samplePassword) || !server.start())
        return serverStartError;
    TRY_ASSIGN(const auto headers, signIn(server.url()));
    TRY_ASSIGN(const auto reference, Reference::create(folder));

    Durations loads;
    Durations latencies;
    Durations withoutStorage;
    Durations referenceWrites;
    double memoryAfterFirstRound = 0;
    double memoryAfterLastRound = 0;
    for (int round = 0; round < serverRounds; ++round) {
        const QList<Operation> samples = sampleOperations(scale.requests);
        const auto load = generateLoad({static_cast<quint16>(server.url().port())}, connections,
                                       requestsFor(samples, {headers}));
        const auto echoLoad = loadWithoutStorage(samples);
        const auto writeTime = reference->receive(scale.requests);
        if (!load || !echoLoad || !writeTime)
            return !load ? load.error() : !echoLoad ? echoLoad.error() : writeTime.error();
        loads.add(load->milliseconds);
        latencies = load->requests;
        withoutStorage.add(echoLoad->milliseconds);
        referenceWrites.add(*writeTime);
        memoryAfterLastRound = residentMegabytes(server.processId());
        if (round == 0)
            memoryAfterFirstRound = memoryAfterLastRound;
    }
    const QString description =
        QStringLiteral("%L1 operations over %2 connections vs. ").arg(scale.requests).arg(connections);
    return QList<ReportRow>{
        comparisonRow("P6", description + QStringLiteral("HTTP without a database"), "ms", loads,
                      withoutStorage.median(), std::nullopt),
        comparisonRow("P6", description + QStringLiteral("the reference"), "ms", loads,
                      referenceWrites.median(), std::nullopt),
        ReportRow{QStringLiteral("P6"), QStringLiteral("p99 latency vs. median"), QStringLiteral("ms"),
                  latencies.percentile(99), latencies.percentile(99), latencies.median(), tailLatencyGoal},
        ReportRow{QStringLiteral("P6"), QStringLiteral("server memory after the last round vs. the first"),
                  QStringLiteral("MB"), memoryAfterLastRound, memoryAfterLastRound, memoryAfterFirstRound,
                  serverMemoryGoal},
    };
}

// The requests of each user are spread over all processes.
Result<QList<ReportRow>> measureServerScaling(const QDir &, const Scale &scale)
{
    PostgresqlServer postgresql({QStringLiteral("fsync=on"), QStringLiteral("full_page_writes=on")});
    const QString database = postgresql.createDatabase();
    ServerProcess server(database);
    if (!server.start())
        return serverStartError;
    TRY_ASSIGN(const auto users, signInUsers(server));
    server.terminate();

    std::map<int, Durations> loads = {{1, {}}, {2, {}}, {4, {}}}; // keyed by process count
    const int measuredCount = scale.requests - scale.requests / 10;
    Durations pgbenchRuns;
    for (int round = 0; round < serverRounds; ++round) {
        TRY_ASSIGN(const double pgbenchMs, runPgbench(postgresql, database, measuredCount));
        pgbenchRuns.add(pgbenchMs);
        for (auto &[processes, durations] : loads) {
            TRY_ASSIGN(const auto load, loadProcesses(database, processes,
                                                      requestsFor(sampleOperations(scale.requests), users)));
            durations.add(load.milliseconds);
        }
    }
    if (!server.start() ||
        countEntries(server.url(), users) != qsizetype(loads.size()) * serverRounds * scale.requests ||
        server.run({QStringLiteral("check")}) != 0)
        return Error{ErrorKind::Internal, QStringLiteral("entries were lost or duplicated")};
    QList<ReportRow> rows = {
        comparisonRow("P7", QStringLiteral("%L1 operations on PostgreSQL vs. pgbench").arg(measuredCount),
                      "ms", loads[1], pgbenchRuns.median(), pgbenchGoal)};
    for (const int processes : {2, 4})
        rows.append({QStringLiteral("P7"),
                     QStringLiteral("%L1 operations, %2 processes on one PostgreSQL vs. one process")
                         .arg(measuredCount)
                         .arg(processes),
                     QStringLiteral("ms"), loads[processes].median(), loads[processes].percentile(99),
                     loads[1].median()});
    return rows;
}

Result<QList<ReportRow>> measureServerLatencies(const QDir &, const Scale &)
{
    PostgresqlServer postgresql;
    const QString database = postgresql.createDatabase();
    ServerProcess server(database);
    ServerProcess otherServer(database);
    if (!server.addAccount(sampleUsername, samplePassword) || !server.start() || !otherServer.start())
        return serverStartError;
    TRY_ASSIGN(const auto headers, signIn(server.url()));
    const auto send = [](const ServerProcess &target, const QList<QByteArray> &requests, int parallel = 1) {
        return generateLoad({static_cast<quint16>(target.url().port())}, parallel, requests);
    };

    QByteArray longPoll = server::get("/v1/changes?wait=30", headers);
    const QList<QByteArray> writes = requestsFor(sampleOperations(10), {headers});
    Durations wakeUps;
    for (const QByteArray &write : writes) {
        server::RawClient reader(server.url());
        reader.send(longPoll);
        reader.waitForInput(300); // lets the server register the long poll
        TRY(send(otherServer, {write}));
        QElapsedTimer timer;
        timer.start();
        const auto page = decodeChangePage(daybookSchema(), reader.receive().body);
        wakeUps.add(elapsedMs(timer));
        if (!page)
            return Error{ErrorKind::Network, QStringLiteral("the long poll failed")};
        longPoll = server::get("/v1/changes?wait=30&cursor=" + page->nextCursor.toLatin1(), headers);
    }

    std::vector<server::RawClient> idleClients;
    for (int i = 0; i < connections; ++i)
        idleClients.emplace_back(server.url()).send(longPoll);
    TRY(send(server, QList<QByteArray>(1000, writes.first()), 16));
    const auto amongPolls = send(server, {server::get("/v1/changes", headers)});
    for (int i = 0; i < 100; ++i)
        idleClients.emplace_back(otherServer.url()).send("GET / HT");
    const auto amongStalled = send(otherServer, QList<QByteArray>(200, server::get("/livez")));
    if (!amongPolls || !amongStalled)
        return amongPolls ? amongStalled.error() : amongPolls.error();
    return QList<ReportRow>{
        latencyRow("L2", "wake a long poll from another process, mean", wakeUps.total() / wakeUps.count(),
                   200),
        latencyRow("L2", "read after 1,000 replays with 64 long polls", amongPolls->milliseconds, 1000),
        latencyRow("L2", "200 requests with 100 stalled connections", amongStalled->milliseconds, 5000)};
}

} // namespace daybook
