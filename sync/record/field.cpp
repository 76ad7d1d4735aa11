#include "sync/record/field.h"

#include "sync/core/ids.h"
#include "sync/internal/errordetail.h"
#include "sync/internal/text.h"

#include <QDebug>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <cmath>
#include <limits>

#include <numeric>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// A double represents every integer up to this magnitude.
constexpr qint64 maxExactInteger = qint64(1) << std::numeric_limits<double>::digits;

QString wrongTypeDetail(const Field &field)
{
    switch (field.type) {
    case Field::Text: return errorDetail(QT_TRANSLATE_NOOP("Error", "the %1 must be text")).arg(field.name);
    case Field::Boolean:
        return errorDetail(QT_TRANSLATE_NOOP("Error", "the %1 must be true or false")).arg(field.name);
    case Field::Integer:
        return errorDetail(QT_TRANSLATE_NOOP("Error", "the %1 must be a whole number that fits in 64 bits"))
            .arg(field.name);
    case Field::Real:
        return errorDetail(QT_TRANSLATE_NOOP("Error", "the %1 must be a finite number that fits in a double"))
            .arg(field.name);
    case Field::Decimal:
        return errorDetail(QT_TRANSLATE_NOOP("Error", "the %1 must be a decimal number with at most %2 "
                                                      "digits before the point and %3 after it"))
            .arg(field.name)
            .arg(Field::maximumScale - field.scale)
            .arg(field.scale);
    case Field::Date:
        return errorDetail(QT_TRANSLATE_NOOP("Error", "the %1 must be a date in the years 0001 to 9999"))
            .arg(field.name);
    case Field::DateTime:
        return errorDetail(QT_TRANSLATE_NOOP("Error", "the %1 must be a time with a UTC offset"))
            .arg(field.name);
    case Field::TextSet:
        return errorDetail(QT_TRANSLATE_NOOP("Error", "the %1 must be a list of texts")).arg(field.name);
    case Field::Map:
        return errorDetail(QT_TRANSLATE_NOOP("Error", "the %1 must be a map of JSON values")).arg(field.name);
    case Field::Json:
        return errorDetail(QT_TRANSLATE_NOOP("Error", "the %1 must be a JSON array or object"))
            .arg(field.name);
    case Field::Reference:
        return errorDetail(QT_TRANSLATE_NOOP("Error", "the %1 must be the id of a record")).arg(field.name);
    }
    return {};
}

Error typeError(const Field &field) { return {ErrorKind::InvalidArgument, wrongTypeDetail(field)}; }

// --- Numbers ---------------------------------------------------------------------------------------------

/// Returns the JSON number \p text in the form that the JSON decoder gives it.
FieldValue numberValue(const QByteArray &text)
{
    const auto decimal = Decimal::fromJsonNumber(text.toStdString());
    return decimal ? FieldValue(*decimal) : JsonText{text};
}

std::optional<qint64> integerOfValue(const FieldValue &value)
{
    if (const auto *decimal = std::get_if<Decimal>(&value); decimal && decimal->thousandths() % 1000 == 0)
        return decimal->thousandths() / 1000;
    bool isInteger = false;
    const auto *text = std::get_if<JsonText>(&value);
    const qint64 integer = text ? text->json.toLongLong(&isInteger) : 0;
    return isInteger ? std::optional(integer) : std::nullopt;
}

std::optional<double> realOfValue(const FieldValue &value)
{
    if (const auto *decimal = std::get_if<Decimal>(&value))
        return double(decimal->thousandths()) / 1000;
    bool isNumber = false;
    const auto *text = std::get_if<JsonText>(&value);
    const double real = text ? text->json.toDouble(&isNumber) : 0;
    if (!isNumber || !std::isfinite(real))
        return std::nullopt;
    return real;
}

