#include "tests/support/fakeclock.h"
#include "tests/support/testing.h"
#include "ui/editor/datetimeedit.h"
#include "ui/editor/entryeditdialog.h"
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
        m_initial = {*Decimal::fromThousandths(1000),
                     *OffsetDateTime::fromRfc3339("2026-06-15T09:00:30.250+01:00"), u" Glucose "_s,
                     u"first\r\nsecond"_s};
        Entry entry;
        entry.fields = m_initial;
        m_saved = {};
        m_editor = std::make_unique<EntryEditDialog>(entry, TrackerList(), nullptr, m_clock);
        connect(m_editor.get(), &EntryEditDialog::saveRequested, this,
                [this](const RecordEdit &edit) { m_saved = EntryFields::from(edit.fields); });
        QVERIFY(!m_editor->hasUnsavedChanges());
    }

    void cleanup() { m_editor.reset(); }

    void savesSuggestedCategory()
    {
        auto *trackerKey = m_editor->findChild<SuggestionEdit *>(u"editorCategory"_s);
        m_editor->show();
        m_editor->activateWindow();
        trackerKey->setFocus(); // QLineEdit connects to its completer when it receives focus.
        WAIT_VERIFY(trackerKey->hasFocus());
        Q_EMIT trackerKey->completer()->activated(u"Weight"_s);
        QCOMPARE(trackerKey->text(), u"Weight"_s);
        save();
        QVERIFY(m_saved.trackerKey.startsWith(u"Weight~"));
        QVERIFY(m_editor->hasUnsavedChanges());
    }

    void detectsChangeWithoutTyping_data()
    {
        QTest::addColumn<QByteArray>("field");
        for (const char *field : {"value", "time", "category", "note"})
            QTest::newRow(field) << QByteArray(field);
    }

    void detectsChangeWithoutTyping()
    {
        QFETCH(QByteArray, field);
        if (field == "value")
            m_editor->findChild<ValueEdit *>()->setText(u"2"_s);
        else if (field == "time")
            m_editor->findChild<DateTimeEdit *>()->setText(u"10:00"_s);
        else if (field == "category")
            m_editor->findChild<SuggestionEdit *>(u"editorCategory"_s)->setText(u"Weight"_s);
        else
            m_editor->findChild<QPlainTextEdit *>()->setPlainText(u"changed"_s);
        QVERIFY(m_editor->hasUnsavedChanges());
        save();
        QCOMPARE(m_saved.value != m_initial.value, field == "value");
        QCOMPARE(m_saved.recordedAt != m_initial.recordedAt, field == "time");
        QCOMPARE(m_saved.trackerKey != m_initial.trackerKey, field == "category");
        QCOMPARE(m_saved.note != m_initial.note, field == "note");
    }

    void revertedTypingKeepsOriginalText()
    {
        auto *trackerKey = m_editor->findChild<SuggestionEdit *>(u"editorCategory"_s);
        for (QWidget *field : QWidgetList{trackerKey, m_editor->findChild<QPlainTextEdit *>()}) {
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
