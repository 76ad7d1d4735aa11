#include "app/examples/todo/todowindow.h"
#include "sync/databaseinternals.h"
#include "sync/widgets/syncinspector.h"
#include "tests/support/referenceserver.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"

#include <QAction>
#include <QCheckBox>
#include <QGroupBox>
#include <QHelpEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QTableView>
#include <QTemporaryDir>
#include <QToolTip>
#include <QTreeView>

namespace daybook::tst_todoexample {

using namespace Qt::StringLiterals;

const QString password = u"correct horse"_s;

void clickButton(const QWidget &parent, const QString &text)
{
    for (QPushButton *button : parent.findChildren<QPushButton *>())
        if (button->text().remove(u'&') == text)
            return button->click();
    QFAIL(qPrintable(u"There is no button "_s + text));
}

Database &opened(Database &database, const QString &path)
{
    const AccountOptions accounts{AccountOptions::TokenFallback::PrivateFile, u"todo"_s};
    if (const auto result = database.open(path, Schema{{todoCollection()}}, {accounts}); !result)
        qFatal("%ls", qUtf16Printable(result.error().detail));
    return database;
}

/// Runs the example's window on its own database, and operates its widgets.
struct Device
{
    Device(const QString &path, const QUrl &server) : window(opened(database, path), server.toString())
    {
        window.show();
    }
    ~Device() { window.close(); }

    QTableView &list() const { return *window.findChild<QTableView *>(); }
    QGroupBox &signInForm() const { return *window.findChild<QGroupBox *>(); }
    void setOffline(bool offline) const { window.findChild<QCheckBox *>()->setChecked(offline); }
    QString message() const { return window.findChild<QLabel *>({}, Qt::FindDirectChildrenOnly)->text(); }
    bool showsError() const { return message().startsWith(u"Error"); }

    /// Returns the rows in a form such as `[x] Milk (synced)`.
    QString items() const
    {
        const QMap<QString, QString> badges{
            {u"local_only"_s, u"local"_s}, {u"synced"_s, u"synced"_s}, {u"conflict"_s, u"conflict"_s}};
        QStringList rows;
        for (int row = 0; row < list().model()->rowCount(); ++row) {
            const QModelIndex done = list().model()->index(row, 0);
            const QString state = done.data(RecordModel::SyncStateRole).toString();
            rows += (done.data(Qt::CheckStateRole).toBool() ? u"[x] %1 (%2)"_s : u"%1 (%2)"_s)
                        .arg(done.siblingAtColumn(1).data().toString(), badges.value(state, u"pending"_s));
        }
        return rows.join(u", ");
    }

    void signIn(const QString &button, const QString &username, const QString &secret = password) const
    {
        const auto fields = signInForm().findChildren<QLineEdit *>();
        fields.at(1)->setText(username);
        fields.at(2)->setText(secret);
        clickButton(window, button);
    }

    void moveLocalItems() const
    {
        const auto question = [this] { return window.findChild<QMessageBox *>(); };
        WAIT_VERIFY(question() && question()->isVisible());
        QCOMPARE(items(), QString());
        clickButton(*question(), u"Move Items"_s);
        WAIT_VERIFY(!question());
    }

    void add(const QString &title) const
    {
        auto *input = window.findChild<QLineEdit *>(u"input"_s);
        QTest::keyClicks(input, title);
        QTest::keyClick(input, Qt::Key_Return);
    }

    void clickFirstRow(int column) const
    {
        const QRect cell = list().visualRect(list().model()->index(0, column));
        const QPoint checkBoxPosition(cell.left() + 8, cell.center().y());
        QTest::mouseClick(list().viewport(), Qt::LeftButton, {}, checkBoxPosition);
    }

    QLineEdit *startRenaming(const QString &title) const
    {
        const QModelIndex cell = list().model()->index(0, 1);
        list().edit(cell);
        auto *editor = qobject_cast<QLineEdit *>(list().indexWidget(cell));
        QTest::keyClicks(editor, title);
        return editor;
    }

