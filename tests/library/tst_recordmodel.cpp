#include "sync/database.h"
#include "sync/itemmodels/recordmodel.h"
#include "sync/widgets/recorddelegate.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"

#include <QAbstractItemModelTester>
#include <QCheckBox>
#include <QComboBox>
#include <QDataWidgetMapper>
#include <QDateEdit>
#include <QDoubleSpinBox>
#include <QJsonArray>
#include <QLineEdit>
#include <QSignalSpy>
#include <QSortFilterProxyModel>
#include <QStandardItemModel>
#include <QTableView>
#include <QTemporaryDir>

namespace daybook::tst_recordmodel {

using namespace Qt::StringLiterals;

enum Column { Title, Price, Due, Done, Count, Start, Tags, Extra, Latitude, Sync };

/// A task that is done must have a due date.
Result<void> validateTask(const Fields &fields)
{
    if (fields.get<bool>(u"done"_s) && !fields.contains(u"due"_s))
        return Error{ErrorKind::InvalidArgument, u"the due date is missing"_s};
    return {};
}

const Collection tasks{.name = u"tasks"_s,
                       .fields = {{u"title"_s, Field::Text, true, 10},
                                  {u"price"_s, Field::Decimal},
                                  {u"due"_s, Field::Date},
                                  {u"done"_s, Field::Boolean},
                                  {u"count"_s, Field::Integer},
                                  {u"start"_s, Field::DateTime},
                                  {u"tags"_s, Field::TextSet},
                                  {u"extra"_s, Field::Json},
                                  {u"latitude"_s, Field::Real}},
                       .validate = validateTask};
const Schema schema{{tasks, {u"notes"_s, {{u"title"_s}}}}};
const QDate march(2027, 3, 1);
const QDateTime tokyoTime = QDateTime::fromString(u"2026-03-01T08:30:15.250+09:00"_s, Qt::ISODate);

/// Returns the widget with default settings that a form would use for \p column.
std::unique_ptr<QWidget> createWidget(int column)
{
    switch (column) {
    case Title: {
        auto comboBox = std::make_unique<QComboBox>();
        comboBox->addItems({u"a"_s, u"c"_s});
        return comboBox;
    }
    case Due: return std::make_unique<QDateEdit>();
    case Count: return std::make_unique<QSpinBox>();
    case Start: return std::make_unique<QDateTimeEdit>();
    default: return std::make_unique<QDoubleSpinBox>();
    }
}

/// A form of plain Qt widgets that shows the first row of a model.
struct Form
{
    Form(QAbstractItemModel &model, QDataWidgetMapper::SubmitPolicy policy)
    {
        mapper.setModel(&model);
        mapper.setSubmitPolicy(policy);
        mapper.addMapping(&title, Title);
        mapper.addMapping(&price, Price);
        mapper.addMapping(&done, Done);
        mapper.addMapping(&due, Due);
        mapper.toFirst();
    }

    /// Saves as the user would: by a button, or by moving the focus through all widgets.
    bool save()
    {
        if (mapper.submitPolicy() == QDataWidgetMapper::ManualSubmit)
            return mapper.submit();
        for (QWidget *widget : QWidgetList{&title, &price, &done, &due}) {
            QFocusEvent event(QEvent::FocusOut);
            QCoreApplication::sendEvent(widget, &event);
        }
        return true;
    }

    QLineEdit title;
    QDoubleSpinBox price;
    QCheckBox done;
    QDateEdit due;
    QDataWidgetMapper mapper;
};

class TestRecordModel : public QObject
{
    Q_OBJECT

    std::unique_ptr<Database> openDatabase(const QString &name) const
    {
        auto database = std::make_unique<Database>();
        if (const auto opened = database->open(m_folder.filePath(m_username + name), schema); !opened)
            qFatal("%ls", qUtf16Printable(opened.error().detail));
        return database;
    }

    RecordId add(const QString &title, QVariantMap values = {{u"due"_s, march}})
    {
        values.insert(u"title"_s, title);
        return m_database->create(tasks.name, values).value();
    }