/// Returns true if \p value is a decimal of \p scale. Each decimal with 15 digits has a double of its own.
bool fitsScale(const FieldValue &value, int scale)
{
    if (scale == Field::defaultScale)
        return std::holds_alternative<Decimal>(value);
    const std::optional<double> real = realOfValue(value);
    if (!real)
        return false;
    const double factor = std::pow(10.0, scale);
    const double units = std::round(*real * factor);
    return std::abs(units) <= double(Decimal::maximumThousandths) && units / factor == *real;
}

std::optional<qint64> integerOfVariant(const QVariant &value)
{
    switch (value.typeId()) {
    case QMetaType::Short:
    case QMetaType::UShort:
    case QMetaType::Int:
    case QMetaType::UInt:
    case QMetaType::Long:
    case QMetaType::LongLong: return value.toLongLong();
    case QMetaType::ULong:
    case QMetaType::ULongLong:
        if (value.toULongLong() > quint64(std::numeric_limits<qint64>::max()))
            return {};
        return value.toLongLong();
    default: return {};
    }
}

std::optional<double> realOfVariant(const QVariant &value)
{
    if (value.metaType() == QMetaType::fromType<Decimal>())
        return realOfValue(value.value<Decimal>());
    if (const auto integer = integerOfVariant(value)) {
        const bool isExact = *integer >= -maxExactInteger && *integer <= maxExactInteger;
        return isExact ? std::optional(double(*integer)) : std::nullopt;
    }
    const bool isFloatingPoint = value.typeId() == QMetaType::Double || value.typeId() == QMetaType::Float;
    if (!isFloatingPoint || !std::isfinite(value.toDouble()))
        return std::nullopt;
    return value.toDouble();
}

/// Returns the nearest decimal of \p scale if \p value differs from it only by the rounding errors of binary
/// arithmetic, as 0.1 + 0.2 does. Otherwise returns \p value.
QVariant withoutRoundingError(const QVariant &value, int scale)
{
    if (value.typeId() != QMetaType::Double)
        return value;
    const double factor = std::pow(10.0, scale);
    const double units = value.toDouble() * factor;
    const double nearest = std::round(units);
    // The lower limit covers a subtraction, whose error depends on its operands and not on its result.
    const double tolerance =
        std::clamp(4 * std::numeric_limits<double>::epsilon() * std::abs(units), 1e-9, 1e-3);
    return std::abs(units - nearest) <= tolerance ? QVariant(nearest / factor) : value;
}

// --- Dates and JSON --------------------------------------------------------------------------------------

/// Returns an invalid date unless \p value has the form YYYY-MM-DD.
QDate dateOfValue(const FieldValue &value)
{
    const auto *text = std::get_if<QString>(&value);
    // QDate::fromString() is slow, and also accepts other separators and trailing text.
    const auto fits = [](QChar c, QChar pattern) {
        if (pattern == u'0')
            return c >= u'0' && c <= u'9';
        return c == pattern;
    };
    const bool isFullDate = text && std::ranges::equal(*text, QStringView(u"0000-00-00"), fits);
    const auto number = [text](qsizetype from, qsizetype to) {
        return std::accumulate(text->begin() + from, text->begin() + to, 0,
                               [](int sum, QChar digit) { return sum * 10 + (digit.unicode() - u'0'); });
    };
    return isFullDate ? QDate(number(0, 4), number(5, 7), number(8, 10)) : QDate();
}

/// Returns an undefined value if \p value is not JSON.
QJsonValue jsonOfValue(const FieldValue &value)
{
    const auto *text = std::get_if<JsonText>(&value);
    // QJsonDocument parses only arrays and objects, but the text can be a number.
    return text ? QJsonDocument::fromJson('[' + text->json + ']').array().at(0) : QJsonValue::Undefined;
}

