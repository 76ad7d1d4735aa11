#include "app/server/serveroptions.h"
#include "tests/support/testing.h"

#include <QTemporaryDir>

namespace daybook::server::tst_serveroptions {

using namespace std::chrono_literals;

namespace {

QProcessEnvironment environment(const QStringList &assignments = {})
{
    QProcessEnvironment result;
    for (const QString &assignment : assignments)
        result.insert(assignment.section(QLatin1Char('='), 0, 0), assignment.section(QLatin1Char('='), 1));
    return result;
}

QStringList commandLine(const QString &line)
{
    return QStringList(QStringLiteral("daybook-server")) + line.split(QLatin1Char(' '), Qt::SkipEmptyParts);
}

/// Returns the help for \p command, or an empty string if `--help` is not recognized.
QString helpFor(const QString &command)
{
    const auto options = parseServerOptions(commandLine(command + QStringLiteral(" --help")), environment());
    return options && options->command == ServerOptions::Command::ShowHelp ? options->helpText : QString();
}

} // namespace

/// Tests the command line, environment variables and configuration file of daybook-server.
class TestServerOptions : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void usesDefaults()
    {
        const auto options = parseServerOptions(commandLine(QStringLiteral("serve")),
                                                environment({QStringLiteral("HOME=/home/ann")}));
        QVERIFY(options);
        QCOMPARE(options->command, ServerOptions::Command::Serve);
        QCOMPARE(options->service.databaseLocation,
                 QStringLiteral("/home/ann/.local/share/daybook-server/server.sqlite"));
        QCOMPARE(options->http.host, QStringLiteral("127.0.0.1"));
        QCOMPARE(options->http.port, quint16(8640));
        QVERIFY(!options->service.registrationOpen);
        QVERIFY(!options->allowPlainHttp);
        QCOMPARE(options->snapshots.count, 30);
        QVERIFY(options->service.responseRetention == 30 * 24h);
        QVERIFY(options->service.tombstoneRetention == 400 * 24h);
    }

    void honorsXdgDataHome()
    {
        const auto options = parseServerOptions(commandLine(QStringLiteral("serve")),
                                                environment({QStringLiteral("XDG_DATA_HOME=/data")}));
        QVERIFY(options);
        QCOMPARE(options->service.databaseLocation, QStringLiteral("/data/daybook-server/server.sqlite"));
    }

    void parsesEveryCommand()
    {
        using Command = ServerOptions::Command;
        const QList<std::pair<QString, Command>> commands = {
            {QStringLiteral("serve"), Command::Serve},
            {QStringLiteral("account add --username ann"), Command::AddAccount},
            {QStringLiteral("account passwd --username ann"), Command::ChangePassword},
            {QStringLiteral("account remove --username ann --yes"), Command::RemoveAccount},
            {QStringLiteral("webhook add https://a.example/b"), Command::AddWebhook},
            {QStringLiteral("webhook add https://a.example/b --username ann"), Command::AddWebhook},
            {QStringLiteral("webhook list"), Command::ListWebhooks},
            {QStringLiteral("webhook resume 3"), Command::ResumeWebhook},
            {QStringLiteral("webhook remove 3"), Command::RemoveWebhook},
            {QStringLiteral("purge"), Command::Purge},
            {QStringLiteral("check"), Command::Check},
            {QStringLiteral("invite --username ann --expires 1h"), Command::Invite},
            {QStringLiteral("backup a.sqlite"), Command::BackUp},
            {QStringLiteral("restore a.sqlite"), Command::Restore},
            {QStringLiteral("restored"), Command::BeginEpoch}};
        for (const auto &[line, command] : commands) {
            const auto options = parseServerOptions(commandLine(line), environment());
            QVERIFY2(options, qPrintable(line));
            QCOMPARE(options->command, command);
        }
    }

