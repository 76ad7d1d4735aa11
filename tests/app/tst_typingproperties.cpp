#include "models/calendar/datetimeformat.h"
#include "models/tracker/valuetext.h"
#include "tests/app/keyboarddriver.h"
#include "tests/app/windowdriver.h"
#include "tests/support/testtrackers.h"
#include "ui/editor/timestampedit.h"
#include "ui/pages/pagearea.h"
#include "ui/pages/periodselector.h"
#include "ui/presentation/translations.h"
#include "ui/report/reportdialog.h"

#include <QComboBox>
#include <QTemporaryDir>

#include <rapidcheck.h>

namespace daybook::tst_typingproperties {

using namespace Qt::StringLiterals;

namespace {

/// Returns a number from 0 to \p count - 1.
int pick(int count) { return *rc::gen::noShrink(rc::gen::resize(100, rc::gen::inRange(0, count))); }

QDate pickDate() { return QDate(1970, 1, 1).addDays(pick(98 * 365)); }
QTime pickTime() { return QTime(0, 0).addSecs(pick(24 * 60) * 60); }

Quantity pickValue(const TrackerField &field)
{
    if (field.isDuration())
        return {*Decimal::fromThousandths(pick(6000) * 60'000LL), u"s"_s};
    const qint64 factor = QList{1, -1, 10, 1000, 999'999'999}.at(pick(5));
    return field.displayed(*Decimal::fromThousandths(pick(1'000'000) * factor));
}

/// Formats \p day as an input, the sidebar, the entry table or a tooltip does.
QString displayed(QDate day)
{
    const QLocale locale;
    return QStringList{locale.toString(day, dateFormat(locale)), locale.toString(day, QLocale::ShortFormat),
                       dayText(day, QDate::currentDate(), locale), locale.toString(day, QLocale::LongFormat)}
        .at(pick(4));
}

QString displayed(QTime time) { return QLocale().toString(time, timeFormat(QLocale())); }

} // namespace

/// Displays random values, types these texts key by key, and expects the same values in the database.
class TestTypingProperties : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<QLocale>("locale");
        for (const char *name : {"en_US", "en_GB", "de_DE", "de_CH", "fr_FR", "ko_KR"})
            QTest::newRow(name) << QLocale(QString::fromLatin1(name));
    }

    void initTestCase()
    {
        // In this zone it is about noon, so the date cannot change during a test.
        qputenv(
            "TZ",
            QString::asprintf("Etc/GMT%+d", QDateTime::currentDateTimeUtc().time().hour() - 12).toLatin1());
        qunsetenv("DBUS_SESSION_BUS_ADDRESS"); // Disables the keychain.
        m_tracker.addField({.key = {}, .name = u"Duration"_s, .type = FieldType::Duration});
        m_tracker.addField({.key = {}, .name = u"Price"_s, .decimals = 2});
        m_tracker.defaultValue = testtrackers::quantity("1");
        m_tracker.reminder = Reminder{{QTime(20, 0)}};
    }

    void init()
    {
        QFETCH_GLOBAL(QLocale, locale);
        QLocale::setDefault(locale);
        m_folder.emplace();
        qputenv("XDG_CONFIG_HOME", m_folder->path().toUtf8());
        m_application.emplace(ProfilePaths(m_folder->filePath(u"data"_s)));
        QVERIFY(m_application->start());
        QVERIFY(store().saveTracker(m_tracker));
        WAIT_VERIFY(window().findChild<QWidget *>(u"cardInput"_s));
        window().pages().activatePage(Destination::forTracker(m_tracker.id));
    }

    void cleanup() { m_application.reset(); }

    void formSavesTypedValuesAndTime()
    {
        QVERIFY(rc::check([this] {
            const EntryFields expected = typeValues("quickEntryValue");
            const QDateTime time(pickDate(), pickTime());
            focus("quickEntryTime");
            if (pick(2) == 0)
                keyboard().press(Qt::Key_End); // Other Day
            type(QLocale().toString(time, dateTimeFormat(QLocale())));
            const EntryFields stored = submitEntry().fields;
            RC_ASSERT((stored.values == expected.values));
            RC_ASSERT(stored.recordedAt.time()->wallClock() == time);
        }));
    }

    void formCombinesPresetWithTypedPart()
    {
        QVERIFY(rc::check([this] {
            const QTime time = pickTime();
            const int daysAgo = pick(2);
            choosePreset(1 + daysAgo);
            type(displayed(time));
            RC_ASSERT(submitEntry().fields.recordedAt.time()->wallClock() ==
                      QDateTime(QDate::currentDate().addDays(-daysAgo), time));

            const QDate day = pickDate();
            choosePreset(3);
            type(displayed(day));
            RC_ASSERT((submitEntry().fields.recordedAt == EntryTime(day)));
        }));
    }

