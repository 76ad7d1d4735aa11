#include "tests/integration/systemfixture.h"
#include "tests/support/files.h"
#include "tests/support/testing.h"

#include <QDir>
#include <QDirIterator>

namespace daybook::tst_accountlifecycle {

/// Tests that signing in and out neither loses entries nor exposes them to another account.
class TestAccountLifecycle : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void r16_signOutKeepsUnsyncedEntries();
    void r16_accountIsScopedToServer();
    void r19_secretsAreNotLoggedOrStored();
    void r21_copiedFolderSyncsWithoutDuplicates();
    void editsInCopiedFolderConflict();
    void restoredFolderCatchesUp();
    void signOutSyncsFirst();
    void signOutExportsAndDiscards_data();
    void signOutExportsAndDiscards();
    void failedExportDiscardsNothing();
    void exportKeepsExistingFile();
    void signOutCompletesIfServerHangs();
    void completesInterruptedSignOut();
    void signInEndsPreviousSession();
    void adoptsLocalEntries();
    void usesSingularForms();
    void doesNotCountTrackersAsEntries();
    void keepsEntriesOfRemovedAccount();
    void exportsEntriesOfReplacedAccount();
    void exportsUnsyncedEntriesWithoutServer();
    void discardRequiresConfirmation();
    void resolvesConflicts();

private:
    ProcessResult run(const char *command, const QStringList &options = {}) const
    {
        return m_system->client.runCli(QStringList{QString::fromLatin1(command)} + options);
    }
    QStringList addEntries(int count) const
    {
        QStringList ids;
        for (int i = 1; i <= count; ++i)
            ids += m_system->addEntry(QString::number(i));
        return ids;
    }

    std::unique_ptr<SystemFixture> m_system;
};

namespace {

constexpr int timeoutMs = 30'000;
const QString ana = QStringLiteral("ana");
const QString bob = QStringLiteral("bob");
constexpr const char *anaPassword = "a long password";
constexpr const char *bobPassword = "correct horse battery";

bool succeeded(const ProcessResult &result)
{
    if (result.exitCode != 0)
        qWarning() << result.description();
    return result.exitCode == 0;
}

ProcessResult signIn(const Installation &device, const ServerProcess &server, const QString &username,
                     const char *password)
{
    return device.runCli({QStringLiteral("sign-in"), QStringLiteral("--server"), server.url().toString(),
                          QStringLiteral("--username"), username, QStringLiteral("--keep-session-in-file")},
                         QByteArray(password) + '\n');
}

void copyFolder(const QString &from, const QString &to)
{
    QVERIFY(QDir().mkpath(to));
    for (const QString &name : QDir(from).entryList(QDir::Files))
        QVERIFY(QFile::copy(from + QLatin1Char('/') + name, to + QLatin1Char('/') + name));
}

QStringList sorted(QStringList list)
{
    list.sort();
    return list;
}

} // namespace

void TestAccountLifecycle::init()
{
    m_system = std::make_unique<SystemFixture>();
    QVERIFY(m_system->isReady());
    QVERIFY(m_system->server.addAccount(bob, QString::fromLatin1(bobPassword)));
}

void TestAccountLifecycle::cleanup()
{
    QVERIFY(succeeded(run("verify")));
    m_system.reset();
}

void TestAccountLifecycle::r16_signOutKeepsUnsyncedEntries()
{
    m_system->server.kill();
    const QStringList ids = addEntries(3);
    const ProcessResult signOut = run("sign-out");
    QVERIFY2(signOut.exitCode == 0 && signOut.output.contains("Kept 3 unsynced changes on"),
             signOut.description());
    QVERIFY(m_system->server.start());

    QVERIFY(succeeded(m_system->signIn(bob, bobPassword)));
    QVERIFY(
        run("list", {QStringLiteral("--json")}).json().value(QLatin1String("entries")).toArray().isEmpty());
    const QString bobEntry = m_system->addEntry(QStringLiteral("4"));
    QVERIFY(succeeded(m_system->sync()));
    QCOMPARE(m_system->serverEntries(bob).keys(), QStringList{bobEntry});
    QVERIFY(m_system->serverEntries().isEmpty());

    QVERIFY(succeeded(run("sign-out")));
    const ProcessResult status = run("status");
    QVERIFY2(status.output.contains("3 entries of ana"), status.description());
    QVERIFY(succeeded(m_system->signIn(QStringLiteral("ANA"), anaPassword))); // User names ignore case.
    QVERIFY(succeeded(m_system->sync()));
    QCOMPARE(sorted(m_system->serverEntries().keys()), sorted(ids));
    QCOMPARE(m_system->serverEntries(bob).keys(), QStringList{bobEntry});
}

