#include "app/server/phone/storedmembers.h"

#include "models/entry/entryscan.h"
#include "sync/internal/protocol/jsonreader.h"

namespace daybook::server {

namespace {

/// Returns the position of the quotation mark that closes the one at \p position, or the size of \p json.
size_t endOfString(std::string_view json, size_t position)
{
    while ((position = json.find('"', position + 1)) != std::string_view::npos) {
        const size_t backslashCount = position - 1 - json.find_last_not_of('\\', position - 1);
        if (backslashCount % 2 == 0)
            return position;
    }
    return json.size();
}

/// Returns the position of the comma, colon or brace that ends the value at \p position of the compact \p
/// json.
size_t endOfValue(std::string_view json, size_t position)
{
    for (int depth = 0; position < json.size(); ++position) {
        const char character = json[position];
        if (character == '"') {
            position = endOfString(json, position);
        } else if (character == '{' || character == '[') {
            ++depth;
        } else if (depth == 0 && (character == ',' || character == ':' || character == '}')) {
            return position;
        } else if (character == '}' || character == ']') {
            --depth;
        }
    }
    return json.size();
}

} // namespace

StoredMembers::StoredMembers(const QByteArray &json)
{
    const std::string_view text(json.constData(), size_t(json.size()));
    for (size_t start = 1; start < text.size() && text[start] == '"';) {
        const size_t colon = endOfValue(text, start);
        if (colon == text.size())
            return;
        const size_t end = endOfValue(text, colon + 1);
        m_members.emplace_back(text.substr(start + 1, colon - start - 2),
                               text.substr(colon + 1, end - colon - 1));
        start = end + 1;
    }
}

std::string_view StoredMembers::find(std::string_view name) const
{
    const auto found =
        std::ranges::find_if(m_members, [name](const auto &member) { return member.first == name; });
    return found == m_members.end() ? std::string_view() : found->second;
}

FieldValue StoredMembers::value(std::string_view name) const
{
    const std::string_view json = find(name);
    if (json.empty())
        return {};
    if (json.front() == '{')
        return JsonText{QByteArray(json.data(), qsizetype(json.size()))};
    if (json.front() != '"' || json.size() < 2)
        return json == "true";
    if (json.find('\\') == std::string_view::npos)
        return QString::fromUtf8(json.data() + 1, qsizetype(json.size()) - 2);
    const Decoded<JsonValue> parsed = readJson(QByteArray(json.data(), qsizetype(json.size())));
    const auto *text = parsed ? std::get_if<JsonString>(&parsed->content) : nullptr;
    return text ? text->toString() : QString();
}

Result<EntryTime> StoredMembers::recordedAt() const
{
    const std::string_view time = find("time");
    if (time.size() < 2)
        return EntryTime::fromString(storedTextOf(value("date")));
    TRY_ASSIGN(const OffsetDateTime parsed, OffsetDateTime::fromRfc3339(time.substr(1, time.size() - 2)));
    return EntryTime(parsed);
}

} // namespace daybook::server
