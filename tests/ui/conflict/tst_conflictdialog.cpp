#include "ui/conflict/conflictdialog.h"

#include "tests/support/testing.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/widgetlookup.h"
#include "tests/ui/windowfixture.h"
#include "ui/conflict/wrappingradiobutton.h"
#include "ui/presentation/entrytext.h"
#include "ui/widgets/inlinemessage.h"

#include <QAccessible>
#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>

namespace daybook::tst_conflictdialog {

/// A conflict goes in, a decision comes out.
class TestConflictDialog : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::prepare(); }
    void cleanup() { m_dialog.reset(); }

    void showsOnlyWhatDiffers()
    {
        open(edited());
        QCOMPARE(choices(), (QStringList{QStringLiteral("72.4"), QStringLiteral("73"),
                                         QStringLiteral("tired"), QStringLiteral("–")}));
        QVERIFY(labels().contains(QStringLiteral("72"))); // before
        QVERIFY(labels().contains(fieldName(EntryField::Value)));
        QVERIFY(!labels().contains(fieldName(EntryField::Category)));
    }

    /// What only one side changed goes without saying, everything else is the person's.
    void beginsWithWhatOneSideAloneChanged()
    {
        open(edited());
        QCOMPARE(chosen(), QStringList{QStringLiteral("tired")});
        QVERIFY(!button("saveButton")->isEnabled());
        QTest::mouseClick(choice("73"), Qt::LeftButton);
        QCOMPARE(chosen(), (QStringList{QStringLiteral("73"), QStringLiteral("tired")}));
        const ConflictDecision decision = save();
        QCOMPARE(decision.id, m_conflict.id);
        QCOMPARE(decision.version, std::optional<qint64>(4));
        QCOMPARE(decision.fields, std::optional(fields(73'000, "tired")));
        QVERIFY(!decision.apart);
    }

    void keepsOneSideOrBoth()
    {
        open(edited());
        QTest::mouseClick(button("keepMineButton"), Qt::LeftButton);
        QVERIFY(button("keepMineButton")->isChecked());
        QCOMPARE(save(), (ConflictDecision{m_conflict.id, 4, m_conflict.mine, {}}));
        QTest::mouseClick(button("keepTheirsButton"), Qt::LeftButton);
        QVERIFY(!button("keepMineButton")->isChecked());
        QCOMPARE(save(), (ConflictDecision{m_conflict.id, 4, m_conflict.theirs, {}}));
        QTest::mouseClick(button("keepBothButton"), Qt::LeftButton);
        QCOMPARE(save(), (ConflictDecision{m_conflict.id, 4, m_conflict.theirs, m_conflict.mine}));
        QTest::mouseClick(choice("72.4"), Qt::LeftButton);
        QVERIFY(!button("keepBothButton")->isChecked());
    }

    void decidesAboutDeletions_data()
    {
        QTest::addColumn<bool>("isGoneHere");
        QTest::newRow("deleted there") << false;
        QTest::newRow("deleted here") << true;
    }

    void decidesAboutDeletions()
    {
        QFETCH(bool, isGoneHere);
        EntryConflict conflict = edited();
        (isGoneHere ? conflict.mine : conflict.theirs).reset();
        open(conflict);
        QVERIFY(!button("saveButton")->isEnabled());
        QVERIFY(button("keepBothButton")->isHidden());
        QCOMPARE(choices().size(), 2);
        QCOMPARE(choices()[isGoneHere ? 1 : 0],
                 entryText(isGoneHere ? *conflict.theirs : *conflict.mine, QLocale()));
        QVERIFY(areDistinct(choices()));
        QCOMPARE(numbersIn(choices()[isGoneHere ? 0 : 1]), QString()); // the deleted side has no value
        QTest::mouseClick(button("keepMineButton"), Qt::LeftButton);
        QCOMPARE(save().fields, conflict.mine);
        QTest::mouseClick(button("keepTheirsButton"), Qt::LeftButton);
        QCOMPARE(save().fields, conflict.theirs);
    }

    void buttonTextsDependOnDeletedSide()
    {
        EntryConflict deletedLocally = edited();
        deletedLocally.mine.reset();
        EntryConflict deletedOnServer = edited();
        deletedOnServer.theirs.reset();
        QStringList mine;
        QStringList theirs;
        for (const EntryConflict &conflict : {edited(), deletedLocally, deletedOnServer}) {
            const ConflictDialog dialog(conflict);
            mine << childNamed<QPushButton>(dialog, "keepMineButton")->text();
            theirs << childNamed<QPushButton>(dialog, "keepTheirsButton")->text();
        }
        QVERIFY(areDistinct(mine));
        QVERIFY(areDistinct(theirs));
    }

    void keepsChoicesWhileTheOtherSideChanges()
    {
        open(edited());
        QTest::mouseClick(choice("72.4"), Qt::LeftButton);
        EntryConflict later = m_conflict;
        later.theirs->value = *DecimalValue::fromThousandths(74'000);
        later.theirs->category = QStringLiteral("Mass (kg)");
        later.version = 5;
        m_dialog->setConflict(later);
        const auto *message = m_dialog->findChild<MessageLine *>();
        QVERIFY(message->isVisible());
        const QString changedMessage = message->text();
        QVERIFY(choices().contains(QStringLiteral("74")));
        QCOMPARE(chosen(),
                 (QStringList{QStringLiteral("72.4"), QStringLiteral("Mass (kg)"), QStringLiteral("tired")}));
        EntryFields all = *later.mine;
        all.category = later.theirs->category;
        QCOMPARE(save(), (ConflictDecision{m_conflict.id, 5, all, {}}));
        m_dialog->setConflict({});
        QVERIFY(areDistinct({changedMessage, message->text()}));
    }

    void decidesNothingThatIsOver()
    {
        open(edited());
        QTest::mouseClick(button("keepMineButton"), Qt::LeftButton);
        m_dialog->setConflict({});
        QVERIFY(!button("saveButton")->isEnabled());
        QVERIFY(m_dialog->isVisible()); // nobody's click is to hit what is behind it
        QVERIFY(!m_dialog->findChild<MessageLine *>()->text().isEmpty());
    }

    /// While much is imported the list loses sight of the entry for a moment, and may show another one.
    void goesOnWhereTheConflictIsThereAgain()
    {
        open(edited());
        QTest::mouseClick(button("keepMineButton"), Qt::LeftButton);
        m_dialog->setConflict({});
        EntryConflict other = edited();
        other.id = SyntheticEntries::entry(2).id;
        m_dialog->setConflict(other);
        QVERIFY(!button("saveButton")->isEnabled());
        m_dialog->setConflict(m_conflict);
        QVERIFY(m_dialog->findChild<MessageLine *>()->text().isEmpty());
        QCOMPARE(save(), (ConflictDecision{m_conflict.id, 4, m_conflict.mine, {}}));
    }

    void worksByKeyboard()
    {
        open(edited());
        QSignalSpy decided(m_dialog.get(), &ConflictDialog::decisionRequested);
        QTest::keySequence(m_dialog.get(), QKeySequence::mnemonic(button("keepMineButton")->text()));
        WAIT_VERIFY(button("keepMineButton")->isChecked());
        QTest::keyClick(m_dialog.get(), Qt::Key_Return);
        QCOMPARE(decided.size(), 1);
        choice("72.4")->setFocus();
        QTest::keyClick(choice("72.4"), Qt::Key_Right);
        QVERIFY(choice("73")->isChecked());
        QTest::keyClick(m_dialog.get(), Qt::Key_Escape);
        QVERIFY(!m_dialog->isVisible());
    }

    void saysWhatEachChoiceIs()
    {
        open(edited());
        for (TextChoice *each : m_dialog->findChildren<TextChoice *>()) {
            if (each->isHidden())
                continue;
            const auto *face = QAccessible::queryAccessibleInterface(each);
            QCOMPARE(face->role(), QAccessible::RadioButton);
            QVERIFY(face->text(QAccessible::Name).contains(each->words()));
            QVERIFY(face->text(QAccessible::Name).size() > each->words().size());
        }
    }

    /// However much was written.
    void fitsASmallScreen()
    {
        EntryConflict conflict = edited();
        conflict.mine->note = QStringLiteral("long & windy\n").repeated(150);
        open(conflict);
        const QSize smallest = m_dialog->minimumSizeHint();
        QVERIFY2(smallest.width() <= 640 && smallest.height() <= 460,
                 qPrintable(QStringLiteral("%1x%2").arg(smallest.width()).arg(smallest.height())));
        QVERIFY2(m_dialog->height() <= 460, qPrintable(QString::number(m_dialog->height())));
    }

private:
    static EntryFields fields(qint64 thousandths, const char *note)
    {
        return {*DecimalValue::fromThousandths(thousandths), recordedHere(fromEpochMilliseconds(0)),
                QStringLiteral("Weight (kg)"), QString::fromLatin1(note)};
    }

    /// The value was changed by both, the note only here.
    static EntryConflict edited()
    {
        return {SyntheticEntries::entry(1).id, fields(72'000, ""), fields(72'400, "tired"),
                fields(73'000, ""), 4};
    }

    void open(const EntryConflict &conflict)
    {
        m_conflict = conflict;
        m_dialog = std::make_unique<ConflictDialog>(conflict);
        m_dialog->show();
        m_dialog->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_dialog.get()));
    }

    ConflictDecision save()
    {
        QSignalSpy decided(m_dialog.get(), &ConflictDialog::decisionRequested);
        QTest::mouseClick(button("saveButton"), Qt::LeftButton);
        return decided.isEmpty() ? ConflictDecision() : decided.first().first().value<ConflictDecision>();
    }

    QList<TextChoice *> visibleChoices() const
    {
        QList<TextChoice *> found = m_dialog->findChildren<TextChoice *>();
        found.removeIf([](const TextChoice *each) { return each->isHidden(); });
        return found;
    }
    QStringList choices() const
    {
        QStringList words;
        for (const TextChoice *each : visibleChoices())
            words << each->words();
        return words;
    }
    QStringList chosen() const
    {
        QStringList words;
        for (const TextChoice *each : visibleChoices())
            if (each->isChecked())
                words << each->words();
        return words;
    }
    TextChoice *choice(const char *words) const
    {
        for (TextChoice *each : visibleChoices())
            if (each->words() == QString::fromUtf8(words))
                return each;
        qFatal("no choice %s", words);
    }
    QStringList labels() const
    {
        QStringList texts;
        for (const QLabel *each : m_dialog->findChildren<QLabel *>())
            if (each->isVisible())
                texts << each->text();
        return texts;
    }
    QPushButton *button(const char *name) const { return childNamed<QPushButton>(*m_dialog, name); }

    EntryConflict m_conflict;
    std::unique_ptr<ConflictDialog> m_dialog;
};

DAYBOOK_TEST(TestConflictDialog)

} // namespace daybook::tst_conflictdialog

#include "tst_conflictdialog.moc"
