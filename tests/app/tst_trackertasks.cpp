#include "app/desktop/application.h"
#include "models/statistics/fieldcomparison.h"
#include "models/store/bulkeditor.h"
#include "models/tracker/trackerrecord.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "tests/app/keyboarddriver.h"
#include "tests/app/windowdriver.h"
#include "tests/support/files.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testtrackers.h"
#include "tests/ui/textchecks.h"
#include "ui/chart/chartview.h"
#include "ui/conflict/conflictdialog.h"
#include "ui/editor/entryform.h"
#include "ui/editor/timestampedit.h"
#include "ui/editor/valueinput.h"
#include "ui/help/aboutdialog.h"
#include "ui/help/userguidewindow.h"
#include "ui/mainwindow/desktopintegration.h"
#include "ui/pages/omissionnotice.h"
#include "ui/pages/pagearea.h"
#include "ui/pages/periodselector.h"
#include "ui/pages/trackernotice.h"
#include "ui/report/reportdialog.h"
#include "ui/sidebar/sidebar.h"
#include "ui/subjects/habit/habitcalendar.h"
#include "ui/subjects/money/labelbudgetdialog.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QListWidget>
#include <QTableWidget>
#include <QTemporaryDir>
#include <QTextBrowser>
#include <QTreeWidget>

namespace daybook::tst_trackertasks {

using namespace Qt::StringLiterals;
using namespace testtrackers;

namespace {

QDateTime daysAgo(int days) { return {QDate::currentDate().addDays(-days), {8, 0}}; }

/// Returns a time in the month that is \p months before the current month.
QDateTime monthsAgo(int months, int day = 1, int hour = 0)
{
    const QDate month = QDate::currentDate().addMonths(-months);
    return {{month.year(), month.month(), day}, {hour, 0}};
}

QDateTime twoYearsAgo(int month, int day)
{
    return QDate(QDate::currentDate().year() - 2, month, day).startOfDay();
}

/// Returns a tracker in which $900 are due on each day of \p schedule.
Tracker rent(const Schedule &schedule, const QDateTime &start)
{
    Tracker tracker = simple("Rent", TrackerKind::Amount);
    tracker.fields[0].unit = u"USD"_s;
    tracker.recurrences = {{idOf("rule"), {{entryOf(tracker, {}, {"900"}), schedule, start.date()}}}};
    return tracker;
}

/// One running application, operated with the keyboard.
class Device : public KeyboardDriver
{
public:
    explicit Device(const QString &path) : Device(std::make_unique<Application>(ProfilePaths(path))) {}

    MainWindow &window() const { return m_application->window(); }
    WindowDriver driver() const { return WindowDriver(*m_application); }
    EntryStore &store() const { return m_application->session()->store(); }
    Sidebar &sidebar() const { return *window().findChild<Sidebar *>(); }
    EntryTableView &table() const { return *window().findChild<EntryTableView *>(); }

    /// Creates a tracker from the template \p id, and leaves its questions open.
    void chooseTemplate(const QString &id) const
    {
        trigger("newTrackerAction");
        const auto *list = qobject_cast<QTreeWidget *>(focusWidget());
        QVERIFY(list);
        for (int i = 0; i < list->topLevelItemCount() && list->currentItem()->data(0, Qt::UserRole) != id;
             ++i)
            press(Qt::Key_Down);
        press(Qt::Key_Return);
    }

    /// Creates a tracker from the template \p id, with the upper limits \p maximums for its first fields.
    void createTracker(const QString &id, const QStringList &maximums = {}) const
    {
        chooseTemplate(id);
        trigger("editTrackerAction");
        for (const QString &maximum : maximums) {
            tabTo("maximumEdit");
            type(maximum);
        }
        press(Qt::Key_Return);
        const QWidget *focused = focusWidget();
        QVERIFY(window().findChild<EntryForm *>()->findChild<ValueInput *>()->isAncestorOf(focused));
    }

    /// Replaces the answer to the question \p number, which counts from 1, with \p keys.
    void answerQuestion(int number, const QString &keys) const
    {
        tabTo(qPrintable(u"setupAnswer%1"_s.arg(number)));
        replaceText(keys);
    }

    void openTracker(const QString &name) const
    {
        const QAbstractItemModel *model = sidebar().model(); // It is filled in the background.
        // An outdated list can have the name too, and would change while the keys are pressed.
        WAIT_VERIFY(window().state().trackers() == *store().trackers());
        WAIT_VERIFY(!model->match(model->index(0, 0), Qt::DisplayRole, name, 1, Qt::MatchExactly).isEmpty());
        trigger("sidebarAction");
        press(Qt::Key_Home);
        for (int i = 0; i < sidebar().model()->rowCount() && sidebar().currentIndex().data() != name; ++i)
            press(Qt::Key_Down);
        press(Qt::Key_Return);
        QCOMPARE(visibleText(window(), "pageTitle"), name);
    }

    /// Sets the time in the entry form and submits it.
    void submitAt(const QDateTime &time) const
    {
        tabTo("timePresetComboBox");
        press(Qt::Key_End);
        type(time.toString(u"M/d/yyyy h:mm AP"));
        press(Qt::Key_Return);
    }

    void addEntry(const QString &keys, const QDateTime &time) const
    {
        type(keys);
        submitAt(time);
        QCOMPARE(childNamed<QLineEdit>(window(), "quickEntryValue")->text(), QString());
    }

    /// Types \p values into the grid of past days, so that the last one is that of today. An empty value
    /// omits a day.
    void enterDays(const QStringList &values) const
    {
        trigger("enterDaysAction");
        if (values.size() != 14) {
            press(Qt::ALT | Qt::Key_F);
            replaceText(daysAgo(int(values.size()) - 1).toString(u"M/d/yyyy") + u'\n');
        }
        type(values.join(u'\n') + u"\n\n"_s);
        QVERIFY(!driver().dialog<QDialog>());
    }

    void replaceText(const QString &text) const
    {
        press(Qt::CTRL | Qt::Key_A);
        type(text);
    }

    void showMonth(const QDateTime &start) const
    {
        trigger("goToMonthAction");
        chooseFromMenu([&start](const QAction *item) { return item->data() == start.date(); });
    }

    /// Adds the values 1 to \p count to the simple() tracker \p name, and creates it if necessary.
    void storeEntries(const char *name, int count, const QDateTime &time = daysAgo(0)) const
    {
        if (!store().trackers()->forId(idOf(name)).stored.record)
            QVERIFY(store().saveTracker(simple(name)));
        for (int i = 1; i <= count; ++i) {
            const Instant instant = fromEpochMilliseconds(time.addSecs(-i).toMSecsSinceEpoch());
            QVERIFY(store().addEntry(checked(
                entryOf(simple(name), withLocalOffset(instant), {QByteArray::number(i).constData()}))));
        }
    }

    void renameTracker(const QString &name) const
    {
        trigger("renameTrackerAction");
        type(name + u'\n');
    }

    /// Enters \p path in the file dialog, and returns the contents of the file after it is saved.
    QByteArray saveAs(const QString &path) const
    {
        auto *nameEdit = qobject_cast<QLineEdit *>(focusWidget());
        if (!nameEdit || !driver().dialog<QFileDialog>())
            return {};
        nameEdit->setText(path);
        press(Qt::Key_Return);
        const bool isSaved = QTest::qWaitFor(
            [&] { return QFile::exists(path) && window().findChildren<QDialog *>().isEmpty(); },
            testTimeoutMs);
        return isSaved ? fileContents(path) : QByteArray();
    }

    /// Returns the values of the summary tiles \p ids, separated by vertical bars.
    QString figures(const QStringList &ids) const
    {
        QStringList values;
        for (const QString &id : ids) {
            const auto *tile = window().findChild<QWidget *>(id + u"Tile"_s);
            values += tile && tile->isVisible() ? visibleText(*tile, "figureValue") : QString();
        }
        return values.join(u" | ");
    }

    /// Returns the cells of the table's value column.
    QString tableValues() const
    {
        QStringList values;
        for (int row = 0; row < table().model()->rowCount(); ++row)
            values += table().model()->index(row, EntryTableModel::Value).data().toString();
        return values.join(u' ');
    }

    /// Returns each tracker in the sidebar with the number of its entries, such as `Weight 2, Sleep 1`.
    QString trackers() const
    {
        QStringList texts;
        const QAbstractItemModel &rows = *sidebar().model();
        const auto stored = store().trackers();
        for (const Tracker &tracker : stored->listed()) {
            if (!rows.match(rows.index(0, 0), Qt::DisplayRole, tracker.title(), 1, Qt::MatchExactly)
                     .isEmpty())
                texts +=
                    u"%1 %2"_s.arg(tracker.title()).arg(store().entryIds({.trackerId = tracker.id})->size());
        }
        return texts.join(u", ");
    }

    /// Moves the focus to the button \p name, and presses it.
    void activate(const char *name) const
    {
        tabTo(name);
        press(Qt::Key_Space);
    }

