#include "app/examples/qml/types.h"
#include "tests/support/referenceserver.h"
#include "tests/support/sitecollections.h"
#include "tests/support/testing.h"

#include <QQmlApplicationEngine>
#include <QQmlComponent>
#include <QQuickItem>
#include <QQuickWindow>

namespace daybook::tst_qmlexample {

using namespace Qt::StringLiterals;

const Collection todos{.name = u"todos"_s,
                       .fields = {{.name = u"done"_s, .type = Field::Boolean},
                                  {.name = u"title"_s, .isRequired = true},
                                  {.name = u"parent"_s},
                                  {.name = u"price"_s, .type = Field::Decimal},
                                  {.name = u"due"_s, .type = Field::Date},
                                  {.name = u"tags"_s, .type = Field::TextSet},
                                  {.name = u"extra"_s, .type = Field::Json}}};

/// Returns true if \p item is the delegate of a removed row. The view hides it without changing its
/// visibility, and deletes it later.
bool isRemovedRow(const QQuickItem *item)
{
    const auto *model = item->property("model").value<QObject *>();
    return model && model->property("index") == -1;
}

/// Returns the visible items below \p parent whose \p property is \p value.
QList<QQuickItem *> findItems(QQuickItem *parent, const char *property, const QString &value)
{
    if (!parent->isVisible() || isRemovedRow(parent))
        return {};
    if (parent->property(property) == value)
        return {parent};
    QList<QQuickItem *> found;
    for (const QList<QQuickItem *> children = parent->childItems(); QQuickItem * child : children)
        found += findItems(child, property, value);
    return found;
}

/// Runs the example's window on its own database, and operates it with the keyboard.
struct Device
{
    explicit Device(const QString &path)
    {
        if (const auto opened = database.open(path, {{todos}}); !opened)
            qFatal("%ls", qUtf16Printable(opened.error().detail));
        engine.setInitialProperties({{u"database"_s, QVariant::fromValue(&database)}});
        engine.load(QFINDTESTDATA("../../../app/examples/qml/Main.qml"));
        window = qobject_cast<QQuickWindow *>(engine.rootObjects().value(0));
        if (!window)
            qFatal("Cannot load the example");
    }

    QQuickItem *item(const QString &name) const
    {
        return findItems(window->contentItem(), "objectName", name).value(0);
    }

    QString text(const QString &name) const
    {
        return item(name) ? item(name)->property("text").toString() : QString();
    }

    /// Returns the rows in a form such as `Milk (synced)`, in alphabetical order.
    QString rows() const
    {
        QStringList list;
        for (const auto titles = findItems(window->contentItem(), "objectName", u"title"_s);
             QQuickItem * title : titles) {
            const auto *model = title->parentItem()->parentItem()->property("model").value<QObject *>();
            list +=
                u"%1 (%2)"_s.arg(title->property("text").toString(), model->property("syncState").toString());
        }
        list.sort();
        return list.join(u", ");
    }

    void focus(QQuickItem *target) const
    {
        QVERIFY(target);
        window->requestActivate();
        target->forceActiveFocus();
        WAIT_VERIFY(target->hasActiveFocus());
    }

    /// Replaces the text of the field \p name. A line break presses Enter.
    void type(const QString &name, const QString &keys) const
    {
        focus(item(name));
        QTest::keySequence(window, QKeySequence::SelectAll);
        for (const QChar key : keys)
            QTest::keyClick(window, key == u'\n' ? '\r' : key.toLatin1());
    }

    void press(const QString &label) const
    {
        focus(findItems(window->contentItem(), "text", label).value(0));
        QTest::keyClick(window, Qt::Key_Space);
    }

    void signIn(const QUrl &server, const QString &username, const QString &button) const
    {
        type(u"server"_s, server.toString());
        type(u"username"_s, username);
        type(u"password"_s, u"correct horse"_s);
        press(button);
    }

    Database database;
    QQmlApplicationEngine engine;
    QQuickWindow *window = nullptr;
};

class TestQmlExample : public QObject
{
    Q_OBJECT

    Record onlyRecord(const Device &device) const
    {
        return device.database.records(Query(todos.name))->value(0);
    }

    void startPhone()
    {
        m_phone = std::make_unique<Device>(m_folder.filePath(m_username + u"phone"_s));
        m_phone->signIn(m_server.url(), m_username, u"Sign In"_s);
        WAIT_COMPARE(m_phone->rows(), u"Milk (synced)");
    }

