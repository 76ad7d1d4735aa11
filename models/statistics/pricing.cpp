#include "models/statistics/pricing.h"

namespace daybook {

/// Returns the currency of the latest tariff of the first field that has one.
QString Pricing::currency() const
{
    for (const FieldScale &scale : m_series.scales()) {
        if (const QList<Tariff> &tariffs = scale.field().tariffs;
            !tariffs.isEmpty() && !tariffs.last().currency.isEmpty())
            return tariffs.last().currency;
    }
    return {};
}

QList<Omission> Pricing::omittedTariffs(const DateRange &days) const
{
    QList<Omission> omissions;
    for (const FieldScale &scale : m_series.scales()) {
        const TrackerField &field = scale.field();
        for (const Tariff &tariff : field.tariffs) {
            if (!days.contains(tariff.from) && &tariff != settingOn(field.tariffs, days.from))
                continue;
            if (!field.accepts(tariff.unit))
                addOmission(omissions, {Omission::Kind::Price, field.key, tariff.unit});
            else if (canonicalUnit(tariff.currency) != canonicalUnit(currency()))
                addOmission(omissions, {Omission::Kind::Currency, field.key, tariff.currency});
        }
    }
    return omissions;
}

std::optional<Cost> Pricing::cost(const DateRange &days) const
{
    return cost(days, [this](size_t field, const DateRange &part) { return m_series.usage(field, part); });
}

/// Prices \p days in parts that lie in one calendar month and have one tariff.
std::optional<Cost> Pricing::cost(const DateRange &days, const UsageFunction &usageOf) const
{
    Cost cost{.currency = currency()};
    bool isKnown = false;
    for (size_t field = 0; field < m_series.scales().size(); ++field) {
        const TrackerField &definition = m_series.scales()[field].field();
        const QList<Tariff> &tariffs = definition.tariffs;
        if (tariffs.isEmpty())
            continue;
        for (DateRange part{days.from}; part.from <= days.to; part.from = part.to.addDays(1)) {
            const auto next = std::ranges::upper_bound(tariffs, part.from, std::less(), &Tariff::from);
            part.to = std::min(days.to, dayInMonth(part.from, 31));
            if (next != tariffs.end())
                part.to = std::min(part.to, next->from.addDays(-1));
            const auto [total, coverage] = usageOf(field, part);
            if (coverage.sign() == 0 && total.sign() == 0)
                continue;
            const Tariff *tariff = settingOn(tariffs, part.from);
            std::optional<UnitConversion> conversion;
            if (tariff)
                conversion = conversionBetween(definition.displayUnit(), tariff->unit);
            if (!conversion || canonicalUnit(tariff->currency) != canonicalUnit(cost.currency)) {
                cost.lacksPrice = true;
                continue;
            }
            const int daysPerCharge = tariff->period == PeriodUnit::Day ? 1 : part.from.daysInMonth();
            const Rational periods(part.dayCount(), daysPerCharge);
            cost.total =
                cost.total +
                total * conversion->factor * tariff->kilowattHours.value_or(Rational(1)) * tariff->price +
                tariff->standingCharge * periods * coverage;
            isKnown = true;
        }
    }
    const auto isUnpriced = [&](size_t field) {
        return m_series.scales()[field].field().tariffs.isEmpty() && m_series.isBilled(field) &&
               usageOf(field, days).total.sign() != 0;
    };
    for (size_t field = 0; isKnown && field < m_series.scales().size(); ++field)
        cost.lacksPrice = cost.lacksPrice || isUnpriced(field);
    return isKnown ? std::optional(cost) : std::nullopt;
}

std::optional<Cost> Pricing::forecast(const DateRange &days) const
{
    bool isComplete = true;
    const auto estimate = [&](size_t field, const DateRange &part) {
        const Series::Usage known = m_series.usage(field, part);
        if (known.coverage == Rational(1) || m_series.recordedRange(field).from.isNull())
            return known;
        const DateRange earlierDays{part.from.addYears(-1), part.to.addYears(-1)};
        const Series::Usage earlier = m_series.usage(field, earlierDays);
        if (!m_series.showsSeason(field, earlierDays) || earlier.coverage.sign() == 0) {
            isComplete = false;
            return known;
        }
        const Rational perDay = earlier.total / (earlier.coverage * Rational(earlierDays.dayCount()));
        return Series::Usage{
            known.total + perDay * Rational(part.dayCount()) * (Rational(1) - known.coverage), Rational(1)};
    };
    const std::optional<Cost> estimated = cost(days, estimate);
    return isComplete ? estimated : std::nullopt;
}

} // namespace daybook