    /// Waits until a notice of the page offers \p text, and chooses it.
    template<typename Notice = TrackerNotice>
    void answer(const char *text) const
    {
        auto *notice = window().findChild<Notice *>();
        WAIT_VERIFY(std::ranges::count(visibleChildren<QPushButton>(*notice), Notice::tr(text),
                                       &QPushButton::text) == 1);
        Q_EMIT notice->suggestionChosen(Notice::tr(text));
    }

    int dueCount() const
    {
        // A last row has the number of items if there are several.
        const auto *list = visibleChildren<QWidget>(window(), "dueItemList").value(0);
        if (!list || visibleChildren<QPushButton>(*list, "skipAllDueButton").isEmpty())
            return list ? int(visibleChildren<QPushButton>(*list, "skipDueButton").size()) : 0;
        return visibleChildren<QLabel>(*list, "dueText").last()->text().section(u' ', 0, 0).toInt();
    }

    /// Stores \p tracker without checking its name, as a sync would.
    void receive(const Tracker &tracker) const
    {
        QVERIFY(static_cast<RecordStore &>(store()).apply(MutationKind::Edit, trackerChanges(tracker)));
    }

    bool isSynced() const { return store().queueSummary()->unfinished() == 0; }

private:
    explicit Device(std::unique_ptr<Application> application)
        : KeyboardDriver(application->window()),
          m_application(std::move(application))
    {
        QVERIFY(m_application->start());
        window().resize(1280, 900);
        focusWidget();
    }