void TestAccountLifecycle::r16_accountIsScopedToServer()
{
    const QStringList ids = addEntries(2);
    ServerProcess otherServer(m_system->path(QStringLiteral("elsewhere.sqlite")));
    QVERIFY(otherServer.addAccount(ana, QString::fromLatin1(anaPassword)) && otherServer.start());
    QVERIFY(succeeded(run("sign-out")));
    QVERIFY(succeeded(signIn(m_system->client, otherServer, ana, anaPassword)));
    const ProcessResult syncResult = m_system->sync({QStringLiteral("--json")});
    QVERIFY(succeeded(syncResult));
    QVERIFY(
        run("list", {QStringLiteral("--json")}).json().value(QLatin1String("entries")).toArray().isEmpty());
    QCOMPARE(run("status", {QStringLiteral("--json")}).json().value(QLatin1String("kept")).toArray().size(),
             1);
    QVERIFY(m_system->serverEntries().isEmpty());
    QVERIFY(succeeded(m_system->signIn(ana, anaPassword)));
    QVERIFY(succeeded(m_system->sync()));
    QCOMPARE(sorted(m_system->serverEntries().keys()), sorted(ids));
}

/// Searches the output, logs, database, command line and environment for secrets, with debug logging enabled.
void TestAccountLifecycle::r19_secretsAreNotLoggedOrStored()
{
    const QString rules = QStringLiteral("QT_LOGGING_RULES");
    m_system->client.setEnvironment(rules, QStringLiteral("daybook.*=true"));
    m_system->server.terminate();
    m_system->server.setEnvironmentVariable(rules, QStringLiteral("daybook.*=true"));
    m_system->server.setErrorFile(m_system->path(QStringLiteral("server.log")));
    QVERIFY(m_system->server.start());

    QByteArray output;
    const auto collect = [&output](const ProcessResult &result) {
        output += result.output + result.errorOutput;
    };
    collect(m_system->signIn(ana, "not the right password"));
    collect(m_system->signIn(ana, anaPassword));
    output +=
        m_system->add(QStringLiteral("1"), {QStringLiteral("--note"), QStringLiteral("unspeakable-note")})
            .errorOutput;
    for (const char *fault : {"lose-reply", "status=401,times=1", "status=500,times=1", "html,times=1"})
        collect(m_system->sync(
            {QStringLiteral("--json"), QStringLiteral("--fault"), QString::fromLatin1(fault)}));
    const auto app = m_system->client.startApp();
    const QString lastEntry = m_system->addEntry(QStringLiteral("2"));
    QTRY_VERIFY_WITH_TIMEOUT(m_system->serverEntries().contains(lastEntry), timeoutMs);
    for (const char *name : {"cmdline", "environ"})
        output += fileContents(QStringLiteral("/proc/%1/%2").arg(app->processId()).arg(QLatin1String(name)));
    app->terminate();
    QVERIFY(app->waitForFinished(timeoutMs));
    output += app->readAllStandardError() + app->readAllStandardOutput();
    for (const char *command : {"metrics", "report", "status", "verify"})
        collect(run(command));
    m_system->server.terminate();
    output += fileContents(m_system->path(QStringLiteral("server.log")));
    // Logging was enabled.
    QVERIFY2(output.contains("\"daybook.server\"") && output.contains("daybook.sync:"), output);

    QByteArray databaseBytes; // The database contains notes, but no passwords or tokens.
    for (const char *suffix : {"", "-wal"})
        databaseBytes += fileContents(m_system->client.dataFolder() + QStringLiteral("/daybook3.sqlite") +
                                      QLatin1String(suffix));
    QVERIFY(databaseBytes.contains("unspeakable-note"));
    QVERIFY(!output.contains("unspeakable-note"));
    QByteArrayList secrets = {anaPassword, "not the right password"};
    const QJsonObject session = m_system->client.storedSession();
    for (const char *token : {"accessToken", "refreshToken"})
        secrets += stringField(session, token).toLatin1();
    for (const QByteArray &secret : std::as_const(secrets)) {
        QVERIFY(secret.size() > 10);
        QVERIFY(!output.contains(secret));
        QVERIFY(!databaseBytes.contains(secret));
    }
    constexpr auto nonOwnerPermissions =
        QFile::ReadGroup | QFile::WriteGroup | QFile::ReadOther | QFile::WriteOther;
    for (const QString &folder :
         {m_system->client.dataFolder(), m_system->path(QStringLiteral("client/home/config"))}) {
        for (QDirIterator files(folder, QDir::Files, QDirIterator::Subdirectories); files.hasNext();) {
            const QString path = files.next();
            const bool isInPrivateFolder =
                !(QFileInfo(QFileInfo(path).path()).permissions() & nonOwnerPermissions);
            QVERIFY2(isInPrivateFolder || !(QFile::permissions(path) & nonOwnerPermissions),
                     qPrintable(path));
        }
    }
}

