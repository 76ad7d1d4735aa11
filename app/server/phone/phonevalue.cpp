#include "app/server/phone/phonevalue.h"

#include <cmath>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

QByteArray encodeReadableValues(const Tracker &tracker, const EntryValues &values, PhoneReading reading)
{
    QList<QByteArray> encoded;
    for (const TrackerField &field : tracker.visibleFields()) {
        if (values.contains(field.key))
            encoded += encodePhoneValue(toPhoneValue(field, values[field.key]));
    }
    if (reading == PhoneReading::Figures && values.contains(transferKey))
        encoded += encodePhoneValue({transferKey, values[transferKey]});
    return jsonArray(encoded);
}

} // namespace

qint64 scaleOf(const TrackerField &field)
{
    return field.type == FieldType::CheckMark ? 1 : field.ratingWords.size();
}

QByteArray encodePhoneValue(const PhoneValue &value)
{
    return JsonWriter()
        .text("field", value.fieldKey)
        .number("number", value.quantity.number)
        .text("unit", value.quantity.unit)
        .number("scale", value.scale)
        .object();
}

std::pair<QString, QString> inputFor(const TrackerField &field)
{
    switch (field.type) {
    case FieldType::Duration: return {u"duration"_s, u"s"_s};
    case FieldType::CheckMark: return {u"check"_s, field.unit};
    case FieldType::Rating: return {u"rating"_s, field.unit};
    case FieldType::Number: break;
    }
    if (field.unit == stonesAndPounds)
        return {u"stones"_s, u"lb"_s};
    return {u"number"_s, field.displayUnit()};
}

PhoneValue toPhoneValue(const TrackerField &field, const Quantity &value)
{
    const QString unit = inputFor(field).second;
    if (value.unit == unit)
        return {field.key, value, scaleOf(field)};
    const auto conversion = field.accepts(value.unit) ? conversionBetween(value.unit, unit) : std::nullopt;
    if (!conversion)
        return {field.key, value};
    const int decimals = field.type == FieldType::Number ? field.decimals.value_or(3) : 3;
    const auto rounded =
        Decimal::fromJsonNumber((*conversion)(Rational(value.number)).toString(decimals).toStdString());
    if (!rounded)
        return {field.key, value};
    return {field.key, {*rounded, unit}, scaleOf(field)};
}

void writeRange(JsonWriter &writer, const TrackerField &field, const UsualRange &range)
{
    const auto conversion = conversionBetween(field.displayUnit(), inputFor(field).second);
    const double factor = 1000 * (conversion ? conversion->factor.toDouble() : 1);
    constexpr double roundingError = 0.01; // A limit that is a stored number must stay in the range.
    const auto write = [&writer](const char *name, double thousandths) {
        if (std::abs(thousandths) <= double(Decimal::maximumThousandths))
            writer.number(name, *Decimal::fromThousandths(qint64(thousandths)));
    };
    write("minimum", std::ceil(range.minimum * factor - roundingError));
    write("maximum", std::floor(range.maximum * factor + roundingError));
}

QByteArray encodeReadableEntry(const Tracker &tracker, const RecentEntry &recent, PhoneReading reading)
{
    const Entry &entry = recent.entry;
    JsonWriter writer;
    writer.text("id", entry.id.toString())
        .text("recordedAt", entry.fields.recordedAt.toString())
        .text("label", entry.fields.label)
        .rawJson("values", encodeReadableValues(tracker, entry.fields.values, reading));
    if (!recent.impossibleValues.isEmpty())
        writer.rawJson("impossibleValues", encodeReadableValues(tracker, recent.impossibleValues, reading));
    return writer.object();
}

} // namespace daybook::server
