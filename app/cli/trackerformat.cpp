#include "app/cli/trackerformat.h"

#include "app/cli/formatting.h"
#include "models/subjects/meter/billing.h"
#include "models/subjects/money/labelbudget.h"
#include "models/tracker/calculator.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/text.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns \p value in the display unit, or null if it cannot be converted.
QJsonValue toJsonOrNull(const TrackerField &field, const std::optional<Quantity> &value)
{
    const auto number = field.toDisplay(value);
    return number ? number->toString().toDouble() : QJsonValue();
}

QJsonValue toJsonOrNull(QDate day) { return day.isValid() ? day.toString(Qt::ISODate) : QJsonValue(); }

QStringList reminderDays(const Reminder &reminder)
{
    QStringList days;
    for (int day = Qt::Monday; day <= Qt::Sunday; ++day) {
        if (reminder.days.hasWeekday(day) && !reminder.days.isMonthly())
            days += weekdayName(day);
    }
    return days;
}

QStringList reminderTimes(const Reminder &reminder)
{
    QStringList times;
    for (const QTime time : reminder.times)
        times += time.toString(u"HH:mm");
    return times;
}

QString formatSettingStart(QDate day)
{
    return day.isValid() ? "from "_L1 + day.toString(Qt::ISODate) : u"from the beginning"_s;
}

QStringList describeBilling(const Billing &billing)
{
    QStringList lines;
    for (const Advance &advance : billing.advances)
        lines += u"advance=%1  %2"_s.arg(Quantity(advance.amount, advance.currency).toString(),
                                         formatSettingStart(advance.from));
    if (billing.yearStart.isValid())
        lines += "year-start="_L1 + billing.yearStart.toString(Qt::ISODate);
    if (billing.paymentCount != Billing::monthsPerYear)
        lines += u"payments=%1"_s.arg(billing.paymentCount);
    for (const LastBill &bill : billing.lastBills) {
        const QString year = billing.yearOf(bill.from).from.toString(Qt::ISODate);
        if (bill.used)
            lines += u"last-year=%1  before %2"_s.arg(bill.used->toString(), year);
        if (bill.fedIn)
            lines += u"last-year-fed-in=%1  before %2"_s.arg(bill.fedIn->toString(), year);
    }
    return lines;
}

QJsonValue billingJson(const Billing &billing)
{
    if (billing == Billing())
        return QJsonValue::Undefined;
    QJsonArray advances;
    for (const Advance &advance : billing.advances)
        advances.append(QJsonObject{{u"from"_s, toJsonOrNull(advance.from)},
                                    {u"amount"_s, Rational(advance.amount).toDouble()},
                                    {u"currency"_s, advance.currency}});
    const auto textOrNull = [](const std::optional<Quantity> &total) {
        return total ? total->toString() : QJsonValue();
    };
    QJsonArray bills;
    for (const LastBill &bill : billing.lastBills)
        bills.append(QJsonObject{{u"before"_s, toJsonOrNull(billing.yearOf(bill.from).from)},
                                 {u"used"_s, textOrNull(bill.used)},
                                 {u"fedIn"_s, textOrNull(bill.fedIn)}});
    return QJsonObject{{u"advances"_s, advances},
                       {u"yearStart"_s, toJsonOrNull(billing.yearStart)},
                       {u"payments"_s, billing.paymentCount},
                       {u"bills"_s, bills}};
}

} // namespace

QString formatValueArgument(const TrackerField &field, const std::optional<Quantity> &value)
{
    if (!value)
        return {};
    if (field.hasHadOtherUnit && !field.isDuration())
        return formatQuantity(field, *value, QLocale::c());
    return formatValue(field, *value, QLocale::c());
}