/// Returns an undefined value if a part of \p value has no JSON form. QJsonValue::fromVariant() would replace
/// that part with null or text.
QJsonValue jsonOfVariant(const QVariant &value) // NOLINT(misc-no-recursion): follows the caller's nesting.
{
    if (const auto integer = integerOfVariant(value))
        return *integer;
    if (const auto real = realOfVariant(value))
        return *real;
    switch (value.typeId()) {
    case QMetaType::UnknownType:
    case QMetaType::Nullptr: return QJsonValue::Null;
    case QMetaType::Bool: return value.toBool();
    case QMetaType::QString: return value.toString();
    case QMetaType::QJsonValue: return jsonOfVariant(value.toJsonValue().toVariant());
    case QMetaType::QJsonArray: return jsonOfVariant(value.toJsonArray().toVariantList());
    case QMetaType::QJsonObject: return jsonOfVariant(value.toJsonObject().toVariantMap());
    case QMetaType::QJsonDocument: return jsonOfVariant(value.toJsonDocument().toVariant());
    case QMetaType::QStringList:
    case QMetaType::QVariantList: {
        QJsonArray array;
        for (const QVariantList elements = value.toList(); const QVariant &element : elements) {
            const QJsonValue json = jsonOfVariant(element);
            if (json.isUndefined())
                return QJsonValue::Undefined;
            array.append(json);
        }
        return array;
    }
    case QMetaType::QVariantHash:
    case QMetaType::QVariantMap: {
        QJsonObject object;
        for (const QVariantMap members = value.toMap();
             const auto &[key, member] : members.asKeyValueRange()) {
            const QJsonValue json = jsonOfVariant(member);
            if (json.isUndefined())
                return QJsonValue::Undefined;
            object.insert(key, json);
        }
        return object;
    }
    default: return QJsonValue::Undefined;
    }
}

std::optional<QStringList> textsOfJson(const QJsonValue &json)
{
    QStringList texts;
    for (const QJsonArray array = json.toArray(); const QJsonValueConstRef element : array) {
        if (!element.isString())
            return {};
        texts.append(element.toString());
    }
    texts.sort();
    texts.removeDuplicates();
    return json.isArray() ? std::optional(texts) : std::nullopt;
}

FieldValue containerValue(const QJsonValue &json)
{
    const auto document = json.isArray() ? QJsonDocument(json.toArray()) : QJsonDocument(json.toObject());
    return JsonText{document.toJson(QJsonDocument::Compact)};
}

/// An empty text and a null id mean that the reference is absent.
std::optional<FieldValue> referenceOfVariant(const QVariant &value)
{
    std::optional<RecordId> id;
    if (value.metaType() == QMetaType::fromType<RecordId>())
        id = value.value<RecordId>();
    else if (value.typeId() == QMetaType::QUuid)
        id = RecordId(value.toUuid());
    else if (value.typeId() == QMetaType::QString)
        id = value.toString().isEmpty() ? RecordId() : RecordId::fromString(value.toString());
    if (!id)
        return {};
    return id->isNull() ? FieldValue() : id->toString();
}

/// Returns no value if \p value, which is not null, does not convert to \p type.
std::optional<FieldValue> convertVariant(Field::Type type, const QVariant &value)
{
    switch (type) {
    case Field::Text:
        if (value.typeId() == QMetaType::QString)
            return value.toString().isEmpty() ? FieldValue() : value.toString();
        break;
    case Field::Boolean:
        if (value.typeId() == QMetaType::Bool)
            return value.toBool();
        break;
    case Field::Integer:
        if (const auto integer = integerOfVariant(value))
            return numberValue(QByteArray::number(*integer));
        if (const auto real = realOfVariant(value); real && std::abs(*real) <= double(maxExactInteger))
            return numberValue(QByteArray::number(*real, 'f', QLocale::FloatingPointShortest));
        break;
    case Field::Real:
    case Field::Decimal:
        if (const auto real = realOfVariant(value)) {
            const char format = type == Field::Real ? 'g' : 'f';
            return numberValue(QByteArray::number(*real, format, QLocale::FloatingPointShortest));
        }
        break;
    case Field::Date:
        if (value.typeId() == QMetaType::QDate)
            return value.toDate().toString(Qt::ISODate);
        break;
    case Field::DateTime:
        if (const QDateTime time = value.toDateTime();
            value.typeId() == QMetaType::QDateTime && time.isValid())
            return OffsetDateTime{fromEpochMilliseconds(time.toMSecsSinceEpoch()),
                                  std::chrono::minutes(time.offsetFromUtc() / 60)};
        break;
    case Field::TextSet:
        if (const auto texts = textsOfJson(jsonOfVariant(value)))
            return texts->isEmpty() ? FieldValue() : containerValue(QJsonArray::fromStringList(*texts));
        break;
    case Field::Map:
        if (const QJsonValue json = jsonOfVariant(value); json.isObject())
            return json.toObject().isEmpty() ? FieldValue() : containerValue(json);
        break;
    case Field::Json:
        if (const QJsonValue json = jsonOfVariant(value); json.isArray() || json.isObject() || json.isNull())
            return json.isNull() ? FieldValue() : containerValue(json);
        break;
    case Field::Reference: return referenceOfVariant(value);
    }
    return {};
}

} // namespace

