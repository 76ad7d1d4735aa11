#include "ui/account/signoutdialog.h"

#include "sync/internal/widgets/inlinemessage.h"
#include "tests/support/testing.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/widgetlookup.h"
#include "ui/presentation/syncblocker.h"

#include <QAbstractButton>
#include <QFileDialog>
#include <QLabel>
#include <QProgressBar>
#include <QRadioButton>
#include <QSignalSpy>

namespace daybook::tst_signoutdialog {

class TestSignOutDialog : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }

    void init()
    {
        ViewState state;
        state.account.serverOrigin = QStringLiteral("https://sync.example");
        state.account.username = QStringLiteral("ana");
        state.service.connection = ServiceStatus::Connection::Online;
        state.queue.pending = 3;
        state.queue.retryWaiting = 1;
        state.queue.permanentFailed = 1;
        state.queue.conflict = 1;
        state.unacknowledgedCount = 1;
        m_state = state;
        m_dialog = std::make_unique<SignOutDialog>(state);
        m_signOuts = std::make_unique<QSignalSpy>(m_dialog.get(), &SignOutDialog::signOutRequested);
        m_discards = std::make_unique<QSignalSpy>(m_dialog.get(), &SignOutDialog::discardRequested);
        m_dialog->show();
    }
    void cleanup() { m_dialog.reset(); }

    void showsCountsByState()
    {
        // Total, unsent, unacknowledged, rejected, in conflict.
        QCOMPARE(numbersIn(visibleText(*m_dialog, "countsLabel")), QStringLiteral("6 3 1 1 1"));
        m_state.queue.permanentFailed = 2;
        m_state.queue.conflict = 4;
        m_dialog->setViewState(m_state);
        QCOMPARE(numbersIn(visibleText(*m_dialog, "countsLabel")), QStringLiteral("10 3 1 2 4"));
        QVERIFY(!visibleText(*m_dialog, "privacyLabel").isEmpty());
    }

    /// A request that is in flight when the dialog opens can become unacknowledged, which lengthens the
    /// hints.
    void growsForLongerHints()
    {
        m_state.unacknowledgedCount = 0;
        SignOutDialog dialog(m_state);
        dialog.show();
        QCoreApplication::processEvents();
        m_state.unacknowledgedCount = 1;
        dialog.setViewState(m_state);
        QCoreApplication::processEvents();
        for (const QLabel *label : dialog.findChildren<QLabel *>())
            if (label->isVisible() && label->wordWrap())
                QVERIFY2(label->heightForWidth(label->width()) <= label->height(), qPrintable(label->text()));
    }

    void hintsDependOnQueueState_data()
    {
        QTest::addColumn<QString>("choice");
        // One letter for each queue in the test function. Equal letters stand for equal hints.
        QTest::addColumn<QString>("variants");
        QTest::newRow("keep: all, none or some can be sent") << "keepRadioButton"
                                                             << "AABBCC";
        QTest::newRow("export: whether any are unacknowledged") << "exportRadioButton"
                                                                << "ABAAAB";
    }

    void hintsDependOnQueueState()
    {
        QFETCH(const QString, choice);
        struct Queue
        {
            int pending;
            int unacknowledged;
            int rejected;
            int conflicts;
        };
        const QList<Queue> queues{{2, 0, 0, 0}, {2, 1, 0, 0}, {0, 0, 1, 0},
                                  {0, 0, 0, 1}, {1, 0, 0, 1}, {2, 1, 1, 1}};
        QStringList hints;
        QString variants;
        for (const Queue &queue : queues) {
            m_state.queue = {};
            m_state.queue.pending = queue.pending;
            m_state.queue.permanentFailed = queue.rejected;
            m_state.queue.conflict = queue.conflicts;
            m_state.unacknowledgedCount = queue.unacknowledged;
            m_dialog->setViewState(m_state);
            const QString hint = button(qPrintable(choice))->accessibleDescription();
            QVERIFY(!hint.isEmpty() && showsText(hint));
            if (!hints.contains(hint))
                hints << hint;
            variants += QLatin1Char(char('A' + hints.indexOf(hint)));
            VERIFY_CONTAINS(button("keepRadioButton")->text(), "ana");
            VERIFY_CONTAINS(button("keepRadioButton")->accessibleDescription(), "ana");
            if (queue.unacknowledged > 0)
                VERIFY_CONTAINS(button("exportRadioButton")->accessibleDescription(), "ana");
            QCOMPARE(visibleText(*m_dialog, "syncStatusLabel").isEmpty(), queue.pending == 0);
            QCOMPARE(progress()->isVisible(), queue.pending > 0);
        }
        QTEST(variants, "variants");
    }

    void keepsChangesByDefault()
    {
        submit();
        QCOMPARE(m_signOuts->size(), 1);
        QCOMPARE(m_discards->size(), 0);
    }

    void offersRemovalWhenQueueEmpties()
    {
        QSignalSpy removals(m_dialog.get(), &SignOutDialog::removeDataRequested);
        choose("exportRadioButton");
        m_state.queue = {};
        m_dialog->setViewState(m_state);
        QVERIFY(!button("exportRadioButton")->isVisible());
        QVERIFY(button("keepRadioButton")->isChecked());
        QVERIFY(!visibleText(*m_dialog, "privacyLabel").isEmpty());
        choose("removeRadioButton");
        submit();
        QCOMPARE(removals.size(), 1);
        QCOMPARE(m_signOuts->size() + m_discards->size(), 0);
    }

    void offersAtMostThreeChoices() { QCOMPARE(m_dialog->findChildren<QRadioButton *>().size(), 3); }

    void showsSyncProgressAndLeavesDecisionToUser()
    {
        QVERIFY(progress()->isVisible());
        m_state.queue.pending = 1;
        m_dialog->setViewState(m_state);
        QCOMPARE(progress()->value(), 2);
        QCOMPARE(progress()->maximum(), 4);
        m_state.queue = {};
        m_dialog->setViewState(m_state);
        QVERIFY(!progress()->isVisible() && button("signOutButton")->isEnabled());
        QCOMPARE(m_signOuts->size(), 0);
    }

    void signsOutWithoutConnection()
    {
        m_state.service.connection = ServiceStatus::Connection::NotResponding;
        m_dialog->setViewState(m_state);
        VERIFY_CONTAINS(visibleText(*m_dialog, "syncStatusLabel"), syncBlockerFor(m_state).reason);
        QVERIFY(!progress()->isVisible());
        QVERIFY(button("signOutButton")->isEnabled());
        m_state.service.connection = ServiceStatus::Connection::WorkingOffline;
        m_dialog->setViewState(m_state);
        submit();
        QCOMPARE(m_signOuts->size(), 1);
    }

    void exportsToChosenFile()
    {
        choose("exportRadioButton");
        submit();
        auto *fileDialog = m_dialog->findChild<QFileDialog *>();
        QVERIFY(fileDialog);
        QCOMPARE(m_discards->size(), 0);
        Q_EMIT fileDialog->fileSelected(QStringLiteral("/somewhere/left.csv"));
        QCOMPARE(m_discards->first().first().toString(), QStringLiteral("/somewhere/left.csv"));
        m_state.queue = {}; // The queue is empty now, but the file may not be written yet.
        m_dialog->setViewState(m_state);
        QCOMPARE(m_signOuts->size(), 0);
        m_dialog->showError(QStringLiteral("The disk is full."));
        QVERIFY(showsText(QStringLiteral("The disk is full.")));
        QVERIFY(button("signOutButton")->isEnabled());
    }

    void fitsSmallScreen()
    {
        QVERIFY2(m_dialog->height() <= 440, qPrintable(QString::number(m_dialog->height())));
        QVERIFY2(m_dialog->width() <= 620, qPrintable(QString::number(m_dialog->width())));
    }

private:
    bool showsText(const QString &text) const
    {
        const auto labels = m_dialog->findChildren<QLabel *>();
        return std::any_of(labels.begin(), labels.end(), [text](const QLabel *label) {
            return label->isVisible() && label->text().contains(text);
        });
    }
    QAbstractButton *button(const char *name) const { return childNamed<QAbstractButton>(*m_dialog, name); }
    QProgressBar *progress() const { return m_dialog->findChild<QProgressBar *>(); }
    void choose(const char *name) const { button(name)->click(); }
    void submit() const { button("signOutButton")->click(); }

    ViewState m_state;
    std::unique_ptr<SignOutDialog> m_dialog;
    std::unique_ptr<QSignalSpy> m_signOuts;
    std::unique_ptr<QSignalSpy> m_discards;
};

DAYBOOK_TEST(TestSignOutDialog)

} // namespace daybook::tst_signoutdialog

#include "tst_signoutdialog.moc"