    void parsesEveryOption()
    {
        const auto options = parseServerOptions(
            commandLine(
                QStringLiteral("serve --database sqlite:///a/b#c.db --listen [::]:0 --registration open "
                               "--response-retention 90m --tombstone-retention 2h --requests-per-minute 600 "
                               "--allow-plain-http --allow-private-webhooks --snapshots 0 "
                               "--trusted-proxy ::1,172.16.0.0/12,fd00::/8 "
                               "--allowed-origins https://A.example:443/,http://localhost:3000")),
            environment());
        QVERIFY2(options, options ? "" : qPrintable(options.error().detail));
        QCOMPARE(options->service.databaseLocation, QStringLiteral("/a/b#c.db"));
        QCOMPARE(options->http.host, QStringLiteral("::"));
        QCOMPARE(options->http.port, quint16(0));
        QVERIFY(options->service.registrationOpen);
        QVERIFY(options->service.responseRetention == 90min);
        QVERIFY(options->service.tombstoneRetention == 2h);
        QCOMPARE(options->service.requestsPerMinute, 600);
        QCOMPARE(options->snapshots.count, 0);
        QVERIFY(options->allowPlainHttp);
        QVERIFY(options->service.webhooks.allowPrivate);
        const auto isTrusted = [&options](const char *address) {
            return std::ranges::any_of(options->http.trustedProxies, [address](const AddressRange &range) {
                return range.contains(address);
            });
        };
        for (const char *address : {"::1", "172.16.0.0", "::ffff:172.31.255.255", "fdff::1"})
            QVERIFY2(isTrusted(address), address);
        for (const char *address : {"::2", "172.15.255.255", "172.32.0.0", "fc00::1"})
            QVERIFY2(!isTrusted(address), address);
        QCOMPARE(options->http.allowedOrigins.join(' '), "https://a.example http://localhost:3000");
    }

    void tlsAllowsPublicListenAddress()
    {
        const auto options = parseServerOptions(
            commandLine(QStringLiteral("serve --listen 0.0.0.0:443 --tls-cert /a.pem --tls-key /b.pem")),
            environment());
        QVERIFY2(options, options ? "" : qPrintable(options.error().detail));
        QCOMPARE(options->http.tlsCertificate, QStringLiteral("/a.pem"));
        QCOMPARE(options->http.tlsKey, QStringLiteral("/b.pem"));
    }

    void parsesAccountOptions()
    {
        const auto add = parseServerOptions(
            commandLine(QStringLiteral("account add --username ann --display-name Ann")), environment());
        QVERIFY(add);
        QCOMPARE(add->command, ServerOptions::Command::AddAccount);
        QCOMPARE(add->username, QStringLiteral("ann"));
        QCOMPARE(add->displayName, QStringLiteral("Ann"));
        const auto passwd =
            parseServerOptions(commandLine(QStringLiteral("account passwd --username ann")), environment());
        QVERIFY(passwd);
        QCOMPARE(passwd->command, ServerOptions::Command::ChangePassword);
    }

    void parsesEmptyValue_data()
    {
        QTest::addColumn<QString>("arguments");
        QTest::addColumn<QString>("displayName");
        const auto row = [](const char *arguments, const char *displayName) {
            QTest::newRow(arguments) << QString::fromLatin1(arguments) << QString::fromLatin1(displayName);
        };
        row("account add --display-name= --database=sqlite:///x", "");
        row("account add --database=sqlite:///x --display-name=", "");
        row("--display-name= account add --database=sqlite:///x", "");
        row("account add --display-name --listen= --database=sqlite:///x", "--listen=");
        row("account add --display-name=a= --database=sqlite:///x", "a=");
    }

    void parsesEmptyValue()
    {
        QFETCH(const QString, arguments);
        const auto options =
            parseServerOptions(commandLine(QStringLiteral("--username e ") + arguments), environment());
        QVERIFY2(options, options ? "" : qPrintable(options.error().detail));
        QTEST(options->displayName, "displayName");
        QCOMPARE(options->service.databaseLocation, QStringLiteral("/x"));
    }

