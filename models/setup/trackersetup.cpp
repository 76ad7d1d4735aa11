#include "models/setup/trackersetup.h"

#include "models/calendar/datetimeformat.h"
#include "models/calendar/typeddatetime.h"
#include "models/tracker/calculator.h"
#include "models/tracker/editing/trackertemplates.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/valuetext.h"
#include "models/units/height.h"
#include "sync/internal/text.h"

#include <QCoreApplication>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr QLatin1StringView perWeekSuffix("/week");
constexpr QLatin1StringView bmiKey("bmi");

QList<SetupItem> itemsFor(const Tracker &tracker)
{
    using enum SetupItem;
    const TrackerField first = tracker.visibleFields().constFirst();
    switch (tracker.subject()) {
    case Subject::BloodPressure: return {Range, Reminder};
    case Subject::Weight: return {Unit, Height, Goal};
    case Subject::Glucose: return {Unit, Range};
    case Subject::Sleep: return {Minimum};
    case Subject::Medication: return {Name, Dose, Reminder};
    case Subject::Habit:
        if (tracker.isHabitToAvoid())
            return {Name, StartDay};
        if (tracker.targetPeriod == PeriodUnit::Month)
            return {Name, Reminder};
        return {Name,
                first.type == FieldType::CheckMark || tracker.targetPeriod == PeriodUnit::Week ? Days
                                                                                               : Minimum,
                Reminder};
    case Subject::Mood:
    case Subject::Journal: return {Reminder};
    case Subject::Money:
        return tracker.targetPeriod == PeriodUnit::Month ? QList{Currency, Budget, Payday} : QList{Currency};
    case Subject::Gas: return {Unit, EnergyContent, Price};
    case Subject::Electricity:
    case Subject::Water:
    case Subject::Meter: return {Unit, Price};
    case Subject::Car: return {EconomyUnit};
    case Subject::Other: break;
    }
    return {};
}

QStringList unitChoices(const Tracker &tracker)
{
    QStringList units;
    switch (tracker.subject()) {
    case Subject::Weight: units = {u"kg"_s, u"lb"_s, stonesAndPounds}; break;
    case Subject::Glucose: units = unitsOf(Dimension::Glucose); break;
    case Subject::Electricity: units = {u"kWh"_s, u"Wh"_s, u"MWh"_s}; break;
    case Subject::Gas: units = {u"m³"_s, u"ft³"_s, u"kWh"_s}; break;
    default: units = {u"m³"_s, u"L"_s, u"ft³"_s, u"US gal"_s};
    }
    if (const QString current = tracker.visibleFields().constFirst().unit; !units.contains(current))
        units.prepend(current);
    return units;
}

/// Describes the current state of a tracker as questions.
class SetupQuestions
{
    Q_DECLARE_TR_FUNCTIONS(SetupQuestions)

public:
    SetupQuestions(const Tracker &tracker, const QLocale &locale, const SetupTexts &typed)
        : m_tracker(tracker),
          m_field(tracker.visibleFields().constFirst()),
          m_locale(locale),
          m_typed(typed),
          m_tariff(m_field.tariffs.isEmpty() ? std::nullopt : std::optional(m_field.tariffs.constLast()))
    {
    }

