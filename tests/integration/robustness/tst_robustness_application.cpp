#include "app/desktop/recoveryflow.h"
#include "models/store/daybookschema.h"
#include "sync/core/result.h"
#include "sync/storage/integrity/integritycheck_p.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/app/applicationhelpers.h"
#include "tests/app/windowdriver.h"
#include "tests/support/abortedattempts.h"
#include "tests/support/fulldisk.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testentries.h"
#include "tests/support/testing.h"
#include "ui/diagnostics/databaseerrordialog.h"
#include "ui/importexport/importdialog.h"
#include "ui/presentation/errortext.h"

#include <DaybookSync/SnapshotFolder>

#include <QLineEdit>
#include <QPushButton>
#include <QTemporaryDir>

#include <unistd.h>

namespace daybook::tst_robustness_application {

/// Tests the application with a full disk or an unusable database, and its exit while work is in progress.
class TestRobustnessApplication : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void r24_diskFullLosesNoData();
    void r24_showsEntriesIfDiskIsFullAtStartup();
    void r26_recoversCorruptDatabaseAtStartup();
    void r26_offersRecoveryOnReadError();
    void recoveryRestoresSnapshotInOneStep_data();
    void recoveryRestoresSnapshotInOneStep();
    void explainsUnusableDatabase_data();
    void explainsUnusableDatabase();
    void explainsDatabaseOfEarlierMajorVersion();
    void quitNeverHangs_data();
    void quitNeverHangs();

private:
    void start()
    {
        m_application.reset();
        m_application = std::make_unique<Application>(paths());
        QVERIFY(m_application->start());
    }
    void signIn()
    {
        m_server = std::make_unique<ServerProcess>(m_folder->filePath(QStringLiteral("server.sqlite")));
        const QString password = QStringLiteral("correct horse battery");
        QVERIFY(m_server->addAccount(QStringLiteral("ana"), password));
        QVERIFY(m_server->start());
        driver().signIn(m_server->url(), QStringLiteral("ana"), password);
    }
    void add(const QString &note) const { addEntry(*m_application, note); }
    ProfilePaths paths() const { return ProfilePaths(m_folder->filePath(QStringLiteral("data"))); }
    MainWindow &window() const { return m_application->window(); }
    EntryStore &store() const { return m_application->session()->store(); }
    QStringList notes() const { return storedNotes(*m_application); }
    WindowDriver driver() const { return WindowDriver(*m_application); }

    static constexpr int syncTimeoutMs = 30'000;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<ServerProcess> m_server;
    std::unique_ptr<Application> m_application;
};

namespace {

QString fullText(const QMessageBox &box) { return box.text() + QLatin1Char('\n') + box.informativeText(); }

/// Clicks the given buttons, one per modal message box, and records the text of each box.
class MessageBoxResponder
{
public:
    explicit MessageBoxResponder(QList<QMessageBox::ButtonRole> buttons) : m_buttons(std::move(buttons))
    {
        QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] { respond(); });
        m_timer.start(1);
    }
    const QStringList &texts() const { return m_texts; }
    qsizetype remaining() const { return m_buttons.size(); }

private:
    void respond()
    {
        auto *box = qobject_cast<QMessageBox *>(QApplication::activeModalWidget());
        if (!box || m_buttons.isEmpty())
            return;
        for (QAbstractButton *button : box->buttons()) {
            if (box->buttonRole(button) != m_buttons.first())
                continue;
            m_buttons.removeFirst();
            m_texts += fullText(*box);
            button->click();
            return;
        }
    }

    QList<QMessageBox::ButtonRole> m_buttons;
    QStringList m_texts;
    QTimer m_timer;
};