    QTemporaryDir m_folder;
    ReferenceServer m_server;
    int m_userCount = 0;
    QString m_username;
    std::unique_ptr<Device> m_laptop;
    std::unique_ptr<Device> m_phone;

private Q_SLOTS:
    void initTestCase()
    {
        qunsetenv("DBUS_SESSION_BUS_ADDRESS"); // Keeps the tokens out of the keychain.
        qputenv("QML_DISABLE_DISK_CACHE", "1");
        qputenv("QT_QUICK_BACKEND", "software");
        registerDaybookSyncTypes();
        QVERIFY(m_server.start());
    }

    /// Each test starts with a new user, whose first item was added before signing up.
    void init()
    {
        QTest::failOnWarning(QRegularExpression(u"Main\\.qml"_s));
        m_username = u"user%1"_s.arg(++m_userCount);
        m_laptop = std::make_unique<Device>(m_folder.filePath(m_username));
        m_laptop->type(u"input"_s, u"Milk\n"_s);
        WAIT_COMPARE(m_laptop->rows(), u"Milk (local_only)");
        QCOMPARE(m_laptop->text(u"input"_s), u"");
        m_laptop->signIn(m_server.url(), m_username, u"Create Account"_s);
        QObject *question = m_laptop->window->findChild<QObject *>(u"transfer"_s);
        WAIT_VERIFY(question->property("visible").toBool());
        QMetaObject::invokeMethod(question, "accept");
        WAIT_COMPARE(m_laptop->rows(), u"Milk (synced)");
    }

    void cleanup()
    {
        m_laptop.reset();
        m_phone.reset();
    }

    void queriesAndDeletes()
    {
        m_laptop->type(u"input"_s, u"Bread\n"_s);
        WAIT_COMPARE(m_laptop->rows(), u"Bread (synced), Milk (synced)");
        m_laptop->focus(m_laptop->item(u"done"_s));
        QTest::keyClick(m_laptop->window, Qt::Key_Space);
        m_laptop->press(u"Hide done"_s);
        WAIT_COMPARE(m_laptop->rows(), u"Bread (synced)");
        m_laptop->press(u"Hide done"_s);
        m_laptop->type(u"search"_s, u"mil"_s);
        WAIT_COMPARE(m_laptop->rows(), u"Milk (synced)");
        m_laptop->press(u"Delete"_s);
        QCOMPARE(onlyRecord(*m_laptop).value(u"title"_s), u"Bread"_s);
    }

    void resolvesChangeDuringTyping_data()
    {
        QTest::addColumn<QString>("button");
        QTest::addColumn<QString>("expected");
        QTest::newRow("mine") << u"Keep Mine"_s << u"Soy (synced)"_s;
        QTest::newRow("theirs") << u"Keep Theirs"_s << u"Oat (synced)"_s;
    }

    void resolvesChangeDuringTyping()
    {
        QFETCH(QString, button);
        QFETCH(QString, expected);
        startPhone();
        m_laptop->type(u"title"_s, u"Soy"_s);
        QVERIFY(m_phone->database.update(onlyRecord(*m_phone), {{u"title"_s, u"Oat"_s}}));
        WAIT_COMPARE(onlyRecord(*m_laptop).value(u"title"_s), u"Oat"_s);
        QCOMPARE(m_laptop->text(u"title"_s), u"Soy");
        QTest::keyClick(m_laptop->window, Qt::Key_Return);
        WAIT_COMPARE(m_laptop->rows(), u"Soy (conflict)");
        QVERIFY(m_laptop->text(u"theirs"_s).endsWith(u"Oat"));
        m_laptop->press(button);
        WAIT_COMPARE(m_laptop->rows(), expected);
        WAIT_COMPARE(m_phone->rows(), expected);
    }

    void signOutHidesItemsAndInput()
    {
        m_laptop->type(u"input"_s, u"Draft"_s);
        m_laptop->press(u"Sign Out"_s);
        WAIT_COMPARE(m_laptop->rows(), u"");
        QCOMPARE(m_laptop->text(u"input"_s), u"");
        m_laptop->signIn(m_server.url(), u"nobody"_s, u"Sign In"_s);
        WAIT_VERIFY(!m_laptop->text(u"message"_s).isEmpty());
    }

