#include "app/server/http/clientaddress.h"
#include "app/server/storage/database.h"
#include "tests/app/server/rawclient.h"
#include "tests/app/server/selfsignedcertificate.h"
#include "tests/app/server/twouserservice.h"
#include "tests/support/childprocess.h"
#include "tests/support/files.h"
#include "tests/support/programs.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"

#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>

#include <csignal>
#include <cstdlib>
#include <fcntl.h>
#include <sys/resource.h>
#include <termios.h>
#include <unistd.h>

namespace daybook::server::tst_serverprogram {

namespace {

constexpr int processTimeoutMs = 20'000; // reached only by a failing test

struct ProcessResult
{
    int status = -1;
    QByteArray output;
    QByteArray errors;
};

ProcessResult run(const QStringList &arguments, const QByteArray &input = {})
{
    ChildProcess process;
    process.start(serverProgram(), arguments);
    process.write(input);
    process.closeWriteChannel();
    if (!process.waitForFinished(processTimeoutMs) || process.exitStatus() != QProcess::NormalExit)
        return {};
    return {process.exitCode(), process.readAllStandardOutput(), process.readAllStandardError()};
}

QByteArray exchange(const QUrl &server, const QByteArray &request)
{
    QTcpSocket socket;
    socket.connectToHost(server.host(), static_cast<quint16>(server.port()));
    if (!socket.waitForConnected(processTimeoutMs))
        return {};
    socket.write(request);
    QByteArray response;
    while (socket.waitForReadyRead(processTimeoutMs))
        response += socket.readAll();
    return response;
}

int statusOf(const QUrl &server, const QByteArray &path)
{
    RawClient client(server);
    client.send(get(path));
    return client.receive().status;
}

/// Signs in and returns the raw HTTP response.
QByteArray signInResponse(const QUrl &server, const QByteArray &password)
{
    const QByteArray body = "{\"username\":\"ann\",\"password\":\"" + password + "\"}";
    return exchange(server, "POST /v1/sessions HTTP/1.1\r\nHost: a\r\nConnection: close\r\n"
                            "Content-Type: application/json\r\nContent-Length: " +
                                QByteArray::number(body.size()) + "\r\n\r\n" + body);
}

QByteArray signInStatus(const QUrl &server, const QByteArray &password)
{
    return signInResponse(server, password).left(12);
}

/// Signs in and returns the Authorization and Daybook-Account header lines.
QByteArray authHeaders(const QUrl &server, const QByteArray &password)
{
    const QByteArray response = signInResponse(server, password);
    const QJsonObject object =
        QJsonDocument::fromJson(response.mid(response.indexOf("\r\n\r\n") + 4)).object();
    const auto text = [](const QJsonValue &value) { return value.toString().toLatin1(); };
    return "Authorization: Bearer " + text(object[QLatin1StringView("accessToken")]) +
           "\r\nDaybook-Account: " +
           text(object[QLatin1StringView("account")][QLatin1StringView("accountId")]) + "\r\n";
}

const QByteArray entryPath = "/v1/collections/entries/records/11111111-1111-4111-8111-111111111111";

QByteArray createRequest(const QByteArray &headers, const QByteArray &value)
{
    const QByteArray body = createJson(entryOne, value);
    return "POST /v1/collections/entries/records HTTP/1.1\r\nHost: a\r\nIdempotency-Key: one-key\r\n"
           "Content-Type: application/json\r\nContent-Length: " +
           QByteArray::number(body.size()) + "\r\n" + headers + "\r\n" + body;
}

/// Undoes a change when it is destroyed.
using ScopeGuard = std::shared_ptr<void>;

/// Simulates a full disk by limiting the files of \p process to \p size bytes.
ScopeGuard limitFileSize(pid_t process, qint64 size)
{
    const rlimit limit{static_cast<rlim_t>(size), RLIM_INFINITY};
    const auto before = std::make_shared<rlimit>();
    prlimit(process, RLIMIT_FSIZE, &limit, before.get());
    return {nullptr, [process, before](void *) { prlimit(process, RLIMIT_FSIZE, before.get(), nullptr); }};
}

/// Holds the write lock of the SQLite file at \p path.
ScopeGuard lockDatabase(const QString &path)
{
    auto database = Database::open(path).value();
    if (!database->run("BEGIN IMMEDIATE"))
        qFatal("Cannot lock the database.");
    return database;
}

} // namespace

/// Tests the daybook-server executable: commands, signals and exit codes.
class TestServerProgram : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void reportsErrorOnOneLine_data()
    {
        QTest::addColumn<QStringList>("arguments");
        QTest::addColumn<int>("status");
        QTest::addColumn<QByteArray>("expectedText");

