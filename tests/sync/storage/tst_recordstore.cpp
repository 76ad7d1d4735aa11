#include "sync/storage/mutations/changeapplier.h"
#include "sync/storage/queue/payload.h"
#include "tests/support/storefixture.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

namespace daybook::tst_recordstore {

using namespace Qt::StringLiterals;

namespace {

Decimal hours(qint64 count) { return unwrap(Decimal::fromThousandths(count * 1000)); }

/// Gives access to the statements that a RecordStore has prepared.
struct InspectableStore : RecordStore
{
    explicit InspectableStore(const DatabaseHandle &database) { unwrap(initialize(database)); }
    StoreContext &context() const { return const_cast<StoreContext &>(RecordStore::context()); }
};

} // namespace

/// Tests a store with two collections. Every test ends with an integrity check.
class TestRecordStore : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<StoreFixture>(entryAndTaskSchema()); }
    void cleanup() { QCOMPARE(m_fixture->integrityViolations(), QString()); }

    void openNamesConflictingColumn_data()
    {
        QTest::addColumn<Collection>("collection");
        QTest::addColumn<QString>("name");
        const auto row = [](const QString &field) {
            Collection collection = taskCollection();
            collection.fields.append({field});
            QTest::newRow(qPrintable(field)) << collection << field;
        };
        for (const QString &field : {u"done_at"_s, u"doneAtOffset"_s, u"Title"_s})
            row(field);
        QTest::newRow("reserved table") << Collection{u"accounts"_s} << u"accounts"_s;
        QTest::newRow("reserved prefix") << Collection{u"sqlite_notes"_s} << u"sqlite_notes"_s;
    }
    void openNamesConflictingColumn()
    {
        QFETCH(const Collection, collection);
        QFETCH(const QString, name);
        const QString path = fixture().folder.filePath(u"other.sqlite"_s);
        const auto opened = openDatabase(path, {{collection}});
        QVERIFY(!opened);
        QCOMPARE(opened.error().kind, ErrorKind::InvalidArgument);
        QVERIFY2(opened.error().detail.contains(u'"' + name + u'"'), qPrintable(opened.error().detail));
        QVERIFY(!QFile::exists(path));
    }

    void createRejectsInvalidInput()
    {
        QVERIFY(store().create(u"notes"_s, sample()).error().detail.contains(u"notes"));
        QVERIFY(
            store().create(u"tasks"_s, withField(sample(), "titel", true)).error().detail.contains(u"titel"));
        QVERIFY(store().create(u"tasks"_s, withField(sample(), "done")).error().detail.contains(u"doneAt"));
        QVERIFY(unwrap(store().records(u"tasks"_s)).isEmpty());
        QCOMPARE(unwrap(store().queueSummary()).unfinished(), 0);
    }

    void listsRecordsInOrderOfCreation()
    {
        QList<RecordId> created;
        for (int i = 0; i < 10; ++i) {
            created.append(addTask());
            fixture().add(i);
            fixture().clock.advance(Milliseconds(1));
        }
        QList<RecordId> listed;
        for (const Record &record : unwrap(store().records(u"tasks"_s)))
            listed.append(record.id);
        QCOMPARE(listed, created);
    }

    void coalescesUnsentChanges()
    {
        const RecordId id = addTask();
        const Fields edited = withField(sample(), "tags", JsonText{"[1.5]"});
        unwrap(fixture().edit(id, withField(sample(), "tags", JsonText{"[ 1.50 ]"})));
        QCOMPARE(fixture().operations(id), u"C:superseded C:pending"_s);
        QCOMPARE(fixture().lastOperation(id).fields.value(), edited);
        QCOMPARE(record(id).fields, edited);
        unwrap(store().remove({id}));
        QCOMPARE(unwrap(store().queueSummary()).unfinished(), 0);
    }

    void pushesCollectionsInOneBatch()
    {
        const QList<RecordId> ids{fixture().add(1), addTask(), fixture().add(2)};
        QCOMPARE(unwrap(store().recordCounts()).notSynced, 3);
        QList<Acknowledgment> acknowledgments;
        for (const Lease &lease : unwrap(fixture().syncStore->leaseBatch(10, AttemptTrigger::Start)).leases) {
            const Record sent = record(lease.operation.recordId);
            QCOMPARE(sent.sync.state, SyncState::Sending);
            QCOMPARE(lease.operation.collection, sent.collection);
            acknowledgments.append(
                {lease, attemptOutcome(AttemptResult::Acknowledged), makeServerState(1, sent.fields)});
        }
        QCOMPARE(unwrap(fixture().syncStore->recordAcknowledged(acknowledgments)), ids);
        QCOMPARE(unwrap(store().recordCounts()).notSynced, 0);
        QCOMPARE(record(ids[1]).server, makeServerState(1, sample()));
    }

    void pullsChangesAndKeepsHistory()
    {
        const RecordId id = RecordId::random(fixture().random);
        pull({remoteTask(id, 1, sample())});
        pull({remoteTask(id, 2, taskFields(u"b"_s))});
        QCOMPARE(record(id).fields, taskFields(u"b"_s));
        pull({{taskCollection(), id, makeServerState(3, {}, true)}});
        QCOMPARE(store().record(id).error().kind, ErrorKind::NotFound);
        const QList<Revision> revisions = unwrap(store().revisions(id));
        QCOMPARE(revisions.size(), 2);
        QCOMPARE(revisions[0].fields, taskFields(u"b"_s));
        QCOMPARE(revisions[1].fields, sample());
    }

    void mergesOrReportsConflict_data()
    {
        QTest::addColumn<Fields>("local");
        QTest::addColumn<Fields>("remote");
        QTest::addColumn<std::optional<Fields>>("merged");
        const auto row = [](const char *name, const Fields &local, const Fields &remote,
                            const std::optional<Fields> &merged) {
            QTest::newRow(name) << local << remote << merged;
        };
        const Fields base = finishedTask();
        const Fields renamed = withField(base, "title", u"b"_s);
        row("different fields", renamed, withField(base, "maxHours", hours(9)),
            withField(renamed, "maxHours", hours(9)));
        row("same field", renamed, withField(base, "title", u"c"_s), {});
        row("same merge group", withField(base, "minHours", hours(3)), withField(base, "maxHours", hours(2)),
            {});
        row("merged result is invalid", sample(), withField(base, "done", false), {});
    }
    void mergesOrReportsConflict()
    {
        QFETCH(const Fields, local);
        QFETCH(const Fields, remote);
        QFETCH(const std::optional<Fields>, merged);
        const RecordId id = addSyncedTask(finishedTask());
        unwrap(fixture().edit(id, local));
        unwrap(fixture().syncStore->recordConflict(fixture().lease(), attemptOutcome(AttemptResult::Conflict),
                                                   makeServerState(2, remote)));
        const auto conflict = findConflict(unwrap(store().details(id)));
        QCOMPARE(conflict.has_value(), !merged);
        if (conflict) {
            QCOMPARE(*conflict, (RecordConflict{id, finishedTask(), local, remote, 2, taskCollection()}));
            QCOMPARE(unwrap(store().recordCounts()).conflicts, 1);
            QVERIFY(!store().resolveConflict({id, 2, withField(local, "title"), {}}));
            unwrap(store().resolveConflict({id, 2, local, {}}));
        }
        QCOMPARE(record(id).fields, merged.value_or(local));
        QCOMPARE(fixture().lastOperation(id).fields.value(), merged.value_or(local));
        QCOMPARE(fixture().lastOperation(id).baseVersion, 2);
    }

    void undoesDeletionAcrossCollections_data()
    {
        QTest::addColumn<bool>("isAcknowledged");
        QTest::newRow("unsent") << false;
        QTest::newRow("acknowledged") << true;
    }
    void undoesDeletionAcrossCollections()
    {
        QFETCH(const bool, isAcknowledged);
        const RecordId entry = fixture().addSynced(1);
        const RecordId task = addSyncedTask(sample());
        unwrap(store().remove({entry, task}));
        for (int i = 0; isAcknowledged && i < 2; ++i)
            fixture().acknowledge(fixture().lease(), makeServerState(2, {}, true));
        unwrap(store().undo());
        QCOMPARE(record(entry).fields, fieldsWith(1));
        QCOMPARE(record(task).fields, sample());
        QCOMPARE(record(task).collection, taskCollection());
        QVERIFY(!record(entry).deleted && !record(task).deleted);
    }

    void undoesAndRedoesInOrderAcrossCollections()
    {
        const RecordId task = addTask();
        const RecordId entry = fixture().add(1);
        unwrap(fixture().edit(task, taskFields(u"b"_s)));
        unwrap(store().undo());
        QCOMPARE(record(task).fields, sample());
        unwrap(store().undo());
        QVERIFY(!store().record(entry) && store().record(task));
        unwrap(store().undo());
        QVERIFY(!store().record(task));
        for (int i = 0; i < 3; ++i)
            unwrap(store().redo());
        QCOMPARE(record(entry).fields, fieldsWith(1));
        QCOMPARE(record(task).fields, taskFields(u"b"_s));
    }

    void undoDoesNotCreateInvalidRecord()
    {
        const RecordId id = addSyncedTask(withField(finishedTask(), "done", false));
        unwrap(fixture().edit(id, finishedTask()));
        fixture().acknowledge(fixture().lease(), makeServerState(2, finishedTask()));
        pull({remoteTask(id, 3, sample())});
        QCOMPARE(store().undo().error().kind, ErrorKind::Stale);
        QCOMPARE(record(id).fields, sample());
    }

    void setsInvalidChangeAside_data()
    {
        QTest::addColumn<ServerState>("later");
        QTest::newRow("valid change follows") << makeServerState(3, taskFields(u"b"_s));
        QTest::newRow("tombstone follows") << makeServerState(3, {}, true);
    }
    void setsInvalidChangeAside()
    {
        QFETCH(const ServerState, later);
        const RecordId id = addSyncedTask(sample());
        const RecordId other = RecordId::random(fixture().random);
        const PullResult result = pull({invalidTask(id, 2), remoteTask(other, 1, sample())});
        QVERIFY(result.isUpToDate);
        QCOMPARE(result.changed, ChangedRecords({id, other}));
        QCOMPARE(record(id).server, makeServerState(1, sample()));
        QCOMPARE(record(id).sync.errorCode, clientcode::outdated);
        QCOMPARE(unwrap(store().invalidRecords()),
                 QList<InvalidRecord>({{u"tasks"_s, id, 2, u"no title"_s}}));

        QCOMPARE(pull({{taskCollection(), id, later}}).changed, ChangedRecords{id});
        QVERIFY(unwrap(store().invalidRecords()).isEmpty());
    }

    void recordStaysOutdatedAfterLateAcknowledgment()
    {
        const RecordId id = addTask();
        const Lease lease = fixture().lease();
        pull({invalidTask(id, 2)});
        fixture().acknowledge(lease, makeServerState(1, sample()));
        QCOMPARE(record(id).sync.errorCode, clientcode::outdated);
    }

    /// The two versions of the application differ only in Collection::validate.
    void invalidRecordsArriveAfterUpdate()
    {
        const Fields fields = withField(fullTaskFields(u"newer"_s), "done");
        const RecordId stale = addSyncedTask(sample());
        const RecordId missing = RecordId::random(fixture().random);
        QList<RemoteRecord> feed = {remoteTask(stale, 2, fields), remoteTask(missing, 1, fields)};
        for (RemoteRecord &remote : feed)
            remote.error = taskCollection().check(fields).error().detail;
        pull(feed);
        const auto cursorAfterRestart = [this] {
            fixture().syncStore = fixture().openSyncStore("one");
            return unwrap(fixture().syncStore->pullPosition()).cursor;
        };
        QCOMPARE(cursorAfterRestart(), u"next"_s);

        fixture().schema.collections.last().validate = nullptr;
        QCOMPARE(cursorAfterRestart(), QString());
        pull({remoteTask(stale, 2, fields)});
        QCOMPARE(cursorAfterRestart(), u"next"_s);
        pull({remoteTask(missing, 1, fields)});
        for (const RecordId &id : {stale, missing}) {
            QCOMPARE(record(id).fields, fields);
            QCOMPARE(record(id).sync, SyncStatus({SyncState::Synced, {}, {}}));
        }
        QVERIFY(unwrap(store().invalidRecords()).isEmpty());
    }

    /// Resending the record would overwrite the server's newer state.
    void invalidChangeIsNotMistakenForLostRecord()
    {
        const RecordId invalid = addSyncedTask(sample());
        const RecordId lost = addSyncedTask(sample());
        unwrap(store().requestRepair());
        QVERIFY(pull({invalidTask(invalid, 2)}).isUpToDate);
        QCOMPARE(record(invalid).sync.state, SyncState::Synced);
        QCOMPARE(record(lost).sync.state, SyncState::Pending);
    }

    void setsAsideIdOfAnotherCollection()
    {
        const RecordId id = fixture().add(1);
        const Record entry = record(id);
        pull({remoteTask(id, 1, sample())});
        QVERIFY(unwrap(store().records(u"tasks"_s)).isEmpty());
        QCOMPARE(unwrap(store().invalidRecords()).size(), 1);
        pull({{taskCollection(), id, makeServerState(2, {}, true)}});
        QVERIFY(unwrap(store().invalidRecords()).isEmpty());
        QCOMPARE(record(id), entry);
    }

    void transformReceivesCurrentState()
    {
        const RecordId id = addSyncedTask(taskFields(u"a"_s));
        const RecordId deleted = addSyncedTask(taskFields(u"x"_s));
        unwrap(store().applyInBatches(
            MutationKind::Edit,
            {{id, taskFields(u"a"_s), taskFields(u"b"_s), {}}, {deleted, Fields(), std::nullopt, {}}},
            {id, deleted, id}, [](const Record &task) {
                return std::optional(taskFields(task.fields.get<QString>(u"title"_s) + u'!'));
            }));
        QCOMPARE(record(id).fields, taskFields(u"b!!"_s));
        QVERIFY(record(deleted).deleted);
        unwrap(store().undo());
        QCOMPARE(record(id).fields, taskFields(u"a"_s));
        QCOMPARE(unwrap(store().queueSummary()).unfinished(), 0);
    }

    void savesAreDurableAgainAfterCanceledBulkChange()
    {
        QList<RecordId> ids;
        while (ids.size() < 2 * recordsPerTransaction)
            ids += fixture().add(1);
        InspectableStore inspected(fixture().handle());
        QList<double> fractions;
        inspected.setProgress({[&](const Progress::Value &value) { fractions += value.fraction; },
                               [&] { return fractions.size() == 2; }});
        QCOMPARE(inspected.remove(ids).error().kind, ErrorKind::Canceled);
        QCOMPARE(fractions, QList<double>({0, 0.5}));
        QCOMPARE(inspected.undoState().undoRecordCount, recordsPerTransaction);
        constexpr qint64 full = 2;
        QCOMPARE(unwrap(selectOne(*inspected.context().connection, u"PRAGMA synchronous"_s, readNumber)),
                 full);
    }

    void storedPayloadKeepsFieldsNamedLikeId()
    {
        const RecordId id = RecordId::derived({}, "task");
        const Fields fields = withField(taskFields(u"a"_s), "tags",
                                        JsonText{"{\"a\":1,\"id\":\"" + id.toString().toLatin1() + "\"}"});
        unwrap(store().insert(u"tasks"_s, {{id, fields}, {{}, fields}}));
        for (int i = 0; i < 2; ++i) {
            const Operation operation = fixture().lease().operation;
            QCOMPARE(operation.fields.value(), fields);
            QCOMPARE(operation.fingerprint, expectedFingerprint(operation));
        }
    }

    /// SQLite must push each condition into the UNION ALL over the collections.
    void queriesOverAllCollectionsUseIndexes()
    {
        InspectableStore inspected(fixture().handle());
        StoreContext &context = inspected.context();
        const QStringList setupStatements = context.connection->preparedStatements();
        const RecordId id = addSyncedTask(sample());
        unwrap(inspected.recordCounts());
        unwrap(inspected.failureGroups());
        unwrap(inspected.retryRejectedChanges(u"FORBIDDEN"_s));
        unwrap(inspected.details(id));
        auto transaction = unwrap(Transaction::begin(*context.connection));
        unwrap(context.revisions.expiredRecords({}, {}, {}, 10));
        unwrap(context.revisions.purgeIfExpired(transaction, id, {}));
        ChangeApplier applier(context);
        unwrap(context.checkpoints.beginRepair(transaction, {}, CheckpointLog::Cause::Rollback));
        const PullPosition position{{}, unwrap(context.checkpoints.position())};
        QVERIFY(unwrap(applier.apply(transaction, position, {remoteTask(id, 2, sample())}, u"c"_s, true))
                    .isUpToDate);

        static const QRegularExpression scan(
            uR"(SCAN (entries|tasks|record_history|offline_operations)|:id \(account_id=\?\)|TEMP B-TREE FOR RIGHT)"_s);
        int unionCount = 0;
        bool countsFailuresByIndex = false;
        for (const QString &sql : context.connection->preparedStatements()) {
            if (setupStatements.contains(sql) || !sql.contains(u"WHERE"))
                continue;
            unionCount += sql.contains(u"AS collection") ? 1 : 0;
            const QString plan = queryPlan(*context.connection, sql).join(u'\n');
            QVERIFY2(!plan.contains(scan), qPrintable(sql + u'\n' + plan));
            countsFailuresByIndex |= plan.contains(u"tasks:unsynced (account_id=? AND sync_state=?)");
        }
        QVERIFY(unionCount >= 4);
        QVERIFY(countsFailuresByIndex);
    }

