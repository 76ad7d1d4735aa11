#include "sync/storage/maintenance/accounttransfer.h"
#include "sync/storage/maintenance/recovery.h"
#include "sync/storage/tables/referencereader.h"
#include "sync/storage/tables/storecontext.h"
#include "tests/support/sitecollections.h"
#include "tests/support/storefixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_references {

using namespace Qt::StringLiterals;

const Collection twins{
    .name = u"twins"_s,
    .fields = {{.name = u"twin"_s, .type = Field::Reference, .isRequired = true, .target = u"twins"_s}}};

/// Tests the order in which related records are sent, and the states that their references cause.
class TestReferences : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<StoreFixture>(
            Schema{siteSchema().collections + QList{entryCollection(), twins}});
        pull({});
    }

    void cleanup() { QCOMPARE(m_fixture->integrityViolations(), QString()); }

    void renamedParentPrecedesItsChildren()
    {
        const RecordId site = addSite(u"North"_s);
        const RecordId inspection = addInspection(u"a"_s, site);
        add(u"findings"_s, u"crack"_s, {{u"inspection"_s, inspection.toString()}});
        addInspection(u"b"_s, site);
        addSite(u"Unrelated"_s);
        set(site, u"name"_s, u"South"_s);
        QCOMPARE(record(inspection).waitingFor, u"site \"South\"");
        QCOMPARE(record(inspection).sync.state, SyncState::Pending);
        QCOMPARE(push(), u"+Unrelated +South | +a +b | +crack");
        QCOMPARE(record(inspection).waitingFor, QString());
    }

    void unrelatedRecordPassesManyWaitingOnes()
    {
        const RecordId site = addSite(u"North"_s);
        const Lease inFlight = m_fixture->lease();
        unwrap(
            store().insert(u"inspections"_s, QList<NewRecord>(1500, {{}, {{u"site"_s, site.toString()}}})));
        const RecordId unrelated = addSite(u"Unrelated"_s);
        QCOMPARE(m_fixture->lease().operation.recordId, unrelated);
        QVERIFY2(unwrap(m_fixture->syncStore->nextReadyAt()) > m_fixture->clock.now(),
                 "The worker must not spin.");
        m_fixture->acknowledge(inFlight, makeServerState(1, *inFlight.operation.fields));
        QCOMPARE(unwrap(m_fixture->syncStore->lease(2000, AttemptTrigger::Start)).leases.size(), 1500);
    }

    void editOfSyncedParentDelaysNoChild()
    {
        const RecordId site = addSite(u"North"_s);
        push();
        set(site, u"name"_s, u"South"_s);
        reject(m_fixture->lease());
        addInspection(u"a"_s, site);
        QCOMPARE(push(), u"+a");
    }

    void deletionFollowsChildrenInAnyOrder()
    {
        const RecordId site = addSite(u"North"_s);
        const RecordId other = addSite(u"South"_s);
        const RecordId deleted = addInspection(u"a"_s, site);
        const RecordId moved = addInspection(u"b"_s, site);
        push();
        unwrap(store().remove({site, deleted}));
        set(moved, u"site"_s, other.toString());
        QCOMPARE(record(site).waitingFor, u"inspections \"a\"");
        QCOMPARE(push(), u"-a ~b | -North");
    }

    void deletionWaitsForAttemptWithUnknownOutcome()
    {
        const RecordId site = addSite(u"North"_s);
        const RecordId other = addSite(u"South"_s);
        push();
        const RecordId inspection = addInspection(u"a"_s, site);
        const Lease inFlight = m_fixture->lease();
        set(inspection, u"site"_s, other.toString());
        unwrap(store().remove(QList{site}));
        QCOMPARE(push(), QString());
        m_fixture->acknowledge(inFlight, makeServerState(1, *inFlight.operation.fields));
        QCOMPARE(push(), u"~a | -North");
    }

    void siteCanNameItsNewestInspection_data()
    {
        QTest::addColumn<bool>("isTransferred");
        QTest::newRow("coalesced") << false;
        QTest::newRow("moved into the account") << true;
    }
    void siteCanNameItsNewestInspection()
    {
        QFETCH(const bool, isTransferred);
        const auto local = unwrap(RecordStore::open(m_fixture->handle().withAccount(AccountId(1))));
        RecordStore &target = isTransferred ? *local : store();
        const RecordId site = unwrap(target.create(u"sites"_s, {{u"name"_s, u"North"_s}}));
        const RecordId inspection =
            unwrap(target.create(u"inspections"_s, {{u"name"_s, u"a"_s}, {u"site"_s, site.toString()}}));
        unwrap(target.update(unwrap(target.record(site)), {{u"newest"_s, inspection.toString()}}));
        for (const auto transfer = unwrap(AccountTransfer::open(m_fixture->handle()));
             unwrap(transfer->transferBatch(AccountId(1))) > 0;) {
        }
        QCOMPARE(record(site).waitingFor, QString());
        QCOMPARE(record(inspection).waitingFor, u"site \"North\"");
        QCOMPARE(push(), u"+North | +a | ~North");
        QCOMPARE(record(site).serverValues().value(u"newest"_s), inspection.toString());

        unwrap(store().remove({inspection, site}));
        QCOMPARE(push(), u"~North | -a | -North");
        unwrap(store().undo());
        QCOMPARE(push(), u"~North | ~a | ~North");
    }

    void attemptedDeletionIsCanceledToBreakCycle()
    {
        const RecordId site = addSite(u"North"_s);
        const RecordId inspection = addInspection(u"a"_s, site);
        set(site, u"newest"_s, inspection.toString());
        push();
        unwrap(store().remove(QList{site}));
        unwrap(m_fixture->syncStore->recordRetry(
            m_fixture->lease(), attemptOutcome(AttemptResult::Unknown, clientcode::noReply), {}));
        unwrap(store().remove(QList{inspection}));
        const Lease cancellation = m_fixture->lease();
        QVERIFY(cancellation.operation.cancelRequested);
        unwrap(
            m_fixture->syncStore->recordRejected(cancellation, attemptOutcome(AttemptResult::NotExecuted)));
        QCOMPARE(push(), u"~North | -a | -North");
    }

    void refusesCycleOfRequiredReferences()
    {
        const RecordId a = RecordId::random(m_fixture->random);
        const RecordId b = RecordId::random(m_fixture->random);
        const auto saved = store().transaction([&]() -> Result<void> {
            TRY(store().create(twins.name, a, {{u"twin"_s, b.toString()}}));
            TRY(store().create(twins.name, b, {{u"twin"_s, a.toString()}}));
            return {};
        });
        QVERIFY(!saved);
        QVERIFY2(saved.error().detail.contains(u"twin closes a cycle"), qPrintable(saved.error().detail));
        QVERIFY(!store().create(twins.name, a, {{u"twin"_s, a.toString()}}));
        QCOMPARE(unwrap(store().count(Query(twins.name))), 0);
    }

    void refusesReferenceToMissingRecord()
    {
        const RecordId site = addSite(u"North"_s);
        const RecordId inspection = addInspection(u"a"_s, site);
        const auto errorOf = [this](const QString &id) {
            const auto created = store().create(u"inspections"_s, {{u"site"_s, id}});
            return created ? QString() : created.error().detail;
        };
        QCOMPARE(errorOf(u"North"_s), u"the site must be the id of a record");
        QCOMPARE(errorOf(inspection.toString()), u"the site does not exist");
        unwrap(store().remove(QList{site}));
        QCOMPARE(errorOf(site.toString()), u"the site \"North\" has been deleted");
        set(inspection, u"name"_s, u"an orphan stays editable"_s);
    }

    void transactionMayCreateChildFirst()
    {
        const RecordId site = RecordId::random(m_fixture->random);
        unwrap(store().transaction([&] {
            addInspection(u"a"_s, site);
            unwrap(store().create(u"sites"_s, site, {{u"name"_s, u"North"_s}}));
        }));
        QCOMPARE(push(), u"+North | +a");
    }

    void childOfRejectedParentContinuesAfterCorrection()
    {
        const RecordId site = addSite(u"North"_s);
        const RecordId inspection = addInspection(u"a"_s, site);
        reject(m_fixture->lease());
        QCOMPARE(push(), QString());
        QCOMPARE(attentionReason(inspection), u"the server has rejected the site \"North\"");
        QCOMPARE(orphans(), QList<RecordId>());
        set(site, u"name"_s, u"South"_s);
        QCOMPARE(push(), u"+South | +a");
    }

    void ownRejectionPrecedesThatOfTarget()
    {
        const RecordId site = addSite(u"North"_s);
        set(site, u"neighbor"_s, site.toString());
        reject(m_fixture->lease());
        QCOMPARE(record(site).sync.errorCode, u"FORBIDDEN");
        QCOMPARE(unwrap(store().ids(Query(u"sites"_s).whereErrorCode(u"FORBIDDEN"_s))), QList{site});
        unwrap(store().retryChange(site));
        QCOMPARE(push(), u"+North | ~North");
    }

    void childOfDiscardedParentKeepsItsData()
    {
        const RecordId site = addSite(u"North"_s);
        const RecordId inspection = addInspection(u"a"_s, site);
        unwrap(store().discardChange(site));
        QCOMPARE(push(), QString());
        QCOMPARE(attentionReason(inspection), u"the site \"North\" has been discarded");
        QCOMPARE(orphans(), QList{inspection});
        set(inspection, u"site"_s, addSite(u"South"_s).toString());
        QCOMPARE(push(), u"+South | +a");
    }

    void childrenOfRemotelyDeletedParentNeedAttention()
    {
        const RecordId site = addSite(u"North"_s);
        const RecordId synced = addInspection(u"a"_s, site);
        push();
        const RecordId unsent = addInspection(u"b"_s, site);
        pull({{sites(), site, makeServerState(2, {}, true)}});
        QCOMPARE(push(), QString());
        QCOMPARE(orphans(), (QList{synced, unsent}));
        for (const RecordId &id : {synced, unsent})
            QCOMPARE(attentionReason(id), u"the site \"North\" has been deleted on another device");
        QCOMPARE(unwrap(store().count(Query(u"inspections"_s).whereSyncState({SyncState::Synced}))), 0);

        pull({{sites(), site, makeServerState(3, {{u"name"_s, u"North"_s}})}});
        QCOMPARE(record(synced).sync.state, SyncState::Synced);
        QCOMPARE(push(), u"+b");
    }

    void rejectedChildContinuesAfterParentIsRestored()
    {
        const RecordId site = addSite(u"North"_s);
        push();
        const RecordId inspection = addInspection(u"a"_s, site);
        reject(m_fixture->lease());
        pull({{sites(), site, makeServerState(2, {}, true)}});
        QCOMPARE(attentionReason(inspection), u"the site \"North\" has been deleted on another device");
        QCOMPARE(push(), QString());
        pull({{sites(), site, makeServerState(3, {{u"name"_s, u"North"_s}})}});
        QCOMPARE(push(), u"+a");
    }

    void rejectedDeletionContinuesAfterLastChild()
    {
        const RecordId site = addSite(u"North"_s);
        const RecordId other = addSite(u"South"_s);
        const RecordId deleted = addInspection(u"a"_s, site);
        const RecordId moved = addInspection(u"b"_s, site);
        push();
        unwrap(store().remove(QList{site}));
        reject(m_fixture->lease());
        unwrap(store().remove(QList{deleted}));
        QCOMPARE(push(), u"-a");
        pull({{record(moved).collection, moved,
               makeServerState(2, {{u"name"_s, u"b"_s}, {u"site"_s, other.toString()}})}});
        QCOMPARE(push(), u"-North");

        unwrap(store().remove(QList{other}));
        reject(m_fixture->lease());
        unwrap(store().remove(QList{moved}));
        QCOMPARE(push(), u"-b | -South");
    }

    void parentThatIsSetAsideIsNotMissing()
    {
        const RecordId site = RecordId::random(m_fixture->random);
        const RecordId inspection = RecordId::random(m_fixture->random);
        RemoteRecord invalid{sites(), site, makeServerState(1, {{u"name"_s, QString(3000, u'x')}})};
        invalid.error = u"the name is too long"_s;
        pull({invalid,
              {*siteSchema().find(u"inspections"_s), inspection,
               makeServerState(1, {{u"site"_s, site.toString()}})}});
        QCOMPARE(record(inspection).sync.state, SyncState::Synced);
        QCOMPARE(orphans(), QList<RecordId>());
    }

    void attemptedChildCanLeaveDeletedParent()
    {
        const RecordId site = addSite(u"North"_s);
        const RecordId other = addSite(u"South"_s);
        push();
        const RecordId inspection = addInspection(u"a"_s, site);
        unwrap(m_fixture->syncStore->recordImmediateRetry(m_fixture->lease(),
                                                          attemptOutcome(AttemptResult::NotReachable)));
        pull({{sites(), site, makeServerState(2, {}, true)}});
        QCOMPARE(push(), QString());
        set(inspection, u"site"_s, other.toString());
        QCOMPARE(push(), u"+a");
        QCOMPARE(record(inspection).serverValues().value(u"site"_s), other.toString());
    }

    void childIsOrphanOnlyAfterLastPage()
    {
        const RecordId inspection = RecordId::random(m_fixture->random);
        const Fields fields{{u"site"_s, RecordId::random(m_fixture->random).toString().toUpper()}};
        pull({{*siteSchema().find(u"inspections"_s), inspection, makeServerState(1, fields)}}, false);
        QCOMPARE(record(inspection).sync.state, SyncState::Synced);
        QCOMPARE(pull({}), QList{inspection});
        QCOMPARE(attentionReason(inspection), u"the site does not exist");
        QCOMPARE(record(inspection).fields, fields);
    }

    void queriesTreatReferenceAsId()
    {
        const RecordId south = addSite(u"south"_s);
        const RecordId north = addSite(u"North"_s);
        const RecordId a = addInspection(u"x"_s, south);
        const RecordId b = addInspection(u"y"_s, north);
        const Query all(u"inspections"_s);
        const auto check = [&](const Query &query, const QList<RecordId> &expected) {
            QCOMPARE(unwrap(store().ids(query)), expected);
            for (const RecordId &id : {a, b})
                QCOMPARE(query.matches(record(id)), expected.contains(id));
        };
        check(all.where(u"site"_s, Query::Equal, QVariant::fromValue(north)), {b});
        check(all.where(u"site"_s, Query::NotEqual, north.toString().toUpper()), {a});
        check(all.where(u"site"_s, Query::In, QStringList{north.toString(), south.toString()}), {a, b});
        check(all.search(north.toString().left(2)), {});
        check(all.whereOrphaned(), {});
        check(all.orderBy(u"site"_s), {b, a});
        QVERIFY(all.orderBy(u"site"_s).precedes(record(b), record(a)));
        QCOMPARE(unwrap(store().count(Query(u"sites"_s).where(u"newest"_s, Query::Equal, QVariant()))), 2);
        unwrap(store().remove(QList{north}));
        check(all.whereOrphaned(), {b});
        check(all.whereErrorCode(u"BROKEN_REFERENCE"_s), {b});
    }

    void lookupsUseIndexes()
    {
        const RecordId site = addSite(u"North"_s);
        const RecordId inspection = addInspection(u"a"_s, site);
        push();
        const auto context = unwrap(StoreContext::open(m_fixture->handle()));
        const ReferenceReader reader(*context);
        QCOMPARE(unwrap(reader.withReferrers({site, RecordId::random(m_fixture->random)})).last(),
                 inspection);
        QCOMPARE(unwrap(reader.formerReferrers(record(site))), QList<RecordId>());
        QStringList steps;
        for (const QStringList statements = context->connection->preparedStatements();
             const QString &sql : statements) {
            if (sql.startsWith(u"SELECT local_id FROM \"inspections\""))
                steps += queryPlan(*context->connection, sql).filter(u"inspections"_s);
        }
        QCOMPARE(steps.size(), 3);
        for (const QString &step : std::as_const(steps))
            QVERIFY2(step.contains(u"reference:site (account_id=? AND "), qPrintable(step));
    }

    void recoveryKeepsOrder()
    {
        const RecordId site = addSite(u"North"_s);
        const RecordId inspection = addInspection(u"a"_s, site);
        unwrap(m_fixture->syncStore->recordRetry(
            unwrap(m_fixture->syncStore->lease(10, AttemptTrigger::Start)).leases.first(),
            attemptOutcome(AttemptResult::Deferred), {}));
        const Schema schema = m_fixture->schema;
        const QString copy = m_copyFolder.filePath(u"copy.sqlite"_s);
        unwrap(m_fixture->connection->vacuumInto(copy));
        QCOMPARE(unwrap(recoverDatabase({copy, schema})).unsyncedCount, 2);
        m_fixture = std::make_unique<StoreFixture>(schema, copy);
        QCOMPARE(record(inspection).waitingFor, u"site \"North\"");
        pull({});
        QCOMPARE(push(), u"+North | +a");
    }