    void spaceSeparatesValuesOrDigitGroups_data()
    {
        QTest::addColumn<QString>("keys"); // A line feed is Enter.
        QTest::addColumn<QString>("expected");
        QTest::newRow("one number") << u"1 234/5\n\t "_s << u"1234/5/"_s;
        QTest::newRow("two numbers") << u"1 234/5\n\t\t "_s << u"1/234/5"_s;
        QTest::newRow("no digit group") << u"120/80 64\n"_s << u"120/80/64"_s;
        QTest::newRow("too many values") << u"1 234/5 678/9\n"_s << u"1234/5678/9"_s;
        QTest::newRow("Tab") << u"1 234,5\t40\t12 345\n"_s << u"1234.5/40/12345"_s;
        QTest::newRow("editor") << u"1/2/3\nE1 250\n\t "_s << u"1250/2/3"_s; // E opens the editor.
    }

    void spaceSeparatesValuesOrDigitGroups()
    {
        QFETCH(const QString, keys);
        QLocale::setDefault(QLocale(u"fr_FR"_s));
        window().setLocale(QLocale());
        focus("quickEntryValue");
        for (const QChar key : keys) {
            if (key == u'E') {
                WAIT_COMPARE(m_application->session()->model().rowCount(), 1);
                driver().selectEntry(store().entryIds()->value(0));
                driver().trigger("editAction");
            } else if (key == u'\n' || key == u'\t') {
                keyboard().press(key == u'\n' ? Qt::Key_Return : Qt::Key_Tab);
            } else {
                keyboard().type(key);
            }
        }
        QCOMPARE(store().entryIds()->size(), 1);
        const EntryFields stored = store().entry(store().entryIds()->value(0))->fields;
        QStringList values;
        for (const TrackerField &field : std::as_const(m_tracker.fields)) {
            const auto value = field.toDisplay(stored.value(field.key));
            values += value ? value->toString() : QString();
        }
        QTEST(values.join(u'/'), "expected");
    }

    void cardSavesTypedValues()
    {
        window().pages().activatePage({});
        QVERIFY(rc::check([this] {
            const EntryFields expected = typeValues("cardInput");
            const EntryFields stored = submitEntry().fields;
            RC_ASSERT((stored.values == expected.values));
        }));
    }

    void editorSavesTypedValuesAndTime()
    {
        driver().showAllEntries();
        driver().addEntry(u"1"_s, m_tracker.name);
        const RecordId id = store().entryIds()->first();
        QVERIFY(rc::check([&] {
            driver().selectEntry(id);
            driver().trigger("editAction");
            EntryFields expected = typeValues("editorValue");
            expected.trackerId = m_tracker.id;
            const QDateTime time(pickDate(), pickTime());
            OffsetDateTime typed = withLocalOffset(fromEpochMilliseconds(time.toMSecsSinceEpoch()));
            // A time without an offset would keep the offset that the previous iteration has stored.
            if (pick(2) == 0 || !hasLocalOffset(*store().entry(id)->fields.recordedAt.time()))
                typed.utcOffset = std::chrono::minutes(pick(20) * 60 - 570);
            expected.recordedAt = typed;
            driver().dialog<EntryEditDialog>()->findChild<TimestampEdit *>()->setFocus(Qt::TabFocusReason);
            type(dateTimeText(expected.recordedAt, QLocale()));
            submitDialog();
            const EntryFields stored = store().entry(id)->fields;
            expected.isConfirmed = stored.isConfirmed; // Depends on the question about a future date.
            RC_ASSERT(stored == expected);
        }));
    }

    void trackerEditorSavesTypedNumbersAndTime()
    {
        QVERIFY(rc::check([this] {
            const TrackerField field = m_tracker.fields.constFirst();
            QList values{pickValue(field), pickValue(field), pickValue(field)};
            std::ranges::sort(values, {}, &Quantity::number);
            const QTime time = pickTime();
            driver().trigger("editTrackerAction");
            typeInto("minimumEdit", formatValue(field, values[0]));
            typeInto("defaultValueEdit", formatValue(field, values[1]));
            typeInto("maximumEdit", formatValue(field, values[2]));
            typeInto("reminderTimeEdit", displayed(time));
            submitDialog();
            const Tracker stored = store().trackers()->forId(m_tracker.id);
            RC_ASSERT((stored.fields.first().minimum == values[0] && stored.defaultValue == values[1] &&
                       stored.fields.first().maximum == values[2]));
            RC_ASSERT(stored.reminder->times == QList{time});
        }));
    }

