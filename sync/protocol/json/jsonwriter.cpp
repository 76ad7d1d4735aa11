#include "sync/protocol/json/jsonwriter.h"

#include "sync/core/offsetdatetime.h"
#include "sync/protocol/json/jsonreader.h"

#include <boost/json/serialize.hpp>

#include <algorithm>

namespace daybook {

namespace {

bool needsJsonEscape(char c) { return static_cast<unsigned char>(c) < ' ' || c == '"' || c == '\\'; }

struct JsonSerializer
{
    QByteArray operator()(std::nullptr_t) const { return "null"; }
    QByteArray operator()(bool value) const { return value ? "true" : "false"; }
    QByteArray operator()(const JsonNumber &number) const { return QByteArray::fromStdString(number.text); }
    QByteArray operator()(const QString &text) const { return jsonString(text); }
    QByteArray operator()(const JsonArray &array) const
    {
        QList<QByteArray> elements;
        for (const JsonValue &element : array)
            elements.append(serializeJson(element));
        return jsonArray(elements);
    }
    QByteArray operator()(const JsonObject &object) const
    {
        QList<QByteArray> members;
        for (const JsonMember &member : object)
            members.append(jsonString(member.name) + ':' + serializeJson(member.value));
        return '{' + members.join(',') + '}';
    }
};

} // namespace

JsonWriter &JsonWriter::text(QAnyStringView name, const QString &value)
{
    return rawJson(name, jsonString(value));
}

JsonWriter &JsonWriter::number(QAnyStringView name, qint64 value)
{
    return rawJson(name, QByteArray::number(value));
}

JsonWriter &JsonWriter::number(QAnyStringView name, const Decimal &value)
{
    return rawJson(name, value.toString().toLatin1());
}

JsonWriter &JsonWriter::boolean(QAnyStringView name, bool value)
{
    return rawJson(name, value ? QByteArrayLiteral("true") : QByteArrayLiteral("false"));
}

JsonWriter &JsonWriter::time(QAnyStringView name, Instant value)
{
    return text(name, OffsetDateTime{value, {}}.toRfc3339());
}

JsonWriter &JsonWriter::rawJson(QAnyStringView name, const QByteArray &value)
{
    if (!m_members.isEmpty())
        m_members += ',';
    m_members += '"' + name.toString().toLatin1() + "\":" + value;
    return *this;
}

QByteArray jsonString(const QString &text)
{
    const QByteArray utf8 = text.toUtf8();
    QByteArray json = std::none_of(utf8.begin(), utf8.end(), needsJsonEscape)
                          ? '"' + utf8 + '"'
                          : QByteArray::fromStdString(boost::json::serialize(boost::json::string_view(
                                utf8.constData(), static_cast<std::size_t>(utf8.size()))));
    // SQLite replaces U+FFFE and U+FFFF in text columns, which store JSON fields and undescribed fields.
    if (json.contains('\xEF'))
        json.replace("\xEF\xBF\xBE", "\\ufffe").replace("\xEF\xBF\xBF", "\\uffff");
    return json;
}

QByteArray serializeJson(const JsonValue &value) { return std::visit(JsonSerializer(), value.content); }

QByteArray jsonArray(const QList<QByteArray> &elements) { return '[' + elements.join(',') + ']'; }

} // namespace daybook