/// Drops root privileges for its lifetime, so that file permissions apply.
class UnprivilegedScope
{
public:
    UnprivilegedScope()
    {
        if (m_previousUid == 0 && seteuid(65534) != 0)
            qFatal("Cannot drop root privileges.");
    }
    ~UnprivilegedScope()
    {
        if (seteuid(m_previousUid) != 0)
            qFatal("Cannot restore root privileges.");
    }
    Q_DISABLE_COPY_MOVE(UnprivilegedScope)

private:
    uid_t m_previousUid = geteuid();
};

constexpr auto readable = QFile::ReadOwner | QFile::ReadGroup | QFile::ReadOther;
constexpr auto traversable = readable | QFile::ExeOwner | QFile::ExeGroup | QFile::ExeOther;

} // namespace

void TestRobustnessApplication::init()
{
    qputenv("TZ", "UTC");
    m_folder = std::make_unique<QTemporaryDir>();
    qputenv("XDG_CONFIG_HOME", m_folder->path().toUtf8());
    qunsetenv("DBUS_SESSION_BUS_ADDRESS"); // Disables the keychain.
    start();
}

void TestRobustnessApplication::cleanup()
{
    m_application.reset();
    m_server.reset();
    if (const auto store = openDatabase(paths().databasePath(), daybookSchema()))
        QVERIFY(checkIntegrity(**store, daybookSchema()).value().isClean());
}

/// The disk fills up while the user saves one entry and the server acknowledges another.
void TestRobustnessApplication::r24_diskFullLosesNoData()
{
    signIn();
    m_server->suspend();
    add(QStringLiteral("on its way"));
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().sending, 1, syncTimeoutMs);
    const Entry entry = store().entry(store().entryIds().value().first()).value();
    driver().showTracker();
    WAIT_VERIFY(!m_application->session()->model().isLoading());
    auto *value = window().findChild<QLineEdit *>(QStringLiteral("quickEntryValue"));
    value->setText(QStringLiteral("72.4"));
    {
        const FullDisk fullDisk;
        QTest::keyClick(value, Qt::Key_Return);
        const Error diskFull{ErrorKind::DiskFull, {}};
        QVERIFY(driver().showsText(errorText(diskFull)));
        QCOMPARE(value->text(), QStringLiteral("72.4"));
        driver().editEntry(entry.id, QStringLiteral("0"), QStringLiteral("edited"));
        auto *editor = driver().dialog<EntryEditDialog>();
        QVERIFY(editor);
        editor->reject();
        m_server->resume();
        WAIT_VERIFY(driver().showsText(syncErrorText(diskFull)));
        QCOMPARE(notes(), QStringList{QStringLiteral("on its way")});
    }
    QTest::keyClick(value, Qt::Key_Return);
    QCOMPARE(value->text(), QString());
    driver().trigger("syncNowAction");
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().unfinished(), 0, syncTimeoutMs);
    QCOMPARE(notes().size(), 2);

    m_application.reset();
    QVERIFY(QDir().rename(paths().path(), m_folder->filePath(QStringLiteral("former"))));
    start(); // An empty profile shows the server state.
    driver().signIn(m_server->url(), QStringLiteral("ana"), QStringLiteral("correct horse battery"));
    QTRY_COMPARE_WITH_TIMEOUT(notes().size(), 2, syncTimeoutMs);
}

void TestRobustnessApplication::r24_showsEntriesIfDiskIsFullAtStartup()
{
    signIn();
    add(QStringLiteral("one"));
    m_application.reset();
    {
        const FullDisk fullDisk;
        m_application = std::make_unique<Application>(paths());
        QVERIFY(m_application->start());
        QCOMPARE(notes(), QStringList{QStringLiteral("one")});
        QVERIFY(driver().showsText(errorText({ErrorKind::DiskFull, {}, storecode::openedOnFullDisk})));
    }
    // A later connection must report the same cause.
    QCOMPARE(openDatabase(paths().databasePath(), daybookSchema()).value()->setUserVersion(1).error().code,
             storecode::openedOnFullDisk);
    start();
    add(QStringLiteral("two"));
    QCOMPARE(notes().size(), 2);
}

