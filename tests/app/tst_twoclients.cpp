#include "app/desktop/application.h"
#include "models/store/daybookschema.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "sync/storage/integrity/integritycheck_p.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/app/windowdriver.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"
#include "ui/actions/mainwindowactions.h"
#include "ui/conflict/conflictdialog.h"
#include "ui/entries/entrytableview.h"
#include "ui/mainwindow/syncstatusbar.h"

#include <QAction>
#include <QTemporaryDir>

#include <functional>

namespace daybook::tst_twoclients {

namespace {

constexpr int longTimeoutMs = 30'000;

/// One running application, operated through its main window.
class Client
{
public:
    explicit Client(const QString &path) : m_path(path), m_application(ProfilePaths(path))
    {
        QVERIFY(m_application.start());
    }

    void signIn(const QUrl &server, const QString &password)
    {
        driver().signIn(server, QStringLiteral("ana"), password);
    }

    RecordId add(qint64 value)
    {
        driver().addEntry(QString::number(value), QStringLiteral("Weight"));
        return store().entries({}, {}, 1)->first().id;
    }

    void edit(const RecordId &id, qint64 value, const QString &note = {})
    {
        driver().editEntry(id, QString::number(value), note);
    }

    void remove(const RecordId &id)
    {
        driver().selectEntry(id);
        driver().deleteSelectedEntries();
    }
    void workOffline(bool offline) { driver().setWorkingOffline(offline); }
    void trigger(const char *actionName, const QString &expectedText)
    {
        QCOMPARE(driver().action(actionName).text(), expectedText);
        driver().trigger(actionName);
    }

    /// Returns the value and note, such as `72 note`, followed by `conflict` if there is one. Returns an
    /// empty string if the entry does not exist.
    QString describe(const RecordId &id)
    {
        const auto entry = store().entry(id);
        if (!entry || entry->deleted)
            return {};
        const QString text = entry->fields.values.first().toString() + QLatin1Char(' ') + entry->fields.note;
        return entry->sync.state == SyncState::Conflict ? text + QStringLiteral(" conflict") : text;
    }
    /// Returns true if the queue is empty.
    bool isSynced() { return store().queueSummary()->unfinished() == 0; }

    bool listsTracker(const QString &name)
    {
        const QAbstractItemModel &pages = *childNamed<QAbstractItemView>(window(), "sidebar")->model();
        return !pages.match(pages.index(0, 0), Qt::DisplayRole, name).isEmpty();
    }

    bool showsSessionExpired()
    {
        const ViewState state = m_application.session()->viewState();
        return state.service.connection == ServiceStatus::Connection::SignInNeeded &&
               driver().showsText(statusSummary(state).section(u'\n', 0, 0));
    }

    /// Waits for \p count conflicts, and opens the dialog of the first with the Resolve button.
    ConflictDialog *openConflictDialog(int count = 1)
    {
        const auto showsConflicts = [&] { return window().state().status().entryCounts.conflicts == count; };
        if (!QTest::qWaitFor(showsConflicts, longTimeoutMs)) {
            qWarning() << "The window shows" << window().state().status().entryCounts.conflicts
                       << "conflicts.";
            return nullptr;
        }
        driver().trigger("notSyncedAction");
        WindowDriver::click(window(), "resolveConflictsButton");
        const auto isOpen = [this] { return driver().dialog<ConflictDialog>() != nullptr; };
        return QTest::qWaitFor(isOpen, testTimeoutMs) ? driver().dialog<ConflictDialog>() : nullptr;
    }

    MainWindow &window() { return m_application.window(); }
    WindowDriver driver() { return WindowDriver(m_application); }
    EntryStore &store() { return m_application.session()->store(); }
    bool passesIntegrityCheck() const
    {
        const auto connection = openDatabase(m_path + QStringLiteral("/daybook3.sqlite"), daybookSchema());
        return connection && checkIntegrity(**connection, daybookSchema())->isClean();
    }

private:
    QString m_path;
    Application m_application;
};

} // namespace

/// Tests two applications that are signed in to one account on a real server.
class TestTwoClients : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void init();
    void cleanup();
    void conflictResolutionReachesBothClients_data();
    void conflictResolutionReachesBothClients();
    void deletionConflictResolutionReachesBothClients_data();
    void deletionConflictResolutionReachesBothClients();
    void oneChoiceResolvesAllConflicts_data() { conflictResolutionReachesBothClients_data(); }
    void oneChoiceResolvesAllConflicts();
    void conflictDialogShowsConcurrentChange();
    void undoRestoresDeletedEntryOnBothClients();
    void undoPreservesRemoteEdit();
    void removedAccountDoesNotBlockEditing();

private:
    using Action = std::function<void(Client &, const RecordId &)>;
    /// Changes one entry on both clients. The change of the home client reaches the server first.
    RecordId createConflict(const Action &homeAction, const Action &workAction);
    RecordId createConflict()
    {
        return createConflict(
            [](Client &client, const RecordId &id) { client.edit(id, 74, QStringLiteral("home")); },
            [](Client &client, const RecordId &id) { client.edit(id, 73); });
    }
    bool waitForConvergence(const RecordId &id, const QString &text)
    {
        return QTest::qWaitFor(
            [&] {
                return m_home->isSynced() && m_work->isSynced() && m_home->describe(id) == text &&
                       m_work->describe(id) == text;
            },
            longTimeoutMs);
    }