    SetupQuestion question(SetupItem item) const
    {
        const QString unit = m_typed.value(SetupItem::Unit, m_field.unit);
        const Subject subject = m_tracker.subject();
        switch (item) {
        case SetupItem::Name:
            return {item, subject == Subject::Medication ? tr("Name of the drug") : tr("Name"),
                    m_tracker.name};
        case SetupItem::Unit: return {item, tr("Unit"), m_field.unit, {}, unitChoices(m_tracker)};
        case SetupItem::EconomyUnit: return economyUnit();
        case SetupItem::Currency: return {item, tr("Currency"), m_field.unit, u"EUR"_s};
        case SetupItem::Height:
            return {item, tr("Height, for the BMI"), heightText(),
                    formatHeight(Rational(175, 100), m_locale)};
        case SetupItem::Goal:
            return {item, withUnitName(tr("Goal"), unit), valueText(m_field.goal().value_or(Goal()).value)};
        case SetupItem::Minimum:
            if (subject == Subject::Sleep)
                return {item, tr("Goal per night"), valueText(m_field.minimum), u"7:30"_s};
            return {item, withUnitName(tr("Goal per day"), unit), valueText(m_field.minimum)};
        case SetupItem::Range:
            if (subject == Subject::BloodPressure)
                return {item, tr("Your upper limits"), rangeText(2), tr("Systolic/diastolic")};
            return {item, withUnitName(tr("Your range"), unit), rangeText(1), tr("Lowest-highest")};
        case SetupItem::Days: return {item, tr("Days"), daysText()};
        case SetupItem::StartDay:
            return {item, tr("Without it since"),
                    m_locale.toString(m_tracker.startDay, dateFormat(m_locale))};
        case SetupItem::Dose:
            return {item, tr("Dose"),
                    m_tracker.defaultValue ? formatQuantity(m_field, *m_tracker.defaultValue, m_locale)
                                           : QString(),
                    u"50 mg"_s};
        case SetupItem::Reminder: return reminder();
        case SetupItem::Budget: return {item, tr("Budget per month"), valueText(m_field.maximum)};
        case SetupItem::Payday:
            return {item, tr("Day on which your month starts"), m_locale.toString(m_tracker.monthStartDay)};
        case SetupItem::EnergyContent:
            return {item, tr("kWh per %1, if billed in kWh").arg(unit),
                    m_tariff ? numberText(m_tariff->kilowattHours, 0) : QString()};
        case SetupItem::Price: break;
        }
        return price();
    }

    QString currency() const
    {
        return m_tariff ? m_tariff->currency : m_locale.currencySymbol(QLocale::CurrencyIsoCode);
    }

    /// Returns the unit of the meter to which a typed price or energy content refers.
    QString tariffUnit() const
    {
        const QString unit = m_typed.value(SetupItem::Unit, m_field.unit);
        if (m_tariff && conversionBetween(m_tariff->unit, unit) &&
            (unit == m_field.unit || !m_typed.contains(SetupItem::Price)))
            return m_tariff->unit;
        return dimensionOf(unit) == Dimension::Energy ? u"kWh"_s : unit;
    }

private:
    static QString withUnitName(const QString &title, const QString &unit)
    {
        return TrackerField{{}, title, unit}.title();
    }
    QString valueText(const std::optional<Quantity> &value) const
    {
        return value ? formatValue(m_field, *value, m_locale) : QString();
    }

    QString numberText(const std::optional<Rational> &number, int minDecimals) const
    {
        return number ? number->toString(6, minDecimals).replace(u'.', m_locale.decimalPoint()) : QString();
    }

    SetupQuestion economyUnit() const
    {
        const CalculatedField *economy = m_tracker.calculatedField(carfield::economy);
        SetupQuestion question{SetupItem::EconomyUnit, tr("Units"), economy ? economy->unit : QString()};
        for (const FuelEconomyUnits &units : fuelEconomyUnits())
            question.choices += units.economy;
        if (!question.choices.contains(question.answer))
            question.choices.prepend(question.answer);
        return question;
    }

    QString heightText() const
    {
        const CalculatedField *height = m_tracker.calculatedField(Calculator::heightKey);
        if (!height || height->constants.isEmpty())
            return {};
        const auto conversion = conversionBetween(height->constants.last().unit, u"m"_s);
        return conversion ? formatHeight((*conversion)(height->constants.last().number), m_locale)
                          : QString();
    }

    QString rangeText(qsizetype fieldCount) const
    {
        QStringList parts;
        const QList<TrackerField> fields = m_tracker.visibleFields();
        for (const TrackerField &field : fields.first(fieldCount)) {
            const QString upper = field.maximum ? formatValue(field, *field.maximum, m_locale) : QString();
            parts += field.minimum ? formatValue(field, *field.minimum, m_locale) + u'-' + upper : upper;
        }
        return parts.join(QString()).isEmpty() ? QString() : parts.join(u'/');
    }

