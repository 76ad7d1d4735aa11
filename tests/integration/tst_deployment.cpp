#include "tests/app/server/selfsignedcertificate.h"
#include "tests/blackbox/testuser.h"
#include "tests/support/files.h"
#include "tests/support/installation.h"
#include "tests/support/postgresqlserver.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"

#include <QJsonArray>

#include <deque>

namespace daybook::tst_deployment {

using namespace Qt::StringLiterals;
using server::RawClient;
using server::RawResponse;

namespace {

constexpr const char *password = "a long password";

QString examplePath(const QString &name)
{
    return QFINDTESTDATA("../../resources/packaging/examples") + u'/' + name;
}

/// Returns the example file \p name after replacing the first text of each pair with the second.
QByteArray adaptedExample(const QString &name, const QList<std::pair<QString, QString>> &replacements)
{
    QString text = QString::fromUtf8(fileContents(examplePath(name)));
    for (const auto &[before, after] : replacements) {
        if (!text.contains(before))
            qFatal("%ls does not contain %ls.", qUtf16Printable(name), qUtf16Printable(before));
        text.replace(before, after);
    }
    return text.toUtf8();
}

QByteArray stringMember(const RawResponse &response, const char *name)
{
    return jsonBody(response).value(QLatin1StringView(name)).toString().toUtf8();
}

QByteArray bearer(const QByteArray &token) { return "Authorization: Bearer " + token + "\r\n"; }

/// Returns the sorted IDs of the entries on \p device.
QStringList entryIds(const Installation &device)
{
    QStringList ids;
    const QJsonObject list = device.runCli({u"list"_s, u"--json"_s, u"--limit"_s, u"1000"_s}).json();
    for (const QJsonValue &entry : list["entries"_L1].toArray())
        ids.append(entry["clientEntryId"_L1].toString());
    ids.sort();
    return ids;
}

} // namespace

/// Tests the files in resources/packaging/examples with the programs that they configure.
///
/// Requests pass through nginx, one of two server processes, PgBouncer and PostgreSQL.
class TestDeployment : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        const QString database = startPgBouncer();
        for (int i = 0; i < 2; ++i) {
            ServerProcess &process = m_processes.emplace_back(
                database, QStringList{u"--trusted-proxy"_s, u"127.0.0.1"_s, u"--log-level"_s, u"info"_s});
            process.setErrorFile(serverLogPath(i));
            QVERIFY(process.start());
        }
        for (const QString &username : {u"ana"_s, u"ben"_s, u"cem"_s})
            QVERIFY(m_processes[0].addAccount(username, QString::fromLatin1(password)));
        startNginx();
        QVERIFY(signIn(m_laptop, u"ana"_s));
        QVERIFY(signIn(m_desktop, u"ana"_s));
        m_ana = authHeaders("ana");
    }

    void syncsTwoDevices()
    {
        for (const Installation *device : {&m_laptop, &m_desktop})
            QCOMPARE(device->runCli({u"add"_s, u"General"_s, u"72.4"_s}).exitCode, 0);
        const auto laptopSync = m_laptop.startCli({u"sync"_s});
        QVERIFY(sync(m_desktop));
        QVERIFY(laptopSync->waitForFinished(testTimeoutMs));
        QCOMPARE(laptopSync->exitCode(), 0);
        QVERIFY(sync(m_laptop) && sync(m_desktop));
        QCOMPARE(entryIds(m_laptop).size(), 2);
        QCOMPARE(entryIds(m_desktop), entryIds(m_laptop));
    }

    void concurrentWritesSucceedAndAccountsStaySeparate()
    {
        const std::array accounts = {m_ana, authHeaders("ben")};
        std::array<QStringList, 2> expectedIds = {entryIds(m_laptop), {}};
        std::deque<RawClient> clients;
        for (int i = 0; i < 32; ++i)
            clients.emplace_back(m_url, m_certificate.certificatePath());
        for (int round = 0; round < 10; ++round) {
            for (std::size_t i = 0; i < clients.size(); ++i) {
                const std::size_t account = i / 2 % 2; // Each account reaches both processes.
                const QByteArray id = newId();
                expectedIds[account].append(QString::fromLatin1(id));
                clients[i].send(serialize(postEntry(id, id, "1"), accounts[account]));
            }
            for (RawClient &client : clients)
                QCOMPARE(client.receive().status, 201);
        }
        for (int i = 0; i < 2; ++i)
            QVERIFY(fileContents(serverLogPath(i))
                        .contains(
                            singleQuotedJson("'route':'POST /v1/collections/{name}/records','status':201")));

        const Installation bensDevice(m_folder.filePath(u"ben"_s));
        QVERIFY(signIn(bensDevice, u"ben"_s) && sync(bensDevice) && sync(m_laptop));
        for (QStringList &ids : expectedIds)
            ids.sort();
        QCOMPARE(entryIds(m_laptop), expectedIds[0]);
        QCOMPARE(entryIds(bensDevice), expectedIds[1]);
        QCOMPARE(m_processes[0].run({u"check"_s}), 0);
    }

    void longPollsWakeOnBothProcesses()
    {
        const QByteArray longPoll = serialize(longPollRequest(), m_ana);
        std::deque<RawClient> clients; // nginx passes consecutive requests to different processes.
        for (int i = 0; i < 2; ++i) {
            clients.emplace_back(m_url, m_certificate.certificatePath()).send(longPoll);
            QVERIFY(!clients.back().waitForInput(500));
        }
        const QByteArray id = newId();
        QCOMPARE(send(postEntry(id, id, "1"), m_ana).status, 201);
        for (RawClient &client : clients) {
            QVERIFY(client.waitForInput(beforeExpiryTimeoutMs));
            QVERIFY(client.receive().body.contains(id));
        }
    }

    void longPollExpiresBeforeProxyTimeout()
    {
        RawClient client(m_url, m_certificate.certificatePath());
        client.send(serialize(longPollRequest(), m_ana));
        QVERIFY(client.waitForInput(2 * testTimeoutMs));
        QCOMPARE(client.receive().status, 200);
    }

    void apiTokenAddsReadingOnce()
    {
        const RawResponse token =
            send({.target = "/v1/tokens", .body = singleQuotedJson("{'name':'scale','scope':'add'}")}, m_ana);
        QCOMPARE(token.status, 201);
        const Request reading{.target = "/v1/readings",
                              .key = "monday",
                              .body = singleQuotedJson("{'tracker':'Weight','value':72.4}")};
        const RawResponse first = send(reading, bearer(stringMember(token, "token")));
        const RawResponse repeated = send(reading, bearer(stringMember(token, "token")));
        QCOMPARE(first.status, 201);
        QCOMPARE(repeated.header("Idempotent-Replayed"), "true");
        QCOMPARE(repeated.body, first.body);
        QVERIFY(sync(m_desktop));
        QVERIFY(entryIds(m_desktop).contains(QString::fromLatin1(stringMember(first, "id"))));
    }

    void proxyPreservesProtocol()
    {
        const QByteArray id = newId();
        const RawResponse created = send(postEntry(id, newId(), "1"), m_ana);
        QVERIFY2(created.header("Location").endsWith("/daybook/v1/collections/entries/records/" + id),
                 created.head);
        QCOMPARE(send(putEntry(id, newId(), "1", "2"), m_ana).header("ETag"), "\"2\"");
        const QByteArray largestBatch = singleQuotedJson("{'operations':[]}").leftJustified(1024 * 1024);
        QCOMPARE(send({.target = "/v1/batch", .body = largestBatch}, m_ana).status, 200);
    }

    void metricsAreNotPublic()
    {
        for (const char *target : {"/metrics", "/metrics?a", "//metrics", "/%6detrics", "/v1/../metrics"})
            QCOMPARE(send({.method = "GET", .target = target}).status, 404);
    }

    void fail2banMatchesOnlyRealClientAddress()
    {
        const QByteArray forgedMessage = "Authentication failed from 192.0.2.1";
        const QByteArray forgedHeaders =
            "X-Forwarded-For: 192.0.2.2\r\nUser-Agent: " + forgedMessage + "\r\n";
        const QByteArrayList usernames = {"cem", forgedMessage,
                                          "\\\",\\\"message\\\":\\\"" + forgedMessage + "\\\"}"};
        for (const QByteArray &username : usernames)
            QCOMPARE(send(signInRequest(username, "a wrong password"), forgedHeaders).status, 401);
        const QByteArray forgedTarget = "/%0a" + forgedMessage.toPercentEncoding();
        QCOMPARE(send({.method = "GET", .target = forgedTarget}, forgedHeaders).status, 404);

        RawClient proxy(m_processes[1].url()); // Simulates nginx with an IPv6 client.
        Request forwarded = signInRequest("cem", "a wrong password");
        forwarded.extraHeaders = "X-Forwarded-For: 2001:db8:1:2::3\r\n";
        proxy.send(forwarded.toBytes());
        QCOMPARE(proxy.receive().status, 401);

        const QString log = m_folder.filePath(u"combined.log"_s);
        QVERIFY(overwriteFile(log, fileContents(serverLogPath(0)) + fileContents(serverLogPath(1))));
        ChildProcess fail2ban;
        fail2ban.start(u"fail2ban-regex"_s,
                       {u"--out"_s, u"ip"_s, log, examplePath(u"fail2ban-filter.conf"_s)});
        QVERIFY2(fail2ban.waitForFinished(testTimeoutMs), qPrintable(fail2ban.errorString()));
        QCOMPARE(fail2ban.readAllStandardOutput(),
                 QByteArray("127.0.0.1\n").repeated(usernames.size()) + "2001:db8:1:2::/64\n");
    }

    void syncContinuesWithOneProcess()
    {
        m_processes[0].kill();
        QCOMPARE(m_laptop.runCli({u"add"_s, u"General"_s, u"71.9"_s}).exitCode, 0);
        QVERIFY(sync(m_laptop) && sync(m_desktop));
        QCOMPARE(entryIds(m_desktop), entryIds(m_laptop));
    }

    void cleanupTestCase() { m_nginx.close(); }