    Record stored(const RecordId &id) const { return m_database->record(id).value(); }

    static QString texts(const QAbstractItemModel &model, int column = Title)
    {
        QStringList list;
        for (int row = 0; row < model.rowCount(); ++row)
            list += model.index(row, column).data().toString();
        return list.join(u' ');
    }

    void signUp()
    {
        const auto future = m_database->signUp(m_server.url().toString(), m_username, m_password);
        WAIT_VERIFY(future.isFinished());
        QVERIFY(!m_database->needsSignIn());
    }

    /// Changes the record \p id on a second device, and waits until the model has received the change.
    void changeOnPhone(const RecordId &id, const QVariantMap &changes)
    {
        WAIT_COMPARE(stored(id).sync.state, SyncState::Synced);
        const auto phone = openDatabase(u"phone"_s);
        phone->signIn(m_server.url().toString(), m_username, m_password);
        WAIT_VERIFY(phone->record(id).has_value());
        QVERIFY(phone->update(*phone->record(id), changes));
        WAIT_COMPARE(m_model->record(m_model->rowOf(id))->value(changes.firstKey()), changes.first());
    }

    static void addPolicies()
    {
        QTest::addColumn<int>("policy");
        QTest::newRow("manual submit") << int(QDataWidgetMapper::ManualSubmit);
        QTest::newRow("automatic submit") << int(QDataWidgetMapper::AutoSubmit);
    }

    /// Adds the rows `a` and `b` with the given values in \p column, and returns the id of the second.
    RecordId addTwoRows(int column, const QVariant &first, const QVariant &second)
    {
        add(u"a"_s, {{tasks.fields[column].name, first}});
        return add(u"b"_s, {{tasks.fields[column].name, second}});
    }

    static QDataWidgetMapper::SubmitPolicy currentPolicy()
    {
        QFETCH(int, policy);
        return QDataWidgetMapper::SubmitPolicy(policy);
    }

    QTemporaryDir m_folder;
    ServerProcess m_server{m_folder.filePath(u"server.sqlite"_s), {u"--registration"_s, u"open"_s}};
    int m_userCount = 0;
    QString m_username;
    const QString m_password = u"correct horse"_s;
    std::unique_ptr<Database> m_database;
    std::unique_ptr<RecordModel> m_model;

private Q_SLOTS:
    void initTestCase()
    {
        QLocale::setDefault(QLocale(QLocale::German, QLocale::Germany));
        // Keep the tokens out of the keychain and the configuration folder of the desktop session.
        qunsetenv("DBUS_SESSION_BUS_ADDRESS");
        qputenv("XDG_CONFIG_HOME", QFile::encodeName(m_folder.path()));
        QVERIFY(m_server.start());
    }

    void init()
    {
        m_username = u"user%1"_s.arg(++m_userCount);
        m_database = openDatabase(u"laptop"_s);
        m_model = std::make_unique<RecordModel>(m_database.get(), Query(tasks.name).orderBy(u"title"_s));
        new QAbstractItemModelTester(m_model.get(), m_model.get());
    }

    void cleanup()
    {
        m_model.reset();
        m_database.reset();
    }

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

        QVERIFY(RecordStore::open(m_database->handle()).value()->remove(stored(first)));
        m_database->reloadRecords();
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
        QCOMPARE(cell.data(Qt::EditRole), expected);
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
        QCOMPARE(row.data(roles.key("syncState")), int(SyncState::LocalOnly));
        QCOMPARE(row.data(roles.key("isDeleted")), false);
        const QSignalSpy changes(m_model.get(), &RecordModel::dataChanged);
        QVERIFY(m_model->setData(row, 3, roles.key("price")));
        QCOMPARE(changes.first().first().toModelIndex(), row);
        QCOMPARE(row.data(roles.key("price")), 3.0);
    }

    void editOfStaleRowKeepsOtherFields()
    {
        const RecordId id = add(u"a"_s);
        QVERIFY(RecordStore::open(m_database->handle())
                    .value()
                    ->update(*m_model->record(0), {{u"done"_s, true}}));
        QVERIFY(m_model->setData(m_model->index(0, Title), u"b"_s));
        QCOMPARE(stored(id).values(),
                 QVariantMap({{u"title"_s, u"b"_s}, {u"due"_s, march}, {u"done"_s, true}}));
    }

