#include "sync/internal/protocol/jsonreader.h"

#include <QStringDecoder>

#include <boost/json/basic_parser_impl.hpp>

#include <algorithm>
#include <limits>
#include <tuple>
#include <utility>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

using boost::json::string_view;
using boost::system::error_code;

constexpr std::size_t typicalMemberCount = 8;

/// Builds a JsonValue from parser events. boost::json::basic_parser dictates the snake_case names.
class TreeBuilder
{
public:
    static constexpr std::size_t max_object_size = maximumJsonMembers;
    static constexpr std::size_t max_array_size = std::numeric_limits<std::size_t>::max();
    static constexpr std::size_t max_key_size = std::numeric_limits<std::size_t>::max();
    static constexpr std::size_t max_string_size = std::numeric_limits<std::size_t>::max();

    bool on_document_begin(error_code &) { return true; }
    bool on_document_end(error_code &) { return true; }
    bool on_object_begin(error_code &)
    {
        openContainer<JsonObject>().reserve(typicalMemberCount);
        return true;
    }
    bool on_object_end(std::size_t, error_code &) { return closeContainer(); }
    bool on_array_begin(error_code &)
    {
        openContainer<JsonArray>();
        return true;
    }
    bool on_array_end(std::size_t, error_code &) { return closeContainer(); }
    bool on_key_part(string_view part, std::size_t, error_code &) { return appendPart(part); }
    bool on_key(string_view part, std::size_t, error_code &error);
    bool on_string_part(string_view part, std::size_t, error_code &) { return appendPart(part); }
    bool on_string(string_view part, std::size_t, error_code &) { return add(JsonString{takeText(part)}); }
    bool on_number_part(string_view part, error_code &) { return appendPart(part); }
    // Ignore the parsed numbers, which are rounded to 64 bits, and keep their text.
    bool on_int64(std::int64_t, string_view part, error_code &) { return addNumber(part); }
    bool on_uint64(std::uint64_t, string_view part, error_code &) { return addNumber(part); }
    bool on_double(double, string_view part, error_code &error);
    bool on_bool(bool value, error_code &) { return add(value); }
    bool on_null(error_code &) { return add(nullptr); }
    bool on_comment_part(string_view, error_code &) { return false; }
    bool on_comment(string_view, error_code &) { return false; }

    explicit TreeBuilder(int maxValues) : m_maxValues(maxValues) {}

    JsonValue takeRoot() { return std::move(m_root); }
    /// Returns the duplicate key that stopped the parser, if any.
    const std::optional<QString> &duplicateKey() const { return m_duplicateKey; }
    bool hasTooManyValues() const { return m_valueCount > m_maxValues; }
    /// Returns the JSON Pointer of the value that is being parsed.
    QString pointer() const;

private:
    /// Returns the place of the next value in the tree. Moving finished values there would be much slower.
    JsonValue &nextValue();
    bool countValue() { return ++m_valueCount <= m_maxValues; }

    template<typename Content>
    bool add(Content content)
    {
        nextValue().content.emplace<Content>(std::move(content));
        return countValue();
    }

    template<typename Container>
    Container &openContainer()
    {
        m_stack.push_back(&nextValue());
        return m_stack.back()->content.emplace<Container>();
    }

    bool closeContainer()
    {
        m_stack.pop_back();
        return countValue();
    }

    bool appendPart(string_view part)
    {
        m_buffer.append(part.data(), part.size());
        return true;
    }

    std::string takeText(string_view lastPart);

    bool addNumber(string_view part) { return add(JsonNumber{takeText(part)}); }

    JsonValue m_root;
    /// The open objects and arrays. Only the last one grows, so the pointers stay valid.
    std::vector<JsonValue *> m_stack;
    std::string m_buffer; ///< the partial text of the current string, key or number
    std::optional<QString> m_duplicateKey;
    int m_maxValues;
    int m_valueCount = 0;
};