void TestRobustnessApplication::r26_recoversCorruptDatabaseAtStartup()
{
    for (const char *note : {"one", "two", "three"})
        add(QString::fromLatin1(note));
    m_application.reset();
    QFile file(paths().databasePath());
    QVERIFY(file.open(QIODevice::ReadWrite));
    file.write(QByteArray(4096, '\0'));
    file.close();

    Application application(paths());
    const auto startResult = application.start();
    QVERIFY(!startResult);
    QCOMPARE(startResult.error().kind, ErrorKind::StoreCorrupt);
    const MessageBoxResponder messageBoxes({QMessageBox::AcceptRole, QMessageBox::AcceptRole});
    QVERIFY(handleDatabaseError(startResult.error(), paths()));
    QCOMPARE(messageBoxes.texts().first(),
             fullText(DatabaseErrorDialog(startResult.error(), paths().path())));
    QVERIFY(messageBoxes.texts().last().section(u'\n', 0, 0).contains(u'3')); // Later lines contain a path.
    start();
    QCOMPARE(notes().size(), 3);
}

void TestRobustnessApplication::r26_offersRecoveryOnReadError()
{
    add(QStringLiteral("one"));
    QTimer::singleShot(0, &window(), [this] {
        Q_EMIT m_application->session()->model().readFailed({ErrorKind::StoreCorrupt, {}});
    });
    const MessageBoxResponder messageBoxes({QMessageBox::AcceptRole, QMessageBox::AcceptRole});
    QCOMPARE(QApplication::exec(), Application::recoveryExitCode);
    m_application.reset();
    QVERIFY(runRecovery(paths()));
    start();
    QCOMPARE(notes(), QStringList{QStringLiteral("one")});
}

void TestRobustnessApplication::recoveryRestoresSnapshotInOneStep_data()
{
    QTest::addColumn<bool>("isMissing");
    QTest::newRow("missing") << true;
    QTest::newRow("truncated") << false;
}

void TestRobustnessApplication::recoveryRestoresSnapshotInOneStep()
{
    QFETCH(const bool, isMissing);
    m_application->finishBackups();
    QVERIFY(store().addEntries(QList<CheckedEntry>(87, testtrackers::checked(fieldsWith(1)))));
    m_application->finishBackups();
    m_application.reset();
    const QString path = paths().databasePath();
    const QString expected = restoredEntriesText(87, listSnapshots(path).value(0).createdAt);
    QVERIFY(isMissing ? QFile::remove(path) : QFile::resize(path, 0));

    const auto startResult = Application(paths()).start();
    QVERIFY(!startResult);
    const MessageBoxResponder messageBoxes({QMessageBox::AcceptRole, QMessageBox::AcceptRole});
    QVERIFY(handleDatabaseError(startResult.error(), paths()));
    QCOMPARE(messageBoxes.texts().last().section(u'\n', 0, 0), expected);
    start();
    QCOMPARE(notes().size(), 87);
}

void TestRobustnessApplication::explainsUnusableDatabase_data()
{
    QTest::addColumn<QString>("scenario");
    QTest::addColumn<ErrorKind>("kind");
    QTest::newRow("newer schema") << QStringLiteral("newer") << ErrorKind::StoreTooNew;
    QTest::newRow("read-only folder") << QStringLiteral("read-only") << ErrorKind::StoreReadOnly;
}

