#include "sync/database.h"
#include "sync/databaseinternals.h"
#include "sync/internal/problemtext.h"
#include "sync/itemmodels/recordeditor.h"
#include "sync/storage/maintenance/lostrecords.h"
#include "sync/storage/snapshots/snapshotfolder.h"
#include "tests/support/referenceserver.h"
#include "tests/support/testing.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QNetworkAccessManager>
#include <QNetworkReply>
#include <QSignalSpy>
#include <QTimer>

namespace daybook::tst_ownsignin {

using namespace Qt::StringLiterals;

const Collection notes{.name = u"notes"_s, .fields = {{.name = u"text"_s}}};

/// Tests the accounts of an application that has its own sign-in, with the reference server.
class TestOwnSignIn : public QObject
{
    Q_OBJECT

    struct User
    {
        QString id;
        QString token;
    };

    User createUser(const QString &name)
    {
        QNetworkAccessManager network;
        QJsonDocument session;
        for (const QString &path : {u"/v1/accounts"_s, u"/v1/sessions"_s}) {
            QNetworkRequest request(QUrl(server() + path));
            request.setHeader(QNetworkRequest::ContentTypeHeader, u"application/json"_s);
            const QJsonObject body{{u"username"_s, name}, {u"password"_s, u"correct horse"_s}};
            QNetworkReply *reply = network.post(request, QJsonDocument(body).toJson());
            QSignalSpy(reply, &QNetworkReply::finished).wait(30'000);
            session = QJsonDocument::fromJson(reply->readAll());
        }
        return {session[u"account"][u"accountId"].toString(), session[u"accessToken"].toString()};
    }

    QString server() const { return m_server->url().toString(); }
    QString path() const { return m_folder->filePath(u"laptop.sqlite"_s); }

    /// Opens the database. It receives m_tokens in their order, and then the last of them again.
    void restart()
    {
        m_database.emplace();
        connect(&*m_database, &Database::accountActionFailed, this,
                [this](const Error &error) { m_error = error; });
        connect(&*m_database, &Database::tokenRequested, this, [this](const TokenRequest &request) {
            m_requests.append(request);
            if (m_tokens.isEmpty())
                return;
            const QString token = m_tokens.size() > 1 ? m_tokens.takeFirst() : m_tokens.first();
            QTimer::singleShot(0, this, [request, token] { request.provide(token); });
        });
        QVERIFY(m_database->open(path(), {{notes}},
                                 {.accounts = {.usesOwnTokens = true}, .keepsSnapshots = true}));
    }

    void add(const QString &text) { QVERIFY(m_database->create(notes.name, {{u"text"_s, text}})); }

    static QString texts(const Database &database)
    {
        QStringList list;
        for (const Record &record : *database.records(Query(notes.name)))
            list += record.value(u"text"_s).toString() + (isUnsynced(record.sync.state) ? u"*"_s : QString());
        return list.join(u' ');
    }

    void compareServer(const User &user, const QString &expected)
    {
        const QTemporaryDir folder;
        Database database;
        bool isIdle = false;
        connect(&database, &Database::tokenRequested, this,
                [&user](const TokenRequest &request) { request.provide(user.token); });
        connect(&database, &Database::idle, this, [&isIdle] { isIdle = true; });
        QVERIFY(database.open(folder.filePath(u"other"_s), {{notes}},
                              {{.usesOwnTokens = true}, DatabaseOptions::SyncMode::Once}));
        database.signInAs(server(), user.id);
        WAIT_VERIFY(isIdle && database.isOnline());
        QCOMPARE(texts(database), expected);
    }

    std::optional<QTemporaryDir> m_folder;
    std::optional<ReferenceServer> m_server;
    User m_ann;
    User m_bob;
    QStringList m_tokens;
    QList<TokenRequest> m_requests;
    Error m_error;
    std::optional<Database> m_database;

private Q_SLOTS:
    void init()
    {
        m_folder.emplace();
        QVERIFY(m_server.emplace().start("require(fields['text'] != 'spam', 'No spam, please.'); "
                                         "fields.update(text=fields['text'].strip(), createdBy='backend')"));
        m_ann = createUser(u"ann"_s);
        m_bob = createUser(u"bob"_s);
        m_tokens = {m_ann.token};
        m_requests.clear();
        m_error = {};
        restart();
        m_database->signInAs(server(), m_ann.id);
        QCOMPARE(m_database->accountId(), m_ann.id);
    }

    void cleanup() { m_database.reset(); }

    void syncsAfterRestartAndRenewsRejectedToken()
    {
        m_database->setWorkingOffline(true);
        add(u"a"_s);
        m_tokens = {u"expired"_s, m_ann.token};
        restart();
        WAIT_COMPARE(texts(*m_database), u"a");
        QCOMPARE(m_requests.size(), 2);
        QCOMPARE(m_requests.first().accountId(), m_ann.id);
        QCOMPARE(m_requests.first().rejectedToken(), u"");
        QCOMPARE(m_requests.last().rejectedToken(), u"expired");
        compareServer(m_ann, u"a"_s);
    }

    void tokenOfOtherAccountStoresAndShowsNothing()
    {
        m_tokens = {m_bob.token};
        m_database->signInAs(server(), m_bob.id);
        add(u"bob"_s);
        WAIT_COMPARE(texts(*m_database), u"bob");
        m_database->signInAs(server(), m_ann.id);
        add(u"ann"_s);
        WAIT_VERIFY(m_database->needsSignIn());
        QCOMPARE(texts(*m_database), u"ann*");
        QCOMPARE(m_database->transferableCount(), 0);
        compareServer(m_bob, u"bob"_s);

        m_tokens = {m_ann.token};
        m_database->signInAs(server(), m_ann.id);
        WAIT_COMPARE(texts(*m_database), u"ann");
        WAIT_VERIFY(!m_database->needsSignIn());
    }

    void unusableTokenBacksOff_data()
    {
        QTest::addColumn<QString>("token");
        QTest::newRow("rejected") << u"wrong"_s;
        QTest::newRow("empty") << QString();
        QTest::newRow("line break") << u"a\r\nDaybook-Account: b"_s;
    }

    void unusableTokenBacksOff()
    {
        QFETCH(QString, token);
        m_tokens = {token};
        add(u"a"_s);
        WAIT_VERIFY(m_database->syncError().contains(u"token") && !m_database->isSyncing() &&
                    !m_database->isOnline());
        QVERIFY(m_requests.size() <= 4);
        QCOMPARE(texts(*m_database), u"a*");
        m_tokens = {m_ann.token};
        m_database->syncNow();
        WAIT_COMPARE(texts(*m_database), u"a");
    }

    void lateTokenDoesNotReachNextAccount()
    {
        m_tokens.clear();
        WAIT_COMPARE(m_requests.size(), 1);
        m_database->signInAs(server(), m_bob.id);
        add(u"bob"_s);
        WAIT_COMPARE(m_requests.size(), 2);
        m_requests.first().provide(m_ann.token);
        m_requests.last().requireSignIn();
        WAIT_VERIFY(m_database->needsSignIn());
        QCOMPARE(texts(*m_database), u"bob*");

        m_tokens = {m_bob.token};
        m_database->signInAs(server(), m_bob.id);
        WAIT_COMPARE(texts(*m_database), u"bob");
    }

    void adjustmentDuringTypingIsNoConflict()
    {
        RecordEditor editor(&*m_database);
        editor.setCollection(notes.name);
        editor.setValue(u"text"_s, u"Taxi "_s);
        QVERIFY(editor.submit());
        editor.setValue(u"text"_s, u"Taxi home"_s);
        WAIT_COMPARE(editor.syncState(), u"synced");
        QVERIFY(editor.submit());
        WAIT_COMPARE(texts(*m_database), u"Taxi home");
    }

    void showsReasonAndRetriesCorrection()
    {
        RecordEditor editor(&*m_database);
        editor.setCollection(notes.name);
        editor.setValue(u"text"_s, u"spam"_s);
        QVERIFY(editor.submit());
        WAIT_VERIFY(editor.syncError().endsWith(u"(No spam, please.)"));
        QVERIFY(editor.syncError().contains(problemText(u"VALIDATION_FAILED"_s).reason));
        editor.setValue(u"text"_s, u"ham"_s);
        QVERIFY(editor.retry());
        WAIT_COMPARE(texts(*m_database), u"ham");
    }

    void errorsAreSentences_data()
    {
        QTest::addColumn<QByteArray>("error");
        QTest::addColumn<QString>("expected");
        QTest::addColumn<bool>("isRejected");
        const auto reason = [](const QString &code) { return problemText(code).reason; };
        QTest::newRow("rejection") << "403, 'FORBIDDEN'"_ba << reason(u"FORBIDDEN"_s) << true;
        QTest::newRow("unknown code") << "403, 'NOT_TODAY'"_ba << u"NOT_TODAY"_s << true;
        QTest::newRow("server error") << "500, 'INTERNAL_ERROR'"_ba << reason(u"INTERNAL_ERROR"_s) << false;
        QTest::newRow("session") << "401, 'UNAUTHENTICATED'"_ba << reason(u"UNAUTHENTICATED"_s) << false;
    }

    void errorsAreSentences()
    {
        QFETCH(const QByteArray, error);
        QFETCH(const QString, expected);
        QFETCH(const bool, isRejected);
        m_database.reset();
        QVERIFY(QFile::remove(path()));
        QVERIFY(m_server.emplace().start("raise Problem(" + error + ", '')"));
        const User user = createUser(u"ann"_s);
        m_tokens = {user.token};
        restart();
        // After a 401, the request for the next token stays open.
        connect(&*m_database, &Database::tokenRequested, this, [this] { m_tokens.clear(); });
        m_database->signInAs(server(), user.id);
        QStringList errors;
        const QObject receiver;
        connect(&*m_database, &Database::statusChanged, &receiver,
                [&] { errors += m_database->syncError(); });
        RecordEditor editor(&*m_database);
        editor.setCollection(notes.name);
        editor.setValue(u"text"_s, u"a"_s);
        QVERIFY(editor.submit());
        WAIT_VERIFY(!errors.filter(expected).isEmpty());
        if (isRejected) {
            WAIT_VERIFY(editor.syncError().contains(expected));
            errors += editor.syncError();
        }
        errors.removeAll(QString());
        for (const QString &text : std::as_const(errors))
            QVERIFY2(text.contains(u' ') && text.endsWith(u'.'), qPrintable(text));
    }

    void reportsInvalidRecordAndRepairKeepsRecords()
    {
        add(u"long"_s);
        add(u"a"_s);
        WAIT_COMPARE(texts(*m_database), u"long a");
        Database strict;
        connect(&strict, &Database::tokenRequested, this,
                [this](const TokenRequest &request) { request.provide(m_ann.token); });
        const Collection shortNotes{.name = notes.name,
                                    .fields = {{.name = u"text"_s, .maximumCodePoints = 1}}};
        QVERIFY(strict.open(m_folder->filePath(u"strict"_s), {{shortNotes}}, {{.usesOwnTokens = true}}));
        strict.signInAs(server(), m_ann.id);
        WAIT_VERIFY(strict.syncError().contains(u"feed-page") && strict.syncError().contains(u"text"));

        // The backend corrects the record without a new change number.
        QVERIFY(m_server->execute(u"UPDATE records SET fields = replace(fields, 'long', 'l')"_s));
        QVERIFY(strict.create(notes.name, {{u"text"_s, u"b"_s}}));
        strict.repair();
        WAIT_COMPARE(texts(strict), u"l a b");
        WAIT_COMPARE(strict.syncError(), u"");
    }

    void rejectsInvalidInput_data()
    {
        QTest::addColumn<QString>("address");
        QTest::addColumn<QString>("id");
        QTest::newRow("no URL") << u"example.org"_s << u"1"_s;
        QTest::newRow("no id") << u"http://127.0.0.1:1"_s << QString();
        QTest::newRow("space in id") << u"http://127.0.0.1:1"_s << u"a b"_s;
    }

    void rejectsInvalidInput()
    {
        QFETCH(QString, address);
        QFETCH(QString, id);
        m_database->signInAs(address, id);
        QCOMPARE(m_error.kind, ErrorKind::InvalidArgument);
        QCOMPARE(m_database->accountId(), m_ann.id);
    }

    void otherAddressNeedsConfirmation()
    {
        const QString previous = u"http://127.0.0.1:1"_s;
        m_tokens = {m_bob.token};
        m_database->signInAs(previous, m_bob.id);
        add(u"a"_s);
        m_database->signInAs(server(), m_bob.id);
        QCOMPARE(m_error.code, u"SERVER_MOVED");
        m_database->changeServer(previous, server());
        WAIT_COMPARE(texts(*m_database), u"a");
        compareServer(m_bob, u"a"_s);
    }

    void removesOnlySyncedAccount()
    {
        m_database->setWorkingOffline(true);
        add(u"secret"_s);
        m_database->removeAccountData();
        QCOMPARE(m_error.kind, ErrorKind::Stale);
        m_database->setWorkingOffline(false);
        WAIT_COMPARE(texts(*m_database), u"secret");
        const DatabaseHandle handle = m_database->handle();
        m_database->removeAccountData();
        QVERIFY(m_database->needsSignIn());
        WAIT_VERIFY(!Database().open(handle));
    }

    void offersUnsyncedRecordOfDestroyedFile_data()
    {
        QTest::addColumn<bool>("isRestored");
        QTest::newRow("restored") << true;
        QTest::newRow("dismissed") << false;
    }

    void offersUnsyncedRecordOfDestroyedFile()
    {
        QFETCH(const bool, isRestored);
        m_tokens.clear();
        add(u"a"_s);
        restart();
        WAIT_COMPARE(listSnapshots(path()).size(), 1);
        m_database.reset();
        QVERIFY(QFile::remove(path()));
        QCOMPARE(Database().open(path(), {{notes}}).error().kind, ErrorKind::StoreCorrupt);

        QVERIFY(Database::recover(path(), {{notes}}));
        m_tokens = {m_ann.token};
        restart();
        const QSignalSpy first(&*m_database, &Database::lostRecordsFound);
        m_database->signInAs(server(), m_ann.id);
        WAIT_COMPARE(first.size(), 1);

        restart(); // The offer stays until the user has chosen.
        const QSignalSpy second(&*m_database, &Database::lostRecordsFound);
        WAIT_VERIFY(!second.isEmpty());
        QCOMPARE(second, (QList<QVariantList>{{1}}));
        QCOMPARE(m_database->count(Query(notes.name)).value(), 0);
        if (!isRestored)
            m_database->dismissLostRecords();
        m_database->restoreLostRecords();
        const QString expected = isRestored ? u"a"_s : u""_s;
        WAIT_COMPARE(texts(*m_database), expected);
        compareServer(m_ann, expected);
        QVERIFY(
            findLostRecords(m_database->handle(), m_database->internals().account(), {}).value().isEmpty());
    }
};

DAYBOOK_TEST(TestOwnSignIn)

} // namespace daybook::tst_ownsignin

#include "tst_ownsignin.moc"
