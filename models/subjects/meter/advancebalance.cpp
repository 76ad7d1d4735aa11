#include "models/subjects/meter/advancebalance.h"

#include "models/statistics/history.h"
#include "models/statistics/pricing.h"
#include "models/subjects/meter/billing.h"
#include "models/subjects/meter/registers.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Computes the AdvanceBalance of one meter.
class AdvanceCalculator
{
public:
    AdvanceCalculator(const TrackerStatistics &statistics, const Series &series)
        : m_fields(statistics.tracker.visibleFields()),
          m_roles(registerRoles(statistics.tracker)),
          m_billing(Billing::of(statistics.tracker)),
          m_isMeter(statistics.tracker.kind == TrackerKind::Meter),
          m_today(statistics.today),
          m_series(series)
    {
    }

    /// Ignores the days after \p limit. Returns no value if the readings or the advances start after it.
    std::optional<AdvanceBalance> balanceUpTo(QDate limit)
    {
        const DateRange recorded = recordedRange();
        if (limit < m_today && (recorded.from.isNull() || recorded.from > limit))
            return {};
        const QDate lastDay = std::min(recorded.to, limit);
        // The last reading covers only hours of its day, so a reading on the first day completes a year.
        QDate lastPaidDay = m_isMeter && recorded.to <= limit ? lastDay.addDays(-1) : lastDay;
        if (lastPaidDay.isNull() || lastPaidDay < recorded.from)
            return AdvanceBalance{.lack = Lack::Readings};
        m_months = m_billing.monthsOfYear(lastPaidDay);
        if (std::ranges::count(m_months, lastDay, &DateRange::to) > 0)
            lastPaidDay = lastDay;

        AdvanceBalance balance{.year = {m_months.first().from, m_months.last().to}};
        const QDate firstAdvanceDay = firstDayWithAdvance();
        balance.days = commonDays(balance.year, {std::max(recorded.from, firstAdvanceDay), lastDay});
        if (balance.days.from > lastPaidDay)
            return limit < m_today ? std::nullopt : std::optional(AdvanceBalance{.lack = Lack::Readings});
        const auto cost = Pricing(m_series).cost(balance.days);
        if (!cost || cost->lacksPrice || !isPaidIn(cost->currency))
            return AdvanceBalance{.lack = Lack::Prices};
        if (hasGap(balance.days))
            return AdvanceBalance{.lack = Lack::Continuity};
        balance.cost = *cost;
        balance.paid = paymentsFor({balance.days.from, lastPaidDay});

        const bool isPast = lastDay < recorded.to && limit < m_today;
        const bool isComplete = lastPaidDay == balance.year.to;
        if (isPast || isComplete)
            return balance;
        if (firstAdvanceDay > balance.year.from)
            balance.lack = Lack::EarlierAdvance;
        else
            addOutlook(balance);
        return balance;
    }

private:
    using Lack = AdvanceBalance::Lack;

    /// Returns the days from the first reading to the last one that all billed fields have.
    DateRange recordedRange() const
    {
        DateRange range = m_series.recordedRange(0);
        // A day without an amount, such as one without feed-in, counts as 0.
        for (size_t field = 1; m_isMeter && field < m_series.scales().size(); ++field) {
            if (const QDate last = m_series.recordedRange(field).to;
                last.isValid() && m_series.isBilled(field))
                range.to = std::min(range.to, last);
        }
        return range;
    }

    bool hasGap(const DateRange &days) const
    {
        if (!m_isMeter)
            return m_series.bucket(days).recordedDays * 50 < days.dayCount() * 49;
        for (size_t field = 0; field < m_series.scales().size(); ++field) {
            const DateRange recorded = m_series.recordedRange(field);
            const DateRange inner = commonDays(days, {recorded.from.addDays(1), recorded.to.addDays(-1)});
            if (recorded.isBounded() && inner.from <= inner.to && m_series.isBilled(field) &&
                m_series.usage(field, inner).coverage < Rational(1))
                return true;
        }
        return false;
    }