    std::unique_ptr<Application> m_application;
};

} // namespace

/// Tests the tasks for which users keep trackers, from the key press to the figures on the screen.
class TestTrackerTasks : public QObject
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
        m_folder.emplace();
        qputenv("XDG_CONFIG_HOME", m_folder->path().toUtf8());
        m_home.emplace(m_folder->filePath(u"home"_s));
    }

    void cleanup() { m_home.reset(); }

    void firstReadingNeedsNoAccount()
    {
        QCOMPARE(m_home->focusWidget()->objectName(), u"weightTemplate"_s);
        m_home->type(u"\n72.4\n"_s);
        QCOMPARE(m_home->trackers(), u"Weight 1"_s);
        WAIT_COMPARE(m_home->figures({u"latest"_s}), u"72.4 lb"_s);
        WAIT_VERIFY(
            m_home->sidebar().currentIndex().data(Qt::AccessibleTextRole).toString().contains(u"72.4 lb"));
    }

    void bloodPressureHasDayPartsAndReport()
    {
        m_home->storeEntries("Secret", 1, monthsAgo(1, 5));
        enterBloodPressure();
        m_home->showMonth(monthsAgo(1));
        WAIT_COMPARE(m_home->figures(m_pressureIds), m_pressureFigures);

        m_home->trigger("reportAction");
        const auto *dialog = m_home->driver().dialog<ReportDialog>();
        QVERIFY(dialog);
        QCOMPARE(dialog->request().trackerIds, QList{m_home->driver().trackerId(u"Blood Pressure"_s)});
        QCOMPARE(dialog->request().range, (DateRange{monthsAgo(1).date(), monthsAgo(0).date().addDays(-1)}));
        WAIT_VERIFY(childNamed<QPushButton>(*dialog, "savePdfButton")->isEnabled());
        m_home->tabTo("savePdfButton");
        m_home->press(Qt::Key_Return);
        const QByteArray pdf = m_home->saveAs(m_folder->filePath(u"report.pdf"_s));
        QCOMPARE(pdf.count("/Type /Page\n"),
                 2); // The pulse has its own chart. A second tracker would add a page.
    }

    void expensesAreComparedWithBudgetAndLastMonth()
    {
        enterExpenses();

        WAIT_COMPARE(m_home->figures(m_expenseIds), m_expenseFigures);
        WAIT_COMPARE(m_home->tableValues(), u"12.50 37.50"_s);
        const auto *labels = childNamed<QListWidget>(m_home->window(), "labelBreakdown");
        QVERIFY(labels->isVisible());
        QCOMPARE(labels->count(), 2);
        QCOMPARE(labels->item(0)->text(), u"food"_s);
        QVERIFY(labels->item(0)->data(Qt::AccessibleTextRole).toString().contains(u"$37.50"));
    }

    void labelBudgetIsSetAndRemoved()
    {
        enterExpenses();
        const auto *labels = childNamed<QListWidget>(m_home->window(), "labelBreakdown");
        WAIT_COMPARE(labels->count(), 2);
        const auto firstRow = [labels] { return labels->item(0)->data(Qt::AccessibleTextRole).toString(); };

        m_home->trigger("labelBudgetsAction");
        childNamed<QLineEdit>(m_home->window(), "budgetLabelEdit")->setText(u"Bus"_s);
        m_home->type(u"\t0\n"_s);
        QVERIFY(m_home->driver().showsText(
            QCoreApplication::translate("LabelBudgetText",
                                        "The budget for “%1” is not positive. Enter an amount above 0.")
                .arg(u"Bus"_s)));
        m_home->replaceText(u"10\n"_s);
        const QString amounts =
            QCoreApplication::translate("FigureText", "%1 of %2").arg(u"$12.50"_s, u"$10.00"_s);
        const QString excess = QCoreApplication::translate("FigureText", "%1 over").arg(u"$2.50"_s);
        WAIT_COMPARE(firstRow(), u"bus: %1 (%2)"_s.arg(amounts, excess));

        WindowDriver::click(m_home->window(), "labelBudgetsButton");
        const auto *dialog = m_home->driver().dialog<LabelBudgetDialog>();
        QVERIFY(dialog);
        dialog->findChildren<QLineEdit *>(u"budgetAmountEdit"_s).constFirst()->clear();
        WindowDriver::click(*dialog, "acceptButton");
        WAIT_COMPARE(firstRow(), u"food: $37.50 (75%)"_s);
    }

    void labelIsOfferedForUnlabeledPaymentsToSamePayee()
    {
        Tracker money = simple("Money", TrackerKind::Amount);
        money.fields[0].unit = u"USD"_s;
        EntryStore &store = m_home->store();
        QVERIFY(store.saveTracker(money));
        QList<RecordId> ids;
        const auto add = [&](const char *amount, const QString &note, const QString &label) {
            EntryFields entry = entryOf(money, QDate::currentDate(), {amount});
            entry.note = note;
            entry.label = label;
            ids += store.addEntry(checked(entry)).value();
        };
        add("3", u"BAKERY"_s, {});
        add("5", u"Bakery"_s, {});
        add("8", u"BAKERY"_s, {});
        add("13", u"BAKERY"_s, u"Gift"_s);
        add("21", u"CINEMA"_s, {});
        const auto labels = [&] {
            QStringList texts;
            for (const RecordId &id : std::as_const(ids))
                texts += store.entry(id).value().fields.label;
            return texts.join(u',');
        };
        const auto labelAllButton = [this]() -> QPushButton * {
            for (const auto buttons = visibleChildren<QPushButton>(m_home->window());
                 QPushButton * button : buttons) {
                if (button->text() == QCoreApplication::translate("daybook::EntryController", "Label All"))
                    return button;
            }
            return nullptr;
        };

        m_home->openTracker(u"Money"_s);
        m_home->driver().selectEntry(ids[0]);
        m_home->driver().trigger("changeLabelAction");
        const auto *dialog = m_home->driver().dialog<QDialog>("bulkEditDialog");
        QVERIFY(dialog);
        childNamed<QLineEdit>(*dialog, "textEdit")->setText(u"Food"_s);
        WindowDriver::click(*dialog, "acceptButton");
        WAIT_VERIFY(labelAllButton() != nullptr);
        const QString offer = labelAllButton()->parentWidget()->accessibleName();
        VERIFY_CONTAINS(offer, "2", "BAKERY", "Food");
        QCOMPARE(labels(), u"Food,,,Gift,"_s);

        // Another process labels one of the offered payments.
        QVERIFY(BulkEditor(*EntryStore::open(store.handle()).value()).setLabel({ids[2]}, u"Party"_s));
        labelAllButton()->click();
        QCOMPARE(labels(), u"Food,Food,Party,Gift,"_s);
        QVERIFY(store.undo());
        QCOMPARE(labels(), u"Food,,Party,Gift,"_s);

        // The selection has several payments to one payee.
        QVERIFY(BulkEditor(store).setLabel({ids[0], ids[2]}, {}));
        m_home->driver().selectEntries({ids[0], ids[1]});
        m_home->driver().trigger("changeLabelAction");
        dialog = m_home->driver().dialog<QDialog>("bulkEditDialog");
        QVERIFY(dialog);
        childNamed<QLineEdit>(*dialog, "textEdit")->setText(u"Bread"_s);
        WindowDriver::click(*dialog, "acceptButton");
        WAIT_VERIFY(labelAllButton() != nullptr);
        labelAllButton()->click();
        QCOMPARE(labels(), u"Bread,Bread,Bread,Gift,"_s);
    }

    void meterReplacementKeepsConsumptionPerMonth()
    {
        enterMeterReadings();

        WAIT_COMPARE(m_home->figures({u"total"_s}), u"640 kWh"_s);
        m_home->showMonth(twoYearsAgo(1, 1));
        WAIT_COMPARE(m_home->figures({u"total"_s}), u"310 kWh"_s);
    }

    void asksAboutMeterReadingAboveNextReading()
    {
        m_home->createTracker(u"electricity"_s);
        m_home->addEntry(u"100"_s, twoYearsAgo(5, 1));
        m_home->addEntry(u"200"_s, twoYearsAgo(5, 20));

        m_home->type(u"250"_s);
        m_home->submitAt(twoYearsAgo(5, 10));
        QVERIFY(
            m_home->window().findChild<EntryForm *>()->findChild<InlineMessage *>()->text().contains(u"200"));
        QCOMPARE(m_home->store().entryIds().value().size(), 2);
        m_home->press(Qt::Key_Return); // Submitting the same input again confirms it.
        QCOMPARE(m_home->store().entryIds().value().size(), 3);
    }

    void weightSleepAndHabitShowProgress()
    {
        m_home->createTracker(u"weight"_s, {u"70"_s});
        m_home->addEntry(u"73"_s, daysAgo(1));
        m_home->type(u"72\n"_s);
        WAIT_COMPARE(m_home->figures({u"trend"_s}), u"72.5 lb"_s);
        QVERIFY(visibleText(*childNamed<QWidget>(m_home->window(), "trendTile"), "figureDetail")
                    .contains(u"2.5 lb"));

        m_home->createTracker(u"sleep"_s);
        m_home->addEntry(u"7:30"_s, daysAgo(0));
        m_home->addEntry(u"0:20"_s, daysAgo(0)); // A nap adds to the day.
        WAIT_COMPARE(m_home->figures({u"latest"_s}), u"7:50"_s);

        m_home->chooseTemplate(u"habit"_s);
        m_home->addEntry({}, daysAgo(1));
        m_home->answerQuestion(3, u"6:60 AM\n"_s);
        QCOMPARE(childNamed<QLineEdit>(m_home->window(), "setupAnswer3")->text(), u"6:60 AM"_s);
        QVERIFY(childNamed<InlineMessage>(m_home->window(), "setupMessage")->text().contains(u"6:60"));
        m_home->replaceText(u"6:00 AM\n"_s);
        m_home->openTracker(u"Sleep"_s);
        const auto *reminder = childNamed<QWidget>(m_home->window(), "noticeButton");
        WAIT_VERIFY(reminder->isVisible());

        m_home->trigger("todayPageAction");
        QVERIFY(!reminder->isVisible());
        m_home->activate("reminderDoneButton");
        WAIT_VERIFY(m_home->window().state().dueReminders().isEmpty());
        WAIT_VERIFY(visibleChildren<QLabel>(m_home->window(), "cardValue").first()->text().contains(u'2'));
    }

    void wholeDayIsRecordedOnToday()
    {
        for (const QString &id :
             {u"glucose"_s, u"habit"_s, u"medication"_s, u"money"_s, u"mood"_s, u"weight"_s})
            m_home->chooseTemplate(id);
        m_home->trigger("todayPageAction");
        WAIT_COMPARE(m_home->window().state().summaries().size(), 6);
        WAIT_COMPARE(visibleChildren<QLabel>(m_home->window(), "cardName").size(), 6);
        m_home->press(Qt::SHIFT | Qt::Key_Backtab);
        m_home->type(u" 95\n\t\t"_s); // Fasting
        m_home->press(Qt::Key_Left);
        m_home->type(u" "_s); // The habit, yesterday
        m_home->press(Qt::Key_Right);
        m_home->type(u" \t\n\t\t84/2\tFood\n1\tfo\n\t\t\t"_s);
        m_home->press(Qt::Key_Right);
        m_home->type(u"  \t172\n"_s);

        QStringList stored;
        const TrackerList trackers = *m_home->store().trackers();
        for (const Entry &entry : *m_home->store().entries())
            stored += u"%1 %2 %3"_s
                          .arg(trackers.forId(entry.fields.trackerId).name,
                               entry.fields.values.first().toString(), entry.fields.label)
                          .trimmed();
        stored.sort();
        QCOMPARE(
            stored.join(u", "),
            u"Glucose 95 mg/dL Fasting, Habit 1, Habit 1, Medication 1, Money 1 USD Food, Money 42 USD Food, Mood 2, Weight 172 lb"_s);
        QCOMPARE(m_home->store().entries()->last().fields.recordedAt, EntryTime(daysAgo(1).date()));
    }

    void uncheckingRemovesChecksOfBothDevicesAndKeepsNote()
    {
        m_home->chooseTemplate(u"habit"_s);
        m_home->type(u"\n"_s);
        EntryFields second = m_home->store().entries()->first().fields;
        second.note = u"In the rain"_s;
        QVERIFY(m_home->store().addEntry(checked(second)));
        m_home->trigger("todayPageAction");
        m_home->press(Qt::Key_Tab);
        WAIT_VERIFY(m_home->focusWidget()->accessibleName().contains(
            QCoreApplication::translate("CalendarRenderer", "done")));
        m_home->type(u" "_s);
        const QList<Entry> entries = *m_home->store().entries();
        QCOMPARE(entries.size(), 1);
        QVERIFY(entries.first().fields.values.isEmpty() && entries.first().fields.note == second.note);
    }

    void chosenUnitAppliesToFirstEntryAndAnswersAreKept()
    {
        m_home->chooseTemplate(u"glucose"_s);
        m_home->tabTo("setupAnswer1");
        m_home->press(Qt::Key_Down);
        WAIT_COMPARE(m_home->window().state().trackers().listed().first().fields[0].unit, u"mmol/L"_s);
        m_home->answerQuestion(2, u"4-10"_s);
        m_home->trigger("todayPageAction");
        m_home->openTracker(u"Glucose"_s);
        m_home->type(u"5.6\n"_s);
        QCOMPARE(m_home->store().entries()->first().fields.values.first(), quantity("5.6", "mmol/L"));
        m_home->activate("setupSaveButton");
        WAIT_COMPARE(m_home->figures({u"inTarget"_s}), u"100%"_s);
    }

    void unitAnswerAfterFirstEntryAsksAboutThatEntry()
    {
        m_home->chooseTemplate(u"weight"_s);
        m_home->type(u"84\n"_s);
        WAIT_COMPARE(m_home->figures({u"latest"_s}), u"84.0 lb"_s);
        m_home->tabTo("setupAnswer1");
        m_home->press(Qt::Key_Home);
        m_home->answerQuestion(2, u"1.75\n"_s);
        WAIT_VERIFY(m_home->driver().dialog<QDialog>());
        childNamed<QAbstractButton>(m_home->window(), "correctButton")->click();
        m_home->activate("acceptButton");
        WAIT_COMPARE(m_home->figures({u"latest"_s, u"calculated"_s}), u"84.0 kg | 27.4"_s);
        QVERIFY(childNamed<QWidget>(m_home->window(), "setupPanel")->isHidden());
    }

    void dayGridShowsDaysBeforeDenseReadings()
    {
        m_home->createTracker(u"sleep"_s);
        m_home->enterDays({u"7:30"_s, u"8"_s});
        const EntryFields today = m_home->store().entries()->first().fields;
        QVERIFY(m_home->store().addEntries(QList<CheckedEntry>(2000, checked(today))).has_value());
        m_home->trigger("enterDaysAction");
        m_home->press(Qt::ALT | Qt::Key_F);
        m_home->replaceText(daysAgo(30).toString(u"M/d/yyyy") + u'\n');
        const QAbstractItemModel *grid = childNamed<QTableView>(m_home->window(), "dayGrid")->model();
        WAIT_VERIFY(grid->index(29, grid->columnCount() - 1).data().toString().contains(u"7:30"));
        m_home->press(Qt::Key_Escape);
    }

    void paperLogIsCopiedInOneStep()
    {
        m_home->createTracker(u"sleep"_s);
        m_home->enterDays(u"7h 30m|23:15-6:45|7.5|7:30|8|8|8|8|8|7|7|7|7|7"_s.split(u'|'));
        WAIT_COMPARE(m_home->tableValues(),
                     u"7:00 7:00 7:00 7:00 7:00 8:00 8:00 8:00 8:00 8:00 7:30 7:30 7:30 7:30"_s);
        QCOMPARE(m_home->store().entries()->last().fields.recordedAt.date(), daysAgo(13).date());

        m_home->trigger("enterDaysAction");
        m_home->type(u"7:30\n"_s);
        m_home->press(Qt::ALT | Qt::Key_A);
        WAIT_VERIFY(childNamed<InlineMessage>(*m_home->driver().dialog<QDialog>(), "errorMessage")
                        ->text()
                        .contains(QCoreApplication::translate("daybook::DayGridDialog",
                                                              "This day already has such an entry.")));
        m_home->press(Qt::Key_Delete);
        m_home->press(Qt::Key_Escape);

        m_home->chooseFromMenuBar(&m_home->driver().action("undoAction"));
        WAIT_COMPARE(m_home->trackers(), u"Sleep 0"_s);
    }

    void olderEntriesAreShown_data()
    {
        QTest::addColumn<QString>("source");
        QTest::addColumn<QString>("values");
        QTest::newRow("form") << u"form"_s << u"71.0"_s;
        QTest::newRow("editor") << u"editor"_s << u"70.0"_s;
        QTest::newRow("grid") << u"grid"_s << u"70.0 72.0 71.0"_s;
        QTest::newRow("import") << u"import"_s << u"70.0 72.0 71.0"_s;
    }

    void olderEntriesAreShown()
    {
        QFETCH(QString, source);
        QFETCH(QString, values);
        m_home->createTracker(u"weight"_s);
        m_home->type(u"70\n"_s);
        WAIT_COMPARE(m_home->tableValues(), u"70.0"_s);
        if (source == u"form") {
            m_home->addEntry(u"71"_s, daysAgo(40));
        } else if (source == u"editor") {
            m_home->driver().selectEntry(m_home->store().entryIds()->first());
            m_home->driver().trigger("editAction");
            m_home->focusWidget()->window()->findChild<TimestampEdit *>()->setFocus(Qt::TabFocusReason);
            m_home->type(daysAgo(40).toString(u"M/d/yyyy h:mm AP") + u'\n');
        } else if (source == u"grid") {
            QStringList days(41);
            days[0] = u"71"_s;
            days[39] = u"72"_s;
            m_home->enterDays(days);
        } else {
            QGuiApplication::clipboard()->setText(u"Date,Weight (lb)\n%1,71\n%2,72\n"_s.arg(
                daysAgo(40).date().toString(Qt::ISODate), daysAgo(1).date().toString(Qt::ISODate)));
            m_home->driver().trigger("pasteEntriesAction");
            auto *button = childNamed<QPushButton>(*m_home->driver().dialog<QDialog>(), "importButton");
            WAIT_VERIFY(button->isEnabled());
            button->click();
        }
        WAIT_VERIFY(
            m_home->window().findChild<PeriodSelector *>()->period().range.contains(daysAgo(40).date()));
        WAIT_COMPARE(m_home->tableValues(), values);
    }

    void undoKeyAppliesToEntryUnlessTextWasTyped_data()
    {
        QTest::addColumn<QString>("templateId");
        // S is Ctrl+Enter.
        // Z and Y are Undo and Redo, H repeats a held Ctrl+Z, F focuses the search, and O opens Today.
        QTest::addColumn<QString>("keys");
        QTest::addColumn<int>("entryCount");
        QTest::addColumn<QString>("text");
        const auto row = [](const char *name, const char *templateId, const char *keys, int entryCount,
                            const char *text = "") {
            QTest::newRow(name) << QString::fromLatin1(templateId) << QString::fromLatin1(keys) << entryCount
                                << QString::fromLatin1(text);
        };
        row("entry", "weight", "72\nZ", 0);
        row("two entries", "weight", "72\n73\nZZ", 0);
        row("entry, held key", "weight", "72\n73\nZHH", 1);
        row("redo of entry", "weight", "72\nZY", 1);
        row("text", "weight", "72\n7ZZZ", 1);
        row("text, held key", "weight", "72\n7ZHH", 1);
        row("text, on a check box", "electricity", "1430\n5\tZF", 1);
        row("redo of text", "weight", "72\nZ7ZYY", 0, "7");
        row("default value", "habit", "\nZ", 0);
        row("several fields", "blood-pressure", "120/80 64\nZ", 0);
        row("text in previous field", "blood-pressure", "120/80 64\n130/ZZ", 1);
        row("note", "journal", "rainSZ", 0);
        row("empty search", "weight", "72\nFZ", 0);
        row("search text", "weight", "72\nF7ZZ", 1);
        row("card", "weight", "O72\nZ", 0);
        row("text in card", "weight", "O72\n7ZZ", 1);
    }

    void undoKeyAppliesToEntryUnlessTextWasTyped()
    {
        QFETCH(QString, templateId);
        QFETCH(const QString, keys);
        m_home->chooseTemplate(templateId);
        for (const QChar key : keys) {
            switch (key.unicode()) {
            case u'Z': m_home->press(Qt::CTRL | Qt::Key_Z); break;
            case u'Y': m_home->press(Qt::CTRL | Qt::SHIFT | Qt::Key_Z); break;
            case u'S': m_home->press(Qt::CTRL | Qt::Key_Return); break;
            case u'H':
                QTest::simulateEvent(m_home->focusWidget(), true, Qt::Key_Z, Qt::ControlModifier, {}, true);
                break;
            case u'F': m_home->trigger("findAction"); break;
            case u'O':
                m_home->trigger("todayPageAction");
                WAIT_COMPARE(m_home->focusWidget()->objectName(), u"cardInput"_s);
                break;
            default: m_home->type(key);
            }
        }
        QTEST(int(m_home->store().entryIds()->size()), "entryCount");
        QVERIFY(m_home->store().trackers()->listed().size() == 1); // Undo has not removed the tracker.
        const QWidget *focused = m_home->focusWidget();
        if (const auto *edit = qobject_cast<const QLineEdit *>(focused)) {
            QTEST(edit->text(), "text");
        } else { // The check box of a habit, or the text area of a journal.
            const auto *form = m_home->window().findChild<EntryForm *>();
            QVERIFY(form->isAncestorOf(focused) && !form->hasUnsavedChanges() && !form->hasJournalText());
        }
    }

    void formKeepsItsDate()
    {
        m_home->createTracker(u"money"_s);
        m_home->type(u"$8"_s);
        m_home->tabTo("timePresetComboBox");
        m_home->press(Qt::Key_End);
        m_home->type(monthsAgo(1, 5, 9).toString(u"M/d/yyyy h:mm AP"));
        m_home->tabTo("keepTimeButton");
        m_home->type(u" "_s);
        m_home->tabTo("quickEntryValue");
        m_home->type(u"\n12.50+3.20\n"_s);

        WAIT_COMPARE(m_home->figures({u"total"_s}), u"$23.70"_s);
        const QDate day = monthsAgo(1, 5).date();
        QCOMPARE(m_home->store().entryIds({.from = day, .to = day})->size(), 2);
    }

    void habitIsCheckedAndSkippedInCalendar()
    {
        m_home->chooseTemplate(u"habit"_s);
        m_home->tabTo("setupAnswer2");
        m_home->press(Qt::Key_Down);
        m_home->tabTo(qPrintable(u"setupWeekday%1"_s.arg(daysAgo(1).date().dayOfWeek())));
        m_home->type(u" \n"_s);
        const auto *calendar = m_home->window().findChild<HabitCalendar *>();
        WAIT_VERIFY(calendar->isVisible() && !m_home->figures({u"streak"_s}).isEmpty());
        m_home->tabTo("habitCalendar");
        // Yesterday is not scheduled, and the day before is skipped.
        for (const auto &[key, state] :
             {std::pair(" ", "done"), {"", "day off"}, {"s", "skipped"}, {" ", "done"}}) {
            m_home->type(QLatin1StringView(key));
            WAIT_VERIFY(calendar->accessibleDescription().contains(
                QCoreApplication::translate("CalendarRenderer", state)));
            m_home->press(Qt::Key_Left);
        }
        WAIT_COMPARE(m_home->figures({u"streak"_s}),
                     QCoreApplication::translate("FigureText", "%Ln day(s)", nullptr, 2));

        m_home->press(Qt::Key_End);
        m_home->type(u" "_s);
        WAIT_COMPARE(m_home->trackers(), u"Habit 1"_s);
    }

    void weightLossShowsWayToGoal()
    {
        m_home->chooseTemplate(u"weight"_s);
        m_home->trigger("editTrackerAction");
        m_home->tabTo("goalEdit");
        m_home->type(u"75\t"_s + daysAgo(14).toString(u"M/d/yyyy") + u'\n');
        m_home->addEntry(u"82.0"_s, daysAgo(14));
        m_home->type(u"79.8\n"_s);

        WAIT_COMPARE(m_home->figures({u"progress"_s, u"goal"_s, u"rate"_s, u"inTarget"_s}),
                     u"2.2 lb | 31% | −1.1 lb | "_s);
        WAIT_COMPARE(m_home->tableValues(), u"79.8 82.0"_s);
        const QModelIndex value = m_home->table().model()->index(0, EntryTableModel::Value);
        QVERIFY(!value.data(Qt::AccessibleTextRole).toString().contains(u"above"));
    }

    void secondReminderOfDayStaysUntilSkipped()
    {
        m_home->chooseTemplate(u"blood-pressure"_s);
        m_home->answerQuestion(2, u"5:00 AM, 11:00 AM\n"_s);
        m_home->addEntry(u"120/80"_s, {QDate::currentDate(), {5, 10}});
        m_home.emplace(m_folder->filePath(u"home"_s));
        WAIT_VERIFY(!m_home->window().state().summaries().isEmpty());
        QCOMPARE(m_home->window().state().dueReminders().size(), 1); // A later row would move the page.
        QVERIFY(visibleChildren<QLabel>(m_home->window(), "dueText").first()->text().contains(u"5:10"));
        m_home->activate("reminderDoneButton"); // A reading needs its values.
        QCOMPARE(m_home->trackers(), u"Blood Pressure 1"_s);
        QVERIFY(qobject_cast<QLineEdit *>(m_home->focusWidget()));
        m_home->activate("reminderSkipButton");
        QVERIFY(m_home->window().state().dueReminders().isEmpty());

        m_home->activate("acceptReminderOfferButton");
        QVERIFY(childNamed<QWidget>(m_home->window(), "reminderOfferBanner")->isHidden());
        QVERIFY(m_home->window().desktop().options().keepsRunning);
        for (const bool starts : {false, true}) {
            m_home->trigger("settingsAction");
            m_home->tabTo("startAtLoginCheckBox");
            m_home->type(u" \n"_s);
            QCOMPARE(fileContents(m_folder->filePath(u"autostart/org.daybook.Daybook.desktop"_s))
                         .contains(" --background "),
                     starts);
        }
    }

    void dosesAreSettledInRemindersAndCorrectedInTable()
    {
        m_home->chooseTemplate(u"medication"_s);
        m_home->answerQuestion(2, u"50 mg\t12:00 AM"_s);
        m_home->answerQuestion(5, daysAgo(2).toString(u"M/d/yyyy") + u"\t5\n"_s);
        m_home.emplace(m_folder->filePath(u"home"_s));
        WAIT_COMPARE(m_home->window().state().dueReminders().size(), 1);
        m_home->openTracker(u"Medication"_s);
        m_home->activate("reminderSkipButton");
        WAIT_COMPARE(m_home->figures({u"dosesTaken"_s}), u"0 of 3 taken"_s);
        WAIT_VERIFY(m_home->window().state().dueReminders().isEmpty());

        auto *table = childNamed<QTableWidget>(m_home->window(), "doseTable");
        QCOMPARE(table->item(0, 1)->text(), u"Skipped"_s);
        QCOMPARE(table->item(1, 1)->text(), u"Not recorded"_s);
        table->setFocus();
        table->setCurrentCell(1, 1);
        m_home->press(Qt::Key_Return);
        m_home->chooseFromMenu([](const QAction *item) { return item->text() == u"Taken on Time"; });
        WAIT_COMPARE(m_home->figures({u"dosesTaken"_s}), u"1 of 3 taken"_s);
        const EntryFields dose = m_home->store().entries()->first().fields;
        QCOMPARE(dose.recordedAt.date(), daysAgo(1).date());
        QCOMPARE(dose.value(u"doses"_s), quantity("50", "mg"));

        m_home->activate("refillButton"); // Five tablets last less than a week.
        m_home->type(u"30\n"_s);
        WAIT_COMPARE(m_home->figures({u"stock"_s}), u"30 × 50 mg"_s);
        WAIT_VERIFY(visibleChildren<QLabel>(m_home->window(), "dueText").isEmpty());
    }

    void transferAndSplitAreTypedAndJoined()
    {
        m_home->createTracker(u"money"_s);
        childNamed<QCheckBox>(m_home->window(), "quickEntryTransfer")->click();
        m_home->type(u"500\n"_s);
        m_home->type(u"83.60"_s);
        childNamed<QCheckBox>(m_home->window(), "quickEntrySplit")->click();
        m_home->type(u"Food\t61.10\tHome\t20\n"_s);
        QCOMPARE(m_home->store().entries()->size(), 1); // The parts do not add up.
        QCOMPARE(m_home->focusWidget()->objectName(), u"splitAmount2"_s);
        m_home->replaceText(u"22.50\n"_s);
        QCOMPARE(m_home->store().entries()->first().fields.parts.value(u"Home"_s), number("22.5"));
        m_home->type(u"85\n"_s);
        WAIT_COMPARE(m_home->figures({u"total"_s}), u"$168.60"_s);
        WAIT_COMPARE(m_home->tableValues(), u"85.00 83.60 → 500.00"_s);

        m_home->trigger("findAction");
        m_home->press(Qt::Key_Down);
        m_home->press(Qt::SHIFT | Qt::Key_Down);
        m_home->trigger("joinPaymentsAction");
        WAIT_COMPARE(m_home->figures({u"total"_s}), u"$85.00"_s);
        m_home->chooseFromMenuBar(&m_home->driver().action("undoAction"));
        WAIT_COMPARE(m_home->figures({u"total"_s}), u"$168.60"_s);
    }

    void otherSideOfTransferIsMarked()
    {
        m_home->createTracker(u"money"_s);
        m_home->type(u"20\n"_s);
        EntryFields bill = m_home->store().entries()->first().fields;
        bill.setValue(u"amount"_s, Quantity(number("500"), bill.value(u"amount"_s)->unit));
        bill.importedRow = RecordId(QUuid::createUuid());
        bill.bookingDate = bill.recordedAt.date();
        EntryFields repayment{.trackerId = bill.trackerId, .recordedAt = bill.recordedAt};
        repayment.setValue(transferKey, Quantity(number("-500"), bill.value(u"amount"_s)->unit));
        QVERIFY(m_home->store().addEntry(checked(bill)));
        QVERIFY(m_home->store().addEntry(checked(repayment)));
        WAIT_COMPARE(m_home->figures({u"total"_s}), u"$520.00"_s);
        m_home->answer("Mark as Transfer");
        WAIT_COMPARE(m_home->figures({u"total"_s}), u"$20.00"_s);
    }

    void budgetHasIncomeAndRecurringRent()
    {
        m_home->createTracker(u"money"_s);
        m_home->type(u"2000\n"_s);
        WAIT_COMPARE(m_home->tableValues(), u"2,000.00"_s);
        m_home->trigger("findAction");
        m_home->press(Qt::Key_Down);
        m_home->press(Qt::CTRL | Qt::Key_A);
        m_home->trigger("markAsIncomeAction");
        m_home->trigger("recurringEntriesAction");
        m_home->type(u"900\n"_s); // It starts today.
        m_home->press(Qt::Key_Escape);

        WAIT_COMPARE(m_home->dueCount(), 1);
        QCOMPARE(m_home->trackers(), u"Money 1"_s);
        m_home->activate("addDueButton");

        const QStringList ids{u"total"_s, u"income"_s, u"balance"_s};
        WAIT_COMPARE(m_home->figures(ids), u"$900.00 | $2,000.00 | +$1,100.00"_s);
        m_home->chooseFromMenuBar(&m_home->driver().action("undoAction"));
        WAIT_COMPARE(m_home->figures(ids), u"$0.00 | $2,000.00 | +$2,000.00"_s);
        WAIT_COMPARE(m_home->dueCount(), 1);

        m_home->trigger("findAction");
        m_home->press(Qt::Key_Down);
        m_home->press(Qt::CTRL | Qt::Key_A);
        m_home->trigger("markAsRefundAction");
        WAIT_COMPARE(m_home->store().entries()->first().fields.value(u"amount"_s), quantity("-2000", "USD"));
        m_home->trigger("markAsSpendingAction");
        WAIT_COMPARE(m_home->figures(ids.first(2)), u"$2,000.00 | "_s);
    }

    void dueItemsAreEditedSkippedAndAdded()
    {
        m_home->receive(rent({}, daysAgo(4)));
        WAIT_COMPARE(m_home->dueCount(), 5); // on Today
        m_home->activate("editDueButton");
        m_home->replaceText(u"950\n"_s);
        WAIT_COMPARE(m_home->dueCount(), 4);

        m_home->storeEntries("Other", 1);
        m_home->openTracker(u"Other"_s);
        QCOMPARE(m_home->dueCount(), 0);
        m_home->openTracker(u"Rent"_s);
        for (const int count : {3, 2}) {
            m_home->activate("skipDueButton");
            WAIT_COMPARE(m_home->dueCount(), count);
        }
        m_home->activate("addAllDueButton");
        WAIT_COMPARE(m_home->dueCount(), 0);
        WAIT_COMPARE(m_home->tableValues(), u"900 900 950"_s);
        for (const int count : {2, 3, 4}) {
            m_home->driver().trigger("undoAction");
            WAIT_COMPARE(m_home->dueCount(), count);
        }
    }

    void typedRentIsNotAddedAgain()
    {
        const Tracker tracker = rent({.dayOfMonth = 1}, monthsAgo(1));
        QVERIFY(
            m_home->store().addEntry(checked(entryOf(tracker, monthsAgo(1, 2).date(), {"900"})), tracker));
        WAIT_COMPARE(m_home->dueCount(), 2);
        m_home->activate("addAllDueButton");
        WAIT_COMPARE(m_home->dueCount(), 1);
        m_home->activate("useSimilarButton");
        WAIT_COMPARE(m_home->dueCount(), 0);
        QCOMPARE(m_home->trackers(), u"Rent 2"_s);
    }

    void nothingIsDueForInactiveDays_data()
    {
        QTest::addColumn<TrackerState>("state");
        QTest::newRow("archived") << TrackerState::Archived;
        QTest::newRow("deleted") << TrackerState::Deleted;
    }

    void nothingIsDueForInactiveDays()
    {
        QFETCH(TrackerState, state);
        Tracker tracker = rent({}, daysAgo(14));
        QVERIFY(m_home->store().addEntry(checked(entryOf(tracker, daysAgo(20).date(), {"5"})), tracker));
        m_home->openTracker(tracker.name);
        WAIT_COMPARE(m_home->dueCount(), 15);
        tracker = m_home->store().trackers()->forId(tracker.id);
        tracker.setState(state, daysAgo(14).date());
        m_home->receive(tracker);
        WAIT_COMPARE(m_home->dueCount(), 0);
        if (state == TrackerState::Archived)
            m_home->trigger("archiveTrackerAction");
        else
            m_home->answer("Restore Tracker");
        WAIT_COMPARE(m_home->dueCount(), 2); // The last active day, and today.
        QCOMPARE(m_home->trackers(), u"Rent 1"_s);
    }

    void mergeKeepsSettingsAndAsksAboutContradictions()
    {
        Tracker older = newTracker(simple("Power", TrackerKind::Meter), Instant());
        Tracker newer = newTracker(older);
        older.reminder = Reminder{{QTime(20, 0)}};
        older.fields[0].maximum = quantity("300");
        newer.reminder = Reminder{{QTime(21, 0)}};
        newer.fields[0].tariffs = {{.price = Rational(3, 10), .currency = u"EUR"_s}};
        m_home->receive(older);
        m_home->receive(newer);
        m_home->openTracker(u"Power"_s);
        m_home->answer("Merge…");
        m_home->press(Qt::Key_Return);
        QCOMPARE(m_home->focusWidget()->objectName(), u"keepTargetButton"_s);
        WindowDriver::click(m_home->window(), "keepSourceButton");
        m_home->press(Qt::Key_Return);

        WAIT_COMPARE(m_home->trackers(), u"Power 0"_s);
        const Tracker merged = m_home->store().trackers()->listed().first();
        QCOMPARE(merged.id, older.id);
        QCOMPARE(merged.reminder, newer.reminder);
        QCOMPARE(merged.fields[0].maximum, quantity("300"));
        QCOMPARE(merged.fields[0].tariffs, newer.fields[0].tariffs);
    }

    void namesakeFieldsAreCombined()
    {
        Tracker food = simple("Food", TrackerKind::Amount);
        food.fields = {{u"a"_s, u"Fat"_s, u"g"_s}, {u"b"_s, u"Fat"_s, u"g"_s}};
        m_home->receive(food);
        const QDate today = QDate::currentDate();
        QVERIFY(m_home->store().addEntries(
            {checked(entryOf(food, today, {"10"})), checked(entryOf(food, today, {nullptr, "5"}))}));
        m_home->openTracker(food.name);
        m_home->answer("Combine");
        WAIT_COMPARE(m_home->figures({u"total"_s}), u"15 g"_s);
    }

    void leftOutValuesAreNamedAndCorrected()
    {
        m_home->storeEntries("Water", 3);
        m_home->openTracker(u"Water"_s);
        m_home->trigger("editTrackerAction");
        m_home->tabTo("unitEdit");
        m_home->type(u"glasses\n"_s);
        WAIT_COMPARE(m_home->focusWidget()->objectName(), u"correctButton"_s);
        m_home->press(Qt::Key_Up);
        m_home->press(Qt::Key_Return);

        m_home->answer<OmissionNotice>("Correct the Unit…");
        const auto *notice = m_home->window().findChild<OmissionNotice *>();
        QVERIFY(notice->text().contains(u'3'));
        WAIT_COMPARE(m_home->focusWidget()->objectName(), u"unitComboBox"_s);
        m_home->activate("acceptButton");
        WAIT_COMPARE(m_home->figures({u"average"_s}), u"2 glasses"_s);
        QVERIFY(notice->isHidden());
    }

    void storedCurrencySymbolIsReplacedEverywhere()
    {
        Tracker cash = simple("Cash", TrackerKind::Amount);
        cash.fields[0].unit = u"$"_s;
        cash.fields[0].maximum = quantity("100", "$");
        QVERIFY(m_home->store().addEntry(checked(entryOf(cash, QDate::currentDate(), {"8"})), cash));
        m_home->openTracker(cash.name);
        m_home->answer("Choose Currency…");
        childNamed<QComboBox>(m_home->window(), "currencyComboBox")->setCurrentText(u"CAD"_s);
        m_home->activate("acceptButton");
        WAIT_VERIFY(m_home->window().findChild<TrackerNotice *>()->isHidden());
        QCOMPARE(m_home->store().entries()->first().fields.values.first(), quantity("8", "CAD"));
        QCOMPARE(m_home->store().trackers()->forId(cash.id).fields[0].maximum, quantity("100", "CAD"));
    }

    void unlikelyEntryIsMarkedUntilKept()
    {
        m_home->createTracker(u"weight"_s);
        m_home->addEntry(u"172"_s, daysAgo(1));
        const Tracker weight = m_home->store().trackers()->listed().first();
        QVERIFY(m_home->store().addEntry(checked(entryOf(weight, QDate::currentDate(), {"1728"}))));
        const auto isMarked = [this] {
            return m_home->table()
                .model()
                ->index(0, EntryTableModel::Value)
                .data(EntryTableModel::UnlikelyRole)
                .toBool();
        };
        WAIT_VERIFY(isMarked());
        m_home->answer("Keep");
        WAIT_VERIFY(!isMarked() && m_home->window().findChild<TrackerNotice *>()->isHidden());
        QVERIFY(m_home->store().entries()->first().fields.isConfirmed);
    }

    void budgetLimitsNegativeSpending()
    {
        Tracker bank = simple("Bank");
        bank.kind = TrackerKind::Amount;
        bank.targetPeriod = PeriodUnit::Month;
        bank.fields.first().unit = u"USD"_s;
        bank.fields.first().decimals = 2;
        bank.fields.first().maximum = quantity("800", "USD");
        QVERIFY(m_home->store().saveTracker(bank));
        m_home->openTracker(bank.name);
        m_home->trigger("newEntryAction");
        m_home->type(u"-1000\n3000\n"_s);
        WAIT_COMPARE(m_home->tableValues(), u"3,000.00 -1,000.00"_s);
        m_home->trigger("findAction");
        m_home->press(Qt::Key_Down);
        m_home->press(Qt::Key_Down);
        m_home->press(Qt::Key_Up);
        m_home->trigger("markAsIncomeAction"); // The other entry shows the sign of spending.

        WAIT_COMPARE(m_home->figures({u"target"_s, u"balance"_s}), u"$200.00 | +$2,000.00"_s);
    }

    void electricityHasCost()
    {
        m_home->createTracker(u"electricity"_s);
        m_home->addEntry(u"1000"_s, twoYearsAgo(1, 1));
        m_home->addEntry(u"1310"_s, twoYearsAgo(2, 1));
        m_home->trigger("pricesAction");
        m_home->type(u"0.30\t12"_s);
        m_home->tabTo("addPriceButton");
        m_home->type(u' ' + twoYearsAgo(1, 16).toString(u"M/d/yyyy") + u"\t0.40\n"_s);

        WAIT_COMPARE(m_home->figures({u"total"_s, u"cost"_s}), u"310 kWh | $121.00"_s);
    }

    void bmiAndFuelEconomyAreCalculated()
    {
        m_home->chooseTemplate(u"weight"_s);
        m_home->answerQuestion(2, u"1.80\n"_s);
        m_home->type(u"72kg\n"_s);
        WAIT_COMPARE(m_home->figures({u"calculated"_s}), u"22.2"_s);

        m_home->createTracker(u"car"_s);
        m_home->type(u"1000/9\n1500/10\n1600/5\n"_s);
        WAIT_COMPARE(m_home->figures({u"average"_s}), u"40.00 mpg (US)"_s); // The mean of the tanks is 35.
    }

    void noteIsMarkedInChart()
    {
        m_home->createTracker(u"mood"_s);
        m_home->type(u"4"_s);
        m_home->tabTo("quickEntryNote");
        m_home->type(u"Started new tablets\n"_s);

        const auto *chart = m_home->window().findChild<ChartView *>();
        WAIT_VERIFY(chart->accessibleDescription().contains(u"Started new tablets"));
    }

    void sleepIsComparedWithMood()
    {
        m_home->createTracker(u"mood"_s);
        m_home->enterDays(u"3 2 4 4 2 5 3 3 3 1 3 5 2 4"_s.split(u' '));
        m_home->createTracker(u"sleep"_s);
        m_home->enterDays(u"7 6 8 7 5 9 6 7 8 5 6 8 7 9"_s.split(u' '));

        m_home->trigger("compareAction");
        const QDialog *dialog = m_home->driver().dialog<QDialog>();
        QVERIFY(dialog);
        const auto sentenceFor = [](int dayCount) {
            return FieldComparison::tr("Both values are known for %Ln day(s). Other days are left out.",
                                       nullptr, dayCount);
        };
        WAIT_COMPARE(visibleText(*dialog, "comparisonSentence"), sentenceFor(14));
        m_home->tabTo("dayComboBox");
        m_home->press(Qt::Key_Down);
        WAIT_COMPARE(visibleText(*dialog, "comparisonSentence"), sentenceFor(13));
    }

    void habitIsComparedWithMood()
    {
        m_home->createTracker(u"mood"_s);
        m_home->enterDays(u"5 2 4 1 3"_s.split(u' '));
        m_home->chooseTemplate(u"count"_s);
        m_home->enterDays({u"1"_s, {}, u"1"_s, {}, u"1"_s});

        m_home->trigger("compareAction");
        const QDialog *dialog = m_home->driver().dialog<QDialog>();
        QVERIFY(dialog);
        WAIT_VERIFY(visibleText(*dialog, "comparisonSentence")
                        .contains(QRegularExpression(uR"(4\.5 \(2 .*\n.*1\.5 \(2 )"_s)));
    }

    void habitIsPausedAndResumed()
    {
        m_home->chooseTemplate(u"habit"_s);
        const auto pausedCount = [this] {
            return m_home->store().trackers()->listed().first().skippedDays.size();
        };
        m_home->trigger("pauseHabitAction");
        m_home->replaceText(daysAgo(3).toString(u"M/d/yyyy") + u'\n');
        QCOMPARE(pausedCount(), 10);
        m_home->trigger("undoAction");
        WAIT_COMPARE(pausedCount(), 0);
        m_home->trigger("redoAction");
        WAIT_COMPARE(m_home->window().state().trackers().listed().first().skippedDays.size(), 10);

        m_home->trigger("pauseHabitAction");
        m_home->activate("resumeButton");
        QCOMPARE(pausedCount(), 3);

        const QDate vacation = QDate::currentDate().addDays(100);
        m_home->trigger("pauseHabitAction");
        m_home->replaceText(vacation.toString(u"MMM d") + u'\t');
        m_home->replaceText(vacation.toString(u"MMM d") + u'\n');
        QVERIFY(m_home->store().trackers()->listed().first().skippedDays.contains(vacation));
    }

    void journalCardSavesNoteWithMoodAndPageChartsIt()
    {
        m_home->chooseTemplate(u"journal"_s);
        const auto *chart = m_home->window().findChild<ChartView *>();
        QVERIFY(!chart->isVisible());
        m_home->trigger("todayPageAction");
        WAIT_COMPARE(m_home->focusWidget()->objectName(), u"cardInput"_s);
        const auto moods =
            visibleChildren<QPushButton>(*childNamed<QWidget>(m_home->window(), "cardChoices"));
        QCOMPARE(moods.size(), 5);
        for (const QString &note : {u"secret"_s, u"another secret"_s}) {
            m_home->type(note);
            moods[3]->click();
            moods[3]->click();
        }
        const QList<Entry> entries = *m_home->store().entries();
        QCOMPARE(entries.size(), 2);
        for (const Entry &entry : entries)
            QVERIFY(entry.fields.note.endsWith(u"secret") && entry.fields.values.first().toString() == u"4");
        WAIT_COMPARE(m_home->window().state().summaries().cbegin()->sparkline.size(), 2);
        for (const QLabel *label : visibleChildren<QLabel>(m_home->window()))
            QVERIFY(!label->text().contains(u"secret"));

        m_home->openTracker(u"Journal"_s);
        WAIT_COMPARE(chart->chartData().items().size(), 2);
        QVERIFY(chart->isVisible() && m_home->table().height() > 2 * chart->height());
    }

    void searchShowsNumberAndSumOfItsHits()
    {
        m_home->createTracker(u"money"_s);
        m_home->type(u"12.50\tfood\t\n100\tbus\t\n30\tfood\t\n"_s);
        const auto summary = [this] { return visibleText(m_home->window(), "selectionSummary"); };
        m_home->trigger("findAction");
        m_home->type(u"food"_s);
        WAIT_VERIFY(summary().startsWith(u"2 ") && summary().contains(u"$42.50"));
        QVERIFY(
            m_home->store().addEntry(checked(m_home->store().entries({.search = u"30"_s})->first().fields)));
        WAIT_VERIFY(summary().startsWith(u"3 ") && summary().contains(u"$72.50"));
        m_home->trigger("allEntriesAction");
        WAIT_COMPARE(summary(), QString());
        m_home->trigger("findAction");
        m_home->type(u"money"_s);
        WAIT_VERIFY(summary().startsWith(u"4 ") && summary().contains(u"$172.50"));
    }

    void glucoseIsFilteredByLabel()
    {
        m_home->createTracker(u"glucose"_s);
        m_home->type(u"95\t\tfasting\t\n170\t\tmeal\t\n99\t\tfasting\t\n160\t\tmeal\t\n"_s);
        WAIT_COMPARE(m_home->figures({u"average"_s}), u"131 mg/dL"_s);

        m_home->tabTo("labelComboBox");
        m_home->press(Qt::Key_Down);
        WAIT_COMPARE(m_home->figures({u"average"_s}), u"97 mg/dL"_s);
        m_home->press(Qt::Key_Down);
        WAIT_COMPARE(m_home->figures({u"average"_s}), u"165 mg/dL"_s);
        WAIT_COMPARE(m_home->tableValues(), u"160 170"_s);
        m_home->trigger("reportAction");
        QCOMPARE(m_home->driver().dialog<ReportDialog>()->request().label, u"meal"_s);
    }

    void searchFindsValuesInOtherPeriods()
    {
        m_home->createTracker(u"money"_s);
        m_home->addEntry(u"42.50"_s, monthsAgo(2));
        m_home->type(u"142\n"_s);
        m_home->trigger("findAction");
        m_home->type(u"42"_s);
        WAIT_VERIFY(childNamed<QPushButton>(m_home->window(), "otherMatchesButton")->isVisible());
        WAIT_COMPARE(m_home->tableValues(), QString());
        m_home->tabTo("otherMatchesButton");
        m_home->press(Qt::Key_Space);
        WAIT_COMPARE(m_home->tableValues(), u"42.50"_s);
    }

    void trackersAreReorderedAndGrouped()
    {
        const QString heading = QCoreApplication::translate("daybook::SidebarModel", "Trackers");
        const auto rows = [this] {
            QStringList texts;
            for (int row = 0; row < m_home->sidebar().model()->rowCount(); ++row)
                texts += m_home->sidebar().model()->index(row, 0).data().toString();
            return texts.join(u'|');
        };
        for (const QString &id : {u"mood"_s, u"sleep"_s, u"weight"_s})
            m_home->createTracker(id);
        m_home->trigger("moveTrackerUpAction");
        WAIT_VERIFY(rows().contains(heading + u"|Mood|Weight|Sleep|"_s));

        m_home->activate("trackerSettingsButton");
        m_home->activate("setupEditorButton");
        m_home->press(Qt::ALT | Qt::Key_M);
        WAIT_VERIFY(childNamed<QLineEdit>(m_home->window(), "groupEdit")->isVisible());
        m_home->tabTo("groupEdit");
        m_home->type(u"Mom\n"_s);
        WAIT_VERIFY(rows().contains(heading + u"|Mood|Sleep|Mom|Weight|"_s));
    }

    void eachTidyingStepCanBeUndone()
    {
        m_home->storeEntries("kg", 50);
        m_home->storeEntries("Weight", 2);
        m_home.emplace(m_folder->filePath(u"home"_s));
        const QString initial = u"kg 50, Weight 2"_s;
        QCOMPARE(m_home->trackers(), initial);
        const auto verifyAndUndo = [&](const QString &expected) {
            WAIT_COMPARE(m_home->trackers(), expected);
            m_home->chooseFromMenuBar(&m_home->driver().action("undoAction"));
            WAIT_COMPARE(m_home->trackers(), initial);
            m_home->openTracker(u"kg"_s);
        };

        m_home->openTracker(u"kg"_s);
        m_home->renameTracker(u"Mass"_s);
        QCOMPARE(visibleText(m_home->window(), "pageTitle"), u"Mass"_s);
        verifyAndUndo(u"Mass 50, Weight 2"_s);

        m_home->trigger("mergeTrackerAction");
        m_home->press(Qt::Key_Return);
        verifyAndUndo(u"Weight 52"_s);

        m_home->trigger("archiveTrackerAction");
        QVERIFY(m_home->store().trackers()->forId(idOf("kg")).isArchived());
        verifyAndUndo(initial);
        QVERIFY(!m_home->store().trackers()->forId(idOf("kg")).isArchived());

        m_home->trigger("deleteTrackerAction");
        m_home->tabTo("acceptButton");
        m_home->press(Qt::Key_Space);
        verifyAndUndo(u"Weight 2"_s);

        WAIT_COMPARE(m_home->table().model()->rowCount(), 50);
        m_home->trigger("findAction");
        m_home->press(Qt::Key_Down);
        m_home->press(Qt::CTRL | Qt::Key_A);
        m_home->trigger("moveToTrackerAction");
        m_home->type(u"weight\n"_s);
        verifyAndUndo(u"kg 0, Weight 52"_s);
    }

    void pastMonthCanBeSortedAndExported()
    {
        const QDate march = monthsAgo((QDate::currentDate().month() + 8) % 12 + 1).date();
        m_home->storeEntries("Weight", 3, {march, {12, 0}});
        m_home->storeEntries("Weight", 1);
        m_home->storeEntries("Other", 1, {march, {12, 0}});
        WAIT_COMPARE(m_home->trackers(), u"Other 1, Weight 4"_s);
        m_home->openTracker(u"Weight"_s);

        if (march == monthsAgo(12).date()) // The menu lists only the last eleven months and this month.
            for (int i = 0; i < 13; ++i)   // Steps of 30 days.
                m_home->trigger("previousPeriodAction");
        m_home->showMonth(march.startOfDay());
        WAIT_COMPARE(m_home->tableValues(), u"1 2 3"_s);
        m_home->chooseFromMenuBar(childNamed<QMenu>(m_home->window(), "sortMenu")->menuAction());
        const QString title =
            m_home->table().model()->headerData(EntryTableModel::Value, Qt::Horizontal).toString();
        m_home->chooseFromMenu([&title](const QAction *item) { return item->text() == title; });
        WAIT_COMPARE(m_home->tableValues(), u"3 2 1"_s);

        m_home->trigger("findAction");
        m_home->press(Qt::Key_Down);
        m_home->press(Qt::CTRL | Qt::Key_Home);
        m_home->press(Qt::SHIFT | Qt::Key_Down);
        const QList<int> entryCounts{2, 3, 5}; // the selection, the view and everything
        for (int choice = 0; choice < entryCounts.size(); ++choice) {
            m_home->trigger("exportEntriesAction");
            for (int i = 0; i < choice; ++i)
                m_home->press(Qt::Key_Down);
            m_home->press(Qt::Key_Return);
            QCOMPARE(m_home->saveAs(m_folder->filePath(u"%1.csv"_s.arg(choice))).count('\n'),
                     1 + entryCounts[choice]);
        }
    }

    void settingsGuideAndAboutOpen()
    {
        m_home->trigger("settingsAction");
        m_home->tabTo("dayStartComboBox");
        m_home->type(u"4:30 AM\n"_s); // Not a full hour, so the dialog stays open.
        m_home->press(Qt::Key_Down);
        m_home->press(Qt::Key_Return);
        QCOMPARE(m_home->store().settings()->dayStartHour, 1);

        m_home->press(Qt::Key_F1);
        const auto *guide = m_home->driver().dialog<UserGuideWindow>();
        QVERIFY(guide);
        QVERIFY(!childNamed<QTextBrowser>(*guide, "guideBrowser")->document()->isEmpty());
        m_home->press(Qt::Key_Escape);

        m_home->trigger("aboutAction");
        const auto *about = m_home->driver().dialog<AboutDialog>();
        QVERIFY(about);
        QCOMPARE(childNamed<QLineEdit>(*about, "dataFolderEdit")->text(), m_folder->filePath(u"home"_s));
        QVERIFY(!childNamed<QTextBrowser>(*about, "licenseText")->document()->isEmpty());
    }

    void largeTrackerIsDeletedInBackground()
    {
        m_home->storeEntries("Steps", EditRunner::maxSynchronousEntries + 1);
        WAIT_COMPARE(m_home->trackers(), u"Steps 201"_s);
        m_home->openTracker(u"Steps"_s);

        m_home->trigger("deleteTrackerAction");
        m_home->tabTo("acceptButton");
        m_home->press(Qt::Key_Space);

        WAIT_COMPARE(m_home->focusWidget()->objectName(), u"weightTemplate"_s);
        WAIT_VERIFY(m_home->driver().action("undoAction").isEnabled());
        m_home->trigger("undoAction");
        WAIT_COMPARE(m_home->trackers(), u"Steps 201"_s);
    }

    void offlineWorkAndTrackerConflictReachSecondDevice()
    {
        const QString password = u"correct horse battery"_s;
        ServerProcess server(m_folder->filePath(u"server.sqlite"_s));
        QVERIFY(server.addAccount(u"ana"_s, password));
        QVERIFY(server.start());
        const Device work(m_folder->filePath(u"work"_s));
        for (const Device *device : {&std::as_const(*m_home), &work}) {
            device->driver().signIn(server.url(), u"ana"_s, password);
            device->driver().setWorkingOffline(true);
        }
        work.createTracker(u"habit"_s);
        enterBloodPressure();
        enterExpenses();
        enterMeterReadings();
        QVERIFY(!m_home->sidebar().currentIndex().data(Qt::DecorationRole).isNull());

        m_home->driver().setWorkingOffline(false);
        work.driver().setWorkingOffline(false);
        WAIT_COMPARE(work.trackers(), u"Blood Pressure 3, Electricity 3, Habit 0, Money 3"_s);
        WAIT_VERIFY(work.isSynced() && m_home->isSynced());
        // A page opens at the latest entry that the window knows, so wait for the last summary.
        const QAbstractItemModel &pages = *work.sidebar().model();
        WAIT_VERIFY(!pages.match(pages.index(0, 0), Qt::AccessibleTextRole, u"March"_s, 1, Qt::MatchContains)
                         .isEmpty());
        work.openTracker(u"Blood Pressure"_s);
        work.showMonth(monthsAgo(1));
        WAIT_COMPARE(work.figures(m_pressureIds), m_pressureFigures);
        work.openTracker(u"Electricity"_s);
        WAIT_COMPARE(work.figures({u"total"_s}), u"640 kWh"_s);
        work.openTracker(u"Money"_s);
        WAIT_COMPARE(work.figures(m_expenseIds), m_expenseFigures);
        WAIT_VERIFY(m_home->sidebar().currentIndex().data(Qt::DecorationRole).isNull());

        work.driver().setWorkingOffline(true);
        work.renameTracker(u"Costs"_s);
        m_home->openTracker(u"Money"_s);
        m_home->renameTracker(u"Spending"_s);
        WAIT_VERIFY(m_home->isSynced());
        work.driver().setWorkingOffline(false);
        WAIT_VERIFY(childNamed<QWidget>(work.window(), "problemBanner")->isVisible());
        QVERIFY(!work.sidebar().currentIndex().data(Qt::DecorationRole).isNull());

        work.trigger("notSyncedAction");
        WAIT_VERIFY(childNamed<QListWidget>(work.window(), "unsyncedRecordList")->isVisible());
        work.tabTo("unsyncedRecordList");
        work.press(Qt::Key_Return);
        const auto *dialog = work.driver().dialog<ConflictDialog>();
        QVERIFY(dialog);
        work.tabTo("keepLocalButton");
        work.press(Qt::Key_Space);
        work.tabTo("saveButton");
        work.press(Qt::Key_Space);
        WAIT_COMPARE(visibleText(m_home->window(), "pageTitle"), u"Costs"_s);

        work.driver().signOut();
        QCOMPARE(work.window().pages().currentPage(), Destination());
        const QAbstractItemModel &rows = *work.sidebar().model();
        QVERIFY(rows.match(rows.index(0, 0), Qt::DisplayRole, u"Costs"_s).isEmpty());
    }

