#include "sync/itemmodels/recordeditor.h"
#include "sync/widgets/recorddelegate.h"
#include "tests/library/taskfixture.h"

#include <QCompleter>
#include <QJsonArray>
#include <QLineEdit>
#include <QSignalSpy>
#include <QSortFilterProxyModel>
#include <QTableView>

namespace daybook::tst_recordmodel {

using namespace tasktest;

class TestRecordModel : public QObject, TaskFixture
{
    Q_OBJECT

    /// Returns another connection, whose changes the model does not see before Database::reload().
    std::unique_ptr<Database> worker() const
    {
        auto database = std::make_unique<Database>();
        if (!database->open(m_database->handle()))
            qFatal("Cannot open the handle");
        return database;
    }

private Q_SLOTS:
    void initTestCase() { startServer(); }
    void init() { openLaptop(); }
    void cleanup() { closeLaptop(); }

    void followsChangesOfItsCollection()
    {
        const RecordId first = add(u"b"_s);
        const QPersistentModelIndex kept = m_model->index(0, Title);
        QVERIFY(m_database->create(u"notes"_s, QVariantMap{{u"title"_s, u"x"_s}}));
        const RecordId second = add(u"a"_s);
        QCOMPARE(texts(*m_model), u"a b");
        QVERIFY(m_database->remove(stored(second)));
        QCOMPARE(texts(*m_model), u"b");
        QVERIFY(m_database->undo());
        QCOMPARE(kept.data(RecordModel::RecordIdRole), first.toString());
        QCOMPARE(m_database->count(Query(tasks.name)).value(), 2);
        QCOMPARE(m_model->syncStateColumn(), Sync);
        QCOMPARE(m_model->columnOf(u"due"_s), Due);
        QCOMPARE(m_model->headerData(Price, Qt::Horizontal), u"price"_s);

        QVERIFY(worker()->remove(stored(first)));
        QVERIFY(m_database->reload());
        WAIT_COMPARE(texts(*m_model), u"a");
    }

    void followsQueryAndSortColumn()
    {
        for (const auto &[title, price] :
             {std::pair(u"a"_s, 10.0), {u"b"_s, 100}, {u"c"_s, 2.5}, {u"d"_s, 9}})
            add(title, {{u"price"_s, price}});
        QSortFilterProxyModel proxy;
        proxy.setSourceModel(m_model.get());
        proxy.sort(Price);
        QCOMPARE(texts(proxy, Price), u"2.5 9 10 100");

        m_model->sort(Price, Qt::DescendingOrder);
        WAIT_COMPARE(texts(*m_model), u"b a d c");
        m_model->setQuery(Query(tasks.name).where(u"price"_s, Query::Less, 50).limit(2));
        WAIT_COMPARE(texts(*m_model), u"a d");
        add(u"e"_s, {{u"price"_s, 9.5}});
        WAIT_COMPARE(texts(proxy), u"e a");
        m_model->setQuery(Query(u"notes"_s));
        QCOMPARE(m_model->rowCount(), 0);
        QCOMPARE(m_model->columnCount(), 2);
    }

    void reportsInvalidQuery()
    {
        RecordModel model(m_database.get(), Query(tasks.name).orderBy(u"color"_s));
        const QSignalSpy failures(&model, &RecordModel::readFailed);
        WAIT_COMPARE(failures.size(), 1);
        QVERIFY(failures.first().first().value<Error>().detail.contains(u"color"));
    }

    void savesInput_data()
    {
        QTest::addColumn<int>("column");
        QTest::addColumn<QVariant>("input");
        QTest::addColumn<QVariant>("expected");
        const auto row = [](const char *name, int column, const QVariant &input, const QVariant &expected) {
            QTest::newRow(name) << column << input << expected;
        };
        const QDateTime time = QDateTime::fromString(u"2026-03-01T08:30:00+09:00"_s, Qt::ISODate);
        row("decimal", Price, 0.1, 0.1);
        row("decimal in German", Price, u"1.234,5"_s, 1234.5);
        row("decimal as QVariant shows it", Price, u"82.5"_s, 82.5);
        row("point after a zero", Price, u"0.125"_s, 0.125);
        row("typed zero", Count, u"0"_s, 0);
        row("date in German", Due, u"01.03.2027"_s, march);
        row("date without zeros", Due, u"1.3.2027"_s, march);
        row("time", Start, time, time);
        row("time in German", Start, u"1.3.2027 10:00"_s, QDateTime(march, QTime(10, 0)));
        row("set", Tags, QStringList{u"b"_s, u"a"_s}, QStringList{u"a"_s, u"b"_s});
        row("list as JSON", Extra, QStringList{u"b"_s}, QJsonValue(QJsonArray{u"b"_s}));
    }

