#include "sync/internal/widgets/inlinemessage.h"
#include "tests/support/fakeclock.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/ui/widgetlookup.h"
#include "ui/editor/entryform.h"
#include "ui/editor/entrylookup.h"
#include "ui/editor/valueedit.h"
#include "ui/widgets/choicebuttons.h"

#include <QApplication>
#include <QCheckBox>
#include <QPlainTextEdit>

namespace daybook::tst_templateforms {

using namespace Qt::StringLiterals;

struct LabelLookup final : EntryLookup
{
    QStringList labels(const RecordId &) const override { return usedLabels; }
    AdjacentEntries adjacentEntries(const Tracker &, const EntryTime &, const RecordId &) const override
    {
        return {};
    }

    QStringList usedLabels{u"Groceries"_s, u"Business"_s, u"Bus"_s};
};

/// Types into the entry form of each template.
class TestTemplateForms : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        qputenv("TZ", "UTC");
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
    }

    void cleanup()
    {
        m_saved.clear();
        m_form.reset();
        m_lookup.usedLabels = LabelLookup().usedLabels;
    }

    void labelAppearsIfTrackerOrDraftHasOne()
    {
        const auto hasLabel = [](const EntryForm &form) {
            return !visibleChildren<QWidget>(form, "quickEntryLabel").isEmpty();
        };
        Tracker weight = testtrackers::predefined(u"weight"_s, QLocale::c());
        EntryForm form(m_clock);
        form.setLookup(&m_lookup);
        form.setTracker(weight);
        QVERIFY(hasLabel(form));
        m_lookup.usedLabels.clear();
        weight.id = testtrackers::idOf("Other");
        form.setTracker(weight);
        QVERIFY(!hasLabel(form));
        form.setDefaultLabel(u"Gym"_s);
        QVERIFY(hasLabel(form));
    }

    void savesTypedEntries_data()
    {
        QTest::addColumn<QString>("templateId");
        QTest::addColumn<QByteArray>("keys");  // see type()
        QTest::addColumn<QString>("expected"); // see describe()
        const auto row = [](const char *name, const char *id, const char *keys, const char *expected) {
            QTest::addRow("%s, %s", id, name)
                << QString::fromUtf8(id) << QByteArray(keys) << QString::fromUtf8(expected);
        };
        row("quotient", "money", "84/2\r", "amount=42");
        row("product", "money", "3 * 4.50\r", "amount=13.5");
        row("refund", "money", "-12\r", "amount=-12");
        row("income, then spending", "money", "<> 900\r5\r", "income=900; amount=5");
        row("switch after typing", "money", "900<> \r", "income=900");
        row("leading slash", "money", "/900\r", "income=900");
        row("completed label", "money", "5\tgro\r", "amount=5 #Groceries");
        row("prefix of a label", "money", "5\tgro\b\r", "amount=5 #gro");
        row("new label", "money", "5\tgrow\r", "amount=5 #grow");
        row("short label", "money", "5\tbus\r", "amount=5 #Bus");
        row("ambiguous", "sleep", "7.30\r\r", "");
        row("minutes", "sleep", "7.30\r\t\r", "duration=27000");
        row("decimal", "sleep", "7.30\r\t\t\r", "duration=26280");
        row("first button", "glucose", "95\t \r", "glucose=95 #Fasting");
        row("second button", "glucose", "140\t> \r", "glucose=140 #After Meal");
        row("cleared button", "glucose", "95\t  \r", "glucose=95");
        row("other label", "glucose", "95\t \tNight\r", "glucose=95 #Night");
        row("digit", "mood", "4\r", "mood=4");
        row("repeated digit", "mood", "244\r", "mood=4");
        row("arrow keys", "mood", ">> \r", "mood=3");
        row("cleared rating", "mood", "4 \t\tcalm\r", "calm");
        row("full tank", "car", "12000 40 84/2\r", "cost=42 fuel=40 odometer=12000");
        row("not full", "car", "12000 20 30\t \r", "cost=30 fuel=20 odometer=12000 partial=1");
        row("Enter alone", "habit", "\r", "done=1");
        row("checked", "habit", " \t\tearly\r", "done=1 early");
        row("note only", "habit", "\t\till\r\t\t\r", "ill");
        row("Enter alone", "medication", "\r", "doses=1");
        row("unanswered", "medication", "\t\tdizzy\r\r", "");
        row("with dose", "medication", "\t\tdizzy\r\t\r", "doses=1 dizzy");
        row("note only", "medication", "\t\tdizzy\r\t\t\r\r", "dizzy; doses=1");
        row("typed dose", "medication", "2\t\tdizzy\r", "doses=2 dizzy");
        row("paragraphs", "journal", "one\r\rtwo^", "one\n\ntwo");
        row("mood", "journal", "rain\t2\r", "mood=2 rain");
        row("empty", "journal", " ^", "");
    }

    void savesTypedEntries()
    {
        QFETCH(QString, templateId);
        QFETCH(QByteArray, keys);
        open(templateId);
        type(keys);
        QStringList entries;
        for (const EntryFields &entry : std::as_const(m_saved))
            entries += describe(entry);
        QTEST(entries.join(u"; "_s), "expected");
        QCOMPARE(m_form->findChild<InlineMessage *>()->isVisible(), m_saved.isEmpty());
    }

    void showsHowTextIsRead()
    {
        open(u"sleep"_s);
        type("7.5");
        QCOMPARE(visibleText(*m_form, "quickEntryValueDescription"), u"7 h 30 min"_s);
        open(u"money"_s);
        type("84/2");
        QCOMPARE(visibleText(*m_form, "quickEntryValueDescription"), u"= $42.00"_s);
        QCOMPARE(visibleChildren<ValueEdit>(*m_form).size(), 1);
    }

    void spendingGetsSignOfBankStatement()
    {
        Tracker bank = open(u"money"_s);
        bank.fields[0].spendingSign = -1;
        m_form->setTracker(bank);
        type("12\r-5");
        QCOMPARE(visibleText(*m_form, "quickEntryValueDescription"),
                 QCoreApplication::translate("ValueText", "Refund of %1").arg(u"$5.00"));
        type("\r");
        QCOMPARE(describe(m_saved.value(0)) + u' ' + describe(m_saved.value(1)), u"amount=-12 amount=5"_s);
    }

    void incomeSurvivesPageChange()
    {
        const Tracker money = open(u"money"_s);
        type("<> 900");
        m_form->setTracker(testtrackers::simple("Other"));
        m_form->setTracker(money);
        QCOMPARE(childNamed<ChoiceButtons>(*m_form, "quickEntryAmountSwitch")->currentIndex(), 1);
        QCOMPARE(visibleChildren<ValueEdit>(*m_form).constFirst()->text(), u"900"_s);
    }

    void carHasOnlyItsOwnCheckBoxes()
    {
        open(u"car"_s);
        QStringList names;
        for (const QCheckBox *box : visibleChildren<QCheckBox>(*m_form)) {
            names += box->text();
            QVERIFY(!box->parentWidget()->toolTip().isEmpty());
        }
        QCOMPARE(names, (QStringList{u"Not full"_s, u"Missed one"_s}));
    }

    void newEntriesTakeDefaultLabel()
    {
        open(u"glucose"_s);
        m_form->setDefaultLabel(u"fasting"_s);
        QVERIFY(!m_form->hasUnsavedChanges());
        QCOMPARE(childNamed<ChoiceButtons>(*m_form, "quickEntryLabelButtons")->currentIndex(), 0);
        type("95\r99\r");
        QCOMPARE(m_saved.value(0).label + m_saved.value(1).label, u"fastingfasting"_s);

        auto *label = childNamed<QLineEdit>(*m_form, "quickEntryLabel");
        m_form->setDefaultLabel({});
        QCOMPARE(label->text(), QString());
        label->setText(u"typed"_s);
        m_form->setDefaultLabel(u"fasting"_s);
        QCOMPARE(label->text(), u"typed"_s);
    }

    void labelButtonStoresLabelOfOtherLanguageIfInUse()
    {
        m_lookup.usedLabels = QStringList{u"식후"_s, u"공복"_s};
        open(u"glucose"_s);
        type("95\t ");
        QCOMPARE(childNamed<ChoiceButtons>(*m_form, "quickEntryLabelButtons")->currentIndex(), 0);
        type("\r");
        QCOMPARE(m_saved.value(0).label, u"공복"_s);
    }

    void typedDateHasNoTime()
    {
        open(u"weight"_s);
        type("170\t\t\t3/5/2025\r");
        QCOMPARE(m_saved.value(0).recordedAt.toString(), u"2025-03-05"_s);
    }

    void journalTextSurvivesPageChange()
    {
        const Tracker journal = open(u"journal"_s);
        type("rain");
        m_form->setTracker(testtrackers::simple("Other"));
        QVERIFY(!m_form->hasJournalText() && !m_form->hasUnsavedChanges());
        m_form->setTracker(journal);
        QCOMPARE(childNamed<QPlainTextEdit>(*m_form, "quickEntryJournal")->toPlainText(), u"rain"_s);
    }

