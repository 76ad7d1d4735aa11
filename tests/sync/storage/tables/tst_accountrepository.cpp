#include "models/store/daybookschema.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/support/storefixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_accountrepository {

class TestAccountRepository : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void cleanup() { m_connection.reset(); }

    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_connection =
            unwrap(openDatabase(m_folder->filePath(QStringLiteral("daybook.sqlite")), daybookSchema()));
        m_accounts = std::make_unique<AccountRepository>(*m_connection);
    }

    void newDatabaseHasLocalOnlyAccount()
    {
        const Account local = unwrap(m_accounts->localOnly());
        QVERIFY(local.isLocalOnly());
        QVERIFY(!local.signedIn);
        QCOMPARE(count(), 1);
        QCOMPARE(unwrap(m_accounts->current()), local);
    }

    void currentAccountIsLastSignedIn()
    {
        const Account ada = signIn(account(QStringLiteral("a-1")));
        const Account bob = signIn(account(QStringLiteral("b-2")));
        QCOMPARE(unwrap(m_accounts->current()), bob);
        signIn(ada);
        QCOMPARE(unwrap(m_accounts->current()), ada);
        QVERIFY(!unwrap(m_accounts->byId(bob.id)).signedIn);
        signOut(ada.id);
        QVERIFY(unwrap(m_accounts->current()).isLocalOnly());
        QCOMPARE(count(), 3);
    }

    void signInUpdatesDisplayName()
    {
        Account ada = signIn(account(QStringLiteral("a-1")));
        QVERIFY(ada.signedIn);
        signOut(ada.id);
        QVERIFY(!unwrap(m_accounts->byId(ada.id)).signedIn);
        ada.displayName = QStringLiteral("Ada L.");
        QCOMPARE(signIn(ada), ada);
        QCOMPARE(count(), 2);
    }

    void accountIdIsScopedToServer()
    {
        const Account first = signIn(account(QStringLiteral("a-1")));
        Account onOtherServer = account(QStringLiteral("a-1"));
        onOtherServer.serverOrigin = QStringLiteral("https://other.example");
        QVERIFY(signIn(onOtherServer).id != first.id);
    }

    /// The marker is persistent, because the process may be killed before it revokes the session.
    void tracksPendingRevocations()
    {
        Account ada = signIn(account(QStringLiteral("a-1")));
        QVERIFY(unwrap(m_accounts->pendingRevocations()).isEmpty());
        const Account bob = signIn(account(QStringLiteral("b-2")));
        ada.signedIn = false;
        QCOMPARE(unwrap(m_accounts->pendingRevocations()), QList<Account>{ada});
        signOut(bob.id);
        QCOMPARE(unwrap(m_accounts->pendingRevocations()).size(), 2);
        signIn(ada); // starts a new session
        QCOMPARE(unwrap(m_accounts->pendingRevocations()).size(), 1);
        auto transaction = unwrap(Transaction::begin(*m_connection));
        unwrap(m_accounts->clearPendingRevocation(transaction, bob.id));
        QVERIFY(unwrap(m_accounts->pendingRevocations()).isEmpty());
    }

    void remembersLastAccountAfterSignOut()
    {
        QVERIFY(unwrap(m_accounts->serverAccounts()).isEmpty());
        signIn(account(QStringLiteral("a-1")));
        const Account bob = signIn(account(QStringLiteral("b-2")));
        QCOMPARE(unwrap(m_accounts->serverAccounts()).first(), bob);
        signOut(bob.id);
        QCOMPARE(unwrap(m_accounts->serverAccounts()).first().id, bob.id);
    }

    void summarizesUnsyncedChangesPerAccount()
    {
        const Account ada = signIn(account(QStringLiteral("a-1")));
        FakeClock clock;
        SeededRandom random{1};
        const QString path = m_folder->filePath(QStringLiteral("daybook.sqlite"));
        const auto store = unwrap(RecordStore::open({path, daybookSchema(), ada.id, &clock, &random}));
        const RecordId id = unwrap(store->create(entryCollection().name, fieldsWith(1)));
        unwrap(store->update({id, fieldsWith(1), {}, fieldsWith(2)}));
        unwrap(store->create(entryCollection().name, fieldsWith(3)));
        QVERIFY(unwrap(m_accounts->signedOutSummaries(daybookSchema()))
                    .isEmpty()); // The account is still signed in.
        signIn(account(QStringLiteral("b-2")));
        QList<SignedOutAccountSummary> expected = {{unwrap(m_accounts->byId(ada.id)), 2, false, 2}};
        QCOMPARE(unwrap(m_accounts->signedOutSummaries(daybookSchema())), expected);
        QCOMPARE(unwrap(m_accounts->serverAccounts()).size(), 2);
        Account onOtherServer = account(QStringLiteral("a-1"));
        onOtherServer.serverOrigin += QStringLiteral(".org");
        signIn(onOtherServer);
        QCOMPARE(unwrap(m_accounts->signedOutSummaries(daybookSchema())), expected);
        Account recreated = account(QStringLiteral("a-2"));
        recreated.username = ada.username.toUpper(); // Usernames are case-insensitive.
        signIn(recreated);
        expected.first().isReplaced = true;
        QCOMPARE(unwrap(m_accounts->signedOutSummaries(daybookSchema())), expected);
    }

    void rejectsInvalidArguments()
    {
        auto transaction = unwrap(Transaction::begin(*m_connection));
        QCOMPARE(m_accounts->signIn(transaction, Account()).error().kind, ErrorKind::InvalidArgument);
        QCOMPARE(m_accounts->byId(AccountId(77)).error().kind, ErrorKind::NotFound);
        QCOMPARE(m_accounts->signOut(transaction, AccountId(77)).error().kind, ErrorKind::NotFound);
        QCOMPARE(m_accounts->backoffState(AccountId(77)).error().kind, ErrorKind::NotFound);
    }

    void installIdIsStableAndUnique()
    {
        const QString id = unwrap(m_accounts->installId());
        QCOMPARE(id.size(), 32);
        QCOMPARE(unwrap(m_accounts->installId()), id);
        const auto other =
            unwrap(openDatabase(m_folder->filePath(QStringLiteral("other.sqlite")), daybookSchema()));
        QVERIFY(unwrap(AccountRepository(*other).installId()) != id);
    }

private:
    static Account account(const QString &serverAccountId)
    {
        Account result;
        result.serverOrigin = QStringLiteral("https://sync.example");
        result.serverAccountId = serverAccountId;
        result.username = serverAccountId;
        return result;
    }

    Account signIn(const Account &account)
    {
        auto transaction = unwrap(Transaction::begin(*m_connection));
        const Account stored = unwrap(m_accounts->signIn(transaction, account));
        unwrap(transaction.commit());
        return stored;
    }

    void signOut(AccountId id)
    {
        auto transaction = unwrap(Transaction::begin(*m_connection));
        unwrap(m_accounts->signOut(transaction, id));
        unwrap(transaction.commit());
    }

    qint64 count()
    {
        const QString sql = QStringLiteral("SELECT count(*) FROM accounts");
        return unwrap(selectFirst(*m_connection, sql, readNumber)).value_or(0);
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Connection> m_connection;
    std::unique_ptr<AccountRepository> m_accounts;
};

DAYBOOK_TEST(TestAccountRepository)

} // namespace daybook::tst_accountrepository

#include "tst_accountrepository.moc"
