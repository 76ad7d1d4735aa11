#include "sync/internal/widgets/inlinemessage.h"
#include "tests/support/fakeclock.h"
#include "tests/support/testentries.h"
#include "tests/support/testing.h"
#include "ui/editor/datetimeedit.h"
#include "ui/editor/entryeditdialog.h"
#include "ui/editor/entryinputs.h"
#include "ui/editor/suggestionedit.h"
#include "ui/editor/valueedit.h"

#include <QCompleter>
#include <QDialogButtonBox>
#include <QPlainTextEdit>
#include <QPushButton>

namespace daybook::tst_editorchanges {

using namespace Qt::StringLiterals;

class TestEditorChanges : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_initial = fieldsWith(1, u"first\r\nsecond"_s);
        m_initial.recordedAt = *OffsetDateTime::fromRfc3339("2026-06-15T09:00:30.250+01:00");
        Entry entry;
        entry.fields = m_initial;
        m_saved = {};
        m_editor = std::make_unique<EntryEditDialog>(
            entry, testtrackers::listOf({testtrackers::simple("Weight")}), nullptr, m_clock);
        connect(m_editor.get(), &EntryEditDialog::saveRequested, this,
                [this](const CheckedEntry &edited) { m_saved = edited.fields(); });
        QVERIFY(!m_editor->hasUnsavedChanges());
    }

    void cleanup() { m_editor.reset(); }

    void savesSuggestedTracker()
    {
        auto *chooser = m_editor->findChild<SuggestionEdit *>(u"editorTracker"_s);
        m_editor->show();
        m_editor->activateWindow();
        chooser->setFocus(); // QLineEdit connects to its completer when it receives focus.
        WAIT_VERIFY(chooser->hasFocus());
        Q_EMIT chooser->completer()->activated(u"Weight"_s);
        QCOMPARE(chooser->text(), u"Weight"_s);
        save();
        QCOMPARE(m_saved.trackerId, testtrackers::idOf("Weight"));
        QVERIFY(m_editor->hasUnsavedChanges());
    }

    void unknownNameCreatesNoTracker()
    {
        auto *chooser = m_editor->findChild<SuggestionEdit *>(u"editorTracker"_s);
        chooser->setText(u"120/80 64"_s);
        save();
        QVERIFY(m_saved.trackerId.isNull());
        QVERIFY(!m_editor->findChild<InlineMessage *>()->text().isEmpty());
        QVERIFY(m_editor->focusWidget() == chooser);
        QCOMPARE(chooser->text(), u"120/80 64"_s);
    }

    void detectsChangeWithoutTyping_data()
    {
        QTest::addColumn<QByteArray>("field");
        for (const char *field : {"value", "time", "tracker", "note"})
            QTest::newRow(field) << QByteArray(field);
    }

    void detectsChangeWithoutTyping()
    {
        QFETCH(QByteArray, field);
        if (field == "value")
            m_editor->findChild<ValueEdit *>(u"editorValue"_s)->setText(u"2"_s);
        else if (field == "time")
            m_editor->findChild<DateTimeEdit *>()->setText(u"10:00"_s);
        else if (field == "tracker")
            m_editor->findChild<SuggestionEdit *>(u"editorTracker"_s)->setText(u"Weight"_s);
        else
            m_editor->findChild<QPlainTextEdit *>()->setPlainText(u"changed"_s);
        QVERIFY(m_editor->hasUnsavedChanges());
        save();
        QCOMPARE(m_saved.values != m_initial.values, field == "value");
        QCOMPARE(m_saved.recordedAt != m_initial.recordedAt, field == "time");
        QCOMPARE(m_saved.trackerId != m_initial.trackerId, field == "tracker");
        QCOMPARE(m_saved.note != m_initial.note, field == "note");
    }

    void revertedTypingKeepsOriginalText()
    {
        auto *chooser = m_editor->findChild<SuggestionEdit *>(u"editorTracker"_s);
        for (QWidget *field : QWidgetList{chooser, m_editor->findChild<QPlainTextEdit *>()}) {
            QTest::keyClick(field, Qt::Key_X);
            QTest::keyClick(field, Qt::Key_Backspace);
        }
        QVERIFY(!m_editor->hasUnsavedChanges());
        save();
        QVERIFY(m_saved == m_initial);
    }

private:
    void save() { m_editor->findChild<QDialogButtonBox *>()->button(QDialogButtonBox::Save)->click(); }

    FakeClock m_clock;
    EntryFields m_initial;
    EntryFields m_saved;
    std::unique_ptr<EntryEditDialog> m_editor;
};

DAYBOOK_TEST(TestEditorChanges)

} // namespace daybook::tst_editorchanges

#include "tst_editorchanges.moc"
