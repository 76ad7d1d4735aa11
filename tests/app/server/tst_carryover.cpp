#include "app/server/auth/accountservice.h"
#include "app/server/backup.h"
#include "app/server/daybookendpoints.h"
#include "sync/internal/protocol/sessionmessages.h"
#include "tests/app/server/phonehelpers.h"
#include "tests/app/server/twouserservice.h"
#include "tests/support/files.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"

#include <QDir>

namespace daybook::server::tst_carryover {

using namespace Qt::StringLiterals;

/// Tests the changes that outlast a restore. Each test starts with a backup in which Ann has a sensor and its
/// first reading, and Bob has nothing.
class TestCarryOver : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_seed = SeedDatabase::build(); }

    void init()
    {
        m_fixture.emplace(m_seed.database);
        addDaybookEndpoints(m_fixture->options);
        m_fixture->start();
        m_ann = m_seed.accounts[Ann];
        m_sensor = addSensor(m_ann, u"scale"_s);
        QCOMPARE(postReading(m_sensor, "first", "Weight"), 201);
        m_backup = m_fixture->databasePath() + ".backup"_L1;
        QVERIFY(backUpTo(m_backup));
    }

    void cleanup()
    {
        QCOMPARE(m_fixture->service().checkIntegrity().value(), QStringList());
        m_fixture.reset();
    }

    void keepsEachReadingOnce()
    {
        QCOMPARE(postReading(m_sensor, "second", "Weight"), 201);
        QCOMPARE(postReading(m_sensor, "third", "Power"), 201);
        const QStringList expected = entries();
        QCOMPARE(expected.size(), 3);
        for (int restoreCount = 0; restoreCount < 2; ++restoreCount) {
            QVERIFY(restore());
            QCOMPARE(postReading(m_sensor, "second", "Weight"), 201);
            QCOMPARE(postReading(m_sensor, "third", "Power"), 201);
            QCOMPARE(entries(), expected);
        }
        QCOMPARE(postReading(m_sensor, "fourth", "Power"), 201);
        QCOMPARE(storedEntries(*m_fixture).at(3).trackerId, storedEntries(*m_fixture).at(2).trackerId);
        const QByteArray feed =
            m_fixture->send(authenticated(jsonRequest("GET", "/v1/changes", {}), signInAs("ann"))).body;
        QCOMPARE(feed.count("\"values\""), 4);
    }

    void keepsTrackerOfReadingButNotEntriesOfDevice()
    {
        QCOMPARE(storeTracker(*m_fixture, m_ann, testtrackers::simple("Water")), 201);
        QCOMPARE(postReading(m_sensor, "second", "Water"), 201);
        const QStringList expected = entries();
        QCOMPARE(m_fixture->send(makeRequest(create("k", "5"), m_ann)).status, 201);
        QVERIFY(restore());
        QCOMPARE(entries(), expected);
        QVERIFY(expected.last().startsWith("Water "_L1));
    }

    void keepsEntryOfScript_data()
    {
        QTest::addColumn<bool>("isStoredByVersion3");
        QTest::newRow("current") << false;
        QTest::newRow("3.0") << true;
    }

    void keepsEntryOfScript()
    {
        QFETCH(const bool, isStoredByVersion3);
        const auto post = [this](const TestAccount &account) {
            return m_fixture
                ->send(keyedRequest(account, "k", "POST", "/v1/entries", simpleEntryJson(entryOne)))
                .status;
        };
        QCOMPARE(post(m_ann), 201);
        if (isStoredByVersion3)
            m_fixture->executeSql(u"UPDATE idempotency_records SET fingerprint = x'%1'"
                                  " WHERE record_id = x'%2'"_s.arg(
                                      version3EntryFingerprint, QString::fromLatin1(entryOne).remove(u'-')));
        const QStringList expected = entries();
        QVERIFY(restore());
        QCOMPARE(entries(), expected);
        QCOMPARE(post(signInAs("ann")), 201);
        QCOMPARE(entries(), expected);
    }

    void keepsChangesOfPhone()
    {
        QCOMPARE(storeTracker(*m_fixture, m_ann, testtrackers::simple("Water")), 201);
        TestAccount phone = pairPhone(*m_fixture, createPairing(*m_fixture, m_ann));
        const QByteArray third = "33333333-3333-4333-8333-333333333333";
        const auto send = [&](const QByteArray &method, const QByteArray &id, const QByteArray &value = {}) {
            const QByteArray target =
                "/v1/phone/entries" + (method == "POST" ? QByteArray() : QByteArray('/' + id));
            const QByteArray body =
                value.isEmpty() ? QByteArray() : phoneEntryJson(id, "Water value " + value);
            return m_fixture->send(keyedRequest(phone, method + id, method, target, body)).status;
        };
        QCOMPARE(send("POST", entryOne, "1"), 201);
        QCOMPARE(send("POST", entryTwo, "2"), 201);
        QVERIFY(QFile::remove(m_backup) && backUpTo(m_backup));
        QCOMPARE(send("PUT", entryOne, "10"), 200);
        QCOMPARE(send("DELETE", entryTwo), 204);
        QCOMPARE(send("POST", third, "3"), 201);
        const QStringList expected = entries();
        QCOMPARE(expected.size(), 3);

        QVERIFY(restore());
        QCOMPARE(entries(), expected);
        QCOMPARE(send("POST", third, "3"), 401);
        phone = pairPhone(*m_fixture, createPairing(*m_fixture, signInAs("ann")));
        QCOMPARE(send("POST", third, "3"), 201);
        QCOMPARE(entries(), expected);
    }

    void keepsLaterEntryThatDeviceHasChanged_data()
    {
        QTest::addColumn<QByteArray>("target");
        QTest::addColumn<bool>("isDeleted");
        QTest::addColumn<bool>("isExpired");
        for (const char *target : {"/v1/readings", "/v1/phone/entries", "/v1/entries"}) {
            QTest::addRow("%s edited", target) << QByteArray(target) << false << false;
            QTest::addRow("%s edited long ago", target) << QByteArray(target) << false << true;
            QTest::addRow("%s deleted", target) << QByteArray(target) << true << false;
        }
    }

    void keepsLaterEntryThatDeviceHasChanged()
    {
        QFETCH(const QByteArray, target);
        QFETCH(const bool, isDeleted);
        QFETCH(const bool, isExpired);
        const auto post = [&](const TestAccount &device) {
            if (target == "/v1/readings")
                return postReading(m_sensor, "second", "Water");
            const bool isScript = target == "/v1/entries";
            const TestAccount sender =
                isScript ? device : pairPhone(*m_fixture, createPairing(*m_fixture, device));
            const QByteArray body =
                isScript ? simpleEntryJson(entryOne) : phoneEntryJson(entryOne, "Water value 1");
            return m_fixture->send(keyedRequest(sender, "k", "POST", target, body)).status;
        };
        QCOMPARE(storeTracker(*m_fixture, m_ann, testtrackers::simple("Water")), 201);
        QCOMPARE(post(m_ann), 201);
        QVERIFY(changeNewestEntry(isDeleted));
        if (isExpired)
            m_fixture->executeSql(u"UPDATE idempotency_records SET response_expires_at = 0"_s);
        QVERIFY(m_fixture->service().purge());
        const QString query =
            u"SELECT hex(record_id), deleted, fields FROM records WHERE collection = 'entries' ORDER BY 1"_s;
        const QString expected = m_fixture->querySql(query);

        for (int restoreCount = 0; restoreCount < 2; ++restoreCount) {
            QVERIFY(restore());
            QCOMPARE(m_fixture->querySql(query), expected);
            QCOMPARE(post(signInAs("ann")), isExpired ? 410 : 201);
            QCOMPARE(m_fixture->querySql(query), expected);
        }
    }

    /// A script can use the same kind of key as a computer.
    void retryDoesNotReviveDeletedEntryOfScript()
    {
        const auto post = [this](const TestAccount &account) {
            const QByteArray key = "019b0000-0000-7000-8000-000000000001";
            return m_fixture
                ->send(keyedRequest(account, key, "POST", "/v1/entries", simpleEntryJson(entryOne)))
                .status;
        };
        const QStringList expected = entries();
        QCOMPARE(post(m_ann), 201);
        QVERIFY(changeNewestEntry(true));
        QVERIFY(m_fixture->service().purge());
        QVERIFY(restore());
        QCOMPARE(post(signInAs("ann")), 201);
        QCOMPARE(entries(), expected);
    }

    void keepsCheckpointsOnlyBeforeDiscardedChange_data()
    {
        QTest::addColumn<bool>("isEditedAgain");
        QTest::newRow("one change") << false;
        QTest::newRow("two changes of a record") << true;
    }

    void keepsCheckpointsOnlyBeforeDiscardedChange()
    {
        QFETCH(const bool, isEditedAgain);
        const auto readFeed = [this](const QByteArray &checkpoint) {
            ServerRequest request = authenticated(jsonRequest("GET", "/v1/changes", {}), signInAs("ann"));
            if (!checkpoint.isEmpty())
                request.headers.emplaceBack("Daybook-Checkpoint", checkpoint);
            return m_fixture->send(request);
        };
        QCOMPARE(postReading(m_sensor, "second", "Weight"), 201);
        const QByteArray beforeEdit = headerValue(readFeed({}), "Daybook-Checkpoint");
        QVERIFY(changeNewestEntry(false));
        QCOMPARE(m_fixture->send(makeRequest(create("k", "5"), m_ann)).status, 201);
        const QByteArray discarded = headerValue(readFeed({}), "Daybook-Checkpoint");
        if (isEditedAgain)
            QVERIFY(changeNewestEntry(false));
        QCOMPARE(postReading(m_sensor, "third", "Weight"), 201);
        QVERIFY(restore());
        QCOMPARE(readFeed(discarded).status, 409);
        if (!isEditedAgain)
            QCOMPARE(readFeed(beforeEdit).status, 200);
        QCOMPARE(postReading(m_sensor, "fourth", "Weight"), 201);
        QCOMPARE(readFeed({}).body.count("\"values\""), 4);
    }

    void discardsEditsOfDevice()
    {
        const QString expected = storedEntries(*m_fixture).constFirst().note;
        QVERIFY(changeNewestEntry(false));
        QCOMPARE(m_fixture->send(makeRequest(create("k", "5"), m_ann)).status, 201);
        QVERIFY(changeNewestEntry(false));
        QVERIFY(restore());
        QCOMPARE(entries().size(), 1);
        QCOMPARE(storedEntries(*m_fixture).constFirst().note, expected);
    }

    /// Without a tombstone, another computer that still has the entry uploads it again.
    void discardsDeletionOfLaterEntryOfDevice()
    {
        QCOMPARE(
            m_fixture->send(makeRequest(create("019b0000-0000-7000-8000-000000000001", "5"), m_ann)).status,
            201);
        QVERIFY(changeNewestEntry(true));
        QVERIFY(m_fixture->service().purge());
        QVERIFY(restore());
        QCOMPARE(m_fixture->send(makeRequest(read(), signInAs("ann"))).status, 404);
    }

    void bringsBackReadingThatDeviceHasDeleted()
    {
        const QStringList expected = entries();
        for (const auto &[username, record] : m_fixture->records()) {
            if (record.collection.name == entryCollection().name)
                QCOMPARE(m_fixture
                             ->send(makeRequest(
                                 remove("d", "\"1\"", record.resource.id.toString().toLatin1()), m_ann))
                             .status,
                         204);
        }
        QCOMPARE(entries(), QStringList());
        QVERIFY(restore());
        QCOMPARE(entries(), expected);
    }

    /// The new account has the username of an account that is in the backup.
    void keepsNewAccountWithReadings()
    {
        QVERIFY(m_fixture->service().removeAccount(u"bob"_s));
        const TestAccount bob = signUp(*m_fixture, u"bob"_s);
        const TestAccount sensor = addSensor(bob, u"meter"_s);
        QCOMPARE(postReading(sensor, "first", "Power"), 201);
        QVERIFY(restore());
        QCOMPARE(signInAs("bob").accountId, bob.accountId);
        QCOMPARE(postReading(sensor, "first", "Power"), 201);
        QCOMPARE(m_fixture->querySql(u"SELECT username FROM records JOIN accounts USING (actor_id)"
                                     " WHERE collection = 'entries' ORDER BY username"_s),
                 u"ann; bob"_s);
    }

    void keepsPasswordsAndDisabledAccounts()
    {
        QVERIFY(m_fixture->service().changePassword(u"ann"_s, u"another secret"_s));
        QVERIFY(m_fixture->service().accounts().setDisabled(u"bob"_s, true));
        QVERIFY(restore());
        QCOMPARE(signInStatus("ann", "a long secret"), 401);
        QCOMPARE(signInStatus("ann", "another secret"), 201);
        QCOMPARE(signInStatus("bob", "a long secret"), 403);
    }

    void keepsCurrentAddOnlyTokens()
    {
        QVERIFY(m_fixture->service().accounts().revokeAllCredentials(u"ann"_s));
        const TestAccount replacement = addSensor(signInAs("ann"), u"new scale"_s);
        const QList<StoredCredential> listed = restore().value().access.addOnlyTokens;
        QCOMPARE(listed.size(), 1);
        QCOMPARE(listed.first().name, u"new scale"_s);
        QCOMPARE(postReading(m_sensor, "second", "Weight"), 401);
        QCOMPARE(postReading(replacement, "second", "Weight"), 201);
    }

    void skipsDamagedRecord()
    {
        QCOMPARE(postReading(m_sensor, "second", "Weight"), 201);
        const QStringList expected = entries();
        QCOMPARE(postReading(m_sensor, "third", "Weight"), 201);
        m_fixture->executeSql(u"UPDATE records SET fields = '{' WHERE change_number ="
                              " (SELECT max(change_number) FROM records)"_s);
        QVERIFY(restore().value().laterChanges.value().join(u'\n').contains("Discarded"_L1));
        QCOMPARE(entries(), expected);
    }

    void deletedAccountStaysDeleted_data()
    {
        QTest::addColumn<QString>("situation");
        for (const char *situation : {"readable", "removal interrupted", "database lost", "other tool"})
            QTest::newRow(situation) << QString::fromLatin1(situation);
    }

    void deletedAccountStaysDeleted()
    {
        QFETCH(const QString, situation);
        const QString database = m_fixture->databasePath();
        const QDir folder = QFileInfo(database).dir();
        if (situation != "readable"_L1)
            QVERIFY(folder.mkdir(u"snapshots"_s) &&
                    backUpTo(folder.filePath(u"snapshots/server-2026-01-13.sqlite"_s)));
        if (situation == "removal interrupted"_L1)
            m_fixture->executeSql(u"UPDATE accounts SET password_hash = '' WHERE username = 'ann'"_s);
        else
            QVERIFY(m_fixture->service().removeAccount(u"ann"_s));
        m_fixture->stop();
        if (situation == "database lost"_L1)
            QVERIFY(QFile::remove(database));
        if (situation == "other tool"_L1) {
            QVERIFY(overwriteFile(database, fileContents(m_backup)));
            QCOMPARE(ServerProcess(database).run({u"restored"_s}), 0);
            m_fixture->start();
        } else {
            QCOMPARE(restore().value().erasedAccountCount, 1);
        }
        QCOMPARE(signInStatus("ann", "a long secret"), 401);
        QCOMPARE(signInStatus("bob", "a long secret"), 201);
        QVERIFY(!isLost(m_ann));
        QVERIFY(QFile::remove(m_backup));
        QCOMPARE(QProcess::execute(u"grep"_s, {u"-rlF"_s, u"Weight"_s, folder.path()}), 1);
    }

    void laterAccountThatWasDeletedIsNotLost()
    {
        const TestAccount deleted = signUp(*m_fixture, u"cem"_s);
        const TestAccount lost = signUp(*m_fixture, u"dan"_s);
        QVERIFY(m_fixture->service().removeAccount(u"cem"_s));
        QVERIFY(restore());
        QVERIFY(!isLost(deleted));
        QVERIFY(isLost(lost));
    }

    void restoredListsTokensAndPausesWebhooks()
    {
        QVERIFY(m_fixture->service().addWebhook(u"https://127.0.0.1/hook"_s, {}));
        const ServerProcess server(m_fixture->databasePath());
        QByteArray output;
        QCOMPARE(server.run({u"restored"_s}, {}, &output), 0);
        QVERIFY2(output.contains("scale") && output.contains("/hook  all accounts, paused"), output);
        QCOMPARE(postReading(m_sensor, "second", "Weight"), 201);
        QCOMPARE(server.run({u"webhook"_s, u"resume"_s, u"1"_s}), 0);
        QVERIFY(
            m_fixture->service().webhookSummaries().value().first().endsWith("active, 1 event pending"_L1));
    }

