#include "ui/account/signindialog.h"

#include "sync/internal/widgets/inlinemessage.h"
#include "tests/support/testing.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/widgetlookup.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>

#include <algorithm>

namespace daybook::tst_signindialog {

class TestSignInDialog : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void parsesServerAddress_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("origin");
        const auto row = [](const char *typed, const char *origin) {
            QTest::newRow(typed) << QString::fromLatin1(typed) << QString::fromLatin1(origin);
        };
        row("daybook.example.org", "https://daybook.example.org");
        row(" https://daybook.example.org/ ", "https://daybook.example.org");
        row("https://daybook.example.org:8443", "https://daybook.example.org:8443");
        row("127.0.0.1:8640", "http://127.0.0.1:8640");
        row("localhost:8640", "http://localhost:8640");
        row("http://192.168.1.2:8640", "http://192.168.1.2:8640");
        row("", "");
        row("ftp://example.org", "");
        row("example.org/path/", "https://example.org/path");
        row("https://user:secret@example.org", "");
        row("https://example.org?x=1", "");
        row("two words", "");
    }

    void parsesServerAddress()
    {
        QFETCH(QString, typed);
        QTEST(serverOriginFromText(typed), "origin");
    }

    void signsIn()
    {
        SignInDialog dialog({});
        QSignalSpy requests(&dialog, &SignInDialog::signInRequested);
        fill(dialog, QStringLiteral("localhost:1"), QStringLiteral(" ann "), QStringLiteral(" secret "));
        submit(dialog);
        QCOMPARE(requests.size(), 1);
        const QVariantList expected{QStringLiteral("http://localhost:1"), QStringLiteral("ann"),
                                    QStringLiteral(" secret "), false};
        QCOMPARE(requests.first(), expected);
        QVERIFY(!button(dialog)->isEnabled()); // Prevents a duplicate request.
    }

    void signsUp()
    {
        SignInDialog dialog({});
        QSignalSpy requests(&dialog, &SignInDialog::signUpRequested);
        fill(dialog, QStringLiteral("example.org"), QStringLiteral("ann"), QStringLiteral("a secret"));
        const auto boxes = dialog.findChildren<QCheckBox *>();
        QVERIFY(!field(dialog, "displayNameEdit")->isVisibleTo(&dialog));
        for (QCheckBox *box : boxes)
            box->setChecked(true);
        QVERIFY(field(dialog, "displayNameEdit")->isVisibleTo(&dialog));
        field(dialog, "displayNameEdit")->setText(QStringLiteral("Ann Example"));
        submit(dialog);
        const QVariantList expected{QStringLiteral("https://example.org"), QStringLiteral("ann"),
                                    QStringLiteral("a secret"), QStringLiteral("Ann Example"), true};
        QCOMPARE(requests.value(0), expected);
    }

    void pastedLinkFillsForm_data()
    {
        QTest::addColumn<QByteArray>("target");
        QTest::addColumn<QString>("fragment");
        QTest::addColumn<QString>("username");
        for (const QByteArray target : {"serverEdit", "usernameEdit", "passwordEdit"}) {
            QTest::addRow("invitation in %s", target.data())
                << target << "invite=" << (target == "usernameEdit" ? "" : "ann");
            QTest::addRow("reset in %s", target.data()) << target << "reset=a%3A%C3%A4:"
                                                        << "a:ä";
        }
    }

    void pastedLinkFillsForm()
    {
        using namespace Qt::StringLiterals;
        QFETCH(const QByteArray, target);
        QFETCH(const QString, fragment);
        const QString code(32, u'a');
        SignInDialog dialog({});
        fill(dialog, u"https://old.example"_s, u"ann"_s, u"a secret"_s);
        field(dialog, target.data())->insert(u"https://example.org/daybook/#"_s + fragment + code);
        QCOMPARE(field(dialog, "serverEdit")->text(), u"https://example.org/daybook"_s);
        QTEST(field(dialog, "usernameEdit")->text(), "username");
        QVERIFY(field(dialog, "passwordEdit")->text().isEmpty());
        QVERIFY(field(dialog, "confirmationEdit")->isVisibleTo(&dialog));
        QCOMPARE(dialog.invitation().code, code);

        field(dialog, "serverEdit")->setText(u"other.example"_s);
        QVERIFY(dialog.invitation().code.isEmpty());
    }

    void signUpRequiresMatchingConfirmation()
    {
        SignInDialog dialog({});
        const QSignalSpy requests(&dialog, &SignInDialog::signUpRequested);
        fill(dialog, QStringLiteral("example.org"), QStringLiteral("ann"), QStringLiteral("a secret"));
        QLineEdit *confirmation = field(dialog, "confirmationEdit");
        QVERIFY(!confirmation->isVisibleTo(&dialog));
        childNamed<QCheckBox>(dialog, "signUpCheckBox")->setChecked(true);
        confirmation->setText(QStringLiteral("a secert"));
        dialog.show();
        submit(dialog);
        QCOMPARE(requests.size(), 0);
        QCOMPARE(dialog.focusWidget(), confirmation);
        QVERIFY(error(dialog)->isVisible());
    }

    void showsErrorBelowField()
    {
        SignInDialog dialog({});
        childNamed<QCheckBox>(dialog, "signUpCheckBox")->setChecked(true);
        dialog.show();
        const auto showsErrorBetween = [&dialog](FormError::Field at, const char *above, const char *below) {
            dialog.showError(QStringLiteral("No."), at);
            const auto top = [&dialog](const char *name) {
                return childNamed<QWidget>(dialog, name)->mapTo(&dialog, QPoint()).y();
            };
            return top(above) < top("errorMessage") && top("errorMessage") < top(below);
        };
        using enum AccountError::Field;
        QVERIFY(showsErrorBetween(Username, "usernameEdit", "displayNameEdit"));
        QVERIFY(showsErrorBetween(DisplayName, "displayNameEdit", "passwordEdit"));
        QVERIFY(showsErrorBetween(Password, "passwordEdit", "confirmationEdit"));
        QVERIFY(showsErrorBetween(None, "keepInFileCheckBox", "signInButton"));
    }

    void explainsServerAndForgottenPassword()
    {
        const SignInDialog dialog({});
        QVERIFY(
            areDistinct({visibleText(dialog, "serverHintLabel"), visibleText(dialog, "passwordHintLabel")}));
    }

    void reportsEmptyFields()
    {
        SignInDialog dialog({});
        QSignalSpy requests(&dialog, &SignInDialog::signInRequested);
        dialog.show();
        field(dialog, "passwordEdit")->setFocus();
        QStringList messages;
        for (const char *name : {"serverEdit", "usernameEdit", "passwordEdit"}) {
            submit(dialog);
            QCOMPARE(dialog.focusWidget(), field(dialog, name));
            messages << error(dialog)->text();
            field(dialog, name)->setText(QStringLiteral("localhost")); // Valid in all three fields.
        }
        QVERIFY(areDistinct(messages));
        QCOMPARE(requests.size(), 0);
    }

    void showsServerForDuplicateUsernames()
    {
        const auto summary = [](const char *username, const char *server, qint64 entries) {
            Account account;
            account.username = QString::fromLatin1(username);
            account.serverOrigin = QString::fromLatin1(server);
            return SignedOutAccount{{account}, entries};
        };
        SignInDialog dialog({});
        dialog.setSignedOutAccounts({summary("ana", "https://one.example", 1),
                                     summary("ana", "https://two.example", 2),
                                     summary("bob", "https://two.example", 3)});
        const auto buttons = visibleChildren<QPushButton>(dialog, "signedOutAccountButton");
        QCOMPARE(buttons.size(), 3);
        VERIFY_CONTAINS(buttons[0]->text(), "1", "ana", "https://one.example");
        VERIFY_CONTAINS(buttons[1]->text(), "2", "ana", "https://two.example");
        VERIFY_CONTAINS(buttons[2]->text(), "3", "bob");
        QVERIFY(!buttons[2]->text().contains(QStringLiteral("two.example")));
    }

    void showsExportCommandForInaccessibleAccount()
    {
        Account account;
        account.username = QStringLiteral("ana");
        const QString command = QStringLiteral("daybook-cli export entries.csv --account-id 1");
        QStringList buttonTexts;
        for (const bool isReplaced : {false, true}) {
            SignInDialog dialog({});
            dialog.setSignedOutAccounts({SignedOutAccount{{account, 2, isReplaced}, 0, command}});
            dialog.show();
            const auto isCommandVisible = [&dialog, &command] {
                const QList<QLabel *> labels = dialog.findChildren<QLabel *>();
                return std::any_of(labels.begin(), labels.end(), [&command](const QLabel *label) {
                    return label->isVisible() && label->text().contains(command) &&
                           label->textInteractionFlags().testFlag(Qt::TextSelectableByMouse);
                });
            };
            QVERIFY(!isCommandVisible());
            buttonTexts << childNamed<QPushButton>(dialog, "signedOutAccountButton")->text();
            VERIFY_CONTAINS(buttonTexts.last(), "2", "ana");
            childNamed<QPushButton>(dialog, isReplaced ? "signedOutAccountButton" : "cannotSignInButton")
                ->click();
            QVERIFY(isCommandVisible());
            QCOMPARE(field(dialog, "usernameEdit")->text(), QString()); // The form is not prefilled.
        }
        QVERIFY(areDistinct(buttonTexts));
    }

    void prefillsLastAccount()
    {
        const auto prefilled = [](const Account &current, const Account &last) {
            SignInDialog dialog(current);
            dialog.setLastAccount(last);
            return field(dialog, "usernameEdit")->text() + QLatin1Char('@') +
                   field(dialog, "serverEdit")->text();
        };
        Account ana;
        ana.username = QStringLiteral("ana");
        ana.serverOrigin = QStringLiteral("https://one.example");
        QCOMPARE(prefilled({}, ana), QStringLiteral("ana@https://one.example"));
        QCOMPARE(prefilled({}, {}), QStringLiteral("@"));
        Account bob = ana;
        bob.username = QStringLiteral("bob");
        QCOMPARE(prefilled(ana, bob), QStringLiteral("ana@https://one.example"));
        ana.signedIn = true; // The user wants to add a different account.
        QCOMPARE(prefilled({}, ana), QStringLiteral("@https://one.example"));
    }

    void validatesPasswordLength_data()
    {
        QTest::addColumn<QString>("password");
        QTest::addColumn<bool>("signUp");
        QTest::addColumn<bool>("sent");
        QTest::newRow("too short for sign-up") << QStringLiteral("1234567") << true << false;
        QTest::newRow("short password at sign-in") << QStringLiteral("1234567") << false << true;
        QTest::newRow("shortest") << QStringLiteral("12345678") << true << true;
        QTest::newRow("four surrogate pairs") << QStringLiteral("😀").repeated(4) << true << false;
        QTest::newRow("longest") << QStringLiteral("😀").repeated(256) << true << true;
        QTest::newRow("too long for sign-up") << QString(257, u'x') << true << false;
        QTest::newRow("too long for sign-in") << QString(257, u'x') << false << false;
    }

    void validatesPasswordLength()
    {
        QFETCH(QString, password);
        QFETCH(bool, signUp);
        QFETCH(bool, sent);
        SignInDialog dialog({});
        QSignalSpy signUps(&dialog, &SignInDialog::signUpRequested);
        QSignalSpy signIns(&dialog, &SignInDialog::signInRequested);
        fill(dialog, QStringLiteral("localhost:1"), QStringLiteral("ann"), password);
        for (QCheckBox *box : dialog.findChildren<QCheckBox *>())
            box->setChecked(signUp);
        submit(dialog);
        QCOMPARE(signUps.size() + signIns.size(), sent ? 1 : 0);
        QCOMPARE(error(dialog)->text().isEmpty(), sent);
        if (!sent)
            VERIFY_CONTAINS(error(dialog)->text(), "8", "256");
    }

    void cancelWorksWhileSigningIn()
    {
        SignInDialog dialog({});
        QSignalSpy cancelled(&dialog, &QDialog::rejected);
        fill(dialog, QStringLiteral("localhost:1"), QStringLiteral("ann"), QStringLiteral("secret"));
        submit(dialog);
        dialog.findChild<QDialogButtonBox *>()->button(QDialogButtonBox::Cancel)->click();
        QCOMPARE(cancelled.size(), 1);
    }

    void keepsInputAfterError()
    {
        SignInDialog dialog({});
        QSignalSpy requests(&dialog, &SignInDialog::signInRequested);
        fill(dialog, QStringLiteral("localhost:1"), QStringLiteral("ann"), QStringLiteral("secret"));
        dialog.show();
        submit(dialog);
        dialog.showError(QStringLiteral("No."));
        QVERIFY(error(dialog)->isVisible());
        QCOMPARE(field(dialog, "passwordEdit")->text(), QStringLiteral("secret"));
        submit(dialog);
        QCOMPARE(requests.size(), 2);
    }

    void prefillsCurrentAccount()
    {
        Account account;
        account.serverOrigin = QStringLiteral("https://example.org");
        account.username = QStringLiteral("ann");
        SignInDialog dialog(account);
        QCOMPARE(field(dialog, "serverEdit")->text(), account.serverOrigin);
        QCOMPARE(field(dialog, "usernameEdit")->text(), account.username);
        QCOMPARE(field(dialog, "passwordEdit")->echoMode(), QLineEdit::Password);
    }

    void labelsAreNeverClipped()
    {
        SignInDialog dialog({});
        dialog.show();
        QVERIFY(QTest::qWaitForWindowExposed(&dialog));
        const auto labelsFit = [&dialog] {
            QCoreApplication::processEvents(); // Applies the pending layout.
            const QList<QLabel *> labels = dialog.findChildren<QLabel *>();
            return std::all_of(labels.begin(), labels.end(), [](const QLabel *label) {
                return !label->isVisible() || label->height() >= label->heightForWidth(label->width());
            });
        };
        QVERIFY(labelsFit());
        fill(dialog, QStringLiteral("127.0.0.1:1"), QStringLiteral("ann"), QStringLiteral("secret"));
        submit(dialog);
        dialog.showError(QStringLiteral("The server does not answer. Check its address. ").repeated(3));
        QVERIFY(labelsFit());
        QTest::keyClicks(field(dialog, "serverEdit"), QStringLiteral(" two words"));
        QVERIFY(labelsFit());
        submit(dialog);
        QVERIFY(labelsFit());
        QTest::keyClick(field(dialog, "serverEdit"), Qt::Key_Backspace);
        QVERIFY(labelsFit());
        for (int i = 0; i < 2; ++i) {
            dialog.findChild<QCheckBox *>()->toggle();
            QVERIFY(labelsFit());
        }
    }

private:
    static QLineEdit *field(const SignInDialog &dialog, const char *name)
    {
        return childNamed<QLineEdit>(dialog, name);
    }
    static void fill(const SignInDialog &dialog, const QString &server, const QString &username,
                     const QString &password)
    {
        field(dialog, "serverEdit")->setText(server);
        field(dialog, "usernameEdit")->setText(username);
        field(dialog, "passwordEdit")->setText(password);
        field(dialog, "confirmationEdit")->setText(password);
    }
    static QAbstractButton *button(const SignInDialog &dialog)
    {
        return childNamed<QAbstractButton>(dialog, "signInButton");
    }
    static void submit(const SignInDialog &dialog) { button(dialog)->click(); }
    static InlineMessage *error(const SignInDialog &dialog) { return dialog.findChild<InlineMessage *>(); }
};

DAYBOOK_TEST(TestSignInDialog)

} // namespace daybook::tst_signindialog

#include "tst_signindialog.moc"