    void savesInput()
    {
        QFETCH(int, column);
        QFETCH(QVariant, input);
        QFETCH(QVariant, expected);
        const RecordId id = add(u"a"_s, {});
        const QModelIndex cell = m_model->index(0, column);
        QVERIFY(cell.data(Qt::EditRole).isNull());
        QVERIFY(m_model->setData(cell, input));
        QVariant edited = cell.data(Qt::EditRole);
        QVERIFY(edited.convert(expected.metaType()));
        QCOMPARE(edited, expected);
        QCOMPARE(stored(id).value(tasks.fields[column].name), expected);
        QVERIFY(m_model->setData(cell, {}));
        QCOMPARE(stored(id).fields.names(), QStringList{u"title"_s});
    }

    void rejectsInvalidInput_data()
    {
        QTest::addColumn<int>("column");
        QTest::addColumn<QVariant>("input");
        QTest::newRow("text too long") << int(Title) << QVariant(u"12345678901"_s);
        QTest::newRow("list as text") << int(Title) << QVariant(QStringList{u"a"_s, u"b"_s});
        QTest::newRow("not a number") << int(Price) << QVariant(u"cheap"_s);
        QTest::newRow("ambiguous number") << int(Price) << QVariant(u"1.234"_s);
        QTest::newRow("NaN") << int(Price) << QVariant(qQNaN());
        QTest::newRow("not a date") << int(Due) << QVariant(u"soon"_s);
        QTest::newRow("no century") << int(Due) << QVariant(u"01.02.26"_s);
        QTest::newRow("not a time") << int(Start) << QVariant(u"soon"_s);
        QTest::newRow("not JSON") << int(Extra) << QVariant(QPoint(1, 2));
        QTest::newRow("empty text as JSON") << int(Extra) << QVariant(u""_s);
    }

    void rejectsInvalidInput()
    {
        QFETCH(int, column);
        QFETCH(QVariant, input);
        const RecordId id = add(u"a"_s, {{u"price"_s, 1}, {u"due"_s, march}, {u"extra"_s, QVariantList{1}}});
        const Record before = stored(id);
        const QSignalSpy failures(m_model.get(), &RecordModel::saveFailed);
        QVERIFY(!m_model->setData(m_model->index(0, column), input));
        WAIT_COMPARE(failures.size(), 1);
        QVERIFY(failures.first().first().value<Error>().detail.contains(tasks.fields[column].name));
        QCOMPARE(stored(id), before);
    }

    void showsBooleanAsCheckBox()
    {
        add(u"a"_s);
        const QModelIndex cell = m_model->index(0, Done);
        QVERIFY(cell.flags().testFlag(Qt::ItemIsUserCheckable));
        for (const int state : {Qt::Checked, Qt::Unchecked}) {
            QVERIFY(m_model->setData(cell, state, Qt::CheckStateRole));
            QCOMPARE(cell.data(Qt::CheckStateRole).toInt(), state);
        }
        QVERIFY(!m_model->setData(m_model->index(0, Title), Qt::Checked, Qt::CheckStateRole));
    }

    /// A QML list reads only the first column.
    void providesNamedRoles()
    {
        const RecordId id = add(u"a"_s);
        const QHash<int, QByteArray> roles = m_model->roleNames();
        const QModelIndex row = m_model->index(0, 0);
        QCOMPARE(row.data(roles.key("recordId")), id.toString());
        QCOMPARE(row.data(roles.key("syncState")), u"local_only"_s);
        QCOMPARE(row.data(roles.key("isDeleted")), false);
        const QSignalSpy changes(m_model.get(), &RecordModel::dataChanged);
        QVERIFY(m_model->setData(row, 3, roles.key("price")));
        QCOMPARE(changes.size(), 1);
        QVERIFY(changes.first().last().value<QList<int>>().contains(roles.key("price")));
        QCOMPARE(row.data(roles.key("price")), 3.0);
    }

    void editOfStaleRowKeepsOtherFields()
    {
        const RecordId id = add(u"a"_s);
        QVERIFY(worker()->update(*m_model->record(0), {{u"done"_s, true}}));
        QVERIFY(m_model->setData(m_model->index(0, Title), u"b"_s));
        QCOMPARE(stored(id).values(),
                 QVariantMap({{u"title"_s, u"b"_s}, {u"due"_s, march}, {u"done"_s, true}}));
    }