        const auto row = [](const char *name, const QString &arguments, int status,
                            const QByteArray &expectedText) {
            QTest::newRow(name) << arguments.split(QLatin1Char(' '), Qt::SkipEmptyParts) << status
                                << expectedText;
        };
        row("no command", QString(), 2, "A command is required");
        row("unknown option", QStringLiteral("serve --volume 11"), 2, "volume");
        row("bad address", QStringLiteral("serve --listen nowhere"), 2, "nowhere");
        row("public address without TLS", QStringLiteral("serve --listen 0.0.0.0:0"), 2,
            "--allow-plain-http");
        row("PostgreSQL unreachable",
            QStringLiteral("serve --database postgresql://ann:secret@127.0.0.1:1/d"), 1,
            "Cannot connect to PostgreSQL");
        for (const char separator : {'@', '/', '?'})
            row(qPrintable(QStringLiteral("password with unescaped ") + QLatin1Char(separator)),
                QStringLiteral("check --database postgresql://ann:my") + QLatin1Char(separator) +
                    QStringLiteral("secret@127.0.0.1:1/d"),
                2, "%2F");
        row("invalid escape in password",
            QStringLiteral("check --database postgresql://ann:secret%zz@127.0.0.1:1/d"), 1, "URL is invalid");
        row("invalid port", QStringLiteral("check --database postgresql://ann@127.0.0.1:five/d"), 1,
            "\"five\" for connection option");
        row("no certificate",
            QStringLiteral("serve --database sqlite://%1/new.sqlite --tls-cert %1/none --tls-key %1/none"), 1,
            "/none");
        row("port in use", QStringLiteral("serve --database sqlite://%1/new.sqlite --listen 127.0.0.1:%2"), 1,
            "in use");
        row("admin port in use",
            QStringLiteral(
                "serve --database sqlite://%1/new.sqlite --listen 127.0.0.1:0 --admin-listen 127.0.0.1:%2"),
            1, "--admin-listen");
        row("folder cannot be created", QStringLiteral("serve --database sqlite://%1/file/new.sqlite"), 1,
            "/file");
        row("not a database", QStringLiteral("serve --database sqlite://%1/file"), 1, "/file");
        row("mistyped database", QStringLiteral("webhook list --database sqlite://%1/none.sqlite"), 1,
            "does not exist");
        row("account without password",
            QStringLiteral("account add --username ann --database sqlite://%1/new.sqlite"), 1, "password");
    }

    void reportsErrorOnOneLine()
    {
        QFETCH(QStringList, arguments);
        QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("file")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(QByteArray(4096, 'x'));
        file.close();
        QTcpServer portOwner;
        QVERIFY(portOwner.listen(QHostAddress::LocalHost));
        arguments.replaceInStrings(QStringLiteral("%1"), folder.path());
        arguments.replaceInStrings(QStringLiteral("%2"), QString::number(portOwner.serverPort()));

        const ProcessResult outcome = run(arguments);
        QTEST(outcome.status, "status");
        QFETCH(QByteArray, expectedText);
        QVERIFY2(outcome.errors.contains(expectedText), outcome.errors.constData());
        QVERIFY2(outcome.errors.startsWith("daybook-server: "), outcome.errors.constData());
        QCOMPARE(outcome.errors.count('\n'), 1);
        QVERIFY(!outcome.errors.contains("secret"));
        QCOMPARE(outcome.output, "");
    }

    void printsHelpAndVersion()
    {
        const ProcessResult help = run({QStringLiteral("--help")});
        QCOMPARE(help.status, 0);
        QVERIFY(help.output.contains("account add"));
        const ProcessResult version = run({QStringLiteral("--version")});
        QCOMPARE(version.status, 0);
        QVERIFY(version.output.startsWith("daybook-server "));
    }

    void exitsCleanlyOnSignal_data()
    {
        QTest::addColumn<int>("signal");
        QTest::newRow("SIGTERM") << SIGTERM;
        QTest::newRow("SIGINT") << SIGINT;
    }

    void exitsCleanlyOnSignal()
    {
        QFETCH(int, signal);
        QTemporaryDir folder;
        ServerProcess server(folder.filePath(QStringLiteral("server.sqlite")));
        QVERIFY(server.start());
        QVERIFY(exchange(server.url(), "GET /livez HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n")
                    .startsWith("HTTP/1.1 200"));
        QCOMPARE(::kill(static_cast<pid_t>(server.processId()), signal), 0);
        QCOMPARE(server.waitForExit(), 0);
    }