    /// The new title removes the record from the list, and the check mark is valid only with the date.
    void formSavesAllFields()
    {
        const RecordId id = add(u"a"_s, {});
        RecordModel model(m_database.get(), Query(tasks.name).where(u"title"_s, Query::Equal, u"a"_s));
        const QSignalSpy failures(&model, &RecordModel::saveFailed);
        Form form(model, QDataWidgetMapper::ManualSubmit);
        form.title.setText(u"b"_s);
        form.price.selectAll();
        QTest::keyClicks(&form.price, u"82,5"_s);
        form.done.click();
        form.due.setDate(march);
        QVERIFY(form.save());
        QCOMPARE(
            stored(id).values(),
            QVariantMap({{u"title"_s, u"b"_s}, {u"price"_s, 82.5}, {u"done"_s, true}, {u"due"_s, march}}));
        model.setQuery(model.query());
        WAIT_COMPARE(model.rowCount(), 0);
        QCOMPARE(failures.size(), 0);
    }

    void formKeepsRejectedInput()
    {
        const RecordId id = add(u"a"_s);
        Form form(*m_model, QDataWidgetMapper::ManualSubmit);
        form.title.setText(u"12345678901"_s);
        form.price.setValue(5);
        QVERIFY(!form.save());
        QCOMPARE(form.title.text(), u"12345678901");
        form.title.setText(u"b"_s);
        QVERIFY(form.save());
        QCOMPARE(stored(id).values(),
                 QVariantMap({{u"title"_s, u"b"_s}, {u"price"_s, 5}, {u"due"_s, march}}));
    }

    void untouchedFormChangesNothing_data() { addPolicies(); }

    void untouchedFormChangesNothing()
    {
        add(u"a"_s, {{u"price"_s, 7}, {u"due"_s, march}});
        add(u"b"_s, {{u"price"_s, 82.5}, {u"due"_s, march}});
        add(u"c"_s);
        const QList<Record> before = m_database->records(m_model->query()).value();
        Form form(*m_model, currentPolicy());
        for (const QString &text : {u"7,00"_s, u"82,50"_s, u"0,00"_s}) {
            QCOMPARE(form.price.text(), text);
            QVERIFY(form.save());
            form.mapper.toNext();
        }
        QCOMPARE(m_database->records(m_model->query()).value(), before);
    }

    void untouchedWidgetKeepsValue_data()
    {
        QTest::addColumn<bool>("hasDelegate");
        QTest::addColumn<int>("column");
        QTest::addColumn<QVariant>("previous");
        QTest::addColumn<QVariant>("value");
        QTest::addColumn<bool>("isReported");
        const auto rows = [](const char *name, int column, const QVariant &previous, const QVariant &value,
                             bool isAmbiguous = true) {
            QTest::addRow("%s, plain", name) << false << column << previous << value << isAmbiguous;
            QTest::addRow("%s, delegate", name) << true << column << previous << value << false;
        };
        rows("rounded", Latitude, 1, 52.520008);
        rows("above the range", Price, 1, 1234.5);
        rows("below the range", Latitude, 1, -33.8688);
        rows("large integer", Count, 1, 100);
        rows("integer with 64 bits", Count, 1, (1LL << 53) + 1);
        rows("absent number", Price, 1, {}, false);
        rows("date of the previous row", Due, march, {});
        rows("default date", Due, {}, {});
        rows("early date", Due, march, QDate(1685, 3, 31));
        rows("time of the previous row", Start, tokyoTime, {});
        rows("default time", Start, {}, {});
        rows("offset and milliseconds", Start, {}, tokyoTime, false);
        rows("not an item", Title, {}, {});
    }

