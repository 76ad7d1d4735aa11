#include "models/statistics/correlation.h"

#include <cmath>
#include <numeric>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Returns the rank of each of \p values, less the mean rank. Equal values share the mean of their ranks.
QList<double> centeredRanks(const QList<Rational> &values)
{
    QList<Rational> sorted = values;
    std::ranges::sort(sorted);
    QList<double> ranks;
    for (const Rational &value : values) {
        const auto [first, last] = std::equal_range(sorted.begin(), sorted.end(), value);
        ranks += double((first - sorted.begin()) + (last - sorted.begin()) - values.size()) / 2;
    }
    return ranks;
}

/// Returns true if the coefficient \p rho of \p count pairs is large enough to report.
bool isClearRelation(double rho, int count)
{
    constexpr double minMagnitude = 0.2;
    // Without a relation, the coefficient is about normal with a variance of 1 / (n - 1).
    constexpr double zAtFivePercent = 1.96;
    return std::abs(rho) >= std::max(minMagnitude, zAtFivePercent / std::sqrt(count - 1));
}

} // namespace

DayValues DayValues::from(const Tracker &tracker, const TrackerStatistics &statistics)
{
    const TrackerField field = statistics.tracker.visibleFields().constFirst();
    DayValues days{titleOf(tracker, field), field};
    const bool isMean = isAveraged(statistics.tracker.kind);
    for (const Bucket &bucket : statistics.buckets) {
        const auto &value = isMean ? bucket.fields.first().mean : bucket.fields.first().total;
        if (value && (isMean || !bucket.isPartial))
            days.values.insert(bucket.range.from, *value);
    }
    return days;
}

QString DayValues::titleOf(const Tracker &tracker, const TrackerField &field)
{
    const bool isOnlyField = tracker.visibleFields().size() + tracker.shownCalculatedFields().size() == 1;
    return isOnlyField ? tracker.title() : tracker.title() + u" · "_s + tracker.uniqueNameOf(field);
}

QList<std::pair<Rational, Rational>> Correlation::pairs() const
{
    QList<std::pair<Rational, Rational>> found;
    for (const auto &[day, value] : first.values.asKeyValueRange()) {
        const QDate otherDay = isNextDay ? day.addDays(1) : day;
        if (const auto other = second.values.constFind(otherDay); other != second.values.cend())
            found.emplaceBack(value, *other);
    }
    return found;
}

std::optional<double> Correlation::coefficient() const
{
    QList<Rational> xs;
    QList<Rational> ys;
    for (const auto &[x, y] : pairs()) {
        xs += x;
        ys += y;
    }
    const auto product = [](const QList<double> &a, const QList<double> &b) {
        return std::inner_product(a.begin(), a.end(), b.begin(), 0.0);
    };
    const QList<double> x = centeredRanks(xs);
    const QList<double> y = centeredRanks(ys);
    const double spread = std::sqrt(product(x, x) * product(y, y));
    if (x.size() < minDays || spread == 0)
        return {};
    return product(x, y) / spread;
}

QString Correlation::sentence(const QLocale &locale) const
{
    const auto count = static_cast<int>(pairs().size());
    const auto rho = coefficient();
    if (count < minDays)
        return tr("Both values are known for %Ln day(s). A comparison needs at least %1 days.", nullptr,
                  count)
            .arg(locale.toString(minDays));
    if (!rho)
        return tr("One of the values was the same on all %Ln day(s), so there is nothing to compare.",
                  nullptr, count);
    const bool isClear = isClearRelation(*rho, count);
    const auto finding = [&] {
        if (!isClear)
            return tr("There is no clear relation between “%1” and “%2”.");
        if (isNextDay && *rho > 0)
            return tr("When “%1” was higher, “%2” tended to be higher on the next day.");
        if (isNextDay)
            return tr("When “%1” was higher, “%2” tended to be lower on the next day.");
        if (*rho > 0)
            return tr("When “%1” was higher, “%2” tended to be higher on the same day.");
        return tr("When “%1” was higher, “%2” tended to be lower on the same day.");
    };
    QStringList sentences{finding().arg(first.title, second.title),
                          tr("The rank correlation is %1 over %Ln day(s).", nullptr, count)
                              .arg(locale.toString(std::round(*rho * 100) / 100 + 0.0, 'f', 2))};
    if (isClear)
        sentences += tr("This does not show that one causes the other.");
    return sentences.join(u' ');
}

} // namespace daybook
