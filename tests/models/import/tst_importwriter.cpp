#include "models/import/write/importwriter.h"

#include "models/store/daybookschema.h"
#include "sync/storage/maintenance/secureerase.h"
#include "tests/support/storescenario.h"
#include "tests/support/testing.h"

namespace daybook::tst_importwriter {

class TestImportWriter : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<StoreFixture>(); }
    void cleanup() { QCOMPARE(m_fixture->integrityViolations(), QString()); }

    void queuesCreateForEachEntry()
    {
        QCOMPARE(unwrap(writer()->add({{fieldsWith(1, QStringLiteral("early bird"))}, {fieldsWith(2)}})), 2);
        const QList<Entry> entries = unwrap(m_fixture->store->entries({}, {}, 10));
        QCOMPARE(entries.size(), 2);
        QCOMPARE(entries.last().fields, fieldsWith(1, QStringLiteral("early bird")));
        for (const Entry &entry : entries)
            QCOMPARE(m_fixture->operations(entry.id), QStringLiteral("C:pending"));
        for (const Entry &entry : entries)
            play(*m_fixture, entry.id, QStringLiteral("lease ack"));
    }

    void skipsDuplicates_data()
    {
        QTest::addColumn<QList<int>>("existing");
        QTest::addColumn<QList<int>>("file");
        QTest::addColumn<int>("added");
        const auto row = [](const char *label, const QList<int> &existing, const QList<int> &file,
                            int added) { QTest::newRow(label) << existing << file << added; };
        row("no duplicates", {}, {1, 2, 3}, 3);
        row("all duplicates", {1, 2, 3}, {1, 2, 3}, 0);
        row("resumed import", {1, 2}, {1, 2, 3}, 1);
        row("two equal rows, none stored", {}, {1, 1}, 2);
        row("two equal rows, both stored", {1, 1}, {1, 1}, 0);
        row("two equal rows, one stored", {1}, {1, 2, 1}, 2);
        row("one row, two equal entries stored", {1, 1}, {1}, 0);
        row("three equal rows, two stored", {1, 1}, {1, 1, 1}, 1);
    }

    void skipsDuplicates()
    {
        QFETCH(QList<int>, existing);
        QFETCH(QList<int>, file);
        for (const int value : existing)
            m_fixture->add(value);
        QList<ImportedEntry> entries;
        for (const int value : file)
            entries.append({fieldsWith(value)});
        const auto added = [&entries](ImportWriter &importer, auto method) {
            qint64 total = 0;
            for (const ImportedEntry &entry : entries) // The batch size must not matter.
                total += unwrap((importer.*method)({entry}));
            return static_cast<int>(total);
        };
        QTEST(added(*writer(), &ImportWriter::count), "added");
        QCOMPARE(visibleCount(), existing.size());
        QTEST(added(*writer(), &ImportWriter::add), "added");
        QCOMPARE(added(*writer(), &ImportWriter::add), 0);
        const auto keepingWriter = writer();
        keepingWriter->keepDuplicates();
        QCOMPARE(added(*keepingWriter, &ImportWriter::add), file.size());
    }

    void recognizesExistingIds()
    {
        const RecordId deleted = m_fixture->addSynced(2);
        unwrap(m_fixture->store->remove({deleted}));
        const RecordId edited = m_fixture->add(1);
        unwrap(m_fixture->edit(edited, fieldsWith(5)));
        const RecordId foreign = RecordId::random(m_fixture->random);
        const QList<ImportedEntry> file = {
            {fieldsWith(1), edited}, {fieldsWith(2), deleted}, {fieldsWith(3), foreign}};
        QCOMPARE(unwrap(writer()->add(file)), 2);
        QCOMPARE(unwrap(writer()->add(file)), 0);
        QCOMPARE(describeEntry(*m_fixture, edited), QStringLiteral("5 waiting"));
        QCOMPARE(describeEntry(*m_fixture, foreign), QStringLiteral("3 waiting"));
    }

    /// If the entry has changed since the export, the edit is sent as a create, which causes a conflict.
    void reappliesExportedEdit()
    {
        const RecordId same = m_fixture->addSynced(1);
        const RecordId changed = m_fixture->addSynced(2);
        unwrap(m_fixture->edit(changed, fieldsWith(5)));
        m_fixture->acknowledge(m_fixture->lease(), makeServerState(2, fieldsWith(5)));
        const QList<ImportedEntry> file = {{fieldsWith(7), same, 1}, {fieldsWith(8), changed, 1}};
        const auto preview = writer();
        QCOMPARE(unwrap(preview->count(file)), 2);
        QCOMPARE(preview->outcomes().count(ImportOutcome::Changed), 2);
        const auto importer = writer();
        QCOMPARE(unwrap(importer->add(file)), 2);
        QCOMPARE(importer->outcomes().count(ImportOutcome::Changed), 2);
        QCOMPARE(importer->undoableChanges().size(), 1);
        QCOMPARE(describeEntry(*m_fixture, same), QStringLiteral("7 waiting"));
        QCOMPARE(describeEntry(*m_fixture, changed), QStringLiteral("8 waiting"));
        QCOMPARE(m_fixture->operations(changed), QStringLiteral("C:done U:done C:pending"));
        QCOMPARE(visibleCount(), 2);
        QCOMPARE(unwrap(writer()->add(file)), 0);
    }

    void addsEqualRowAfterExportedEdit()
    {
        const RecordId changed = m_fixture->addSynced(1);
        const QList<ImportedEntry> file = {{fieldsWith(7), changed, 1}, {fieldsWith(7)}};
        QCOMPARE(unwrap(writer()->count(file)), 2);
        QCOMPARE(unwrap(writer()->add(file)), 2);
        QCOMPARE(visibleCount(), 2);
        QCOMPARE(unwrap(writer()->add(file)), 0);
    }

    /// The server executed the discarded edit, and a compensating operation reverted it.
    void discardedChangeIsNotDuplicate()
    {
        const RecordId id = m_fixture->addSynced(1);
        unwrap(m_fixture->edit(id, fieldsWith(7)));
        const auto noReply = attemptOutcome(AttemptResult::Unknown, clientcode::noReply);
        unwrap(m_fixture->syncStore->recordRetry(m_fixture->lease(), noReply, std::chrono::seconds(10)));
        const auto erase = unwrap(SecureErase::open(m_fixture->handle()));
        unwrap(erase->discard(unwrap(erase->unsyncedRecords())));
        m_fixture->acknowledge(m_fixture->lease(), makeServerState(2, fieldsWith(7)));
        m_fixture->acknowledge(m_fixture->lease(), makeServerState(3, fieldsWith(1)));
        const QList<ImportedEntry> file = {{fieldsWith(7), id, 1}};
        QCOMPARE(unwrap(writer()->add(file)), 1);
        QCOMPARE(unwrap(writer()->add(file)), 0);
    }

    void editedEntryIsStillDuplicate()
    {
        const QList<ImportedEntry> file = {{fieldsWith(1)}, {fieldsWith(1)}, {fieldsWith(2)}};
        QCOMPARE(unwrap(writer()->add(file)), 3);
        for (const Entry &entry : unwrap(m_fixture->store->entries({}, {}, 10)))
            for (const char *note : {"once", "and again"})
                unwrap(
                    m_fixture->edit(entry.id, fieldsWith(entry.fields.values == fieldsWith(1).values ? 1 : 2,
                                                         QString::fromLatin1(note))));
        QCOMPARE(unwrap(writer()->add(file)), 0);
        QCOMPARE(unwrap(writer()->add({{fieldsWith(1)}, {fieldsWith(1)}, {fieldsWith(1)}})), 1);
    }

    void restoresDeletedOfTwoEqualEntries()
    {
        for (const bool isFirst : {true, false}) {
            const RecordId kept = m_fixture->add(1);
            const RecordId deleted = m_fixture->add(1);
            unwrap(m_fixture->store->remove({deleted}));
            const QList<ImportedEntry> file = {{fieldsWith(1), isFirst ? deleted : kept},
                                               {fieldsWith(1), isFirst ? kept : deleted}};
            QCOMPARE(unwrap(writer()->add(file)), 1);
            QCOMPARE(unwrap(writer()->add(file)), 0);
            for (const Entry &entry : unwrap(m_fixture->store->entries({}, {}, 10)))
                unwrap(m_fixture->store->remove({entry.id}));
        }
    }

    void ignoresEntriesOfOtherAccounts()
    {
        m_fixture->add(1);
        const Account other = m_fixture->signIn(QStringLiteral("a-2"));
        const auto otherWriter = unwrap(ImportWriter::open(m_fixture->handle().withAccount(other.id)));
        QCOMPARE(unwrap(otherWriter->add({{fieldsWith(1)}})), 1);
    }

    void comparesLabelUnlessIgnored()
    {
        EntryFields labeled = fieldsWith(1);
        labeled.label = QStringLiteral("fasting");
        const RecordId id = m_fixture->add(labeled);
        const auto countWithoutLabel = [this] {
            const auto importer = writer();
            importer->ignoreField(QStringLiteral("label"));
            return unwrap(importer->count({{fieldsWith(1)}}));
        };
        for (const bool isEdited : {false, true}) {
            if (isEdited)
                unwrap(m_fixture->edit(id, fieldsWith(2)));
            QCOMPARE(unwrap(writer()->count({{labeled}})), 0);
            QCOMPARE(unwrap(writer()->count({{fieldsWith(1)}})), 1);
            QCOMPARE(countWithoutLabel(), 0);
        }
    }

    void ignoresUtcOffsetOfDuplicate()
    {
        const RecordId id = m_fixture->add(1);
        EntryFields shifted = fieldsWith(1);
        OffsetDateTime time = *shifted.recordedAt.time();
        time.utcOffset += std::chrono::minutes(60);
        shifted.recordedAt = time;
        QCOMPARE(unwrap(writer()->count({{shifted}})), 0);
        unwrap(m_fixture->edit(id, fieldsWith(2)));
        QCOMPARE(unwrap(writer()->count({{shifted}})), 0);
    }

private:
    std::unique_ptr<ImportWriter> writer() const { return unwrap(ImportWriter::open(m_fixture->handle())); }
    qsizetype visibleCount() const { return unwrap(m_fixture->store->entries({}, {}, 100)).size(); }

    std::unique_ptr<StoreFixture> m_fixture;
};

DAYBOOK_TEST(TestImportWriter)

} // namespace daybook::tst_importwriter

#include "tst_importwriter.moc"
