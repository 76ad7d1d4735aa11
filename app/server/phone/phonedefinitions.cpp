#include "app/server/phone/phonedefinitions.h"

#include "app/server/phone/phonevalue.h"
#include "app/server/phone/phoneview.h"
#include "models/subjects/medication/dosechecks.h"
#include "models/subjects/money/payment.h"
#include "models/subjects/subject.h"
#include "models/tracker/valuetext.h"

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

/// Returns the value that one tap adds to \p tracker \p today, if any.
std::optional<PhoneValue> oneTapValue(const Tracker &tracker, QDate today)
{
    const QList<TrackerField> fields = tracker.visibleFields();
    if (std::ranges::count(fields, FieldType::CheckMark, &TrackerField::type) > 1) // The user must choose.
        return std::nullopt;
    const TrackerField field = fields.value(0);
    if (field.type == FieldType::CheckMark)
        return PhoneValue{field.key, field.displayed(*Decimal::fromThousandths(1000)), scaleOf(field)};
    if (!tracker.defaultValue || tracker.fields.first().isHidden)
        return std::nullopt;
    const Result<Quantity> value = checkValue(field, *defaultValueOn(tracker, today));
    return value ? std::optional(PhoneValue{field.key, *value, scaleOf(field)}) : std::nullopt;
}

/// Returns true if negative numbers are common enough in \p field to deserve a button.
bool canBeNegative(const Tracker &tracker, const TrackerField &field)
{
    if (field.type != FieldType::Number)
        return false;
    if (isCurrency(field.unit) || field.spendingSign != 0) // A refund has the other sign.
        return traitsOf(tracker).hasRefunds && !field.isIncome;
    if (const auto lowerLimit = field.lowerLimit())
        return lowerLimit->sign() < 0;
    const bool isUnknownQuantity = field.unit.isEmpty() && traitsOf(tracker).isGeneric;
    return isUnknownQuantity || dimensionOf(field.unit) == Dimension::Temperature;
}

QByteArray encodeField(const Tracker &tracker, const TrackerField &field)
{
    const auto [input, unit] = inputFor(field);
    QList<QByteArray> words;
    for (const QString &word : field.ratingWords)
        words += jsonString(word);
    JsonWriter writer;
    writer.text("key", field.key)
        .text("name", field.name)
        .text("input", input)
        .text("unit", unit)
        .number("scale", scaleOf(field))
        .number("decimals", qint64(field.decimals.value_or(0)))
        .rawJson("ratingWords", jsonArray(words))
        .boolean("spendingIsNegative", field.spendingSign < 0 && !field.isIncome)
        .boolean("isIncome", field.isIncome)
        .boolean("isMeter", tracker.aggregationOf(field) == TrackerKind::Meter && !field.canRunBackward)
        .boolean("canBeNegative", canBeNegative(tracker, field));
    writeRange(writer, field, usualRange(tracker, field));
    if (const auto rule = typingErrorRule(tracker, field); rule && input == u"number")
        writer.rawJson("typingErrors",
                       JsonWriter()
                           .number("factor", *Decimal::fromThousandths(qRound64(rule->factor * 1000)))
                           .number("minCompared", qint64(rule->minCompared))
                           .boolean("hasMinimum", rule->hasMinimum)
                           .object());
    return writer.object();
}

QByteArray encodeDefinition(const Tracker &tracker, QDate today)
{
    QList<QByteArray> fields;
    const QList<TrackerField> visibleFields = tracker.visibleFields();
    for (const TrackerField &field : visibleFields)
        fields += encodeField(tracker, field);
    JsonWriter writer;
    writer.text("id", tracker.id.toString())
        .text("name", tracker.title())
        .text("color", tracker.color)
        .text("group", tracker.group)
        .text("kind", trackerKindName(tracker.kind))
        .text("subject", traitsOf(tracker).name)
        .rawJson("fields", jsonArray(fields));
    if (hasDescendingPair(tracker))
        writer.rawJson("descending",
                       jsonArray({jsonString(visibleFields[0].key), jsonString(visibleFields[1].key)}));
    if (const auto key = pairedIncomeKey(tracker))
        writer.text("pairedIncome", *key);
    if (traitsOf(tracker).hasPortions)
        writer.number("repeatMinutes", qint64(maxRepeatedDoseGap.count()));
    if (const auto value = oneTapValue(tracker, today))
        writer.rawJson("oneTapValue", encodePhoneValue(*value));
    return writer.object();
}

} // namespace

Decoded<QByteArray> listPhoneDefinitions(const DraftContext &context, const QUrlQuery &)
{
    TRY_ASSIGN(const PhoneView view, readPhoneView(context));
    QList<QByteArray> definitions;
    for (const Tracker &tracker : view.shownTrackers)
        definitions += encodeDefinition(tracker, Calendar(view.settings).dayAt(context.now));
    JsonWriter writer;
    writer.rawJson("trackers", jsonArray(definitions))
        .boolean("canRead", allowedReading(context) != PhoneReading::None)
        .boolean("canReadFigures", allowedReading(context) == PhoneReading::Figures)
        .number("dayStartHour", qint64(view.settings.dayStartHour));
    if (const auto ids = view.granted.ids()) {
        QList<QByteArray> encoded;
        for (const RecordId &id : *ids)
            encoded += jsonString(id.toString());
        writer.rawJson("grantedIds", jsonArray(encoded));
    }
    return writer.object();
}

} // namespace daybook::server
