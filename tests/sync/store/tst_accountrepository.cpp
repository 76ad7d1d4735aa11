#include "tests/support/storefixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_accountrepository {

class TestAccountRepository : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_connection = must(Connection::open(m_folder->filePath(QStringLiteral("daybook.sqlite"))));
        m_accounts = std::make_unique<AccountRepository>(*m_connection);
    }

    void newStoreHasTheLocalOnlyAccount()
    {
        const Account local = must(m_accounts->localOnly());
        QVERIFY(local.isLocalOnly());
        QVERIFY(!local.signedIn);
        QCOMPARE(count(), 1);
        QCOMPARE(must(m_accounts->current()), local);
    }

    void currentIsTheOneSignedInLast()
    {
        const Account ada = signIn(account(QStringLiteral("a-1")));
        const Account bob = signIn(account(QStringLiteral("b-2")));
        QCOMPARE(must(m_accounts->current()), bob);
        signIn(ada);
        QCOMPARE(must(m_accounts->current()), ada);
        QVERIFY(!must(m_accounts->byId(bob.id)).signedIn);
        signOut(ada.id);
        QVERIFY(must(m_accounts->current()).isLocalOnly());
        QCOMPARE(count(), 3);
    }

    void signingInAgainBringsTheNameUpToDate()
    {
        Account ada = signIn(account(QStringLiteral("a-1")));
        QVERIFY(ada.signedIn);
        signOut(ada.id);
        QVERIFY(!must(m_accounts->byId(ada.id)).signedIn);
        ada.displayName = QStringLiteral("Ada L.");
        QCOMPARE(signIn(ada), ada);
        QCOMPARE(count(), 2);
    }

    void sameIdOnAnotherServerIsAnotherAccount()
    {
        const Account here = signIn(account(QStringLiteral("a-1")));
        Account elsewhere = account(QStringLiteral("a-1"));
        elsewhere.serverOrigin = QStringLiteral("https://other.example");
        QVERIFY(signIn(elsewhere).id != here.id);
    }

    /// Whoever was to end it may have been killed before.
    void aSessionThatWasLeftIsKnownUntilItEnded()
    {
        Account ada = signIn(account(QStringLiteral("a-1")));
        QVERIFY(must(m_accounts->withSessionToEnd()).isEmpty());
        const Account bob = signIn(account(QStringLiteral("b-2")));
        ada.signedIn = false;
        QCOMPARE(must(m_accounts->withSessionToEnd()), QList<Account>{ada});
        signOut(bob.id);
        QCOMPARE(must(m_accounts->withSessionToEnd()).size(), 2);
        signIn(ada); // with a session of its own
        QCOMPARE(must(m_accounts->withSessionToEnd()).size(), 1);
        auto transaction = must(Transaction::begin(*m_connection));
        must(m_accounts->sessionEnded(transaction, bob.id));
        QVERIFY(must(m_accounts->withSessionToEnd()).isEmpty());
    }

    void theLatestAccountStaysKnown()
    {
        QVERIFY(must(m_accounts->latest()).isLocalOnly());
        signIn(account(QStringLiteral("a-1")));
        const Account bob = signIn(account(QStringLiteral("b-2")));
        QCOMPARE(must(m_accounts->latest()), bob);
        signOut(bob.id);
        QCOMPARE(must(m_accounts->latest()).id, bob.id);
    }

    void whatWasKeptIsToldWithItsAccount()
    {
        const Account ada = signIn(account(QStringLiteral("a-1")));
        FakeClock clock;
        SeededRandom random{1};
        const QString path = m_folder->filePath(QStringLiteral("daybook.sqlite"));
        const auto store = must(AccountStore::open(path, ada.id, clock, random));
        const ClientEntryId id = must(store->addEntry(fieldsWith(1)));
        must(store->editEntry({id, fieldsWith(1), {}, fieldsWith(2)}));
        must(store->addEntry(fieldsWith(3)));
        QVERIFY(must(m_accounts->kept()).isEmpty()); // signed in
        signIn(account(QStringLiteral("b-2")));
        QList<KeptWork> expected = {{must(m_accounts->byId(ada.id)), 2}};
        QCOMPARE(must(m_accounts->kept()), expected);
        QCOMPARE(must(m_accounts->known()).size(), 2);
        Account elsewhere = account(QStringLiteral("a-1"));
        elsewhere.serverOrigin += QStringLiteral(".org");
        signIn(elsewhere);
        QCOMPARE(must(m_accounts->kept()), expected);
        Account anew = account(QStringLiteral("a-2"));
        anew.username = ada.username.toUpper(); // the same for servers
        signIn(anew);
        expected.first().isReplaced = true;
        QCOMPARE(must(m_accounts->kept()), expected);
    }

    void refusesWhatMakesNoSense()
    {
        auto transaction = must(Transaction::begin(*m_connection));
        QCOMPARE(m_accounts->signIn(transaction, Account()).error().kind, ErrorKind::InvalidArgument);
        QCOMPARE(m_accounts->byId(AccountId(77)).error().kind, ErrorKind::NotFound);
        QCOMPARE(m_accounts->signOut(transaction, AccountId(77)).error().kind, ErrorKind::NotFound);
        QCOMPARE(m_accounts->waits(AccountId(77)).error().kind, ErrorKind::NotFound);
    }

    void storesKeepTheirInstallId()
    {
        const QString id = must(m_accounts->installId());
        QCOMPARE(id.size(), 32);
        QCOMPARE(must(m_accounts->installId()), id);
        const auto other = must(Connection::open(m_folder->filePath(QStringLiteral("other.sqlite"))));
        QVERIFY(must(AccountRepository(*other).installId()) != id);
    }

private:
    static Account account(const QString &serverAccountId)
    {
        Account made;
        made.serverOrigin = QStringLiteral("https://sync.example");
        made.serverAccountId = serverAccountId;
        made.username = serverAccountId;
        return made;
    }

    Account signIn(const Account &account)
    {
        auto transaction = must(Transaction::begin(*m_connection));
        const Account known = must(m_accounts->signIn(transaction, account));
        must(transaction.commit());
        return known;
    }

    void signOut(AccountId id)
    {
        auto transaction = must(Transaction::begin(*m_connection));
        must(m_accounts->signOut(transaction, id));
        must(transaction.commit());
    }

    qint64 count()
    {
        const QString sql = QStringLiteral("SELECT count(*) FROM accounts");
        return must(selectFirst(*m_connection, sql, readNumber)).value_or(0);
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Connection> m_connection;
    std::unique_ptr<AccountRepository> m_accounts;
};

DAYBOOK_TEST(TestAccountRepository)

} // namespace daybook::tst_accountrepository

#include "tst_accountrepository.moc"