QStringList describeTracker(const Tracker &tracker)
{
    QStringList heading = {tracker.title(), trackerKindName(tracker.kind), tracker.color};
    if (tracker.defaultValue)
        heading += "default="_L1 + formatValueArgument(tracker.fields.first(), tracker.defaultValue);
    if (const auto &reminder = tracker.reminder) {
        QStringList days;
        if (reminder->days.isMonthly())
            days += reminder->days.toString();
        else if (reminder->days != Schedule())
            days = reminderDays(*reminder);
        heading += "reminder="_L1 + (reminderTimes(*reminder) + days).join(u',');
    }
    if (tracker.targetDays != Schedule())
        heading += "days="_L1 + tracker.targetDays.toString();
    if (!tracker.skippedDays.isEmpty())
        heading += u"skipped=%1"_s.arg(tracker.skippedDays.size());
    if (tracker.monthStartDay != 1)
        heading += u"month-start=%1"_s.arg(tracker.monthStartDay);
    if (!tracker.group.isEmpty())
        heading += "group="_L1 + tracker.group;
    if (!tracker.isActive())
        heading += u"[%1]"_s.arg(trackerStateName(tracker.state));
    QStringList lines = {heading.join("  "_L1)};
    for (const TrackerField &field : tracker.visibleFields()) {
        QString line = TrackerField{field.key, tracker.uniqueNameOf(field), field.unit}.title();
        if (field.type != FieldType::Number)
            line += "  "_L1 + field.format();
        else if (field.decimals)
            line += "  decimals="_L1 + field.format();
        if (field.canRunBackward)
            line += "  net-meter"_L1;
        else if (tracker.aggregationOf(field) != tracker.kind)
            line += "  "_L1 + trackerKindName(tracker.aggregationOf(field));
        if (field.minimum || field.maximum)
            line += u"  target=%1..%2"_s.arg(formatValueArgument(field, field.minimum),
                                             formatValueArgument(field, field.maximum));
        if (field.hasTarget() && !isAveraged(tracker.aggregationOf(field)))
            line += " per "_L1 + periodUnitName(tracker.targetPeriod);
        if (const auto goal = field.goal())
            line += "  goal="_L1 + formatValueArgument(field, goal->value);
        if (field.isIncome)
            line += "  income"_L1;
        lines += line;
        for (const auto budgets = currentLabelBudgets(field); const Target &budget : budgets)
            lines += u"  budget=%1 per %2  label=%3  %4"_s.arg(formatValueArgument(field, budget.maximum),
                                                               periodUnitName(budget.period), budget.label,
                                                               formatSettingStart(budget.from));
        for (const Tariff &tariff : field.tariffs) {
            lines += u"  price=%1 %2/%3  standing-charge=%4 per %5  %6"_s.arg(
                tariff.price.toString(6), tariff.currency, tariff.priceUnit(),
                tariff.standingCharge.toString(6), periodUnitName(tariff.period),
                formatSettingStart(tariff.from));
            if (tariff.kilowattHours)
                lines.last() += u"  %1 kWh/%2"_s.arg(tariff.kilowattHours->toString(6), tariff.unit);
        }
        for (const SensorUnit &sensor : field.sensors)
            lines += u"  sensor=%1  unit=%2"_s.arg(sensor.name, sensor.unit);
    }
    for (const CalculatedField &field : tracker.calculatedFields) {
        lines += field.toField().title() + " = "_L1 + Calculator::formulaText(tracker, field, QLocale::c());
        if (field.constants.size() > 1) {
            for (const ConstantValue &constant : field.constants)
                lines += u"  %1  %2"_s.arg(withUnit(constant.number.toString(6), constant.unit, QLocale::c()),
                                           formatSettingStart(constant.from));
        }
    }
    return lines + describeBilling(Billing::of(tracker));
}