    void untouchedWidgetKeepsValue()
    {
        QFETCH(bool, hasDelegate);
        QFETCH(int, column);
        QFETCH(QVariant, previous);
        QFETCH(QVariant, value);
        QFETCH(bool, isReported);
        const RecordId id = addTwoRows(column, previous, value);
        Fields expected = stored(id).fields;
        const QSignalSpy failures(m_model.get(), &RecordModel::saveFailed);
        const auto widget = createWidget(column);
        QDataWidgetMapper mapper;
        mapper.setModel(m_model.get());
        mapper.setSubmitPolicy(QDataWidgetMapper::ManualSubmit);
        if (hasDelegate)
            mapper.setItemDelegate(new RecordDelegate(&mapper));
        mapper.addMapping(widget.get(), column);
        QLineEdit title;
        if (column != Title)
            mapper.addMapping(&title, Title);
        mapper.toFirst();
        mapper.toNext();
        widget->show();
        QTest::keyClick(widget.get(), Qt::Key_Return); // The widget parses its own text.
        if (hasDelegate && value.isNull())
            QCOMPARE(widget->property(column == Title ? "currentText" : "text").toString().trimmed(), u"");

        if (column != Title) {
            title.setText(u"edited"_s);
            expected.set(u"title"_s, u"edited"_s);
        }
        QCOMPARE(mapper.submit(), !isReported);
        QCOMPARE(stored(id).fields, expected);
        QCOMPARE(failures.size(), isReported ? 1 : 0);
        if (isReported)
            QVERIFY(failures.first().first().value<Error>().detail.contains(tasks.fields[column].name));
    }

    void narrowWidgetKeepsValue_data()
    {
        QTest::addColumn<QVariant>("value");
        QTest::addColumn<QString>("source");
        for (const char *source : {"move", "named property", "this device", "other process", "revert"}) {
            const auto row = [source](const char *name, const QVariant &value) {
                QTest::addRow("%s, %s", name, source) << value << QString::fromLatin1(source);
            };
            row("rounded", 82.4);
            row("above the range", 412.0);
            row("below the range", 3.0);
            row("absent", {});
        }
    }

    /// The mapper is older than its model, has no parent, and reads through a proxy model.
    void narrowWidgetKeepsValue()
    {
        QFETCH(QVariant, value);
        QFETCH(QString, source);
        QDoubleSpinBox price;
        price.setRange(30, 300);
        price.setDecimals(0);
        QLineEdit title;
        QDataWidgetMapper mapper;
        const bool isInitial = source == u"move" || source == u"named property";
        const RecordId id = add(u"a"_s, {{u"price"_s, isInitial ? value : 50}});
        RecordModel model(m_database.get(), m_model->query());
        QSortFilterProxyModel proxy;
        proxy.setSourceModel(&model);
        mapper.setModel(&proxy);
        mapper.setSubmitPolicy(QDataWidgetMapper::ManualSubmit);
        mapper.addMapping(&price, Price, source == u"named property" ? "value" : "");
        mapper.addMapping(&title, Title);
        const Record before = stored(id);
        mapper.toFirst();
        QCOMPARE(stored(id), before);
        if (source == u"this device") {
            QVERIFY(m_database->update(before, {{u"price"_s, value}}));
        } else if (!isInitial) {
            const QSignalSpy changes(&model, &RecordModel::changedWhileEditing);
            if (source != u"revert")
                connect(&model, &RecordModel::changedWhileEditing, &mapper, &QDataWidgetMapper::revert);
            QVERIFY(RecordStore::open(m_database->handle()).value()->update(before, {{u"price"_s, value}}));
            m_database->reloadRecords();
            WAIT_VERIFY(!changes.isEmpty() && !model.isLoading());
            if (source == u"revert")
                mapper.revert();
        }

        const QSignalSpy failures(&model, &RecordModel::saveFailed);
        QVERIFY(!mapper.submit());
        QCOMPARE(stored(id).value(u"price"_s), value);
        WAIT_COMPARE(failures.size(), 1);

        price.setValue(99);
        QVERIFY(mapper.submit());
        QCOMPARE(stored(id).value(u"price"_s), 99.0);
    }

