#include "models/store/readingquery.h"
#include "models/subjects/medication/medication.h"
#include "models/tracker/valuetext.h"
#include "models/units/height.h"
#include "tests/support/inspectedreader.h"
#include "tests/support/testing.h"

#include <DaybookSync/RecordReader>

namespace daybook::tst_templates {

using namespace Qt::StringLiterals;

namespace {

const QLocale irish(QLocale::English, QLocale::Ireland);

/// Parses `MM-dd` in 2026 or a complete date, which can be followed by `Thh:mm` in UTC.
EntryTime timeOf(QString text)
{
    if (text.section(u'T', 0, 0).size() == 5)
        text.prepend(u"2026-"_s);
    return EntryTime::fromString(text.contains(u'T') ? text + u":00Z"_s : text).value();
}

/// Runs the lines of a script for one tracker. March 2, 2026 is a Monday.
///
/// | Line | Effect |
/// | `now TIME` | Sets the clock. |
/// | `answer A;B;C` | Answers the questions. `_` keeps an answer, and `!` after it confirms a change. |
/// | `add TIME VALUES [#LABEL]` | Adds an entry. `note` adds only a note. |
/// | `daily FROM TO VALUES` | Adds an entry at noon on each day. |
/// | `QUERY => TEXT` | Compares the result of a query; see Script::query(). |
class Script
{
public:
    explicit Script(const QString &templateId)
    {
        setNow(u"03-01T06:00"_s);
        unwrap(store().saveSettings({Qt::Monday, 0, "UTC"}));
        Tracker created = newTracker(templateTracker(templateId, irish).value());
        created.isSetupPending = true;
        m_id = created.id;
        unwrap(store().saveTracker(created));
    }

    void run(const QString &line)
    {
        const QString command = line.section(u' ', 0, 0);
        const QString rest = line.section(u' ', 1);
        if (line.contains(u" =>"))
            QCOMPARE(query(line.section(u" =>"_s, 0, 0)).remove(u"(s)"_s),
                     line.section(u" =>"_s, 1).trimmed());
        else if (command == u"now")
            setNow(rest);
        else if (command == u"answer")
            QCOMPARE(answer(rest), QString());
        else if (command == u"add")
            add(timeOf(rest.section(u' ', 0, 0)), rest.section(u' ', 1));
        else if (command == u"daily")
            addDaily(rest);
        else
            QFAIL(qPrintable(line));
    }

private:
    EntryStore &store() { return *m_fixture.store; }
    Tracker tracker() { return unwrap(store().trackers()).forId(m_id); }
    Calendar calendar() { return Calendar(unwrap(store().settings())); }
    QDate today() { return unwrap(store().today()); }
    Instant now() { return m_fixture.clock.now(); }
    void setNow(const QString &text) { m_fixture.clock.setNow(timeOf(text).time().value().instant); }

    void add(const EntryTime &time, const QString &text)
    {
        EntryFields entry{m_id, time};
        entry.label = text.section(u" #"_s, 1);
        if (text == u"note")
            entry.note = u"A private note"_s;
        else
            unwrap(parseValues(tracker(), text.section(u" #"_s, 0, 0), entry, irish));
        unwrap(store().addEntry(unwrap(checkEntry(entry, tracker()))));
    }

    void addDaily(const QString &text)
    {
        const QDate last = timeOf(text.section(u' ', 1, 1)).date();
        for (QDate day = timeOf(text.section(u' ', 0, 0)).date(); day <= last; day = day.addDays(1))
            add(timeOf(day.toString(Qt::ISODate) + u"T12:00"_s), text.section(u' ', 2));
    }

    /// Saves the answers, or returns the kind of their problem.
    QString answer(const QString &text)
    {
        SetupAnswers answers;
        const QList<SetupQuestion> questions = setupQuestions(tracker(), irish, today());
        for (qsizetype i = 0; QString part : text.split(u';')) {
            const QString item = questions.at(i++).item;
            if (part.endsWith(u'!')) {
                part.chop(1);
                answers.confirmed += item;
                answers.corrections[item] = false;
            }
            if (part != u"_")
                answers.texts[item] = part;
        }
        const SetupResult result = applySetup(tracker(), answers, calendar(), today(), irish, now());
        if (result.problem)
            return QStringList{u"impossible"_s, u"unlikely"_s, u"past"_s}.at(result.problem->kind);
        unwrap(store().saveTracker(result.tracker, result.targetStart));
        return {};
    }

