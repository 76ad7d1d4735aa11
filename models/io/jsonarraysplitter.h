#pragma once

#include <QByteArray>
#include <QList>

namespace daybook {

/// The JSON text of one entry in a file.
struct JsonPiece
{
    qint64 line = 1; ///< where it begins
    QByteArray text;
};

/// Takes an export in JSON apart into its entries, piece by piece, so that none is too large: the objects in
/// its first array. Whether each is good JSON is for whoever reads it.
class JsonPieces
{
public:
    /// The entries that end in \p bytes.
    QList<JsonPiece> read(QByteArrayView bytes);
    /// Whether the file ended where it should.
    bool isWhole() const { return m_hasArray && m_open.isEmpty() && m_depth == 0; }
    qint64 line() const { return m_line; }

private:
    void take(char c);
    void open(char c);
    void close();

    QByteArray m_open; ///< brackets around the entries
    int m_depth = 0;   ///< of brackets in an entry
    bool m_hasArray = false;
    bool m_isText = false;
    bool m_isEscaped = false;
    qint64 m_line = 1;
    JsonPiece m_piece;
    QList<JsonPiece> m_pieces;
};

} // namespace daybook