private:
    bool backUpTo(const QString &path) const
    {
        return backUpDatabase(m_fixture->options, path, [] { return false; }).has_value();
    }

    Result<RestoreReport> restore()
    {
        m_fixture->stop();
        auto report = restoreDatabase(m_fixture->options, m_backup, m_fixture->clock, [] { return false; });
        m_fixture->start();
        return report;
    }

    /// Deletes the entry with the latest change on Ann's computer, or edits its note.
    bool changeNewestEntry(bool isDeletion)
    {
        StoredRecord newest;
        for (const auto &[username, record] : m_fixture->records()) {
            if (record.collection.name == entryCollection().name && record.changeNumber > newest.changeNumber)
                newest = record;
        }
        const Step deletion = remove("d", "\"1\"", newest.resource.id.toString().toLatin1());
        if (isDeletion)
            return m_fixture->send(makeRequest(deletion, m_ann)).status == 204;
        newest.resource.fields.set(u"note"_s, u"edited"_s);
        return storeRecord(*m_fixture, m_ann, newest.toRecord()) == 200;
    }

    TestAccount signInAs(const char *username)
    {
        return signIn(*m_fixture, QString::fromLatin1(username), u"a long secret"_s);
    }

    int signInStatus(const char *username, const char *password)
    {
        const QByteArray body =
            encodeSignIn({QString::fromLatin1(username), QString::fromLatin1(password), {}});
        return m_fixture->send(jsonRequest("POST", "/v1/sessions", body)).status;
    }

    /// Returns whether a phone may move the entries of \p account to a new account with its username.
    bool isLost(const TestAccount &account)
    {
        const ServerRequest request = jsonRequest("GET", "/v1/phone/accounts/" + account.accountId, {});
        return !m_fixture->send(authenticated(request, signInAs("bob"))).body.contains("\"isLost\":false");
    }

    TestAccount addSensor(const TestAccount &device, const QString &name)
    {
        const ServerRequest request = jsonRequest("POST", "/v1/tokens", encodeApiTokenRequest({name}));
        const ServerResponse response = m_fixture->send(authenticated(request, device));
        return {device.accountId, decodeNewApiToken(response.body).value().secret.toLatin1(), {}};
    }

    int postReading(const TestAccount &sensor, const QByteArray &key, const QByteArray &tracker)
    {
        const QByteArray body =
            "{\"tracker\":\"" + tracker + "\",\"value\":" + QByteArray::number(key.size()) + '}';
        return m_fixture->send(keyedRequest(sensor, key, "POST", "/v1/readings", body)).status;
    }

    /// Returns the tracker and the values of each entry, in the order of their changes.
    QStringList entries() const
    {
        QStringList descriptions;
        for (const QList<EntryFields> stored = storedEntries(*m_fixture); const EntryFields &entry : stored)
            descriptions += describeEntry(*m_fixture, entry);
        return descriptions;
    }

    SeedDatabase m_seed;
    std::optional<ServiceFixture> m_fixture;
    TestAccount m_ann;
    TestAccount m_sensor;
    QString m_backup;
};

DAYBOOK_TEST(TestCarryOver)

} // namespace daybook::server::tst_carryover

#include "tst_carryover.moc"
