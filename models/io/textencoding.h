#pragma once

#include <QByteArrayView>
#include <QStringDecoder>

namespace daybook {

/// The character encodings that the CSV import supports.
enum class TextEncoding { Utf8, Utf16LittleEndian, Utf16BigEndian, Windows1252, Windows949 };

/// Detects the encoding of a file from all of its bytes, which may be added in chunks.
///
/// UTF-16 is recognized by its byte order mark or by zero bytes at the start. Otherwise, the file is UTF-8 if
/// nearly all non-ASCII sequences are valid UTF-8, Windows-949 (a superset of EUC-KR) if most non-ASCII bytes
/// occur in pairs, and Windows-1252 in all other cases.
class EncodingDetector
{
public:
    void add(QByteArrayView bytes);
    TextEncoding finish();

private:
    void endRun();

    QByteArray m_prefix;
    QByteArray m_nonAsciiRun; ///< the current run of consecutive non-ASCII bytes
    bool m_followsLetter = false;
    qint64 m_validUtf8Runs = 0;
    qint64 m_invalidUtf8Runs = 0;
    qint64 m_bytePairs = 0;
    qint64 m_singleBytes = 0;
};

/// Decodes text incrementally and removes the byte order mark.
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