void TestAccountLifecycle::r21_copiedFolderSyncsWithoutDuplicates()
{
    QStringList ids = addEntries(3);
    const Installation copy(m_system->path(QStringLiteral("copy")));
    copyFolder(m_system->client.dataFolder(), copy.dataFolder());
    ids += addEntries(5);
    for (int i = 1; i <= 5; ++i)
        ids += stringField(copy.runCli({QStringLiteral("add"), QStringLiteral("General"), QString::number(i),
                                        QStringLiteral("--json")})
                               .json(),
                           "clientEntryId");
    const QStringList sync = {QStringLiteral("sync")};
    QCOMPARE(copy.runCli(sync).exitCode, 5); // Copying the folder does not copy the session.
    QVERIFY(succeeded(signIn(copy, m_system->server, ana, anaPassword)));
    const auto originalSync = m_system->client.startCli(sync);
    const auto copySync = copy.startCli(sync);
    for (const auto &program : {originalSync.get(), copySync.get()})
        QVERIFY(program->waitForFinished(timeoutMs) && program->exitCode() == 0);
    const auto entries = m_system->serverEntries();
    QCOMPARE(entries.size(), 13);
    QCOMPARE(sorted(entries.keys()), sorted(ids));
    for (const SystemFixture::ServerEntry &entry : entries)
        QCOMPARE(entry.version, 1);
    for (const Installation *device : {&std::as_const(m_system->client), &copy}) {
        QVERIFY(succeeded(device->runCli(sync)));
        const ProcessResult listResult = device->runCli({QStringLiteral("list"), QStringLiteral("--json")});
        QCOMPARE(listResult.json().value(QLatin1String("entries")).toArray().size(), 13);
    }
    QVERIFY(succeeded(copy.runCli({QStringLiteral("verify")})));
}