    QString daysText() const
    {
        if (m_tracker.targetPeriod != PeriodUnit::Week)
            return m_tracker.targetDays.toString();
        return timesPerWeekAnswer(m_field.lowerLimit().value_or(Rational(1)).toString(0).toInt());
    }

    SetupQuestion reminder() const
    {
        const auto join = [this](const QList<QTime> &times) {
            QStringList parts;
            for (const QTime time : times)
                parts += m_locale.toString(time, timeFormat(m_locale));
            return parts.join(u", "_s);
        };
        const Subject subject = m_tracker.subject();
        QList<QTime> example{QTime(20, 0)};
        if (subject == Subject::Medication || subject == Subject::BloodPressure)
            example.prepend(QTime(8, 0));
        return {SetupItem::Reminder, subject == Subject::Medication ? tr("Dose times") : tr("Remind me at"),
                join(m_tracker.reminder.value_or(Reminder()).times), join(example)};
    }

    SetupQuestion price() const
    {
        const QString stored = m_tariff ? numberText(m_tariff->kilowattHours, 0) : QString();
        const bool isPerKilowattHour = !m_typed.value(SetupItem::EnergyContent, stored).trimmed().isEmpty();
        const QString title = tr("Price per %1").arg(isPerKilowattHour ? u"kWh"_s : tariffUnit());
        return {SetupItem::Price, withUnitName(title, currency()),
                m_tariff ? numberText(m_tariff->price, 2) : QString()};
    }

    const Tracker &m_tracker;
    TrackerField m_field;
    QLocale m_locale;
    SetupTexts m_typed;
    std::optional<Tariff> m_tariff;
};

/// Applies answers to a copy of a tracker. Each function returns the problem of the current answer.
class SetupEditor
{
    Q_DECLARE_TR_FUNCTIONS(SetupEditor)

public:
    using Problem = std::optional<SetupProblem>;

    SetupEditor(const Tracker &tracker, const SetupAnswers &answers, QDate today, const QLocale &locale)
        : m_original(tracker),
          m_tracker(tracker),
          m_answers(answers),
          m_today(today),
          m_locale(locale)
    {
    }

    const Tracker &tracker() const { return m_tracker; }

    Problem apply(SetupItem item)
    {
        m_item = item;
        m_text = textOf(item);
        switch (item) {
        case SetupItem::Name: return setName();
        case SetupItem::Unit: return setUnit();
        case SetupItem::EconomyUnit: return setEconomyUnit();
        case SetupItem::Currency: return setCurrency();
        case SetupItem::Height: return setHeight();
        case SetupItem::Goal: return setGoal();
        case SetupItem::Minimum: return setMinimum();
        case SetupItem::Range: return setRange();
        case SetupItem::Days: return setDays();
        case SetupItem::StartDay: return setStartDay();
        case SetupItem::Dose: return setDose();
        case SetupItem::Reminder: return setReminder();
        case SetupItem::Budget: return setBudget();
        case SetupItem::Payday: return setPayday();
        case SetupItem::EnergyContent:
        case SetupItem::Price: break;
        }
        return setTariff();
    }

private:
    QString textOf(SetupItem item) const
    {
        const QString current = SetupQuestions(m_original, m_locale, {}).question(item).answer;
        return removeUnstorableCharacters(m_answers.texts.value(item, current)).simplified();
    }

    TrackerField &field(qsizetype index = 0)
    {
        const QString key = m_original.visibleFields().at(index).key;
        return *m_tracker.field(key);
    }
    QString quoted() const { return m_text.left(40); }
    Problem impossible(const QString &text) const
    {
        return SetupProblem{m_item, SetupProblem::Impossible, text};
    }

    Problem askIf(bool isUnlikely, const QString &understood) const
    {
        if (!isUnlikely || m_answers.confirmed.contains(m_item))
            return {};
        return SetupProblem{m_item, SetupProblem::Unlikely,
                            tr("%1 is unusual. Is it correct?").arg(understood)};
    }

