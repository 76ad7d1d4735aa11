#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

#include <QFile>

namespace daybook::tst_multidevice {

/// Several computers of one person and their server, all of them real programs.
class TestComputers : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m = std::make_unique<SignedIn>();
        QVERIFY(m->ready());
        m_laptop = std::make_unique<Installation>(m->path(QStringLiteral("laptop")));
        QVERIFY(m->signInOn(*m_laptop));
    }

    void cleanup()
    {
        for (const Installation *computer : {&m->here, m_laptop.get()}) {
            const ProgramEnd verified = computer->cli({QStringLiteral("verify")});
            QVERIFY2(verified.exitCode == 0, verified.description());
        }
        m.reset();
    }

    void theCommandLineBringsWhatOthersWrote()
    {
        const QString kept = m->addedId(QStringLiteral("70"));
        const QString deleted = m->addedId(QStringLiteral("1"));
        QCOMPARE(m->sync().exitCode, 0);
        QCOMPARE(syncOn(*m_laptop), 0);
        QCOMPARE(valuesOn(*m_laptop), (QStringList{QStringLiteral("1"), QStringLiteral("70")}));

        QCOMPARE(
            m_laptop->cli({QStringLiteral("edit"), kept, QStringLiteral("--value"), QStringLiteral("71")})
                .exitCode,
            0);
        QCOMPARE(m_laptop->cli({QStringLiteral("delete"), deleted}).exitCode, 0);
        QCOMPARE(syncOn(*m_laptop), 0);
        QCOMPARE(m->sync().exitCode, 0);
        QCOMPARE(valuesOn(m->here), QStringList{QStringLiteral("71")});
    }

    /// While its window is open, nobody has to ask for it.
    void anOpenWindowHearsWithinSeconds()
    {
        const auto window = m_laptop->startApp();
        QVERIFY(window->waitForStarted());
        for (const char *value : {"1", "2", "3"}) {
            m->addedId(QLatin1String(value));
            QCOMPARE(m->sync().exitCode, 0);
            QTRY_VERIFY_WITH_TIMEOUT(valuesOn(*m_laptop).contains(QLatin1String(value)),
                                     beforeExpiryTimeoutMs);
        }
        window->terminate();
        QVERIFY(window->waitForFinished());
    }

    /// As the server's owner does it after a disk was lost.
    void whatARestoredServerLostIsSentAgain()
    {
        const QString old = m->addedId(QStringLiteral("1"));
        const QString deleted = m->addedId(QStringLiteral("3"));
        QCOMPARE(m->sync().exitCode, 0);
        QCOMPARE(syncOn(*m_laptop), 0);
        m->server.terminate();
        const QString database = m->path(QStringLiteral("server.sqlite"));
        QVERIFY(QFile::copy(database, database + QStringLiteral(".backup")));
        QVERIFY(m->server.start());
        const QString lost = m->addedId(QStringLiteral("2"));
        QCOMPARE(m->here.cli({QStringLiteral("delete"), deleted}).exitCode, 0);
        QCOMPARE(m->sync().exitCode, 0);

        m->server.terminate();
        QVERIFY(QFile::remove(database) && QFile::rename(database + QStringLiteral(".backup"), database));
        QCOMPARE(m->server.run({QStringLiteral("restored")}), 0);
        QVERIFY(m->server.start());
        QCOMPARE(m->sync().exitCode, 4);
        QCOMPARE(m->stateOf(old), QStringLiteral("synced"));
        for (const QString &id : {lost, deleted}) {
            QCOMPARE(m->stateOf(id), QStringLiteral("needs_attention"));
            QCOMPARE(m->here.cli({QStringLiteral("retry"), id}).exitCode, 0);
        }
        QCOMPARE(m->sync().exitCode, 0);
        QCOMPARE(m->serverEntries().size(), 3);
        QVERIFY(m->serverEntries().value(deleted).deleted);
        QCOMPARE(syncOn(*m_laptop), 0);
        QCOMPARE(valuesOn(*m_laptop), (QStringList{QStringLiteral("1"), QStringLiteral("2")}));
    }

private:
    static int syncOn(const Installation &computer)
    {
        return computer.cli({QStringLiteral("sync")}).exitCode;
    }

    /// Of the entries that the computer shows, in the order of their digits.
    static QStringList valuesOn(const Installation &computer)
    {
        QStringList values;
        const ProgramEnd listed = computer.cli({QStringLiteral("list"), QStringLiteral("--json")});
        for (const QJsonValue &entry : listed.json().value(QLatin1String("entries")).toArray())
            values.append(entry.toObject().value(QLatin1String("value")).toVariant().toString());
        values.sort();
        return values;
    }

    std::unique_ptr<SignedIn> m;
    std::unique_ptr<Installation> m_laptop;
};

DAYBOOK_TEST(TestComputers)

} // namespace daybook::tst_multidevice

#include "tst_multidevice.moc"