    QList<DateRange> monthsWithPayment() const { return m_months.last(m_billing.paymentCount); }

    QDate firstDayWithAdvance() const
    {
        QDate first = m_months.first().from;
        for (const DateRange &month : monthsWithPayment()) {
            if (!settingOn(m_billing.advances, month.to))
                first = month.to.addDays(1);
        }
        return first;
    }

    bool isPaidIn(const QString &currency) const
    {
        return std::ranges::all_of(m_months, [&](const DateRange &month) {
            const Advance *advance = settingOn(m_billing.advances, month.to);
            return !advance || advance->currency.isEmpty() || advance->currency == currency ||
                   isSpellingOf(advance->currency, currency);
        });
    }

    /// Spreads each payment evenly over its billing month.
    Rational paymentsFor(const DateRange &days) const
    {
        Rational sum;
        for (const DateRange &month : monthsWithPayment()) {
            const qint64 dayCount = commonDays(month, days).dayCount();
            if (const Advance *advance = settingOn(m_billing.advances, month.to); advance && dayCount > 0)
                sum = sum + Rational(advance->amount) * Rational(dayCount, month.dayCount());
        }
        return sum;
    }

    void addOutlook(AdvanceBalance &balance) const
    {
        AdvanceOutlook outlook{{}, paymentsFor(balance.year)};
        std::optional<Cost> cost = Pricing(m_series).forecast(balance.year);
        if (!cost)
            cost = forecastFromBill(balance.year, outlook);
        if (!cost) {
            balance.lack = m_billing.lastBillOn(balance.year.from).used ? Lack::UsableTotal : Lack::Basis;
            return;
        }
        if (cost->lacksPrice) {
            balance = {.lack = Lack::Prices};
            return;
        }
        outlook.cost = cost->total;
        QList<DateRange> open = monthsWithPayment();
        open.removeIf([this](const DateRange &month) { return month.from <= m_today; });
        Rational needed = outlook.cost / Rational(m_billing.paymentCount);
        if (!open.isEmpty()) {
            outlook.coveringFrom = open.first().from;
            const Rational settled = outlook.payments - paymentsFor({open.first().from, open.last().to});
            needed = (outlook.cost - settled) / Rational(open.size());
        }
        const Rational roundedUp = needed.rounded() + Rational(needed.rounded() < needed ? 1 : 0);
        outlook.coveringAdvance = std::max(roundedUp, Rational());
        balance.outlook = outlook;
    }

    /// Returns the quantity in \p unit that one display unit of \p field is, or no value if that is unknown.
    static std::optional<Rational> billedPerUnit(const TrackerField &field, const QString &unit)
    {
        if (const auto direct = conversionBetween(field.displayUnit(), unit))
            return direct->factor;
        const Tariff tariff = field.tariffs.value(field.tariffs.size() - 1);
        const auto toTariff = conversionBetween(field.displayUnit(), tariff.unit);
        const auto fromEnergy = conversionBetween(u"kWh"_s, unit);
        if (!toTariff || !fromEnergy || tariff.kilowattHours <= Rational())
            return {};
        return toTariff->factor * tariff.kilowattHours.value_or(Rational()) * fromEnergy->factor;
    }

    /// Returns the known consumption of the fields with \p role in \p year, in \p unit.
    std::optional<Rational> totalOf(RegisterRole role, const DateRange &year, const QString &unit) const
    {
        Rational sum;
        for (qsizetype field = 0; field < m_fields.size(); ++field) {
            if (m_roles[field] != role)
                continue;
            const auto factor = billedPerUnit(m_fields[field], unit);
            if (!factor)
                return {};
            sum = sum + m_series.usage(size_t(field), year).total * *factor;
        }
        return sum;
    }

