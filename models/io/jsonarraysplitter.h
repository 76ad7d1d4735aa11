#pragma once

#include <QByteArray>
#include <QList>

namespace daybook {

/// The JSON text of one entry in a file.
struct JsonElement
{
    qint64 line = 1; ///< where it begins
    QByteArray text;
};

/// Takes an export in JSON apart into its entries, piece by piece, so that none is too large: the objects in
/// its first array. Whether each is good JSON is for whoever reads it.
class JsonArraySplitter
{
public:
    /// The entries that end in \p bytes.
    QList<JsonElement> read(QByteArrayView bytes);
    /// Whether the file ended where it should.
    bool isComplete() const { return m_hasArray && m_outerBrackets.isEmpty() && m_depth == 0; }
    qint64 line() const { return m_line; }

private:
    void consume(char c);
    void openBracket(char c);
    void closeBracket();

    QByteArray m_outerBrackets; ///< brackets around the entries
    int m_depth = 0;            ///< of brackets in an entry
    bool m_hasArray = false;
    bool m_isInString = false;
    bool m_isEscaped = false;
    qint64 m_line = 1;
    JsonElement m_element;
    QList<JsonElement> m_elements;
};

} // namespace daybook