    void rename(const QString &title) const
    {
        QTest::keyClick(startRenaming(title), Qt::Key_Return);
        QCoreApplication::processEvents(); // The delegate commits through a queued call.
    }

    void removeFirstRow()
    {
        window.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&window));
        list().setCurrentIndex(list().model()->index(0, 1));
        list().setFocus();
        QTest::keyClick(&list(), Qt::Key_Delete);
    }

    void resolve(const QString &button) const
    {
        QTimer::singleShot(0, &window, [&] { clickButton(*window.findChild<QMessageBox *>(), button); });
        clickFirstRow(1);
    }

    Database database;
    TodoWindow window;
};

class TestTodoExample : public QObject
{
    Q_OBJECT

    std::unique_ptr<Device> startDevice(const QString &name) const
    {
        return std::make_unique<Device>(m_folder.filePath(m_username + name), m_server.url());
    }

    int tokenFileCount() const
    {
        return int(QDir(m_folder.filePath(u"todo/sessions"_s), u"*.json"_s).count());
    }

    QTemporaryDir m_folder;
    ServerProcess m_server{m_folder.filePath(u"server.sqlite"_s), {u"--registration"_s, u"open"_s}};
    int m_userCount = 0;
    QString m_username;
    std::unique_ptr<Device> m_laptop;

private Q_SLOTS:
    void initTestCase()
    {
        // Keep the tokens out of the keychain and the configuration folder of the desktop session.
        qunsetenv("DBUS_SESSION_BUS_ADDRESS");
        qputenv("XDG_CONFIG_HOME", QFile::encodeName(m_folder.path()));
        QVERIFY(m_server.start());
    }

    /// Each test starts with a new user, whose first item was added before signing up.
    void init()
    {
        m_username = u"user%1"_s.arg(++m_userCount);
        m_laptop = startDevice(u"laptop"_s);
        m_laptop->add(u"Milk"_s);
        QCOMPARE(m_laptop->items(), u"Milk (local)");
        QVERIFY(m_laptop->signInForm().isVisible());
        m_laptop->signIn(u"Create Account"_s, m_username);
        m_laptop->moveLocalItems();
        WAIT_COMPARE(m_laptop->items(), u"Milk (synced)");
        QVERIFY(!m_laptop->signInForm().isVisible());
    }

    void cleanup() { m_laptop.reset(); }

    void offlineChangesReachSecondDevice()
    {
        m_laptop->setOffline(true);
        m_laptop->add(u"Bread"_s);
        m_laptop->clickFirstRow(0);
        const auto phone = startDevice(u"phone"_s);
        phone->signIn(u"Sign In"_s, m_username);
        WAIT_COMPARE(phone->items(), u"Milk (synced)");
        QCOMPARE(m_laptop->items(), u"[x] Milk (pending), Bread (pending)");

        phone->rename(u"Oat milk"_s);
        WAIT_COMPARE(phone->items(), u"Oat milk (synced)");
        m_laptop->setOffline(false);
        WAIT_COMPARE(phone->items(), u"[x] Oat milk (synced), Bread (synced)");
        WAIT_COMPARE(m_laptop->items(), phone->items());

        phone->removeFirstRow();
        QCOMPARE(phone->items(), u"Bread (synced)");
        WAIT_COMPARE(m_laptop->items(), u"Bread (synced)");
    }

    void resolvesConflict_data()
    {
        QTest::addColumn<bool>("isDeletion");
        QTest::addColumn<QString>("button");
        QTest::addColumn<QString>("expected");
        QTest::newRow("keep mine") << false << u"Keep Mine"_s << u"Soy milk (synced)"_s;
        QTest::newRow("keep theirs") << false << u"Keep Theirs"_s << u"Oat milk (synced)"_s;
        QTest::newRow("keep my deletion") << true << u"Keep Mine"_s << QString();
    }

