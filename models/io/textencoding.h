#pragma once

#include <QByteArrayView>
#include <QStringDecoder>

namespace daybook {

/// How the bytes of a text file stand for characters.
enum class TextEncoding { Utf8, Utf16LittleEndian, Utf16BigEndian, Windows1252, Windows949 };

/// Finds the encoding out from all bytes of a file, given piece by piece: UTF-16 by its mark or by the zeros
/// of its first characters, else UTF-8 unless more than a few characters are none. Then it is from Korea
/// (Windows-949, also called EUC-KR) where the bytes beyond ASCII come in pairs.
class EncodingDetector
{
public:
    void add(QByteArrayView bytes);
    TextEncoding encoding();

private:
    void endRun();

    QByteArray m_prefix;
    QByteArray m_nonAsciiRun; ///< bytes beyond ASCII that stand together
    bool m_followsLetter = false;
    qint64 m_validUtf8Runs = 0;   ///< runs that are UTF-8
    qint64 m_invalidUtf8Runs = 0; ///< and that are not
    qint64 m_bytePairs = 0;
    qint64 m_singleBytes = 0;
};

/// Makes text of bytes, piece by piece, without the byte order mark.
class TextDecoder
{
public:
    explicit TextDecoder(TextEncoding encoding);
    /// Returns false if this Qt build lacks the encoding. Windows-949 requires Qt with ICU.
    bool isValid() const { return m_decoder.isValid(); }
    QString decode(QByteArrayView bytes);

private:
    QStringDecoder m_decoder;
    bool m_isWindows1252;
};

} // namespace daybook
