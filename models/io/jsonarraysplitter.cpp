#include "models/io/jsonarraysplitter.h"

#include <utility>

namespace daybook {

namespace {

/// Far beyond the longest entry; a longer one is cut, which leaves no good JSON.
constexpr qsizetype longestPiece = 1'000'000;

} // namespace

QList<JsonPiece> JsonPieces::read(QByteArrayView bytes)
{
    for (const char c : bytes)
        take(c);
    return std::exchange(m_pieces, {});
}

void JsonPieces::take(char c)
{
    m_line += c == '\n' ? 1 : 0;
    if (m_depth > 0 && m_piece.text.size() < longestPiece)
        m_piece.text += c;
    if (m_isText) {
        m_isText = c != '"' || m_isEscaped;
        m_isEscaped = c == '\\' && !m_isEscaped;
    } else if (c == '"') {
        m_isText = true;
    } else if (c == '{' || c == '[') {
        open(c);
    } else if (c == '}' || c == ']') {
        close();
    }
}

void JsonPieces::open(char c)
{
    if (m_depth > 0) {
        ++m_depth;
    } else if (c == '{' && m_open.endsWith('[')) {
        m_depth = 1;
        m_piece = {m_line, "{"};
    } else {
        m_open += c;
        m_hasArray |= c == '[';
    }
}

void JsonPieces::close()
{
    if (m_depth == 0)
        m_open.chop(1);
    else if (--m_depth == 0)
        m_pieces.append(m_piece);
}

} // namespace daybook