    /// Asks whether the value that applies since \p previousStart was wrong, unless no entry depends on it.
    Problem askAboutPast(QDate previousStart) const
    {
        if (!m_original.stored.latestEntryAt || previousStart >= m_today ||
            m_answers.corrections.contains(m_item))
            return {};
        return SetupProblem{m_item, SetupProblem::ReplacesPast,
                            tr("Has this changed today, or was the previous value wrong?")};
    }

    /// Returns the first day of a value that replaces the one from \p previousStart.
    QDate startAfter(QDate previousStart) const
    {
        return m_answers.corrections.value(m_item, true) ? previousStart : m_today;
    }

    /// Parses the current answer as a positive value of the first field. \p value is empty for an empty
    /// answer.
    Problem readPositive(std::optional<Quantity> &value)
    {
        value.reset();
        if (m_text.isEmpty())
            return {};
        const auto parsed = parseValue(field(), m_text, m_locale);
        if (parsed && parsed->number > Decimal()) {
            value = *parsed;
            return {};
        }
        if (const QList<Decimal> meanings = Decimal::parseCandidates(m_text, m_locale); meanings.size() == 2)
            return impossible(
                tr("“%1” can mean %2 or %3. Enter one of them.")
                    .arg(quoted(), meanings[0].toUserText(m_locale), meanings[1].toUserText(m_locale)));
        if (field().isDuration())
            return impossible(
                tr("“%1” is not a duration. Enter hours and minutes, such as 7:30.").arg(quoted()));
        return impossible(tr("“%1” is not a positive number. Enter a number, such as %2.")
                              .arg(quoted(), m_locale.toString(72.5)));
    }

    /// Asks about \p value unless it is from \p lowest to \p highest in \p unit.
    Problem askIfOutside(const std::optional<Quantity> &value, int lowest, int highest, const QString &unit)
    {
        const auto conversion = value ? conversionBetween(value->unit, unit) : std::nullopt;
        if (!value || !conversion)
            return {};
        const Rational number = (*conversion)(Rational(value->number));
        return askIf(number < Rational(lowest) || number > Rational(highest),
                     formatQuantity(field(), *value, m_locale));
    }

    Problem setName()
    {
        if (fitTrackerName(m_text) != m_text)
            return impossible(
                tr("The name is too long. Shorten it to %1 characters.").arg(maximumTrackerNameCodePoints));
        if (!m_text.isEmpty())
            m_tracker.name = m_text;
        return {};
    }

    Problem setUnit()
    {
        if (m_original.subject() == Subject::Glucose)
            field().decimals = m_text == u"mmol/L" ? 1 : 0;
        field().unit = m_text;
        return {};
    }

    Problem setEconomyUnit()
    {
        const auto units = std::ranges::find(fuelEconomyUnits(), m_text, &FuelEconomyUnits::economy);
        if (units != fuelEconomyUnits().end())
            setFuelEconomyUnits(m_tracker, *units);
        return {};
    }

    Problem setCurrency()
    {
        const QString previous = field().unit;
        if (m_text.isEmpty() || isSpellingOf(m_text, previous))
            return {};
        const QString code = canonicalUnit(isCurrency(m_text) ? m_text : m_text.toUpper());
        if (!isCurrency(code) || !currencyCandidates(code, m_locale).isEmpty())
            return impossible(
                tr("“%1” does not name one currency. Enter its three-letter code, such as EUR or USD.")
                    .arg(quoted()));
        for (TrackerField &other : m_tracker.fields) {
            if (other.unit == previous && (other.key == field().key || other.isIncome)) {
                other.unit = code;
                other.decimals = currencyDecimals(code);
            }
        }
        return {};
    }

