#include "app/profile/journaldrafts.h"

#include "app/profile/accountregistry.h"
#include "sync/databaseinternals.h"
#include "tests/app/applicationfixture.h"
#include "tests/support/testtrackers.h"
#include "ui/mainwindow/leaveconfirmation.h"

#include <QDir>

namespace daybook::tst_journaldrafts {

using namespace Qt::StringLiterals;

/// Tests that the unfinished text of a journal is kept for its account only.
class TestJournalDrafts : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<ApplicationFixture>();
        m_journal = *templateTracker(u"journal"_s);
        m_journal.id = testtrackers::idOf("journal");
        unwrap(m_fixture->store->saveTracker(m_journal));
        m_fixture->start();
        openJournal();
        textArea().insertPlainText(m_text);
    }

    void cleanup() { m_fixture.reset(); }

    void isStoredWhileTyping()
    {
        WAIT_COMPARE(storedText(), m_text);
        QCOMPARE(m_fixture->window().leaveConfirmation().unsavedInputCount(), 0);
        QCOMPARE(liveEntryCount(*m_fixture->store), 0);
    }

    void survivesRestartUntilSaved()
    {
        m_fixture->application.reset();
        m_fixture->start();
        openJournal();
        QCOMPARE(textArea().toPlainText(), m_text);

        WindowDriver::click(m_fixture->window(), "quickEntrySaveButton");
        QCOMPARE(allEntries(*m_fixture->store).value(0).fields.note, m_text);
        QCOMPARE(storedText() + textArea().toPlainText(), QString());
    }

    void keepsTextOverLimit()
    {
        const QString longest = u"글\u00a0😀 x\n"_s.repeated(8333) + u"ab"_s; // 50,000 code points
        textArea().setPlainText(longest + u'c');
        WindowDriver::click(m_fixture->window(), "quickEntrySaveButton");
        QCOMPARE(liveEntryCount(*m_fixture->store), 0);
        m_fixture->application.reset();
        QVERIFY(storedText() == longest + u'c');

        m_fixture->start();
        openJournal();
        QTest::keyClick(&textArea(), Qt::Key_Backspace);
        WindowDriver::click(m_fixture->window(), "quickEntrySaveButton");
        QVERIFY(allEntries(*m_fixture->store).value(0).fields.note == longest);
    }

    void isHiddenInOtherAccount()
    {
        m_fixture->switchAccount();
        QCOMPARE(textArea().toPlainText(), QString());
        unwrap(m_fixture->application->session()->store().saveTracker(m_journal));
        openJournal();
        QCOMPARE(textArea().toPlainText(), QString());

        m_fixture->signIn(u"a-1"_s);
        m_fixture->reload();
        openJournal();
        QCOMPARE(textArea().toPlainText(), m_text);
    }

    void isErasedWithAccount()
    {
        m_fixture->driver().signOut();
        QCOMPARE(textArea().toPlainText(), QString());
        QCOMPARE(storedText(), m_text);
        QVERIFY(m_fixture->application->database().internals().accounts().scheduleRemoval(
            m_fixture->account.id, true));
        m_fixture->application.reset();
        unwrap(finishRemovals(paths()));
        QVERIFY(!QDir(paths().draftsPath(m_fixture->account.id)).exists());
    }

    void followsEntriesToAnotherAccount()
    {
        m_fixture->application.reset();
        const JournalDrafts target(paths(), m_fixture->signIn(u"a-2"_s).id);
        unwrap(JournalDrafts(paths(), m_fixture->account.id).moveTo(target));
        QCOMPARE(target.text(m_journal.id), m_text);
        QCOMPARE(storedText(), QString());
    }

private:
    ProfilePaths paths() const { return ProfilePaths(m_fixture->folder.path()); }
    QString storedText() const { return JournalDrafts(paths(), m_fixture->account.id).text(m_journal.id); }
    QPlainTextEdit &textArea() const
    {
        return *childNamed<QPlainTextEdit>(m_fixture->window(), "quickEntryJournal");
    }

    void openJournal()
    {
        WAIT_VERIFY(traitsOf(m_fixture->window().state().trackers().forId(m_journal.id)).isMainlyNote);
        m_fixture->window().pages().activatePage(Destination::forTracker(m_journal.id));
    }

    const QString m_text = u"Dear diary,\n\nit rained. ☔"_s;
    Tracker m_journal;
    std::unique_ptr<ApplicationFixture> m_fixture;
};

DAYBOOK_TEST(TestJournalDrafts)

} // namespace daybook::tst_journaldrafts

#include "tst_journaldrafts.moc"