    void acknowledgmentKeepsInputThatIsBoundToRole()
    {
        const auto list = createObject(*m_laptop, "BoundRole.qml");
        QVERIFY(list);
        WAIT_VERIFY(list->property("currentItem").value<QObject *>());
        auto *input = list->property("currentItem").value<QObject *>();
        QVERIFY(m_laptop->database.update(onlyRecord(*m_laptop), {{u"done"_s, true}}));
        QMetaObject::invokeMethod(input, "insert", Q_ARG(int, 4), Q_ARG(QString, u"shake"_s));
        QVERIFY(input->property("syncState") != u"synced"_s);
        WAIT_COMPARE(input->property("syncState"), u"synced"_s);
        QCOMPARE(input->property("text"), u"Milkshake"_s);
    }

    void convertsScriptValues()
    {
        const auto editor = createObject(*m_laptop, "ScriptValues.qml");
        QVERIFY(editor);
        const auto *found = editor->property("found").value<RecordModel *>();
        WAIT_COMPARE(found->rowCount(), 1);
        const Fields expected{{u"title"_s, u"Tea"_s},
                              {u"price"_s, Decimal::fromThousandths(300).value()},
                              {u"due"_s, u"2027-03-01"_s},
                              {u"tags"_s, JsonText{"[\"a\",\"b\"]"}},
                              {u"extra"_s, JsonText{"{\"sizes\":[1,2]}"}}};
        QCOMPARE(found->record(0)->fields, expected);
    }

    void comboBoxShowsReferenceAfterReordering()
    {
        const Record milk = onlyRecord(*m_laptop);
        QVERIFY(m_laptop->database.create(todos.name, {{u"title"_s, u"Rice"_s}}));
        const auto form = createObject(*m_laptop, "Reference.qml");
        QVERIFY(form);
        QMetaObject::invokeMethod(form.get(), "choose", Q_ARG(QVariant, 0));
        QCOMPARE(form->property("shownText"), u"Milk"_s);
        QVERIFY(m_laptop->database.update(milk, {{u"title"_s, u"Soy milk"_s}}));
        QCOMPARE(form->property("shownText"), u"Soy milk"_s);
    }

    void undoesAndCountsUnsyncedChanges()
    {
        m_laptop->database.setWorkingOffline(true);
        m_laptop->type(u"input"_s, u"Tea"_s);
        QTest::keyClick(m_laptop->window, Qt::Key_Return);
        WAIT_COMPARE(m_laptop->text(u"unsynced"_s), u"1 unsynced");
        m_laptop->press(u"Undo"_s);
        WAIT_COMPARE(m_laptop->rows(), u"Milk (synced)");
        QCOMPARE(m_laptop->text(u"unsynced"_s), u"0 unsynced");
    }

    void showsFieldOfReferencedRecord()
    {
        Database database;
        QVERIFY(database.open(m_folder.filePath(u"sites"_s), siteSchema()));
        const RecordId site = database.create(u"sites"_s, {{u"name"_s, u"North"_s}}).value();
        QVERIFY(database.create(u"inspections"_s, {{u"site"_s, site.toString()}}));
        const auto list = createObject(*m_laptop, "Related.qml", &database);
        QVERIFY(list);
        WAIT_VERIFY(list->property("currentItem").value<QObject *>());
        const auto *row = list->property("currentItem").value<QObject *>();
        QCOMPARE(row->property("text"), u"North"_s);
        QVERIFY(database.update(database.record(site).value(), {{u"name"_s, u"South"_s}}));
        QCOMPARE(row->property("text"), u"South"_s);
        QCOMPARE(list->property("orphanCount"), 0);
        QVERIFY(database.remove(database.record(site).value()));
        WAIT_COMPARE(list->property("orphanCount"), 1);
        QCOMPARE(list->property("attentionCount"), 1);
    }

    void providesOwnToken()
    {
        Database database;
        QVERIFY(database.open(m_folder.filePath(u"own"_s), {{todos}}, {{.usesOwnTokens = true}}));
        const auto connections = createObject(*m_laptop, "OwnTokens.qml", &database);
        QVERIFY(connections);
        WAIT_COMPARE(database.syncError(), u"no token for ann");
    }

private:
    /// Creates the object in \p fileName, whose property `database` is \p database or that of \p device.
    static std::unique_ptr<QObject> createObject(Device &device, const char *fileName,
                                                 Database *database = nullptr)
    {
        QQmlComponent component(&device.engine, QFINDTESTDATA(fileName));
        const QVariant initial = QVariant::fromValue(database ? database : &device.database);
        std::unique_ptr<QObject> object(component.createWithInitialProperties({{u"database"_s, initial}}));
        if (!object)
            qWarning() << component.errors();
        return object;
    }
};

DAYBOOK_TEST(TestQmlExample)

} // namespace daybook::tst_qmlexample

#include "tst_qmlexample.moc"