private:
    static Fields sample() { return fullTaskFields(u"a"_s); }
    static Fields finishedTask() { return withField(sample(), "doneAt"); }
    static RemoteRecord remoteTask(const RecordId &id, qint64 version, const Fields &fields)
    {
        return {taskCollection(), id, makeServerState(version, fields)};
    }
    static RemoteRecord invalidTask(const RecordId &id, qint64 version)
    {
        return {taskCollection(), id, makeServerState(version, {}), u"no title"_s};
    }

    StoreFixture &fixture() { return *m_fixture; }
    RecordStore &store() { return *m_fixture->store; }
    Record record(const RecordId &id) { return unwrap(store().record(id)); }
    RecordId addTask(const Fields &fields = sample()) { return unwrap(store().create(u"tasks"_s, fields)); }
    RecordId addSyncedTask(const Fields &fields)
    {
        const RecordId id = addTask(fields);
        fixture().acknowledge(fixture().lease(), makeServerState(1, fields));
        return id;
    }
    PullResult pull(const QList<RemoteRecord> &page)
    {
        SyncStore &syncStore = *fixture().syncStore;
        return unwrap(syncStore.applyChanges(unwrap(syncStore.pullPosition()), page, u"next"_s, true));
    }

    std::unique_ptr<StoreFixture> m_fixture;
};

DAYBOOK_TEST(TestRecordStore)

} // namespace daybook::tst_recordstore

#include "tst_recordstore.moc"
