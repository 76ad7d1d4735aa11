#include "tests/support/storefixture.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

#include <QJsonObject>
#include <QPoint>
#include <QSignalSpy>

namespace daybook::tst_recordwrites {

using namespace Qt::StringLiterals;

/// Tests values, transactions and given ids. Every test runs in a German locale, and ends with an integrity
/// check.
class TestRecordWrites : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        QLocale::setDefault(QLocale::German);
        m_fixture = std::make_unique<StoreFixture>(Schema{{entryCollection(), typeCollection()}});
    }
    void cleanup()
    {
        QLocale::setDefault(m_initialLocale);
        QCOMPARE(m_fixture->integrityViolations(), QString());
    }

    void convertsValue_data()
    {
        QTest::addColumn<QString>("field");
        QTest::addColumn<QVariant>("value");
        QTest::addColumn<QVariant>("expected");
        const auto row = [](const char *name, const char *field, const QVariant &value,
                            const QVariant &expected) {
            QTest::newRow(name) << QString::fromLatin1(field) << value << expected;
        };
        row("null", "integer", {}, {});
        row("empty text", "text", u""_s, {});
        row("whole double", "integer", 7.0, qint64(7));
        row("integer as real", "real", 7, 7.0);
        row("Decimal", "micros", QVariant::fromValue(unwrap(Decimal::fromThousandths(82'500))), 82.5);
        row("binary error of a sum", "cents", 0.1 + 0.2, 0.3);
        row("binary error of a difference", "decimal", 100.1 - 100, 0.1);
        row("unsorted set", "set", QVariantList{u"b"_s, u"a"_s, u"b"_s}, QStringList{u"a"_s, u"b"_s});
        row("empty set", "set", QStringList(), {});
        row("object as map", "map", QJsonObject{{u"a"_s, true}}, QVariantMap{{u"a"_s, true}});
        row("list as JSON", "json", QStringList{u"a"_s}, QJsonValue(QJsonArray{u"a"_s}));
    }
    void convertsValue()
    {
        QFETCH(const QString, field);
        QFETCH(const QVariant, value);
        QFETCH(const QVariant, expected);
        const QVariant stored =
            unwrap(store().record(unwrap(store().create(m_types, {{field, value}})))).value(field);
        QCOMPARE(stored, expected);
        QCOMPARE(stored.metaType(), expected.metaType());
    }

    void errorNamesInvalidField_data()
    {
        QTest::addColumn<QString>("field");
        QTest::addColumn<QVariant>("value");
        const auto row = [](const char *name, const char *field, const QVariant &value) {
            QTest::newRow(name) << QString::fromLatin1(field) << value;
        };
        row("unknown field", "color", 1);
        row("number as text", "text", 1);
        row("long text", "text", QString(2001, u'a'));
        row("number as Boolean", "boolean", 1);
        row("fraction", "integer", 1.5);
        row("65 bits", "integer", std::numeric_limits<quint64>::max());
        row("inexact double", "integer", 1e17);
        row("NaN", "real", qQNaN());
        row("infinity", "real", qInf());
        row("inexact integer", "real", qint64(9'007'199'254'740'993));
        row("text as number", "decimal", u"1,5"_s);
        row("empty text as number", "decimal", u""_s);
        row("four digits", "decimal", 0.0001);
        row("three digits", "cents", 0.001);
        row("distant digit", "cents", 0.3000000001);
        row("out of range", "micros", 1e9);
        row("invalid date", "date", QDate(2027, 2, 30));
        row("year 10000", "date", QDate(10000, 1, 1));
        row("date as time", "dateTime", QDate(2027, 3, 1));
        row("invalid time", "dateTime", QDateTime());
        row("text as set", "set", u"a"_s);
        row("number in set", "set", QVariantList{1});
        row("long element", "set", QStringList{QString(2001, u'a')});
        row("list as map", "map", QVariantList());
        row("nested NaN", "map", QVariantMap{{u"a"_s, qQNaN()}});
        row("nested point", "json", QVariantList{QPoint()});
        row("text as JSON", "json", u"[]"_s);
        row("too many bytes", "json", QStringList{QString(20'000, u'a')});
        row("too many values", "json", QVariantList(400, QVariant(1)));
    }
    void errorNamesInvalidField()
    {
        QFETCH(const QString, field);
        QFETCH(const QVariant, value);
        const Record record = unwrap(store().record(add(1)));
        const auto created = store().create(m_types, {{field, value}});
        const auto updated = store().update(record, {{field, value}});
        QVERIFY(!created && !updated);
        QCOMPARE(created.error(), updated.error());
        const QString detail = created.error().detail;
        QVERIFY2(detail.startsWith(u"the %1 "_s.arg(field)) || detail.endsWith(u"\"%1\""_s.arg(field)),
                 qPrintable(detail));
        QCOMPARE(unwrap(store().records(m_types)), QList{record});
    }

    void columnSortsByValue_data()
    {
        QTest::addColumn<QVariantList>("ascending");
        QTest::newRow("integer") << QVariantList{-1, 9, 10, std::numeric_limits<qint64>::max()};
        QTest::newRow("real") << QVariantList{-1e20, 1e-9, 2.5, 9, 10};
        QTest::newRow("micros") << QVariantList{0.000002, 0.00001, 9, 10};
        QTest::newRow("date") << QVariantList{QDate(999, 12, 31), QDate(2027, 2, 1), QDate(2027, 10, 1)};
    }
    void columnSortsByValue()
    {
        QFETCH(const QVariantList, ascending);
        const QString field = QString::fromLatin1(QTest::currentDataTag());
        QList<RecordId> ids;
        for (auto value = ascending.rbegin(); value != ascending.rend(); ++value)
            ids.prepend(unwrap(store().create(m_types, {{field, *value}})));
        const auto readId = [](const Statement &row) -> Result<RecordId> { return row.id<RecordId>(0); };
        const QString sql = u"SELECT local_id FROM types ORDER BY \"%1\""_s.arg(field);
        QCOMPARE(unwrap(selectAll(*m_fixture->connection, sql, readId)), ids);
    }

    /// Otherwise, the local state would differ from the server state.
    void keepsNotationOfOtherClient()
    {
        const Fields fields{{u"real"_s, JsonText{"1.0E-9"}}};
        QCOMPARE(unwrap(store().record(unwrap(store().create(m_types, fields)))).fields, fields);
    }

    void lastUpdateOfSameRecordWins_data()
    {
        QTest::addColumn<int>("number");
        QTest::addColumn<bool>("isSynced");
        QTest::newRow("initial value, unsent") << 1 << false;
        QTest::newRow("initial value, synced") << 1 << true;
        QTest::newRow("third value, synced") << 3 << true;
    }
    void lastUpdateOfSameRecordWins()
    {
        QFETCH(const int, number);
        QFETCH(const bool, isSynced);
        const Record held = addSynced(1);
        unwrap(store().update(held, {{u"integer"_s, 2}}));
        if (isSynced)
            acknowledge(2);
        unwrap(store().update(held, {{u"integer"_s, number}}));
        QCOMPARE(numbers(store()), QList{number});
        if (isSynced)
            QCOMPARE(m_fixture->lastOperation(held.id).baseVersion.value_or(-1), 2);
        QVERIFY(store().remove(held));
    }

    void unseenChangeIsNeitherDeletedNorKeptSilently()
    {
        const Record held = addSynced(1);
        pull({typeCollection(), held.id,
              makeServerState(2, unwrap(held.collection.toFields({{u"integer"_s, 2}})))});
        QCOMPARE(store().remove(held).error().kind, ErrorKind::Stale);
        QCOMPARE(store().update(held, {{u"integer"_s, 1}}).error().kind, ErrorKind::Stale);
        unwrap(store().update(held, {{u"text"_s, u"a"_s}}));
        QCOMPARE(numbers(store()), QList{2});
        QVERIFY(store().remove(unwrap(store().record(held.id))));
    }

    void mergeWaitsForNewerApplication_data()
    {
        QTest::addColumn<bool>("isUpdated");
        QTest::addColumn<int>("remoteNumber");
        QTest::newRow("application is updated") << true << 1;
        QTest::newRow("text is shortened") << false << 1;
        QTest::newRow("real conflict remains") << true << 3;
    }

    /// Another device has saved a text that is too long for the descriptor of this device.
    void mergeWaitsForNewerApplication()
    {
        QFETCH(const bool, isUpdated);
        QFETCH(const int, remoteNumber);
        const Record held = addSynced(1);
        const auto remote = [&](qint64 version, const QString &text) {
            const Fields fields = unwrap(typeCollection().toFields({{u"integer"_s, remoteNumber}}));
            return makeServerState(version, withField(fields, "text", text));
        };
        QString text(2001, u'a');
        pull({typeCollection(), held.id, remote(2, text), u"too long"_s});
        unwrap(store().update(held, {{u"integer"_s, 2}}));
        unwrap(m_fixture->syncStore->recordConflict(
            m_fixture->lease(), attemptOutcome(AttemptResult::Conflict), remote(2, text)));

        const Record blocked = unwrap(RecordStore::open(m_fixture->handle()))->record(held.id).value();
        QCOMPARE(blocked.sync.errorCode, clientcode::outdated);
        for (const Result<void> &result :
             {store().resolve(blocked, KeptVersion::Local), store().resolve(blocked, KeptVersion::Remote),
              store().resolveConflict({held.id, 2, blocked.fields, {}}), store().sendAsNew(held.id)})
            QVERIFY(!result && result.error().detail.contains(u"update the application"));
        QCOMPARE(unwrap(store().resolveAllConflicts(KeptVersion::Local)), 0);

        std::unique_ptr<RecordStore> updated;
        if (isUpdated) {
            m_fixture->schema.collections.last().fields.first().maximumCodePoints = 3000;
            updated = unwrap(RecordStore::open(m_fixture->handle()));
        } else {
            text = u"short"_s;
            pull({typeCollection(), held.id, remote(3, text)});
        }
        if (remoteNumber != 1) {
            QCOMPARE(unwrap(updated->record(held.id)).conflictingFields, QStringList{u"integer"_s});
            QCOMPARE(unwrap(updated->resolveAllConflicts(KeptVersion::Local)), 1);
        }
        const Record merged = unwrap(store().record(held.id));
        QCOMPARE(merged.sync, SyncStatus({SyncState::Pending, {}, {}}));
        QCOMPARE(merged.values(), QVariantMap({{u"integer"_s, 2}, {u"text"_s, text}}));
    }

    void rejectsRecordOfAnotherAccount()
    {
        const RecordId id = RecordId::derived({}, "id");
        DatabaseHandle local = m_fixture->handle();
        local.account = AccountId(1);
        const auto other = unwrap(RecordStore::open(local));
        unwrap(other->create(m_types, id, {{u"integer"_s, 1}}));
        unwrap(store().create(m_types, id, {{u"integer"_s, 1}}));
        for (const Record &held : {unwrap(other->record(id)), unwrap(other->records(m_types)).constFirst()}) {
            QCOMPARE(store().update(held, {{u"integer"_s, 2}}).error().kind, ErrorKind::InvalidArgument);
            QCOMPARE(store().remove(held).error().kind, ErrorKind::InvalidArgument);
            QCOMPARE(store().resolve(held, KeptVersion::Local).error().kind, ErrorKind::InvalidArgument);
        }
        QCOMPARE(numbers(store()), QList{1});
    }

    void transactionIsOneUndoStepAndSignalsAfterCommit()
    {
        const Record kept = unwrap(store().record(add(1)));
        const Record removed = unwrap(store().record(add(2)));
        const auto other = unwrap(RecordStore::open(m_fixture->handle()));
        const QSignalSpy changes(&store(), &RecordStore::recordsChanged);
        unwrap(store().transaction([&]() -> Result<void> {
            TRY(store().update(kept, {{u"integer"_s, 10}}));
            TRY(store().update(removed, {{u"integer"_s, 20}}));
            TRY(store().transaction([&] { return store().remove(removed); }));
            TRY_ASSIGN(const RecordDetails added, store().details(add(3)));
            TRY(store().update(added.record, {{u"integer"_s, 30}}));
            const bool isIsolated = changes.isEmpty() && numbers(*other) == QList{1, 2};
            return isIsolated && numbers(store()) == QList{10, 30} ? Result<void>() : Error();
        }));
        QCOMPARE(changes.size(), 1);
        QCOMPARE(numbers(*other), (QList{10, 30}));
        for (int round = 0; round < 2; ++round) {
            unwrap(store().undo());
            QCOMPARE(numbers(store()), (QList{1, 2}));
            unwrap(store().redo());
            QCOMPARE(numbers(store()), (QList{10, 30}));
        }
    }

    void undoRevertsWholeTransactionOrNothing()
    {
        const int count = 60;
        RecordId first;
        unwrap(store().transaction([&] {
            first = add(1);
            for (int i = 1; i < count; ++i)
                add(1);
        }));
        unwrap(store().undo());
        QVERIFY(numbers(store()).isEmpty());
        unwrap(store().redo());

        // Undo reaches the first record last, and never overwrites the change of another process.
        const auto other = unwrap(RecordStore::open(m_fixture->handle()));
        unwrap(other->update(unwrap(other->record(first)), {{u"integer"_s, 2}}));
        QCOMPARE(store().undo().error().kind, ErrorKind::Stale);
        QCOMPARE(numbers(store()).size(), count);
        QVERIFY(!store().undoState().undo);
    }

    void ignoredErrorFailsTransaction_data()
    {
        QTest::addColumn<int>("step");
        for (int step = 0; const char *name : {"invalid value", "missing record", "nested error", "undo"})
            QTest::newRow(name) << step++;
    }
    void ignoredErrorFailsTransaction()
    {
        QFETCH(const int, step);
        add(1);
        const UndoState undoState = store().undoState();
        const QSignalSpy changes(&store(), &RecordStore::recordsChanged);
        const auto fail = [&] {
            switch (step) {
            case 0: return store().create(m_types, {{u"integer"_s, 0.5}}).error();
            case 1: return store().remove({RecordId::derived({}, "missing")}).error();
            case 2: return store().transaction([] { return Error{ErrorKind::Canceled, {}}; }).error();
            default: return store().undo().error();
            }
        };
        Error error;
        const auto result = store().transaction([&] {
            add(2);
            error = fail();
            QVERIFY(!store().create(m_types, {}));
        });
        QCOMPARE(result.error(), error);
        QCOMPARE(numbers(store()), QList{1});
        QCOMPARE(store().undoState(), undoState);
        QVERIFY(changes.isEmpty());
        add(3);
    }

    void applyMakesAllChangesOrNone()
    {
        const auto fieldsOf = [](const QVariant &number) {
            return unwrap(typeCollection().toFields({{u"integer"_s, number}}));
        };
        QList<RecordChange> changes = {{{}, std::nullopt, fieldsOf(2), m_types}};
        unwrap(store().transaction([&] {
            while (changes.size() <= 60)
                changes.append({add(1), fieldsOf(1), fieldsOf(2), m_types});
        }));
        QList<RecordChange> invalid = changes;
        invalid.last().after->set(u"integer"_s, true);
        QVERIFY(!store().apply(MutationKind::Edit, invalid));
        QCOMPARE(numbers(store()), QList<int>(60, 1));
        unwrap(store().apply(MutationKind::Edit, changes));
        QCOMPARE(numbers(store()), QList<int>(61, 2));
    }

    void appliesPolicyToGivenId_data()
    {
        using Policy = InsertPolicy;
        QTest::addColumn<IdState>("state");
        QTest::addColumn<Policy>("policy");
        QTest::addColumn<InsertOutcome>("outcome");
        QTest::addColumn<QList<int>>("numbers");
        QTest::newRow("unused") << IdState::Unused << Policy() << InsertOutcome::Created << QList{2};
        QTest::newRow("keep") << IdState::Present << Policy() << InsertOutcome::Kept << QList{1};
        QTest::newRow("overwrite") << IdState::Present << Policy{.ifPresent = Policy::IfPresent::Overwrite}
                                   << InsertOutcome::Overwritten << QList{2};
        QTest::newRow("skip") << IdState::Deleted << Policy() << InsertOutcome::Skipped << QList<int>();
        QTest::newRow("restore") << IdState::Deleted << Policy{.ifDeleted = Policy::IfDeleted::Restore}
                                 << InsertOutcome::Restored << QList{2};
    }
    void appliesPolicyToGivenId()
    {
        QFETCH(const IdState, state);
        QFETCH(const InsertPolicy, policy);
        const RecordId id = RecordId::derived({}, "id");
        if (state != IdState::Unused)
            unwrap(store().create(m_types, id, {{u"integer"_s, 1}}));
        if (state == IdState::Deleted)
            unwrap(store().remove({id}));
        QCOMPARE(unwrap(store().idStates({id})), QList{state});
        QTEST(unwrap(store().create(m_types, id, {{u"integer"_s, 2}}, policy)), "outcome");
        QTEST(numbers(store()), "numbers");
    }

    void insertsAllRecordsOrNone()
    {
        const RecordId id = RecordId::derived({}, "id");
        QVERIFY(
            !store().insert(m_types, {{id, {}}, {m_fixture->add(1), {}}})); // The second id is an entry's.
        QVERIFY(numbers(store()).isEmpty());
        const QList<InsertResult> results = unwrap(store().insert(m_types, {{id, {}}, {{}, {}}, {id, {}}}));
        QCOMPARE(results.last().outcome, InsertOutcome::Kept);
        QVERIFY(store().record(results[1].id));
        QCOMPARE(numbers(store()).size(), 2);
    }

private:
    RecordStore &store() { return *m_fixture->store; }
    RecordId add(int number) { return unwrap(store().create(m_types, {{u"integer"_s, number}})); }

    Record addSynced(int number)
    {
        const RecordId id = add(number);
        acknowledge(1);
        return unwrap(store().record(id));
    }

    void acknowledge(qint64 version)
    {
        const Lease lease = m_fixture->lease();
        m_fixture->acknowledge(lease, makeServerState(version, lease.operation.fields.value()));
    }

    void pull(const RemoteRecord &remote)
    {
        SyncStore &syncStore = *m_fixture->syncStore;
        unwrap(syncStore.applyChanges(unwrap(syncStore.pullPosition()), {remote}, u"next"_s, true));
    }

    /// Returns the field `integer` of all records that are not deleted, in ascending order.
    QList<int> numbers(const RecordStore &source) const
    {
        QList<int> found;
        for (const Record &record : unwrap(source.records(m_types)))
            if (!record.deleted)
                found += record.value(u"integer"_s).toInt();
        std::ranges::sort(found);
        return found;
    }

    const QString m_types = typeCollection().name;
    const QLocale m_initialLocale;
    std::unique_ptr<StoreFixture> m_fixture;
};

DAYBOOK_TEST(TestRecordWrites)

} // namespace daybook::tst_recordwrites

#include "tst_recordwrites.moc"
