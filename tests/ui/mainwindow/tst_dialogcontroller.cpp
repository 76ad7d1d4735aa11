#include "ui/mainwindow/dialogcontroller.h"

#include "tests/support/testing.h"
#include "tests/ui/windowfixture.h"
#include "ui/account/signindialog.h"
#include "ui/account/signoutdialog.h"
#include "ui/diagnostics/databaseerrordialog.h"
#include "ui/editor/entryeditdialog.h"
#include "ui/importexport/importdialog.h"
#include "ui/importexport/importexportcontroller.h"
#include "ui/networklab/networklabdialog.h"
#include "ui/presentation/errortext.h"
#include "ui/widgets/inlinemessage.h"

#include <QAccessible>
#include <QLabel>
#include <QPointer>
#include <QPushButton>
#include <QRegularExpression>
#include <QSignalSpy>

namespace daybook::tst_dialogcontroller {

using Ask = std::function<void(MainWindow &)>;

/// As the window opens and closes them.
class TestWindowDialogs : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::prepare(); }

    void init() { m_fixture = std::make_unique<WindowFixture>(std::make_unique<ListedEntries>()); }
    void cleanup() { m_fixture.reset(); }

    void signInStaysOpenUntilItWorked()
    {
        window().setFacts({});
        QSignalSpy asked(&window(), &MainWindow::signInRequested);
        m_fixture->action("signInAction").trigger();
        const QPointer<SignInDialog> dialog = signInDialog();
        QVERIFY(dialog);
        childNamed<QLineEdit>(*dialog, "serverEdit")->setText(QStringLiteral("http://localhost"));
        childNamed<QLineEdit>(*dialog, "usernameEdit")->setText(QStringLiteral("ann"));
        childNamed<QLineEdit>(*dialog, "passwordEdit")->setText(QStringLiteral("secret"));
        childNamed<QPushButton>(*dialog, "signInButton")->click();
        QCOMPARE(asked.size(), 1);
        const Error error{ErrorKind::Credentials, {}, QStringLiteral("INVALID_CREDENTIALS")};
        window().signInFailed(error);
        QVERIFY(dialog->isVisible());
        QCOMPARE(dialog->findChild<MessageLine *>()->text(), errorText(error));
        QVERIFY(errorText(error) != errorText({ErrorKind::Credentials, {}}));
        window().signedIn();
        WAIT_VERIFY(!dialog);
    }

    /// Nobody is to think that signing in lost them.
    void entriesWithoutAnAccountAreNotMissedUnprepared()
    {
        const auto isTold = [this] {
            m_fixture->action("signInAction").trigger();
            const bool told = !visibleChildren<QLabel>(*signInDialog(), "localEntriesHintLabel").isEmpty();
            signInDialog()->reject();
            return told;
        };
        window().setFacts({});
        QVERIFY(!isTold());
        WAIT_VERIFY(!signInDialog());
        m_fixture->change(static_cast<ListedEntries &>(*m_fixture->source), SyntheticEntries::entry(1));
        QVERIFY(isTold());
    }

    void closingTheSignInGivesItUp()
    {
        window().setFacts({});
        QSignalSpy cancelled(&window(), &MainWindow::signInCancelled);
        m_fixture->action("signInAction").trigger();
        signInDialog()->reject();
        QCOMPARE(cancelled.size(), 1);
        WAIT_VERIFY(!signInDialog());
        m_fixture->action("signInAction").trigger();
        window().signedIn();
        QCOMPARE(cancelled.size(), 1);
    }

    void signingOutWithUnsyncedWorkAsks()
    {
        QSignalSpy signedOut(&window(), &MainWindow::signOutRequested);
        QSignalSpy tried(&window(), &MainWindow::syncNowRequested);
        WindowFacts facts = WindowFixture::signedIn();
        facts.queue.pending = 2;
        window().setFacts(facts);
        m_fixture->action("signOutAction").trigger();
        QVERIFY(window().isSigningOut());
        QCOMPARE(tried.size(), 1); // what can be sent is, meanwhile
        signOutDialog()->reject();
        WAIT_VERIFY(!window().isSigningOut());
        QCOMPARE(signedOut.size(), 0);

        m_fixture->action("signOutAction").trigger();
        window().setFacts(WindowFixture::signedIn()); // all was sent
        QCOMPARE(signedOut.size(), 1);
        window().setEntryModel(nullptr);
        m_fixture->action("signOutAction").trigger(); // nothing to ask
        QCOMPARE(signedOut.size(), 2);
        QVERIFY(!window().isSigningOut());
    }

    /// It would end with the account's time in the window.
    void whoeverLeavesAnAccountIsToldWhatStaysHalfDone()
    {
        QSignalSpy signedOut(&window(), &MainWindow::signOutRequested);
        WindowFacts facts = WindowFixture::signedIn();
        facts.isChangingMany = true;
        window().setFacts(facts);
        m_fixture->action("switchAccountAction").trigger();
        QVERIFY(m_fixture->question() && !signInDialog());
        const QString bulkChangeWarning = confirmationDetails();
        QVERIFY(!bulkChangeWarning.isEmpty());
        m_fixture->answer(QDialogButtonBox::AcceptRole);
        QVERIFY(signInDialog());
        signInDialog()->reject();
        WAIT_VERIFY(!signInDialog());

        WindowFacts ended = WindowFixture::signedIn();
        ended.connection = WindowFacts::Connection::SignInAgain;
        window().setFacts(ended);
        QTest::keyClicks(&m_fixture->value(), QStringLiteral("12")); // it may be somebody else who signs in
        m_fixture->action("signInAction").trigger();
        QVERIFY(m_fixture->question());
        QVERIFY(confirmationDetails() != bulkChangeWarning);
        m_fixture->answer(QDialogButtonBox::RejectRole);
        QVERIFY(!signInDialog());

        window().setFacts(facts);
        m_fixture->action("signOutAction").trigger();
        QVERIFY(confirmationDetails().contains(bulkChangeWarning));
        m_fixture->answer(QDialogButtonBox::RejectRole);
        QCOMPARE(signedOut.size(), 0);
        m_fixture->action("signOutAction").trigger();
        m_fixture->answer(QDialogButtonBox::AcceptRole);
        QCOMPARE(signedOut.size(), 1);
    }

    /// The application answers a confirmed sign-out at once, while the dialog that confirmed it is still in
    /// its signal.
    void signingOutTakesTheAccountAwayAtOnce()
    {
        connect(&window(), &MainWindow::signOutRequested, &window(),
                [this] { window().setEntryModel(nullptr); });
        WindowFacts facts = WindowFixture::signedIn();
        facts.queue.pending = 1;
        window().setFacts(facts);
        m_fixture->action("signOutAction").trigger();
        const QPointer<SignOutDialog> asked = signOutDialog();
        childNamed<QPushButton>(*asked, "signOutButton")->click();
        QVERIFY(!window().isSigningOut());
        WAIT_VERIFY(!asked);
    }

    /// Else a screen reader has the program look at what is gone.
    void screenReadersForgetWhatIsDismissed()
    {
        QList<QAccessible::Id> ids;
        const auto note = [&ids](QWidget *dialog) {
            ids += QAccessible::uniqueId(QAccessible::queryAccessibleInterface(dialog));
        };
        window().findChild<WindowDialogs *>()->openEditor(SyntheticEntries::entry(1), {}, m_fixture->clock);
        note(window().findChild<EntryEditor *>());
        window().files().importFrom(QStringLiteral("bank.csv"));
        note(window().findChild<ImportDialog *>());
        window().setEntryModel(nullptr);
        for (const QAccessible::Id id : ids)
            WAIT_VERIFY(!QAccessible::accessibleInterface(id));
    }

    void earlierEntriesAreAskedAbout()
    {
        QSignalSpy moved(&window(), &MainWindow::adoptLocalEntriesRequested);
        QSignalSpy apart(&window(), &MainWindow::keepLocalEntriesApartRequested);
        WindowFacts facts = WindowFixture::signedIn();
        QVERIFY(!m_fixture->action("adoptEntriesAction").isVisible());
        facts.localEntries = 12;
        window().setFacts(facts);
        for (const int role : {QDialogButtonBox::RejectRole, QDialogButtonBox::DestructiveRole,
                               QDialogButtonBox::AcceptRole}) {
            m_fixture->action("adoptEntriesAction").trigger();
            QVERIFY(m_fixture->question()->text().contains(QStringLiteral("12")));
            m_fixture->answer(role);
        }
        QCOMPARE(moved.size(), 1);
        QCOMPARE(apart.size(), 1);
        m_fixture->action("adoptEntriesAction").trigger();
        QTest::keyClick(m_fixture->question(), Qt::Key_Return); // it was asked for
        QCOMPARE(moved.size(), 2);
    }

    void whoTypesOnDecidesNothing_data()
    {
        QTest::addColumn<Ask>("ask");
        const auto row = [](const char *name, const Ask &ask) { QTest::newRow(name) << ask; };
        row("earlier entries", [](MainWindow &window) { window.askAboutLocalEntries(12); });
        row("certificate", [](MainWindow &window) { window.askAboutCertificate({}); });
        row("damaged data file", [](MainWindow &window) {
            auto *problem = new StoreProblem({ErrorKind::StoreCorrupt, {}}, QStringLiteral("/data"), &window);
            problem->setAttribute(Qt::WA_DeleteOnClose);
            connect(problem, &StoreProblem::finished, problem,
                    [problem] { QCOMPARE(problem->remedy(), StoreProblem::Remedy::None); });
            problem->open();
        });
    }

    /// What comes up unasked.
    void whoTypesOnDecidesNothing()
    {
        QFETCH(const Ask, ask);
        QSignalSpy moved(&window(), &MainWindow::adoptLocalEntriesRequested);
        QSignalSpy apart(&window(), &MainWindow::keepLocalEntriesApartRequested);
        QSignalSpy trusted(&window(), &MainWindow::trustRequested);
        ask(window());
        const QPointer<QMessageBox> question = m_fixture->question();
        QTest::keyClicks(question, QStringLiteral("72.4,abcdefghijklmnopqrstuvwxyz"));
        for (const QAbstractButton *button : question->buttons())
            QVERIFY(!button->isDown());
        QTest::keyClick(question, Qt::Key_Return);
        WAIT_VERIFY(!question);
        QCOMPARE(moved.size() + apart.size() + trusted.size(), 0);
    }

    void theLabGoesWithTheServer()
    {
        window().networkLab().show();
        window().setFacts(WindowFixture::signedIn());
        QVERIFY(window().networkLab().isVisible());
        window().setFacts({}); // nobody is signed in: there is no network to break
        QVERIFY(!window().networkLab().isVisible());
    }

    void quittingAsksAboutWhatIsTyped()
    {
        const QSignalSpy closed(&window(), &MainWindow::closed);
        auto *note = window().findChild<QLineEdit *>(QStringLiteral("quickEntryNote"));
        QTest::keyClicks(note, QStringLiteral("a long one"));
        QVERIFY(!window().close());
        QVERIFY(!confirmationDetails().isEmpty());
        m_fixture->question()->reject();
        QVERIFY(closed.isEmpty());
        note->clear();
        QVERIFY(window().close());
        QCOMPARE(closed.size(), 1);
    }

    void whatWaitsForSomebodyStandsWhereTheySignIn()
    {
        connect(&window(), &MainWindow::keptWorkRequested, &window(), [this] {
            KeptWork work{WindowFixture::signedIn().account, 2};
            work.account.username = QStringLiteral("ana");
            window().setKeptWork({work});
        });
        window().setFacts({});
        m_fixture->action("signInAction").trigger();
        auto *button = childNamed<QPushButton>(*signInDialog(), "keptWorkButton");
        QVERIFY(button->text().contains(u'2') && button->text().contains(QStringLiteral("ana")));
        button->click();
        QStringList texts;
        for (const QLineEdit *line : signInDialog()->findChildren<QLineEdit *>())
            texts += line->text();
        QVERIFY(texts.contains(QStringLiteral("ana")));
        QVERIFY(texts.contains(QStringLiteral("http://127.0.0.1:8640")));
    }

    void saysWhatItIs()
    {
        m_fixture->action("aboutAction").trigger();
        QVERIFY(m_fixture->question()->text().contains(
            QRegularExpression(QStringLiteral("\\d+\\.\\d+")))); // the version
        m_fixture->answer(QDialogButtonBox::AcceptRole);
    }

private:
    MainWindow &window() const { return m_fixture->window; }
    SignInDialog *signInDialog() const { return window().findChild<SignInDialog *>(); }
    SignOutDialog *signOutDialog() const { return window().findChild<SignOutDialog *>(); }
    /// Returns the text that follows the first paragraph of the open confirmation.
    QString confirmationDetails() const
    {
        return m_fixture->question()->text().section(QStringLiteral("\n\n"), 1);
    }

    std::unique_ptr<WindowFixture> m_fixture;
};

DAYBOOK_TEST(TestWindowDialogs)

} // namespace daybook::tst_dialogcontroller

#include "tst_dialogcontroller.moc"
