#include "models/subjects/meter/advancetext.h"

#include "models/figures/numbertext.h"
#include "models/figures/periodtext.h"
#include "models/subjects/meter/advancebalance.h"
#include "models/tracker/valuetext.h"

#include <QCoreApplication>

namespace daybook {

namespace {

/// Provides the translation context.
struct AdvanceText
{
    Q_DECLARE_TR_FUNCTIONS(AdvanceText)
};

QString advanceDayText(QDate day, const QLocale &locale) { return dateText(day, {}, locale); }

QString advanceLackText(AdvanceBalance::Lack lack)
{
    using enum AdvanceBalance::Lack;
    switch (lack) {
    case Readings:
        return AdvanceText::tr(
            "To compare the advance with the cost, add readings of two days in the billing year.");
    case Prices:
        return AdvanceText::tr("To compare the advance with the cost, enter the prices for the whole billing "
                               "year, in the currency of the advance.");
    case Continuity:
        return AdvanceText::tr(
            "The advance is not compared with the cost, because the consumption of some days is unknown.");
    case Basis:
        return AdvanceText::tr(
            "A forecast needs last year’s readings, or last year’s total from the bill. The readings can be "
            "at most 100 days apart, and the total must be that of the billing year before these days.");
    case UsableTotal:
        return AdvanceText::tr(
            "There is no forecast, because last year’s total does not fit this year’s readings.");
    case EarlierAdvance:
        return AdvanceText::tr("A forecast needs the advance since the start of the billing year.");
    }
    return {};
}

QString advanceComparisonText(const AdvanceBalance &balance, const QLocale &locale)
{
    const auto inCents = [](const Rational &amount) {
        return (amount * Rational(100)).rounded() / Rational(100);
    };
    const auto money = [&](const Rational &amount) {
        return formatCost({amount, balance.cost.currency}, locale);
    };
    const Rational surplus = inCents(balance.paid) - inCents(balance.cost.total);
    if (surplus.sign() == 0)
        return AdvanceText::tr("From %1 to %2, the cost is %3, which equals the advance for these days.")
            .arg(advanceDayText(balance.days.from, locale), advanceDayText(balance.days.to, locale),
                 money(balance.cost.total));
    const QString text =
        surplus.sign() < 0
            ? AdvanceText::tr(
                  "From %1 to %2, the cost is %3 and the advance for these days is %4, so you are %5 behind.")
            : AdvanceText::tr(
                  "From %1 to %2, the cost is %3 and the advance for these days is %4, so you are %5 ahead.");
    return text.arg(advanceDayText(balance.days.from, locale), advanceDayText(balance.days.to, locale),
                    money(balance.cost.total), money(balance.paid), money(surplus.abs()));
}

QStringList advanceOutlookTexts(const AdvanceBalance &balance, const AdvanceOutlook &outlook,
                                const QLocale &locale)
{
    const auto whole = [&locale](const Rational &number, const QString &unit) {
        return withUnit(formatNumber({}, number, 0, locale), unit, locale);
    };
    const QString &currency = balance.cost.currency;
    const Rational surplus = (outlook.payments - outlook.cost).rounded();
    const QString end = advanceDayText(balance.year.to, locale);
    QStringList texts;
    if (surplus.sign() == 0)
        texts += AdvanceText::tr("When the billing year ends on %1, expect to be about even.").arg(end);
    else if (surplus.sign() < 0)
        texts += AdvanceText::tr("When the billing year ends on %1, expect to pay about %2 more.")
                     .arg(end, whole(surplus.abs(), currency));
    else
        texts += AdvanceText::tr("When the billing year ends on %1, expect a refund of about %2.")
                     .arg(end, whole(surplus, currency));

    const QString advance = whole(outlook.coveringAdvance, currency);
    if (outlook.coveringFrom.isValid())
        texts += AdvanceText::tr("An advance of %1 from %2 would cover the cost.")
                     .arg(advance, advanceDayText(outlook.coveringFrom, locale));
    else
        texts += AdvanceText::tr("An advance of %1 would cover such a year.").arg(advance);

    if (const auto &billed = outlook.billedUse)
        texts +=
            AdvanceText::tr("This assumes that you use %1 in the whole year, as on last year’s bill; your "
                            "readings show %2 so far.")
                .arg(whole(Rational(billed->number), billed->unit), whole(outlook.useSoFar, billed->unit));
    else
        texts += AdvanceText::tr(
            "This assumes that the remaining months are like last year’s readings for the same months.");
    if (outlook.lacksFeedIn)
        texts += AdvanceText::tr("It includes no further feed-in.");
    return texts;
}

} // namespace

QString advanceText(const TrackerStatistics &statistics, const QLocale &locale)
{
    const std::optional<AdvanceBalance> balance = advanceBalanceOf(statistics);
    if (!balance)
        return {};
    QStringList texts;
    if (balance->hasComparison())
        texts += advanceComparisonText(*balance, locale);
    if (const auto &outlook = balance->outlook)
        texts += advanceOutlookTexts(*balance, *outlook, locale);
    if (const auto &lack = balance->lack)
        texts += advanceLackText(*lack);
    return texts.join(u' ');
}

} // namespace daybook