/// Empties the buffer and returns its text, followed by \p lastPart.
std::string TreeBuilder::takeText(string_view lastPart)
{
    if (m_buffer.empty())
        return {lastPart.data(), lastPart.size()};
    appendPart(lastPart);
    return std::exchange(m_buffer, {});
}

bool TreeBuilder::on_key(string_view part, std::size_t, error_code &error)
{
    auto &members = std::get<JsonObject>(m_stack.back()->content);
    JsonString name{takeText(part)};
    if (std::ranges::none_of(members,
                             [&name](const JsonMember &member) { return member.name.utf8 == name.utf8; })) {
        members.emplace_back().name = std::move(name);
        return true;
    }
    m_duplicateKey = name.toString();
    error = boost::json::error::syntax;
    return false;
}

bool TreeBuilder::on_double(double, string_view part, error_code &error)
{
    // Only some versions of Boost.JSON reject an exponent that exceeds an int. All devices must agree.
    std::string text = takeText(part);
    if (const std::size_t marker = text.find_first_of("eE"); marker != std::string::npos) {
        bool isInt = false;
        std::ignore = QByteArray::fromStdString(text.substr(marker + 1)).toInt(&isInt);
        if (!isInt) {
            error = boost::json::error::exponent_overflow;
            return false;
        }
    }
    return add(JsonNumber{std::move(text)});
}

JsonValue &TreeBuilder::nextValue()
{
    if (m_stack.empty())
        return m_root;
    if (auto *array = std::get_if<JsonArray>(&m_stack.back()->content))
        return array->emplace_back();
    return std::get<JsonObject>(m_stack.back()->content).back().value;
}

QString TreeBuilder::pointer() const
{
    QString pointer;
    for (const JsonValue *container : m_stack) {
        if (const auto *array = std::get_if<JsonArray>(&container->content)) {
            const bool hasOpenElement = container != m_stack.back();
            const std::size_t index = hasOpenElement ? array->size() - 1 : array->size();
            pointer += jsonPointerSegment(QString::number(index));
        } else {
            pointer += jsonPointerSegment(std::get<JsonObject>(container->content).back().name.toString());
        }
    }
    return pointer;
}

Problem malformedJsonProblem(const QString &detail)
{
    return {.code = ProblemCode::MalformedJson, .detail = u"The body is not valid JSON: "_s + detail};
}

} // namespace

QString JsonString::toString() const
{
    using Flag = QStringDecoder::Flag;
    if (!utf8.starts_with('\xEF'))
        return QString::fromStdString(utf8);
    return QStringDecoder(QStringDecoder::Utf8, Flag::Stateless | Flag::ConvertInitialBom).decode(utf8);
}

QString jsonPointerSegment(const QString &name)
{
    QString step = name;
    step.replace(QLatin1Char('~'), "~0"_L1).replace(QLatin1Char('/'), "~1"_L1);
    return QLatin1Char('/') + step;
}

Decoded<JsonValue> readJson(const QByteArray &text, int maxValues)
{
    boost::json::parse_options options;
    options.max_depth = maximumJsonDepth;
    boost::json::basic_parser<TreeBuilder> parser(options, maxValues);
    error_code error;
    const auto size = static_cast<std::size_t>(text.size());
    const std::size_t consumed = parser.write_some(false, text.constData(), size, error);
    TreeBuilder &builder = parser.handler();
    if (builder.duplicateKey())
        return malformedJsonProblem(u"duplicate member \"%1\"."_s.arg(*builder.duplicateKey()));
    if (builder.hasTooManyValues())
        return malformedJsonProblem(u"it has more than %1 values."_s.arg(maxValues));
    if (error == boost::json::error::exponent_overflow)
        return validationFailed({{builder.pointer(), u"the exponent is out of range"_s}});
    if (error)
        return malformedJsonProblem(QString::fromStdString(error.message()) + QLatin1Char('.'));
    if (consumed != size)
        return malformedJsonProblem(u"unexpected data after the value."_s);
    return builder.takeRoot();
}

} // namespace daybook
