#include "models/import/read/jsonarraysplitter.h"

#include <utility>

namespace daybook {

namespace {

/// Limits memory use. A longer element is truncated and therefore fails to parse.
constexpr qsizetype maxJsonElementSize = 1'000'000;
constexpr qsizetype maxMemberNameSize = 64;

} // namespace

QList<JsonElement> JsonArraySplitter::read(QByteArrayView bytes)
{
    for (const char c : bytes)
        consume(c);
    return std::exchange(m_elements, {});
}

void JsonArraySplitter::consume(char c)
{
    if (c == '\n')
        ++m_line;
    if (m_depth > 0 && m_element.text.size() < maxJsonElementSize)
        m_element.text += c;
    const bool isTopLevel = m_depth == 0 && m_outerBrackets == "{";
    if (m_isInString) {
        m_isInString = c != '"' || m_isEscaped;
        m_isEscaped = c == '\\' && !m_isEscaped;
        if (isTopLevel && m_isInString && m_memberName.size() < maxMemberNameSize)
            m_memberName += c;
    } else if (c == '"') {
        m_isInString = true;
        if (isTopLevel)
            m_memberName.clear();
    } else if (c == '{' || c == '[') {
        openBracket(c);
    } else if (c == '}' || c == ']') {
        closeBracket();
    }
}

void JsonArraySplitter::openBracket(char c)
{
    if (m_depth > 0) {
        ++m_depth;
    } else if (c == '{' &&
               (m_outerBrackets.endsWith('[') || (m_outerBrackets == "{{" && m_memberName == "trackers"))) {
        m_depth = 1;
        m_element = {m_line, "{", m_memberName};
    } else {
        m_outerBrackets += c;
        m_hasArray |= c == '[';
    }
}

void JsonArraySplitter::closeBracket()
{
    if (m_depth == 0)
        m_outerBrackets.chop(1);
    else if (--m_depth == 0)
        m_elements.append(m_element);
}

} // namespace daybook
