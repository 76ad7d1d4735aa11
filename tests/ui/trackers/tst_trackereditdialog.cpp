#include "ui/trackers/trackereditdialog.h"

#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/ui/widgetlookup.h"
#include "ui/trackers/scheduleedit.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QRegularExpression>
#include <QScrollArea>
#include <QScrollBar>

namespace daybook::tst_trackereditdialog {

using namespace Qt::StringLiterals;
using namespace testtrackers;

/// Tests which settings the editor offers for each subject.
class TestTrackerEditDialog : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void cleanup() { m_dialog.reset(); }

    void showsOnlyFittingSettings_data()
    {
        QTest::addColumn<QString>("settings");
        const QMap<QString, QString> expected{
            {u"weight"_s, u"goal unit minimum maximum reminder"_s},
            {u"blood-pressure"_s, u"unit minimum maximum reminder"_s},
            {u"glucose"_s, u"unit minimum maximum reminder"_s},
            {u"sleep"_s, u"minimum reminder"_s},
            {u"medication"_s, u"unit"_s},
            {u"habit"_s, u"minimum targetPeriod reminder"_s},
            {u"count"_s, u"unit minimum targetPeriod reminder defaultValue"_s},
            {u"avoid"_s, u"unit maximum targetPeriod reminder defaultValue"_s},
            {u"mood"_s, u"reminder"_s},
            {u"journal"_s, u"reminder"_s},
            {u"money"_s, u"unit maximum targetPeriod reminder"_s},
            {u"electricity"_s, u"unit maximum targetPeriod reminder"_s},
            {u"gas"_s, u"unit maximum targetPeriod reminder"_s},
            {u"water"_s, u"unit maximum targetPeriod reminder"_s},
            {u"car"_s, u"unit reminder"_s},
            {u"custom"_s, u"kind goal unit minimum maximum reminder"_s}};
        for (const TrackerTemplate &item : trackerTemplates())
            QTest::newRow(qPrintable(item.id)) << expected.value(item.id);
    }

    void showsOnlyFittingSettings()
    {
        const Tracker tracker = predefined(QString::fromLatin1(QTest::currentDataTag()), QLocale::c());
        open(tracker);
        QTEST(shownSettings(), "settings");
        m_dialog->show();
        WAIT_COMPARE(m_dialog->findChild<QScrollArea *>()->verticalScrollBar()->maximum(), 0);
        QVERIFY(save() == tracker);
    }

    void leavesScheduleOfDrugUnchanged()
    {
        Tracker drug = predefined(u"medication"_s, QLocale::c());
        drug.fields[0].unit = u"mg"_s;
        drug.defaultValue = quantity("50", "mg");
        drug.reminder = Reminder{{QTime(8, 0)}, {0x41}, QDate(2025, 3, 1)};
        open(drug);
        childNamed<QAbstractButton>(*m_dialog, "moreOptionsButton")->click();
        QCOMPARE(shownSettings(), u"kind unit"_s);
        QVERIFY(save() == drug);
    }

    void storedSettingStaysUntilRemoved()
    {
        Tracker drug = predefined(u"medication"_s, QLocale::c());
        drug.fields[0].maximum = quantity("4");
        drug.fields[0].setGoal(quantity("2"), {2025, 1, 1});
        open(drug);
        QCOMPARE(shownSettings(), u"goal unit maximum targetPeriod"_s);
        QVERIFY(save() == drug);
        childNamed<QLineEdit>(*m_dialog, "maximumEdit")->clear();
        childNamed<QLineEdit>(*m_dialog, "goalEdit")->clear();
        QVERIFY(!save().fields.at(0).maximum && !save().fields.at(0).goal());
    }

    void moreOptionsOffersOtherLimits()
    {
        open(predefined(u"money"_s, QLocale::c()));
        childNamed<QAbstractButton>(*m_dialog, "moreOptionsButton")->click();
        QCOMPARE(shownSettings(), u"kind unit minimum maximum targetPeriod reminder defaultValue"_s);
    }

    void dailyScheduleIsNotCalledWeekly()
    {
        const ScheduleEdit edit(u"test"_s, ScheduleEdit::Choices::WeekdaysOrMonthly, {});
        auto *repeat = childNamed<QComboBox>(edit, "testRepeatComboBox");
        QCOMPARE(repeat->currentText(), ScheduleEdit::tr("Daily"));
        childNamed<QCheckBox>(edit, "testWeekday7")->click();
        QCOMPARE(repeat->currentText(), ScheduleEdit::tr("Weekly"));
        QCOMPARE(edit.schedule(), Schedule{0x3f});
        QTest::keyClick(repeat, Qt::Key_Up);
        QCOMPARE(edit.schedule(), Schedule());
        QTest::keyClick(repeat, Qt::Key_Down);
        QCOMPARE(edit.schedule(), Schedule{1 << (edit.locale().firstDayOfWeek() - Qt::Monday)});
    }

private:
    void open(const Tracker &tracker)
    {
        m_dialog.emplace(tracker, TrackerEditDialog::Mode::Edit, Calendar(), QDate(2026, 1, 13));
    }

    QString shownSettings() const
    {
        QStringList names;
        for (const char *name : {"kindComboBox", "goalEdit", "unitEdit", "minimumEdit", "maximumEdit",
                                 "targetPeriodComboBox", "reminderCheckBox", "defaultValueEdit"}) {
            if (!visibleChildren<QWidget>(*m_dialog, name).isEmpty())
                names += QString::fromLatin1(name).remove(QRegularExpression(u"ComboBox|CheckBox|Edit"_s));
        }
        return names.join(u' ');
    }

    Tracker save()
    {
        Tracker saved;
        const QObject context;
        connect(&*m_dialog, &TrackerEditDialog::saveRequested, &context,
                [&saved](const Tracker &tracker) { saved = tracker; });
        childNamed<QAbstractButton>(*m_dialog, "acceptButton")->click();
        return saved;
    }

    std::optional<TrackerEditDialog> m_dialog;
};

DAYBOOK_TEST(TestTrackerEditDialog)

} // namespace daybook::tst_trackereditdialog

#include "tst_trackereditdialog.moc"