    Problem setHeight()
    {
        QList<CalculatedField> &fields = m_tracker.calculatedFields;
        if (m_text.isEmpty()) {
            fields.removeIf([](const CalculatedField &other) {
                return other.key == Calculator::heightKey || other.key == bmiKey;
            });
            return {};
        }
        const std::optional<Rational> meters = parseHeight(m_text, m_locale);
        if (!meters)
            return impossible(tr("“%1” is not a height. Enter it like 175 cm or 5'9\".").arg(quoted()));
        if (const Problem problem = askIf(isUnlikelyHeight(*meters), formatHeight(*meters, m_locale)))
            return problem;

        if (!m_tracker.calculatedField(Calculator::heightKey))
            fields.append({Calculator::heightKey, tr("Height"), u"cm"_s});
        if (!m_tracker.calculatedField(bmiKey))
            fields.append(
                {bmiKey, tr("BMI"), {}, 1, u"{%1@kg} / {%2@m}^2"_s.arg(field().key, Calculator::heightKey)});
        QList<ConstantValue> &heights =
            std::ranges::find(fields, Calculator::heightKey, &CalculatedField::key)->constants;
        if (const Problem problem = heights.isEmpty() ? Problem() : askAboutPast(heights.last().from))
            return problem;
        insertSetting(heights,
                      {heights.isEmpty() ? QDate() : startAfter(heights.last().from), *meters, u"m"_s});
        return {};
    }

    Problem setGoal()
    {
        std::optional<Quantity> goal;
        if (const Problem problem = readPositive(goal))
            return problem;
        field().setGoal(goal, m_today);
        return askIfOutside(goal, 30, 250, u"kg"_s);
    }

    Problem setMinimum()
    {
        if (const Problem problem = readPositive(field().minimum))
            return problem;
        if (m_original.subject() != Subject::Sleep)
            return field().minimum ? Problem()
                                   : impossible(tr("A habit needs a goal. Enter a number, such as 1."));
        if (field().lowerLimit() > Rational(24) && field().displayUnit() == u"h")
            return impossible(tr("A night has at most 24 hours. Enter hours and minutes, such as 7:30."));
        return askIfOutside(field().minimum, 4, 12, u"h"_s);
    }

    Problem setBudget() { return readPositive(field().maximum); }

    /// Reads `LOWEST-HIGHEST` or `HIGHEST`, in which a limit can be missing. Returns false if it is invalid.
    bool setLimits(TrackerField &limited, const QString &text) const
    {
        static const QRegularExpression dash(u"[-–~]"_s);
        QStringList parts = text.split(dash);
        if (parts.size() == 1)
            parts.prepend(QString());
        const auto read = [&](const QString &part, std::optional<Quantity> &limit) {
            const auto value = parseValue(limited, part, m_locale);
            limit = value ? std::optional(*value) : std::nullopt;
            return part.trimmed().isEmpty() || (value && value->number > Decimal());
        };
        return parts.size() == 2 && read(parts[0], limited.minimum) && read(parts[1], limited.maximum) &&
               (!limited.maximum || limited.lowerLimit() <= limited.upperLimit());
    }

    Problem setRange()
    {
        if (m_original.subject() == Subject::Glucose) {
            if (!setLimits(field(), m_text))
                return impossible(tr("“%1” is not a range. Enter the lowest and the highest value, with a "
                                     "dash between them.")
                                      .arg(quoted()));
            return askIfOutside(field().maximum ? field().maximum : field().minimum, 50, 450, u"mg/dL"_s);
        }
        const QStringList parts = m_text.isEmpty() ? QStringList(2) : m_text.split(u'/');
        if (parts.size() != 2 || !setLimits(field(0), parts[0]) || !setLimits(field(1), parts[1]) ||
            (field(0).maximum && field(0).upperLimit() <= field(1).upperLimit()))
            return impossible(tr("“%1” is not a pair of limits. Enter the systolic limit, a slash and the "
                                 "lower diastolic limit.")
                                  .arg(quoted()));
        return askIfOutside(field().maximum, 80, 220, u"mmHg"_s);
    }

