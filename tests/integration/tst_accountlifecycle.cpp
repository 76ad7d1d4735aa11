#include "tests/integration/systemfixture.h"
#include "tests/support/files.h"
#include "tests/support/testing.h"

#include <QDir>
#include <QDirIterator>

namespace daybook::tst_accountlifecycle {

/// People who come and go: nothing of theirs is lost, and nothing reaches anybody else.
class TestAccounts : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void r16_unsentWorkIsSafeAtSignOut();
    void r16_theSameNameOnAnotherServerIsSomebodyElse();
    void r19_noSecretsAnywhere();
    void r21_aCopiedFolder();
    void aCopiedFolderChangedOnBothSides();
    void aRestoredOlderFolderCatchesUp();
    void signingOutSyncsFirstWhereAsked();
    void signingOutExportsAndRemoves_data();
    void signingOutExportsAndRemoves();
    void whatCannotBeWrittenIsNotRemoved();
    void anExportReplacesNoOtherOne();
    void aServerThatHangsHoldsNobody();
    void aSignOutThatWasKilledIsFinished();
    void whoeverIsReplacedIsSignedOut();
    void earlierEntriesMoveIntoTheAccount();
    void oneIsNotSeveral();
    void aRemovedAccountLosesNothingHere();
    void whatARemovedAccountLeftCanBeReached();
    void aServerThatIsGoneKeepsNothingBack();
    void nothingIsDiscardedUnconfirmed();
    void conflictsAreDecided();

private:
    ProgramEnd run(const char *command, const QStringList &options = {}) const
    {
        return m->here.cli(QStringList{QString::fromLatin1(command)} + options);
    }
    QStringList add(int count) const
    {
        QStringList ids;
        for (int i = 1; i <= count; ++i)
            ids += m->addedId(QString::number(i));
        return ids;
    }

    std::unique_ptr<SignedIn> m;
};

