#include "models/items/entrytablemodel.h"
#include "models/tracker/valuetext.h"
#include "tests/support/fakeclock.h"
#include "tests/support/listentrysource.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/support/timezone.h"
#include "tests/ui/widgetlookup.h"
#include "ui/editor/datetimeedit.h"
#include "ui/editor/entryeditdialog.h"
#include "ui/editor/entryform.h"
#include "ui/editor/timestampedit.h"
#include "ui/entries/daygriddialog.h"
#include "ui/entries/entrytableview.h"
#include "ui/entries/roweditor.h"
#include "ui/entries/syncbadgeproxymodel.h"
#include "ui/recurring/dueitemdialog.h"
#include "ui/recurring/recurrenceeditdialog.h"
#include "ui/today/trackercard.h"

#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableWidget>

namespace daybook::tst_clockchange {

using namespace Qt::StringLiterals;
using namespace testtrackers;

/// Types a night into each input for a duration. In Berlin, the night before October 25, 2026 has an
/// additional hour, and the night before March 29 lacks one.
class TestClockChange : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        setLocalTimeZone("Europe/Berlin");
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
        m_clock.setNow(fromEpochMilliseconds(QDateTime(m_longNight, {9, 0}).toMSecsSinceEpoch()));
        m_sleep = predefined(u"sleep"_s, QLocale());
        m_sleep.id = idOf("Sleep");
    }

    void formShowsAndSavesElapsedTime()
    {
        EntryForm form(m_clock);
        form.setTrackers(listOf({m_sleep}));
        form.setTracker(m_sleep);
        QList<int> saved;
        connect(&form, &EntryForm::saveRequested, this,
                [&](const CheckedEntry &entry) { saved += hoursOf(entry.fields()); });
        QTest::keyClicks(childNamed<QLineEdit>(form, "quickEntryValue"), m_night);
        QCOMPARE(visibleText(form, "quickEntryValueDescription"), hintFor(u"9:00"_s));
        childNamed<QPushButton>(form, "quickEntrySaveButton")->click();

        form.findChild<TimestampEdit *>()->setRecordedAt(QDate(2026, 3, 29));
        QCOMPARE(visibleText(form, "quickEntryValueDescription"), hintFor(u"7:00"_s));
        childNamed<QPushButton>(form, "quickEntrySaveButton")->click();

        form.findChild<TimestampEdit *>()->setRecordedAt(QDate(2026, 3, 30));
        QCOMPARE(visibleText(form, "quickEntryValueDescription"), hintFor(u"8:00"_s));
        childNamed<QPushButton>(form, "quickEntrySaveButton")->click();
        QCOMPARE(saved, (QList{9, 7, 8}));
    }

    void editDialogShowsAndSavesElapsedTime()
    {
        const Entry night{.id = idOf("night"), .fields = entryOf(m_sleep, m_longNight, {"3600"})};
        EntryEditDialog dialog(night, listOf({m_sleep}), nullptr, m_clock);
        QList<int> saved;
        connect(&dialog, &EntryEditDialog::saveRequested, this,
                [&](const CheckedEntry &entry) { saved += hoursOf(entry.fields()); });
        dialog.setValueText(m_sleep.fields.first().key, m_night);
        QCOMPARE(visibleText(dialog, "editorValueDescription"), hintFor(u"9:00"_s));
        dialog.save();

        dialog.findChild<TimestampEdit *>()->setRecordedAt(QDate(2026, 3, 29));
        QCOMPARE(visibleText(dialog, "editorValueDescription"), hintFor(u"7:00"_s));
        dialog.save();
        QCOMPARE(saved, (QList{9, 7}));
    }

    void dueItemShowsAndAddsElapsedTime()
    {
        DueItemDialog dialog({entryOf(m_sleep, m_longNight, {"3600"})}, listOf({m_sleep}), m_longNight,
                             nullptr);
        QList<int> added;
        connect(&dialog, &DueItemDialog::addRequested, this,
                [&](const CheckedEntry &entry) { added += hoursOf(entry.fields()); });
        auto *value = childNamed<QLineEdit>(dialog, "dueValue");
        value->clear();
        QTest::keyClicks(value, m_night);
        QCOMPARE(visibleText(dialog, "dueValueDescription"), hintFor(u"9:00"_s));
        childNamed<QPushButton>(dialog, "acceptButton")->click();

        childNamed<DateTimeEdit>(dialog, "dueDateEdit")->setDate(QDate(2026, 3, 29));
        QCOMPARE(visibleText(dialog, "dueValueDescription"), hintFor(u"7:00"_s));
        childNamed<QPushButton>(dialog, "acceptButton")->click();
        QCOMPARE(added, (QList{9, 7}));
    }

    void cardShowsElapsedTime()
    {
        TrackerCard card(m_clock);
        card.setTracker(m_sleep, {});
        QTest::keyClicks(childNamed<QLineEdit>(card, "cardInput"), m_night);
        QCOMPARE(visibleText(card, "cardReading"), hintFor(u"9:00"_s));
    }

    void gridSavesElapsedTimeOfEachDay()
    {
        DayGridDialog grid(m_sleep, Calendar(), m_longNight,
                           [](const DateRange &, int) { return QList<Entry>(); });
        QList<int> saved;
        connect(&grid, &DayGridDialog::saveRequested, this, [&](const QList<CheckedEntry> &entries) {
            for (const CheckedEntry &entry : entries)
                saved += hoursOf(entry.fields());
        });
        auto *table = childNamed<QTableWidget>(grid, "dayGrid");
        for (const int row : {table->rowCount() - 2, table->rowCount() - 1})
            table->model()->setData(table->model()->index(row, 0), m_night);
        childNamed<QPushButton>(grid, "acceptButton")->click();
        QCOMPARE(saved, (QList{8, 9}));
    }

    void rowEditorSavesElapsedTime()
    {
        ListEntrySource source;
        source.put(Entry{.id = idOf("night"), .fields = entryOf(m_sleep, m_longNight, {"3600"})});
        EntryTableModel model(source, m_clock);
        SyncBadgeProxyModel proxy(m_clock, nullptr);
        proxy.setSourceModel(&model);
        EntryTableView table;
        table.setModel(&proxy);
        table.show();
        model.setTrackers(listOf({m_sleep}));
        model.setFilter({.trackerId = m_sleep.id});
        WAIT_VERIFY(!model.isLoading() && proxy.rowCount() == 1);
        const QSignalSpy saves(&table.rowEditor(), &RowEditor::saveRequested);

        QVERIFY(table.rowEditor().open(proxy.index(0, EntryTableModel::Value)));
        QTest::keyClicks(childNamed<QLineEdit>(table, "rowValueEdit"), m_night + u'\r');
        QCOMPARE(saves.size(), 1);
        QCOMPARE(hoursOf(saves.first().first().value<EntryFields>()), 9);
    }

    void ruleIgnoresClockChangeOfToday()
    {
        RecurrenceEditDialog dialog(m_sleep, listOf({m_sleep}), {}, m_longNight);
        QList<int> saved;
        connect(&dialog, &RecurrenceEditDialog::saveRequested, this,
                [&](const Recurrence &rule) { saved += hoursOf(rule.terms.last().entry); });
        QTest::keyClicks(childNamed<QLineEdit>(dialog, "ruleValue"), m_night);
        childNamed<QPushButton>(dialog, "acceptButton")->click();
        QCOMPARE(saved, QList{8});
    }

private:
    int hoursOf(const EntryFields &entry) const
    {
        return int(entry.values.value(m_sleep.fields.first().key).number.thousandths() / 3'600'000);
    }

    QString hintFor(const QString &duration) const
    {
        return describeInput(m_sleep.fields.first(), duration, QLocale());
    }

    const QString m_night = u"23:00-07:00"_s;
    const QDate m_longNight{2026, 10, 25};
    FakeClock m_clock;
    Tracker m_sleep;
};

DAYBOOK_TEST(TestClockChange)

} // namespace daybook::tst_clockchange

#include "tst_clockchange.moc"
