#include "sync/store/accountrepository.h"
#include "sync/store/opendatabase.h"
#include "sync/store/recordlistmodel.h"
#include "sync/store/recordstore.h"
#include "tests/support/fakeclock.h"
#include "tests/support/testing.h"

#include <QAbstractItemModelTester>
#include <QSignalSpy>
#include <QTemporaryDir>

namespace daybook::tst_recordlistmodel {

using namespace Qt::StringLiterals;

enum Column { Title, Price, Due, Done, Tags, ColumnCount };

const Collection tasks{u"tasks"_s,
                       {{u"title"_s, Field::Text, true, 10},
                        {u"price"_s, Field::Decimal},
                        {u"due"_s, Field::DateTime},
                        {u"done"_s, Field::Boolean},
                        {u"tags"_s, Field::Json}}};
const Schema schema{{tasks, {u"notes"_s, {{u"title"_s}}}}};

class TestRecordListModel : public QObject
{
    Q_OBJECT

    std::unique_ptr<RecordStore> openStore()
    {
        const QString path = m_folder->filePath(u"tasks.sqlite"_s);
        const AccountId account = AccountRepository(*openDatabase(path, schema).value()).current()->id;
        return RecordStore::open({path, schema, account, &m_clock, &m_random}).value();
    }

    RecordId add(RecordStore &store, const QString &title, const QString &collection = tasks.name)
    {
        m_clock.setNow(m_clock.now() + Milliseconds(1));
        return store.create(collection, {{u"title"_s, title}}).value();
    }

    QString titles() const
    {
        QString text;
        for (int row = 0; row < m_model->rowCount(); ++row)
            text += m_model->index(row, Title).data().toString();
        return text;
    }

    FakeClock m_clock;
    SeededRandom m_random{1};
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<RecordStore> m_store;
    std::unique_ptr<RecordListModel> m_model;

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_store = openStore();
        m_model = std::make_unique<RecordListModel>(tasks);
        new QAbstractItemModelTester(m_model.get(), m_model.get());
        m_model->setStore(m_store.get());
    }

    void cleanup()
    {
        m_model.reset();
        m_store.reset();
    }

    void listsOneCollectionInCreationOrder()
    {
        add(*m_store, u"b"_s);
        add(*m_store, u"x"_s, u"notes"_s);
        add(*m_store, u"a"_s);
        QCOMPARE(titles(), u"ba");
        m_model->setStore(m_store.get());
        QCOMPARE(titles(), u"ba");
        QCOMPARE(m_model->columnCount(), ColumnCount);
        QCOMPARE(m_model->headerData(Price, Qt::Horizontal), u"price"_s);
    }

    void changesSingleRows()
    {
        const RecordId first = add(*m_store, u"a"_s);
        add(*m_store, u"b"_s);
        const QPersistentModelIndex second = m_model->index(1, Title);
        QSignalSpy changes(m_model.get(), &RecordListModel::dataChanged);
        QVERIFY(m_model->setData(second, u"c"_s));
        QCOMPARE(changes.size(), 1);
        QCOMPARE(changes.first().first().toModelIndex().row(), 1);
        m_model->refresh({first});
        QCOMPARE(changes.size(), 1);

        QVERIFY(m_store->remove({first}));
        QCOMPARE(titles(), u"c");
        QCOMPARE(second.row(), 0);
        QVERIFY(m_store->undo());
        QCOMPARE(titles(), u"ac");
        QCOMPARE(second.row(), 1);
    }

    void refreshReadsChangesOfAnotherConnection()
    {
        const RecordId removed = add(*m_store, u"a"_s);
        const auto other = openStore();
        const RecordId added = add(*other, u"b"_s);
        QVERIFY(other->remove({removed}));
        QCOMPARE(titles(), u"a");
        m_model->refresh({removed, added, RecordId::random(m_random)});
        QCOMPARE(titles(), u"b");
    }

    void savesEachFieldType_data()
    {
        QTest::addColumn<int>("column");
        QTest::addColumn<QVariant>("input");
        QTest::addColumn<QVariant>("expected");
        const QDateTime time = QDateTime::fromString(u"2026-03-01T08:30:00+09:00"_s, Qt::ISODate);
        QTest::newRow("text") << int(Title) << QVariant(u"b"_s) << QVariant(u"b"_s);
        QTest::newRow("decimal as text") << int(Price) << QVariant(u"12.50"_s) << QVariant(u"12.5"_s);
        QTest::newRow("decimal as number") << int(Price) << QVariant(0.1) << QVariant(u"0.1"_s);
        QTest::newRow("time") << int(Due) << QVariant(time) << QVariant(time);
        QTest::newRow("boolean") << int(Done) << QVariant(true) << QVariant(true);
        QTest::newRow("JSON") << int(Tags) << QVariant(u"[1, 2]"_s) << QVariant(u"[1,2]"_s);
    }