    void comboBoxSavesChosenOrDefaultItem()
    {
        const RecordId id = add(u"b"_s);
        const RecordId note = m_database->create(u"notes"_s, QVariantMap()).value();
        RecordModel notes(m_database.get(), Query(u"notes"_s));
        const auto comboBox = createWidget(Title);
        QDataWidgetMapper mapper;
        for (RecordModel *model : {m_model.get(), &notes}) {
            mapper.setModel(model);
            mapper.addMapping(comboBox.get(), Title);
            mapper.toFirst();
            QTest::keyClicks(comboBox.get(), u"c"_s);
            QVERIFY(mapper.submit());
        }
        QCOMPARE(stored(id).value(u"title"_s), u"c"_s);
        QCOMPARE(stored(note).value(u"title"_s), u"c"_s);
    }

    void formOfAnotherModelIsNotSubmitted()
    {
        add(u"a"_s);
        Form own(*m_model, QDataWidgetMapper::ManualSubmit);
        QStandardItemModel other(1, Sync);
        other.setData(other.index(0, Price), 1234.5);
        Form foreign(other, QDataWidgetMapper::ManualSubmit);
        m_model->setQuery(m_model->query());
        WAIT_VERIFY(!m_model->isLoading());
        QCOMPARE(other.index(0, Price).data(), 1234.5);
    }

    /// An editable combo box reads Qt::EditRole from the model of its items.
    void formWithSecondModelSavesNothingOnMove()
    {
        QVERIFY(m_database->create(u"notes"_s, QVariantMap{{u"title"_s, u"x"_s}}));
        const Record before = stored(add(u"a"_s, {{u"count"_s, 0}, {u"price"_s, 412}}));
        RecordModel notes(m_database.get(), Query(u"notes"_s));
        RecordModel model(m_database.get(), m_model->query());
        QComboBox note;
        note.setEditable(true);
        note.setModel(&notes);
        Form form(model, QDataWidgetMapper::ManualSubmit);
        form.mapper.addMapping(&note, Count, "currentIndex");
        add(u"0"_s);
        form.mapper.toFirst();
        form.mapper.toNext();
        QCOMPARE(stored(before.id), before);
    }

    void formKeepsRowBehindProxy()
    {
        const RecordId id = add(u"a"_s);
        add(u"m"_s);
        RecordModel model(m_database.get(), m_model->query().where(u"due"_s, Query::Equal, march));
        QSortFilterProxyModel proxy;
        proxy.setSourceModel(&model);
        Form form(proxy, QDataWidgetMapper::ManualSubmit);
        QTest::keyClicks(&form.title, u"b"_s);
        QCOMPARE(proxy.index(1, Title).data(Qt::EditRole), u"m"_s); // another reader, such as a view
        QVERIFY(m_database->update(stored(id), {{u"due"_s, march.addDays(1)}}));
        QVERIFY(form.save());
        QCOMPARE(stored(id).value(u"title"_s), u"ab"_s);
        form.mapper.toNext();
        WAIT_COMPARE(texts(proxy), u"m");
    }

    void delegateSavesChangedWidget_data()
    {
        QTest::addColumn<int>("column");
        QTest::addColumn<QVariant>("previous");
        QTest::addColumn<QVariant>("value");
        QTest::addColumn<QString>("keys");
        QTest::addColumn<QVariant>("expected");
        const auto row = [](const char *name, int column, const QVariant &previous, const QVariant &value,
                            const QString &keys, const QVariant &expected) {
            QTest::newRow(name) << column << previous << value << keys << expected;
        };
        row("zero for an absent number", Count, 1, {}, u"0"_s, 0);
        row("decimal", Latitude, 1, 52.520008, u"52,53"_s, 52.53);
        row("date of the previous row", Due, march, {}, u"010327"_s, march);
        row("item", Title, {}, {}, u"c"_s, u"c"_s);
    }

