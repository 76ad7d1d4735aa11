#include "sync/internal/protocol/objectreader.h"

#include "sync/internal/text.h"

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Prevents a small request from producing a large response.
constexpr qsizetype maxReportedErrors = 32;

std::optional<qint64> toInteger(const JsonNumber &number)
{
    const auto value = Decimal::fromJsonNumber(number.text);
    if (!value || value->thousandths() % 1000 != 0)
        return std::nullopt;
    return value->thousandths() / 1000;
}

} // namespace

ObjectReader::ObjectReader(const JsonValue &value) : m_members(std::get_if<JsonObject>(&value.content))
{
    if (!m_members)
        addError(QString(), u"must be an object"_s);
}

const JsonMember *ObjectReader::find(QAnyStringView name) const
{
    if (!m_members)
        return nullptr;
    const auto member =
        std::find_if(m_members->begin(), m_members->end(), [name](const JsonMember &candidate) {
            const std::string &text = candidate.name.utf8;
            return std::ssize(text) == name.size() && QLatin1StringView(text.data(), name.size()) == name;
        });
    return member == m_members->end() ? nullptr : &*member;
}

/// Returns the value of the member \p name, or null if it is absent, and marks the member as known.
const JsonValue *ObjectReader::read(QAnyStringView name)
{
    const JsonMember *member = find(name);
    if (!member)
        return nullptr;
    m_knownMembers.set(static_cast<std::size_t>(member - m_members->data()));
    return &member->value;
}

bool ObjectReader::has(QAnyStringView name) const
{
    const JsonMember *member = find(name);
    return member && !member->value.isNull();
}

template<typename T>
const T *ObjectReader::required(QAnyStringView name, QLatin1StringView typeName)
{
    const JsonValue *value = read(name);
    if (!value) {
        reject(name, u"is required"_s);
        return nullptr;
    }
    const T *content = std::get_if<T>(&value->content);
    if (!content)
        reject(name, u"must be %1"_s.arg(typeName));
    return content;
}

QString ObjectReader::text(QAnyStringView name, int maximumCodePoints)
{
    const auto *string = required<JsonString>(name, "a string"_L1);
    if (!string)
        return {};
    QString text = string->toString();
    if (const auto checked = checkText(text, maximumCodePoints, name); !checked)
        reject(name, checked.error().detail);
    return text;
}

QString ObjectReader::text(QAnyStringView name, Result<void> (*validate)(const QString &))
{
    const auto *string = required<JsonString>(name, "a string"_L1);
    if (!string)
        return {};
    QString text = string->toString();
    if (const auto checked = validate(text); !checked)
        reject(name, checked.error().detail);
    return text;
}

QString ObjectReader::optionalText(QAnyStringView name, int maximumCodePoints)
{
    return any(name) ? text(name, maximumCodePoints) : QString();
}

Decimal ObjectReader::decimal(QAnyStringView name)
{
    const auto *number = required<JsonNumber>(name, "a number"_L1);
    if (!number)
        return {};
    const auto value = Decimal::fromJsonNumber(number->text);
    if (value)
        return *value;
    reject(name, value.error().detail);
    return {};
}

OffsetDateTime ObjectReader::time(QAnyStringView name)
{
    const auto *text = required<JsonString>(name, "a string"_L1);
    if (!text)
        return {};
    const auto time = OffsetDateTime::fromRfc3339(text->utf8);
    if (time)
        return *time;
    reject(name, time.error().detail);
    return {};
}

Instant ObjectReader::optionalInstant(QAnyStringView name)
{
    const JsonValue *value = any(name);
    const auto *text = value ? std::get_if<JsonString>(&value->content) : nullptr;
    if (!text)
        return {};
    const auto time = OffsetDateTime::fromRfc3339(text->utf8);
    return time ? time->instant : Instant();
}

bool ObjectReader::boolean(QAnyStringView name)
{
    const bool *value = required<bool>(name, "true or false"_L1);
    return value && *value;
}

qint64 ObjectReader::integer(QAnyStringView name, qint64 minimum, qint64 maximum)
{
    const auto *number = required<JsonNumber>(name, "a number"_L1);
    if (!number)
        return minimum;
    const std::optional<qint64> whole = toInteger(*number);
    if (whole && *whole >= minimum && *whole <= maximum)
        return *whole;
    if (maximum == unlimitedInteger)
        reject(name, u"must be an integer of at least %1"_s.arg(minimum));
    else
        reject(name, u"must be an integer from %1 to %2"_s.arg(minimum).arg(maximum));
    return minimum;
}

RecordId ObjectReader::recordId(QAnyStringView name)
{
    const auto *text = required<JsonString>(name, "a string"_L1);
    if (!text)
        return {};
    const auto id = RecordId::fromString(text->toString());
    if (!id)
        reject(name, u"must be a UUID, such as 4dd2eacd-6a86-4d08-a7ab-fd53a05b8c12"_s);
    return id.value_or(RecordId());
}

const JsonValue *ObjectReader::object(QAnyStringView name)
{
    return required<JsonObject>(name, "an object"_L1) ? read(name) : nullptr;
}

const JsonArray &ObjectReader::array(QAnyStringView name)
{
    static const JsonArray empty;
    const auto *array = required<JsonArray>(name, "an array"_L1);
    return array ? *array : empty;
}

const JsonValue *ObjectReader::any(QAnyStringView name)
{
    const JsonValue *value = read(name);
    if (!value || value->isNull())
        return nullptr;
    return value;
}

QStringList ObjectReader::texts(QAnyStringView name)
{
    QStringList texts;
    for (const JsonValue &element : array(name)) {
        if (const auto *text = std::get_if<JsonString>(&element.content))
            texts.append(text->toString());
        else
            reject(name, u"must contain strings"_s);
    }
    return texts;
}

void ObjectReader::requireSchemaVersion(int version)
{
    const auto *number = required<JsonNumber>("schemaVersion"_L1, "a number"_L1);
    m_isSchemaUnsupported = number != nullptr && toInteger(*number) != version;
}

void ObjectReader::reject(QAnyStringView name, const QString &detail)
{
    if (m_members)
        addError(jsonPointerSegment(name.toString()), detail);
}

void ObjectReader::rejectUnknownMembers()
{
    if (!m_members)
        return;
    for (std::size_t i = 0; i < m_members->size(); ++i)
        if (!m_knownMembers.test(i))
            reject((*m_members)[i].name.toString(), u"is not a known member"_s);
}

void ObjectReader::addError(const QString &pointer, const QString &detail)
{
    if (m_errors.size() < maxReportedErrors)
        m_errors.append({pointer, detail});
}

QString ObjectReader::firstError() const
{
    const ValidationError first = m_errors.value(0);
    return (first.pointer.isEmpty() ? u"the JSON value"_s : first.pointer) + u' ' + first.detail;
}

Problem ObjectReader::problem() const
{
    if (m_isSchemaUnsupported)
        return {.code = ProblemCode::SchemaVersionUnsupported,
                .detail = u"The server does not support this schemaVersion. See /v1/config."_s,
                .errors = {{u"/schemaVersion"_s, u"is not supported"_s}}};
    return validationFailed(m_errors);
}

} // namespace daybook