private:
    /// Shows a form for the template \p id that clears itself after each entry, and returns its tracker.
    Tracker open(const QString &id)
    {
        Tracker tracker = *templateTracker(id);
        tracker.id = testtrackers::idOf("template");
        m_form = std::make_unique<EntryForm>(m_clock);
        m_form->setLookup(&m_lookup);
        m_form->setTrackers(testtrackers::listOf({tracker}));
        m_form->setTracker(tracker);
        connect(m_form.get(), &EntryForm::saveRequested, this, [this](const CheckedEntry &entry) {
            m_saved += entry.fields();
            m_form->clear();
        });
        m_form->resize(1000, 300);
        m_form->show();
        if (!QTest::qWaitForWindowActive(m_form.get()))
            qFatal("The form does not become active");
        m_form->setFocus();
        return tracker;
    }

    /// Types \p keys. `<` is Shift+Tab, `>` is Right, and `^` is Ctrl+Enter.
    void type(QByteArrayView keys)
    {
        for (const char key : keys) {
            QWidget *popup = QApplication::activePopupWidget();
            QWidget *target = popup ? popup : m_form->focusWidget();
            switch (key) {
            case '<': QTest::keyClick(target, Qt::Key_Backtab); break;
            case '>': QTest::keyClick(target, Qt::Key_Right); break;
            case '^': QTest::keyClick(target, Qt::Key_Return, Qt::ControlModifier); break;
            default: QTest::keyClick(target, key);
            }
            QCoreApplication::processEvents();
        }
    }

    /// Returns the values, the label and the note of \p entry, such as `amount=5 #Groceries milk`.
    static QString describe(const EntryFields &entry)
    {
        QStringList parts;
        for (auto value = entry.values.cbegin(); value != entry.values.cend(); ++value)
            parts += value.key() + u'=' + value->number.toString();
        if (!entry.label.isEmpty())
            parts += u'#' + entry.label;
        if (!entry.note.isEmpty())
            parts += entry.note;
        return parts.join(u' ');
    }

    FakeClock m_clock;
    LabelLookup m_lookup;
    std::unique_ptr<EntryForm> m_form;
    QList<EntryFields> m_saved;
};

DAYBOOK_TEST(TestTemplateForms)

} // namespace daybook::tst_templateforms

#include "tst_templateforms.moc"