    void completesActiveRequestBeforeExit()
    {
        QTemporaryDir folder;
        ServerProcess server(folder.filePath(QStringLiteral("server.sqlite")));
        QVERIFY(server.addAccount(QStringLiteral("ann"), QStringLiteral("correct horse")));
        QVERIFY(server.start());
        const QByteArray headers = authHeaders(server.url(), "correct horse");
        const QByteArray request = createRequest(headers + "Expect: 100-continue\r\n", "1.5");
        const qsizetype body = request.indexOf("\r\n\r\n") + 4;
        RawClient client(server.url());
        client.send(request.left(body));
        QCOMPARE(client.receive(false).status, 100);
        QCOMPARE(::kill(static_cast<pid_t>(server.processId()), SIGTERM), 0);
        WAIT_VERIFY(!RawClient(server.url()).isConnected());
        client.send(request.mid(body));
        const RawResponse response = client.receive();
        QCOMPARE(response.status, 201);
        QCOMPARE(response.header("Connection"), "close");
        QCOMPARE(server.waitForExit(), 0);
    }

    void secondSignalExitsImmediately()
    {
        QTemporaryDir folder;
        ServerProcess server(folder.filePath(QStringLiteral("server.sqlite")));
        QVERIFY(server.start());
        QTcpSocket slow;
        slow.connectToHost(server.url().host(), static_cast<quint16>(server.url().port()));
        QVERIFY(slow.waitForConnected(processTimeoutMs));
        slow.write("POST / HTTP/1.1\r\nHost: a\r\nExpect: 100-continue\r\nContent-Length: 5\r\n\r\n");
        QVERIFY(slow.waitForReadyRead(
            processTimeoutMs)); // The request is active, so draining waits for its body.

        const auto process = static_cast<pid_t>(server.processId());
        QCOMPARE(::kill(process, SIGTERM), 0);
        WAIT_COMPARE(exchange(server.url(), "GET / HTTP/1.0\r\n\r\n"), QByteArray());
        QCOMPARE(::kill(process, SIGTERM), 0);
        QCOMPARE(server.waitForExit(), -1);
        QCOMPARE(slow.readAll().left(12), "HTTP/1.1 100"); // no final response
    }

    void servesHttps()
    {
        QTemporaryDir folder;
        const SelfSignedCertificate certificate;
        ServerProcess server(folder.filePath(QStringLiteral("server.sqlite")),
                             {QStringLiteral("--tls-cert"), certificate.certificatePath(),
                              QStringLiteral("--tls-key"), certificate.keyPath()});
        QVERIFY(server.start());
        QCOMPARE(server.url().scheme(), QStringLiteral("https"));
        RawClient client(server.url(), certificate.certificatePath());
        client.send(get("/readyz"));
        QCOMPARE(client.receive().status, 200);
        QCOMPARE(server.terminate(), 0);
    }

    void hangupReloadsCertificate()
    {
        QTemporaryDir folder;
        const SelfSignedCertificate original;
        const SelfSignedCertificate renewed;
        const QString certificate = folder.filePath(QStringLiteral("certificate.pem"));
        const QString log = folder.filePath(QStringLiteral("log"));
        QVERIFY(QFile::copy(original.certificatePath(), certificate));
        ServerProcess server(
            folder.filePath(QStringLiteral("server.sqlite")),
            {QStringLiteral("--tls-cert"), certificate, QStringLiteral("--tls-key"), original.keyPath()});
        server.setErrorFile(log);
        QVERIFY(server.start());
        const auto process = static_cast<pid_t>(server.processId());
        RawClient openClient(server.url(), original.certificatePath());

        // The reload fails while only one of the two files is renewed.
        QVERIFY(overwriteFile(certificate, fileContents(renewed.certificatePath())));
        QCOMPARE(::kill(process, SIGHUP), 0);
        WAIT_VERIFY(fileContents(log).contains("The previous certificate stays in use."));
        QVERIFY(RawClient(server.url(), original.certificatePath()).isConnected());

        QVERIFY(overwriteFile(original.keyPath(), fileContents(renewed.keyPath())));
        QCOMPARE(::kill(process, SIGHUP), 0);
        WAIT_VERIFY(RawClient(server.url(), renewed.certificatePath()).isConnected());
        openClient.send(get("/livez", "Connection: close\r\n"));
        QCOMPARE(openClient.receive().status, 200);
        openClient.close();
        QCOMPARE(server.terminate(), 0);
    }

