#include "models/io/textencoding.h"

namespace daybook {

namespace {

/// The number of leading bytes to examine for UTF-16. Files typically start with ASCII characters.
constexpr qsizetype encodingPrefixLength = 64;

/// The code points of 0x80 to 0x9F in Windows-1252. The five undefined bytes remain control characters.
constexpr char16_t windows1252CodePoints[] = {0x20AC, 0x0081, 0x201A, 0x0192, 0x201E, 0x2026, 0x2020, 0x2021,
                                              0x02C6, 0x2030, 0x0160, 0x2039, 0x0152, 0x008D, 0x017D, 0x008F,
                                              0x0090, 0x2018, 0x2019, 0x201C, 0x201D, 0x2022, 0x2013, 0x2014,
                                              0x02DC, 0x2122, 0x0161, 0x203A, 0x0153, 0x009D, 0x017E, 0x0178};

QStringDecoder createDecoder(TextEncoding encoding)
{
    switch (encoding) {
    case TextEncoding::Utf8: return QStringDecoder(QStringDecoder::Utf8);
    case TextEncoding::Utf16LittleEndian: return QStringDecoder(QStringDecoder::Utf16LE);
    case TextEncoding::Utf16BigEndian: return QStringDecoder(QStringDecoder::Utf16BE);
    case TextEncoding::Windows949: return QStringDecoder("windows-949");
    case TextEncoding::Windows1252: break;
    }
    return QStringDecoder(QStringDecoder::Latin1);
}

} // namespace

void EncodingDetector::add(QByteArrayView bytes)
{
    if (m_prefix.size() < encodingPrefixLength)
        m_prefix += bytes.first(qMin(bytes.size(), encodingPrefixLength)).toByteArray();
    for (const char byte : bytes) {
        if (static_cast<uchar>(byte) >= 0x80) {
            m_nonAsciiRun += byte;
            continue;
        }
        if (!m_nonAsciiRun.isEmpty())
            endRun();
        m_followsLetter = QChar::isLetter(static_cast<uchar>(byte));
    }
}

void EncodingDetector::endRun()
{
    QStringDecoder utf8(QStringDecoder::Utf8, QStringDecoder::Flag::Stateless);
    [[maybe_unused]] const QString text = utf8.decode(m_nonAsciiRun);
    ++(utf8.hasError() ? m_invalidUtf8Runs : m_validUtf8Runs);
    // Two accented letters within a Latin word, as in "Educação", are no evidence of Korean.
    if (m_nonAsciiRun.size() != 2 || !m_followsLetter) {
        m_bytePairs += m_nonAsciiRun.size() / 2;
        m_singleBytes += m_nonAsciiRun.size() % 2;
    }
    m_nonAsciiRun.clear();
}

TextEncoding EncodingDetector::finish()
{
    qsizetype zeros[2] = {0, 0}; // Zero bytes at even and odd offsets.
    for (qsizetype i = 0; i < m_prefix.size(); ++i)
        zeros[i % 2] += m_prefix[i] == '\0' ? 1 : 0;
    if (m_prefix.startsWith("\xFF\xFE") || zeros[1] * 4 > m_prefix.size())
        return TextEncoding::Utf16LittleEndian;
    if (m_prefix.startsWith("\xFE\xFF") || zeros[0] * 4 > m_prefix.size())
        return TextEncoding::Utf16BigEndian;
    add("\n"); // Flush the last run.
    // Tolerate a few errors, because some applications truncate text in the middle of a character.
    if (m_invalidUtf8Runs * 20 <= m_validUtf8Runs)
        return TextEncoding::Utf8;
    return m_bytePairs > m_singleBytes ? TextEncoding::Windows949 : TextEncoding::Windows1252;
}

TextDecoder::TextDecoder(TextEncoding encoding)
    : m_decoder(createDecoder(encoding)),
      m_isWindows1252(encoding == TextEncoding::Windows1252)
{
}

QString TextDecoder::decode(QByteArrayView bytes)
{
    QString text = m_decoder.decode(bytes);
    if (m_isWindows1252)
        for (QChar &c : text)
            if (c.unicode() >= 0x80 && c.unicode() < 0xA0)
                c = QChar(windows1252CodePoints[c.unicode() - 0x80]);
    return text;
}

} // namespace daybook