private:
    static const Collection &sites() { return *siteSchema().find(u"sites"_s); }
    RecordStore &store() const { return m_fixture->records(); }
    Record record(const RecordId &id) const { return unwrap(store().record(id)); }

    RecordId add(const QString &collection, const QString &name, QVariantMap values = {})
    {
        values.insert(u"name"_s, name);
        return unwrap(store().create(collection, values));
    }
    RecordId addSite(const QString &name) { return add(u"sites"_s, name); }
    RecordId addInspection(const QString &name, const RecordId &site)
    {
        return add(u"inspections"_s, name, {{u"site"_s, site.toString()}});
    }
    void set(const RecordId &id, const QString &field, const QString &value)
    {
        unwrap(store().update(record(id), {{field, value}}));
    }

    QList<RecordId> orphans() const { return unwrap(store().ids(Query(u"inspections"_s).whereOrphaned())); }

    /// Returns the clause with the reason, but only if both the record and a query show that it needs
    /// attention.
    QString attentionReason(const RecordId &id) const
    {
        const Query query = Query(u"inspections"_s).whereSyncState({SyncState::NeedsAttention});
        const bool needsAttention =
            record(id).sync.state == SyncState::NeedsAttention && unwrap(store().ids(query)).contains(id);
        return needsAttention ? record(id).rejectionReason.section(u": "_s, 1).chopped(1) : QString();
    }

    void reject(const Lease &lease)
    {
        unwrap(m_fixture->syncStore->recordRejected(lease,
                                                    attemptOutcome(AttemptResult::Rejected, u"FORBIDDEN"_s)));
    }

    /// Acknowledges all ready operations until none is left. Returns the names of their records, with `+` for
    /// a create,
    /// `~` for an update, `-` for a deletion, and `|` between operations that were not in flight together.
    QString push()
    {
        QStringList rounds;
        for (;;) {
            const QList<Lease> leases =
                unwrap(m_fixture->syncStore->lease(100, AttemptTrigger::Start)).leases;
            if (leases.isEmpty())
                return rounds.join(u" | ");
            QStringList names;
            for (const Lease &lease : leases) {
                const Operation &operation = lease.operation;
                const Fields fields = operation.fields ? *operation.fields : *operation.base;
                names += u" +~-"_s.at(int(operation.type)) + fields.get<QString>(u"name"_s);
                m_fixture->acknowledge(
                    lease, makeServerState(operation.baseVersion.value_or(0) + 1, fields, !operation.fields));
            }
            rounds += names.join(u' ');
        }
    }

    QList<RecordId> pull(const QList<RemoteRecord> &page, bool isLast = true)
    {
        SyncStore &syncStore = *m_fixture->syncStore;
        return unwrap(syncStore.applyChanges(unwrap(syncStore.pullPosition()), page, u"next"_s, isLast))
            .changed;
    }

    QTemporaryDir m_copyFolder;
    std::unique_ptr<StoreFixture> m_fixture;
};

DAYBOOK_TEST(TestReferences)

} // namespace daybook::tst_references

#include "tst_references.moc"