    /// Returns the quantity that \p field lacks for last year's \p total. The rates keep their proportions.
    std::optional<Rational> remainderOf(qsizetype field, const DateRange &year,
                                        const std::optional<Quantity> &total) const
    {
        const auto known = total ? totalOf(m_roles[field], year, total->unit) : std::nullopt;
        if (!total || !known)
            return {};
        const Rational missing = std::max(Rational(total->number) - *known, Rational());
        if (known->sign() > 0)
            return missing * m_series.usage(size_t(field), year).total / *known;
        const Rational factor = billedPerUnit(m_fields[field], total->unit).value_or(Rational(1));
        return missing / factor / Rational(m_roles.count(m_roles[field]));
    }

    /// Assumes that the year has the same totals as the last bill, so that the season of the readings does
    /// not matter.
    std::optional<Cost> forecastFromBill(const DateRange &year, AdvanceOutlook &outlook) const
    {
        const LastBill bill = m_billing.lastBillOn(year.from);
        const auto used = bill.used ? totalOf(RegisterRole::Used, year, bill.used->unit) : std::nullopt;
        if (!bill.used || !used)
            return {};
        // Even the summer of a heating has this share of the average use.
        const Rational minShare(1, 6);
        const Rational total(bill.used->number);
        if (total - *used <= total * (Rational(1) - m_series.usage(0, year).coverage) * minShare)
            return {};
        QList<Rational> perDay(m_fields.size());
        for (qsizetype field = 0; field < m_fields.size(); ++field) {
            if (m_fields[field].tariffs.isEmpty())
                continue;
            if (m_roles[field] == RegisterRole::Other) // The bill has no total for it.
                return {};
            const auto remainder =
                remainderOf(field, year, m_roles[field] == RegisterRole::Used ? bill.used : bill.fedIn);
            outlook.lacksFeedIn = outlook.lacksFeedIn || !remainder;
            const Rational unknownDays =
                (Rational(1) - m_series.usage(size_t(field), year).coverage) * Rational(year.dayCount());
            if (remainder && unknownDays.sign() > 0)
                perDay[field] = *remainder / unknownDays;
        }
        outlook.billedUse = bill.used;
        outlook.useSoFar = *used;
        return Pricing(m_series).cost(year, [&](size_t field, const DateRange &days) {
            const auto [known, coverage] = m_series.usage(field, days);
            const Rational unknownDays = (Rational(1) - coverage) * Rational(days.dayCount());
            return Series::Usage{known + perDay.at(qsizetype(field)) * unknownDays, Rational(1)};
        });
    }

    QList<TrackerField> m_fields;
    QList<RegisterRole> m_roles; ///< by field
    Billing m_billing;
    bool m_isMeter;
    QDate m_today;
    const Series &m_series;
    QList<DateRange> m_months; ///< of the billing year that is examined
};

} // namespace

Result<void> addAdvanceBalance(TrackerStatistics &statistics, ReadingSource &source)
{
    const TrackerView &view = statistics.tracker;
    if (!view.isLeading || Billing::of(view).advances.isEmpty())
        return {};
    // Imported amounts are known only up to the last one, and not up to today.
    DateRange history{statistics.history.from, statistics.history.from};
    TRY(source.scan({{}, statistics.today}, Qt::DescendingOrder, [&](const Reading &reading) {
        history.to = dayOfReading(reading, view, statistics.calendar);
        return !reading.hasValues();
    }));
    const auto series = createSeries(view, statistics.calendar, history);
    TRY(series->read(source, history));
    const QDate periodEnd = statistics.period.range.to;
    const QDate limit = periodEnd.isValid() ? std::min(periodEnd, statistics.today) : statistics.today;
    if (const auto balance = AdvanceCalculator(statistics, *series).balanceUpTo(limit))
        statistics.details = QVariant::fromValue(*balance);
    return {};
}

std::optional<AdvanceBalance> advanceBalanceOf(const TrackerStatistics &statistics)
{
    if (statistics.label || statistics.details.metaType() != QMetaType::fromType<AdvanceBalance>())
        return {};
    return statistics.details.value<AdvanceBalance>();
}

} // namespace daybook