    /// `answer …` has the problem of answers, `due` the due time, `card` the text of the Today page, `doses`
    /// the doses by time, and `PERIOD ID…` the figures with these ids. PERIOD is `recent`, `month` or
    /// `MM-dd..MM-dd`.
    QString query(const QString &text)
    {
        const QString command = text.section(u' ', 0, 0);
        if (command == u"answer")
            return answer(text.section(u' ', 1));
        const auto reader = unwrap(RecordReader::open(store().handle()));
        const ReadingQuery readings(*reader);
        const TrackerSummary summary = unwrap(readings.overview(now())).summaries.value(m_id);
        if (command == u"card") {
            const SummaryText card = summaryText(tracker(), summary, irish);
            return QStringList{card.value, card.when, card.target}.join(u" | "_s).trimmed();
        }
        if (command == u"due") {
            const auto due = dueReminder(tracker(), summary, {now(), {}}, 0);
            return due ? due->time.day.toString(u"MM-dd "_s) + due->time.time.toString(u"HH:mm"_s)
                       : QString();
        }

        Period period = Period::lastDays(365, today());
        if (command == u"month")
            period = calendar().withMonthStart(tracker().monthStartDay).period(PeriodUnit::Month, today());
        else if (command.contains(u".."))
            period = {
                {timeOf(command.section(u".."_s, 0, 0)).date(), timeOf(command.section(u".."_s, 1)).date()}};
        const TrackerStatistics statistics =
            unwrap(readings.statistics({m_id, period, {}, leadingKeyOf(tracker())}, now()));
        return command == u"doses" ? dosesText(medicationStateOf(statistics).value().doses)
                                   : figuresText(statistics, text.split(u' ').mid(1));
    }

    static QString dosesText(const Doses &doses)
    {
        QStringList parts;
        for (const ScheduledDose &dose : doses.scheduled) {
            if (dose.taken)
                parts += dose.when.day.toString(u"dd/"_s) + dose.when.time.toString(u"HH="_s) +
                         dose.taken->at.toString().mid(8, 8);
        }
        for (const OtherDose &other : doses.others)
            parts += other.dose.at.toString().mid(8, 8);
        return parts.join(u' ');
    }

    /// The id `first` selects the leading figure. After a `+`, the detail of a figure is included.
    static QString figuresText(const TrackerStatistics &statistics, const QStringList &ids)
    {
        const QList<Figure> figures = summaryFigures(statistics, irish);
        QStringList parts;
        for (const QString &id : ids) {
            for (const Figure &figure : figures) {
                if (id.section(u'+', 0, 0) != figure.id && !(id == u"first" && figure == figures.first()))
                    continue;
                parts += figure.title + u": "_s + figure.value;
                if (id.endsWith(u'+'))
                    parts.last() += u" (%1)"_s.arg(figure.detail);
            }
        }
        return parts.join(u", "_s);
    }

    StoreFixture m_fixture;
    RecordId m_id;
};

} // namespace

/// Tests each template from its questions to its figures and reminders, in months that are not ideal.
class TestTemplates : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void readsHeights_data()
    {
        QTest::addColumn<QString>("locale");
        QTest::addColumn<QString>("meters");
        const auto row = [](const char *text, const char *locale, const char *meters) {
            QTest::addRow("%s: %s", locale, text)
                << QString::fromLatin1(locale) << QString::fromLatin1(meters);
        };
        for (const char *locale : {"en_US", "de_DE"}) {
            for (const char *text : {"175", "1.75", "1,75", "175 cm", "1.75m"})
                row(text, locale, "1.75");
            for (const char *text : {"5'9\"", "5' 9", "5’9”", "5 ft 9 in", "69 in"})
                row(text, locale, "1.7526");
            for (const char *text : {"5.9", "10", "1750", "0", "5'13", "tall", "-175"})
                row(text, locale, "");
        }
        row("69", "en_US", "1.7526");
        row("69", "de_DE", "0.69");
        row("6'", "en_US", "1.8288");
    }

    void readsHeights()
    {
        QFETCH(QString, locale);
        const QString text = QString::fromUtf8(QTest::currentDataTag()).section(u": "_s, 1);
        const auto meters = parseHeight(text, QLocale(locale));
        QTEST(meters ? meters->toString(4) : QString(), "meters");
    }

