#include "app/profile/sampledata.h"

#include "models/store/entrystore.h"
#include "models/subjects/subject.h"

#include <QDateTime>
#include <QRandomGenerator>

#include <cmath>
#include <numbers>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr int sampleDayCount = 365;
/// The last days have no gaps, so that the Today page shows recent values and a streak.
constexpr int completeSampleDays = 6;

/// Rounds \p number to \p decimals fraction digits.
Decimal rounded(double number, int decimals = 0)
{
    const auto step = static_cast<qint64>(std::pow(10, 3 - decimals));
    return *Decimal::fromThousandths(std::llround(number * 1000 / static_cast<double>(step)) * step);
}

/// Returns 1 in the middle of January, and -1 in the middle of July.
double winterFactor(QDate day) { return std::cos(2 * std::numbers::pi * (day.dayOfYear() - 15) / 365); }

/// Generates the sample data from a fixed seed.
///
/// The order in which function arguments are evaluated is unspecified, so each expression draws at most one
/// random number, except in a braced list.
class SampleGenerator
{
public:
    explicit SampleGenerator(Instant now) : m_now(now), m_today(EntryTime(withLocalOffset(now)).date()) {}

    SampleData generate()
    {
        addBloodPressure();
        addWeight();
        addExpenses();
        addElectricity();
        addSleep();
        addHabit();
        addMood();
        addCar();
        m_data.entries.removeIf([this](const EntryFields &entry) {
            const auto &time = entry.recordedAt.time();
            return time && time->instant > m_now;
        });
        return m_data;
    }

private:
    /// Adds a tracker, to which the entries that are added next belong.
    Tracker &addTracker(const QString &templateId, const QString &name)
    {
        const QLocale kilogramsAndEuros(QLocale::English, QLocale::Ireland);
        Tracker tracker = templateTracker(templateId, kilogramsAndEuros).value_or(Tracker());
        tracker.name = name + " (Sample)"_L1;
        tracker.id = RecordId::derived({}, tracker.name.toUtf8());
        return m_data.trackers.emplaceBack(tracker);
    }

    /// Adds an entry \p age days ago, within an hour after \p hour. \p values follows the order of the
    /// fields.
    EntryFields &addEntry(int age, int hour, const QList<Decimal> &values)
    {
        const Tracker &tracker = m_data.trackers.constLast();
        const QDateTime time(day(age), QTime(hour, m_random.bounded(60)));
        EntryFields &entry = m_data.entries.emplaceBack();
        entry.recordedAt = withLocalOffset(Instant(Milliseconds(time.toMSecsSinceEpoch())));
        entry.trackerId = tracker.id;
        for (qsizetype i = 0; i < values.size(); ++i)
            entry.setValue(tracker.fields[i].key, tracker.fields[i].displayed(values[i]));
        return entry;
    }

    QDate day(int age) const { return m_today.addDays(-age); }
    bool chance(int percent) { return m_random.bounded(100) < percent; }
    bool isRecorded(int age, int percent) { return chance(percent) || age < completeSampleDays; }

    /// Returns a number within \p spread of \p mean. Numbers near the mean are more likely.
    double around(double mean, double spread)
    {
        const double first = m_random.generateDouble();
        return mean + spread * (first - m_random.generateDouble());
    }

    void addBloodPressure()
    {
        struct Routine
        {
            int hour;
            int recordedPercent;
            int meanSystolic;
            QString stressNote;
        };
        const QList<Routine> routines = {{7, 65, 129, u"Slept badly"_s},
                                         {21, 42, 123, u"Long day at work"_s}};
        QList<TrackerField> &fields = addTracker(u"blood-pressure"_s, u"Blood Pressure"_s).fields;
        fields[0].minimum = fields[0].displayed(rounded(100));
        fields[0].maximum = fields[0].displayed(rounded(135));
        fields[1].minimum = fields[1].displayed(rounded(60));
        fields[1].maximum = fields[1].displayed(rounded(85));
        for (int age = sampleDayCount - 1; age >= 0; --age) {
            for (const Routine &routine : routines) {
                if (!isRecorded(age, routine.recordedPercent))
                    continue;
                const bool isStressed = chance(4);
                const int stressRise = isStressed ? 12 : 0;
                const double systolic =
                    around(routine.meanSystolic + 8.0 * age / sampleDayCount + stressRise, 11);
                EntryFields &entry = addEntry(
                    age, routine.hour,
                    {rounded(systolic), rounded(around(systolic * 0.63, 5)), rounded(around(66, 10))});
                if (isStressed)
                    entry.note = routine.stressNote;
            }
        }
    }