void TestRobustnessApplication::explainsUnusableDatabase()
{
    QFETCH(const QString, scenario);
    QFETCH(const ErrorKind, kind);
    const QString explanation = fullText(DatabaseErrorDialog({kind, {}}, paths().path()));
    QVERIFY(explanation != fullText(DatabaseErrorDialog({ErrorKind::StoreUnavailable, {}}, paths().path())));
    const bool isNewer = scenario == QLatin1String("newer");
    const QString path = paths().databasePath();
    if (isNewer)
        QVERIFY(execute(**openDatabase(path, daybookSchema()), QStringLiteral("PRAGMA user_version = 99")));
    m_application.reset();
    const auto before = QFileInfo(path).lastModified();
    QVERIFY(QFile::setPermissions(m_folder->path(), traversable | QFile::WriteOwner));
    if (!isNewer)
        QVERIFY(QFile::setPermissions(path, readable) && QFile::setPermissions(paths().path(), traversable));
    {
        std::optional<UnprivilegedScope> unprivilegedScope;
        if (!isNewer)
            unprivilegedScope.emplace();
        const auto openResult = openDatabase(path, daybookSchema());
        QVERIFY(!openResult);
        const MessageBoxResponder messageBoxes({isNewer ? QMessageBox::RejectRole : QMessageBox::AcceptRole});
        QCOMPARE(handleDatabaseError(openResult.error(), paths()), !isNewer);
        QCOMPARE(messageBoxes.texts().first(), explanation);
    }
    QCOMPARE(QFileInfo(path).lastModified(), before);
    QVERIFY(QFile::setPermissions(paths().path(), traversable | QFile::WriteOwner));
    QVERIFY(QFile::setPermissions(path, readable | QFile::WriteOwner));
}

void TestRobustnessApplication::explainsDatabaseOfEarlierMajorVersion()
{
    const QString path = paths().databasePath();
    QVERIFY(openDatabase(path, daybookSchema()).value()->setUserVersion(12));
    const MessageBoxResponder messageBoxes({QMessageBox::RejectRole});
    QVERIFY(!handleDatabaseError(openDatabase(path, daybookSchema()).error(), paths()));
    QVERIFY(messageBoxes.texts().first().contains(QCoreApplication::translate(
        "ErrorText", "The data is from an earlier major version of Daybook, and was not modified. Convert "
                     "it, or open it with that version.")));
}

void TestRobustnessApplication::quitNeverHangs_data()
{
    QTest::addColumn<QString>("activity");
    QTest::newRow("request in flight") << QStringLiteral("request");
    QTest::newRow("database locked") << QStringLiteral("lock");
    QTest::newRow("import running") << QStringLiteral("import");
}

void TestRobustnessApplication::quitNeverHangs()
{
    QFETCH(const QString, activity);
    const int importRows = testSize(8'000, 20'000); // An import stops only between blocks of 64 KiB.
    signIn();
    WAIT_VERIFY(store().hasPulled().value());
    m_server->suspend();
    add(QStringLiteral("on its way"));
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().sending, 1, syncTimeoutMs);
    const auto connection = openDatabase(paths().databasePath(), daybookSchema());
    std::optional<Transaction> lock;
    if (activity == QLatin1String("lock"))
        lock.emplace(Transaction::begin(**connection).value());
    if (activity == QLatin1String("import")) {
        QFile file(m_folder->filePath(QStringLiteral("bank.csv")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        for (int i = 0; i < importRows; ++i)
            file.write("2026-04-03;" + QByteArray::number(i) + ";Food;row\n");
        file.close();
        m_application->workspace().importExport().importFile(file.fileName());
        auto *import =
            window().findChild<ImportDialog *>()->findChild<QPushButton *>(QStringLiteral("importButton"));
        WAIT_VERIFY(import->isEnabled());
        import->click();
        WAIT_VERIFY(notes().size() > 1);
    }
    m_application.reset(); // Must return although the server is suspended and the lock is held.
    if (activity == QLatin1String("import"))
        QVERIFY(checkIntegrity(**connection, daybookSchema()).value().records < importRows);
    else
        QCOMPARE(countAbortedAttempts(**connection), lock ? 0 : 1);
}

DAYBOOK_TEST(TestRobustnessApplication)

} // namespace daybook::tst_robustness_application

#include "tst_robustness_application.moc"
