#include "tests/support/files.h"
#include "tests/support/filesearch.h"
#include "tests/support/installation.h"
#include "tests/support/sqlitefile.h"
#include "tests/support/testing.h"

#include <QJsonArray>
#include <QTemporaryDir>

namespace daybook::tst_databaseloss {

using namespace Qt::StringLiterals;

/// Loses the database of a user without an account, whose snapshots are then the only copy.
class TestDatabaseLoss : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder.emplace();
        m_client.emplace(m_folder->path());
        m_database = m_client->dataFolder() + "/daybook3.sqlite"_L1;
        addOnDay(0, u"precious"_s);
    }

    void snapshotSurvivesUseOfRecoveredDatabase_data()
    {
        QTest::addColumn<int>("size"); // -1 removes the file.
        QTest::addColumn<int>("firstDay");
        QTest::newRow("empty, the next day") << 0 << 1;
        QTest::newRow("empty, after a long absence") << 0 << 31;
        QTest::newRow("truncated, clock in the past") << 20'000 << -9'800;
        QTest::newRow("missing, clock in the future") << -1 << 30'000;
    }

    void snapshotSurvivesUseOfRecoveredDatabase()
    {
        QFETCH(const int, size);
        QFETCH(const int, firstDay);
        QVERIFY(size < 0 ? QFile::remove(m_database) : QFile::resize(m_database, size));
        const ProcessResult refused = m_client->runCli({u"add"_s, u"General"_s, u"1"_s});
        QCOMPARE(refused.exitCode, 6);
        QVERIFY2(size >= 0 || refused.errorOutput.contains("run daybook-cli rescue"), refused.errorOutput);
        QCOMPARE(QFile::exists(m_database), size >= 0);
        const QJsonObject report = run({u"rescue"_s});
        for (int day = 0; day < 9; ++day)
            addOnDay(firstDay + day, u"new"_s);
        QCOMPARE(filesContaining(m_database + ".snapshots"_L1, "precious"),
                 QStringList{report["snapshot"_L1].toString()});
        QCOMPARE(snapshots().size(), 8);

        QCOMPARE(report["restorable"_L1].toInt(), 1);
        QCOMPARE(restoreLost(), 1);
        QCOMPARE(restoreLost(), 0);
        QCOMPARE(notes(), QStringList(9, u"new"_s) << u"precious"_s);
        addOnDay(firstDay + 9, u"new"_s);
        QCOMPARE(snapshots().size(), 7);
    }

    void wrongClockNeitherRemovesNorReordersSnapshots()
    {
        addOnDay(30'000, u"second"_s);
        addOnDay(-9'800, u"third"_s);
        QCOMPARE(snapshots().size(), 3);
        QVERIFY(fileContents(newestSnapshot()).contains("third"));
    }

    void offersNewestGoodSnapshot()
    {
        addOnDay(1, u"second"_s);
        const QString good = newestSnapshot();
        addOnDay(2, u"third"_s);
        QVERIFY(QFile::resize(newestSnapshot(), 20'000) && QFile::resize(m_database, 0));
        QCOMPARE(run({u"rescue"_s}).value("snapshot"_L1).toString(), good);
        QCOMPARE(restoreLost(), 2);
    }

    void restoresSeveralLossesWithoutDeletedEntries()
    {
        addOnDay(1, u"deleted"_s);
        m_client->setClockOffset(std::chrono::days(2));
        run({u"delete"_s, entries().at(0)["clientEntryId"_L1].toString()});
        QVERIFY(QFile::resize(m_database, 0));
        run({u"rescue"_s});
        addOnDay(3, u"second"_s);
        QVERIFY(QFile::resize(m_database, 0));
        run({u"rescue"_s});
        QCOMPARE(restoreLost(), 2);
        QCOMPARE(notes(), QStringList({u"precious"_s, u"second"_s}));
    }

    void restoresOnlyEditsThatDatabaseLacks_data()
    {
        QTest::addColumn<QString>("damage");
        QTest::addColumn<int>("lostCount");
        QTest::addColumn<QString>("note");
        QTest::newRow("edit is lost") << u"UPDATE entries SET note = 'precious'"_s << 1 << u"corrected"_s;
        QTest::newRow("history is lost") << u"UPDATE entries SET note = 'later'"_s << 0 << u"later"_s;
    }

    void restoresOnlyEditsThatDatabaseLacks()
    {
        QFETCH(const QString, damage);
        QFETCH(const int, lostCount);
        QFETCH(const QString, note);
        m_client->setClockOffset(std::chrono::days(1));
        run({u"edit"_s, entries().at(0)["clientEntryId"_L1].toString(), u"--note"_s, u"corrected"_s});
        m_client->setClockOffset(std::chrono::days(2));
        run({u"snapshot"_s, u"update"_s});
        QCOMPARE(modifySqliteFile(m_database, damage), 1);
        QCOMPARE(modifySqliteFile(m_database, u"DELETE FROM record_history"_s), 1);
        QCOMPARE(run({u"rescue"_s}).value("restorable"_L1).toInt(), lostCount);
        for (int day = 3; day < 12; ++day)
            addOnDay(day, u"new"_s);
        QVERIFY(!filesContaining(m_database + ".snapshots"_L1, "corrected").isEmpty());
        QCOMPARE(restoreLost(), lostCount);
        QCOMPARE(restoreLost(), 0);
        QCOMPARE(notes(), QStringList{note} + QStringList(9, u"new"_s));
    }

    void replacedStatesLeaveSnapshots()
    {
        const QString id = entries().at(0)["clientEntryId"_L1].toString();
        for (int day = 1; day <= 9; ++day) {
            m_client->setClockOffset(std::chrono::days(day));
            run({u"edit"_s, id, u"--note"_s, QString::number(day)});
        }
        QCOMPARE(snapshots().size(), 7);
    }

    void deletedEntryLeavesSnapshots()
    {
        run({u"delete"_s, entries().at(0)["clientEntryId"_L1].toString()});
        for (int day = 1; day <= 7; ++day)
            addOnDay(day, u"new"_s);
        QCOMPARE(snapshots().size(), 7);
    }

private:
    QJsonObject run(QStringList arguments) const
    {
        const ProcessResult result = m_client->runCli(arguments << u"--json"_s);
        [&] { QVERIFY2(result.exitCode == 0, result.description()); }();
        return result.json();
    }

    void addOnDay(int day, const QString &note)
    {
        m_client->setClockOffset(std::chrono::days(day));
        run({u"add"_s, u"General"_s, u"1"_s, u"--note"_s, note});
    }

    int restoreLost() const { return run({u"snapshot"_s, u"restore-lost"_s}).value("added"_L1).toInt(); }
    QJsonArray snapshots() const { return run({u"snapshot"_s, u"list"_s}).value("snapshots"_L1).toArray(); }
    QString newestSnapshot() const { return snapshots().at(0)["path"_L1].toString(); }
    QJsonArray entries() const { return run({u"list"_s}).value("entries"_L1).toArray(); }

    QStringList notes() const
    {
        QStringList sorted;
        for (const QJsonArray all = entries(); const auto &entry : all)
            sorted += entry.toObject().value("note"_L1).toString();
        sorted.sort();
        return sorted;
    }

    std::optional<QTemporaryDir> m_folder;
    std::optional<Installation> m_client;
    QString m_database;
};

DAYBOOK_TEST(TestDatabaseLoss)

} // namespace daybook::tst_databaseloss

#include "tst_databaseloss.moc"