    void addWeight()
    {
        Tracker &tracker = addTracker(u"weight"_s, u"Weight"_s);
        tracker.fields[0].setGoal(Quantity(rounded(70), u"kg"_s), day(sampleDayCount - 1));
        tracker = applySetup(tracker, {{{traitsOf(tracker).heightKey, u"176"_s}}}, Calendar(), m_today,
                             QLocale::c())
                      .tracker;
        for (int age = sampleDayCount - 1; age >= 0; --age) {
            const double vacationGain = 1.3 * std::exp(-std::pow((age - 140) / 18.0, 2));
            const double trend = 72.6 + 6.5 * std::pow(double(age) / sampleDayCount, 1.2) + vacationGain;
            const bool isOnVacation = age > 140 && age < 155;
            if (!isOnVacation && (isRecorded(age, 64) || age == 140))
                addEntry(age, 6, {rounded(around(trend, 0.6), 1)}).note =
                    age == 140 ? u"Back from vacation"_s : QString();
        }
    }

    void addExpenses()
    {
        struct Purchase
        {
            QString label;
            int percentPerDay;
            double meanPrice;
            QStringList notes;
        };
        const QList<Purchase> purchases = {
            {u"Groceries"_s, 36, 34, {{}, {}, u"Farmers' market"_s, u"Weekly shopping"_s}},
            {u"Eating out"_s, 22, 19, {{}, u"Lunch"_s, u"Dinner with friends"_s}},
            {u"Transport"_s, 17, 14, {{}, u"Train ticket"_s}},
            {u"Leisure"_s, 9, 28, {u"Movie tickets"_s, u"Books"_s, u"Concert"_s}},
            {u"Household"_s, 7, 42, {{}, u"Hardware store"_s}}};
        Tracker &tracker = addTracker(u"money"_s, u"Expenses"_s);
        tracker.fields[0].maximum = tracker.fields[0].displayed(rounded(1600));
        // Payday was three weeks ago, so that the running budget has entries on any date.
        tracker.monthStartDay = day(21).day();
        const EntryFields rent{
            tracker.id, {}, {{u"amount"_s, {rounded(780), u"EUR"_s}}}, u"Rent"_s, u"Housing"_s};
        const EntryFields salary{tracker.id, {}, {{u"income"_s, {rounded(2150), u"EUR"_s}}}, u"Salary"_s};
        for (const auto &[entry, dayOfMonth] :
             {std::pair(rent, day(20).day()), std::pair(salary, tracker.monthStartDay)}) {
            const Schedule monthly{.dayOfMonth = dayOfMonth};
            tracker.recurrences.append({RecordId(QUuid::createUuidV5(tracker.id.uuid(), entry.note)),
                                        {{entry, monthly, monthly.next(day(-1))}}});
            for (QDate due = monthly.next(day(sampleDayCount - 1)); due <= m_today;
                 due = monthly.next(due.addDays(1)))
                m_data.entries.emplaceBack(entry).recordedAt = due;
        }
        for (int age = sampleDayCount - 1; age >= 0; --age) {
            for (const Purchase &purchase : purchases) {
                if (!chance(purchase.percentPerDay))
                    continue;
                const Decimal price = rounded(around(purchase.meanPrice, purchase.meanPrice * 0.85), 2);
                EntryFields &entry = addEntry(age, m_random.bounded(10, 20), {price});
                entry.label = purchase.label;
                entry.note = purchase.notes[m_random.bounded(int(purchase.notes.size()))];
            }
        }
    }

