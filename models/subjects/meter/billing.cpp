#include "models/subjects/meter/billing.h"

#include "models/figures/numbertext.h"
#include "models/figures/periodtext.h"
#include "models/subjects/meter/registers.h"
#include "models/tracker/valuetext.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Provides the translation context.
struct BillingText
{
    Q_DECLARE_TR_FUNCTIONS(BillingText)
};

constexpr QLatin1StringView advanceKind("advance");
constexpr QLatin1StringView billingYearKind("billing-year");
constexpr QLatin1StringView lastBillKind("last-bill");

Tariff currentTariffOf(const Tracker &meter)
{
    const QList<Tariff> tariffs = meter.visibleFields().constFirst().tariffs;
    return tariffs.isEmpty() ? Tariff() : tariffs.last();
}

void addToBilling(Billing &billing, const SubjectSetting &setting)
{
    const Fields &value = setting.value;
    if (setting.kind == advanceKind) {
        insertSetting(billing.advances,
                      {setting.from, value.get<Decimal>(u"amount"_s), value.get<QString>(u"currency"_s)});
    } else if (setting.kind == billingYearKind) {
        billing.yearStart = QDate::fromString(value.get<QString>(u"start"_s), Qt::ISODate);
        billing.paymentCount = boundedNumber(value, u"payments"_s, 1, Billing::monthsPerYear);
    } else if (setting.kind == lastBillKind) {
        insertSetting(billing.lastBills, {setting.from, decodeQuantity(value.value(u"used"_s)),
                                          decodeQuantity(value.value(u"fedIn"_s))});
    }
}

} // namespace

Billing Billing::of(const Tracker &meter)
{
    Billing billing;
    for (const SubjectSetting &setting : meter.subjectSettings)
        addToBilling(billing, setting);
    return billing;
}

void Billing::writeTo(Tracker &meter) const
{
    QList<SubjectSetting> &settings = meter.subjectSettings;
    settings.removeIf([](const SubjectSetting &setting) {
        return setting.kind == advanceKind || setting.kind == billingYearKind || setting.kind == lastBillKind;
    });
    for (const Advance &advance : advances)
        settings.append({advanceKind,
                         advance.from,
                         {},
                         {{u"amount"_s, advance.amount}, {u"currency"_s, advance.currency}}});
    if (yearStart.isValid() || paymentCount != monthsPerYear)
        settings.append({billingYearKind,
                         {},
                         {},
                         {{u"start"_s, yearStart.toString(Qt::ISODate)},
                          {u"payments"_s, *Decimal::fromThousandths(qint64(paymentCount) * 1000)}}});
    for (const LastBill &bill : lastBills)
        settings.append({lastBillKind,
                         bill.from,
                         {},
                         {{u"used"_s, encodeQuantity(bill.used)}, {u"fedIn"_s, encodeQuantity(bill.fedIn)}}});
}

SettingText Billing::settingText(const SubjectSetting &setting, const QLocale &locale)
{
    Billing billing;
    addToBilling(billing, setting);
    if (setting.kind == advanceKind) {
        const Advance &advance = billing.advances.constFirst();
        return {BillingText::tr("Monthly advance"),
                formatCost({Rational(advance.amount), advance.currency}, locale)};
    }
    if (setting.kind == billingYearKind) {
        // Any year will do, so that equal days of different years are not a contradiction in a merge.
        const QDate start = billing.yearOf(QDate(2000, 12, 31)).from;
        return {BillingText::tr("Billing year"),
                BillingText::tr("starts on %1, with %Ln payment(s)", nullptr, billing.paymentCount)
                    .arg(dateText(start, start, locale))};
    }
    if (setting.kind != lastBillKind)
        return {};
    const auto textOf = [&locale](const Quantity &value) {
        return withUnit(value.number.toUserText(locale), value.unit, locale);
    };
    const LastBill &bill = billing.lastBills.constFirst();
    QStringList parts;
    if (bill.used)
        parts += BillingText::tr("%1 used").arg(textOf(*bill.used));
    if (bill.fedIn)
        parts += BillingText::tr("%1 fed in").arg(textOf(*bill.fedIn));
    return {BillingText::tr("Last year’s bill"), parts.join(u", "_s)};
}

QList<DateRange> Billing::monthsOfYear(QDate day) const
{
    // Each month is counted from this day, so that a start on the 31st survives February.
    const QDate anchor = yearStart.isValid() ? yearStart : QDate(day.year(), 1, 1);
    int offset = (day.year() - anchor.year()) * monthsPerYear;
    if (anchor.addMonths(offset) > day)
        offset -= monthsPerYear;
    QList<DateRange> months;
    for (int month = offset; month < offset + monthsPerYear; ++month)
        months.append({anchor.addMonths(month), anchor.addMonths(month + 1).addDays(-1)});
    return months;
}

DateRange Billing::yearOf(QDate day) const
{
    const QList<DateRange> months = monthsOfYear(day);
    return {months.first().from, months.last().to};
}

LastBill Billing::lastBillOn(QDate day) const
{
    const DateRange year = yearOf(day);
    const LastBill *bill = settingOn(lastBills, year.to);
    return bill && year.contains(bill->from) ? *bill : LastBill();
}

void Billing::setLastBill(const LastBill &bill)
{
    if (const LastBill stored = lastBillOn(bill.from); stored.used == bill.used && stored.fedIn == bill.fedIn)
        return;
    lastBills.removeIf(
        [year = yearOf(bill.from)](const LastBill &other) { return year.contains(other.from); });
    if (bill.used || bill.fedIn)
        insertSetting(lastBills, bill);
}

bool canHaveAdvance(const Tracker &tracker)
{
    const QList<TrackerField> fields = tracker.visibleFields();
    if (fields.isEmpty() || traitsOf(tracker).leadsWithRatio || traitsOf(tracker).hasCheckedDays)
        return false;
    return tracker.aggregationOf(fields.first()) == TrackerKind::Meter ||
           isConsumption(tracker, fields.first());
}

TrackerField advanceField(const Tracker &meter)
{
    return {.key = {}, .unit = currentTariffOf(meter).currency, .decimals = 2};
}

TrackerField billedField(const Tracker &meter)
{
    const QString unit = currentTariffOf(meter).priceUnit();
    return {.key = {}, .unit = unit.isEmpty() ? meter.visibleFields().constFirst().displayUnit() : unit};
}

} // namespace daybook
