#include "models/subjects/medication/stock.h"

using namespace Qt::StringLiterals;

namespace daybook {

std::optional<StockCount> StockCount::decode(const SubjectSetting &setting)
{
    if (setting.kind != dosekind::stock)
        return {};
    const auto at = EntryTime::fromString(setting.value.get<QString>(u"at"_s));
    if (!at || !at->time())
        return {};
    return StockCount{*at->time(), setting.value.get<Decimal>(u"tablets"_s),
                      decodeQuantity(setting.value.value(u"tablet"_s)),
                      setting.value.get<QString>(u"unit"_s)};
}

std::optional<StockCount> stockCountOf(const Tracker &drug)
{
    std::optional<StockCount> latest;
    for (const SubjectSetting &setting : drug.subjectSettings) {
        if (const auto count = StockCount::decode(setting);
            count && (!latest || count->at.instant > latest->at.instant))
            latest = count;
    }
    return latest;
}

void setStockCount(Tracker &drug, const std::optional<StockCount> &count)
{
    drug.subjectSettings.removeIf(
        [](const SubjectSetting &setting) { return setting.kind == dosekind::stock; });
    if (!count)
        return;
    // The instant is part of the key, so the counts of two offline devices do not conflict.
    const QString at = EntryTime(count->at).toString();
    drug.setSubjectSetting({dosekind::stock,
                            EntryTime(count->at).date(),
                            at,
                            {{u"at"_s, at},
                             {u"tablets"_s, count->tablets},
                             {u"unit"_s, count->unit},
                             {u"tablet"_s, encodeQuantity(count->tablet)}}});
}

bool hasTabletStrength(const Tracker &drug)
{
    static const QStringList units{u"g"_s,   u"mg"_s, u"µg"_s, u"μg"_s,  u"ug"_s,
                                   u"mcg"_s, u"IU"_s, u"IE"_s, u"I.E."_s};
    return units.contains(drug.visibleFields().constFirst().unit, Qt::CaseInsensitive);
}

Stock Stock::of(const Tracker &drug, const StockCount &count, const QList<Dose> &recorded,
                const Doses &upcoming)
{
    const TrackerField field = drug.visibleFields().constFirst();
    const std::optional<Rational> strength = count.tablet ? field.toDisplay(count.tablet) : Rational(1);
    const auto tabletsIn = [&strength](const std::optional<Rational> &amount) {
        return amount && strength > Rational() ? *amount / *strength : Rational(1);
    };
    const QDate today = upcoming.today;
    Stock stock{count, Rational(count.tablets)};
    Rational recentUse;
    QDate firstUse = today;
    for (const Dose &dose : recorded) {
        const auto &time = dose.at.time();
        if (time ? time->instant > count.at.instant : dose.at.date() > EntryTime(count.at).date())
            stock.left = std::max(stock.left - tabletsIn(dose.amount), Rational());
        if (dose.at.date().daysTo(today) < usageDays) {
            recentUse = recentUse + tabletsIn(dose.amount);
            firstUse = std::min(firstUse, dose.at.date());
        }
    }

    Rational rest = stock.left;
    for (const ScheduledDose &dose : upcoming.scheduled) {
        if (!dose.isSettled())
            rest = rest - tabletsIn(field.toDisplay(dose.amount));
        if (rest.sign() < 0) {
            stock.daysLeft = int(today.daysTo(dose.when.day));
            return stock;
        }
    }
    if (!upcoming.schedules.last().isAsNeeded() || (recentUse.sign() == 0 && stock.left.sign() > 0))
        return stock;
    // The use of one day would overestimate that of a drug that is taken as needed.
    const Rational usedDays(std::max<qint64>(firstUse.daysTo(today) + 1, warningDays));
    const double days = stock.left.sign() == 0 ? 0 : (stock.left * usedDays / recentUse).toDouble();
    stock.isEstimate = true;
    if (days <= maxDays)
        stock.daysLeft = int(days);
    return stock;
}

} // namespace daybook
