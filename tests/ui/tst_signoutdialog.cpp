#include "ui/signoutdialog.h"

#include "tests/support/testing.h"
#include "ui/messageline.h"

#include <QAbstractButton>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QSignalSpy>

namespace daybook::tst_signoutdialog {

class TestSignOutDialog : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }

    void init()
    {
        WindowFacts facts;
        facts.account.serverOrigin = QStringLiteral("https://sync.example");
        facts.account.username = QStringLiteral("ana");
        facts.connection = WindowFacts::Connection::Online;
        facts.queue.pending = 3;
        facts.queue.retryWaiting = 1;
        facts.queue.permanentFailed = 1;
        facts.queue.conflict = 1;
        facts.unanswered = 1;
        m_facts = facts;
        m_dialog = std::make_unique<SignOutDialog>(facts);
        m_kept = std::make_unique<QSignalSpy>(m_dialog.get(), &SignOutDialog::keepRequested);
        m_syncs = std::make_unique<QSignalSpy>(m_dialog.get(), &SignOutDialog::syncRequested);
        m_removed = std::make_unique<QSignalSpy>(m_dialog.get(), &SignOutDialog::removeRequested);
        m_dialog->show();
    }
    void cleanup() { m_dialog.reset(); }

    void tellsExactNumbers()
    {
        QVERIFY(says("6 changes are not confirmed"));
        QVERIFY(says("waiting to be sent: 3"));
        QVERIFY(says("without an answer so far: 1"));
        QVERIFY(says("in need of your attention: 1"));
        QVERIFY(says("in conflict with a change from elsewhere: 1"));
        QVERIFY(says("Signing in again needs a connection"));
    }

    /// What was on its way when it opened may turn out to be without an answer.
    void makesRoomForWhatItTellsLater()
    {
        m_facts.unanswered = 0;
        SignOutDialog dialog(m_facts);
        dialog.show();
        QCoreApplication::processEvents();
        m_facts.unanswered = 1;
        dialog.setFacts(m_facts);
        QCoreApplication::processEvents();
        for (const QLabel *label : dialog.findChildren<QLabel *>())
            if (label->isVisible() && label->wordWrap())
                QVERIFY2(label->heightForWidth(label->width()) <= label->height(), qPrintable(label->text()));
    }

    void tellsWhatBecomesOfIt_data()
    {
        QTest::addColumn<int>("waiting");
        QTest::addColumn<int>("unanswered");
        QTest::addColumn<int>("refused");
        QTest::addColumn<int>("inConflict");
        QTest::addColumn<QString>("kept");
        QTest::addColumn<QString>("discarded");
        const QString sent = QStringLiteral("Sent after ana has signed in here again.");
        const QString partlySent = QStringLiteral("what waits is sent; the rest needs a decision first.");
        const QString held = QStringLiteral("Not sent before ana has signed in here again and decided");
        const QString stays = QStringLiteral("what the server has stays.");
        const QString mayBeThere = QStringLiteral("may have reached the server");
        QTest::newRow("waiting") << 2 << 0 << 0 << 0 << sent << stays;
        QTest::newRow("without an answer") << 2 << 1 << 0 << 0 << sent << mayBeThere;
        QTest::newRow("refused") << 0 << 0 << 1 << 0 << held << stays;
        QTest::newRow("in conflict") << 0 << 0 << 0 << 1 << held << stays;
        QTest::newRow("waiting and in conflict") << 1 << 0 << 0 << 1 << partlySent << stays;
        QTest::newRow("all") << 2 << 1 << 1 << 1 << partlySent << mayBeThere;
    }

    void tellsWhatBecomesOfIt()
    {
        QFETCH(const int, waiting);
        QFETCH(const int, unanswered);
        QFETCH(const int, refused);
        QFETCH(const int, inConflict);
        QFETCH(const QString, kept);
        QFETCH(const QString, discarded);
        m_facts.queue = {};
        m_facts.queue.pending = waiting;
        m_facts.queue.permanentFailed = refused;
        m_facts.queue.conflict = inConflict;
        m_facts.unanswered = unanswered;
        m_dialog->setFacts(m_facts);
        QVERIFY(button("Keep here for ana")->accessibleDescription().contains(kept));
        QVERIFY(button("Discard")->accessibleDescription().contains(discarded));
        QVERIFY(says(qPrintable(kept)) && says(qPrintable(discarded)));
        QCOMPARE(says("Syncing"), waiting > 0);
        QCOMPARE(says("as soon as the server has everything"), refused + inConflict == 0);
    }

    void keepsUnlessToldOtherwise()
    {
        submit();
        QCOMPARE(m_kept->size(), 1);
        QCOMPARE(m_removed->size() + m_syncs->size(), 0);
    }

    void whatGetsSyncedMeanwhileIsNotAskedAbout()
    {
        m_facts.queue = {};
        m_dialog->setFacts(m_facts);
        m_dialog->setFacts(m_facts);
        QCOMPARE(m_kept->size(), 1);
    }

    void syncsFirstWithProgress()
    {
        choose("Sync first");
        submit();
        QCOMPARE(m_syncs->size(), 1);
        QVERIFY(progress()->isVisible());
        m_facts.queue.pending = 1;
        m_dialog->setFacts(m_facts);
        QCOMPARE(progress()->value(), 2);
        QCOMPARE(progress()->maximum(), 4);
        m_dialog->reject(); // gives up waiting, not signing out
        QVERIFY(m_dialog->isVisible());
        QVERIFY(button("Sign out")->isEnabled());
        submit();
        m_facts.queue.pending = m_facts.queue.retryWaiting = 0;
        m_dialog->setFacts(m_facts);
        QVERIFY(m_dialog->findChild<MessageLine *>()->text().contains(QStringLiteral("decide")));
        QVERIFY(!button("Sync first")->isEnabled());
        QVERIFY(button("Keep here for ana")->isEnabled());
        m_facts.queue = {};
        m_dialog->setFacts(m_facts);
        QCOMPARE(m_kept->size(), 1);
    }

    /// The server says nothing for ever.
    void nothingWaitsForTheNetwork()
    {
        m_facts.connection = WindowFacts::Connection::ServerNotResponding;
        m_dialog->setFacts(m_facts);
        QVERIFY(says("Not syncing: "));
        QVERIFY(!progress()->isVisible());
        QVERIFY(button("Sign out")->isEnabled());
        m_facts.connection = WindowFacts::Connection::WorkingOffline;
        m_dialog->setFacts(m_facts);
        QVERIFY(!button("Sync first")->isEnabled());
        submit();
        QCOMPARE(m_kept->size(), 1);
    }

    void discardsOnlyWhatWasConfirmed()
    {
        auto *word = m_dialog->findChild<QLineEdit *>();
        QVERIFY(!word->isVisible());
        choose("Discard");
        QVERIFY(word->isVisible());
        QVERIFY(!button("Sign out")->isEnabled());
        QTest::keyClicks(word, QStringLiteral("an"));
        QVERIFY(!button("Sign out")->isEnabled());
        QTest::keyClicks(word, QStringLiteral("a"));
        submit();
        QCOMPARE(m_removed->size(), 1);
        QCOMPARE(m_removed->first().first().toString(), QString());
    }

    void exportsToTheFileThatIsChosen()
    {
        choose("Export, then remove");
        submit();
        auto *choice = m_dialog->findChild<QFileDialog *>();
        QVERIFY(choice);
        QCOMPARE(m_removed->size(), 0);
        Q_EMIT choice->fileSelected(QStringLiteral("/somewhere/left.csv"));
        QCOMPARE(m_removed->first().first().toString(), QStringLiteral("/somewhere/left.csv"));
        m_facts.queue = {}; // what is removed is not unsynced any more, but the file may not be written yet
        m_dialog->setFacts(m_facts);
        QCOMPARE(m_kept->size(), 0);
        m_dialog->showError(QStringLiteral("The disk is full."));
        QVERIFY(says("The disk is full."));
        QVERIFY(button("Sign out")->isEnabled());
    }

    void fitsASmallScreen()
    {
        choose("Discard");
        QVERIFY2(m_dialog->height() <= 440, qPrintable(QString::number(m_dialog->height())));
        QVERIFY2(m_dialog->width() <= 620, qPrintable(QString::number(m_dialog->width())));
    }

private:
    bool says(const char *words) const
    {
        const auto labels = m_dialog->findChildren<QLabel *>();
        return std::any_of(labels.begin(), labels.end(), [words](const QLabel *label) {
            return label->isVisible() && label->text().contains(QString::fromLatin1(words));
        });
    }
    QAbstractButton *button(const char *text) const
    {
        for (QAbstractButton *candidate : m_dialog->findChildren<QAbstractButton *>()) {
            if (candidate->text().remove(QLatin1Char('&')) == QString::fromLatin1(text))
                return candidate;
        }
        qFatal("no button %s", text);
    }
    QProgressBar *progress() const { return m_dialog->findChild<QProgressBar *>(); }
    void choose(const char *text) const { button(text)->click(); }
    void submit() const { button("Sign out")->click(); }

    WindowFacts m_facts;
    std::unique_ptr<SignOutDialog> m_dialog;
    std::unique_ptr<QSignalSpy> m_kept;
    std::unique_ptr<QSignalSpy> m_syncs;
    std::unique_ptr<QSignalSpy> m_removed;
};

DAYBOOK_TEST(TestSignOutDialog)

} // namespace daybook::tst_signoutdialog

#include "tst_signoutdialog.moc"
