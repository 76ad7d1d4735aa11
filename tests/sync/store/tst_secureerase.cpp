#include "sync/store/secureerase.h"

#include "tests/support/storescenario.h"
#include "tests/support/testing.h"

#include <QFile>
#include <QRandomGenerator>

namespace daybook::tst_secureerase {

/// Tests discarding unsynced changes at sign-out. Every test ends with an integrity check.
class TestSecureErase : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<StoreFixture>();
        m_erase = unwrap(
            SecureErase::open(m_fixture->path, m_fixture->account.id, m_fixture->clock, m_fixture->random));
    }

    void cleanup() { QCOMPARE(m_fixture->integrityViolations(), QString()); }

    void listsAndDiscardsUnsyncedEntries()
    {
        const ClientEntryId synced = m_fixture->addSynced(1);
        const ClientEntryId deleted = m_fixture->addSynced(2);
        const ClientEntryId edited = m_fixture->addSynced(7);
        const ClientEntryId rejected = m_fixture->add(3);
        play(*m_fixture, rejected, QStringLiteral("lease reject"));
        const ClientEntryId inFlight = m_fixture->add(4);
        play(*m_fixture, inFlight, QStringLiteral("lease timeout"));
        unwrap(m_fixture->store->deleteEntries({deleted}));
        unwrap(m_fixture->edit(edited, fieldsWith(8)));
        unwrap(m_fixture->edit(edited, fieldsWith(9)));
        const ClientEntryId changed = m_fixture->add(5);

        const QList<Entry> unsynced = unwrap(m_erase->unsyncedEntries());
        QSet<ClientEntryId> ids;
        for (const Entry &entry : unsynced)
            ids.insert(entry.id);
        QCOMPARE(ids, QSet<ClientEntryId>({deleted, rejected, inFlight, edited, changed}));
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
            QCOMPARE(revision.fields, fieldsWith(7));
        // The server may have this operation, so it is canceled after the next sign-in.
        QVERIFY(m_fixture->lastOperation(inFlight).cancelRequested);
        QCOMPARE(unwrap(m_erase->unsyncedEntries()).size(), 1);
    }

    /// A change that the user has exported must not be reverted on the server after the next sign-in.
    void keepPolicyPreservesInFlightChange()
    {
        const ClientEntryId inFlight = m_fixture->add(1);
        play(*m_fixture, inFlight, QStringLiteral("lease timeout"));
        m_fixture->add(2);
        const QList<Entry> exported = unwrap(m_erase->unsyncedEntries());
        QCOMPARE(unwrap(m_erase->discard(exported, SecureErase::InFlightPolicy::Keep)), 1);
        QCOMPARE(describeEntry(*m_fixture, inFlight), QStringLiteral("1 awaiting-reply"));
        QVERIFY(!m_fixture->lastOperation(inFlight).cancelRequested);
        QCOMPARE(unwrap(m_erase->unsyncedEntries()).size(), 1);
    }

    /// The text must remain neither in the search index nor in free pages.
    void erasesDiscardedTextFromFile()
    {
        QRandomGenerator letters(1);
        const auto text = [&letters] {
            QString word;
            for (int i = 0; i < 12; ++i)
                word += QChar(u'a' + static_cast<char16_t>(letters.bounded(26)));
            return word;
        };
        QByteArrayList words;
        for (int i = 0; i < 300; ++i) {
            const bool isSynced = i < 100;
            QStringList note{text()};
            while (isSynced && note.size() < 100) // Large enough to need several merge steps.
                note += text();
            const EntryFields fields = fieldsWith(i, note.join(QLatin1Char(' ')));
            unwrap(m_fixture->store->addEntry(fields));
            if (isSynced)
                m_fixture->acknowledge(m_fixture->lease(), makeServerState(1, fields));
            else
                // The index omits prefixes shared with the previous term.
                words += note.first().toLatin1().last(8);
        }
        QCOMPARE(m_fixture->integrityViolations(), QString());
        QVERIFY(!textsInFile(words).isEmpty());
        QCOMPARE(unwrap(m_erase->discard(unwrap(m_erase->unsyncedEntries()))), words.size());
        QVERIFY(!textsInFile(words).isEmpty());
        int steps = 0;
        for (; unwrap(m_erase->purgeSearchIndex()); ++steps) {
        }
        QVERIFY2(steps > 1, qPrintable(QString::number(steps)));
        QCOMPARE(textsInFile(words), QByteArrayList());
        QVERIFY(!unwrap(m_erase->purgeSearchIndex()));
    }

    /// A reader prevents truncating the WAL. The purge must resume later, even after a restart.
    void erasesDiscardedTextAfterReaderFinishes()
    {
        unwrap(m_fixture->store->addEntry(fieldsWith(1, QStringLiteral("confidential"))));
        const auto reader = unwrap(Connection::open(m_fixture->path));
        unwrap(execute(*reader, QStringLiteral("BEGIN")));
        unwrap(selectFirst(*reader, QStringLiteral("SELECT count(*) FROM entries"), readNumber));
        QCOMPARE(unwrap(m_erase->discard(unwrap(m_erase->unsyncedEntries()))), 1);
        for (int i = 0; i < 10; ++i)
            QVERIFY(unwrap(m_erase->purgeSearchIndex()));
        unwrap(execute(*reader, QStringLiteral("COMMIT")));
        QCOMPARE(textsInFile({"confidential"}).size(), 1);
        m_erase = unwrap(
            SecureErase::open(m_fixture->path, m_fixture->account.id, m_fixture->clock, m_fixture->random));
        while (unwrap(m_erase->purgeSearchIndex())) {
        }
        QCOMPARE(textsInFile({"confidential"}), QByteArrayList());
    }

private:
    QByteArrayList textsInFile(QByteArrayList texts) const
    {
        QByteArray bytes;
        for (const char *suffix : {"", "-wal"})
            if (QFile file(m_fixture->path + QLatin1StringView(suffix)); file.open(QIODevice::ReadOnly))
                bytes += file.readAll();
        texts.removeIf([&bytes](const QByteArray &text) { return !bytes.contains(text); });
        return texts;
    }

    std::unique_ptr<StoreFixture> m_fixture;
    std::unique_ptr<SecureErase> m_erase;
};

DAYBOOK_TEST(TestSecureErase)

} // namespace daybook::tst_secureerase

#include "tst_secureerase.moc"
