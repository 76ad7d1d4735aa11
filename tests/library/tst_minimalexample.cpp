#include "app/examples/minimal/http.h"
#include "app/examples/minimal/window.h"
#include "tests/support/referenceserver.h"
#include "tests/support/serverprocess.h"
#include "tests/support/sqlitefile.h"
#include "tests/support/testing.h"

#include <QAbstractItemModelTester>
#include <QJsonArray>
#include <QJsonObject>
#include <QPainter>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QTcpSocket>
#include <QTemporaryDir>

namespace daybook::tst_minimalexample {

using namespace Qt::StringLiterals;

const QString password = u"correct horse"_s;

/// Relays HTTP to a server, and applies a fault to the operations. Sign-in requests always pass.
class FaultyProxy
{
public:
    enum class Fault { None, Intercept, LoseResponse, WithholdResponse };

    explicit FaultyProxy(const QUrl &server)
    {
        listenOnReservedPort(m_listener);
        QObject::connect(&m_listener, &QTcpServer::newConnection,
                         [this, server] { relay(m_listener.nextPendingConnection(), server); });
    }

    QUrl url() const { return QUrl(u"http://127.0.0.1:%1"_s.arg(m_listener.serverPort())); }

    Fault fault = Fault::None;
    QByteArray interceptResponse; ///< sent instead of forwarding the request
    QStringList keys;             ///< the idempotency key of each attempt
    int undeliveredResponseCount = 0;

private:
    void relay(QTcpSocket *client, const QUrl &url)
    {
        auto *server = new QTcpSocket(client);
        server->connectToHost(url.host(), quint16(url.port()));
        const auto activeFault = std::make_shared<Fault>();
        QObject::connect(client, &QTcpSocket::readyRead, server, [this, client, server, activeFault] {
            static const QRegularExpression keyHeader(u"(?i)Idempotency-Key: (\\S+)"_s);
            const QByteArray bytes = client->readAll();
            if (bytes.startsWith("POST ")) {
                const QString key = keyHeader.match(QString::fromLatin1(bytes)).captured(1);
                *activeFault = key.isEmpty() ? Fault::None : fault;
                if (!key.isEmpty())
                    keys += key;
                if (*activeFault == Fault::Intercept)
                    client->write(interceptResponse);
            }
            if (*activeFault == Fault::Intercept)
                client->disconnectFromHost();
            else
                server->write(bytes);
        });
        QObject::connect(server, &QTcpSocket::readyRead, client, [this, client, server, activeFault] {
            const QByteArray bytes = server->readAll();
            if (*activeFault == Fault::None)
                client->write(bytes);
            else
                ++undeliveredResponseCount;
            if (*activeFault == Fault::LoseResponse)
                client->disconnectFromHost();
        });
        QObject::connect(server, &QTcpSocket::disconnected, client, &QTcpSocket::disconnectFromHost);
    }

    QTcpServer m_listener;
};

class TestMinimalExample : public QObject
{
    Q_OBJECT

    using Fault = FaultyProxy::Fault;

    QString databasePath() const { return m_folder.filePath(m_username + u".sqlite"_s); }
    void openWindow() { m_window = std::make_unique<minimal::Window>(databasePath(), m_proxy->url()); }
    QLineEdit *field(const QString &name) const { return m_window->findChild<QLineEdit *>(name); }
    QLineEdit *input() const { return field(u"input"_s); }
    QAbstractButton *button(const QString &name) const
    {
        return m_window->findChild<QAbstractButton *>(name);
    }

    QTableView *list() const { return m_window->findChild<QTableView *>(); }

    QString cell(int row, int column) const { return list()->model()->index(row, column).data().toString(); }

    bool showsText(const QString &text) const
    {
        return std::ranges::any_of(m_window->findChildren<QLabel *>(),
                                   [&](const QLabel *label) { return label->text().contains(text); });
    }