    void resolvesConflict()
    {
        QFETCH(bool, isDeletion);
        QFETCH(QString, button);
        QFETCH(QString, expected);
        m_laptop->setOffline(true);
        if (isDeletion)
            m_laptop->removeFirstRow();
        else
            m_laptop->rename(u"Soy milk"_s);
        const auto phone = startDevice(u"phone"_s);
        phone->signIn(u"Sign In"_s, m_username);
        WAIT_COMPARE(phone->items(), u"Milk (synced)");
        phone->rename(u"Oat milk"_s);
        WAIT_COMPARE(phone->items(), u"Oat milk (synced)");

        m_laptop->setOffline(false);
        WAIT_VERIFY(m_laptop->items().endsWith(u"(conflict)"));
        m_laptop->resolve(button);
        WAIT_COMPARE(m_laptop->items(), expected);
        WAIT_COMPARE(phone->items(), expected);
    }

    void syncsWithReferenceServer()
    {
        ReferenceServer server;
        QVERIFY(server.start());
        m_laptop.reset();
        Device laptop(m_folder.filePath(u"referencelaptop"_s), server.url());
        laptop.add(u"Milk"_s);
        laptop.signIn(u"Create Account"_s, m_username);
        laptop.moveLocalItems();
        WAIT_COMPARE(laptop.items(), u"Milk (synced)");
        Device phone(m_folder.filePath(u"referencephone"_s), server.url());
        phone.signIn(u"Sign In"_s, m_username);
        WAIT_COMPARE(phone.items(), u"Milk (synced)");

        laptop.setOffline(true);
        laptop.rename(u"Soy milk"_s);
        laptop.add(u"Bread"_s); // Two pending operations would form a batch, which this server lacks.
        phone.rename(u"Oat milk"_s);
        WAIT_COMPARE(phone.items(), u"Oat milk (synced)");
        laptop.setOffline(false);
        WAIT_COMPARE(laptop.items(), u"Soy milk (conflict), Bread (synced)");
        laptop.resolve(u"Keep Mine"_s);
        WAIT_COMPARE(laptop.items(), u"Soy milk (synced), Bread (synced)");
        WAIT_COMPARE(phone.items(), u"Soy milk (synced), Bread (synced)");

        phone.removeFirstRow();
        WAIT_COMPARE(laptop.items(), u"Bread (synced)");
    }

    void syncDoesNotResetOpenEditor()
    {
        m_laptop->clickFirstRow(0);
        const QPointer editor = m_laptop->startRenaming(u"Oat"_s);
        WAIT_COMPARE(m_laptop->items(), u"[x] Milk (synced)");
        QVERIFY(editor);
        QCOMPARE(editor->text(), u"Oat");
    }

    void queueAndSessionSurviveRestart()
    {
        m_laptop->setOffline(true);
        m_laptop->add(u"Bread"_s);
        m_laptop.reset();
        m_laptop = startDevice(u"laptop"_s);
        WAIT_COMPARE(m_laptop->items(), u"Milk (synced), Bread (synced)");
    }

    void signOutKeepsUnsyncedItemsInTheirAccount()
    {
        m_laptop->setOffline(true);
        m_laptop->add(u"Bread"_s);
        const int tokenFiles = tokenFileCount();
        m_laptop->database.signOut();
        QCOMPARE(m_laptop->items(), u"");
        WAIT_COMPARE(tokenFileCount(), tokenFiles - 1);

        m_laptop->setOffline(false);
        m_laptop->add(u"Tea"_s);
        m_laptop->signIn(u"Create Account"_s, m_username + u'b');
        m_laptop->moveLocalItems();
        WAIT_COMPARE(m_laptop->items(), u"Tea (synced)");

        m_laptop->database.signOut();
        m_laptop->signIn(u"Sign In"_s, m_username);
        WAIT_COMPARE(m_laptop->items(), u"Milk (synced), Bread (synced)");
    }