bool Field::accepts(const FieldValue &value) const
{
    switch (type) {
    case Text: return std::holds_alternative<QString>(value);
    case Boolean: return std::holds_alternative<bool>(value);
    case Integer: return integerOfValue(value).has_value();
    case Real: return realOfValue(value).has_value();
    case Decimal: return fitsScale(value, scale);
    case Date: return dateOfValue(value).isValid();
    case DateTime: return std::holds_alternative<OffsetDateTime>(value);
    case TextSet: return textsOfJson(jsonOfValue(value)).has_value();
    case Map: return jsonOfValue(value).isObject();
    case Json: return std::holds_alternative<JsonText>(value);
    case Reference:
        return std::holds_alternative<QString>(value) && RecordId::fromString(std::get<QString>(value));
    }
    return false;
}

Result<void> Field::check(const FieldValue &value) const
{
    if (std::holds_alternative<std::monostate>(value)) {
        if (!isRequired)
            return {};
        return Error{ErrorKind::InvalidArgument,
                     errorDetail(QT_TRANSLATE_NOOP("Error", "the %1 is required")).arg(name)};
    }
    if (!accepts(value))
        return typeError(*this);
    if (type == TextSet)
        for (const QStringList texts = toVariant(value).toStringList(); const QString &text : texts)
            TRY(checkText(text, maximumCodePoints, name));
    if (type == Text)
        return checkText(std::get<QString>(value), maximumCodePoints, name);
    return {};
}

Result<FieldValue> Field::fromVariant(const QVariant &value) const
{
    if (value.isNull())
        return FieldValue();
    const QVariant rounded = type == Decimal ? withoutRoundingError(value, scale) : value;
    const std::optional<FieldValue> converted = convertVariant(type, rounded);
    if (!converted || !(std::holds_alternative<std::monostate>(*converted) || accepts(*converted)))
        return typeError(*this);
    return *converted;
}

QVariant Field::toVariant(const FieldValue &value) const
{
    if (!accepts(value))
        return {};
    switch (type) {
    case Text: return std::get<QString>(value);
    case Boolean: return std::get<bool>(value);
    case Integer: return integerOfValue(value).value_or(0);
    case Real:
    case Decimal: return realOfValue(value).value_or(0);
    case Date: return dateOfValue(value);
    case DateTime: return std::get<OffsetDateTime>(value).wallClock();
    case TextSet: return textsOfJson(jsonOfValue(value)).value_or(QStringList());
    case Map: return jsonOfValue(value).toObject().toVariantMap();
    case Json: return jsonOfValue(value);
    case Reference: return std::get<QString>(value).toLower();
    }
    return {};
}

QDebug operator<<(QDebug debug, const Field &field)
{
    const QDebugStateSaver saver(debug);
    return debug.nospace() << "Field(" << field.name << ", type " << int(field.type) << ')';
}

} // namespace daybook
