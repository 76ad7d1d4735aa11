#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"

#include <DaybookSync/Database>

#include <QTemporaryDir>

namespace daybook::tst_serverlinks {

using namespace Qt::StringLiterals;

/// Passes the links that a real server prints to the public API.
class TestServerLinks : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        qunsetenv("DBUS_SESSION_BUS_ADDRESS"); // Keeps the tokens out of the keychain.
        m_folder = std::make_unique<QTemporaryDir>();
        qputenv("DAYBOOK_SESSION_FOLDER", m_folder->filePath(u"sessions"_s).toUtf8());
        startServer({u"--home"_s});
        openDevice(u"laptop"_s);
    }

    void cleanup()
    {
        m_database.reset();
        m_server.reset();
    }

    void pinHoldsAfterRestart()
    {
        QCOMPARE(signUp(printedLink(u"invite"_s), u"ann"_s), u"ann");
        openDevice(u"laptop"_s);
        addNote();
        WAIT_VERIFY(isSynced());

        openDevice(u"phone"_s);
        QCOMPARE(signIn(m_server->url().toString(), u"ann"_s), u"CERTIFICATE_UNTRUSTED");
        QCOMPARE(signIn(printedLink(u"link"_s), u"ann"_s), u"ann");
        WAIT_VERIFY(isSynced());
    }

    void otherKeyNeedsConfirmation()
    {
        const QString oldLink = printedLink(u"link"_s);
        QCOMPARE(signUp(printedLink(u"invite"_s), u"ann"_s), u"ann");
        m_database.reset();
        m_server->kill();
        QVERIFY(QFile::remove(m_folder->filePath(u"server/home.pem"_s)));
        QVERIFY(m_server->start());
        openDevice(u"laptop"_s);
        addNote();
        WAIT_VERIFY(!m_database->syncError().isEmpty());
        QVERIFY(!isSynced());

        const QString newLink = printedLink(u"link"_s);
        QCOMPARE(signIn(oldLink, u"ann"_s), u"KEY_MISMATCH");
        QCOMPARE(signIn(newLink, u"ann"_s), u"SERVER_MOVED");
        QVERIFY(!isSynced());
        m_database->changeServer(m_server->url().toString(), newLink);
        QCOMPARE(signIn(newLink, u"ann"_s), u"ann");
        WAIT_VERIFY(isSynced());
    }

    void sameKeyKeepsQueueAtNewAddress()
    {
        QCOMPARE(signUp(printedLink(u"invite"_s), u"ann"_s), u"ann");
        startServer({u"--home"_s});
        addNote();
        QCOMPARE(signIn(printedLink(u"link"_s), u"ann"_s), u"ann");
        WAIT_VERIFY(isSynced());
    }

    void invitationCreatesOneAccount()
    {
        startServer({});
        const QString link = printedLink(u"invite"_s);
        QCOMPARE(signUp(m_server->url().toString(), u"ann"_s), u"REGISTRATION_CLOSED");
        QCOMPARE(signIn(link, u"ann"_s), u"INVALID_CREDENTIALS");
        QCOMPARE(signUp(link, u"ann"_s), u"ann");
        openDevice(u"phone"_s);
        QCOMPARE(signUp(link, u"bob"_s), u"INVITATION_USED");
        QCOMPARE(signIn(link, u"ann"_s), u"ann");
    }

    void resetLinkSetsPassword()
    {
        startServer({});
        QVERIFY(m_server->addAccount(u"ann"_s, u"forgotten password"_s));
        QCOMPARE(signIn(m_server->passwordResetLink(u"ann"_s), {}), u"ann");
        openDevice(u"phone"_s);
        QCOMPARE(signIn(m_server->url().toString(), u"ann"_s), u"ann");
    }

    void rejectsLinkWithoutRequest_data()
    {
        QTest::addColumn<QString>("link");
        const QString invitation = u"#invite="_s + QString(32, u'a');
        QTest::newRow("truncated key") << u"https://127.0.0.1:1/%1&key=ab"_s.arg(invitation);
        QTest::newRow("key without HTTPS") << u"http://127.0.0.1:1/#key=%1"_s.arg(QString(64, u'a'));
        // 0.0.0.0 reaches this computer, but does not count as a loopback address.
        QTest::newRow("hidden plain HTTP") << u"Open http://0.0.0.0:1/%1"_s.arg(invitation);
    }

    void rejectsLinkWithoutRequest()
    {
        QFETCH(const QString, link);
        QVERIFY(signUp(link, u"ann"_s).isEmpty());
        QCOMPARE(m_error.kind, ErrorKind::InvalidArgument);
    }

private:
    /// Starts the server with the same database at a new address.
    void startServer(const QStringList &options)
    {
        m_options = options;
        m_server.reset();
        m_server = std::make_unique<ServerProcess>(m_folder->filePath(u"server/server.sqlite"_s), options);
        QVERIFY(m_server->start());
    }

    /// Returns the output of the server's \p command, which is `invite` or `link`.
    QString printedLink(const QString &command) const
    {
        QByteArray output;
        m_server->run(QStringList{command, u"--listen"_s, m_server->url().authority()} + m_options, {},
                      &output);
        return QString::fromUtf8(output);
    }

    void openDevice(const QString &name)
    {
        m_database = std::make_unique<Database>();
        connect(m_database.get(), &Database::signedIn, this, [this] { m_outcome = m_database->username(); });
        connect(m_database.get(), &Database::accountActionFailed, this, [this](const Error &error) {
            m_error = error;
            m_outcome = error.code;
        });
        const Collection notes{.name = u"notes"_s, .fields = {{.name = u"text"_s}}};
        QVERIFY(
            m_database->open(m_folder->filePath(name), {{notes}},
                             {.accounts = {.tokenFallback = AccountOptions::TokenFallback::PrivateFile}}));
    }

    /// Returns the username after a success, or else the code of the error.
    QString authenticate(decltype(&Database::signIn) function, const QString &server, const QString &username)
    {
        m_outcome.reset();
        std::invoke(function, *m_database, server, username, u"correct horse"_s);
        std::ignore = QTest::qWaitFor([this] { return m_outcome.has_value(); }, testTimeoutMs);
        return m_outcome.value_or(u"timeout"_s);
    }

    QString signIn(const QString &server, const QString &username)
    {
        return authenticate(&Database::signIn, server, username);
    }
    QString signUp(const QString &server, const QString &username)
    {
        return authenticate(&Database::signUp, server, username);
    }

    void addNote() { QVERIFY(m_database->create(u"notes"_s, {{u"text"_s, u"Milk"_s}})); }

    bool isSynced() const
    {
        const QList<Record> notes = m_database->records(Query(u"notes"_s)).value();
        return notes.size() == 1 && notes.first().sync.state == SyncState::Synced;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    QStringList m_options;
    std::unique_ptr<ServerProcess> m_server;
    std::optional<QString> m_outcome;
    Error m_error;
    std::unique_ptr<Database> m_database;
};

DAYBOOK_TEST(TestServerLinks)

} // namespace daybook::tst_serverlinks

#include "tst_serverlinks.moc"