    /// Returns the rows in a form such as `Milk (Synced)`, or `Milk (Pending!)` if there is an error text.
    QString rows() const
    {
        QStringList rows;
        for (int row = 0; row < list()->model()->rowCount(); ++row)
            rows += u"%1 (%2%3)"_s.arg(cell(row, 0).left(5), cell(row, 1),
                                       cell(row, 2).isEmpty() ? u""_s : u"!"_s);
        return rows.join(u", ");
    }

    void submit(QLineEdit *edit, const QString &text) const
    {
        edit->setText(text);
        QTest::keyClick(edit, Qt::Key_Return);
    }

    void signIn(const QString &username, const QString &secret = password) const
    {
        QVERIFY(field(u"password"_s)->isVisibleTo(m_window.get()));
        field(u"username"_s)->setText(username);
        submit(field(u"password"_s), secret);
    }

    void signOut() const
    {
        QVERIFY(button(u"signOut"_s)->isVisibleTo(m_window.get()));
        button(u"signOut"_s)->click();
    }

    /// Makes the server refuse the tokens that it has issued, and adds an entry, so that the window notices.
    void expireSession(const QString &text) const
    {
        QVERIFY(modifySqliteFile(m_folder.filePath(u"server.sqlite"_s),
                                 u"UPDATE token_pairs SET access_expires_at = 0"_s) > 0);
        submit(input(), text);
        WAIT_VERIFY(field(u"password"_s)->isVisibleTo(m_window.get()));
    }

    minimal::Session storedSession() const
    {
        minimal::Store store;
        return store.open(databasePath()) ? store.session() : minimal::Session();
    }

    /// Returns the bytes of the database at \p path, of its journal and of its WAL.
    static QByteArray databaseBytes(const QString &path)
    {
        QByteArray bytes;
        for (const char *suffix : {"", "-journal", "-wal"}) {
            if (QFile file(path + QLatin1StringView(suffix)); file.open(QIODevice::ReadOnly))
                bytes += file.readAll();
        }
        return bytes;
    }

    static QJsonDocument bodyOf(QNetworkReply *reply)
    {
        QSignalSpy(reply, &QNetworkReply::finished).wait(testTimeoutMs);
        return minimal::responseBody(*reply);
    }

    static QJsonDocument postCredentials(const QUrl &server, const QString &path, const QString &username)
    {
        QNetworkAccessManager network;
        const QJsonDocument credentials(QJsonObject{{u"username"_s, username}, {u"password"_s, password}});
        return bodyOf(network.post(minimal::jsonRequest(server, path), credentials.toJson()));
    }

    QString serverTexts(const QString &username) const { return serverTexts(m_server.url(), username); }

    /// Returns the texts that \p server has stored for \p username, oldest first.
    static QString serverTexts(const QUrl &server, const QString &username)
    {
        QNetworkAccessManager network;
        const QJsonDocument session = postCredentials(server, u"/v1/sessions"_s, username);
        QNetworkRequest request = minimal::jsonRequest(server, u"/v1/changes?collections=notes"_s);
        request.setRawHeader("Daybook-Account", session[u"account"][u"accountId"].toString().toUtf8());
        request.setRawHeader("Authorization", "Bearer " + session[u"accessToken"].toString().toUtf8());
        QStringList texts;
        for (const QJsonValue change : bodyOf(network.get(request))[u"changes"].toArray())
            texts += change[u"fields"][u"text"].toString();
        return texts.join(u", ");
    }

    QTemporaryDir m_folder;
    ServerProcess m_server{m_folder.filePath(u"server.sqlite"_s)};
    int m_userCount = 0;
    QString m_username;
    std::unique_ptr<FaultyProxy> m_proxy;
    std::unique_ptr<minimal::Window> m_window;

private Q_SLOTS:
    void initTestCase() { QVERIFY(m_server.start()); }