private:
    /// Returns the URL of an empty database behind PgBouncer.
    QString startPgBouncer()
    {
        const QString port = QString::number(reserveLoopbackPort());
        const QString folder = m_postgresql.folderPath();
        m_postgresql.query(u"CREATE USER \"daybook-server\""_s);
        m_postgresql.query(u"CREATE DATABASE daybook OWNER \"daybook-server\""_s);
        overwriteFile(folder + "/userlist.txt"_L1, "\"daybook-server\" \"secret\"");
        m_postgresql.startPooler(adaptedExample(
            u"pgbouncer.ini"_s, {{u"6432"_s, port},
                                 {u"port=5432"_s, "port="_L1 + m_postgresql.address().section(u':', 1)},
                                 {u"/var/run/postgresql"_s, folder},
                                 {u"/var/log/postgresql/pgbouncer.log"_s, u"/dev/null"_s},
                                 {u"/etc/pgbouncer"_s, folder}}));
        return u"postgresql://daybook-server:secret@127.0.0.1:%1/daybook"_s.arg(port);
    }

    void startNginx()
    {
        const QString port = QString::number(m_url.port());
        const QString certificateFolder = u"/etc/letsencrypt/live/example.org/"_s;
        const QByteArray site = adaptedExample(
            u"nginx.conf"_s, {{u"server 127.0.0.1:8640"_s, "server "_L1 + m_processes[0].url().authority()},
                              {u"#server 127.0.0.1:8641"_s, "server "_L1 + m_processes[1].url().authority()},
                              {u"listen 443"_s, "listen 127.0.0.1:"_L1 + port},
                              {u"listen [::]:443"_s, "listen 127.0.0.2:"_L1 + port},
                              {certificateFolder + "fullchain.pem"_L1, m_certificate.certificatePath()},
                              {certificateFolder + "privkey.pem"_L1, m_certificate.keyPath()}});
        // Replaces Debian's main configuration, which writes to system folders.
        QByteArray settings =
            "daemon off; master_process off; pid nginx.pid; events {} http { access_log off;\n";
        for (const char *name : {"client_body", "proxy", "fastcgi", "uwsgi", "scgi"})
            settings += QByteArray(name) + "_temp_path temp;\n";
        const QString path = m_folder.filePath(u"nginx.conf"_s);
        QVERIFY(overwriteFile(path, settings + site + '}'));
        m_nginx.setProcessChannelMode(QProcess::ForwardedErrorChannel);
        m_nginx.start(u"/usr/sbin/nginx"_s, {u"-p"_s, m_folder.path(), u"-c"_s, path, u"-e"_s, u"stderr"_s});
        QVERIFY2(m_nginx.waitForStarted(), "Cannot start nginx. Run tests/run --full to install it.");
        WAIT_VERIFY(RawClient(m_url).isConnected());
    }

    QString serverLogPath(int index) const { return m_folder.filePath(u"server%1.log"_s.arg(index)); }

    QByteArray serialize(Request request, const QByteArray &headers) const
    {
        request.target.prepend(m_url.path().toLatin1());
        request.extraHeaders = headers;
        return request.toBytes();
    }

    RawResponse send(const Request &request, const QByteArray &headers = {}) const
    {
        RawClient client(m_url, m_certificate.certificatePath());
        client.send(serialize(request, headers));
        return client.receive();
    }

    static Request signInRequest(const QByteArray &username, const QByteArray &userPassword)
    {
        return {.target = "/v1/sessions",
                .body = singleQuotedJson("{'username':'") + username + singleQuotedJson("','password':'") +
                        userPassword + singleQuotedJson("'}")};
    }

    /// Signs in and returns the Authorization and Daybook-Account header lines.
    QByteArray authHeaders(const QByteArray &username) const
    {
        const RawResponse session = send(signInRequest(username, password));
        return bearer(stringMember(session, "accessToken")) + "Daybook-Account: " +
               jsonBody(session).value("account"_L1)["accountId"_L1].toString().toLatin1() + "\r\n";
    }

    /// Returns a request that waits for the next change of the account `ana`.
    Request longPollRequest() const
    {
        const RawResponse page = send({.method = "GET", .target = "/v1/changes?limit=1000"}, m_ana);
        return {.method = "GET", .target = "/v1/changes?wait=30&cursor=" + stringMember(page, "nextCursor")};
    }

    bool signIn(const Installation &device, const QString &username) const
    {
        const QByteArray fingerprint = m_certificate.keyFingerprint().toHex();
        return isSuccess(
            device.runCli({u"sign-in"_s, u"--server"_s, m_url.toString(), u"--username"_s, username,
                           u"--trust"_s, QString::fromLatin1(fingerprint), u"--keep-session-in-file"_s},
                          QByteArray(password) + '\n'));
    }

    static bool sync(const Installation &device) { return isSuccess(device.runCli({u"sync"_s})); }

    static bool isSuccess(const ProcessResult &result)
    {
        if (result.exitCode != 0)
            qInfo("%s", result.description().constData());
        return result.exitCode == 0;
    }

    QTemporaryDir m_folder;
    const server::SelfSignedCertificate m_certificate;
    const QUrl m_url{u"https://127.0.0.1:%1/daybook"_s.arg(reserveLoopbackPort())};
    PostgresqlServer m_postgresql;
    std::deque<ServerProcess> m_processes;
    ChildProcess m_nginx;
    const Installation m_laptop{m_folder.filePath(u"laptop"_s)};
    const Installation m_desktop{m_folder.filePath(u"desktop"_s)};
    QByteArray m_ana; ///< header lines
};

DAYBOOK_TEST(TestDeployment)

} // namespace daybook::tst_deployment

#include "tst_deployment.moc"