    void listsTransactionInOrderOfCreation()
    {
        QStringList titles;
        QVERIFY(m_database->transaction([&] {
            for (int i = 0; i < 200; ++i)
                add(titles.emplaceBack(QString::number(i)));
        }));
        const RecordModel model(m_database.get(), Query(tasks.name));
        WAIT_COMPARE(texts(model), titles.join(u' '));
    }

    void setsHeaders()
    {
        QVERIFY(m_model->setHeaderData(Price, Qt::Horizontal, u"Preis"_s));
        QVERIFY(!m_model->setHeaderData(Sync + 1, Qt::Horizontal, u"x"_s));
        signUp();
        QCOMPARE(m_model->headerData(Price, Qt::Horizontal), u"Preis"_s);
    }

    /// The title sorts the row to the end, but the following calls still address the new record.
    void insertedRowIsSavedWhenValid()
    {
        add(u"a"_s);
        m_model->setQuery(m_model->query().where(u"due"_s, Query::Equal, march));
        QVERIFY(m_model->insertRow(0));
        QVERIFY(m_model->submit());
        QVERIFY(m_model->setData(m_model->index(0, Price), 2.5));
        WAIT_VERIFY(!m_model->isLoading());
        QCOMPARE(m_model->index(0, 0).data(RecordModel::SyncStateRole), u"unsaved"_s);
        QVERIFY(!m_model->submit());
        m_model->revert();
        QVERIFY(!m_model->setData(m_model->index(0, Title), u"12345678901"_s));
        QCOMPARE(m_database->count(Query(tasks.name)).value(), 1);

        QVERIFY(m_model->setData(m_model->index(0, Title), u"z"_s));
        QVERIFY(m_model->setData(m_model->index(0, Count), 3));
        QVERIFY(m_model->submit());
        WAIT_COMPARE(texts(*m_model), u"a z");
        QCOMPARE(stored(m_model->ids().last()).values(),
                 QVariantMap({{u"title"_s, u"z"_s}, {u"price"_s, 2.5}, {u"count"_s, 3}, {u"due"_s, march}}));
    }

    void viewFillsOrDropsInsertedRow()
    {
        QTableView view;
        view.setModel(m_model.get());
        view.setItemDelegate(new RecordDelegate(&view));
        for (const Qt::Key key : {Qt::Key_Escape, Qt::Key_Return}) {
            QVERIFY(m_model->insertRow(0));
            view.edit(m_model->index(0, Title));
            const QPointer editor = view.indexWidget(m_model->index(0, Title));
            QTest::keyClicks(editor.data(), u"new"_s);
            QTest::keyClick(editor.data(), key);
            WAIT_VERIFY(!editor);
        }
        QCOMPARE(texts(*m_model), u"new");
        QCOMPARE(m_database->count(Query(tasks.name)).value(), 1);
    }

    void removesRowsAsOneUndoStep()
    {
        for (const QString &title : {u"a"_s, u"b"_s, u"c"_s, u"d"_s})
            add(title);
        m_model->setQuery(m_model->query().limit(10));
        QVERIFY(!m_model->removeRows(3, 2));
        QVERIFY(m_model->removeRow(0) && m_model->removeRows(0, 2));
        QCOMPARE(texts(*m_model), u"d");
        QCOMPARE(m_database->count(Query(tasks.name)).value(), 1);
        QVERIFY(m_database->undo());
        WAIT_COMPARE(texts(*m_model), u"b c d");
    }

    void viewEditsExactText_data()
    {
        QTest::addColumn<int>("column");
        QTest::addColumn<QVariant>("value");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("input");
        QTest::addColumn<QVariant>("expected");
        const auto row = [](const char *name, int column, const QVariant &value, const QString &text,
                            const QString &input, const QVariant &expected) {
            QTest::newRow(name) << column << value << text << input << expected;
        };
        row("latitude", Latitude, 52.520008, u"52,520008"_s, u"-33,868819"_s, -33.868819);
        row("like a group in German", Latitude, 1.234, u"1,234"_s, u"1,235"_s, 1.235);
        row("rounded by the user", Latitude, 52.520008, u"52,520008"_s, u"52,52"_s, 52.52);
        row("64 bits", Count, (1LL << 53) + 1, u"9007199254740993"_s, u"-9007199254740995"_s,
            -(1LL << 53) - 3);
        row("absent", Price, {}, {}, u"0"_s, 0.0);
        row("removed", Price, 1234.5, u"1234,5"_s, {}, {});
        row("date", Due, QDate(1685, 3, 31), u"31.03.1685"_s, u"01.03.2027"_s, march);
        row("time", Start, tokyoTime, u"2026-03-01T08:30:15.250+09:00"_s, u"2026-03-02T08:30:15.250+09:00"_s,
            tokyoTime.addDays(1));
    }