    Problem setDays()
    {
        const int times = timesPerWeekIn(m_text);
        const std::optional<Schedule> days = times > 0 ? Schedule() : Schedule::fromString(m_text);
        if (!days)
            return impossible(tr("Select at least one day."));
        m_tracker.targetPeriod = times > 0 ? PeriodUnit::Week : PeriodUnit::Day;
        m_tracker.targetDays = *days;
        field().minimum = field().displayed(*Decimal::fromThousandths(qint64(std::max(times, 1)) * 1000));
        return {};
    }

    Problem setStartDay()
    {
        const auto typed =
            m_text.isEmpty() ? TypedDateTime{m_today} : TypedDateTime::parse(m_text, m_locale, m_today);
        if (!typed || typed->date.isNull() || typed->date > m_today)
            return impossible(tr("“%1” is not a date up to today. Enter a date, such as %2.")
                                  .arg(quoted(), m_locale.toString(m_today, dateFormat(m_locale))));
        m_tracker.startDay = typed->date;
        return {};
    }

    Problem setDose()
    {
        static const QRegularExpression pattern(uR"(\A(½|1/2|[\d.,]+)\s*([^\d\s.,/].*)?\z)"_s);
        const QRegularExpressionMatch match = pattern.match(m_text.isEmpty() ? u"1"_s : m_text);
        const bool isHalf = match.captured(1) == u"½" || match.captured(1) == u"1/2";
        const auto number =
            isHalf ? Decimal::fromThousandths(500) : Decimal::fromUserText(match.captured(1), m_locale);
        if (!number || *number <= Decimal() || match.captured(2).size() > maximumUnitCodePoints)
            return impossible(tr("“%1” is not a dose. Enter a number and its unit, such as 50 mg or 2 drops.")
                                  .arg(quoted()));
        if (match.hasCaptured(2))
            field().unit = canonicalUnit(match.captured(2));
        m_tracker.defaultValue = field().displayed(*number);
        return {};
    }

    std::optional<QTime> parseTime(const QString &text) const
    {
        bool isHour = false;
        if (const int hour = text.toInt(&isHour); isHour && hour >= 0 && hour < 24)
            return QTime(hour, 0);
        const auto typed = TypedDateTime::parse(text, m_locale);
        if (!typed || typed->date.isValid() || typed->utcOffset)
            return {};
        return QTime(typed->time.hour(), typed->time.minute());
    }

    Problem setReminder()
    {
        static const QRegularExpression separator(u"[,;]"_s);
        QList<QTime> times;
        for (const QString &part : m_text.split(separator, Qt::SkipEmptyParts)) {
            // A space can separate two times, or precede "PM".
            const QStringList words =
                parseTime(part) ? QStringList(part) : part.split(u' ', Qt::SkipEmptyParts);
            for (const QString &word : words) {
                const std::optional<QTime> time = parseTime(word);
                if (!time)
                    return impossible(
                        tr("“%1” is not a time. Enter times such as %2.")
                            .arg(part.trimmed().left(40),
                                 SetupQuestions(m_original, m_locale, {}).question(m_item).example));
                if (!times.contains(*time))
                    times += *time;
            }
        }
        if (times.size() > maximumReminderTimes)
            return impossible(tr("Enter at most %1 times.").arg(maximumReminderTimes));
        std::ranges::sort(times);
        const Schedule days = m_tracker.reminder.value_or(Reminder()).days;
        m_tracker.reminder = times.isEmpty() ? std::nullopt : std::optional(Reminder{times, days});
        return {};
    }

    Problem setPayday()
    {
        const int day = m_text.isEmpty()
                            ? 1
                            : QString(m_text).remove(QRegularExpression(u"(\\.|st|nd|rd|th)$"_s)).toInt();
        if (day < 1 || day > 31)
            return impossible(
                tr("“%1” is not a day of the month. Enter a number from 1 to 31.").arg(quoted()));
        m_tracker.monthStartDay = day;
        return {};
    }

