#include "sync/storage/maintenance/secureerase.h"

#include "tests/support/files.h"
#include "tests/support/storescenario.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

#include <QSemaphore>
#include <QThread>

namespace daybook::tst_secureerase {

/// Tests discarding unsynced changes at sign-out. Every test ends with an integrity check.
class TestSecureErase : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<StoreFixture>(entryAndTaskSchema());
        m_erase = unwrap(SecureErase::open(m_fixture->handle()));
    }

    void cleanup()
    {
        m_erase.reset();
        QCOMPARE(m_fixture->integrityViolations(), QString());
    }

    void listsAndDiscardsUnsyncedEntries()
    {
        const RecordId synced = m_fixture->addSynced(1);
        const RecordId deleted = m_fixture->addSynced(2);
        const RecordId edited = m_fixture->addSynced(7);
        const RecordId rejected = m_fixture->add(3);
        play(*m_fixture, rejected, QStringLiteral("lease reject"));
        const RecordId inFlight = m_fixture->add(4);
        play(*m_fixture, inFlight, QStringLiteral("lease timeout"));
        unwrap(m_fixture->store->remove({deleted}));
        unwrap(m_fixture->edit(edited, fieldsWith(8)));
        unwrap(m_fixture->edit(edited, fieldsWith(9)));
        const RecordId changed = m_fixture->add(5);

        const QList<Record> unsynced = unwrap(m_erase->unsyncedRecords());
        QSet<RecordId> ids;
        for (const Record &entry : unsynced)
            ids.insert(entry.id);
        QCOMPARE(ids, QSet<RecordId>({deleted, rejected, inFlight, edited, changed}));
        QCOMPARE(unwrap(m_fixture->store->awaitingResponseCount()), 1);

        unwrap(m_fixture->edit(changed, fieldsWith(6))); // after the entries were listed
        QCOMPARE(unwrap(m_erase->discard(unsynced)), 4);
        QCOMPARE(describeEntry(*m_fixture, synced), QStringLiteral("1 synced"));
        QCOMPARE(describeEntry(*m_fixture, deleted), QStringLiteral("2 synced"));
        QCOMPARE(describeEntry(*m_fixture, rejected), QStringLiteral("gone"));
        QCOMPARE(describeEntry(*m_fixture, changed), QStringLiteral("6 waiting"));
        // The discarded data must not be available to the next user of the device.
        QCOMPARE(m_fixture->operations(rejected) + m_fixture->operations(edited), QStringLiteral("C:done"));
        QVERIFY(m_fixture->history(rejected).isEmpty());
        for (const Revision &revision : m_fixture->history(edited))
            QCOMPARE(revision.fields, Fields(fieldsWith(7)));
        // The server may have this operation, so it is canceled after the next sign-in.
        QVERIFY(m_fixture->lastOperation(inFlight).cancelRequested);
        QCOMPARE(unwrap(m_erase->unsyncedRecords()).size(), 1);
    }

    void cancellationKeepsRemainingChanges()
    {
        for (int i = 0; i < recordsPerTransaction + 7; ++i)
            m_fixture->add(i);
        qint64 count = 0;
        const Progress afterFirstBatch{[&](const Progress::Value &value) { count = value.count; },
                                       [&] { return count > 0; }};
        QCOMPARE(m_erase->unsyncedRecords(afterFirstBatch).error().kind, ErrorKind::Canceled);
        const QList<Record> unsynced = unwrap(m_erase->unsyncedRecords());
        QCOMPARE(m_erase->discard(unsynced, InFlightPolicy::Cancel, afterFirstBatch).error().kind,
                 ErrorKind::Canceled);
        QCOMPARE(unwrap(m_erase->unsyncedRecords()), unsynced.last(7));
        QVERIFY(fileContents(m_fixture->path + QLatin1String("-wal")).size() < 3 * 4096);
    }

    /// A change that the user has exported must not be reverted on the server after the next sign-in.
    void keepPolicyPreservesInFlightChange()
    {
        const RecordId inFlight = m_fixture->add(1);
        play(*m_fixture, inFlight, QStringLiteral("lease timeout"));
        m_fixture->add(2);
        const QList<Record> exported = unwrap(m_erase->unsyncedRecords());
        QCOMPARE(unwrap(m_erase->discard(exported, InFlightPolicy::Keep)), 1);
        QCOMPARE(describeEntry(*m_fixture, inFlight), QStringLiteral("1 awaiting-reply"));
        QVERIFY(!m_fixture->lastOperation(inFlight).cancelRequested);
        QCOMPARE(unwrap(m_erase->unsyncedRecords()).size(), 1);
    }

    /// The text must remain neither in free pages nor in the WAL.
    void erasesDiscardedTextOfEveryCollection()
    {
        const QString tasks = taskCollection().name;
        const RecordId synced =
            unwrap(m_fixture->records().create(tasks, taskFields(QStringLiteral("public"))));
        m_fixture->acknowledge(m_fixture->lease(), {1, taskFields(QStringLiteral("public"))});
        for (int i = 0; i < 50; ++i) {
            const QString text = QStringLiteral("confidential %1").arg(i);
            unwrap(m_fixture->edit(synced, taskFields(text)));
            unwrap(m_fixture->records().create(tasks, taskFields(text)));
            unwrap(m_fixture->records().create(entryCollection().name, fieldsWith(i, text.repeated(i + 1))));
        }
        QVERIFY(fileContains("confidential"));
        QCOMPARE(unwrap(m_erase->discard(unwrap(m_erase->unsyncedRecords()))), 101);
        QVERIFY(!fileContains("confidential"));
        QCOMPARE(unwrap(m_fixture->store->record(synced)).fields, taskFields(QStringLiteral("public")));
    }

    /// A reader prevents truncating the WAL.
    void erasesDiscardedTextAfterReaderFinishes()
    {
        unwrap(m_fixture->records().create(entryCollection().name,
                                           fieldsWith(1, QStringLiteral("confidential"))));
        QSemaphore isReading;
        const std::unique_ptr<QThread> reading(QThread::create([&] {
            const auto reader = unwrap(openDatabase(m_fixture->path, m_fixture->schema));
            const auto observer = unwrap(openDatabase(m_fixture->path, m_fixture->schema));
            const QString count = QStringLiteral("SELECT count(*) FROM entries");
            const auto snapshot = unwrap(ReadTransaction::begin(*reader));
            unwrap(selectOne(*reader, count, readNumber));
            isReading.release();
            do // Keep the snapshot until after the entry has been discarded.
                QThread::msleep(50);
            while (unwrap(selectOne(*observer, count, readNumber)) > 0);
        }));
        reading->start();
        isReading.acquire();
        const qint64 discarded = unwrap(m_erase->discard(unwrap(m_erase->unsyncedRecords())));
        reading->wait();
        QCOMPARE(discarded, 1);
        QVERIFY(!fileContains("confidential"));
    }

private:
    bool fileContains(const QByteArray &text) const
    {
        return (fileContents(m_fixture->path) + fileContents(m_fixture->path + QLatin1StringView("-wal")))
            .contains(text);
    }

    std::unique_ptr<StoreFixture> m_fixture;
    std::unique_ptr<SecureErase> m_erase;
};

DAYBOOK_TEST(TestSecureErase)

} // namespace daybook::tst_secureerase

#include "tst_secureerase.moc"