    void viewEditsExactText()
    {
        QFETCH(int, column);
        QFETCH(QVariant, value);
        QFETCH(QString, text);
        QFETCH(QString, input);
        QFETCH(QVariant, expected);
        const RecordId id = add(u"a"_s, {{tasks.fields[column].name, value}});
        const Record before = stored(id);
        const QModelIndex cell = m_model->index(0, column);
        QTableView view;
        view.setModel(m_model.get());
        const auto commit = [&] {
            QTest::keyClick(view.indexWidget(cell), Qt::Key_Return);
            WAIT_VERIFY(!view.indexWidget(cell));
        };
        const QSignalSpy failures(m_model.get(), &RecordModel::saveFailed);
        view.edit(cell); // Qt's own editor
        commit();
        QCOMPARE(stored(id), before);
        QCOMPARE(failures.size(), 0);

        view.setItemDelegate(new RecordDelegate(&view));
        view.edit(cell);
        QCOMPARE(view.indexWidget(cell)->property("text").toString(), text);
        commit();
        QCOMPARE(stored(id), before);

        view.edit(cell);
        view.indexWidget(cell)->setProperty("text", input);
        commit();
        QCOMPARE(stored(id).fields,
                 tasks.toFields({{tasks.fields[column].name, expected}}, before.fields).value());
    }

    void delegateShowsAllDigitsAndOneBadge()
    {
        add(u"a"_s);
        QCOMPARE(RecordDelegate().displayText(1234.520008, QLocale()), u"1.234,520008");
        QCOMPARE(RecordDelegate().displayText(QDate(1926, 5, 1), QLocale()), u"01.05.1926");
        QCOMPARE(RecordDelegate().displayText(tokyoTime.toOffsetFromUtc(15 * 60), QLocale()),
                 u"28.02.2026 23:45 UTC+00:15");
        QVERIFY(!m_model->index(0, Title).data(RecordModel::SyncStatusRole).isValid());
        QVERIFY(m_model->index(0, Sync).data(RecordModel::SyncStatusRole).isValid());
    }

    void syncKeepsInputOfQtEditor_data()
    {
        QTest::addColumn<int>("count");
        QTest::newRow("one acknowledgment") << 1;
        QTest::newRow("a batch") << 300;
    }

    void syncKeepsInputOfQtEditor()
    {
        QFETCH(int, count);
        signUp();
        m_database->setWorkingOffline(true);
        for (int i = 0; i < count; ++i)
            add(u"a"_s);
        QTableView view;
        view.setModel(m_model.get());
        view.edit(m_model->index(0, Title));
        const QPointer editor = qobject_cast<QLineEdit *>(view.indexWidget(m_model->index(0, Title)));
        QTest::keyClicks(editor.data(), u"mine"_s);
        m_database->setWorkingOffline(false);
        WAIT_COMPARE(m_database->count(Query(tasks.name).whereSyncState({SyncState::Synced})).value(), count);
        QVERIFY(m_database->reload());
        WAIT_VERIFY(!m_model->isLoading());
        QCOMPARE(m_model->index(0, 0).data(RecordModel::SyncStateRole), u"synced"_s);
        QCOMPARE(editor->text(), u"mine");
    }

    /// The completer reads the model, and the proxy model moves the edited row.
    void concurrentChangeInViewIsConflict()
    {
        signUp();
        const RecordId id = add(u"a"_s);
        add(u"m"_s);
        QSortFilterProxyModel proxy;
        proxy.setSourceModel(m_model.get());
        proxy.setSortRole(Qt::EditRole);
        proxy.sort(Title);
        QTableView view;
        view.setModel(&proxy);
        view.setItemDelegate(new RecordDelegate(&view));
        view.show();
        view.edit(proxy.index(0, Title));
        const QPointer editor = qobject_cast<QLineEdit *>(view.indexWidget(proxy.index(0, Title)));
        QTest::keyClicks(editor.data(), u"mine"_s);
        changeOnPhone(id, {{u"title"_s, u"theirs"_s}});
        QCOMPARE(texts(proxy), u"m theirs");
        QCompleter completer(m_model.get());
        completer.setCompletionPrefix(u"the"_s);
        QCOMPARE(completer.currentCompletion(), u"theirs");
        QVERIFY(m_database->reload());
        WAIT_VERIFY(!m_model->isLoading());
        QVERIFY(editor);
        QCOMPARE(editor->text(), u"mine");

        QTest::keyClick(editor.data(), Qt::Key_Return);
        WAIT_COMPARE(stored(id).sync.state, SyncState::Conflict);
        QCOMPARE(stored(id).value(u"title"_s), u"mine"_s);
    }

