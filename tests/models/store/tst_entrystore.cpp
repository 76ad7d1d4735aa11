#include "tests/support/storefixture.h"

#include "sync/internal/protocol/fingerprint.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"

#include <QSignalSpy>

namespace daybook::tst_entrystore {

using testtrackers::checked;

/// Tests the basic EntryStore functions. Every test ends with an integrity check.
class TestEntryStore : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<StoreFixture>(); }
    void cleanup() { QCOMPARE(m_fixture->integrityViolations(), QString()); }

    void addsEntryAndOperationAtomically();
    void storesFieldsLosslessly_data();
    void storesFieldsLosslessly();
    void rejectsInvalidText();
    void detailsIncludeOperationsAndAttempts();
    void reportsNotFoundForDeletedEntry();
    void localOnlyAccountQueuesNoOperations();
    void accountsAreIsolated();
    void failedSaveIsRolledBack_data();
    void failedSaveIsRolledBack();
    void openFailsForUnknownAccount();
    void emitsSignalsAfterSave();
    void deletesMultipleEntries();
    void keepsCommittedBatchesAfterError();

private:
    StoreFixture &fixture() { return *m_fixture; }

    std::unique_ptr<StoreFixture> m_fixture;
};

void TestEntryStore::addsEntryAndOperationAtomically()
{
    const EntryFields fields = fieldsWith(120, QStringLiteral("after lunch"), testtrackers::idOf("Glucose"));
    const RecordId id = unwrap(fixture().store->addEntry(checked(fields)));

    const Entry entry = unwrap(fixture().store->entry(id));
    QVERIFY(entry.fields == fields);
    QVERIFY(!entry.deleted && !entry.server);
    QCOMPARE(entry.sync, (SyncStatus{SyncState::Pending, {}, {}}));

    const QList<Operation> operations = unwrap(fixture().store->operations(id));
    QCOMPARE(operations.size(), 1);
    const Operation &operation = operations.first();
    QCOMPARE(operation.type, OperationType::Create);
    QCOMPARE(operation.state, OperationState::Pending);
    QCOMPARE(operation.recordId, id);
    const RecordRequest request{OperationType::Create, id, fields};
    QCOMPARE(operation.payload, encodeRecordRequest(request));
    QCOMPARE(operation.fingerprint, fingerprint(entryCollection(), request));
    QCOMPARE(operation.payloadVersion, recordSchemaVersion);
    QCOMPARE(operation.fields.value(), fields);
    QCOMPARE(operation.createdAt, fixture().clock.now());
    QVERIFY(!operation.baseVersion && !operation.base && !operation.firstAttemptAt);
}

void TestEntryStore::storesFieldsLosslessly_data()
{
    QTest::addColumn<qint64>("thousandths");
    QTest::addColumn<QString>("time");
    QTest::addColumn<QString>("text");
    QTest::newRow("largest") << Decimal::maximumThousandths << "9999-12-31T23:59:59.999Z"
                             << "x";
    QTest::newRow("smallest") << -Decimal::maximumThousandths << "0001-01-01T00:00:00Z"
                              << "";
    QTest::newRow("no time") << qint64(1) << "2026-06-15"
                             << "kg";
    QTest::newRow("negative UTC offset") << qint64(1) << "2026-06-15T09:00:00.007-09:30"
                                         << " spaces kept ";
    QTest::newRow("emoji, right-to-left text and line breaks")
        << qint64(0) << "2026-01-13T09:10:00+09:00" << QString::fromUtf8("🍎\nשלום\t\"'%_\\");
    QTest::newRow("leading byte order mark")
        << qint64(1) << "2026-01-13T09:10:00Z" << QStringLiteral("\uFEFFab");
}
void TestEntryStore::storesFieldsLosslessly()
{
    QFETCH(qint64, thousandths);
    QFETCH(QString, time);
    QFETCH(QString, text);
    const EntryFields fields{
        defaultTracker().id,
        unwrap(EntryTime::fromString(time)),
        {{QStringLiteral("value"), {unwrap(Decimal::fromThousandths(thousandths)), text}}},
        text,
        text};
    const RecordId id = unwrap(fixture().store->addEntry(checked(fields)));
    QVERIFY(unwrap(fixture().store->entry(id)).fields == fields);
    fixture().acknowledge(fixture().lease(), makeServerState(1, fields));
    QVERIFY(unwrap(fixture().store->entry(id)).server == makeServerState(1, fields));
    EntryFields editedFields = fields;
    editedFields.note += QLatin1Char('!');
    unwrap(fixture().edit(id, editedFields));
    QVERIFY(fixture().lastOperation(id).base.value() == fields);
}

