// The commands for the dated settings of trackers: prices, advances, skipped days and pauses.

#include "app/cli/commands.h"
#include "app/cli/sharedoptions.h"
#include "app/cli/trackerformat.h"
#include "models/subjects/habit/habitpause.h"
#include "models/subjects/meter/billing.h"
#include "models/subjects/meter/registers.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Saves the settings that \p change makes to the tracker \p name, and prints the tracker.
Result<ExitCode> changeSettings(const CommandContext &context, const QString &name,
                                const std::function<Result<void>(Tracker &, const Present &)> &change)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(Tracker edited, findTracker(trackers, name));
    TRY_ASSIGN(const Present present, context.present(*store, edited));
    TRY(change(edited, present));
    TRY(store->saveTracker(edited));
    context.notifyDataChanged();
    return context.console.printResult(toJson(edited), toText(edited));
}

Result<Rational> parsePrice(const QString &text)
{
    if (const auto price = text.contains(u',') ? std::nullopt : Rational::fromUserText(text, QLocale::c()))
        return *price;
    return expectedError(u"a number with up to 6 decimals, such as 0.3245"_s, text);
}

struct PriceArguments
{
    QString tracker;
    std::optional<Rational> price; ///< empty to remove the tariff
    DateArgument from;
    std::optional<Rational> standingCharge;
    std::optional<Rational> kilowattHours;
    std::optional<PeriodUnit> period;
    QString currency;
    QString field;
    std::optional<QString> unit;
    bool corrects = false;
    bool removes = false;
};

/// Adds \p price to the tariffs of \p field, or corrects one of them. Its first price is in
/// \p meterCurrency, unless that is empty.
Result<void> setPrice(TrackerField &field, const Rational &price, QDate from, const PriceArguments &arguments,
                      const QString &meterCurrency)
{
    if (!field.tariffs.isEmpty() && from.isNull() && !arguments.corrects)
        return Error{
            ErrorKind::InvalidArgument,
            u"The meter has a price already. Add --from DATE if it has changed, or --correct if it was wrong."_s};
    const bool hasValidUnit = arguments.unit ? field.accepts(*arguments.unit) : !needsExplicitUnit(field);
    if (!hasValidUnit)
        return Error{ErrorKind::InvalidArgument,
                     u"Name the unit to which the price applies, as in --unit %1."_s.arg(field.displayUnit()),
                     u"UNIT_REQUIRED"_s};

    Tariff tariff{.from = from, .currency = QLocale().currencySymbol(QLocale::CurrencyIsoCode)};
    if (!meterCurrency.isEmpty())
        tariff.currency = meterCurrency;
    if (!field.tariffs.isEmpty()) {
        const Tariff *previous = from.isNull() ? &field.tariffs.constLast() : settingOn(field.tariffs, from);
        tariff = previous ? *previous : field.tariffs.constFirst();
        if (!arguments.corrects)
            tariff.from = from;
    }
    tariff.price = price;
    tariff.unit = arguments.unit.value_or(field.displayUnit());
    tariff.standingCharge = arguments.standingCharge.value_or(tariff.standingCharge);
    if (arguments.kilowattHours)
        tariff.kilowattHours = arguments.kilowattHours->sign() > 0 ? arguments.kilowattHours : std::nullopt;
    tariff.period = arguments.period.value_or(tariff.period);
    if (!arguments.currency.isEmpty())
        tariff.currency = arguments.currency;
    insertSetting(field.tariffs, tariff);
    return {};
}

Result<ExitCode> runPrice(const CommandContext &context, const PriceArguments &arguments)
{
    return changeSettings(
        context, arguments.tracker, [&arguments](Tracker &tracker, const Present &present) -> Result<void> {
            const QDate from = arguments.from.days(present).from;
            TRY_ASSIGN(const QString key, arguments.field.isEmpty() ? Result(QString())
                                                                    : findFieldKey(tracker, arguments.field));
            const auto field = std::ranges::find_if(tracker.fields, [&](const TrackerField &other) {
                return !other.isHidden && canHavePrices(tracker, other) &&
                       (key.isEmpty() || other.key == key);
            });
            if (field == tracker.fields.end())
                return Error{
                    ErrorKind::InvalidArgument,
                    u"Only a meter has prices, or an amount of energy or volume. Choose another tracker or field."_s};
            if (arguments.removes == arguments.price.has_value())
                return Error{ErrorKind::InvalidArgument, u"Give either a PRICE or --remove."_s};

            if (arguments.price) {
                TRY(setPrice(*field, *arguments.price, from, arguments, advanceField(tracker).unit));
                creditFeedIn(tracker);
                return {};
            }
            if (field->tariffs.removeIf([&](const Tariff &other) { return other.from == from; }) == 0)
                return Error{
                    ErrorKind::NotFound,
                    u"No price starts on that day. Run 'daybook-cli tracker list' to see the prices."_s};
            return {};
        });
}