    void delegateSavesChangedWidget()
    {
        QFETCH(int, column);
        QFETCH(QVariant, previous);
        QFETCH(QVariant, value);
        QFETCH(QString, keys);
        QFETCH(QVariant, expected);
        const RecordId id = addTwoRows(column, previous, value);
        const auto widget = createWidget(column);
        QDataWidgetMapper mapper;
        mapper.setModel(m_model.get());
        mapper.setItemDelegate(new RecordDelegate(&mapper));
        mapper.addMapping(widget.get(), column);
        mapper.toFirst();
        mapper.toNext();
        if (auto *spinBox = qobject_cast<QAbstractSpinBox *>(widget.get()))
            spinBox->selectAll();
        QTest::keyClicks(widget.get(), keys);
        QVERIFY(mapper.submit());
        QCOMPARE(stored(id).value(tasks.fields[column].name), expected);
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
        view.edit(cell); // Qt's own editor
        commit();
        QCOMPARE(stored(id), before);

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

    void delegateKeepsMergeBaseOfChangedWidgetOnly()
    {
        signUp();
        const RecordId id = add(u"a"_s);
        Form form(*m_model, QDataWidgetMapper::ManualSubmit);
        form.mapper.setItemDelegate(new RecordDelegate(&form.mapper));
        form.mapper.revert();
        QTest::keyClicks(&form.title, u"bc"_s);
        changeOnPhone(id, {{u"price"_s, 2.125}, {u"title"_s, u"theirs"_s}});
        QVERIFY(form.save());
        QCOMPARE(form.price.text().left(3), u"2,1");
        WAIT_COMPARE(stored(id).sync.state, SyncState::Conflict);
        QCOMPARE(stored(id).value(u"title"_s), u"abc"_s);
        QCOMPARE(stored(id).conflictingFields, QStringList{u"title"_s});
    }

    void formFollowsUndo()
    {
        add(u"a"_s);
        Form form(*m_model, QDataWidgetMapper::ManualSubmit);
        form.title.setText(u"b"_s);
        QVERIFY(form.save());
        QVERIFY(m_database->undo());
        QCOMPARE(form.title.text(), u"a");
    }

    void formKeepsInputWhileOtherFieldChanges_data() { addPolicies(); }

    void formKeepsInputWhileOtherFieldChanges()
    {
        signUp();
        const RecordId id = add(u"a"_s);
        Form form(*m_model, currentPolicy());
        const QSignalSpy notifications(m_model.get(), &RecordModel::changedWhileEditing);
        QTest::keyClicks(&form.title, u"bc"_s);
        changeOnPhone(id, {{u"price"_s, 2.5}}); // The response to the creation arrives first.
        QCOMPARE(form.title.text(), u"abc");
        QCOMPARE(notifications.size(), 1);

        QVERIFY(form.save());
        QCOMPARE(form.price.value(), 2.5);
        WAIT_COMPARE(stored(id).sync.state, SyncState::Synced);
        QCOMPARE(stored(id).values(),
                 QVariantMap({{u"title"_s, u"abc"_s}, {u"price"_s, 2.5}, {u"due"_s, march}}));
    }

    void concurrentChangeInFormIsConflict_data() { addPolicies(); }

    void concurrentChangeInFormIsConflict()
    {
        signUp();
        const RecordId id = add(u"a"_s);
        Form form(*m_model, currentPolicy());
        QTest::keyClicks(&form.title, u"bc"_s);
        changeOnPhone(id, {{u"title"_s, u"theirs"_s}});
        QVERIFY(form.save());
        WAIT_COMPARE(stored(id).sync.state, SyncState::Conflict);
        QCOMPARE(stored(id).value(u"title"_s), u"abc"_s);
        QCOMPARE(stored(id).serverValues().value(u"title"_s), u"theirs"_s);
    }

    void editThatStartsAfterChangeIsNoConflict()
    {
        signUp();
        const RecordId id = add(u"a"_s);
        Form form(*m_model, QDataWidgetMapper::ManualSubmit);
        connect(m_model.get(), &RecordModel::changedWhileEditing, &form.mapper, &QDataWidgetMapper::revert);
        changeOnPhone(id, {{u"title"_s, u"b"_s}});
        QTest::keyClicks(&form.title, u"c"_s);
        QVERIFY(form.save());
        WAIT_COMPARE(stored(id).serverValues().value(u"title"_s), u"bc"_s);
    }

    /// The proxy model also reads Qt::EditRole, and moves the edited row.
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
        view.show();
        view.edit(proxy.index(0, Title));
        const QPointer editor = qobject_cast<QLineEdit *>(view.indexWidget(proxy.index(0, Title)));
        QTest::keyClicks(editor.data(), u"mine"_s);
        changeOnPhone(id, {{u"title"_s, u"theirs"_s}});
        QCOMPARE(texts(proxy), u"m theirs");
        m_database->reloadRecords();
        WAIT_VERIFY(!m_model->isLoading());
        QVERIFY(editor);
        QCOMPARE(editor->text(), u"mine");

        QTest::keyClick(editor.data(), Qt::Key_Return);
        WAIT_COMPARE(stored(id).sync.state, SyncState::Conflict);
        QCOMPARE(stored(id).value(u"title"_s), u"mine"_s);
    }

