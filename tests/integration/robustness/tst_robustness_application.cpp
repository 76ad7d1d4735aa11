#include "app/recoveryflow.h"
#include "sync/sql/connection.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/integrity/integritycheck.h"
#include "tests/app/applicationhelpers.h"
#include "tests/app/windowdriver.h"
#include "tests/support/abortedattempts.h"
#include "tests/support/fulldisk.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"
#include "ui/diagnostics/databaseerrordialog.h"
#include "ui/importexport/importdialog.h"
#include "ui/importexport/importexportcontroller.h"
#include "ui/presentation/errortext.h"

#include <QLineEdit>
#include <QPushButton>
#include <QTemporaryDir>

#include <unistd.h>

namespace daybook::tst_robustness_application {

/// The window's program when its disk or its data file is in trouble, and when it is told to end meanwhile.
class TestRobustnessProgram : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void r24_aFullDiskLosesNothing();
    void r26_aDamagedStoreIsRescuedAtTheStart();
    void r26_damageFoundMeanwhileLeadsToARescue();
    void whatIsInTheWayIsExplained_data();
    void whatIsInTheWayIsExplained();
    void quittingNeverHangs_data();
    void quittingNeverHangs();

private:
    void start()
    {
        m_application.reset();
        m_application = std::make_unique<Application>(data());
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
    DataFolder data() const { return DataFolder(m_folder->filePath(QStringLiteral("data"))); }
    MainWindow &window() const { return m_application->window(); }
    AccountStore &store() const { return m_application->sessions().session()->store(); }
    QStringList notes() const { return notesIn(*m_application); }
    WindowDriver driver() const { return WindowDriver(*m_application); }

    static constexpr int patience = 30'000;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<ServerProcess> m_server;
    std::unique_ptr<Application> m_application;
};

namespace {

QString fullText(const QMessageBox &box) { return box.text() + QLatin1Char('\n') + box.informativeText(); }

/// Chooses one answer after the other in dialogs that are waited for, and keeps what they said.
class Answers
{
public:
    explicit Answers(QList<QMessageBox::ButtonRole> buttons) : m_buttons(std::move(buttons))
    {
        QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] { answer(); });
        m_timer.start(1);
    }
    const QStringList &heard() const { return m_heard; }
    qsizetype left() const { return m_buttons.size(); }

private:
    void answer()
    {
        auto *box = qobject_cast<QMessageBox *>(QApplication::activeModalWidget());
        if (!box || m_buttons.isEmpty())
            return;
        for (QAbstractButton *button : box->buttons()) {
            if (box->buttonRole(button) != m_buttons.first())
                continue;
            m_buttons.removeFirst();
            m_heard += fullText(*box);
            button->click();
            return;
        }
    }

    QList<QMessageBox::ButtonRole> m_buttons;
    QStringList m_heard;
    QTimer m_timer;
};

/// Nobody special, who may not write where others only may read.
class Unprivileged
{
public:
    Unprivileged()
    {
        if (m_before == 0 && seteuid(65534) != 0)
            qFatal("root cannot be somebody else");
    }
    ~Unprivileged()
    {
        if (seteuid(m_before) != 0)
            qFatal("nobody cannot be root again");
    }
    Q_DISABLE_COPY_MOVE(Unprivileged)

private:
    uid_t m_before = geteuid();
};

constexpr auto readable = QFile::ReadOwner | QFile::ReadGroup | QFile::ReadOther;
constexpr auto enterable = readable | QFile::ExeOwner | QFile::ExeGroup | QFile::ExeOther;

} // namespace

void TestRobustnessProgram::init()
{
    qputenv("TZ", "UTC");
    m_folder = std::make_unique<QTemporaryDir>();
    qputenv("XDG_CONFIG_HOME", m_folder->path().toUtf8());
    qunsetenv("DBUS_SESSION_BUS_ADDRESS"); // no keychain
    start();
}

void TestRobustnessProgram::cleanup()
{
    m_application.reset();
    m_server.reset();
    if (const auto store = Connection::open(data().databasePath()))
        QVERIFY(audit(**store).value().clean());
}

/// While an entry is typed and another one is confirmed.
void TestRobustnessProgram::r24_aFullDiskLosesNothing()
{
    signIn();
    m_server->suspend();
    add(QStringLiteral("on its way"));
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().sending, 1, patience);
    const Entry entry = store().entriesAfter({}, {}, 1).value().first();
    auto *value = window().findChild<QLineEdit *>(QStringLiteral("quickEntryValue"));
    value->setText(QStringLiteral("72.4"));
    {
        const FullDisk full;
        QTest::keyClick(value, Qt::Key_Return);
        const Error diskFull{ErrorKind::DiskFull, {}};
        QVERIFY(driver().showsText(errorText(diskFull)));
        QCOMPARE(value->text(), QStringLiteral("72.4"));
        driver().editEntry(entry.id, QStringLiteral("0"), QStringLiteral("edited"));
        auto *editor = driver().dialog<EntryEditor>();
        QVERIFY(editor);
        editor->reject();
        m_server->resume();
        WAIT_VERIFY(driver().showsText(serviceErrorText(diskFull)));
        QCOMPARE(notes(), QStringList{QStringLiteral("on its way")});
    }
    QTest::keyClick(value, Qt::Key_Return);
    QCOMPARE(value->text(), QString());
    driver().trigger("syncNowAction");
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().unfinished(), 0, patience);
    QCOMPARE(notes().size(), 2);

    m_application.reset();
    QVERIFY(QDir().rename(data().path(), m_folder->filePath(QStringLiteral("former"))));
    start(); // as on another computer: what the server has
    driver().signIn(m_server->url(), QStringLiteral("ana"), QStringLiteral("correct horse battery"));
    QTRY_COMPARE_WITH_TIMEOUT(notes().size(), 2, patience);
}