    /// Each test starts with a new user that is signed in on a new database.
    void init()
    {
        m_username = u"user%1"_s.arg(++m_userCount);
        QVERIFY(m_server.addAccount(m_username, password));
        m_proxy = std::make_unique<FaultyProxy>(m_server.url());
        openWindow();
        QVERIFY(!input()->isEnabled());
        signIn(m_username);
        WAIT_VERIFY(input()->isEnabled());
    }

    void cleanup() { m_window.reset(); }

    void modelKeepsSelectionDuringSync()
    {
        const QAbstractItemModelTester tester(list()->model());
        const QSignalSpy resets(list()->model(), &QAbstractItemModel::modelReset);
        const QSignalSpy changes(list()->model(), &QAbstractItemModel::dataChanged);
        submit(input(), u"Milk"_s);
        list()->selectRow(0);
        submit(input(), u"Tea"_s);
        WAIT_COMPARE(rows(), u"Tea (Synced), Milk (Synced)");
        QCOMPARE(list()->selectionModel()->selectedRows().value(0).data().toString(), u"Milk");
        QCOMPARE(resets.size(), 0);
        QVERIFY(!changes.isEmpty());
    }

    void eachStateHasItsOwnBadge()
    {
        using enum minimal::SyncState;
        QSet<QString> names;
        QSet<QRgb> colors;
        for (const minimal::SyncState state : {Pending, Sending, Synced, Rejected}) {
            minimal::EntryModel model;
            model.setEntries({{u"id"_s, u"Milk"_s, state, {}}});
            const QModelIndex index = model.index(0, minimal::EntryModel::StateColumn);
            QImage image(200, 40, QImage::Format_ARGB32);
            image.fill(Qt::transparent);
            QStyleOptionViewItem option;
            option.rect = image.rect();
            QPainter painter(&image);
            list()->itemDelegateForColumn(index.column())->paint(&painter, option, index);
            painter.end();

            // This point is inside the badge, and to the left of its text.
            const QString name = index.data().toString();
            const QColor color =
                image.pixelColor(100 - option.fontMetrics.horizontalAdvance(name) / 2 - 4, 20);
            QCOMPARE(color.alpha(), 255);
            names.insert(name);
            colors.insert(color.rgb());
        }
        QCOMPARE(names.size(), 4);
        QCOMPARE(colors.size(), 4);
    }

    void lostResponseCreatesNoDuplicate()
    {
        m_proxy->fault = Fault::LoseResponse;
        submit(input(), u"Milk"_s);
        QCOMPARE(input()->text(), u"");
        WAIT_VERIFY(rows().endsWith(u"!)"));
        QCOMPARE(serverTexts(m_username), u"Milk");

        m_proxy->fault = Fault::None;
        WAIT_COMPARE(rows(), u"Milk (Synced)");
        QCOMPARE(serverTexts(m_username), u"Milk");
        QVERIFY(m_proxy->keys.size() > 1);
        QCOMPARE(m_proxy->keys.count(m_proxy->keys.first()), m_proxy->keys.size());
    }

    void offlineSwitchHoldsQueue()
    {
        m_proxy->fault = Fault::WithholdResponse;
        submit(input(), u"Milk"_s);
        WAIT_VERIFY(m_proxy->undeliveredResponseCount > 0);
        button(u"offline"_s)->click();
        WAIT_COMPARE(rows(), u"Milk (Pending!)");

        m_proxy->fault = Fault::None;
        m_proxy->keys.clear();
        submit(input(), u"Tea"_s);
        QTest::qWait(1500); // Includes one tick of the worker's timer.
        QCOMPARE(rows(), u"Tea (Pending), Milk (Pending!)");
        QCOMPARE(m_proxy->keys, QStringList());

        signOut();
        signIn(m_username);
        QVERIFY(showsText(u"Cannot sign in"_s));

        button(u"offline"_s)->click();
        signIn(m_username);
        WAIT_COMPARE(rows(), u"Tea (Synced), Milk (Synced)");
        QCOMPARE(serverTexts(m_username), u"Milk, Tea");
    }