    const QString m_password = QStringLiteral("correct horse battery");
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<ServerProcess> m_server;
    std::unique_ptr<Client> m_home;
    std::unique_ptr<Client> m_work;
};

void TestTwoClients::initTestCase()
{
    qputenv("TZ", "UTC");
    QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
}

void TestTwoClients::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    qputenv("XDG_CONFIG_HOME", m_folder->path().toUtf8());
    qunsetenv("DBUS_SESSION_BUS_ADDRESS"); // Disables the keychain.
    m_server = std::make_unique<ServerProcess>(m_folder->filePath(QStringLiteral("server.sqlite")));
    QVERIFY(m_server->addAccount(QStringLiteral("ana"), m_password));
    QVERIFY(m_server->start());
    m_home = std::make_unique<Client>(m_folder->filePath(QStringLiteral("home")));
    m_work = std::make_unique<Client>(m_folder->filePath(QStringLiteral("work")));
    m_home->signIn(m_server->url(), m_password);
    m_work->signIn(m_server->url(), m_password);
}

void TestTwoClients::cleanup()
{
    QVERIFY(m_home->passesIntegrityCheck() && m_work->passesIntegrityCheck());
    m_home.reset();
    m_work.reset();
}

RecordId TestTwoClients::createConflict(const Action &homeAction, const Action &workAction)
{
    const RecordId id = m_home->add(72);
    if (!waitForConvergence(id, QStringLiteral("72 ")))
        qFatal("The entry did not reach the second client.");
    m_work->workOffline(true);
    workAction(*m_work, id);
    homeAction(*m_home, id);
    if (!QTest::qWaitFor([this] { return m_home->isSynced(); }, longTimeoutMs))
        qFatal("The first change did not reach the server.");
    m_work->workOffline(false);
    if (!QTest::qWaitFor([&] { return m_work->store().recordCounts()->conflicts == 1; }, longTimeoutMs))
        qFatal("No conflict was detected.");
    return id;
}

void TestTwoClients::conflictResolutionReachesBothClients_data()
{
    QTest::addColumn<QString>("choice");
    QTest::addColumn<QString>("entry");
    QTest::addColumn<int>("entries");
    // Only the other client has changed the note, so it is not a part of the conflict.
    QTest::newRow("keep local") << QStringLiteral("keepLocalButton") << QStringLiteral("73 home") << 1;
    QTest::newRow("keep server") << QStringLiteral("keepServerButton") << QStringLiteral("74 home") << 1;
    QTest::newRow("keep both") << QStringLiteral("keepBothButton") << QStringLiteral("74 home") << 2;
}

void TestTwoClients::conflictResolutionReachesBothClients()
{
    QFETCH(QString, choice);
    QFETCH(QString, entry);
    QFETCH(int, entries);
    const RecordId id = createConflict();
    const QPointer<ConflictDialog> dialog = m_work->openConflictDialog();
    QVERIFY(dialog);
    WindowDriver::click(*dialog, qPrintable(choice));
    WindowDriver::click(*dialog, "saveButton");
    WAIT_VERIFY(!dialog);
    QVERIFY(waitForConvergence(id, entry));
    QTRY_COMPARE_WITH_TIMEOUT(m_home->store().entries({}, {}, 10)->size(), entries, longTimeoutMs);
    QCOMPARE(m_work->store().entries({}, {}, 10)->size(), entries);
}

void TestTwoClients::oneChoiceResolvesAllConflicts()
{
    QFETCH(QString, choice);
    QFETCH(QString, entry);
    QFETCH(int, entries);
    m_home->add(72);
    m_home->add(72);
    WAIT_COMPARE(m_work->store().entries({}, {}, 10)->size(), 2);
    const QList<Entry> originals = *m_work->store().entries({}, {}, 10);
    m_work->workOffline(true);
    for (const Entry &original : originals) {
        m_work->edit(original.id, 73);
        m_home->edit(original.id, 74, QStringLiteral("home"));
    }
    WAIT_VERIFY(m_home->isSynced());
    m_work->workOffline(false);
    const QPointer<ConflictDialog> dialog = m_work->openConflictDialog(2);
    QVERIFY(dialog);
    WAIT_VERIFY(childNamed<QAbstractButton>(*dialog, "applyToAllCheckBox")->isVisible());
    WindowDriver::click(*dialog, "applyToAllCheckBox");
    WindowDriver::click(*dialog, qPrintable(choice));
    WindowDriver::click(*dialog, "saveButton");
    WAIT_VERIFY(!dialog);
    for (const Entry &original : originals)
        QVERIFY(waitForConvergence(original.id, entry));
    WAIT_COMPARE(m_home->store().entries({}, {}, 10)->size(), 2 * entries);
}