    void settingsSaveTypedDayStart()
    {
        QVERIFY(rc::check([this] {
            const int hour = pick(24);
            driver().trigger("settingsAction");
            typeInto("dayStartComboBox", displayed(QTime(hour, 0)));
            submitDialog();
            RC_ASSERT(store().settings()->dayStartHour == hour);
        }));
    }

    void periodSelectorUsesTypedDays()
    {
        childNamed<QComboBox>(window(), "periodCombo")->setCurrentIndex(PeriodSelector::Custom);
        QVERIFY(rc::check([this] {
            const DateRange range = typeRange("fromDateEdit", "toDateEdit");
            keyboard().press(Qt::Key_Return);
            RC_ASSERT(window().findChild<PeriodSelector *>()->period().range == range);
        }));
    }

    void reportUsesTypedDays()
    {
        driver().trigger("reportAction");
        QVERIFY(rc::check([this] {
            const DateRange range = typeRange("reportFrom", "reportTo");
            RC_ASSERT(driver().dialog<ReportDialog>()->request().range == range);
        }));
    }

    void languageKeepsRegionalFormats()
    {
        QFETCH_GLOBAL(QLocale, locale);
        for (const QString &language : {u"ko"_s, u"en"_s}) {
            applyLanguage(language);
            QCOMPARE(QLocale(), locale);
        }
    }

private:
    MainWindow &window() { return m_application->window(); }
    EntryStore &store() { return m_application->session()->store(); }
    WindowDriver driver() { return WindowDriver(*m_application); }
    KeyboardDriver keyboard() { return KeyboardDriver(window()); }

    /// Enters the input \p name as Tab would.
    void focus(const char *name)
    {
        QWidget *previous = keyboard().focusWidget();
        previous->clearFocus();
        childNamed<QWidget>(*previous->window(), name)->setFocus(Qt::TabFocusReason);
    }

    void type(const QString &text)
    {
        RC_LOG() << text.toStdString() << '\n';
        // Keyboards have no key for the narrow space before AM and PM.
        keyboard().type(pick(2) == 0 ? text : text.simplified());
    }

    void typeInto(const char *name, const QString &text)
    {
        focus(name);
        type(text);
    }

    EntryFields typeValues(const char *name)
    {
        EntryFields fields{};
        QStringList texts;
        for (const TrackerField &field : std::as_const(m_tracker.fields)) {
            const Quantity value = pickValue(field);
            fields.setValue(field.key, value);
            texts += formatValue(field, value);
        }
        typeInto(name, texts.join(u'/'));
        return fields;
    }

    DateRange typeRange(const char *fromName, const char *toName)
    {
        const auto [from, to] = std::minmax({pickDate(), pickDate()});
        typeInto(fromName, displayed(from));
        typeInto(toName, displayed(to));
        return {from, to};
    }

    void choosePreset(int index)
    {
        focus("quickEntryTime");
        keyboard().press(Qt::Key_Down);
        QWidget *list = keyboard().focusWidget()->focusWidget();
        for (int i = 0; i < index; ++i)
            QTest::keyClick(list, Qt::Key_Down);
        QTest::keyClick(list, Qt::Key_Return);
    }

    /// Presses Enter and returns the entry that this has stored.
    Entry submitEntry()
    {
        const QList<RecordId> before = *store().entryIds();
        keyboard().press(Qt::Key_Return);
        confirmFutureDate();
        QList<RecordId> added = *store().entryIds();
        added.removeIf([&before](const RecordId &id) { return before.contains(id); });
        RC_ASSERT(added.size() == 1);
        return *store().entry(added.first());
    }

    void confirmFutureDate()
    {
        const QString question = QCoreApplication::translate(
            "Plausibility", "The date is more than a month in the future. Is it correct?");
        if (driver().showsText(question))
            keyboard().press(Qt::Key_Return);
    }

    void submitDialog()
    {
        keyboard().press(Qt::Key_Return);
        confirmFutureDate();
        RC_ASSERT(!driver().dialog<QDialog>());
        WAIT_VERIFY(!window().findChild<QDialog *>());
    }

    Tracker m_tracker = testtrackers::simple("Trips", TrackerKind::Amount);
    std::optional<QTemporaryDir> m_folder;
    std::optional<Application> m_application;
};

DAYBOOK_TEST(TestTypingProperties)

} // namespace daybook::tst_typingproperties

#include "tst_typingproperties.moc"