    void switchLosesExactlyOneResponse()
    {
        const auto *notice = m_window->findChild<QLabel *>(u"replayNotice"_s);
        button(u"loseResponse"_s)->click();
        submit(input(), u"Milk"_s);
        WAIT_COMPARE(rows(), u"Milk (Synced)");
        QCOMPARE(m_proxy->keys, QStringList(2, m_proxy->keys.first()));
        QCOMPARE(serverTexts(m_username), u"Milk");
        QVERIFY(notice->isVisibleTo(m_window.get())); // The server has executed the first attempt.
        QVERIFY(!button(u"loseResponse"_s)->isChecked());

        submit(input(), u"Tea"_s);
        WAIT_COMPARE(rows(), u"Tea (Synced), Milk (Synced)");
        QCOMPARE(m_proxy->keys.size(), 3);
        QVERIFY(!notice->isVisibleTo(m_window.get()));
    }

    void syncsWithReferenceServer()
    {
        ReferenceServer server;
        QVERIFY(server.start());
        QCOMPARE(postCredentials(server.url(), u"/v1/accounts"_s, m_username)[u"username"].toString(),
                 m_username);
        m_window.reset();
        m_proxy = std::make_unique<FaultyProxy>(server.url());
        m_window =
            std::make_unique<minimal::Window>(m_folder.filePath(u"reference.sqlite"_s), m_proxy->url());
        signIn(m_username);
        WAIT_VERIFY(input()->isEnabled());

        m_proxy->fault = Fault::LoseResponse;
        submit(input(), u"Milk"_s);
        WAIT_VERIFY(rows().endsWith(u"!)"));
        QCOMPARE(serverTexts(server.url(), m_username), u"Milk");

        m_proxy->fault = Fault::None;
        WAIT_COMPARE(rows(), u"Milk (Synced)");
        QVERIFY(m_proxy->keys.size() > 1);
        QCOMPARE(m_proxy->keys.count(m_proxy->keys.first()), m_proxy->keys.size());

        submit(input(), QString(17'000, u'x')); // The server accepts 16 KiB.
        submit(input(), u"Tea"_s);
        WAIT_COMPARE(rows(), u"Tea (Synced), xxxxx (Rejected!), Milk (Synced)");
        QCOMPARE(serverTexts(server.url(), m_username), u"Milk, Tea");
    }

    void killDuringRequestLosesNothing()
    {
        m_window.reset();
        {
            minimal::Store store;
            QVERIFY(store.open(databasePath()));
            QVERIFY(store.addEntry(store.session().account, u"Milk"_s));
        }
        m_proxy->fault = Fault::WithholdResponse;
        ChildProcess program;
        program.start(programFolder() + u"/../bin/daybook-minimal"_s, {databasePath()});
        WAIT_VERIFY(m_proxy->undeliveredResponseCount > 0);
        program.kill();
        QVERIFY(program.waitForFinished());

        m_proxy->fault = Fault::None;
        openWindow();
        WAIT_COMPARE(rows(), u"Milk (Synced)");
        QCOMPARE(serverTexts(m_username), u"Milk");
        QVERIFY(m_proxy->keys.size() > 1);
        QCOMPARE(m_proxy->keys.count(m_proxy->keys.first()), m_proxy->keys.size());
    }

    void pendingEntryStaysInItsAccount()
    {
        const QString otherUser = u"other"_s;
        QVERIFY(m_server.addAccount(otherUser, password));
        m_proxy->fault = Fault::Intercept;
        submit(input(), u"Milk"_s);
        WAIT_VERIFY(rows().endsWith(u"!)"));
        signOut();
        signIn(otherUser);
        WAIT_VERIFY(showsText(u"Signed in as other"_s));
        QCOMPARE(rows(), u"");

        // End the backoff, so that the first user's operation is the oldest ready operation.
        QCOMPARE(modifySqliteFile(databasePath(), u"UPDATE operations SET ready_at = 0"_s), 1);
        m_proxy->fault = Fault::None;
        submit(input(), u"Tea"_s);
        WAIT_COMPARE(rows(), u"Tea (Synced)");

        signOut();
        signIn(m_username);
        WAIT_COMPARE(rows(), u"Milk (Synced)");
        QCOMPARE(serverTexts(m_username), u"Milk");
        QCOMPARE(serverTexts(otherUser), u"Tea");
    }

    void sameAccountIdOnAnotherServerIsAnotherAccount()
    {
        m_proxy->fault = Fault::Intercept;
        submit(input(), u"Milk"_s);
        WAIT_VERIFY(rows().endsWith(u"!)"));

        FaultyProxy otherServer(m_server.url()); // Reports the same account id at another address.
        m_window.reset();
        m_window = std::make_unique<minimal::Window>(databasePath(), otherServer.url());
        signOut();
        signIn(m_username);
        WAIT_VERIFY(input()->isEnabled());
        QCOMPARE(rows(), u"");
        QCOMPARE(modifySqliteFile(databasePath(), u"UPDATE operations SET ready_at = 0"_s), 1);
        submit(input(), u"Tea"_s);
        WAIT_COMPARE(rows(), u"Tea (Synced)");
        QCOMPARE(serverTexts(m_username), u"Tea");

        m_proxy->fault = Fault::None;
        openWindow();
        signOut();
        signIn(m_username);
        WAIT_COMPARE(rows(), u"Milk (Synced)");
    }

    void accountChangeClearsDraft()
    {
        QVERIFY(m_server.addAccount(u"next"_s, password));
        submit(input(), u"Milk"_s);
        QTest::keyClicks(input(), u"Draft"_s);
        WAIT_COMPARE(rows(), u"Milk (Synced)");
        QCOMPARE(input()->text(), u"Draft");
        expireSession(u"Tea"_s);
        QTest::keyClicks(input(), u"Draft"_s);
        signIn(u"next"_s);
        WAIT_COMPARE(rows(), u"");
        QCOMPARE(input()->text(), u"");
        QVERIFY(!input()->isUndoAvailable());
    }

    void signOutHidesEntriesErasesTokenAndKeepsQueue()
    {
        submit(input(), u"Tea"_s);
        WAIT_COMPARE(rows(), u"Tea (Synced)");
        m_proxy->fault = Fault::Intercept;
        submit(input(), u"Milk"_s);
        WAIT_COMPARE(rows(), u"Milk (Pending!), Tea (Synced)");
        QTest::keyClicks(input(), u"Draft"_s);
        const QByteArray token = storedSession().accessToken.toUtf8();
        QVERIFY(!token.isEmpty());

        signOut();
        QCOMPARE(rows(), u"");
        QVERIFY(!input()->isEnabled());
        for (const QLineEdit *edit : m_window->findChildren<QLineEdit *>()) {
            QCOMPARE(edit->text(), u"");
            QVERIFY(!edit->isUndoAvailable());
        }
        QVERIFY(!showsText(m_username));
        QVERIFY(databaseBytes(databasePath()).contains("Milk"));
        QVERIFY(!databaseBytes(databasePath()).contains(token));

        m_window.reset();
        QCOMPARE(modifySqliteFile(databasePath(), u"UPDATE operations SET ready_at = 0"_s), 1);
        m_proxy->fault = Fault::None;
        openWindow();
        QCOMPARE(rows(), u"");
        QVERIFY(!input()->isEnabled());
        QCOMPARE(serverTexts(m_username), u"Tea");

        signIn(m_username);
        WAIT_COMPARE(rows(), u"Milk (Synced), Tea (Synced)");
        QCOMPARE(serverTexts(m_username), u"Tea, Milk");
    }

    void signOutAbortsRequestInFlight()
    {
        m_proxy->fault = Fault::WithholdResponse;
        submit(input(), u"Milk"_s);
        WAIT_VERIFY(m_proxy->undeliveredResponseCount > 0);
        signOut();
        // The request's timeout of 10 s would also end the attempt, so this wait is shorter.
        const QString findPending = u"UPDATE operations SET ready_at = 0 WHERE state = 'pending'"_s;
        QTRY_COMPARE_WITH_TIMEOUT(modifySqliteFile(databasePath(), findPending), 1, 8000);
        QCOMPARE(rows(), u"");

        m_proxy->fault = Fault::None;
        signIn(m_username);
        WAIT_COMPARE(rows(), u"Milk (Synced)");
        QCOMPARE(serverTexts(m_username), u"Milk");
        QVERIFY(m_proxy->keys.size() > 1);
        QCOMPARE(m_proxy->keys.count(m_proxy->keys.first()), m_proxy->keys.size());
    }

    void inputHasFocusAfterRestart()
    {
        openWindow();
        QCOMPARE(m_window->focusWidget(), input());
    }

    void signOutCancelsSignIn()
    {
        QVERIFY(m_server.addAccount(u"later"_s, password));
        expireSession(u"Milk"_s);
        signIn(m_username);
        signOut();
        signIn(u"later"_s); // The button is disabled while the first request is in flight.
        WAIT_VERIFY(input()->isEnabled());
        QCOMPARE(storedSession().username, u"later");
        QCOMPARE(rows(), u"");
    }

    void failedSignOutKeepsSessionAndInput()
    {
        QVERIFY(modifySqliteFile(databasePath(), u"CREATE TRIGGER fault BEFORE DELETE ON session "
                                                 "BEGIN SELECT RAISE(ABORT, 'disk is full'); END"_s) >= 0);
        input()->setText(u"Draft"_s);
        signOut();
        QVERIFY(showsText(u"disk is full"_s));
        QVERIFY(button(u"signOut"_s)->isVisibleTo(m_window.get()));
        QCOMPARE(input()->text(), u"Draft");
    }

    /// Version 3.0 used WAL mode, so a killed process has left the token and the queue in the WAL.
    void opensDatabaseOfVersion3()
    {
        const minimal::Session session = storedSession();
        m_window.reset();
        const QString original = m_folder.filePath(u"original.sqlite"_s);
        const QString path = m_folder.filePath(u"killed.sqlite"_s);
        const QString script = uR"(
            PRAGMA journal_mode = WAL;
            PRAGMA secure_delete = OFF;
            CREATE TABLE session (
                id INTEGER PRIMARY KEY CHECK (id = 1), server TEXT, account_id TEXT, username TEXT, token TEXT);
            CREATE TABLE entries (
                id TEXT PRIMARY KEY, server TEXT NOT NULL, account_id TEXT NOT NULL, text TEXT NOT NULL);
            CREATE TABLE operations (
                id TEXT PRIMARY KEY, server TEXT NOT NULL, account_id TEXT NOT NULL,
                entry_id TEXT NOT NULL UNIQUE, body BLOB NOT NULL, state TEXT NOT NULL DEFAULT 'pending',
                ready_at INTEGER NOT NULL DEFAULT 0, attempt_count INTEGER NOT NULL DEFAULT 0, error TEXT);
            INSERT INTO session VALUES (1, '%1', '%2', 'user', '%3');
            INSERT INTO entries VALUES ('019bb6a1-52c0-7d3e-9a41-6f0c2d9e7a10', '%1', '%2', 'Tea'),
                                       ('%4', '%1', '%2', 'Milk');
            INSERT INTO operations (id, server, account_id, entry_id, body) VALUES (
                'key-of-version-3', '%1', '%2', '%4', '{"fields":{"text":"Milk"},"id":"%4","schemaVersion":2}'))"_s
                                   .arg(session.account.server.toString(), session.account.id,
                                        session.accessToken, u"019bb6a1-52c0-7d3e-9a41-6f0c2d9e7a11"_s);
        {
            const auto removal = qScopeGuard([&] { QSqlDatabase::removeDatabase(original); });
            QSqlDatabase database = QSqlDatabase::addDatabase(u"QSQLITE"_s, original);
            database.setDatabaseName(original);
            QVERIFY(database.open());
            for (const QString &statement : script.split(u';'))
                QVERIFY(QSqlQuery(database).exec(statement));
            QVERIFY(QFile::copy(original, path) && QFile::copy(original + u"-wal"_s, path + u"-wal"_s));
        }
        QVERIFY(databaseBytes(path).contains(session.accessToken.toUtf8()));

        m_window = std::make_unique<minimal::Window>(path, m_proxy->url());
        WAIT_COMPARE(rows(), u"Milk (Synced), Tea (Synced)");
        QCOMPARE(m_proxy->keys, QStringList{u"key-of-version-3"_s});
        QCOMPARE(serverTexts(m_username), u"Milk");
        signOut();
        QVERIFY(!databaseBytes(path).contains(session.accessToken.toUtf8()));
    }

    void windowAndServerNameWorkingDemoAccounts()
    {
        ChildProcess server;
        server.start(u"python3"_s, {QFINDTESTDATA("../../app/examples/minimal/server.py"),
                                    m_folder.filePath(u"demoserver.sqlite"_s), u"--port"_s, u"0"_s});
        const auto stop = qScopeGuard([&server] {
            server.kill();
            server.waitForFinished();
        });
        WAIT_VERIFY(server.canReadLine());
        const QUrl url(QString::fromUtf8(server.readLine()).trimmed().section(u' ', -1));
        m_window = std::make_unique<minimal::Window>(m_folder.filePath(u"demo.sqlite"_s), url);
        const auto *hint = m_window->findChild<QLabel *>(u"demoAccounts"_s);
        for (int account = 0; account < 2; ++account) {
            WAIT_VERIFY(server.canReadLine());
            const QString line = QString::fromUtf8(server.readLine());
            const QString username = line.section(u'"', 1, 1);
            const QString secret = line.section(u'"', 3, 3);
            QVERIFY(hint->isVisibleTo(m_window.get()));
            QVERIFY(hint->text().contains(u'"' + username + u'"'));
            QVERIFY(hint->text().contains(u'"' + secret + u'"'));
            signIn(username, secret);
            WAIT_VERIFY(input()->isEnabled());
            submit(input(), u"Milk"_s);
            WAIT_COMPARE(rows(), u"Milk (Synced)");
            signOut();
        }
    }

    void expiredTokenKeepsOperation()
    {
        QVERIFY(modifySqliteFile(m_folder.filePath(u"server.sqlite"_s),
                                 u"UPDATE token_pairs SET access_expires_at = 0"_s) > 0);
        submit(input(), u"Milk"_s);
        WAIT_VERIFY(showsText(u"Sign in again"_s));
        WAIT_COMPARE(rows(), u"Milk (Pending)");
        signIn(m_username, u"wrong password"_s);
        WAIT_VERIFY(showsText(u"Cannot sign in"_s));

        signIn(m_username);
        WAIT_COMPARE(rows(), u"Milk (Synced)");
        QCOMPARE(serverTexts(m_username), u"Milk");
    }

    void rejectedEntryIsKeptAndDoesNotBlockQueue()
    {
        submit(input(), QString(17'000, u'x')); // The server accepts 16 KiB.
        submit(input(), u"Milk"_s);
        WAIT_COMPARE(rows(), u"Milk (Synced), xxxxx (Rejected!)");

        QCOMPARE(modifySqliteFile(databasePath(), u"UPDATE operations SET ready_at = 0"_s), 1);
        m_proxy->keys.clear();
        submit(input(), u"Tea"_s);
        WAIT_COMPARE(rows(), u"Tea (Synced), Milk (Synced), xxxxx (Rejected!)");
        QCOMPARE(m_proxy->keys.count(m_proxy->keys.first()), m_proxy->keys.size());
        QCOMPARE(serverTexts(m_username), u"Milk, Tea");
    }

    void retriesInconclusiveResponse_data()
    {
        QTest::addColumn<QByteArray>("response");
        QTest::newRow("captive portal") << "200 OK\r\n\r\n<html>"_ba;
        QTest::newRow("proxy error") << "403 Forbidden\r\n\r\n{\"retryable\":false}"_ba;
        QTest::newRow("truncated success") << "201 Created\r\nDaybook-Protocol: 3\r\n\r\n{\"id\":"_ba;
        QTest::newRow("rate limit") << "429 Busy\r\nDaybook-Protocol: 3\r\n\r\n{\"retryable\":true}"_ba;
        QTest::newRow("concurrent duplicate")
            << "409 Conflict\r\nDaybook-Protocol: 3\r\n\r\n{\"code\":\"OPERATION_IN_PROGRESS\"}"_ba;
        QTest::newRow("member outside the core protocol")
            << "404 Not Found\r\nDaybook-Protocol: 3\r\n\r\n{\"retryable\":false}"_ba;
    }

    void retriesInconclusiveResponse()
    {
        QFETCH(QByteArray, response);
        m_proxy->fault = Fault::Intercept;
        m_proxy->interceptResponse = "HTTP/1.1 " + response;
        submit(input(), u"Milk"_s);
        WAIT_VERIFY(rows().endsWith(u"!)"));
        m_proxy->fault = Fault::None;
        WAIT_COMPARE(rows(), u"Milk (Synced)");
        QCOMPARE(serverTexts(m_username), u"Milk");
    }

    void rejectsOnPermanentError_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QString>("code");
        QTest::newRow("malformed") << 400 << u"ANY"_s;
        QTest::newRow("invalid") << 422 << u"ANY"_s;
        QTest::newRow("reused key") << 409 << u"IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD"_s;
        QTest::newRow("existing id") << 409 << u"CLIENT_ENTRY_ID_TAKEN"_s;
        QTest::newRow("tombstone") << 410 << u"ENTRY_DELETED"_s;
    }

    /// In the core protocol, an error needs only a code.
    void rejectsOnPermanentError()
    {
        QFETCH(int, status);
        QFETCH(QString, code);
        m_proxy->fault = Fault::Intercept;
        m_proxy->interceptResponse =
            u"HTTP/1.1 %1 Error\r\nDaybook-Protocol: 3\r\n\r\n{\"code\":\"%2\"}"_s.arg(status)
                .arg(code)
                .toUtf8();
        submit(input(), u"Milk"_s);
        WAIT_COMPARE(rows(), u"Milk (Rejected!)");
        QCOMPARE(cell(0, 2), code);
    }

    void failedWriteKeepsInput()
    {
        // The entry is inserted, but its operation is not.
        QVERIFY(modifySqliteFile(databasePath(), u"CREATE TRIGGER fault BEFORE INSERT ON operations "
                                                 "BEGIN SELECT RAISE(ABORT, 'disk is full'); END"_s) >= 0);
        submit(input(), u"Milk"_s);
        QCOMPARE(input()->text(), u"Milk");
        QVERIFY(showsText(u"disk is full"_s));

        QVERIFY(modifySqliteFile(databasePath(), u"DROP TRIGGER fault"_s) >= 0);
        QTest::keyClick(input(), Qt::Key_Return);
        WAIT_COMPARE(rows(), u"Milk (Synced)");
        QCOMPARE(serverTexts(m_username), u"Milk");
    }
};

DAYBOOK_TEST(TestMinimalExample)

} // namespace daybook::tst_minimalexample

#include "tst_minimalexample.moc"
