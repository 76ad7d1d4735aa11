#include "sync/internal/protocol/jsonwriter.h"

#include "sync/core/offsetdatetime.h"
#include "sync/internal/protocol/jsonreader.h"

#include <boost/json/serialize.hpp>

#include <algorithm>
#include <array>
#include <span>

namespace daybook {

namespace {

/// Enough for most records, so that the buffer rarely grows.
constexpr std::size_t typicalObjectBytes = 400;

/// True for each byte that is ASCII and needs no escape sequence in a JSON string.
constexpr auto plainBytes = [] {
    std::array<bool, 256> isPlain{};
    for (std::size_t byte = ' '; byte < 0x80; ++byte)
        isPlain.at(byte) = byte != '"' && byte != '\\';
    return isPlain;
}();

/// Appends the code \p units in quotes and returns true if all of them are plain; otherwise changes nothing.
/// Most strings are plain, so this function checks them while it copies them.
template<typename Unit>
bool appendPlainString(std::string &json, std::span<const Unit> units)
{
    const std::size_t start = json.size();
    json.append(units.size() + 2, '"');
    char *next = &json[start + 1];
    for (const Unit unit : units) {
        if (std::size_t(unit) >= plainBytes.size() || !plainBytes[unit]) {
            json.resize(start);
            return false;
        }
        *next++ = static_cast<char>(unit);
    }
    return true;
}

void appendJsonString(std::string &json, std::string_view utf8)
{
    if (appendPlainString(json, std::span(reinterpret_cast<const uchar *>(utf8.data()), utf8.size())))
        return;
    QByteArray escaped =
        QByteArray::fromStdString(boost::json::serialize(boost::json::string_view(utf8.data(), utf8.size())));
    // SQLite replaces U+FFFE and U+FFFF in text columns, which store JSON fields and undescribed fields.
    escaped.replace("\xEF\xBF\xBE", "\\ufffe").replace("\xEF\xBF\xBF", "\\uffff");
    json += escaped.toStdString();
}

/// Copies plain text directly, because a conversion to UTF-8 would allocate memory.
void appendJsonString(std::string &json, QStringView text)
{
    if (!appendPlainString(json, std::span(text.utf16(), static_cast<std::size_t>(text.size()))))
        appendJsonString(json, text.toString().toStdString());
}

// NOLINTBEGIN(misc-no-recursion): readJson() limits the depth.
struct JsonSerializer
{
    void operator()(std::nullptr_t) const { json += "null"; }
    void operator()(bool value) const { json += value ? "true" : "false"; }
    void operator()(const JsonNumber &number) const { json += number.text; }
    void operator()(const JsonString &text) const { appendJsonString(json, text.utf8); }
    void operator()(const JsonArray &array) const
    {
        json += '[';
        for (const JsonValue &element : array) {
            if (&element != array.data())
                json += ',';
            std::visit(*this, element.content);
        }
        json += ']';
    }
    void operator()(const JsonObject &object) const
    {
        json += '{';
        for (const JsonMember &member : object) {
            if (&member != object.data())
                json += ',';
            appendJsonString(json, member.name.utf8);
            json += ':';
            std::visit(*this, member.value.content);
        }
        json += '}';
    }

    std::string &json;
};
// NOLINTEND(misc-no-recursion)

} // namespace

JsonWriter &JsonWriter::text(QAnyStringView name, const QString &value)
{
    beginMember(name);
    appendJsonString(m_text, value);
    return *this;
}

JsonWriter &JsonWriter::number(QAnyStringView name, qint64 value)
{
    return rawJson(name, std::to_string(value));
}

JsonWriter &JsonWriter::number(QAnyStringView name, const Decimal &value)
{
    return rawJson(name, value.toString().toLatin1());
}

JsonWriter &JsonWriter::boolean(QAnyStringView name, bool value)
{
    return rawJson(name, value ? "true" : "false");
}

JsonWriter &JsonWriter::time(QAnyStringView name, Instant value)
{
    return text(name, OffsetDateTime{value, {}}.toRfc3339());
}

JsonWriter &JsonWriter::rawJson(QAnyStringView name, QByteArrayView value)
{
    beginMember(name);
    m_text.append(value.data(), static_cast<std::size_t>(value.size()));
    return *this;
}

QByteArray JsonWriter::object() const
{
    if (m_text.empty())
        return "{}";
    QByteArray json(std::ssize(m_text) + 1, '}');
    std::copy(m_text.begin(), m_text.end(), json.begin());
    return json;
}

void JsonWriter::beginMember(QAnyStringView name)
{
    if (m_text.empty())
        m_text.reserve(typicalObjectBytes);
    m_text += m_text.empty() ? '{' : ',';
    name.visit([this](auto view) {
        if constexpr (std::is_same_v<decltype(view), QStringView>)
            appendJsonString(m_text, view);
        else
            appendJsonString(m_text, std::string_view(view.data(), static_cast<std::size_t>(view.size())));
    });
    m_text += ':';
}

QByteArray serializeJson(const JsonValue &value)
{
    std::string json;
    json.reserve(typicalObjectBytes);
    std::visit(JsonSerializer{json}, value.content);
    return QByteArray::fromStdString(json);
}

QByteArray jsonString(const QString &text)
{
    std::string json;
    appendJsonString(json, text);
    return QByteArray::fromStdString(json);
}

QByteArray jsonArray(const QList<QByteArray> &elements) { return '[' + elements.join(',') + ']'; }

} // namespace daybook