    void keepsArgumentAfterDoubleDash()
    {
        const auto options =
            parseServerOptions(commandLine(QStringLiteral("webhook add -- --username=")), environment());
        QVERIFY2(options, options ? "" : qPrintable(options.error().detail));
        QCOMPARE(options->webhook, QStringLiteral("--username="));
    }

    void helpLabelsRequiredArguments()
    {
        const QString help = helpFor(QStringLiteral("webhook add"));
        QVERIFY2(help.contains(QStringLiteral("Arguments:\n  URL (required)")), qPrintable(help));
    }

    void acceptsOptionsBeforeCommand()
    {
        const auto options = parseServerOptions(
            commandLine(QStringLiteral("--username ann --database sqlite:///a webhook --listen=127.0.0.1:1 "
                                       "add https://a.example/b --database sqlite:///b --log-level info")),
            environment());
        QVERIFY2(options, options ? "" : qPrintable(options.error().detail));
        QCOMPARE(options->command, ServerOptions::Command::AddWebhook);
        QCOMPARE(options->webhook, QStringLiteral("https://a.example/b"));
        QCOMPARE(options->username, QStringLiteral("ann"));
        QCOMPARE(options->service.databaseLocation, QStringLiteral("/b"));
        QCOMPARE(options->http.port, quint16(1));
        QCOMPARE(options->logLevel, QStringLiteral("info"));
    }

    void appliesSourcePrecedence_data()
    {
        QTest::addColumn<QString>("arguments");
        QTest::addColumn<QStringList>("variables");
        QTest::addColumn<QByteArray>("file");
        QTest::addColumn<int>("port");

        const QStringList variable{QStringLiteral("DAYBOOK_SERVER_LISTEN=127.0.0.1:2")};
        const QString argument = QStringLiteral("--listen 127.0.0.1:3");
        const QByteArray file = "# comment\n\n  listen = 127.0.0.1:1 \nregistration=open\n";
        QTest::newRow("nothing") << QString() << QStringList() << QByteArray() << 8640;
        QTest::newRow("file") << QString() << QStringList() << file << 1;
        QTest::newRow("environment over file") << QString() << variable << file << 2;
        QTest::newRow("empty variable is ignored")
            << QString() << QStringList{QStringLiteral("DAYBOOK_SERVER_LISTEN=")} << file << 1;
        QTest::newRow("command line over environment") << argument << variable << QByteArray() << 3;
        QTest::newRow("command line over all") << argument << variable << file << 3;
        QTest::newRow("last of two") << argument + QStringLiteral(" --listen 127.0.0.1:4") << variable << file
                                     << 4;
    }

    void appliesSourcePrecedence()
    {
        QFETCH(QString, arguments);
        QFETCH(QStringList, variables);
        QFETCH(QByteArray, file);
        QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("server.conf"));
        QFile config(path);
        QVERIFY(config.open(QIODevice::WriteOnly));
        config.write(file);
        config.close();

        const auto byArgument = parseServerOptions(
            commandLine(QStringLiteral("serve --config %1 %2").arg(path, arguments)), environment(variables));
        QVERIFY2(byArgument, byArgument ? "" : qPrintable(byArgument.error().detail));
        QTEST(int(byArgument->http.port), "port");
        QCOMPARE(byArgument->service.registrationOpen, !file.isEmpty());