void TestEntryStore::rejectsInvalidText()
{
    EntryFields fields = fieldsWith(1);
    fields.note = QString(QChar(0));
    QCOMPARE(checkEntry(fields, defaultTracker()).error().kind, ErrorKind::InvalidText);
    const RecordId id = fixture().add(1);
    QCOMPARE(fixture().edit(id, fields).error().kind, ErrorKind::InvalidText);
    QCOMPARE(unwrap(fixture().store->entryIds()).size(), 1);
    QCOMPARE(fixture().operations(id), QStringLiteral("C:pending"));
}

void TestEntryStore::detailsIncludeOperationsAndAttempts()
{
    const RecordId id = fixture().addSynced(70);
    unwrap(fixture().edit(id, fieldsWith(71)));
    unwrap(fixture().syncStore->recordRetry(fixture().lease(), attemptOutcome(AttemptResult::Deferred),
                                            std::chrono::seconds(60)));
    fixture().clock.advance(std::chrono::seconds(61));
    unwrap(fixture().syncStore->recordRejected(fixture().lease(), attemptOutcome(AttemptResult::Rejected)));
    fixture().addSynced(1); // an unrelated entry

    const RecordDetails details = unwrap(fixture().store->details(id));
    QCOMPARE(details.record, unwrap(fixture().store->record(id)));
    const QList<Operation> operations = unwrap(fixture().store->operations(id));
    QCOMPARE(details.operations.size(), 2);
    for (int i = 0; i < 2; ++i) {
        QCOMPARE(details.operations[i].operation, operations[i]);
        QCOMPARE(details.operations[i].attempts, unwrap(fixture().store->attempts(operations[i])));
    }
    QCOMPARE(details.operations[1].attempts.size(), 2);
    QCOMPARE(fixture().store->details(RecordId::random(fixture().random)).error().kind, ErrorKind::NotFound);
    unwrap(fixture().store->addEntry(checked(fieldsWith(2)))); // Fails if details() left a transaction open.
}

void TestEntryStore::reportsNotFoundForDeletedEntry()
{
    const RecordId id = fixture().addSynced(70);
    unwrap(fixture().store->remove({id}));
    QCOMPARE(fixture().edit(id, fieldsWith(71)).error().kind, ErrorKind::NotFound);
    QCOMPARE(fixture().store->remove({id}).error().kind, ErrorKind::NotFound);
    QCOMPARE(fixture().store->remove({RecordId::random(fixture().random)}).error().kind, ErrorKind::NotFound);
}

void TestEntryStore::localOnlyAccountQueuesNoOperations()
{
    const Account local = unwrap(AccountRepository(*fixture().connection).localOnly());
    const auto store = unwrap(EntryStore::open(fixture().handle().withAccount(local.id)));
    QSignalSpy queuedSpy(store.get(), &EntryStore::operationQueued);
    QSignalSpy changedSpy(store.get(), &EntryStore::recordsChanged);
    const RecordId id = unwrap(store->addEntry(checked(fieldsWith(1))));
    unwrap(store->editEntry({id, fieldsWith(1)}, checked(fieldsWith(2))));
    QCOMPARE(unwrap(store->entry(id)).sync.state, SyncState::LocalOnly);
    QVERIFY(unwrap(store->operations(id)).isEmpty());
    unwrap(store->remove({id}));
    QCOMPARE(store->entry(id).error().kind, ErrorKind::NotFound);
    QCOMPARE(historyOf(*fixture().connection, local.id, id).size(), 2);
    QCOMPARE(store->discardChange(id).error().kind, ErrorKind::Stale);
    QCOMPARE(changedSpy.size(), 3);
    QVERIFY(queuedSpy.isEmpty());
}

void TestEntryStore::accountsAreIsolated()
{
    const RecordId id = fixture().add(70);
    const Account otherAccount = fixture().signIn(QStringLiteral("b-2"));
    const auto store = unwrap(EntryStore::open(fixture().handle().withAccount(otherAccount.id)));
    QCOMPARE(unwrap(store->entryIds()).size(), 0);
    QCOMPARE(store->entry(id).error().kind, ErrorKind::NotFound);
    QCOMPARE(store->remove({id}).error().kind, ErrorKind::NotFound);
    QCOMPARE(store->retryChange(id).error().kind, ErrorKind::Stale);
    QVERIFY(unwrap(store->operations(id)).isEmpty());
    QCOMPARE(unwrap(store->queueSummary()), QueueSummary());
    const auto syncStore =
        unwrap(SyncStore::open(fixture().handle().withAccount(otherAccount.id), QStringLiteral("x")));
    QVERIFY(unwrap(syncStore->lease(6, AttemptTrigger::Start)).leases.isEmpty());
}

