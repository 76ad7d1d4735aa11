#include "app/server/auth/accountservice.h"
#include "app/server/maintenance/integritycheck.h"
#include "sync/internal/protocol/sessionmessages.h"
#include "tests/app/server/twouserservice.h"
#include "tests/support/files.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"

#include <QDir>
#include <QUuid>

namespace daybook::server::tst_erasure {

using namespace Qt::StringLiterals;

/// Tests that the notes of a removed account are in no file of an SQLite database that is in use, and in no
/// copy that the server manages.
class TestErasure : public TwoUserServiceTest
{
    Q_OBJECT

private Q_SLOTS:
    void deletionByUserErasesNotes()
    {
        addNotes();
        addCopies();
        const ServerRequest request =
            jsonRequest("POST", "/v1/accounts/me/deletion", encodeAccountDeletion(u"a long secret"_s));
        QCOMPARE(m_service->send(authenticated(request, m_seed.accounts[Ann])).status, 204);
        WAIT_VERIFY(!filesContain(annNote));
        QVERIFY(m_service->service().purge()); // Waits for the end of the erasure.
        verifyCopiesHaveOnlyBob();
        verifyOnlyBobRemains();
    }

    void removeCommandErasesNotes()
    {
        addNotes();
        addCopies();
        QCOMPARE(run(u"account remove --yes --username ann"_s), 0);
        QCOMPARE(QDir(pathOf("snapshots")).entryList(QDir::AllEntries | QDir::NoDotAndDotDot).size(), 1);
        verifyCopiesHaveOnlyBob();
        verifyOnlyBobRemains();
    }

    void purgeFinishesErasureThatReaderHasBlocked()
    {
        addNotes();
        const auto reader = Database::open(m_service->databasePath()).value();
        QVERIFY(reader->run("BEGIN") && reader->run("SELECT count(*) FROM records"));
        QCOMPARE(run(u"account remove --yes --username ann"_s), 1);
        QVERIFY(reader->run("COMMIT"));
        // The command does not use the clock of the fixture.
        QCOMPARE(run(u"purge --session-idle-timeout 99999d"_s), 0);
        verifyOnlyBobRemains();
    }

    void serverFinishesInterruptedErasure_data()
    {
        QTest::addColumn<bool>("isDatabaseErased");
        QTest::newRow("crash after the request") << false;
        QTest::newRow("crash before the copies") << true;
    }

    void serverFinishesInterruptedErasure()
    {
        QFETCH(const bool, isDatabaseErased);
        addNotes();
        addCopies();
        QVERIFY(m_service->service().accounts().revokeAllCredentials(u"ann"_s));
        if (isDatabaseErased)
            QVERIFY(m_service->service().accounts().removeAccount(u"ann"_s));
        else
            m_service->executeSql(u"UPDATE accounts SET password_hash = '' WHERE username = 'ann'"_s);
        QVERIFY(filesContain(annNote));
        ServerProcess server(m_service->databasePath(), {u"--snapshots"_s, u"0"_s});
        QVERIFY(server.start());
        WAIT_VERIFY(!filesContain(annNote) && !filesContain(m_seed.accounts[Ann].accountId.constData()));
        QCOMPARE(server.terminate(), 0);
        verifyCopiesHaveOnlyBob();
    }

    void namesCopyThatCannotBeErased()
    {
        addNotes();
        addCopies();
        const QString damaged = pathOf("server.sqlite.replaced-20250101-000000");
        QVERIFY(overwriteFile(damaged, "damaged"));
        QVERIFY(m_service->service().removeAccount(u"ann"_s).error().detail.contains(damaged + u'.'));
        QCOMPARE(fileContents(damaged), "damaged");
        QVERIFY(!filesContain(annNote));
        QVERIFY(!m_service->service().purge());
        QVERIFY(QFile::remove(damaged));
        QVERIFY(m_service->service().purge());
    }

    void leavesOtherFilesUnchanged()
    {
        addNotes();
        const QStringList paths{pathOf("server.sqlite.backup"), pathOf("other.sqlite.before-schema-10"),
                                pathOf("server.sqlite.before-schema-8")};
        QVERIFY(copyTo(paths[0]) && copyTo(paths[1]));
        QVERIFY(overwriteFile(paths[2],
                              fileContents(QFINDTESTDATA("../../../compatibility/data/server.sqlite"))));
        const auto contents = [&paths] {
            return QByteArrayList{fileContents(paths[0]), fileContents(paths[1]), fileContents(paths[2])};
        };
        const QByteArrayList before = contents();
        QVERIFY(m_service->service().removeAccount(u"ann"_s));
        QVERIFY(contents() == before);
    }

