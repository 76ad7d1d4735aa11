#include "tests/support/testing.h"
#include "tests/ui/windowfixture.h"
#include "ui/account/signindialog.h"
#include "ui/mainwindow/syncstatusbar.h"

#include <QAction>
#include <QCheckBox>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QSignalSpy>

#include <memory>

namespace daybook::tst_sessionprompts {

using namespace Qt::StringLiterals;

/// Tests the confirmations for sign-in and sign-out, and the banner for an ended session.
class TestSessionPrompts : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::initEnvironment(); }

    void endedSessionShowsSignInBanner()
    {
        WindowFixture fixture(std::make_unique<ListEntrySource>());
        auto *button = fixture.window.findChild<QAbstractButton *>(u"signInAgainButton"_s);
        QVERIFY(button);
        QVERIFY(!button->isVisible());

        ViewState state = WindowFixture::signedInState();
        state.service.connection = ServiceStatus::Connection::SignInNeeded;
        const QWidget *focus = fixture.window.focusWidget();
        fixture.window.state().setStatus(state);
        QVERIFY(button->isVisible());
        QVERIFY(fixture.window.focusWidget() == focus);
        const QSignalSpy signInRequests(&fixture.action("signInAction"), &QAction::triggered);
        button->click();
        QCOMPARE(signInRequests.size(), 1);
        QVERIFY(button->isVisible());

        fixture.window.state().setStatus(WindowFixture::signedInState());
        QVERIFY(!button->isVisible());
    }

    void disabledAccountShowsBannerAndStatus()
    {
        WindowFixture fixture(std::make_unique<ListEntrySource>());
        const auto *banner = childNamed<QWidget>(fixture.window, "accountDisabledBanner");
        const QSignalSpy syncRequests(&fixture.action("syncNowAction"), &QAction::triggered);
        ViewState state = WindowFixture::signedInState();
        state.service.isAccountDisabled = true;
        fixture.window.state().setStatus(state);
        QVERIFY(banner->isVisible());
        const auto *label = childNamed<QLabel>(fixture.window, "connectionLabel");
        QCOMPARE(label->text(), SyncStatusBar::tr("Account disabled"));
        QVERIFY(label->isVisible() && !label->toolTip().isEmpty());
        childNamed<QPushButton>(*banner, "accountDisabledButton")->click();
        QCOMPARE(syncRequests.size(), 1);

        fixture.window.state().setStatus(WindowFixture::signedInState());
        QVERIFY(!banner->isVisible());
    }

    void exceededQuotaShowsBannerAndStatus()
    {
        WindowFixture fixture(std::make_unique<ListEntrySource>());
        ViewState state = WindowFixture::signedInState();
        state.service.connection = ServiceStatus::Connection::Online;
        for (const bool isOverQuota : {true, false}) {
            state.queue.isOverQuota = isOverQuota;
            fixture.window.state().setStatus(state);
            QCOMPARE(childNamed<QWidget>(fixture.window, "quotaBanner")->isVisible(), isOverQuota);
            QCOMPARE(childNamed<QLabel>(fixture.window, "connectionLabel")->text(),
                     SyncStatusBar::tr(isOverQuota ? "Server storage full" : "Online"));
        }
    }

    void onlyLoopbackHostsDefaultToHttp()
    {
        QCOMPARE(serverOriginFromText(u"127.example.org"_s), u"https://127.example.org"_s);
        QCOMPARE(serverOriginFromText(u"daybook.localhost"_s), u"http://daybook.localhost"_s);
    }

    void plainHttpRequiresConsent_data()
    {
        QTest::addColumn<bool>("isSignUp");
        QTest::newRow("sign-in") << false;
        QTest::newRow("sign-up") << true;
    }

    void plainHttpRequiresConsent()
    {
        QFETCH(bool, isSignUp);
        Account account;
        account.serverOrigin = u"http://127.example.org"_s;
        account.username = u"ana"_s;
        SignInDialog dialog(account);
        auto *server = dialog.findChild<QLineEdit *>(u"serverEdit"_s);
        auto *password = dialog.findChild<QLineEdit *>(u"passwordEdit"_s);
        auto *signUp = dialog.findChild<QCheckBox *>(u"signUpCheckBox"_s);
        QVERIFY(server && password && signUp);
        password->setText(u"a long password"_s);
        childNamed<QLineEdit>(dialog, "confirmationEdit")->setText(password->text());
        signUp->setChecked(isSignUp);
        dialog.show();
        QSignalSpy signIns(&dialog, &SignInDialog::signInRequested);
        QSignalSpy signUps(&dialog, &SignInDialog::signUpRequested);
        const QSignalSpy &requests = isSignUp ? signUps : signIns;
        const auto confirmation = [&dialog] { return dialog.findChild<QMessageBox *>(); };

        dialog.submit();
        QVERIFY(confirmation());
        confirmation()->defaultButton()->click();
        WAIT_VERIFY(!confirmation());
        QCOMPARE(requests.size(), 0);

        dialog.submit();
        auto *allow = dialog.findChild<QPushButton *>(u"allowPlainHttpButton"_s);
        QVERIFY(allow);
        allow->click();
        WAIT_VERIFY(!confirmation());
        QCOMPARE(requests.size(), 1);

        // The consent covers a retry, but not another server.
        dialog.showError(u"Wrong password."_s);
        dialog.submit();
        QCOMPARE(requests.size(), 2);
        dialog.showError(u"Wrong password."_s);
        server->setText(u"http://other.example.org"_s);
        dialog.submit();
        QVERIFY(confirmation());
        QCOMPARE(requests.size(), 2);
    }
};

DAYBOOK_TEST(TestSessionPrompts)

} // namespace daybook::tst_sessionprompts

#include "tst_sessionprompts.moc"