    void proxyFilterKeepsInput()
    {
        signUp();
        const RecordId id = add(u"a"_s);
        QSortFilterProxyModel proxy;
        proxy.setSourceModel(m_model.get());
        proxy.setFilterFixedString(u"a"_s);
        QTableView view;
        view.setModel(&proxy);
        view.setItemDelegate(new RecordDelegate(&view));
        view.edit(proxy.index(0, Title));
        QTest::keyClicks(view.indexWidget(proxy.index(0, Title)), u"mine"_s);
        changeOnPhone(id, {{u"title"_s, u"theirs"_s}});
        WAIT_COMPARE(stored(id).sync.state, SyncState::Conflict);
        QCOMPARE(stored(id).value(u"title"_s), u"mine"_s);
    }

    void editedRowStays_data()
    {
        QTest::addColumn<QVariantMap>("changes");
        QTest::newRow("filtered") << QVariantMap{{u"due"_s, march.addDays(1)}};
        QTest::newRow("deleted") << QVariantMap();
    }

    void editedRowStays()
    {
        QFETCH(QVariantMap, changes);
        const bool isDeleted = changes.isEmpty();
        signUp();
        const RecordId id = add(u"a"_s);
        const RecordId neighbor = add(u"m"_s);
        m_model->setQuery(m_model->query().where(u"due"_s, Query::Equal, march));
        const QSignalSpy failures(m_model.get(), &RecordModel::saveFailed);
        QTableView view;
        view.setModel(m_model.get());
        view.setItemDelegate(new RecordDelegate(&view));
        view.edit(m_model->index(0, Title));
        const QPointer editor = qobject_cast<QLineEdit *>(view.indexWidget(m_model->index(0, Title)));
        QTest::keyClicks(editor.data(), u"b"_s);

        changeOnPhone(id, changes);
        QVERIFY(m_database->reload());
        WAIT_VERIFY(!m_model->isLoading());
        QCOMPARE(texts(*m_model), u"a m");
        QCOMPARE(m_model->index(0, Title).data(RecordModel::IsDeletedRole).toBool(), isDeleted);

        QVERIFY(editor);
        QTest::keyClicks(editor.data(), u"c\r"_s);
        WAIT_VERIFY(!editor);
        QCOMPARE(failures.size(), 0);
        WAIT_COMPARE(stored(id).sync.state, isDeleted ? SyncState::Conflict : SyncState::Synced);
        QCOMPARE(stored(id).value(u"title"_s), u"bc"_s);
        WAIT_COMPARE(texts(*m_model), isDeleted ? u"bc m"_s : u"m"_s);
        QCOMPARE(stored(neighbor).value(u"title"_s), u"m"_s);
    }

    void newQueryKeepsOnlyRowWithUnsavedInput()
    {
        RecordEditor modified(m_database.get());
        RecordEditor untouched(m_database.get());
        modified.setRecordId(add(u"a"_s).toString());
        untouched.setRecordId(add(u"b"_s).toString());
        add(u"m"_s);
        modified.setValue(u"price"_s, 1);
        m_model->setQuery(m_model->query().search(u"m"_s));
        WAIT_VERIFY(!m_model->isLoading());
        QCOMPARE(texts(*m_model), u"a m");
        modified.revert();
        WAIT_COMPARE(texts(*m_model), u"m");
    }

    void becomesEmptyBeforeAccountChanges()
    {
        add(u"local"_s);
        signUp();
        QCOMPARE(m_model->rowCount(), 0);
        add(u"a"_s);
        m_model->sort(Price); // The result of this scan must not appear in the next account.
        int rowsDuringChange = -1;
        connect(m_database.get(), &Database::accountAboutToChange, m_model.get(),
                [&] { rowsDuringChange = m_model->rowCount(); });
        m_database->signOut();
        QCOMPARE(rowsDuringChange, 0);
        WAIT_VERIFY(!m_model->isLoading());
        QCOMPARE(texts(*m_model), u"local");

        m_database.reset();
        QCOMPARE(m_model->rowCount(), 0);
    }
};

DAYBOOK_TEST(TestRecordModel)

} // namespace daybook::tst_recordmodel

#include "tst_recordmodel.moc"