    void copiesKeepAccountThatWasLostThroughDamage()
    {
        addNotes();
        addCopies();
        m_service->executeSql(u"DELETE FROM accounts WHERE username = 'ann'"_s);
        QVERIFY(m_service->service().purge(PurgeScope::WithOrphanedRows));
        QCOMPARE(m_service->querySql(u"SELECT count(*) FROM records"_s).toInt(), notesPerAccount);
        QCOMPARE(summaryOf(pathOf(copyNames.front())), "2 200");
    }

private:
    static constexpr std::array copyNames = {"snapshots/server-2026-01-12.sqlite",
                                             "server.sqlite.before-schema-11",
                                             "server.sqlite.before-schema-11.earlier-0123456789abcdef",
                                             "server.sqlite.replaced-20260112-080000-2"};
    static constexpr int notesPerAccount = 100;
    static constexpr auto annNote = "confidential-of-ann";
    static constexpr auto bobNote = "confidential-of-bob";

    /// Alternates between the accounts and varies the length, so that their notes share pages.
    void addNotes()
    {
        for (int i = 0; i < 2 * notesPerAccount; ++i) {
            const UserIndex user = i % 2 == 0 ? Ann : Bob;
            const QByteArray id = QUuid::createUuid().toByteArray(QUuid::WithoutBraces);
            Step step = create(id, "1", id).by(user);
            step.body = createJson(id, "1", QByteArray(user == Ann ? annNote : bobNote).repeated(1 + i % 13));
            QCOMPARE(m_service->send(m_service->request(step)).status, 201);
        }
        QVERIFY(filesContain(annNote));
    }

    QString pathOf(const char *name) const
    {
        return QFileInfo(m_service->databasePath()).dir().filePath(QString::fromLatin1(name));
    }

    bool copyTo(const QString &path) const
    {
        QDir().mkpath(QFileInfo(path).path());
        return !Database::open(m_service->databasePath())
                    .value()
                    ->query("VACUUM INTO ?", std::array{SqlValue(path)})
                    ->failure();
    }

    /// Adds a copy of each kind, and the remains of interrupted copies. The replaced database has the notes
    /// in its write-ahead log.
    void addCopies() const
    {
        for (const char *name : std::span(copyNames).first(3))
            QVERIFY(copyTo(pathOf(name)));
        for (const char *name :
             {"snapshots/server-2026-01-13.sqlite.partial-AbCdEf/server.sqlite",
              "server.sqlite.partial-AbCdEf/server.sqlite", "server.sqlite.before-schema-11.partial-AbCdEf",
              "server.sqlite.before-schema-11.partial-AbCdEf-journal"})
            QVERIFY(copyTo(pathOf(name)));
        for (const QLatin1StringView suffix : {""_L1, "-wal"_L1})
            QCOMPARE(QProcess::execute(
                         u"cp"_s, {m_service->databasePath() + suffix, pathOf(copyNames.back()) + suffix}),
                     0);
    }

    /// Returns the numbers of accounts and records.
    static QByteArray summaryOf(const QString &path)
    {
        const auto database = Database::open(path, Database::OpenMode::ReadOnly).value();
        const auto rows =
            database->query("SELECT count(*) || ' ' || (SELECT count(*) FROM records) FROM accounts", {});
        return rows->next() ? rows->bytes(0) : QByteArray();
    }

    void verifyCopiesHaveOnlyBob() const
    {
        QVERIFY(!filesContain(m_seed.accounts[Ann].accountId.constData()));
        for (const char *name : copyNames) {
            QCOMPARE(summaryOf(pathOf(name)), "1 100");
            QCOMPARE(checkIntegrity(pathOf(name), m_service->options.schema).value(), QStringList());
        }
    }

    void verifyOnlyBobRemains()
    {
        QVERIFY(!filesContain(annNote));
        QVERIFY(filesContain(bobNote));
        QCOMPARE(m_service->querySql(u"SELECT count(*) FROM records"_s).toInt(), notesPerAccount);
        m_service->runSteps({create("k1", "1").by(Bob).expect(201, "\"1\"", "false")});
    }

    /// Searches in another process, because closing a file would release SQLite's locks in this process.
    bool filesContain(const char *text) const
    {
        const QString folder = QFileInfo(m_service->databasePath()).path();
        return QProcess::execute(u"grep"_s, {u"-rqF"_s, QString::fromLatin1(text), folder}) != 1;
    }

    int run(const QString &command) const
    {
        return ServerProcess(m_service->databasePath()).run(command.split(u' '));
    }
};

DAYBOOK_TEST(TestErasure)

} // namespace daybook::server::tst_erasure

#include "tst_erasure.moc"