    void addElectricity()
    {
        constexpr int replacementAge = 200;
        TrackerField &field = addTracker(u"electricity"_s, u"Electricity"_s).fields[0];
        field.tariffs = {
            {{}, Rational(31, 100), Rational(11), PeriodUnit::Month, field.unit, u"EUR"_s},
            {day(90), Rational(3350, 10'000), Rational(12), PeriodUnit::Month, field.unit, u"EUR"_s}};
        double reading = 48'210;
        int nextAge = sampleDayCount - 1;
        for (int age = nextAge; age >= 0; --age) {
            reading += around(7.6 + 2.1 * winterFactor(day(age)), 2);
            if (age == replacementAge) {
                EntryFields &entry = addEntry(age, 10, {rounded(2)});
                entry.setReplacedReading(field.key, field.displayed(rounded(std::exchange(reading, 2), 1)));
                entry.note = u"Meter replaced"_s;
            } else if (age == nextAge || age == 1) {
                addEntry(age, m_random.bounded(8, 21), {rounded(reading, 1)});
            }
            if (age == nextAge)
                nextAge -= m_random.bounded(4, 20);
        }
    }

    void addSleep()
    {
        addTracker(u"sleep"_s, u"Sleep"_s).fields[0].minimum = Quantity(rounded(7 * 3600), u"s"_s);
        for (int age = sampleDayCount - 1; age >= 0; --age) {
            if (!isRecorded(age, 80))
                continue;
            const bool isWeekend = day(age).dayOfWeek() >= Qt::Saturday;
            const double hours = m_sleepHours[age] = around(isWeekend ? 8 : 7.2, 1.3);
            const Quantity duration(rounded(std::round(hours * 12) * 300), u"s"_s); // Steps of 5 minutes.
            addEntry(age, isWeekend ? 8 : 6, {}).setValue(u"duration"_s, duration);
        }
    }

    void addHabit()
    {
        addTracker(u"habit"_s, u"Daily Walk"_s).skippedDays = {day(9), day(10)};
        bool isDone = false;
        for (int age = sampleDayCount - 1; age > 0; --age) { // Today's entry is left to the user.
            isDone = isRecorded(age, isDone ? 78 : 42);
            if (isDone && age != 9 && age != 10)
                addEntry(age, 18, {rounded(1)});
        }
    }

    void addMood()
    {
        addTracker(u"mood"_s, u"Mood"_s);
        for (int age = 120; age >= 0; --age) {
            const double mood = around(3.4 + (m_sleepHours.value(age, 7.4) - 7.4) * 0.7, 1.4);
            if (isRecorded(age, 85) || age == 16)
                addEntry(age, 20, {rounded(std::clamp(mood, 1.0, 5.0))}).note =
                    age == 16 ? u"Started new tablets"_s : QString();
        }
    }

    void addCar()
    {
        addTracker(u"car"_s, u"Car"_s);
        double odometer = 61'480;
        for (int age = sampleDayCount - 5; age > 0; age -= m_random.bounded(10, 24)) {
            const double distance = around(520, 140);
            const double liters = distance / 100 * around(6.3 + 0.5 * winterFactor(day(age)), 0.5);
            addEntry(
                age, 17,
                {rounded(odometer += distance), rounded(liters, 2), rounded(liters * around(1.72, 0.1), 2)});
        }
    }

    Instant m_now;
    QDate m_today;
    QRandomGenerator m_random{19};
    QHash<int, double> m_sleepHours; ///< by age
    SampleData m_data;
};

} // namespace

SampleData createSampleData(Instant now) { return SampleGenerator(now).generate(); }

Result<void> saveSampleData(EntryStore &store, const SampleData &sample)
{
    return store.transaction([&]() -> Result<void> {
        for (const Tracker &tracker : sample.trackers)
            TRY(store.saveTracker(tracker));
        TRY_ASSIGN(const TrackerList trackers, store.trackers());
        QList<CheckedEntry> entries;
        for (const EntryFields &draft : sample.entries) {
            TRY_ASSIGN(const CheckedEntry entry, checkEntry(draft, trackers.forId(draft.trackerId)));
            entries += entry;
        }
        return store.addEntries(entries);
    });
}

} // namespace daybook
