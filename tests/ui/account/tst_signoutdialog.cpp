#include "ui/account/signoutdialog.h"

#include "tests/support/testing.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/widgetlookup.h"
#include "ui/presentation/syncbadge.h"
#include "ui/widgets/inlinemessage.h"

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
        // Total, unsent, unanswered, rejected, in conflict.
        QCOMPARE(numbersIn(visibleText(*m_dialog, "countsLabel")), QStringLiteral("6 3 1 1 1"));
        m_facts.queue.permanentFailed = 2;
        m_facts.queue.conflict = 4;
        m_dialog->setFacts(m_facts);
        QCOMPARE(numbersIn(visibleText(*m_dialog, "countsLabel")), QStringLiteral("10 3 1 2 4"));
        QVERIFY(!visibleText(*m_dialog, "connectionHintLabel").isEmpty());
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
        QTest::addColumn<QString>("choice");
        // One letter for each queue in the test function. Equal letters stand for equal hints.
        QTest::addColumn<QString>("variants");
        QTest::newRow("keep: all, none or some can be sent") << "keepRadioButton"
                                                             << "AABBCC";
        QTest::newRow("sync: whether all can be sent") << "syncRadioButton"
                                                       << "AABBBB";
        QTest::newRow("export: whether any are unanswered") << "exportRadioButton"
                                                            << "ABAAAB";
        QTest::newRow("discard: whether any are unanswered") << "discardRadioButton"
                                                             << "ABAAAB";
    }

    void tellsWhatBecomesOfIt()
    {
        QFETCH(const QString, choice);
        struct Queue
        {
            int pending;
            int unanswered;
            int rejected;
            int conflicts;
        };
        const QList<Queue> queues{{2, 0, 0, 0}, {2, 1, 0, 0}, {0, 0, 1, 0},
                                  {0, 0, 0, 1}, {1, 0, 0, 1}, {2, 1, 1, 1}};
        QStringList hints;
        QString variants;
        for (const Queue &queue : queues) {
            init(); // a queue without pending operations ends the dialog's initial sync
            m_facts.queue = {};
            m_facts.queue.pending = queue.pending;
            m_facts.queue.permanentFailed = queue.rejected;
            m_facts.queue.conflict = queue.conflicts;
            m_facts.unanswered = queue.unanswered;
            m_dialog->setFacts(m_facts);
            const QString hint = button(qPrintable(choice))->accessibleDescription();
            QVERIFY(!hint.isEmpty() && says(hint));
            if (!hints.contains(hint))
                hints << hint;
            variants += QLatin1Char(char('A' + hints.indexOf(hint)));
            VERIFY_CONTAINS(button("keepRadioButton")->text(), "ana");
            VERIFY_CONTAINS(button("keepRadioButton")->accessibleDescription(), "ana");
            if (queue.unanswered > 0)
                VERIFY_CONTAINS(button("discardRadioButton")->accessibleDescription(), "ana");
            QCOMPARE(visibleText(*m_dialog, "syncStatusLabel").isEmpty(), queue.pending == 0);
            QCOMPARE(progress()->isVisible(), queue.pending > 0);
        }
        QTEST(variants, "variants");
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
        choose("syncRadioButton");
        submit();
        QCOMPARE(m_syncs->size(), 1);
        QVERIFY(progress()->isVisible());
        m_facts.queue.pending = 1;
        m_dialog->setFacts(m_facts);
        QCOMPARE(progress()->value(), 2);
        QCOMPARE(progress()->maximum(), 4);
        m_dialog->reject(); // gives up waiting, not signing out
        QVERIFY(m_dialog->isVisible());
        QVERIFY(button("signOutButton")->isEnabled());
        submit();
        m_facts.queue.pending = m_facts.queue.retryWaiting = 0;
        m_dialog->setFacts(m_facts);
        QVERIFY(!m_dialog->findChild<MessageLine *>()->text().isEmpty());
        QVERIFY(!button("syncRadioButton")->isEnabled());
        QVERIFY(button("keepRadioButton")->isEnabled());
        m_facts.queue = {};
        m_dialog->setFacts(m_facts);
        QCOMPARE(m_kept->size(), 1);
    }

    /// The server says nothing for ever.
    void nothingWaitsForTheNetwork()
    {
        m_facts.connection = WindowFacts::Connection::ServerNotResponding;
        m_dialog->setFacts(m_facts);
        VERIFY_CONTAINS(visibleText(*m_dialog, "syncStatusLabel"), holdOf(m_facts).reason);
        QVERIFY(!progress()->isVisible());
        QVERIFY(button("signOutButton")->isEnabled());
        m_facts.connection = WindowFacts::Connection::WorkingOffline;
        m_dialog->setFacts(m_facts);
        QVERIFY(!button("syncRadioButton")->isEnabled());
        submit();
        QCOMPARE(m_kept->size(), 1);
    }

    void discardsOnlyWhatWasConfirmed()
    {
        auto *word = m_dialog->findChild<QLineEdit *>();
        QVERIFY(!word->isVisible());
        choose("discardRadioButton");
        QVERIFY(word->isVisible());
        QVERIFY(!button("signOutButton")->isEnabled());
        QTest::keyClicks(word, QStringLiteral("an"));
        QVERIFY(!button("signOutButton")->isEnabled());
        QTest::keyClicks(word, QStringLiteral("a"));
        submit();
        QCOMPARE(m_removed->size(), 1);
        QCOMPARE(m_removed->first().first().toString(), QString());
    }

    void exportsToTheFileThatIsChosen()
    {
        choose("exportRadioButton");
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
        QVERIFY(says(QStringLiteral("The disk is full.")));
        QVERIFY(button("signOutButton")->isEnabled());
    }

    void fitsASmallScreen()
    {
        choose("discardRadioButton");
        QVERIFY2(m_dialog->height() <= 440, qPrintable(QString::number(m_dialog->height())));
        QVERIFY2(m_dialog->width() <= 620, qPrintable(QString::number(m_dialog->width())));
    }

private:
    bool says(const QString &words) const
    {
        const auto labels = m_dialog->findChildren<QLabel *>();
        return std::any_of(labels.begin(), labels.end(), [words](const QLabel *label) {
            return label->isVisible() && label->text().contains(words);
        });
    }
    QAbstractButton *button(const char *name) const { return childNamed<QAbstractButton>(*m_dialog, name); }
    QProgressBar *progress() const { return m_dialog->findChild<QProgressBar *>(); }
    void choose(const char *name) const { button(name)->click(); }
    void submit() const { button("signOutButton")->click(); }

    WindowFacts m_facts;
    std::unique_ptr<SignOutDialog> m_dialog;
    std::unique_ptr<QSignalSpy> m_kept;
    std::unique_ptr<QSignalSpy> m_syncs;
    std::unique_ptr<QSignalSpy> m_removed;
};

DAYBOOK_TEST(TestSignOutDialog)

} // namespace daybook::tst_signoutdialog

#include "tst_signoutdialog.moc"
