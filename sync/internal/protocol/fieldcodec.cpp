#include "sync/internal/protocol/fieldcodec.h"

#include "sync/internal/errordetail.h"
#include "sync/internal/protocol/jsonreader.h"
#include "sync/internal/protocol/jsonwriter.h"
#include "sync/record/fieldsjson.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Compares like QString. If one text is ASCII, UTF-8 has the same order, which saves two conversions.
bool precedesInUtf16(const JsonString &a, const JsonString &b)
{
    const bool isAscii = std::ranges::all_of(a.utf8, [](char byte) { return uchar(byte) < 0x80; });
    return isAscii ? a.utf8 < b.utf8 : a.toString() < b.toString();
}

/// Sorts the members of each object in \p value by name, and normalizes the numbers that Decimal can
/// represent.
void canonicalize(JsonValue &value) // NOLINT(misc-no-recursion): readJson() limits the depth.
{
    if (auto *number = std::get_if<JsonNumber>(&value.content)) {
        if (const auto decimal = Decimal::fromJsonNumber(number->text))
            number->text = decimal->toString().toStdString();
    } else if (auto *array = std::get_if<JsonArray>(&value.content)) {
        for (JsonValue &element : *array)
            canonicalize(element);
    } else if (auto *object = std::get_if<JsonObject>(&value.content)) {
        std::ranges::sort(*object, precedesInUtf16, &JsonMember::name);
        for (JsonMember &member : *object)
            canonicalize(member.value);
    }
}

/// Returns true if canonicalize() would not change \p value.
bool isCanonical(const JsonValue &value) // NOLINT(misc-no-recursion): see canonicalize().
{
    if (const auto *number = std::get_if<JsonNumber>(&value.content)) {
        const std::string &text = number->text;
        const bool hasTrailingZero = text.ends_with('0') && text.contains('.');
        return !hasTrailingZero && text != "-0" && text.find_first_of("eE") == std::string::npos;
    }
    if (const auto *array = std::get_if<JsonArray>(&value.content))
        return std::ranges::all_of(*array, isCanonical);
    const auto *object = std::get_if<JsonObject>(&value.content);
    return !object || (std::ranges::is_sorted(*object, precedesInUtf16, &JsonMember::name) &&
                       std::ranges::all_of(*object, isCanonical, &JsonMember::value));
}

FieldValue toFieldValue(const JsonValue &value, const Field *spec)
{
    if (value.isNull())
        return {};
    if (const auto *flag = std::get_if<bool>(&value.content))
        return *flag;
    if (const auto *text = std::get_if<JsonString>(&value.content)) {
        if (spec && spec->type == Field::DateTime)
            if (const auto time = OffsetDateTime::fromRfc3339(text->utf8))
                return *time;
        return text->toString();
    }
    if (const auto *number = std::get_if<JsonNumber>(&value.content))
        if (const auto decimal = Decimal::fromJsonNumber(number->text))
            return *decimal;
    if (isCanonical(value)) // Saves a copy of the tree.
        return JsonText{serializeJson(value)};
    JsonValue canonical = value;
    canonicalize(canonical);
    return JsonText{serializeJson(canonical)};
}

struct FieldSerializer
{
    QByteArray operator()(std::monostate) const { return "null"; }
    QByteArray operator()(const QString &text) const { return jsonString(text); }
    QByteArray operator()(Decimal number) const { return number.toString().toLatin1(); }
    QByteArray operator()(const OffsetDateTime &time) const { return jsonString(time.toRfc3339()); }
    QByteArray operator()(bool flag) const { return flag ? "true" : "false"; }
    QByteArray operator()(const JsonText &text) const { return text.json; }
};

struct JsonSize
{
    int depth = 0; ///< the number of levels of arrays and objects
    int valueCount = 1;
};