    void savesEachFieldType()
    {
        QFETCH(int, column);
        QFETCH(QVariant, input);
        QFETCH(QVariant, expected);
        const RecordId id = add(*m_store, u"a"_s);
        const QModelIndex cell = m_model->index(0, column);
        QVERIFY(m_model->setData(cell, input));
        QCOMPARE(cell.data(Qt::EditRole).toString(), expected.toString()); // The text includes a UTC offset.
        QCOMPARE(m_store->record(id)->fields, m_model->record(0).fields);

        const bool isOptional = column != Title;
        QCOMPARE(m_model->setData(cell, {}), isOptional);
        QCOMPARE(m_store->record(id)->fields.names(), QStringList{u"title"_s});
    }

    void reportsInvalidInput_data()
    {
        QTest::addColumn<int>("column");
        QTest::addColumn<QString>("input");
        QTest::newRow("text too long") << int(Title) << u"12345678901"_s;
        QTest::newRow("not a number") << int(Price) << u"cheap"_s;
        QTest::newRow("not a time") << int(Due) << u"soon"_s;
        QTest::newRow("not JSON") << int(Tags) << u"[1,"_s;
    }

    void reportsInvalidInput()
    {
        QFETCH(int, column);
        QFETCH(QString, input);
        const RecordId id = add(*m_store, u"a"_s);
        const Record before = *m_store->record(id);
        QSignalSpy failures(m_model.get(), &RecordListModel::failed);
        QVERIFY(!m_model->setData(m_model->index(0, column), input));
        QCOMPARE(failures.size(), 1);
        QCOMPARE(*m_store->record(id), before);
    }

    void showsBooleanAsCheckBox()
    {
        add(*m_store, u"a"_s);
        const QModelIndex cell = m_model->index(0, Done);
        QVERIFY(cell.flags().testFlag(Qt::ItemIsUserCheckable));
        for (const int state : {Qt::Checked, Qt::Unchecked}) {
            QVERIFY(m_model->setData(cell, state, Qt::CheckStateRole));
            QCOMPARE(cell.data(Qt::CheckStateRole).toInt(), state);
        }
        QVERIFY(!m_model->setData(m_model->index(0, Title), Qt::Checked, Qt::CheckStateRole));
    }

    void providesNamedRoles()
    {
        const RecordId id = add(*m_store, u"a"_s);
        const QHash<int, QByteArray> roles = m_model->roleNames();
        const QModelIndex row = m_model->index(0, 0);
        QCOMPARE(row.data(roles.key("recordId")), id.toString());
        QCOMPARE(row.data(roles.key("syncState")), int(SyncState::LocalOnly));
        QCOMPARE(row.data(roles.key("isDeleted")), false);
        QVERIFY(m_model->setData(row, u"3"_s, roles.key("price")));
        QCOMPARE(row.data(roles.key("price")), u"3"_s);
        QCOMPARE(row.data(roles.key("title")), u"a"_s);
    }

    void editOfStaleRowKeepsOtherFields()
    {
        const RecordId id = add(*m_store, u"a"_s);
        const Fields base = m_model->record(0).fields;
        QVERIFY(openStore()->update({id, base, {}, Fields(base).set(u"done"_s, true)}));
        QVERIFY(m_model->setData(m_model->index(0, Title), u"b"_s));
        QCOMPARE(m_store->record(id)->fields, Fields({{u"title"_s, u"b"_s}, {u"done"_s, true}}));
    }

    void reportsUnknownCollection()
    {
        RecordListModel model({u"unknown"_s});
        QSignalSpy failures(&model, &RecordListModel::failed);
        model.setStore(m_store.get());
        QCOMPARE(failures.size(), 1);
    }

    void becomesEmptyIfStoreIsDestroyed()
    {
        const RecordId id = add(*m_store, u"a"_s);
        m_store.reset();
        m_model->refresh({id});
        QCOMPARE(m_model->rowCount(), 0);
    }
};

DAYBOOK_TEST(TestRecordListModel)

} // namespace daybook::tst_recordlistmodel

#include "tst_recordlistmodel.moc"