private:
    void enterBloodPressure()
    {
        m_home->createTracker(u"blood-pressure"_s, {u"135"_s, u"85"_s});
        m_home->addEntry(u"120/80 64"_s, monthsAgo(1, 2, 7));
        m_home->addEntry(u"140/90 70"_s, monthsAgo(1, 3, 7));
        m_home->addEntry(u"124/78"_s, monthsAgo(1, 3, 21));
    }

    void enterExpenses()
    {
        m_home->createTracker(u"money"_s, {u"200"_s});
        m_home->addEntry(u"30"_s, monthsAgo(1));
        m_home->addEntry(u"37.5\tfood"_s, monthsAgo(0));
        m_home->type(u"12.50\tbus\t\n"_s);
    }

    /// Enters readings with a consumption of 10 kWh per day.
    void enterMeterReadings()
    {
        m_home->createTracker(u"electricity"_s);
        m_home->addEntry(u"5400"_s, twoYearsAgo(1, 1));
        m_home->type(u"3\t \t5550"_s);
        m_home->submitAt(twoYearsAgo(1, 16));
        m_home->addEntry(u"493"_s, twoYearsAgo(1, 16).addDays(49));
    }

    const QStringList m_pressureIds{u"morning"_s, u"evening"_s, u"inTarget"_s};
    const QString m_pressureFigures = u"130/85 | 124/78 | 67%"_s;
    const QStringList m_expenseIds{u"total"_s, u"target"_s, u"previous"_s, u"change"_s};
    const QString m_expenseFigures = u"$50.00 | $150.00 | $30.00 | +$20.00"_s;
    std::optional<QTemporaryDir> m_folder;
    std::optional<Device> m_home;
};

DAYBOOK_TEST(TestTrackerTasks)

} // namespace daybook::tst_trackertasks

#include "tst_trackertasks.moc"
