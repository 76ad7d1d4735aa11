#include "sync/internal/protocol/sessionmessages.h"
#include "tests/app/server/twouserservice.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"

#include <QUuid>

namespace daybook::server::tst_erasure {

using namespace Qt::StringLiterals;

/// Tests that the notes of a removed account are in no file of an SQLite database that is in use.
class TestErasure : public TwoUserServiceTest
{
    Q_OBJECT

private Q_SLOTS:
    void deletionByUserErasesNotes()
    {
        addNotes();
        const ServerRequest request =
            jsonRequest("POST", "/v1/accounts/me/deletion", encodeAccountDeletion(u"a long secret"_s));
        QCOMPARE(m_service->send(authenticated(request, m_seed.accounts[Ann])).status, 204);
        WAIT_VERIFY(!filesContain(annNote));
        verifyOnlyBobRemains();
    }

    void removeCommandErasesNotes()
    {
        addNotes();
        QCOMPARE(run(u"account remove --yes --username ann"_s), 0);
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

private:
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