JsonSize measureJson(const JsonValue &value) // NOLINT(misc-no-recursion): see canonicalize().
{
    JsonSize size{1, 1};
    const auto add = [&size](const JsonSize &child) {
        size = {std::max(size.depth, child.depth + 1), size.valueCount + child.valueCount};
    };
    if (const auto *array = std::get_if<JsonArray>(&value.content)) {
        for (const JsonValue &element : *array)
            add(measureJson(element));
    } else if (const auto *object = std::get_if<JsonObject>(&value.content)) {
        for (const JsonMember &member : *object)
            add(measureJson(member.value));
    } else {
        return {};
    }
    return size;
}

bool isEncodable(const OffsetDateTime &time)
{
    const auto decoded = OffsetDateTime::fromRfc3339(time.toRfc3339().toStdString());
    return decoded && *decoded == time;
}

Result<JsonValue> parseFieldJson(const QByteArray &json)
{
    Decoded<JsonValue> parsed = readJson(json);
    if (!parsed)
        return Error{ErrorKind::InvalidArgument, parsed.error().detail};
    return *std::move(parsed);
}

/// Returns true if upper bounds show that \p fields are within the limits. Most records then need not be
/// encoded and parsed to measure them.
bool isFarBelowLimits(const Collection &collection, const Fields &fields)
{
    constexpr qsizetype maxBytesPerCodeUnit = 6; // An escape sequence.
    constexpr qsizetype maxOtherBytes = 64;      // Punctuation, and a number or a time.
    qsizetype bytes = 0;
    qsizetype containers = 1;
    qsizetype separators = 0;
    for (const auto &[name, value] : fields) {
        bytes += name.size() * maxBytesPerCodeUnit + maxOtherBytes;
        ++separators;
        if (const auto *text = std::get_if<QString>(&value)) {
            bytes += text->size() * maxBytesPerCodeUnit;
        } else if (const auto *nested = std::get_if<JsonText>(&value)) {
            bytes += nested->json.size();
            containers += nested->json.count('{') + nested->json.count('[');
            separators += nested->json.count(',');
        }
    }
    return bytes <= collection.maximumBytes && containers <= maximumFieldsDepth &&
           containers + separators <= maximumFieldsValues;
}

} // namespace

QByteArray encodeFieldValue(const FieldValue &value) { return std::visit(FieldSerializer(), value); }

QByteArray encodeFields(const Fields &fields)
{
    JsonWriter writer;
    for (const auto &[name, value] : fields) {
        if (const auto *text = std::get_if<QString>(&value)) // Saves two copies.
            writer.text(name, *text);
        else
            writer.rawJson(name, encodeFieldValue(value));
    }
    return writer.object();
}

Result<Fields> fieldsFromJson(const Collection &collection, const JsonValue &object)
{
    const auto *members = std::get_if<JsonObject>(&object.content);
    if (!members)
        return Error{ErrorKind::InvalidArgument, u"the fields must be a JSON object"_s};
    Fields fields;
    for (const JsonMember &member : *members) {
        // Described names are ASCII. Sharing them saves a conversion and an allocation.
        const QLatin1StringView name(member.name.utf8.data(), std::ssize(member.name.utf8));
        const auto field = std::ranges::find_if(
            collection.fields, [name](const Field &described) { return described.name == name; });
        if (field != collection.fields.end())
            fields.set(field->name, toFieldValue(member.value, &*field));
        else
            fields.set(member.name.toString(), toFieldValue(member.value, nullptr));
    }
    return fields;
}

Result<Fields> decodeFields(const Collection &collection, const QByteArray &json)
{
    TRY_ASSIGN(const JsonValue object, parseFieldJson(json));
    return fieldsFromJson(collection, object);
}

Result<QList<Fields>> decodeFieldsList(const Collection &collection, const QByteArray &json)
{
    TRY_ASSIGN(const JsonValue array, parseFieldJson(json));
    const auto *objects = std::get_if<JsonArray>(&array.content);
    if (!objects)
        return Error{ErrorKind::InvalidArgument, u"the value must be a JSON array"_s};
    QList<Fields> list;
    for (const JsonValue &object : *objects) {
        TRY_ASSIGN(list.emplaceBack(), fieldsFromJson(collection, object));
    }
    return list;
}