void TestTwoClients::deletionConflictResolutionReachesBothClients_data()
{
    QTest::addColumn<bool>("isDeletedAtHome");
    QTest::addColumn<QString>("choice");
    QTest::addColumn<QString>("entry");
    QTest::newRow("restore remotely deleted entry")
        << true << QStringLiteral("keepLocalButton") << QStringLiteral("73 ");
    QTest::newRow("accept remote deletion") << true << QStringLiteral("keepServerButton") << QString();
    QTest::newRow("delete remotely edited entry") << false << QStringLiteral("keepLocalButton") << QString();
    QTest::newRow("keep remotely edited entry")
        << false << QStringLiteral("keepServerButton") << QStringLiteral("74 ");
}

void TestTwoClients::deletionConflictResolutionReachesBothClients()
{
    QFETCH(bool, isDeletedAtHome);
    QFETCH(QString, choice);
    QFETCH(QString, entry);
    const Action remove = [](Client &client, const RecordId &id) { client.remove(id); };
    const auto edit = [](qint64 value) {
        return [value](Client &client, const RecordId &id) { client.edit(id, value); };
    };
    const RecordId id = isDeletedAtHome ? createConflict(remove, edit(73)) : createConflict(edit(74), remove);
    const QPointer<ConflictDialog> dialog = m_work->openConflictDialog();
    QVERIFY(dialog);
    WindowDriver::click(*dialog, qPrintable(choice));
    WindowDriver::click(*dialog, "saveButton");
    WAIT_VERIFY(!dialog);
    QVERIFY(waitForConvergence(id, entry));
}

void TestTwoClients::conflictDialogShowsConcurrentChange()
{
    const RecordId id = createConflict();
    const QPointer<ConflictDialog> dialog = m_work->openConflictDialog();
    QVERIFY(dialog);
    WindowDriver::click(*dialog, "keepLocalButton");
    const auto *message = dialog->findChild<InlineMessage *>();
    QVERIFY(!message->isVisible());
    m_home->edit(id, 75, QStringLiteral("home"));
    WAIT_VERIFY(message->isVisible());
    WindowDriver::click(*dialog, "saveButton");
    WAIT_VERIFY(!dialog);
    QVERIFY(waitForConvergence(id, QStringLiteral("73 home")));
}

void TestTwoClients::undoRestoresDeletedEntryOnBothClients()
{
    const RecordId id = m_home->add(72);
    QVERIFY(waitForConvergence(id, QStringLiteral("72 ")));
    m_home->remove(id);
    QVERIFY(waitForConvergence(id, {}));
    m_home->trigger("undoAction", undoText(MutationKind::Delete));
    QVERIFY(waitForConvergence(id, QStringLiteral("72 ")));
}

void TestTwoClients::undoPreservesRemoteEdit()
{
    const RecordId id = m_home->add(72);
    QVERIFY(waitForConvergence(id, QStringLiteral("72 ")));
    QTRY_VERIFY_WITH_TIMEOUT(m_work->listsTracker(QStringLiteral("Weight")), longTimeoutMs);
    m_home->edit(id, 73);
    QVERIFY(waitForConvergence(id, QStringLiteral("73 ")));
    m_work->edit(id, 73, QStringLiteral("work"));
    QVERIFY(waitForConvergence(id, QStringLiteral("73 work")));
    m_home->trigger("undoAction", undoText(MutationKind::Edit));
    QVERIFY(waitForConvergence(id, QStringLiteral("72 work")));
    m_work->edit(id, 74, QStringLiteral("work"));
    QVERIFY(waitForConvergence(id, QStringLiteral("74 work")));
    // Both clients changed the value, which is a conflict.
    m_home->trigger("redoAction", redoText(MutationKind::Edit));
    QTRY_COMPARE_WITH_TIMEOUT(m_home->describe(id), QStringLiteral("73 work conflict"), longTimeoutMs);
    const QPointer<ConflictDialog> dialog = m_home->openConflictDialog();
    QVERIFY(dialog);
    WindowDriver::click(*dialog, "keepServerButton");
    WindowDriver::click(*dialog, "saveButton");
    WAIT_VERIFY(!dialog);
    QVERIFY(waitForConvergence(id, QStringLiteral("74 work")));
}

/// The status bar reports the expired session, and no modal dialog interrupts the user.
void TestTwoClients::removedAccountDoesNotBlockEditing()
{
    QVERIFY(waitForConvergence(m_home->add(72), QStringLiteral("72 ")));
    QCOMPARE(m_server->run({QStringLiteral("account"), QStringLiteral("remove"), QStringLiteral("--username"),
                            QStringLiteral("ana"), QStringLiteral("--yes")}),
             0);
    const RecordId id = m_home->add(73);
    QTRY_VERIFY_WITH_TIMEOUT(m_home->showsSessionExpired(), longTimeoutMs);
    QVERIFY(!QApplication::activeModalWidget());
    m_home->edit(id, 74);
    QCOMPARE(m_home->describe(id), QStringLiteral("74 "));
    QCOMPARE(m_home->store().entries({}, {}, 10)->size(), 2);
}

DAYBOOK_TEST(TestTwoClients)

} // namespace daybook::tst_twoclients

#include "tst_twoclients.moc"