    void editedRowStays_data()
    {
        QTest::addColumn<bool>("hasDelegate");
        QTest::addColumn<bool>("isDeleted");
        QTest::newRow("filtered, plain") << false << false;
        QTest::newRow("filtered, delegate") << true << false;
        QTest::newRow("deleted, plain") << false << true;
        QTest::newRow("deleted, delegate") << true << true;
    }

    void editedRowStays()
    {
        QFETCH(bool, hasDelegate);
        QFETCH(bool, isDeleted);
        signUp();
        const RecordId id = add(u"a"_s);
        const RecordId neighbor = add(u"m"_s);
        WAIT_COMPARE(stored(id).sync.state, SyncState::Synced);
        RecordModel model(m_database.get(), m_model->query().where(u"due"_s, Query::Equal, march));
        const QSignalSpy failures(&model, &RecordModel::saveFailed);
        QLineEdit title;
        QDataWidgetMapper mapper;
        mapper.setModel(&model);
        mapper.setSubmitPolicy(QDataWidgetMapper::ManualSubmit);
        if (hasDelegate)
            mapper.setItemDelegate(new RecordDelegate(&mapper));
        mapper.addMapping(&title, Title);
        QItemSelectionModel selection(&model);
        connect(&selection, &QItemSelectionModel::currentRowChanged, &mapper,
                &QDataWidgetMapper::setCurrentModelIndex);
        selection.setCurrentIndex(model.index(0, Title), QItemSelectionModel::NoUpdate);
        QTest::keyClicks(&title, u"b"_s);

        if (isDeleted) {
            const auto phone = openDatabase(u"phone"_s);
            phone->signIn(m_server.url().toString(), m_username, m_password);
            WAIT_VERIFY(phone->record(id).has_value());
            QVERIFY(phone->remove(*phone->record(id)));
            WAIT_COMPARE(texts(*m_model), u"m");
        } else {
            changeOnPhone(id, {{u"due"_s, march.addDays(1)}});
        }
        m_database->reloadRecords();
        WAIT_VERIFY(!model.isLoading());
        QCOMPARE(texts(model), u"a m");
        QCOMPARE(model.index(0, Title).data(RecordModel::IsDeletedRole).toBool(), isDeleted);

        QTest::keyClicks(&title, u"c"_s);
        QCOMPARE(mapper.submit(), !isDeleted);
        QCOMPARE(failures.size(), isDeleted ? 1 : 0);
        QCOMPARE(title.text(), u"abc");
        if (!isDeleted)
            QCOMPARE(stored(id).value(u"title"_s), u"abc"_s);
        QCOMPARE(stored(neighbor).value(u"title"_s), u"m"_s);

        selection.setCurrentIndex(model.index(1, Title), QItemSelectionModel::NoUpdate);
        WAIT_COMPARE(texts(model), u"m");
        QVERIFY(m_database->remove(stored(neighbor)));
        QCOMPARE(model.rowCount(), 0);
    }

    void newQueryKeepsOnlyRowWithUnsavedInput_data()
    {
        QTest::addColumn<bool>("hasDelegate");
        QTest::newRow("plain") << false;
        QTest::newRow("delegate") << true;
    }