        const auto byVariable = parseServerOptions(
            commandLine(QStringLiteral("serve %1").arg(arguments)),
            environment(variables + QStringList{QStringLiteral("DAYBOOK_SERVER_CONFIG=%1").arg(path)}));
        QVERIFY(byVariable);
        QTEST(int(byVariable->http.port), "port");
    }

    void reportsUsageError_data()
    {
        QTest::addColumn<QString>("arguments");
        QTest::addColumn<QStringList>("variables");
        QTest::addColumn<QString>("expectedText");

        const auto row = [](const char *arguments, const char *expectedText,
                            const QStringList &variables = {}) {
            QTest::newRow(qPrintable(QString::fromLatin1(arguments) + variables.join(QLatin1Char(' '))))
                << QString::fromLatin1(arguments) << variables << QString::fromLatin1(expectedText);
        };
        row("", "A command is required");
        row("account", "account add");
        row("webhook", "webhook add");
        row("sing", "Unknown command \"sing\". A command is required: serve,");
        row("account sing", "Unknown command \"sing\". A command is required: account add,");
        row("account add --username= --display-name Ann", "--username is required");
        row("serve --listen= --log-level=info", "--listen: Invalid value \"\"");
        row("serve account", "not expected: account");
        row("serve --volume 11", "volume");
        row("serve --listen", "listen");
        row("serve --listen 8640", "--listen");
        row("serve --admin-listen 9640", "--admin-listen");
        row("serve --listen example.org:80", "--listen");
        row("serve --listen 127.0.0.1:65536", "--listen");
        row("serve --listen 127.0.0.1:-1", "--listen");
        row("serve --listen ::1:80", "--listen");
        row("serve --listen 0.0.0.0:80", "--allow-plain-http");
        row("serve --trusted-proxy proxy.example", "--trusted-proxy");
        row("serve --trusted-proxy 10.0.0.0/33", "--trusted-proxy");
        row("serve --trusted-proxy 10.0.0.0/", "--trusted-proxy");
        row("serve --allowed-origins *", "--allowed-origins");
        row("serve --allowed-origins https://a.example/page", "--allowed-origins");
        row("copy server.sqlite", "Invalid database URL");
        row("copy sqlite:///a postgresql://ann:secret@host/b", "postgresql://...");
        row("serve --listen [::]:80", "--allow-plain-http");
        row("serve --database /tmp/x", "sqlite:///");
        row("serve --database sqlite://x", "sqlite:///");
        row("serve --database sqlite:///folder/", "sqlite:///");
        row("serve --database postgresql:/h/d", "postgresql://");
        row("serve --registration maybe", "open or closed");
        row("invite --public-url example.org", "https://");
        row("invite --username=", "must not be empty");
        row("serve --response-retention 0d", "30d");
        row("serve --response-retention 30", "30d");
        row("serve --response-retention 1w", "30d");
        row("serve --tombstone-retention -1d", "30d");
        row("serve --tombstone-retention 100000d", "99999");
        row("serve --response-retention 2d --tombstone-retention 1d", "--tombstone-retention");
        row("serve --snapshots -1", "no snapshots");
        row("serve --log-level loud", "warning");
        row("serve --tls-cert x", "--tls-key");
        row("serve --tls-key x", "--tls-cert");
        row("serve --username ann", "--username");
        row("serve --config /does/not/exist", "/does/not/exist");
        row("account add", "--username");
        row("account remove", "--username");
        row("purge --yes", "--yes");
        row("webhook add", "URL is required");
        row("webhook list 3", "not expected: 3");
        row("webhook remove", "NUMBER is required");
        row("account add --username ann purge", "not expected: purge");
        row("webhook remove 3 --username ann", "--username");
        row("account passwd --username a --display-name b", "--display-name");
        row("serve", "DAYBOOK_SERVER_LISTEN", {QStringLiteral("DAYBOOK_SERVER_LISTEN=nowhere")});
        row("serve", "DAYBOOK_SERVER_ALLOW_PLAIN_HTTP",
            {QStringLiteral("DAYBOOK_SERVER_ALLOW_PLAIN_HTTP=yes")});
    }

    void reportsUsageError()
    {
        QFETCH(QString, arguments);
        QFETCH(QStringList, variables);
        QFETCH(QString, expectedText);
        const auto options = parseServerOptions(commandLine(arguments), environment(variables));
        QVERIFY(!options);
        QCOMPARE(options.error().kind, ErrorKind::InvalidArgument);
        QVERIFY2(options.error().detail.contains(expectedText), qPrintable(options.error().detail));
        QVERIFY2(options.error().detail.endsWith(QLatin1Char('.')), qPrintable(options.error().detail));
    }

    void reportsConfigFileError_data()
    {
        QTest::addColumn<QByteArray>("file");
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("unknown name") << QByteArray("\nvolume = 11\n") << QStringLiteral("Line 2 ");
        QTest::newRow("no equals sign") << QByteArray("# x\n\nlisten\n") << QStringLiteral("Line 3 ");
        QTest::newRow("duplicate name")
            << QByteArray("registration=open\nregistration=closed\n") << QStringLiteral("Line 2 ");
        QTest::newRow("bad value") << QByteArray("registration=wide\n")
                                   << QStringLiteral("server.conf, registration");
        QTest::newRow("empty value") << QByteArray("registration=\n")
                                     << QStringLiteral("server.conf, registration");
    }

    void reportsConfigFileError()
    {
        QFETCH(QByteArray, file);
        QFETCH(QString, expectedText);
        QTemporaryDir folder;
        QFile config(folder.filePath(QStringLiteral("server.conf")));
        QVERIFY(config.open(QIODevice::WriteOnly));
        config.write(file);
        config.close();
        const auto options = parseServerOptions(
            commandLine(QStringLiteral("serve --config %1").arg(config.fileName())), environment());
        QVERIFY(!options);
        QVERIFY2(options.error().detail.contains(expectedText), qPrintable(options.error().detail));
    }

    void helpListsCommandsAndOptions()
    {
        QVERIFY(parseServerOptions(commandLine(QStringLiteral("--version")), environment())->command ==
                ServerOptions::Command::ShowVersion);
        const QString help = helpFor(QString());
        for (const char *word : {"serve",
                                 "account",
                                 "webhook",
                                 "purge",
                                 "check",
                                 "restored",
                                 "--database",
                                 "--listen",
                                 "--registration",
                                 "--response-retention",
                                 "--tombstone-retention",
                                 "--log-level",
                                 "--tls-cert",
                                 "--tls-key",
                                 "--allow-plain-http",
                                 "--config",
                                 "--username",
                                 "--display-name",
                                 "--help",
                                 "--version"})
            QVERIFY2(help.contains(QLatin1StringView(word)), word);
        for (const char *command : {"add", "passwd", "remove"})
            QVERIFY2(helpFor(QStringLiteral("account")).contains(QLatin1StringView(command)), command);
    }

    void commandHelpShowsOwnOptionsAndExample_data()
    {
        QTest::addColumn<QString>("command");
        for (const char *command :
             {"serve", "account add", "account passwd", "account remove", "webhook add", "webhook list",
              "webhook resume", "webhook remove", "purge", "check", "copy", "backup", "restore", "restored"})
            QTest::newRow(command) << QString::fromLatin1(command);
    }

    void commandHelpShowsOwnOptionsAndExample()
    {
        QFETCH(const QString, command);
        const QString help = helpFor(command);
        QVERIFY2(help.contains(QStringLiteral("Usage: daybook-server ") + command), qPrintable(help));
        QVERIFY2(help.contains(QStringLiteral("\n  daybook-server ") + command), qPrintable(help));
        QVERIFY(help.contains(QStringLiteral("--database")));
        QCOMPARE(help.contains(QStringLiteral("--listen")), command == QStringLiteral("serve"));
        QCOMPARE(help.contains(QStringLiteral("--yes")), command == QStringLiteral("account remove"));
    }
};

DAYBOOK_TEST(TestServerOptions)

} // namespace daybook::server::tst_serveroptions

#include "tst_serveroptions.moc"