QJsonObject toJson(const Tracker &tracker)
{
    QJsonArray fields;
    for (const TrackerField &field : tracker.visibleFields()) {
        QJsonArray prices;
        for (const Tariff &tariff : field.tariffs)
            prices.append(QJsonObject{
                {u"from"_s, toJsonOrNull(tariff.from)},
                {u"price"_s, tariff.price.toDouble()},
                {u"unit"_s, tariff.unit},
                {u"kilowattHours"_s, tariff.kilowattHours ? tariff.kilowattHours->toDouble() : QJsonValue()},
                {u"standingCharge"_s, tariff.standingCharge.toDouble()},
                {u"per"_s, periodUnitName(tariff.period)},
                {u"currency"_s, tariff.currency}});
        QJsonArray labelBudgets;
        for (const auto budgets = currentLabelBudgets(field); const Target &budget : budgets)
            labelBudgets.append(QJsonObject{{u"label"_s, budget.label},
                                            {u"max"_s, toJsonOrNull(field, budget.maximum)},
                                            {u"per"_s, periodUnitName(budget.period)},
                                            {u"from"_s, toJsonOrNull(budget.from)}});
        QJsonArray sensors;
        for (const SensorUnit &sensor : field.sensors)
            sensors.append(QJsonObject{{u"name"_s, sensor.name}, {u"unit"_s, sensor.unit}});
        fields.append(QJsonObject{{u"key"_s, field.key},
                                  {u"name"_s, tracker.uniqueNameOf(field)},
                                  {u"unit"_s, field.displayUnit()},
                                  {u"format"_s, field.format()},
                                  {u"kind"_s, trackerKindName(tracker.aggregationOf(field))},
                                  {u"decimals"_s, field.decimals ? *field.decimals : QJsonValue()},
                                  {u"duration"_s, field.isDuration()},
                                  {u"min"_s, toJsonOrNull(field, field.minimum)},
                                  {u"max"_s, toJsonOrNull(field, field.maximum)},
                                  {u"goal"_s, toJsonOrNull(field, field.goal().value_or(Goal()).value)},
                                  {u"income"_s, field.isIncome},
                                  {u"budgets"_s, labelBudgets},
                                  {u"prices"_s, prices},
                                  {u"sensors"_s, sensors}});
    }
    QJsonArray formulas;
    for (const CalculatedField &field : tracker.calculatedFields)
        formulas.append(
            QJsonObject{{u"name"_s, field.name},
                        {u"unit"_s, field.unit},
                        {u"formula"_s, Calculator::plainFormulaText(tracker, field, QLocale::c())}});
    QJsonValue reminder;
    if (const auto &stored = tracker.reminder)
        reminder =
            QJsonObject{{u"time"_s, reminderTimes(*stored).constFirst()},
                        {u"times"_s, QJsonArray::fromStringList(reminderTimes(*stored))},
                        {u"days"_s, QJsonArray::fromStringList(reminderDays(*stored))},
                        {u"dayOfMonth"_s, stored->days.isMonthly() ? stored->days.dayOfMonth : QJsonValue()}};
    return {{u"id"_s, tracker.id.toString()},
            {u"name"_s, tracker.name},
            {u"color"_s, tracker.color},
            {u"kind"_s, trackerKindName(tracker.kind)},
            {u"fields"_s, fields},
            {u"targetPeriod"_s, periodUnitName(tracker.targetPeriod)},
            {u"defaultValue"_s, toJsonOrNull(tracker.fields.first(), tracker.defaultValue)},
            {u"reminder"_s, reminder},
            {u"calculatedFields"_s, formulas},
            {u"billing"_s, billingJson(Billing::of(tracker))},
            {u"days"_s, tracker.targetDays.toString()},
            {u"monthStart"_s, tracker.monthStartDay},
            {u"group"_s, tracker.group},
            {u"state"_s, trackerStateName(tracker.state)},
            {u"latestEntryAt"_s,
             tracker.stored.latestEntryAt ? tracker.stored.latestEntryAt->toString() : QJsonValue()},
            {u"syncState"_s,
             tracker.stored.record ? QString(name(tracker.stored.record->sync.state)) : QJsonValue()}};
}

QString toText(const Tracker &tracker)
{
    QStringList lines = describeTracker(tracker);
    if (tracker.stored.record && isUnsynced(tracker.stored.record->sync.state))
        lines.first() += u"  [%1]"_s.arg(name(tracker.stored.record->sync.state));
    std::ranges::transform(lines, lines.begin(), toSingleLine);
    return lines.join("\n  "_L1) + u'\n';
}

QStringList removedFieldWarnings(const TrackerMapping &mapping)
{
    QStringList warnings;
    for (const TrackerField &from : mapping.source.fields) {
        if (mapping.hidesValuesOf(from))
            warnings += toSingleLine(
                u"The field '%1' stays removed from '%2'. Its values are kept. To show them, run 'daybook-cli tracker edit' with --field '%1'."_s
                    .arg(mapping.target.field(mapping.keys.value(from.key))->name, mapping.target.title()));
    }
    return warnings;
}

} // namespace daybook