    void hangupIsHarmlessWithoutTls()
    {
        QTemporaryDir folder;
        ServerProcess server(folder.filePath(QStringLiteral("server.sqlite")));
        QVERIFY(server.start());
        QCOMPARE(::kill(static_cast<pid_t>(server.processId()), SIGHUP), 0);
        QCOMPARE(statusOf(server.url(), "/livez"), 200);
        QCOMPARE(server.terminate(), 0);
    }

    void metricsAreOnlyForThisMachine()
    {
        QTemporaryDir folder;
        ServerProcess server(folder.filePath(QStringLiteral("server.sqlite")),
                             {QStringLiteral("--trusted-proxy"), QStringLiteral("127.0.0.1")});
        QVERIFY(server.start());
        QCOMPARE(statusOf(server.url(), "/metrics"), 200);
        RawClient proxy(server.url());
        for (const char *header :
             {"X-Forwarded-For: 192.0.2.1", "x-forwarded-for: 127.0.0.1", "X-Forwarded-Proto: https",
              "Forwarded: for=192.0.2.1", "X-Real-IP: 192.0.2.1", "Via: 1.1 proxy"}) {
            proxy.send(get("/metrics", QByteArray(header) + "\r\n"));
            QVERIFY2(proxy.receive().status == 404, header);
        }
        proxy.send("GET /metrics HTTP/1.0\r\n\r\n");
        QCOMPARE(proxy.receive().status, 404);
    }

    void recognizesConnectionFromThisMachine()
    {
        QVERIFY(isSameMachine("127.0.0.1", "127.0.0.2"));
        QVERIFY(isSameMachine("::1", "::1"));
        QVERIFY(isSameMachine("::ffff:127.0.0.1", "::ffff:127.0.0.2"));
        QVERIFY(isSameMachine("192.0.2.1", "192.0.2.1"));
        QVERIFY(!isSameMachine("192.0.2.2", "192.0.2.1"));
        QVERIFY(!isSameMachine("::ffff:192.0.2.2", "::ffff:192.0.2.1"));
        QVERIFY(!isSameMachine("2001:db8::2", "2001:db8::1"));
        QVERIFY(!isSameMachine("", ""));
    }

    void adminListenerServesOnlyMonitoring()
    {
        QTemporaryDir folder;
        const QUrl admin(QStringLiteral("http://127.0.0.1:%1").arg(reserveLoopbackPort()));
        ServerProcess server(folder.filePath(QStringLiteral("server.sqlite")),
                             {QStringLiteral("--admin-listen"), admin.authority()});
        QVERIFY(server.start());
        QCOMPARE(statusOf(server.url(), "/metrics"), 404);
        QCOMPARE(statusOf(admin, "/metrics"), 200);
        for (const char *path : {"/livez", "/readyz"}) {
            QCOMPARE(statusOf(server.url(), path), 200);
            QCOMPARE(statusOf(admin, path), 200);
        }
        for (const char *path : {"/v1/config", "/v1/changes", "/openapi.json"})
            QCOMPARE(statusOf(admin, path), 404);

        RawClient slow(server.url()); // Delays the exit.
        slow.send(post("Expect: 100-continue\r\nContent-Length: 5\r\n"));
        QCOMPARE(slow.receive(false).status, 100);
        QCOMPARE(::kill(static_cast<pid_t>(server.processId()), SIGTERM), 0);
        WAIT_VERIFY(!RawClient(server.url()).isConnected());
        QCOMPARE(statusOf(admin, "/readyz"), 503);
        slow.close();
        QCOMPARE(server.waitForExit(), 0);
    }

    void accountsSurviveCrash()
    {
        QTemporaryDir folder;
        ServerProcess server(folder.filePath(QStringLiteral("server.sqlite")));
        QVERIFY(server.addAccount(QStringLiteral("ann"), QStringLiteral("correct horse")));
        QVERIFY(server.start());
        const QUrl url = server.url();
        QCOMPARE(signInStatus(url, "correct horse"), "HTTP/1.1 201");
        server.kill();
        QVERIFY(server.start());
        QCOMPARE(server.url(), url);
        QCOMPARE(signInStatus(url, "correct horse"), "HTTP/1.1 201");
        QCOMPARE(signInStatus(url, "another horse"), "HTTP/1.1 401");
        QCOMPARE(server.terminate(), 0);
    }