struct AdvanceArguments
{
    QString tracker;
    QString amount;
    DateArgument from;
    DateArgument yearStart;
    std::optional<int> paymentCount;
    std::optional<QString> used;
    std::optional<QString> fedIn;
    bool corrects = false;
    bool removes = false;
};

/// Parses a quantity that is not negative. Returns no value for empty \p text.
Result<std::optional<Quantity>> parseBilledValue(const TrackerField &field, const QString &text)
{
    if (text.isEmpty())
        return std::optional<Quantity>();
    TRY_ASSIGN(const Quantity value, parseValueArgument(field, text));
    if (value.number < Decimal())
        return expectedError(u"a number without a minus sign"_s, text);
    return std::optional(value);
}

/// Adds, corrects or removes one of \p advances.
Result<void> changeAdvances(QList<Advance> &advances, const TrackerField &field, QDate from,
                            const AdvanceArguments &arguments)
{
    TRY_ASSIGN(const auto amount, parseBilledValue(field, arguments.amount));
    if (arguments.removes == amount.has_value())
        return Error{ErrorKind::InvalidArgument, u"Give either an AMOUNT or --remove."_s};
    if (!amount) {
        if (advances.removeIf([from](const Advance &other) { return other.from == from; }) > 0)
            return {};
        return Error{ErrorKind::NotFound,
                     u"No advance starts on that day. Run 'daybook-cli tracker list' to see the advances."_s};
    }
    if (!advances.isEmpty() && from.isNull() && !arguments.corrects)
        return Error{
            ErrorKind::InvalidArgument,
            u"The meter has an advance already. Add --from DATE if it has changed, or --correct if it was wrong."_s};
    if (arguments.corrects && !advances.isEmpty()) {
        const Advance *corrected = from.isNull() ? &advances.constLast() : settingOn(advances, from);
        from = corrected ? corrected->from : from;
    }
    insertSetting(advances, {from, amount->number, field.unit});
    return {};
}

Result<ExitCode> runAdvance(const CommandContext &context, const AdvanceArguments &arguments)
{
    const auto change = [&arguments](Tracker &meter, const Present &present) -> Result<void> {
        if (!canHaveAdvance(meter))
            return Error{ErrorKind::InvalidArgument,
                         u"Only a meter has an advance. Choose another tracker."_s};
        if (arguments.paymentCount > Billing::monthsPerYear)
            return Error{ErrorKind::InvalidArgument, u"A year has at most 12 payments. Check --payments."_s};
        Billing billing = Billing::of(meter);
        const bool changesYear =
            !arguments.yearStart.isNull() || arguments.paymentCount || arguments.used || arguments.fedIn;
        if (!changesYear || !arguments.amount.isEmpty() || arguments.removes)
            TRY(changeAdvances(billing.advances, advanceField(meter), arguments.from.days(present).from,
                               arguments));
        LastBill bill = billing.lastBillOn(present.today());
        bill.from = present.today();
        if (!arguments.yearStart.isNull())
            billing.yearStart = arguments.yearStart.days(present).from;
        billing.paymentCount = arguments.paymentCount.value_or(billing.paymentCount);
        if (arguments.used) {
            TRY_ASSIGN(bill.used, parseBilledValue(billedField(meter), *arguments.used));
        }
        if (arguments.fedIn) {
            TRY_ASSIGN(bill.fedIn, parseBilledValue(billedField(meter), *arguments.fedIn));
        }
        billing.setLastBill(bill);
        billing.writeTo(meter);
        return {};
    };
    return changeSettings(context, arguments.tracker, change);
}

void addAdvanceCommand(Command tracker)
{
    const Command command = tracker.addCommand(
        "advance", "Set the monthly advance for a meter",
        {"Electricity 95 --year-start 2026-03-01 --last-year 3200", "Electricity 110 --from 2026-09-01"},
        "Without --from, the first advance also applies to the past. A further advance\n"
        "needs --from or --correct. 'daybook-cli stats' compares it with the cost.");
    AdvanceArguments &arguments = command.setHandler(runAdvance);
    addTrackerArgument(command, arguments.tracker);
    command.addOption("AMOUNT", "", "The payment per month, in the currency of the prices", arguments.amount);
    addDateOption(command, "--from", "The day of the first payment of this amount", arguments.from);
    command.addFlag("--correct", "Replace the latest advance, or that of the --from day", arguments.corrects);
    command.addFlag("--remove", "Remove the advance that starts on that day", arguments.removes);
    addDateOption(command, "--year-start", "The first day of a billing year", arguments.yearStart);
    command.addOption("--payments", "N", "The payments per year (default: 12)", arguments.paymentCount,
                      parsePositive);
    command.addOption("--last-year", "TOTAL", "The consumption on last year's bill", arguments.used);
    command.addOption("--last-year-fed-in", "TOTAL", "The feed-in on last year's bill", arguments.fedIn);
}

struct SkipArguments
{
    QString tracker;
    DateArgument day;
    bool removes = false;
};