    Problem readEnergyContent(Tariff &tariff)
    {
        m_item = SetupItem::EnergyContent;
        m_text = textOf(m_item);
        tariff.kilowattHours = Rational::fromUserText(m_text, m_locale);
        if (m_text.isEmpty())
            return {};
        const auto toCubicMeters = conversionBetween(tariff.unit, u"m³"_s);
        if (!toCubicMeters)
            return impossible(tr("This meter does not count a volume. Leave this answer empty."));
        if (!tariff.kilowattHours || tariff.kilowattHours->sign() <= 0)
            return impossible(tr("“%1” is not a positive number. Enter a number, such as %2.")
                                  .arg(quoted(), m_locale.toString(11.2)));
        const Rational content = *tariff.kilowattHours / toCubicMeters->factor;
        return askIf(content < Rational(7) || content > Rational(35), m_text + u" kWh/"_s + tariff.unit);
    }

    Problem setTariff()
    {
        const SetupQuestions questions(m_original, m_locale, m_answers.texts);
        const QList<Tariff> earlier = m_original.visibleFields().constFirst().tariffs;
        Tariff tariff = earlier.isEmpty() ? Tariff{.currency = questions.currency()} : earlier.last();
        tariff.unit = questions.tariffUnit();
        if (const Problem problem = readEnergyContent(tariff))
            return problem;

        m_item = SetupItem::Price;
        m_text = textOf(m_item);
        if (m_text.isEmpty() && earlier.size() <= 1 && !tariff.kilowattHours) {
            field().tariffs.clear();
            return {};
        }
        const auto price = Rational::fromUserText(m_text, m_locale);
        if (!price || price->sign() < 0)
            return impossible(tr("Enter the price as a number, such as %1.").arg(m_locale.toString(0.3245)));
        tariff.price = *price;
        // Bills often state this price in cents.
        static const QStringList withCents{u"AUD"_s, u"CAD"_s, u"CHF"_s, u"EUR"_s,
                                           u"GBP"_s, u"NZD"_s, u"USD"_s};
        const bool mayBeCents =
            tariff.priceUnit() == u"kWh" && withCents.contains(tariff.currency) && *price >= Rational(2);
        if (const Problem problem =
                askIf(mayBeCents, withUnit(m_text, tariff.currency, m_locale) + u"/kWh"_s))
            return problem;
        if (const Problem problem = earlier.isEmpty() ? Problem() : askAboutPast(tariff.from))
            return problem;
        tariff.from = startAfter(tariff.from);
        field().tariffs = earlier;
        insertSetting(field().tariffs, tariff);
        return {};
    }

    const Tracker &m_original;
    Tracker m_tracker;
    SetupAnswers m_answers;
    QDate m_today;
    QLocale m_locale;
    SetupItem m_item = SetupItem::Name;
    QString m_text; ///< the answer to `m_item`
};

} // namespace

QList<SetupQuestion> setupQuestions(const Tracker &tracker, const QLocale &locale, const SetupTexts &typed)
{
    const SetupQuestions description(tracker, locale, typed);
    QList<SetupQuestion> questions;
    for (const SetupItem item : itemsFor(tracker))
        questions += description.question(item);
    return questions;
}

SetupResult applySetup(const Tracker &tracker, const SetupAnswers &answers, const Calendar &calendar,
                       QDate today, const QLocale &locale)
{
    SetupEditor editor(tracker, answers, today, locale);
    for (const SetupQuestion &question : setupQuestions(tracker, locale)) {
        if (answers.texts.value(question.item, question.answer) == question.answer)
            continue;
        if (const auto problem = editor.apply(question.item))
            return {tracker, {}, problem};
    }

    SetupResult result{editor.tracker()};
    result.tracker.isSetupPending = false;
    // The first answers replace the target of the template, and a budget never applies to earlier months.
    if (!tracker.isSetupPending || tracker.subject() == Subject::Money)
        result.targetStart = defaultTargetStart(tracker, result.tracker, calendar, today);
    return result;
}

int timesPerWeekIn(const QString &text)
{
    return text.endsWith(perWeekSuffix) ? text.chopped(perWeekSuffix.size()).toInt() : 0;
}

QString timesPerWeekAnswer(int times) { return QString::number(times) + perWeekSuffix; }

} // namespace daybook
