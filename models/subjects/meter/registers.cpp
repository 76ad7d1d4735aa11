#include "models/subjects/meter/registers.h"

#include "models/subjects/subject.h"
#include "models/tracker/calculator.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

RegisterRole roleOfEnergy(const TrackerField &field)
{
    static const QRegularExpression fedIn(
        uR"(feed.?in|fed.?in|export|einspeis|inje[ck]t|teruglever|2[._]8[._]\d|역송)"_s,
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression generated(uR"(solar|\bpv\b|generat|produc|erzeug|ertrag|발전)"_s,
                                              QRegularExpression::CaseInsensitiveOption);
    const auto isCredit = [](const Tariff &tariff) { return tariff.price.sign() < 0; };
    const QString words = field.key.section(randomKeySeparator, 0, 0) + u' ' + field.name;
    if (words.contains(fedIn) || (!field.tariffs.isEmpty() && std::ranges::all_of(field.tariffs, isCredit)))
        return RegisterRole::FedIn;
    return words.contains(generated) ? RegisterRole::Other : RegisterRole::Used;
}

} // namespace

bool canHavePrices(const Tracker &tracker, const TrackerField &field)
{
    // Most amounts in these units are not billed, so isConsumption() needs their price.
    static const QStringList otherUnits{u"L"_s, u"US gal"_s, u"UK gal"_s, u"MJ"_s, u"therm"_s, u"ccf"_s};
    const TrackerKind kind = tracker.aggregationOf(field);
    return kind == TrackerKind::Meter || isConsumption(tracker, field) ||
           (kind == TrackerKind::Amount && otherUnits.contains(field.unit, Qt::CaseInsensitive) &&
            field.key != Calculator::fuelKey);
}

QList<RegisterRole> registerRoles(const Tracker &tracker)
{
    QList<RegisterRole> roles;
    std::optional<TrackerField> first;
    for (const TrackerField &field : tracker.visibleFields()) {
        RegisterRole role = RegisterRole::Other;
        if (!first && canHavePrices(tracker, field)) {
            first = field;
            role = RegisterRole::Used;
        } else if (first && !field.unit.isEmpty() && first->accepts(field.unit) &&
                   tracker.aggregationOf(field) == tracker.aggregationOf(*first)) {
            role = dimensionOf(field.unit) == Dimension::Energy ? roleOfEnergy(field) : RegisterRole::Used;
        }
        roles += role;
    }
    return roles;
}

QList<TrackerField> registersOf(const Tracker &tracker, RegisterRole role)
{
    const QList<RegisterRole> roles = registerRoles(tracker);
    QList<TrackerField> found;
    for (qsizetype index = 0; const TrackerField &field : tracker.visibleFields()) {
        if (roles.at(index++) == role)
            found += field;
    }
    return found;
}

FieldStatistics registerSum(const Tracker &tracker, const Bucket &bucket, RegisterRole role)
{
    const QList<TrackerField> fields = tracker.visibleFields();
    const QList<RegisterRole> roles = registerRoles(tracker);
    FieldStatistics sum;
    for (qsizetype index = 0; index < fields.size(); ++index) {
        const auto conversion = conversionBetween(fields[index].displayUnit(), fields.first().displayUnit());
        if (roles[index] != role || !conversion)
            continue;
        const FieldStatistics &part = bucket.fields[index];
        sum.count = std::max(sum.count, part.count);
        if (part.total)
            sum.total = sum.total.value_or(Rational()) + *part.total * conversion->factor;
        if (part.dailyMean)
            sum.dailyMean = sum.dailyMean.value_or(Rational()) + *part.dailyMean * conversion->factor;
    }
    return sum;
}

void creditFeedIn(Tracker &tracker)
{
    for (const TrackerField &field : registersOf(tracker, RegisterRole::FedIn)) {
        for (Tariff &tariff : tracker.field(field.key)->tariffs)
            tariff.price = Rational() - tariff.price.abs();
    }
}

void prepareRegisters(TrackerView &view)
{
    creditFeedIn(view);
    const QList<RegisterRole> roles = registerRoles(view);
    for (qsizetype index = 0; const TrackerField &field : view.visibleFields()) {
        const bool isUsed = roles.at(index++) == RegisterRole::Used;
        const bool isOtherMeter =
            view.kind == TrackerKind::Meter && roleOfEnergy(field) == RegisterRole::Used;
        if (!isUsed && !isOtherMeter && field.tariffs.isEmpty())
            view.unbilledKeys += field.key;
    }
}

} // namespace daybook