/// The first edit reaches the server. The second edit is kept as a conflict.
void TestAccountLifecycle::editsInCopiedFolderConflict()
{
    const QString id = m_system->addEntry(QStringLiteral("70"));
    const Installation copy(m_system->path(QStringLiteral("copy")));
    copyFolder(m_system->client.dataFolder(), copy.dataFolder());
    QVERIFY(succeeded(signIn(copy, m_system->server, ana, anaPassword)));
    const auto edit = [&id](const char *value) {
        return QStringList{QStringLiteral("edit"), id, QString::fromLatin1(value)};
    };
    QVERIFY(succeeded(m_system->client.runCli(edit("71"))));
    QVERIFY(succeeded(copy.runCli(edit("72"))));
    QVERIFY(succeeded(m_system->sync()));
    QCOMPARE(copy.runCli({QStringLiteral("sync")}).exitCode, 4);
    QCOMPARE(m_system->serverEntries().value(id).thousandths, 71'000);
    QVERIFY(succeeded(copy.runCli({QStringLiteral("resend"), id})));
    QVERIFY(succeeded(copy.runCli({QStringLiteral("sync")})));
    const QHash<QString, SystemFixture::ServerEntry> expected = {{id, {72'000, 2, false}}};
    QCOMPARE(m_system->serverEntries(), expected);
    QVERIFY(succeeded(copy.runCli({QStringLiteral("verify")})));
}

/// The backup contains an unsent operation that the server acknowledged after the backup was made.
void TestAccountLifecycle::restoredFolderCatchesUp()
{
    const QStringList ids = addEntries(3);
    QVERIFY(succeeded(m_system->sync()));
    const QString unsentEntryId = m_system->addEntry(QStringLiteral("4"));
    const QString backup = m_system->path(QStringLiteral("backup"));
    copyFolder(m_system->client.dataFolder(), backup);
    QVERIFY(succeeded(run("edit", {ids[0], QStringLiteral("71")})));
    QVERIFY(succeeded(run("delete", {ids[1]})));
    const QString laterEntryId = m_system->addEntry(QStringLiteral("5"));
    QVERIFY(succeeded(m_system->sync()));
    const auto onServer = m_system->serverEntries();

    QVERIFY(QDir(m_system->client.dataFolder()).removeRecursively());
    copyFolder(backup, m_system->client.dataFolder());
    QVERIFY(succeeded(m_system->sync()));
    QCOMPARE(m_system->serverEntries(), onServer);
    QHash<QString, double> localValues;
    const QJsonArray listedEntries =
        run("list", {QStringLiteral("--json")}).json().value(QLatin1String("entries")).toArray();
    for (const auto &entry : listedEntries)
        localValues.insert(stringField(entry, "clientEntryId"), entryNumber(entry));
    const QHash<QString, double> expected = {
        {ids[0], 71}, {ids[2], 3}, {unsentEntryId, 4}, {laterEntryId, 5}};
    QCOMPARE(localValues, expected);
}

void TestAccountLifecycle::signOutSyncsFirst()
{
    const QStringList ids = addEntries(2);
    const QStringList syncFirst = {QStringLiteral("--sync-first"), QStringLiteral("--json")};
    m_system->server.kill();
    const ProcessResult failedSignOut = run("sign-out", syncFirst);
    QCOMPARE(failedSignOut.exitCode, 3);
    QVERIFY2(failedSignOut.errorOutput.contains("ana stays signed in"), failedSignOut.description());
    QVERIFY(m_system->server.start());
    const ProcessResult successfulSignOut = run("sign-out", syncFirst);
    QVERIFY(succeeded(successfulSignOut));
    QCOMPARE(successfulSignOut.json().value(QLatin1String("unsynced")).toInt(-1), 0);
    QCOMPARE(m_system->serverEntries().size(), ids.size());
    QCOMPARE(m_system->sync().exitCode, 5);
}

void TestAccountLifecycle::signOutExportsAndDiscards_data()
{
    QTest::addColumn<QString>("name");
    QTest::newRow("csv") << QStringLiteral("left.csv");
    QTest::newRow("json") << QStringLiteral("left.json");
    QTest::newRow("discarded") << QString();
}

void TestAccountLifecycle::signOutExportsAndDiscards()
{
    QFETCH(QString, name);
    const QString syncedEntryId = m_system->addEntry(QStringLiteral("1"));
    QVERIFY(succeeded(m_system->sync()));
    QVERIFY(succeeded(run("delete", {syncedEntryId})));
    const QString addedEntryId =
        m_system
            ->add(QStringLiteral("72.4"),
                  {QStringLiteral("--note"), QStringLiteral("so \"long\",\nand thanks")})
            .json()
            .value(QLatin1String("clientEntryId"))
            .toString();
    const QString path = m_system->path(name);
    const ProcessResult signOut =
        name.isEmpty() ? run("sign-out", {QStringLiteral("--discard"), QStringLiteral("--yes")})
                       : run("sign-out", {QStringLiteral("--export"), path});
    QVERIFY(succeeded(signOut));
    QVERIFY2(signOut.output.contains("0 unsynced"), signOut.description());
    for (const char *suffix : {"", "-wal"}) // Other users of the computer must not find the note.
        QVERIFY(!fileContents(m_system->client.dataFolder() + QStringLiteral("/daybook3.sqlite") +
                              QLatin1String(suffix))
                     .contains("and thanks"));
    if (!name.isEmpty()) {
        const QByteArray text = fileContents(path);
        QVERIFY2(text.contains(addedEntryId.toLatin1()) && text.contains("72.4") &&
                     text.contains("deleted") && text.contains(syncedEntryId.toLatin1()),
                 text);
        const QByteArray note =
            name.endsWith(QLatin1String("csv")) ? "\"so \"\"long\"\",\nand thanks\"" : R"(so \"long\",\nand)";
        QVERIFY2(text.contains(note), text);
        QCOMPARE(QFile::permissions(path) & (QFile::ReadGroup | QFile::ReadOther), QFile::Permissions());
    }
    QVERIFY(succeeded(m_system->signIn(ana, anaPassword)));
    QVERIFY(succeeded(m_system->sync()));
    const QHash<QString, SystemFixture::ServerEntry> expected = {{syncedEntryId, {1000, 1, false}}};
    QCOMPARE(m_system->serverEntries(), expected);
    QCOMPARE(m_system->syncState(syncedEntryId), QStringLiteral("synced"));
}

void TestAccountLifecycle::failedExportDiscardsNothing()
{
    const QString id = m_system->addEntry(QStringLiteral("1"));
    const ProcessResult signOut = run(
        "sign-out", {QStringLiteral("--export"), m_system->path(QStringLiteral("no such folder/left.csv"))});
    QVERIFY2(signOut.exitCode > 0 && signOut.errorOutput.contains("Cannot write"), signOut.description());
    QVERIFY(succeeded(m_system->sync())); // The account is still signed in.
    QCOMPARE(m_system->serverEntries().keys(), QStringList{id});
}

/// The first export is the only remaining copy of the first entry.
void TestAccountLifecycle::exportKeepsExistingFile()
{
    const QStringList toFile = {QStringLiteral("--export"), m_system->path(QStringLiteral("left.csv"))};
    const QString first = m_system->addEntry(QStringLiteral("1"));
    QVERIFY(succeeded(run("sign-out", toFile)));
    const QByteArray exportedBytes = fileContents(toFile.last());
    QVERIFY2(exportedBytes.contains(first.toLatin1()), exportedBytes);

    QVERIFY(succeeded(m_system->signIn(ana, anaPassword)));
    const QString second = m_system->addEntry(QStringLiteral("2"));
    const ProcessResult signOut = run("sign-out", toFile);
    QVERIFY2(signOut.exitCode == 2 && signOut.errorOutput.contains("left.csv already exists"),
             signOut.description());
    QCOMPARE(fileContents(toFile.last()), exportedBytes);
    QVERIFY(succeeded(m_system->sync())); // The account is still signed in.
    QCOMPARE(m_system->serverEntries().keys(), QStringList{second});
}

/// The desktop application releases its lease immediately, and the CLI uses a short timeout.
void TestAccountLifecycle::signOutCompletesIfServerHangs()
{
    const auto app = m_system->client.startApp();
    const QString first = m_system->addEntry(QStringLiteral("1"));
    QTRY_COMPARE_WITH_TIMEOUT(m_system->syncState(first), QStringLiteral("synced"), timeoutMs);
    m_system->server.suspend();
    const QString stuck = m_system->addEntry(QStringLiteral("2"));
    QTRY_COMPARE_WITH_TIMEOUT(m_system->syncState(stuck), QStringLiteral("sending"), timeoutMs);
    const auto signOut = m_system->client.startCli({QStringLiteral("sign-out")});
    QVERIFY(signOut->waitForFinished(beforeExpiryTimeoutMs));
    const QByteArray output = signOut->readAllStandardOutput();
    QVERIFY2(output.contains("1 unsynced"), output);
    QVERIFY(m_system->client.storedSession().isEmpty());
    m_system->server.resume();
    QVERIFY(succeeded(m_system->signIn(ana, anaPassword)));
    QTRY_COMPARE_WITH_TIMEOUT(m_system->syncState(stuck), QStringLiteral("synced"), timeoutMs);
    QCOMPARE(m_system->serverEntries().size(), 2);
    app->terminate();
    QVERIFY(app->waitForFinished(timeoutMs));
}

/// The next start removes the tokens that the interrupted sign-out left behind.
void TestAccountLifecycle::completesInterruptedSignOut()
{
    const QString crashAt = QStringLiteral("DAYBOOK_CRASH_AT");
    m_system->client.setEnvironment(crashAt, QStringLiteral("signed-out-locally"));
    QCOMPARE(run("sign-out").exitCode, 42);
    m_system->client.unsetEnvironment(crashAt);
    QVERIFY(!m_system->client.storedSession().isEmpty());
    const auto app = m_system->client.startApp();
    QTRY_VERIFY_WITH_TIMEOUT(m_system->client.storedSession().isEmpty(), timeoutMs);
    app->terminate();
    QVERIFY(app->waitForFinished(timeoutMs));
}

void TestAccountLifecycle::signInEndsPreviousSession()
{
    m_system->addEntry(QStringLiteral("1"));
    const QJsonObject anaSession = m_system->client.storedSession();
    QVERIFY(succeeded(m_system->signIn(bob, bobPassword)));
    QVERIFY(m_system->client.storedSession() != anaSession); // Only Bob's session is stored.
    QCOMPARE(QDir(m_system->path(QStringLiteral("client/home/config/daybook/sessions")))
                 .entryList({QStringLiteral("*.json")})
                 .size(),
             1);
    QVERIFY(succeeded(m_system->sync()));
    QVERIFY(m_system->serverEntries().isEmpty() && m_system->serverEntries(bob).isEmpty());
}

void TestAccountLifecycle::adoptsLocalEntries()
{
    QVERIFY(succeeded(run("sign-out")));
    const QStringList ids = addEntries(3);
    QVERIFY(run("adopt").exitCode > 0); // No account is signed in.
    QVERIFY(succeeded(m_system->signIn(ana, anaPassword)));
    QVERIFY(succeeded(m_system->sync()));
    QVERIFY(m_system->serverEntries().isEmpty()); // Adoption requires an explicit command.
    QVERIFY(run("status").output.contains("3 local entries are not in this account"));
    QCOMPARE(run("adopt", {QStringLiteral("--json")}).json().value(QLatin1String("adopted")).toInt(), 3);
    QVERIFY(succeeded(m_system->sync()));
    QCOMPARE(sorted(m_system->serverEntries().keys()), sorted(ids));
    QVERIFY(succeeded(run("sign-out")));
    QVERIFY(run("list").output.isEmpty());
}

void TestAccountLifecycle::doesNotCountTrackersAsEntries()
{
    const QStringList addTracker{QStringLiteral("add"), QStringLiteral("Weight")};
    const auto status = [this] { return run("status", {QStringLiteral("--json")}).json(); };
    QVERIFY(succeeded(run("tracker", addTracker)));
    QVERIFY(succeeded(run("sign-out")));
    QVERIFY(run("status").output.contains("0 entries of ana"));
    const QJsonObject signedOut = status();
    QCOMPARE(signedOut[QLatin1String("signedOutAccounts")][0][QLatin1String("entries")].toInt(-1), 0);

    QVERIFY(succeeded(run("tracker", addTracker)));
    const ProcessResult signInResult = m_system->signIn(ana, anaPassword);
    QVERIFY2(signInResult.output.contains("Local trackers or settings are not in this account"),
             signInResult.description());
    QCOMPARE(status().value(QLatin1String("localEntries")).toInt(-1), 0);
}

void TestAccountLifecycle::usesSingularForms()
{
    addEntries(1);
    const ProcessResult signOut = run("sign-out");
    QVERIFY2(signOut.output.contains("Kept 1 unsynced change on"), signOut.description());
    const ProcessResult status = run("status");
    QVERIFY2(status.output.contains("1 entry of ana") && status.output.contains("(signed out)"),
             status.description());
    addEntries(1);
    const ProcessResult signInResult = m_system->signIn(ana, anaPassword);
    QVERIFY2(signInResult.output.contains("1 local entry is not in this account"),
             signInResult.description());
    const ProcessResult adoptResult = run("adopt");
    QVERIFY2(adoptResult.output.contains("Moved 1 entry into"), adoptResult.description());
}

/// After the server removes the account, the user can still add entries and export them.
void TestAccountLifecycle::keepsEntriesOfRemovedAccount()
{
    const auto app = m_system->client.startApp();
    const QString syncedEntryId = m_system->addEntry(QStringLiteral("1"));
    QTRY_VERIFY_WITH_TIMEOUT(m_system->serverEntries().contains(syncedEntryId), timeoutMs);
    QCOMPARE(m_system->server.run({QStringLiteral("account"), QStringLiteral("remove"),
                                   QStringLiteral("--username"), ana, QStringLiteral("--yes")}),
             0);
    const QString unsentEntryId = m_system->addEntry(QStringLiteral("2"));
    const ProcessResult sync = m_system->sync();
    QVERIFY2(sync.exitCode == 5 && sync.errorOutput.contains("sign in again"), sync.description());
    QCOMPARE(m_system->signIn(ana, anaPassword).exitCode, 5);
    QCOMPARE(m_system->syncState(syncedEntryId), QStringLiteral("synced"));
    QCOMPARE(m_system->syncState(unsentEntryId), QStringLiteral("waiting"));
    QCOMPARE(m_system->syncState(m_system->addEntry(QStringLiteral("3"))), QStringLiteral("waiting"));
    app->terminate();
    QVERIFY(app->waitForFinished(timeoutMs));

    const QString path = m_system->path(QStringLiteral("left.csv"));
    QVERIFY(succeeded(run("sign-out", {QStringLiteral("--export"), path})));
    QVERIFY(fileContents(path).contains(unsentEntryId.toLatin1()));
}

/// The account is removed while it is signed out, and a new account reuses its user name.
void TestAccountLifecycle::exportsEntriesOfReplacedAccount()
{
    const QStringList syncedEntryIds = addEntries(2);
    QVERIFY(succeeded(m_system->sync()));
    const QStringList unsyncedEntryIds = addEntries(3);
    QVERIFY(succeeded(run("sign-out")));
    const auto unsyncedAccounts = [this] {
        return run("status", {QStringLiteral("--json")}).json().value(QLatin1String("kept")).toArray();
    };
    const QString former = stringField(unsyncedAccounts().first(), "accountId");
    QVERIFY(run("status").output.contains("export entries.csv --username ana\n"));
    QCOMPARE(m_system->server.run({QStringLiteral("account"), QStringLiteral("remove"),
                                   QStringLiteral("--username"), ana, QStringLiteral("--yes")}),
             0);
    QVERIFY(m_system->server.addAccount(ana, QString::fromLatin1(anaPassword)));
    QVERIFY(succeeded(m_system->signIn(ana, anaPassword)));
    QVERIFY(run("list").output.isEmpty());
    const ProcessResult status = run("status");
    QVERIFY2(status.output.contains("no longer exists") &&
                 status.output.contains("--account-id " + former.toLatin1()),
             status.description());

    const ProcessResult ambiguous =
        run("sign-out", {QStringLiteral("--username"), ana, QStringLiteral("--discard")});
    QVERIFY2(ambiguous.exitCode == 2 && ambiguous.errorOutput.contains(former.toLatin1() + " (signed out)"),
             ambiguous.description());
    const QStringList selectFormer = {QStringLiteral("--account-id"), former};
    const QString fullExport = m_system->path(QStringLiteral("all.csv"));
    QVERIFY(succeeded(run("export", QStringList(fullExport) + selectFormer)));
    const QString unsyncedExport = m_system->path(QStringLiteral("left.json"));
    QVERIFY(
        succeeded(run("sign-out", QStringList{QStringLiteral("--export"), unsyncedExport} + selectFormer)));
    for (const QString &id : unsyncedEntryIds)
        QVERIFY(fileContents(unsyncedExport).contains(id.toLatin1()));
    QVERIFY(unsyncedAccounts().isEmpty());

    // The second import skips three known entries.
    for (const auto &[path, count] : {std::pair(unsyncedExport, 3), {fullExport, 2}}) {
        const ProcessResult importResult = run("import", {path, QStringLiteral("--json")});
        QVERIFY2(importResult.json().value(QLatin1String("added")).toInt() == count,
                 importResult.description());
    }
    QVERIFY(succeeded(m_system->sync())); // The new account is still signed in.
    const QStringList serverIds = m_system->serverEntries().keys();
    QCOMPARE(serverIds.size(), 5);
    for (const QString &id : syncedEntryIds + unsyncedEntryIds)
        QVERIFY(serverIds.contains(id));
}

void TestAccountLifecycle::exportsUnsyncedEntriesWithoutServer()
{
    const QStringList unsyncedEntryIds = addEntries(2);
    QVERIFY(succeeded(run("sign-out")));
    m_system->server.kill();
    const QStringList selectAna = {QStringLiteral("--username"), ana};
    const ProcessResult rejectedSignOut = run("sign-out", selectAna);
    QVERIFY2(rejectedSignOut.exitCode == 2 && rejectedSignOut.errorOutput.contains("already signed out"),
             rejectedSignOut.description());
    QCOMPARE(run("sign-out", {QStringLiteral("--username"), bob, QStringLiteral("--discard")}).exitCode, 2);
    const QString unsyncedExport = m_system->path(QStringLiteral("left.csv"));
    QVERIFY(succeeded(run("sign-out", selectAna + QStringList{QStringLiteral("--export"), unsyncedExport})));
    for (const QString &id : unsyncedEntryIds)
        QVERIFY(fileContents(unsyncedExport).contains(id.toLatin1()));
    QVERIFY(!run("status").output.contains("ana"));
}

void TestAccountLifecycle::discardRequiresConfirmation()
{
    addEntries(2);
    const auto discard = [this](const QByteArray &input) {
        return m_system->client.runCli({QStringLiteral("sign-out"), QStringLiteral("--discard")}, input);
    };
    for (const QByteArray &input : {QByteArray(), QByteArray("yes\n")}) {
        const ProcessResult rejectedDiscard = discard(input);
        QVERIFY2(rejectedDiscard.exitCode == 2 &&
                     rejectedDiscard.errorOutput.contains("2 pending, 0 rejected, 0 in conflict"),
                 rejectedDiscard.description());
    }
    const ProcessResult status = run("status");
    QVERIFY2(status.output.contains("account: ana"), status.description());
    const ProcessResult signOut = discard(ana.toUtf8() + '\n');
    QVERIFY2(signOut.exitCode == 0 && signOut.output.contains("0 unsynced"), signOut.description());
}

void TestAccountLifecycle::resolvesConflicts()
{
    const QStringList ids = addEntries(3);
    QVERIFY(succeeded(m_system->sync()));
    const Installation copy(m_system->path(QStringLiteral("copy")));
    copyFolder(m_system->client.dataFolder(), copy.dataFolder());
    QVERIFY(succeeded(signIn(copy, m_system->server, ana, anaPassword)));
    for (const QString &id : ids) {
        const QStringList edit = {QStringLiteral("edit"), id};
        QVERIFY(succeeded(copy.runCli(edit + QStringList(QStringLiteral("71")))));
        QVERIFY(succeeded(m_system->client.runCli(edit + QStringList(QStringLiteral("72")))));
    }
    QVERIFY(succeeded(copy.runCli({QStringLiteral("sync")})));
    const auto keep = [&](int index, const char *side) {
        return run("resolve", {ids[index], QStringLiteral("--keep"), QString::fromLatin1(side)}).exitCode;
    };
    QCOMPARE(keep(0, "mine"), 1); // There is no conflict yet.
    QCOMPARE(m_system->sync().exitCode, 4);
    QCOMPARE(keep(0, "ours"), 2);
    QCOMPARE(keep(0, "mine") + keep(1, "theirs") + keep(2, "both"), 0);
    QVERIFY(succeeded(m_system->sync()));
    const auto serverEntries = m_system->serverEntries();
    QCOMPARE(serverEntries.size(), 4);
    QCOMPARE(serverEntries.value(ids[0]).thousandths, 72'000);
    QCOMPARE(serverEntries.value(ids[1]).thousandths, 71'000);
    QCOMPARE(serverEntries.value(ids[2]).thousandths, 71'000);
}

DAYBOOK_TEST(TestAccountLifecycle)

} // namespace daybook::tst_accountlifecycle

#include "tst_accountlifecycle.moc"