    void concurrentDuplicatesCreateOneEntry()
    {
        QTemporaryDir folder;
        ServerProcess server(folder.filePath(QStringLiteral("server.sqlite")));
        QVERIFY(server.addAccount(QStringLiteral("ann"), QStringLiteral("correct horse")));
        QVERIFY(server.start());
        const QByteArray headers = authHeaders(server.url(), "correct horse");
        const QByteArray request = createRequest(headers, "1.5");

        constexpr int copies = 5;
        std::vector<std::unique_ptr<RawClient>> clients;
        for (int i = 0; i < copies; ++i) {
            clients.push_back(std::make_unique<RawClient>(server.url()));
            clients.back()->send(request.chopped(1));
        }
        for (const auto &client : clients)
            client->send(request.right(1)); // Completes all requests at about the same time.
        QByteArrayList bodies;
        QByteArrayList replayed;
        for (const auto &client : clients) {
            const RawResponse response = client->receive();
            QCOMPARE(response.status, 201);
            bodies.append(response.body);
            replayed.append(response.header("Idempotent-Replayed"));
        }
        QVERIFY(bodies.front().contains("\"number\":1.5"));
        QCOMPARE(bodies.count(bodies.front()), copies);
        QCOMPARE(replayed.count("false"), 1);
        QCOMPARE(replayed.count("true"), copies - 1);

        RawClient client(server.url());
        client.send(createRequest(headers, "2"));
        const RawResponse rejected = client.receive();
        QCOMPARE(rejected.status, 409);
        QCOMPARE(problemCode(rejected), "IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD");
        client.send(get(entryPath, headers));
        const RawResponse entry = client.receive();
        QCOMPARE(entry.status, 200);
        QCOMPARE(entry.header("ETag"), "\"1\"");
        QCOMPARE(entry.body, bodies.front());
    }

    void storageFailureReturns503WithoutRecord_data()
    {
        QTest::addColumn<qint64>("freeBytes");
        QTest::newRow("disk full") << qint64(0);
        QTest::newRow("not enough space for an entry") << qint64(12 * 1024);
        QTest::newRow("database locked") << qint64(-1);
    }

