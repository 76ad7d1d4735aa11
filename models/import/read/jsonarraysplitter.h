#pragma once

#include <QByteArray>
#include <QList>

namespace daybook {

/// The JSON text of one array element.
struct JsonElement
{
    qint64 line = 1; ///< the line on which the element starts
    QByteArray text;
    QByteArray arrayName = {}; ///< the member of the top-level object that contains the element, if any
};

/// Splits a JSON stream into the objects of its outermost arrays, so that a large file can be parsed one
/// object at a time. Does not validate the objects. The object `trackers` of an old export counts as an
/// array.
class JsonArraySplitter
{
public:
    /// Consumes the next chunk of the stream and returns the elements that end in it.
    QList<JsonElement> read(QByteArrayView bytes);
    /// Returns true if the stream contained an array and all brackets are closed.
    bool isComplete() const { return m_hasArray && m_outerBrackets.isEmpty() && m_depth == 0; }
    qint64 line() const { return m_line; }

private:
    void consume(char c);
    void openBracket(char c);
    void closeBracket();

    QByteArray m_outerBrackets; ///< open brackets that enclose the elements
    QByteArray m_memberName;    ///< the last string in the top-level object
    int m_depth = 0;            ///< bracket depth inside the current element
    bool m_hasArray = false;
    bool m_isInString = false;
    bool m_isEscaped = false;
    qint64 m_line = 1;
    JsonElement m_element;
    QList<JsonElement> m_elements;
};

} // namespace daybook