    void accountChangeClearsDraft()
    {
        auto *input = m_laptop->window.findChild<QLineEdit *>(u"input"_s);
        QTest::keyClicks(input, u"Draft"_s);
        m_laptop->database.signOut();
        QCOMPARE(input->text(), u"");
        QVERIFY(!input->isUndoAvailable());
    }

    void explainsPendingItems()
    {
        const auto *problem = m_laptop->window.findChild<QLabel *>(u"problem"_s);
        QVERIFY(!problem->isVisible());
        m_server.kill();
        m_laptop->add(u"Bread"_s);
        WAIT_VERIFY(problem->isVisible());
        QVERIFY(m_server.start());
        WAIT_COMPARE(m_laptop->items(), u"Milk (synced), Bread (synced)");
        WAIT_VERIFY(!problem->isVisible());
    }

    void badgeExplainsSyncState()
    {
        m_laptop->setOffline(true);
        m_laptop->add(u"Bread"_s);
        const QTableView &list = m_laptop->list();
        const QPoint position = list.visualRect(list.model()->index(1, 2)).center();
        QHelpEvent event(QEvent::ToolTip, position, list.viewport()->mapToGlobal(position));
        QCoreApplication::sendEvent(list.viewport(), &event);
        QVERIFY2(QToolTip::text().contains(u"waiting to be sent"), qPrintable(QToolTip::text()));
        QToolTip::hideText();
    }

    void inspectorStepsDiscardsAndFollowsAccount()
    {
        clickButton(m_laptop->window, u"Show Sync Inspector"_s);
        const auto *inspector = m_laptop->window.findChild<SyncInspector *>();
        auto *table = inspector->findChild<QTreeView *>(u"queueTable"_s);
        const QAbstractItemModel *queue = table->model();
        WAIT_VERIFY(m_laptop->database.internals().status().isPullComplete &&
                    !m_laptop->database.isSyncing());
        inspector->findChild<QAction *>(u"pauseSyncAction"_s)->trigger();
        WAIT_VERIFY(!m_laptop->database.internals().status().isPullComplete);
        m_laptop->add(u"Bread"_s);
        m_laptop->add(u"Tea"_s);
        WAIT_COMPARE(queue->rowCount(), 3); // The finished operation is last.
        QCOMPARE(queue->index(1, 0).data().toString(), u"todos · Tea");

        const auto discardRow = [&](int row) {
            table->setCurrentIndex(queue->index(row, 0));
            inspector->findChild<QPushButton *>(u"discardOperationButton"_s)->click();
        };
        discardRow(1);
        clickButton(*inspector->findChild<QMessageBox *>(), u"Discard"_s);
        WAIT_COMPARE(m_laptop->items(), u"Milk (synced), Bread (pending)");
        inspector->findChild<QAction *>(u"stepSyncAction"_s)->trigger();
        WAIT_COMPARE(m_laptop->items(), u"Milk (synced), Bread (synced)");

        m_laptop->add(u"Rice"_s);
        WAIT_COMPARE(queue->index(0, 0).data().toString(), u"todos · Rice");
        discardRow(0);
        QVERIFY(inspector->findChild<QMessageBox *>());
        m_laptop->database.signOut();
        QCOMPARE(queue->rowCount(), 0);
        WAIT_VERIFY(!inspector->findChild<QMessageBox *>());
    }

    void showsErrors()
    {
        const auto phone = startDevice(u"phone"_s);
        phone->add({});
        QVERIFY(phone->showsError());
        phone->add(u"Tea"_s);
        QVERIFY(!phone->showsError());
        phone->signIn(u"Sign In"_s, m_username, u"wrong password"_s);
        WAIT_VERIFY(phone->showsError());
        phone->signIn(u"Create Account"_s, u"grace"_s, u"short"_s);
        WAIT_VERIFY(phone->message() == u"Error: the password must have at least 8 characters");
        QCOMPARE(phone->items(), u"Tea (local)");
    }
};

DAYBOOK_TEST(TestTodoExample)

} // namespace daybook::tst_todoexample

#include "tst_todoexample.moc"