namespace {

constexpr int patience = 30'000;
const QString ana = QStringLiteral("ana");
const QString bob = QStringLiteral("bob");
constexpr const char *anasPassword = "a long password";
constexpr const char *bobsPassword = "correct horse battery";

bool succeeded(const ProgramEnd &end)
{
    if (end.exitCode != 0)
        qWarning() << end.description();
    return end.exitCode == 0;
}

ProgramEnd signIn(const Installation &there, const ServerProcess &server, const QString &username,
                  const char *password)
{
    return there.cli({QStringLiteral("sign-in"), QStringLiteral("--server"), server.url().toString(),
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

void TestAccounts::init()
{
    m = std::make_unique<SignedIn>();
    QVERIFY(m->ready());
    QVERIFY(m->server.addAccount(bob, QString::fromLatin1(bobsPassword)));
}

void TestAccounts::cleanup()
{
    QVERIFY(succeeded(run("verify")));
    m.reset();
}

void TestAccounts::r16_unsentWorkIsSafeAtSignOut()
{
    m->server.kill();
    const QStringList ids = add(3);
    const ProgramEnd out = run("sign-out");
    QVERIFY2(out.exitCode == 0 && out.output.contains("3 unsynced changes stay here"), out.description());
    QVERIFY(m->server.start());

    QVERIFY(succeeded(m->signIn(bob, bobsPassword)));
    QVERIFY(
        run("list", {QStringLiteral("--json")}).json().value(QLatin1String("entries")).toArray().isEmpty());
    const QString ofBob = m->addedId(QStringLiteral("4"));
    QVERIFY(succeeded(m->sync()));
    QCOMPARE(m->serverEntries(bob).keys(), QStringList{ofBob});
    QVERIFY(m->serverEntries().isEmpty());

    QVERIFY(succeeded(run("sign-out")));
    const ProgramEnd status = run("status");
    QVERIFY2(status.output.contains("3 entries of ana"), status.description());
    QVERIFY(succeeded(m->signIn(QStringLiteral("ANA"), anasPassword))); // a name has no case
    QVERIFY(succeeded(m->sync()));
    QCOMPARE(sorted(m->serverEntries().keys()), sorted(ids));
    QCOMPARE(m->serverEntries(bob).keys(), QStringList{ofBob});
}

void TestAccounts::r16_theSameNameOnAnotherServerIsSomebodyElse()
{
    const QStringList ids = add(2);
    ServerProcess elsewhere(m->path(QStringLiteral("elsewhere.sqlite")));
    QVERIFY(elsewhere.addAccount(ana, QString::fromLatin1(anasPassword)) && elsewhere.start());
    QVERIFY(succeeded(run("sign-out")));
    QVERIFY(succeeded(signIn(m->here, elsewhere, ana, anasPassword)));
    const ProgramEnd synced = m->sync({QStringLiteral("--json")});
    QVERIFY(succeeded(synced));
    QVERIFY(
        run("list", {QStringLiteral("--json")}).json().value(QLatin1String("entries")).toArray().isEmpty());
    QCOMPARE(run("status", {QStringLiteral("--json")}).json().value(QLatin1String("kept")).toArray().size(),
             1);
    QVERIFY(m->serverEntries().isEmpty());
    QVERIFY(succeeded(m->signIn(ana, anasPassword)));
    QVERIFY(succeeded(m->sync()));
    QCOMPARE(sorted(m->serverEntries().keys()), sorted(ids));
}

/// At the highest log level, in all that the programs say, store and are called with.
void TestAccounts::r19_noSecretsAnywhere()
{
    const QString rules = QStringLiteral("QT_LOGGING_RULES");
    m->here.setEnvironment(rules, QStringLiteral("daybook.*=true"));
    m->server.terminate();
    m->server.setVariable(rules, QStringLiteral("daybook.*=true"));
    m->server.setErrorFile(m->path(QStringLiteral("server.log")));
    QVERIFY(m->server.start());

    QByteArray said;
    const auto listen = [&said](const ProgramEnd &end) { said += end.output + end.errors; };
    listen(m->signIn(ana, "not the right password"));
    listen(m->signIn(ana, anasPassword));
    said +=
        m->add(QStringLiteral("1"), {QStringLiteral("--note"), QStringLiteral("unspeakable-note")}).errors;
    for (const char *fault : {"lose-reply", "status=401,times=1", "status=500,times=1", "html,times=1"})
        listen(m->sync({QStringLiteral("--json"), QStringLiteral("--fault"), QString::fromLatin1(fault)}));
    const auto app = m->here.startApp();
    const QString late = m->addedId(QStringLiteral("2"));
    QTRY_VERIFY_WITH_TIMEOUT(m->serverEntries().contains(late), patience);
    for (const char *name : {"cmdline", "environ"})
        said += contents(QStringLiteral("/proc/%1/%2").arg(app->processId()).arg(QLatin1String(name)));
    app->terminate();
    QVERIFY(app->waitForFinished(patience));
    said += app->readAllStandardError() + app->readAllStandardOutput();
    for (const char *command : {"metrics", "report", "status", "verify"})
        listen(run(command));
    m->server.terminate();
    said += contents(m->path(QStringLiteral("server.log")));
    QVERIFY2(said.contains("\"daybook.server\"") && said.contains("daybook.sync:"), said); // the logs were on

    QByteArray stored; // notes belong into the store, what opens the account does not
    for (const char *suffix : {"", "-wal"})
        stored += contents(m->here.dataFolder() + QStringLiteral("/daybook.sqlite") + QLatin1String(suffix));
    QVERIFY(stored.contains("unspeakable-note"));
    QVERIFY(!said.contains("unspeakable-note"));
    QByteArrayList secrets = {anasPassword, "not the right password"};
    const QJsonObject session = m->here.keptSession();
    for (const char *token : {"accessToken", "refreshToken"})
        secrets += field(session, token).toLatin1();
    for (const QByteArray &secret : std::as_const(secrets)) {
        QVERIFY(secret.size() > 10);
        QVERIFY(!said.contains(secret));
        QVERIFY(!stored.contains(secret));
    }
    constexpr auto others = QFile::ReadGroup | QFile::WriteGroup | QFile::ReadOther | QFile::WriteOther;
    for (const QString &folder : {m->here.dataFolder(), m->path(QStringLiteral("client/home/config"))}) {
        for (QDirIterator files(folder, QDir::Files, QDirIterator::Subdirectories); files.hasNext();) {
            const QString path = files.next();
            const bool isInPrivateFolder = !(QFileInfo(QFileInfo(path).path()).permissions() & others);
            QVERIFY2(isInPrivateFolder || !(QFile::permissions(path) & others), qPrintable(path));
        }
    }
}

void TestAccounts::r21_aCopiedFolder()
{
    QStringList ids = add(3);
    const Installation copy(m->path(QStringLiteral("copy")));
    copyFolder(m->here.dataFolder(), copy.dataFolder());
    ids += add(5);
    for (int i = 1; i <= 5; ++i)
        ids += field(copy.cli({QStringLiteral("add"), QString::number(i), QStringLiteral("--json")}).json(),
                     "clientEntryId");
    const QStringList sync = {QStringLiteral("sync")};
    QCOMPARE(copy.cli(sync).exitCode, 5); // a session is not copied with its folder
    QVERIFY(succeeded(signIn(copy, m->server, ana, anasPassword)));
    const auto here = m->here.startCli(sync);
    const auto there = copy.startCli(sync);
    for (const auto &program : {here.get(), there.get()})
        QVERIFY(program->waitForFinished(patience) && program->exitCode() == 0);
    const auto entries = m->serverEntries();
    QCOMPARE(entries.size(), 13);
    QCOMPARE(sorted(entries.keys()), sorted(ids));
    for (const SignedIn::ServerEntry &entry : entries)
        QCOMPARE(entry.version, 1);
    for (const Installation *computer : {&std::as_const(m->here), &copy}) {
        QVERIFY(succeeded(computer->cli(sync)));
        const ProgramEnd listed = computer->cli({QStringLiteral("list"), QStringLiteral("--json")});
        QCOMPARE(listed.json().value(QLatin1String("entries")).toArray().size(), 13);
    }
    QVERIFY(succeeded(copy.cli({QStringLiteral("verify")})));
}

/// Nobody's change is lost: one is on the server, the other one waits for a decision.
void TestAccounts::aCopiedFolderChangedOnBothSides()
{
    const QString id = m->addedId(QStringLiteral("70"));
    const Installation copy(m->path(QStringLiteral("copy")));
    copyFolder(m->here.dataFolder(), copy.dataFolder());
    QVERIFY(succeeded(signIn(copy, m->server, ana, anasPassword)));
    const auto edit = [&id](const char *value) {
        return QStringList{QStringLiteral("edit"), id, QStringLiteral("--value"), QString::fromLatin1(value)};
    };
    QVERIFY(succeeded(m->here.cli(edit("71"))));
    QVERIFY(succeeded(copy.cli(edit("72"))));
    QVERIFY(succeeded(m->sync()));
    QCOMPARE(copy.cli({QStringLiteral("sync")}).exitCode, 4);
    QCOMPARE(m->serverEntries().value(id).thousandths, 71'000);
    QVERIFY(succeeded(copy.cli({QStringLiteral("resend"), id})));
    QVERIFY(succeeded(copy.cli({QStringLiteral("sync")})));
    const QHash<QString, SignedIn::ServerEntry> expected = {{id, {72'000, 2, false}}};
    QCOMPARE(m->serverEntries(), expected);
    QVERIFY(succeeded(copy.cli({QStringLiteral("verify")})));
}

/// Of the evening before, with a change that was not sent then and is on the server by now.
void TestAccounts::aRestoredOlderFolderCatchesUp()
{
    const QStringList ids = add(3);
    QVERIFY(succeeded(m->sync()));
    const QString waited = m->addedId(QStringLiteral("4"));
    const QString backup = m->path(QStringLiteral("backup"));
    copyFolder(m->here.dataFolder(), backup);
    QVERIFY(succeeded(run("edit", {ids[0], QStringLiteral("--value"), QStringLiteral("71")})));
    QVERIFY(succeeded(run("delete", {ids[1]})));
    const QString later = m->addedId(QStringLiteral("5"));
    QVERIFY(succeeded(m->sync()));
    const auto onServer = m->serverEntries();

    QVERIFY(QDir(m->here.dataFolder()).removeRecursively());
    copyFolder(backup, m->here.dataFolder());
    QVERIFY(succeeded(m->sync()));
    QCOMPARE(m->serverEntries(), onServer);
    QHash<QString, double> shown;
    const QJsonArray listed =
        run("list", {QStringLiteral("--json")}).json().value(QLatin1String("entries")).toArray();
    for (const auto &entry : listed)
        shown.insert(field(entry, "clientEntryId"),
                     entry.toObject().value(QLatin1String("value")).toDouble());
    const QHash<QString, double> expected = {{ids[0], 71}, {ids[2], 3}, {waited, 4}, {later, 5}};
    QCOMPARE(shown, expected);
}

void TestAccounts::signingOutSyncsFirstWhereAsked()
{
    const QStringList ids = add(2);
    const QStringList syncFirst = {QStringLiteral("--sync-first"), QStringLiteral("--json")};
    m->server.kill();
    const ProgramEnd failed = run("sign-out", syncFirst);
    QCOMPARE(failed.exitCode, 3);
    QVERIFY2(failed.errors.contains("ana stays signed in"), failed.description());
    QVERIFY(m->server.start());
    const ProgramEnd done = run("sign-out", syncFirst);
    QVERIFY(succeeded(done));
    QCOMPARE(done.json().value(QLatin1String("unsynced")).toInt(-1), 0);
    QCOMPARE(m->serverEntries().size(), ids.size());
    QCOMPARE(m->sync().exitCode, 5);
}

void TestAccounts::signingOutExportsAndRemoves_data()
{
    QTest::addColumn<QString>("name");
    QTest::newRow("csv") << QStringLiteral("left.csv");
    QTest::newRow("json") << QStringLiteral("left.json");
    QTest::newRow("discarded") << QString();
}

void TestAccounts::signingOutExportsAndRemoves()
{
    QFETCH(QString, name);
    const QString synced = m->addedId(QStringLiteral("1"));
    QVERIFY(succeeded(m->sync()));
    QVERIFY(succeeded(run("delete", {synced})));
    const QString added =
        m->add(QStringLiteral("72.4"), {QStringLiteral("--note"), QStringLiteral("so \"long\",\nand thanks")})
            .json()
            .value(QLatin1String("clientEntryId"))
            .toString();
    const QString path = m->path(name);
    const ProgramEnd out = name.isEmpty()
                               ? run("sign-out", {QStringLiteral("--discard"), QStringLiteral("--yes")})
                               : run("sign-out", {QStringLiteral("--export"), path});
    QVERIFY(succeeded(out));
    QVERIFY2(out.output.contains("0 unsynced"), out.description());
    for (const char *suffix : {"", "-wal"}) // others use the computer, too
        QVERIFY(!contents(m->here.dataFolder() + QStringLiteral("/daybook.sqlite") + QLatin1String(suffix))
                     .contains("and thanks"));
    if (!name.isEmpty()) {
        const QByteArray text = contents(path);
        QVERIFY2(text.contains(added.toLatin1()) && text.contains("72.4") && text.contains("deleted") &&
                     text.contains(synced.toLatin1()),
                 text);
        const QByteArray note =
            name.endsWith(QLatin1String("csv")) ? "\"so \"\"long\"\",\nand thanks\"" : R"(so \"long\",\nand)";
        QVERIFY2(text.contains(note), text);
        QCOMPARE(QFile::permissions(path) & (QFile::ReadGroup | QFile::ReadOther), QFile::Permissions());
    }
    QVERIFY(succeeded(m->signIn(ana, anasPassword)));
    QVERIFY(succeeded(m->sync()));
    const QHash<QString, SignedIn::ServerEntry> expected = {{synced, {1000, 1, false}}};
    QCOMPARE(m->serverEntries(), expected);
    QCOMPARE(m->stateOf(synced), QStringLiteral("synced"));
}

void TestAccounts::whatCannotBeWrittenIsNotRemoved()
{
    const QString id = m->addedId(QStringLiteral("1"));
    const ProgramEnd out =
        run("sign-out", {QStringLiteral("--export"), m->path(QStringLiteral("no such folder/left.csv"))});
    QVERIFY2(out.exitCode != 0 && out.errors.contains("cannot be written"), out.description());
    QVERIFY(succeeded(m->sync())); // still signed in
    QCOMPARE(m->serverEntries().keys(), QStringList{id});
}

/// The first file is all that is left of the first entry.
void TestAccounts::anExportReplacesNoOtherOne()
{
    const QStringList toFile = {QStringLiteral("--export"), m->path(QStringLiteral("left.csv"))};
    const QString first = m->addedId(QStringLiteral("1"));
    QVERIFY(succeeded(run("sign-out", toFile)));
    const QByteArray exported = contents(toFile.last());
    QVERIFY2(exported.contains(first.toLatin1()), exported);

    QVERIFY(succeeded(m->signIn(ana, anasPassword)));
    const QString second = m->addedId(QStringLiteral("2"));
    const ProgramEnd out = run("sign-out", toFile);
    QVERIFY2(out.exitCode == 2 && out.errors.contains("left.csv already"), out.description());
    QCOMPARE(contents(toFile.last()), exported);
    QVERIFY(succeeded(m->sync())); // still signed in
    QCOMPARE(m->serverEntries().keys(), QStringList{second});
}

/// The window's program lets go at once, and the command line does not wait long for an answer.
void TestAccounts::aServerThatHangsHoldsNobody()
{
    const auto app = m->here.startApp();
    const QString first = m->addedId(QStringLiteral("1"));
    QTRY_VERIFY_WITH_TIMEOUT(m->serverEntries().contains(first), patience);
    m->server.suspend();
    const QString stuck = m->addedId(QStringLiteral("2"));
    QTRY_COMPARE_WITH_TIMEOUT(m->stateOf(stuck), QStringLiteral("sending"), patience);
    const auto signOut = m->here.startCli({QStringLiteral("sign-out")});
    QVERIFY(signOut->waitForFinished(beforeExpiryTimeoutMs));
    const QByteArray output = signOut->readAllStandardOutput();
    QVERIFY2(output.contains("1 unsynced"), output);
    QVERIFY(m->here.keptSession().isEmpty());
    m->server.resume();
    QVERIFY(succeeded(m->signIn(ana, anasPassword)));
    QTRY_COMPARE_WITH_TIMEOUT(m->stateOf(stuck), QStringLiteral("synced"), patience);
    QCOMPARE(m->serverEntries().size(), 2);
    app->terminate();
    QVERIFY(app->waitForFinished(patience));
}

/// What opens the account does not stay behind.
void TestAccounts::aSignOutThatWasKilledIsFinished()
{
    const QString crashAt = QStringLiteral("DAYBOOK_CRASH_AT");
    m->here.setEnvironment(crashAt, QStringLiteral("account-left"));
    QCOMPARE(run("sign-out").exitCode, 42);
    m->here.unsetEnvironment(crashAt);
    QVERIFY(!m->here.keptSession().isEmpty());
    const auto app = m->here.startApp();
    QTRY_VERIFY_WITH_TIMEOUT(m->here.keptSession().isEmpty(), patience);
    app->terminate();
    QVERIFY(app->waitForFinished(patience));
}

void TestAccounts::whoeverIsReplacedIsSignedOut()
{
    m->addedId(QStringLiteral("1"));
    const QJsonObject anasSession = m->here.keptSession();
    QVERIFY(succeeded(m->signIn(bob, bobsPassword)));
    QVERIFY(m->here.keptSession() != anasSession); // the only one that is kept
    QCOMPARE(QDir(m->path(QStringLiteral("client/home/config/daybook/sessions")))
                 .entryList({QStringLiteral("*.json")})
                 .size(),
             1);
    QVERIFY(succeeded(m->sync()));
    QVERIFY(m->serverEntries().isEmpty() && m->serverEntries(bob).isEmpty());
}

void TestAccounts::earlierEntriesMoveIntoTheAccount()
{
    QVERIFY(succeeded(run("sign-out")));
    const QStringList ids = add(3);
    QVERIFY(run("adopt").exitCode != 0); // by whom?
    QVERIFY(succeeded(m->signIn(ana, anasPassword)));
    QVERIFY(succeeded(m->sync()));
    QVERIFY(m->serverEntries().isEmpty()); // not unasked
    QVERIFY(run("status").output.contains("3 entries here belong to no account"));
    QCOMPARE(run("adopt", {QStringLiteral("--json")}).json().value(QLatin1String("adopted")).toInt(), 3);
    QVERIFY(succeeded(m->sync()));
    QCOMPARE(sorted(m->serverEntries().keys()), sorted(ids));
    QVERIFY(succeeded(run("sign-out")));
    QVERIFY(run("list").output.isEmpty());
}

void TestAccounts::oneIsNotSeveral()
{
    add(1);
    const ProgramEnd out = run("sign-out");
    QVERIFY2(out.output.contains("1 unsynced change stays here"), out.description());
    const ProgramEnd status = run("status");
    QVERIFY2(status.output.contains("1 entry of ana") && status.output.contains(" waits here"),
             status.description());
    add(1);
    const ProgramEnd in = m->signIn(ana, anasPassword);
    QVERIFY2(in.output.contains("1 entry here belongs to no account"), in.description());
    const ProgramEnd adopted = run("adopt");
    QVERIFY2(adopted.output.contains("1 entry moved"), adopted.description());
}

/// People record on with the window open, and take along what the server has no account for any more.
void TestAccounts::aRemovedAccountLosesNothingHere()
{
    const auto app = m->here.startApp();
    const QString synced = m->addedId(QStringLiteral("1"));
    QTRY_VERIFY_WITH_TIMEOUT(m->serverEntries().contains(synced), patience);
    QCOMPARE(m->server.run({QStringLiteral("account"), QStringLiteral("remove"), QStringLiteral("--username"),
                            ana, QStringLiteral("--yes")}),
             0);
    const QString unsent = m->addedId(QStringLiteral("2"));
    const ProgramEnd sync = m->sync();
    QVERIFY2(sync.exitCode == 5 && sync.errors.contains("sign in again"), sync.description());
    QCOMPARE(m->signIn(ana, anasPassword).exitCode, 5);
    QCOMPARE(m->stateOf(synced), QStringLiteral("synced"));
    QCOMPARE(m->stateOf(unsent), QStringLiteral("waiting"));
    QCOMPARE(m->stateOf(m->addedId(QStringLiteral("3"))), QStringLiteral("waiting"));
    app->terminate();
    QVERIFY(app->waitForFinished(patience));

    const QString path = m->path(QStringLiteral("left.csv"));
    QVERIFY(succeeded(run("sign-out", {QStringLiteral("--export"), path})));
    QVERIFY(contents(path).contains(unsent.toLatin1()));
}

/// Signed out when the account was removed, and somebody has its name by now.
void TestAccounts::whatARemovedAccountLeftCanBeReached()
{
    const QStringList synced = add(2);
    QVERIFY(succeeded(m->sync()));
    const QStringList unsynced = add(3);
    QVERIFY(succeeded(run("sign-out")));
    const auto kept = [this] {
        return run("status", {QStringLiteral("--json")}).json().value(QLatin1String("kept")).toArray();
    };
    const QString former = field(kept().first(), "accountId");
    QVERIFY(run("status").output.contains("export entries.csv --username ana\n"));
    QCOMPARE(m->server.run({QStringLiteral("account"), QStringLiteral("remove"), QStringLiteral("--username"),
                            ana, QStringLiteral("--yes")}),
             0);
    QVERIFY(m->server.addAccount(ana, QString::fromLatin1(anasPassword)));
    QVERIFY(succeeded(m->signIn(ana, anasPassword)));
    QVERIFY(run("list").output.isEmpty());
    const ProgramEnd status = run("status");
    QVERIFY2(status.output.contains("is no more") &&
                 status.output.contains("--account-id " + former.toLatin1()),
             status.description());

    const ProgramEnd ambiguous =
        run("sign-out", {QStringLiteral("--username"), ana, QStringLiteral("--discard")});
    QVERIFY2(ambiguous.exitCode == 2 && ambiguous.errors.contains(former.toLatin1() + " (signed out)"),
             ambiguous.description());
    const QStringList ofFormer = {QStringLiteral("--account-id"), former};
    const QString all = m->path(QStringLiteral("all.csv"));
    QVERIFY(succeeded(run("export", QStringList(all) + ofFormer)));
    const QString left = m->path(QStringLiteral("left.json"));
    QVERIFY(succeeded(run("sign-out", QStringList{QStringLiteral("--export"), left} + ofFormer)));
    for (const QString &id : unsynced)
        QVERIFY(contents(left).contains(id.toLatin1()));
    QVERIFY(kept().isEmpty());

    for (const auto &[path, count] : {std::pair(left, 3), {all, 2}}) { // three of these are known by then
        const ProgramEnd added = run("import", {path, QStringLiteral("--json")});
        QVERIFY2(added.json().value(QLatin1String("added")).toInt() == count, added.description());
    }
    QVERIFY(succeeded(m->sync())); // whoever was signed in still is
    const QStringList there = m->serverEntries().keys();
    QCOMPARE(there.size(), 5);
    for (const QString &id : synced + unsynced) // Only the JSON export has ids.
        QCOMPARE(there.contains(id), unsynced.contains(id));
}

void TestAccounts::aServerThatIsGoneKeepsNothingBack()
{
    const QStringList unsynced = add(2);
    QVERIFY(succeeded(run("sign-out")));
    m->server.kill();
    const QStringList ofAna = {QStringLiteral("--username"), ana};
    const ProgramEnd refused = run("sign-out", ofAna);
    QVERIFY2(refused.exitCode == 2 && refused.errors.contains("signed out already"), refused.description());
    QCOMPARE(run("sign-out", {QStringLiteral("--username"), bob, QStringLiteral("--discard")}).exitCode, 2);
    const QString left = m->path(QStringLiteral("left.csv"));
    QVERIFY(succeeded(run("sign-out", ofAna + QStringList{QStringLiteral("--export"), left})));
    for (const QString &id : unsynced)
        QVERIFY(contents(left).contains(id.toLatin1()));
    QVERIFY(!run("status").output.contains("ana"));
}

void TestAccounts::nothingIsDiscardedUnconfirmed()
{
    add(2);
    const auto discard = [this](const QByteArray &typed) {
        return m->here.cli({QStringLiteral("sign-out"), QStringLiteral("--discard")}, typed);
    };
    for (const QByteArray &typed : {QByteArray(), QByteArray("yes\n")}) {
        const ProgramEnd refused = discard(typed);
        QVERIFY2(refused.exitCode == 2 && refused.errors.contains("2 waiting, 0 refused, 0 in conflict"),
                 refused.description());
    }
    const ProgramEnd status = run("status");
    QVERIFY2(status.output.contains("account: ana"), status.description());
    const ProgramEnd out = discard(ana.toUtf8() + '\n');
    QVERIFY2(out.exitCode == 0 && out.output.contains("0 unsynced"), out.description());
}

void TestAccounts::conflictsAreDecided()
{
    const QStringList ids = add(3);
    QVERIFY(succeeded(m->sync()));
    const Installation copy(m->path(QStringLiteral("copy")));
    copyFolder(m->here.dataFolder(), copy.dataFolder());
    QVERIFY(succeeded(signIn(copy, m->server, ana, anasPassword)));
    for (const QString &id : ids) {
        const QStringList edit = {QStringLiteral("edit"), id, QStringLiteral("--value")};
        QVERIFY(succeeded(copy.cli(edit + QStringList(QStringLiteral("71")))));
        QVERIFY(succeeded(m->here.cli(edit + QStringList(QStringLiteral("72")))));
    }
    QVERIFY(succeeded(copy.cli({QStringLiteral("sync")})));
    const auto keep = [&](int index, const char *which) {
        return run("resolve", {ids[index], QStringLiteral("--keep"), QString::fromLatin1(which)}).exitCode;
    };
    QCOMPARE(keep(0, "mine"), 1); // it is not in conflict yet
    QCOMPARE(m->sync().exitCode, 4);
    QCOMPARE(keep(0, "ours"), 2);
    QCOMPARE(keep(0, "mine") + keep(1, "theirs") + keep(2, "both"), 0);
    QVERIFY(succeeded(m->sync()));
    const auto there = m->serverEntries();
    QCOMPARE(there.size(), 4);
    QCOMPARE(there.value(ids[0]).thousandths, 72'000);
    QCOMPARE(there.value(ids[1]).thousandths, 71'000);
    QCOMPARE(there.value(ids[2]).thousandths, 71'000);
}

DAYBOOK_TEST(TestAccounts)

} // namespace daybook::tst_accountlifecycle

#include "tst_accountlifecycle.moc"