Result<ExitCode> runSkip(const CommandContext &context, const SkipArguments &arguments)
{
    return changeSettings(context, arguments.tracker,
                          [&arguments](Tracker &tracker, const Present &present) -> Result<void> {
                              const QDate day = arguments.day.days(present).from;
                              if (arguments.removes)
                                  tracker.skippedDays -= day;
                              else
                                  tracker.skippedDays += day;
                              return {};
                          });
}

struct PauseArguments
{
    QString tracker;
    RangeArguments range;
};

Result<ExitCode> runPause(const CommandContext &context, const PauseArguments &arguments)
{
    const auto pause = [&arguments](Tracker &habit, const Present &present) -> Result<void> {
        TRY_ASSIGN(const DateRange days, arguments.range.days(present));
        if (days.to.isNull())
            return Error{ErrorKind::InvalidArgument,
                         u"A pause needs a last day. Add --to DATE or --period DATE."_s};
        return pauseHabit(habit, {days.from.isValid() ? days.from : present.today(), days.to});
    };
    return changeSettings(context, arguments.tracker, pause);
}

Result<ExitCode> runResume(const CommandContext &context, const PauseArguments &arguments)
{
    const auto resume = [&arguments](Tracker &habit, const Present &present) -> Result<void> {
        TRY_ASSIGN(const DateRange days, arguments.range.days(present));
        const QDate from = days.from.isValid() ? days.from : present.today();
        const QDate to = days.to.isValid() ? days.to : nextPause(habit, from).value_or(DateRange()).to;
        return resumeHabit(habit, {from, to});
    };
    return changeSettings(context, arguments.tracker, resume);
}

void addPauseOptions(Command command, PauseArguments &arguments)
{
    addTrackerArgument(command, arguments.tracker);
    const Option period =
        addDateOption(command, "--period", "All days of this period", arguments.range.period);
    addDateOption(command, "--from", "The first day (default: today)", arguments.range.from).excludes(period);
    addDateOption(command, "--to", "The last day", arguments.range.to).excludes(period);
}

} // namespace

void addTrackerSettingCommands(Command tracker)
{
    const Command price = tracker.addCommand(
        "price", "Set the price of a meter's consumption",
        {"Electricity 0.3245 --standing-charge 12 --currency EUR", "Electricity 0.35 --from 2026-07-01"},
        "Without --from, the first price also applies to the past. A further price needs\n"
        "--from or --correct. The standing charge and the currency default to those of\n"
        "the previous price. The price of feed-in is a credit.");
    PriceArguments &prices = price.setHandler(runPrice);
    addTrackerArgument(price, prices.tracker);
    price.addOption("PRICE", "", "The price, with up to 6 decimals", prices.price, parsePrice);
    addDateOption(price, "--from", "The first day of the price", prices.from);
    price.addFlag("--correct", "Replace the latest price, or the price on the --from day", prices.corrects);
    price.addOption("--unit", "UNIT", "The unit that costs PRICE (default: that of the field)", prices.unit,
                    parseUnit);
    price.addOption("--kwh-per-unit", "FACTOR", "The energy in one unit of gas, if PRICE is per kWh",
                    prices.kilowattHours, parsePrice);
    price.addOption("--standing-charge", "AMOUNT", "The fixed charge", prices.standingCharge, parsePrice);
    price.addChoiceOption("--per", "PERIOD", "The period of the fixed charge", prices.period,
                          Choices<PeriodUnit>{{"month", PeriodUnit::Month}, {"day", PeriodUnit::Day}});
    price.addOption("--currency", "TEXT", "The currency, such as EUR", prices.currency, parseUnit);
    price.addOption("--field", "NAME", "The field, if the tracker has several meters", prices.field);
    price.addFlag("--remove", "Remove the price that starts on that day", prices.removes);

    addAdvanceCommand(tracker);

    const Command skip =
        tracker.addCommand("skip", "Skip a day, so that it breaks no streak", {"Gym yesterday"});
    SkipArguments &skips = skip.setHandler(runSkip);
    addTrackerArgument(skip, skips.tracker);
    skip.addArgument("DATE", "The day, such as 2026-05-01 or yesterday", skips.day, DateArgument::parseDay);
    skip.addFlag("--remove", "Count the day again", skips.removes);

    const Command pause = tracker.addCommand(
        "pause", "Skip a range of days of a habit",
        {"Gym --to \"next friday\"", "Gym --from 2026-08-01 --to 2026-08-14"}, DateArgument::help);
    addPauseOptions(pause, pause.setHandler(runPause));
    const Command resume = tracker.addCommand(
        "resume", "Count the paused days of a habit again", {"Gym", "Gym --period \"last week\""},
        "Without --to or --period, ends the running pause, or else removes the next one.\n"
        "Earlier days stay paused.");
    addPauseOptions(resume, resume.setHandler(runResume));
}

} // namespace daybook
