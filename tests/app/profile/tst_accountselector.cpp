#include "app/profile/accountselector.h"

#include "app/profile/profilepaths.h"
#include "tests/support/testing.h"

#include <QDir>

namespace daybook::tst_accountselector {

class TestAccountSelector : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void usesFewestOptions_data()
    {
        QTest::addColumn<int>("index");
        QTest::addColumn<QString>("options");
        QTest::newRow("unique username") << 0 << QStringLiteral("--username bob");
        QTest::newRow("same username on another server")
            << 1 << QStringLiteral("--username ana --server https://one.example");
        QTest::newRow("recreated account") << 2 << QStringLiteral("--username ana --account-id a-2");
        QTest::newRow("different case") << 3 << QStringLiteral("--username ANA --account-id a-3");
    }

    void usesFewestOptions()
    {
        QFETCH(int, index);
        const QList<Account> accounts = {
            account("bob", "https://one.example", "b-1"), account("ana", "https://one.example", "a-1"),
            account("ana", "https://two.example", "a-2"), account("ANA", "https://two.example", "a-3")};
        const AccountSelector selector = selectorFor(accounts[index], accounts);
        QTEST(selector.toOptions(), "options");
        for (const Account &candidate : accounts)
            QCOMPARE(selector.matches(candidate), candidate == accounts[index]);
    }

    /// The options are pasted into a shell, and usernames are untrusted input.
    void quotesUsernameForShell_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("options");
        const auto row = [](const char *name, const char *options) {
            QTest::newRow(name) << QString::fromUtf8(name) << QString::fromUtf8(options);
        };
        row("ana.b-c@example", "--username ana.b-c@example");
        row("$(reboot)", "--username '$(reboot)'");
#ifdef Q_OS_WIN
        row("ana;reboot", "--username \"ana;reboot\"");
        row("o'neill", "--username \"o'neill\"");
        row("o'$neill", "--username 'o''$neill'");
        row("-ana", "--username \"-ana\"");
#else
        row("ana;reboot", "--username 'ana;reboot'");
        row("o'neill", "--username 'o'\\''neill'");
        row("-ana", "--username '-ana'");
        row("아나", "--username '아나'");
#endif
    }

    void quotesUsernameForShell()
    {
        QFETCH(QString, name);
        QTEST(AccountSelector({name, {}, {}}).toOptions(), "options");
    }

    void includesNonDefaultDataFolder()
    {
        const AccountSelector ana{QStringLiteral("ana"), {}, {}};
        QCOMPARE(cliCommandLine(ProfilePaths({}), QStringLiteral("export x.csv"), ana),
                 QStringLiteral("daybook-cli export x.csv --username ana"));
        const QString folder = QDir::rootPath() + QStringLiteral("no such/$folder");
        QCOMPARE(cliCommandLine(ProfilePaths(folder), QStringLiteral("export x.csv"), ana),
                 QStringLiteral("daybook-cli --data '%1' export x.csv --username ana").arg(folder));
    }

private:
    static Account account(const char *username, const char *server, const char *id)
    {
        Account account;
        account.username = QString::fromLatin1(username);
        account.serverOrigin = QString::fromLatin1(server);
        account.serverAccountId = QString::fromLatin1(id);
        return account;
    }
};

DAYBOOK_TEST(TestAccountSelector)

} // namespace daybook::tst_accountselector

#include "tst_accountselector.moc"
