#include "sync/protocol/json/jsonwriter.h"

#include "sync/core/offsetdatetime.h"
#include "sync/protocol/json/jsonreader.h"

#include <boost/json/serialize.hpp>

#include <algorithm>

namespace daybook {

namespace {

bool isEscaped(char c) { return static_cast<unsigned char>(c) < ' ' || c == '"' || c == '\\'; }

struct JsonTextOf
{
    QByteArray operator()(std::nullptr_t) const { return "null"; }
    QByteArray operator()(bool flag) const { return flag ? "true" : "false"; }
    QByteArray operator()(const JsonNumber &number) const { return QByteArray::fromStdString(number.text); }
    QByteArray operator()(const QString &text) const { return jsonString(text); }
    QByteArray operator()(const JsonArray &array) const
    {
        QList<QByteArray> elements;
        for (const JsonValue &element : array)
            elements.append(jsonText(element));
        return jsonArray(elements);
    }
    QByteArray operator()(const JsonObject &object) const
    {
        QList<QByteArray> members;
        for (const JsonMember &member : object)
            members.append(jsonString(member.name) + ':' + jsonText(member.value));
        return '{' + members.join(',') + '}';
    }
};

} // namespace

JsonWriter &JsonWriter::text(QLatin1StringView name, const QString &value)
{
    return json(name, jsonString(value));
}

JsonWriter &JsonWriter::number(QLatin1StringView name, qint64 value)
{
    return json(name, QByteArray::number(value));
}

JsonWriter &JsonWriter::number(QLatin1StringView name, const DecimalValue &value)
{
    return json(name, value.toString().toLatin1());
}

JsonWriter &JsonWriter::flag(QLatin1StringView name, bool value)
{
    return json(name, value ? QByteArrayLiteral("true") : QByteArrayLiteral("false"));
}

JsonWriter &JsonWriter::time(QLatin1StringView name, Instant value)
{
    return text(name, RecordedAt{value, {}}.toRfc3339());
}

JsonWriter &JsonWriter::json(QLatin1StringView name, const QByteArray &value)
{
    if (!m_members.isEmpty())
        m_members += ',';
    m_members += '"' + QByteArray(name.data(), name.size()) + "\":" + value;
    return *this;
}

QByteArray jsonString(const QString &text)
{
    const QByteArray utf8 = text.toUtf8();
    if (std::none_of(utf8.begin(), utf8.end(), isEscaped))
        return '"' + utf8 + '"';
    return QByteArray::fromStdString(boost::json::serialize(
        boost::json::string_view(utf8.constData(), static_cast<std::size_t>(utf8.size()))));
}

QByteArray jsonText(const JsonValue &value) { return std::visit(JsonTextOf(), value.content); }

QByteArray jsonArray(const QList<QByteArray> &elements) { return '[' + elements.join(',') + ']'; }

} // namespace daybook
