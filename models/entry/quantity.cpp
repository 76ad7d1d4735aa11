#include "models/entry/quantity.h"

#include "models/entry/entryscan.h"

#include <DaybookSync/Collection>
#include <DaybookSync/FieldsJson>

using namespace Qt::StringLiterals;

namespace daybook {

QString Quantity::toString() const
{
    return unit.isEmpty() ? number.toString() : number.toString() + u' ' + unit;
}

QDebug operator<<(QDebug debug, const Quantity &quantity) { return debug << quantity.toString(); }

Fields membersOf(const FieldValue &object)
{
    const auto *text = std::get_if<JsonText>(&object);
    if (!text)
        return {};
    const auto members = decodeFields({}, text->json);
    return members ? *members : Fields();
}

FieldValue objectOf(const Fields &members)
{
    return members.isEmpty() ? FieldValue() : JsonText{encodeFields(members)};
}

int boundedNumber(const Fields &object, const QString &name, int minimum, int maximum)
{
    return int(std::clamp<qint64>(object.get<Decimal>(name).thousandths() / 1000, minimum, maximum));
}

QStringList textsOf(const FieldValue &set) { return Field{{}, Field::TextSet}.toVariant(set).toStringList(); }

FieldValue textSet(const QStringList &texts) { return *Field{{}, Field::TextSet}.fromVariant(texts); }

QList<RecordId> idsIn(const FieldValue &set)
{
    QList<RecordId> ids;
    for (const QStringList texts = textsOf(set); const QString &text : texts) {
        if (const auto id = RecordId::fromString(text))
            ids += *id;
    }
    return ids;
}

FieldValue idSet(const QList<RecordId> &ids)
{
    QStringList texts;
    for (const RecordId &id : ids)
        texts += id.toString();
    return textSet(texts);
}

FieldValue encodeQuantity(const std::optional<Quantity> &quantity)
{
    if (!quantity)
        return {};
    return objectOf({{u"number"_s, quantity->number}, {u"unit"_s, quantity->unit}});
}

std::optional<Quantity> decodeQuantity(const FieldValue &stored)
{
    const Fields members = membersOf(stored);
    const FieldValue number = members.value(u"number"_s);
    const auto unit = members.get<QString>(u"unit"_s);
    if (!std::holds_alternative<Decimal>(number) || (unit.isEmpty() && members.contains(u"unit"_s)))
        return {};
    return Quantity(std::get<Decimal>(number), unit);
}

FieldValue encodeEntryValues(const EntryValues &values)
{
    Fields members;
    for (const auto &[key, value] : values.asKeyValueRange())
        members.set(key, encodeQuantity(value));
    return objectOf(members);
}

Result<EntryValues> decodeEntryValues(const QByteArray &json)
{
    if (json.isEmpty())
        return EntryValues();
    // Each entry is decoded several times on its way to another device, and nearly all have the plain form.
    EntryValues values;
    const FieldValue stored = JsonText{json};
    ValueIterator plain(stored);
    while (plain.readPlainMember())
        values.insert(QString::fromUtf8(plain.key()),
                      {*Decimal::fromThousandths(plain.thousandths()), QString::fromUtf8(plain.unit())});
    if (plain.isAtEnd() && !json.contains("\xef\xbb\xbf")) // QString::fromUtf8() drops a leading U+FEFF.
        return values;

    const Error invalid{ErrorKind::InvalidValue,
                        u"each value must be a JSON object with a decimal number and an optional unit"_s};
    const auto members = decodeFields({}, json);
    if (!members)
        return invalid;
    values.clear();
    for (const auto &[key, member] : *members) {
        const auto value = decodeQuantity(member);
        if (!value)
            return invalid;
        values.insert(key, *value);
    }
    return values;
}

} // namespace daybook