    void skippingAllQuestionsChangesNothing()
    {
        for (const TrackerTemplate &item : trackerTemplates(irish)) {
            const QList<SetupQuestion> questions = setupQuestions(item.tracker, irish, QDate(2026, 3, 1));
            QVERIFY(questions.size() <=
                    (QMap<QString, int>{{u"medication"_s, 6}, {u"electricity"_s, 5}}.value(item.id, 3)));
            QCOMPARE(questions.isEmpty(), item.id == u"custom");
            QCOMPARE(traitsOf(item.tracker).name, declaredTraitsOf(item.tracker).name);
            SetupAnswers answers;
            for (const SetupQuestion &question : questions)
                answers.texts[question.item] = question.answer;
            const SetupResult result =
                applySetup(item.tracker, answers, Calendar(), QDate(2026, 3, 1), irish);
            QVERIFY(!result.problem && result.tracker == item.tracker);
        }
    }

    void followsScript_data()
    {
        QTest::addColumn<QString>("templateId");
        QTest::addColumn<QString>("script");
        const auto row = [](const char *templateId, const char *name, const char *script) {
            QTest::addRow("%s: %s", templateId, name)
                << QString::fromLatin1(templateId) << QString::fromUtf8(script);
        };

        row("weight", "a goal counts from the weight at which it was set", R"(
            add 2019-05-01 70
            add 02-28T07:00 85
            answer _;_;78
            now 03-01T21:00
            add 03-01T20:00 84
            recent first goal+ => Latest: 84.0 kg, Goal: 78.0 kg: 14% (6.0 kg to go))");
        row("weight", "a goal after a pause counts from the next reading", R"(
            add 2019-05-01 70
            answer _;_;78
            recent goal =>
            now 03-20T08:00
            add 03-02T07:00 85
            add 03-20T07:00 84
            add 2020-01-01 60
            recent goal => Goal: 78.0 kg: 14%
            answer _;_;80
            now 03-27T08:00
            add 03-27T07:00 82
            recent goal => Goal: 80.0 kg: 50%)");
        row("weight", "a child grows", R"(
            answer _;100 => unlikely
            answer _;100!
            add 03-01T05:00 16
            now 09-01T12:00
            answer _;125 => past
            answer _;125!
            add 09-01T11:00 25
            03-01..03-31 calculated => BMI: 16.0
            recent calculated => BMI: 16.0
            answer _;1.30
            03-01..03-31 calculated => BMI: 16.0
            recent calculated => BMI: 14.8)");
        row("weight", "bad answers", R"(
            answer _;17.5 => impossible
            answer _;_;-3 => impossible
            answer _;_;780 => unlikely
            answer lb;5 ft 9;170
            add 03-01T05:00 180
            recent first calculated goal => Latest: 180.0 lb, BMI: 26.6, Goal: 170.0 lb: 0%)");
        row("mood", "an early entry settles the reminder", R"(
            answer 8:30
            now 03-02T08:29
            due =>
            now 03-02T08:30
            due => 03-02 08:30
            add 03-02T07:00 note
            due => 03-02 08:30
            add 03-02T07:00 4
            due =>
            recent first => Today: 4 Good
            now 03-03T09:00
            recent first => Latest: 4 Good)");
        row("blood-pressure", "a morning reading does not silence the evening", R"(
            answer 85/135 => impossible
            answer 135/85;25:00 => impossible
            answer 135/85;20:00
            now 03-02T20:00
            add 03-02T08:44 140/90
            due => 03-02 20:00
            add 03-02T20:00 120/80
            due =>
            recent first trend inTarget => Latest: 120/80 mmHg, 7-day average: 130/85, In range: 50%
            now 04-02T09:00
            recent trend+ => 7-day average: 130/85 (until 2 Mar))");
        row("blood-pressure", "a reading without a pulse", R"(
            add 02-28T07:00 130/90/70
            add 03-01T05:00 120/80
            recent first trend => Latest: 120/80 mmHg, 7-day average: 125/85)");
        row("glucose", "each label has a mean", R"(
            answer _;70-180 => unlikely
            answer mg/dL;180-70 => impossible
            answer mg/dL;70-180
            add 02-01T07:00 90 #Fasting
            add 02-02T07:00 100 #fasting
            add 02-02T14:00 190 #After Meal
            add 02-03T14:00 130
            recent first label inTarget => Fasting: 95 mg/dL, Fasting: 95 mg/dL, After Meal: 190 mg/dL, In range: 75%)");
        row("sleep", "only today's entry is last night", R"(
            answer 30 => impossible
            answer 7.30 => impossible
            answer 8
            add 03-01T05:30 7:30
            recent first => Last night: 7:30
            card => 7:30 | today | 0:30 below goal
            now 03-03T12:00
            recent latest+ => Latest: 7:30 (2 day ago))");
        row("sleep", "the parts of an interrupted night add up", R"(
            add 02-28T05:30 8:00
            add 03-01T02:00 3:00
            add 03-01T05:30 4:00
            recent first trend => Last night: 7:00, 7-day average: 7:30)");
        row("sleep", "a nap is not a part of last night", R"(
            add 02-28T15:00 1:00
            add 03-01T05:30 7:30
            recent first => Last night: 7:30
            now 03-01T16:00
            add 03-01T15:00 0:45
            recent first => Today: 8:15)");
        row("medication", "a dose after midnight", R"(
            answer Melatonin;3 mg;23:00
            now 03-02T00:10
            due => 03-01 23:00
            add 03-02T00:15 3
            now 03-02T00:16
            due =>
            now 03-02T23:00
            due => 03-02 23:00
            doses => 01/23=02T00:15
            card => 0 of 1 | last dose today, 00:15 | 23:00)");
        row("medication", "one dose settles one time", R"(
            answer Drug;_;8:30 12:30
            now 03-01T12:30
            add 03-01T10:19 1
            due => 03-01 12:30
            add 03-01T12:30 note
            due => 03-01 12:30
            add 03-01T12:25 1
            add 03-01T12:26 1
            due =>
            doses => 01/08=01T10:19 01/12=01T12:25 01T12:26
            recent first => Today: 2 of 2, 1 extra)");
        row("medication", "new times do not judge earlier days", R"(
            answer Drug;_;12:00
            daily 03-01 03-02 1
            now 03-03T07:00
            answer _;_;7:00, 19:00;_;_!
            due => 03-03 07:00
            add 03-03 1
            due =>
            doses => 01/12=01T12:00 02/12=02T12:00 03/07=03
            now 09-01T12:00
            month lastDose => Last dose: 3 Mar)");
        row("habit", "two checks of a day count once", R"(
            answer Walk;_;20:00
            now 03-02T20:00
            due => 03-02 20:00
            add 03-02T08:44 x
            add 03-02T08:45 x
            due =>
            recent first total => Streak: 1 day, Days checked: 1
            now 03-04T00:15
            due => 03-03 20:00
            recent first => Streak: 0 day
            add 03-03 x
            due =>
            now 03-04T20:00
            due => 03-04 20:00)");
        row("habit", "three times a week", R"(
            answer Gym;3/week;18:00
            add 03-02T19:00 x
            add 03-04T07:00 x
            now 03-04T18:00
            due =>
            now 03-07T18:00
            due => 03-07 18:00
            add 03-07T19:00 x
            now 03-08T18:00
            due =>
            now 03-09T09:00
            due =>
            recent first => Streak: 1 week)");
        row("habit", "a new schedule keeps the best streak", R"(
            answer Run
            daily 03-01 03-20 x
            now 03-23T09:00
            answer _;mon,thu
            recent streak+ => Streak: 0 day (best: 20 day)
            now 03-30T09:00
            answer _;2/week
            daily 03-30 03-31 x
            now 04-01T09:00
            recent streak+ => Streak: 1 week (best: 20 day))");
        row("count", "glasses add up", R"(
            answer Water;8;12:00, 18:00
            add 03-01T09:00 3
            now 03-01T12:00
            due => 03-01 12:00
            add 03-01T11:00 1
            due =>
            now 03-01T18:00
            due => 03-01 18:00
            card => Streak: 0 day | 4 of 8 today |)");
        row("avoid", "a streak needs no entry", R"(
            now 03-11T09:00
            recent first => Streak: 10 day
            answer Smoking;2027-01-01 => impossible
            answer Smoking;2026-02-01
            card => 38 day | without it |
            add 03-08T22:00 1
            recent streak+ => Streak: 2 day (best: 35 day))");
        row("journal", "a note is no headline", R"(
            answer 21:00
            now 03-01T21:00
            due => 03-01 21:00
            add 03-01T20:30 note
            due =>
            card => today | last entry |)");
        row("money", "what is left since payday", R"(
            answer $ => impossible
            answer _;_;32 => impossible
            answer _;1000;25
            month first => Left: €1,000.00
            add 02-24 500
            add 02-25 300
            add 02-26 -50
            month first total income => Left: €750.00, Spending: €250.00
            add 03-01 800
            card => €50.00 over | this month | €1,050.00 spent)");
        row("money", "spending and income have one currency", R"(
            answer gbp;500
            add 03-01 20
            add 03-01 /100
            month first balance => Left: £480.00, Balance: +£80.00)");
        row("money", "a payday that February lacks", R"(
            answer _;1000;30
            add 02-27 100
            add 02-28 200
            month first => Left: €800.00
            now 03-30T09:00
            month first => Left: €1,000.00)");
        row("money", "the month in which recording began is not compared", R"(
            add 01-28 50
            daily 02-01 02-28 10
            02-01..02-28 total change => Spending: €280.00
            now 03-10T20:00
            daily 03-01 03-10 12
            month change => Change: +€20.00)");
        row("mood", "a year is not compared with its preceding day", R"(
            daily 2025-03-01 03-01 3
            now 03-01T20:00
            recent average change => Average: 3)");
        row("sleep", "a year is not compared with a stray early entry", R"(
            add 2023-01-01 6:00
            add 2024-06-01 6:00
            daily 2025-12-01 03-01 7:00
            now 03-01T20:00
            recent change =>)");
        row("weight", "a year of rare readings is not compared with its preceding day", R"(
            add 2025-03-01 80
            add 2025-09-01 75
            add 03-01 70
            recent change =>)");
        row("sleep", "the first night of a month is not compared with a month", R"(
            daily 02-01 02-28 7:00
            add 03-01 8:00
            month change =>
            now 03-10T20:00
            daily 03-02 03-10 8:00
            month change => Change: +1:00)");
        row("money", "a year is not compared with a stray early payment", R"(
            add 2023-01-01 5
            add 2024-06-01 5
            daily 2025-12-01 02-28 10
            recent change =>)");
        row("gas", "a winter is not compared with a year", R"(
            add 2025-02-20 0
            add 2025-03-02 60
            add 03-01 1100
            recent change =>)");
        row("gas", "the bill is in kWh", R"(
            answer _;112;0.06 => unlikely
            answer _;11.2;6 => unlikely
            answer _;11.2 => impossible
            answer _;11.2;0.06
            add 02-01 1000
            add 03-01 1100
            now 03-02T09:00
            recent first monthCost forecast => February: 100 m³, Cost: €67.20
            add 03-11 1110
            now 03-11T09:00
            recent month+ monthCost => This month: 10 m³ (until 11 Mar), Cost: €6.72
            answer _;_;0.10 => past
            answer _;_;0.10!
            add 03-21 1120
            now 03-21T09:00
            recent monthCost => Cost: €17.92)");
        row("gas", "a running year is not compared with a whole year", R"(
            add 2025-01-01 0
            add 01-01 1000
            add 03-01 1400
            01-01..12-31 change =>)");
        row("electricity", "a forecast needs the seasons of the previous year", R"(
            answer _;0.50
            add 2025-01-01 0
            add 01-01 2000
            add 03-01 3000
            recent forecast =>
            add 2025-04-01 900
            add 2025-07-01 1082
            add 2025-10-01 1266
            recent forecast => Estimate for 2026: ≈ €1,205)");
        row("car", "economy is known between full tanks", R"(
            add 02-01 10000/40
            card => 28 day ago | last entry |
            add 02-05 10300/19.67//x
            add 02-10 /12.71
            add 02-20 11371/53.80/90
            recent first => Average: 6.29 L/100 km
            add 02-25 11600/10//x
            card => 6.29 L/100 km | 9 day ago |)");
        row("car", "a missed fill-up and a mistyped odometer", R"(
            add 01-01 10000/40
            add 01-10 10500/30
            add 01-30 11500/30///x
            add 02-05 1200/35
            add 02-10 12500/45
            add 02-15 13000/40
            recent first latest => Average: 7.50 L/100 km, Latest: 8.00 L/100 km)");
    }

    void followsScript()
    {
        QFETCH(QString, templateId);
        QFETCH(QString, script);
        Script runner(templateId);
        for (const QString &line : script.split(u'\n', Qt::SkipEmptyParts)) {
            runner.run(line.trimmed());
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(line));
        }
    }
};

DAYBOOK_TEST(TestTemplates)

} // namespace daybook::tst_templates

#include "tst_templates.moc"