void TestRobustnessProgram::r26_aDamagedStoreIsRescuedAtTheStart()
{
    for (const char *note : {"one", "two", "three"})
        add(QString::fromLatin1(note));
    m_application.reset();
    QFile file(data().databasePath());
    QVERIFY(file.open(QIODevice::ReadWrite));
    file.write(QByteArray(4096, '\0'));
    file.close();

    Application damaged(data());
    const auto started = damaged.start();
    QVERIFY(!started);
    QCOMPARE(started.error().kind, ErrorKind::StoreCorrupt);
    const Answers answers({QMessageBox::AcceptRole, QMessageBox::AcceptRole});
    QVERIFY(helpWithStore(started.error(), data()));
    QCOMPARE(answers.heard().first(), fullText(StoreProblem(started.error(), data().path())));
    QVERIFY(answers.heard().last().section(u'\n', 0, 0).contains(u'3')); // Later lines contain a path.
    start();
    QCOMPARE(notes().size(), 3);
}

void TestRobustnessProgram::r26_damageFoundMeanwhileLeadsToARescue()
{
    add(QStringLiteral("one"));
    QTimer::singleShot(0, &window(), [this] {
        Q_EMIT m_application->sessions().session()->model().readFailed({ErrorKind::StoreCorrupt, {}});
    });
    const Answers answers({QMessageBox::AcceptRole, QMessageBox::AcceptRole});
    QCOMPARE(QApplication::exec(), Application::rescueWanted);
    m_application.reset();
    QVERIFY(rescueStore(data()));
    start();
    QCOMPARE(notes(), QStringList{QStringLiteral("one")});
}

void TestRobustnessProgram::whatIsInTheWayIsExplained_data()
{
    QTest::addColumn<QString>("trouble");
    QTest::addColumn<ErrorKind>("kind");
    QTest::newRow("a newer store") << QStringLiteral("newer") << ErrorKind::StoreTooNew;
    QTest::newRow("a read-only folder") << QStringLiteral("read-only") << ErrorKind::StoreReadOnly;
}

void TestRobustnessProgram::whatIsInTheWayIsExplained()
{
    QFETCH(const QString, trouble);
    QFETCH(const ErrorKind, kind);
    const QString explanation = fullText(StoreProblem({kind, {}}, data().path()));
    QVERIFY(explanation != fullText(StoreProblem({ErrorKind::StoreUnavailable, {}}, data().path())));
    const bool isNewer = trouble == QLatin1String("newer");
    const QString path = data().databasePath();
    if (isNewer)
        QVERIFY(execute(**Connection::open(path), QStringLiteral("PRAGMA user_version = 99")));
    m_application.reset();
    const auto before = QFileInfo(path).lastModified();
    QVERIFY(QFile::setPermissions(m_folder->path(), enterable | QFile::WriteOwner));
    if (!isNewer)
        QVERIFY(QFile::setPermissions(path, readable) && QFile::setPermissions(data().path(), enterable));
    {
        std::optional<Unprivileged> nobody;
        if (!isNewer)
            nobody.emplace();
        const auto opened = Connection::open(path);
        QVERIFY(!opened);
        const Answers answers({isNewer ? QMessageBox::RejectRole : QMessageBox::AcceptRole});
        QCOMPARE(helpWithStore(opened.error(), data()), !isNewer);
        QCOMPARE(answers.heard().first(), explanation);
    }
    QCOMPARE(QFileInfo(path).lastModified(), before);
    QVERIFY(QFile::setPermissions(data().path(), enterable | QFile::WriteOwner));
    QVERIFY(QFile::setPermissions(path, readable | QFile::WriteOwner));
}

void TestRobustnessProgram::quittingNeverHangs_data()
{
    QTest::addColumn<QString>("meanwhile");
    QTest::newRow("a request is under way") << QStringLiteral("request");
    QTest::newRow("another program writes") << QStringLiteral("lock");
    QTest::newRow("a file comes in") << QStringLiteral("import");
}

void TestRobustnessProgram::quittingNeverHangs()
{
    QFETCH(const QString, meanwhile);
    const int importRows = testSize(8'000, 20'000); // an import stops only between blocks of 64 KiB
    signIn();
    m_server->suspend();
    add(QStringLiteral("on its way"));
    QTRY_COMPARE_WITH_TIMEOUT(store().queueSummary().value().sending, 1, patience);
    const auto other = Connection::open(data().databasePath());
    std::optional<Transaction> lock;
    if (meanwhile == QLatin1String("lock"))
        lock.emplace(Transaction::begin(**other).value());
    if (meanwhile == QLatin1String("import")) {
        QFile file(m_folder->filePath(QStringLiteral("bank.csv")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        for (int i = 0; i < importRows; ++i)
            file.write("2026-04-03;" + QByteArray::number(i) + ";Food;row\n");
        file.close();
        window().files().importFrom(file.fileName());
        auto *import =
            window().findChild<ImportDialog *>()->findChild<QPushButton *>(QStringLiteral("import"));
        WAIT_VERIFY(import->isEnabled());
        import->click();
        WAIT_VERIFY(notes().size() > 1);
    }
    m_application.reset(); // must return although the server stays suspended and the lock stays held
    if (meanwhile == QLatin1String("import"))
        QVERIFY(audit(**other).value().entries < importRows);
    else
        QCOMPARE(countAbortedAttempts(**other), lock ? 0 : 1);
}

DAYBOOK_TEST(TestRobustnessProgram)

} // namespace daybook::tst_robustness_application

#include "tst_robustness_application.moc"