Result<void> checkFieldLimits(const Collection &collection, const Fields &fields)
{
    const auto limitError = [](const QString &message, qsizetype limit) {
        return Error{ErrorKind::InvalidArgument, message.arg(limit)};
    };
    if (std::distance(fields.begin(), fields.end()) > maximumFieldCount)
        return limitError(u"a record can have at most %1 fields"_s, maximumFieldCount);
    if (!std::all_of(fields.begin(), fields.end(), [&collection](const auto &field) {
            return collection.field(field.first) || isValidFieldName(field.first);
        }))
        return Error{ErrorKind::InvalidArgument, u"a field name must start with a letter and have at most 64 "
                                                 "ASCII letters, digits and underscores"_s};
    if (isFarBelowLimits(collection, fields))
        return {};
    // The limits apply to all fields together. An error names the field that contributes most.
    const auto largest = [&fields](const auto &measure) {
        return std::max_element(fields.begin(), fields.end(),
                                [&measure](const auto &a, const auto &b) {
                                    return measure(encodeFieldValue(a.second)) <
                                           measure(encodeFieldValue(b.second));
                                })
            ->first;
    };
    const auto sizeError = [&](const QString &message, qsizetype limit, const auto &measure) {
        return limitError(message.arg(largest(measure)), limit);
    };
    const QByteArray json = encodeFields(fields);
    if (json.size() > collection.maximumBytes)
        return sizeError(errorDetail(QT_TRANSLATE_NOOP(
                             "Error", "the %1 is too large; the fields can have at most %2 bytes of JSON")),
                         collection.maximumBytes, [](const QByteArray &field) { return field.size(); });

    TRY_ASSIGN(const JsonValue object, parseFieldJson(json));
    const JsonSize size = measureJson(object);
    const auto sizeOf = [](const QByteArray &field) {
        const auto parsed = parseFieldJson(field);
        return parsed ? measureJson(*parsed) : JsonSize();
    };
    if (size.depth > maximumFieldsDepth)
        return sizeError(
            errorDetail(QT_TRANSLATE_NOOP(
                "Error", "the %1 is too large; the fields can have at most %2 levels of nesting")),
            maximumFieldsDepth, [&](const QByteArray &field) { return sizeOf(field).depth; });
    if (size.valueCount > maximumFieldsValues)
        return sizeError(errorDetail(QT_TRANSLATE_NOOP(
                             "Error", "the %1 is too large; the fields can have at most %2 JSON values")),
                         maximumFieldsValues,
                         [&](const QByteArray &field) { return sizeOf(field).valueCount; });
    return {};
}

Result<Fields> prepareFields(const Collection &collection, const Fields &fields)
{
    Fields prepared = fields;
    for (const auto &[name, value] : fields) {
        if (const auto *time = std::get_if<OffsetDateTime>(&value); time && !isEncodable(*time))
            return Error{
                ErrorKind::InvalidTime,
                errorDetail(QT_TRANSLATE_NOOP(
                                "Error",
                                "the %1 must be in the years 0001 to 9999, with a UTC offset below 24 hours"))
                    .arg(name)};
        const auto *text = std::get_if<JsonText>(&value);
        if (!text)
            continue;
        const auto parsed = parseFieldJson(text->json);
        if (!parsed)
            return Error{ErrorKind::InvalidArgument,
                         u"the %1 is not valid JSON: %2"_s.arg(name, parsed.error().detail)};
        if (const FieldValue canonical = toFieldValue(*parsed, nullptr); canonical != value)
            prepared.set(name, canonical);
    }
    TRY(collection.check(prepared));
    TRY(checkFieldLimits(collection, prepared));
    return prepared;
}

} // namespace daybook