void TestEntryStore::failedSaveIsRolledBack_data()
{
    QTest::addColumn<QString>("trigger");
    QTest::newRow("entry insert fails") << QStringLiteral("BEFORE INSERT ON entries");
    QTest::newRow("operation insert fails") << QStringLiteral("BEFORE INSERT ON offline_operations");
}
void TestEntryStore::failedSaveIsRolledBack()
{
    QFETCH(QString, trigger);
    unwrap(execute(*fixture().connection, QStringLiteral("CREATE TRIGGER fail_write %1 BEGIN "
                                                         "SELECT raise(ABORT, 'no'); END")
                                              .arg(trigger)));
    QSignalSpy changedSpy(fixture().store.get(), &EntryStore::recordsChanged);
    QVERIFY(!fixture().store->addEntry(checked(fieldsWith(1))).has_value());
    QVERIFY(changedSpy.isEmpty());
    QCOMPARE(fixture().queryNumber(QStringLiteral("SELECT count(*) FROM entries")), 0);
    QCOMPARE(fixture().queryNumber(QStringLiteral("SELECT count(*) FROM offline_operations")), 0);
    unwrap(execute(*fixture().connection, QStringLiteral("DROP TRIGGER fail_write")));
    QVERIFY(fixture().store->addEntry(checked(fieldsWith(1))).has_value());
}

void TestEntryStore::openFailsForUnknownAccount()
{
    QCOMPARE(EntryStore::open(fixture().handle().withAccount(AccountId(77))).error().kind,
             ErrorKind::NotFound);
}

void TestEntryStore::emitsSignalsAfterSave()
{
    QSignalSpy changedSpy(fixture().store.get(), &EntryStore::recordsChanged);
    QSignalSpy queuedSpy(fixture().store.get(), &EntryStore::operationQueued);
    const RecordId id = fixture().add(1);
    QCOMPARE(changedSpy.size(), 1);
    QCOMPARE(changedSpy.first().first().value<QList<RecordId>>(), QList<RecordId>{id});
    QCOMPARE(queuedSpy.size(), 1);
}

void TestEntryStore::deletesMultipleEntries()
{
    QList<RecordId> ids;
    for (int i = 0; i < 120; ++i) // more than one batch
        ids.append(fixture().add(i));
    const RecordId keptEntryId = fixture().add(1);
    unwrap(fixture().store->remove({ids[7]}));
    QSignalSpy changedSpy(fixture().store.get(), &EntryStore::recordsChanged);
    QSignalSpy queuedSpy(fixture().store.get(), &EntryStore::operationQueued);
    unwrap(fixture().store->remove(ids)); // One entry is already deleted.
    QCOMPARE(unwrap(fixture().store->entryIds()).size(), 1);
    QVERIFY(fixture().store->entry(keptEntryId).has_value());
    QCOMPARE(changedSpy.size(), 1);
    QCOMPARE(changedSpy.first().first().value<QList<RecordId>>(), ids);
    QCOMPARE(queuedSpy.size(), 1);
    unwrap(fixture().store->remove({}));
    QCOMPARE(changedSpy.size(), 1);
}

void TestEntryStore::keepsCommittedBatchesAfterError()
{
    QList<RecordId> ids;
    for (int i = 0; i < 60; ++i)
        ids.append(fixture().add(i));
    unwrap(execute(
        *fixture().connection,
        QStringLiteral("CREATE TRIGGER fail_write BEFORE INSERT ON record_history WHEN new.local_id = "
                       "x'%1' BEGIN SELECT raise(ABORT, 'no'); END")
            .arg(QString::fromLatin1(ids.last().uuid().toRfc4122().toHex()))));
    QSignalSpy changedSpy(fixture().store.get(), &EntryStore::recordsChanged);
    QVERIFY(!fixture().store->remove(ids).has_value());
    QCOMPARE(changedSpy.size(), 1);
    const auto deletedEntryIds = changedSpy.first().first().value<QList<RecordId>>();
    QVERIFY(!deletedEntryIds.isEmpty());
    QCOMPARE(unwrap(fixture().store->entryIds()).size(),
             ids.size() - deletedEntryIds.size()); // Each batch is atomic.
}

DAYBOOK_TEST(TestEntryStore)

} // namespace daybook::tst_entrystore

#include "tst_entrystore.moc"