    void storageFailureReturns503WithoutRecord()
    {
        QFETCH(qint64, freeBytes);
        QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("server.sqlite"));
        ServerProcess server(path);
        QVERIFY(server.addAccount(QStringLiteral("ann"), QStringLiteral("correct horse")));
        QVERIFY(server.start());
        const QByteArray request = createRequest(authHeaders(server.url(), "correct horse"), "1.5");
        RawClient client(server.url());
        {
            const qint64 size = QFileInfo(path + QStringLiteral("-wal")).size();
            const auto failure =
                freeBytes < 0 ? lockDatabase(path)
                              : limitFileSize(static_cast<pid_t>(server.processId()), size + freeBytes);
            client.send(request);
            const RawResponse rejected = client.receive();
            QCOMPARE(rejected.status, 503);
            QCOMPARE(problemCode(rejected), "STORAGE_UNAVAILABLE");
            QVERIFY(rejected.header("Retry-After").toInt() > 0);
            client.send(get("/readyz"));
            QCOMPARE(client.receive().status, 503);
            client.send(get("/livez"));
            QCOMPARE(client.receive().status, 200);
        }
        client.send(request);
        const RawResponse executed = client.receive();
        QCOMPARE(executed.status, 201);
        QCOMPARE(executed.header("Idempotent-Replayed"), "false");
    }

    void maintenanceCommandsWorkWhileServing()
    {
        QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("server.sqlite"));
        const auto maintain = [](const char *command, const QString &database) {
            return run({QString::fromLatin1(command), QStringLiteral("--database"),
                        QStringLiteral("sqlite://") + database});
        };
        ServerProcess server(path);
        QVERIFY(server.addAccount(QStringLiteral("ann"), QStringLiteral("correct horse")));
        QVERIFY(server.start());
        RawClient client(server.url());
        const QByteArray headers = authHeaders(server.url(), "correct horse");
        client.send(createRequest(headers, "1.5"));
        QCOMPARE(client.receive().status, 201);

        QCOMPARE(maintain("purge", path).status, 0);
        QCOMPARE(maintain("restored", path).status, 0);
        QCOMPARE(maintain("check", path).output, "No problems were found.\n");
        client.send(get(entryPath, headers));
        QCOMPARE(client.receive().status, 401);
        client.send(get(entryPath, authHeaders(server.url(), "correct horse")));
        QCOMPARE(client.receive().status, 200);
        const QString missingPath = folder.filePath(QStringLiteral("other.sqlite"));
        QCOMPARE(maintain("check", missingPath).status, 1);
        QVERIFY(!QFile::exists(missingPath));
    }

    void changesPassword()
    {
        QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("server.sqlite"));
        ServerProcess server(path);
        QVERIFY(server.addAccount(QStringLiteral("ann"), QStringLiteral("first password")));
        const QStringList command = {QStringLiteral("account"),    QStringLiteral("passwd"),
                                     QStringLiteral("--username"), QStringLiteral("ann"),
                                     QStringLiteral("--database"), QStringLiteral("sqlite://") + path};
        QCOMPARE(run(command, "second password\n").status, 0);
        QCOMPARE(run(command, "short\n").status, 1);
        QVERIFY(server.start());
        QCOMPARE(signInStatus(server.url(), "second password"), "HTTP/1.1 201");
        QCOMPARE(signInStatus(server.url(), "first password"), "HTTP/1.1 401");
    }

    void accountRemovalRequiresConfirmation()
    {
        QTemporaryDir folder;
        ServerProcess server(folder.filePath(QStringLiteral("server.sqlite")));
        QVERIFY(server.addAccount(QStringLiteral("ann"), QStringLiteral("first password")));
        const QStringList command = {QStringLiteral("account"), QStringLiteral("remove"),
                                     QStringLiteral("--username"), QStringLiteral("ann")};
        QCOMPARE(server.run(command, "yes\n"), 1);
        QCOMPARE(server.run(command, "ann\n"), 0);
        QCOMPARE(server.run(command + QStringList(QStringLiteral("--yes"))), 1); // already removed
        QVERIFY(server.addAccount(QStringLiteral("ann"), QStringLiteral("first password")));
        QCOMPARE(server.run(command + QStringList(QStringLiteral("--yes"))), 0);
    }

    void passwordPromptDisablesAndRestoresEcho_data()
    {
        QTest::addColumn<bool>("isInterrupted");
        QTest::newRow("password entered") << false;
        QTest::newRow("Ctrl+C") << true;
    }

    void passwordPromptDisablesAndRestoresEcho()
    {
        QFETCH(const bool, isInterrupted);
        std::signal(SIGINT, SIG_DFL); // Background jobs ignore SIGINT, and the child would inherit that.
        const int terminal = posix_openpt(O_RDWR | O_NOCTTY | O_NONBLOCK);
        QVERIFY(terminal >= 0 && grantpt(terminal) == 0 && unlockpt(terminal) == 0);
        QTemporaryDir folder;
        ChildProcess process;
        process.setStandardInputFile(QString::fromLatin1(ptsname(terminal)));
        process.setReadChannel(QProcess::StandardError);
        process.start(serverProgram(),
                      {QStringLiteral("account"), QStringLiteral("add"), QStringLiteral("--username"),
                       QStringLiteral("ann"), QStringLiteral("--database"),
                       QStringLiteral("sqlite://") + folder.filePath(QStringLiteral("server.sqlite"))});
        QByteArray prompt;
        while (!prompt.contains("Password: ") && process.waitForReadyRead(processTimeoutMs))
            prompt += process.readAllStandardError();
        const auto isEchoEnabled = [terminal] {
            termios attributes = {};
            return tcgetattr(terminal, &attributes) == 0 && (attributes.c_lflag & ECHO) != 0;
        };
        QVERIFY(!isEchoEnabled());
        const QByteArray typed = "correct horse\n";
        if (isInterrupted)
            QCOMPARE(::kill(static_cast<pid_t>(process.processId()), SIGINT), 0);
        else
            QCOMPARE(::write(terminal, typed.constData(), static_cast<size_t>(typed.size())), typed.size());
        QVERIFY(process.waitForFinished(processTimeoutMs));
        QCOMPARE(process.exitStatus() == QProcess::NormalExit && process.exitCode() == 0, !isInterrupted);
        QVERIFY(isEchoEnabled());
        QByteArray echoed(4096, '\0');
        echoed.resize(
            qMax<qsizetype>(0, ::read(terminal, echoed.data(), static_cast<size_t>(echoed.size()))));
        QVERIFY2(!echoed.contains("horse"), echoed.constData());
        ::close(terminal);
    }
};

DAYBOOK_TEST(TestServerProgram)

} // namespace daybook::server::tst_serverprogram

#include "tst_serverprogram.moc"
