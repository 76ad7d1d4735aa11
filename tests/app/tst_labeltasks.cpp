#include "app/desktop/application.h"
#include "models/store/readingquery.h"
#include "models/subjects/money/labelbudget.h"
#include "tests/app/keyboarddriver.h"
#include "tests/app/windowdriver.h"
#include "tests/support/testtrackers.h"
#include "ui/pages/entrypage.h"
#include "ui/pages/trackernotice.h"
#include "ui/report/reporttables.h"

#include <QComboBox>
#include <QTableView>
#include <QTemporaryDir>

namespace daybook::tst_labeltasks {

using namespace Qt::StringLiterals;
using namespace testtrackers;

/// Tests the labels of a tracker for money, from the key press to the stored data.
class TestLabelTasks : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        // In this zone it is about noon, so the date cannot change during a test.
        qputenv(
            "TZ",
            QString::asprintf("Etc/GMT%+d", QDateTime::currentDateTimeUtc().time().hour() - 12).toLatin1());
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
        qunsetenv("DBUS_SESSION_BUS_ADDRESS"); // Disables the keychain.
    }

    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        qputenv("XDG_CONFIG_HOME", m_folder->path().toUtf8());
        m_application = std::make_unique<Application>(ProfilePaths(m_folder->filePath(u"home"_s)));
        QVERIFY(m_application->start());
        window().resize(1200, 780);
        Tracker money = predefined(u"money"_s, QLocale());
        money.id = idOf("Money");
        money.isSetupPending = false;
        QVERIFY(store().saveTracker(money));
        add("20", u"Groceries"_s);
        add("30", u"Groceries"_s);
        add("15", u"Grooming"_s);
        m_unlabeled = add("7", {});
        driver().showTracker(money.name);
    }

    void cleanup() { m_application.reset(); }

    void budgetCompletesLabel()
    {
        driver().trigger("labelBudgetsAction");
        keys().type(u"gro\t100\n"_s);
        QCOMPARE(currentLabelBudgets(tracker().fields.first()).keys(), QStringList{u"groceries"_s});
    }

    void changeLabelCompletesLabel()
    {
        driver().selectEntry(m_unlabeled);
        driver().trigger("changeLabelAction");
        keys().type(u"gro\n"_s);
        WAIT_COMPARE(labelOf(m_unlabeled), u"Groceries"_s);
    }

    void ruleCompletesLabel()
    {
        driver().trigger("recurringEntriesAction");
        keys().type(u"40\tgro\n"_s);
        WAIT_COMPARE(tracker().recurrences.size(), 1);
        QCOMPARE(tracker().recurrences.first().terms.first().entry.label, u"Groceries"_s);
    }

    void pastDaysCompleteLabel()
    {
        driver().trigger("enterDaysAction");
        keys().press(Qt::ALT | Qt::Key_L);
        keys().type(u"gro\n"_s);
        QCOMPARE(childNamed<QLineEdit>(window(), "gridLabelEdit")->text(), u"Groceries"_s);
    }

    void mergeAddsBudgetsAndIsUndone()
    {
        Tracker money = tracker();
        QVERIFY(setLabelBudget(money, u"Groceries"_s, quantity("300", "USD"), {}));
        QVERIFY(setLabelBudget(money, u"Grooming"_s, quantity("20", "USD"), {}));
        QVERIFY(store().saveTracker(money));
        WAIT_VERIFY(window().state().trackers() == *store().trackers());
        const RecordId id = add("3", u"Grooming"_s);

        driver().trigger("renameLabelAction");
        keys().type(u"groo\tgro\n"_s);

        WAIT_COMPARE(labelOf(id), u"Groceries"_s);
        const QMap<QString, Target> budgets = currentLabelBudgets(tracker().fields.first());
        QCOMPARE(budgets.size(), 1);
        QCOMPARE(budgets.first().maximum, quantity("320", "USD"));
        WAIT_VERIFY(driver().action("undoAction").isEnabled());
        driver().trigger("undoAction");
        WAIT_COMPARE(labelOf(id), u"Grooming"_s);
        QCOMPARE(tracker().fields.first().labelTargets, money.fields.first().labelTargets);
    }

    void filterFollowsRenameAndLateEntryRaisesQuestion()
    {
        EntryPage &page = window().pages().entryPage();
        childNamed<QComboBox>(page, "labelComboBox")->setFocus();
        keys().press(Qt::Key_End);
        QCOMPARE(page.labelFilter(), u"Grooming"_s);
        driver().trigger("renameLabelAction");
        keys().type(u"Hair\n"_s);
        WAIT_COMPARE(page.labelFilter(), u"Hair"_s);

        const RecordId late = add("9", u"Grooming"_s);
        WAIT_VERIFY(page.notice().isVisible());
        Q_EMIT page.notice().suggestionChosen(TrackerNotice::tr("Rename…"));
        keys().press(Qt::Key_Return);

        WAIT_COMPARE(labelOf(late), u"Hair"_s);
        WAIT_VERIFY(!page.notice().isVisible());
    }

    void pageAndReportShowLabelsByMonth()
    {
        WindowDriver::click(window(), "labelsByMonthButton");
        const auto *table = childNamed<QTableView>(window(), "monthlySpendingTable");
        QVERIFY(table->isVisible());
        const auto yearColumn = [model = table->model()] {
            QStringList cells;
            for (int row = 0; row < model->rowCount(); ++row)
                cells += model->index(row, 0).data().toString();
            return cells.join(u' ');
        };
        WAIT_COMPARE(yearColumn(), u"72.00 50.00 15.00 7.00"_s);
        QVERIFY(table->height() > window().height() / 2);

        const auto statistics =
            ReadingQuery(store()).statistics({tracker().id}, store().handle().clock->now());
        const PageTable printed = reportSummaryTables(statistics.value(), QLocale()).constLast();
        QStringList cells;
        for (const QList<PageTable::Cell> &row : printed.rows)
            cells += row.at(1).text;
        QCOMPARE(cells.join(u' '), yearColumn());

        driver().trigger("findAction");
        QVERIFY(!table->isVisible());
    }

private:
    MainWindow &window() const { return m_application->window(); }
    WindowDriver driver() const { return WindowDriver(*m_application); }
    KeyboardDriver keys() const { return KeyboardDriver(window()); }
    EntryStore &store() const { return m_application->session()->store(); }
    Tracker tracker() const { return store().trackers()->forId(idOf("Money")); }
    QString labelOf(const RecordId &id) const { return store().entry(id).value().fields.label; }

    RecordId add(const char *amount, const QString &label) const
    {
        EntryFields entry = entryOf(tracker(), QDate::currentDate(), {amount});
        entry.label = label;
        return store().addEntry(checked(entry)).value();
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Application> m_application;
    RecordId m_unlabeled;
};

DAYBOOK_TEST(TestLabelTasks)

} // namespace daybook::tst_labeltasks

#include "tst_labeltasks.moc"