    void newQueryKeepsOnlyRowWithUnsavedInput()
    {
        QFETCH(bool, hasDelegate);
        const RecordId id = add(u"a"_s);
        add(u"m"_s);
        add(u"z"_s);
        const Query all = m_model->query();
        Form form(*m_model, QDataWidgetMapper::ManualSubmit);
        if (hasDelegate)
            form.mapper.setItemDelegate(new RecordDelegate(&form.mapper));
        form.mapper.revert();
        QTest::keyClicks(&form.title, u"b"_s);
        m_model->setQuery(all.search(u"m"_s));
        WAIT_VERIFY(!m_model->isLoading());
        QCOMPARE(texts(*m_model), u"a m");
        QVERIFY(form.save());
        QCOMPARE(stored(id).value(u"title"_s), u"ab"_s);

        m_model->setQuery(all.search(u"z"_s));
        WAIT_COMPARE(texts(*m_model), u"z");
    }

    void formContinuesAfterItsOwnChangeLeavesQuery()
    {
        const RecordId id = add(u"q1"_s);
        add(u"q2"_s);
        RecordModel model(m_database.get(), m_model->query().search(u"q"_s));
        Form form(model, QDataWidgetMapper::AutoSubmit);
        form.title.setText(u"b"_s);
        QVERIFY(form.save());
        WAIT_VERIFY(!model.isLoading());
        form.price.setValue(55);
        QVERIFY(form.save());
        QCOMPARE(stored(id).value(u"price"_s), 55.0);
        form.mapper.toNext();
        WAIT_COMPARE(texts(model), u"q2");
    }

    /// The tutorial shows the setup of this mapper.
    void delegateSubmitsAllFieldsOrNone()
    {
        const RecordId id = add(u"a"_s, {{u"count"_s, 5}, {u"tags"_s, QStringList{u"x,y"_s, u"z"_s}}});
        const Record before = stored(id);
        RecordModel &model = *m_model;
        QLineEdit title;
        QLineEdit tags;
        QSpinBox count;
        QDataWidgetMapper mapper;
        mapper.setModel(&model);
        mapper.setItemDelegate(new RecordDelegate(&mapper));
        mapper.setSubmitPolicy(QDataWidgetMapper::ManualSubmit);
        mapper.addMapping(&title, model.columnOf(u"title"_s));
        mapper.addMapping(&tags, Tags);
        mapper.addMapping(&count, Count);
        mapper.toFirst();
        title.setText(u"12345678901"_s);
        QTest::keyClicks(&tags, u", new"_s);
        count.selectAll();
        QTest::keyClick(&count, Qt::Key_Delete);
        QFocusEvent focusOut(QEvent::FocusOut);
        QCoreApplication::sendEvent(&count, &focusOut);
        QVERIFY(!mapper.submit());
        QCOMPARE(stored(id), before);

        title.setText(u"b"_s);
        QVERIFY(mapper.submit());
        QCOMPARE(stored(id).values(),
                 QVariantMap({{u"title"_s, u"b"_s}, {u"tags"_s, QStringList{u"new"_s, u"x,y"_s, u"z"_s}}}));
    }

    void formsBecomeEmptyWithAccountChange()
    {
        signUp();
        add(u"a"_s, {{u"price"_s, 7}, {u"due"_s, march}, {u"done"_s, true}});
        Form plain(*m_model, QDataWidgetMapper::AutoSubmit);
        Form delegated(*m_model, QDataWidgetMapper::AutoSubmit);
        delegated.mapper.setItemDelegate(new RecordDelegate(&delegated.mapper));
        delegated.mapper.revert();
        QVERIFY(m_database->signOut());
        for (const Form *form : {&plain, &delegated}) {
            QCOMPARE(form->title.text(), u"");
            QCOMPARE(form->price.value(), 0.0);
            QVERIFY(!form->done.isChecked());
            QVERIFY(form->due.date() != march);
        }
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
        QVERIFY(m_database->signOut());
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
