#include "models/io/textencoding.h"

namespace daybook {

namespace {

/// Enough for the first characters, which are names, digits or signs.
constexpr qsizetype lookedAt = 64;

/// What 0x80 to 0x9F are in Windows-1252; the five that are nothing there stay control characters.
constexpr char16_t windowsSigns[] = {0x20AC, 0x0081, 0x201A, 0x0192, 0x201E, 0x2026, 0x2020, 0x2021,
                                     0x02C6, 0x2030, 0x0160, 0x2039, 0x0152, 0x008D, 0x017D, 0x008F,
                                     0x0090, 0x2018, 0x2019, 0x201C, 0x201D, 0x2022, 0x2013, 0x2014,
                                     0x02DC, 0x2122, 0x0161, 0x203A, 0x0153, 0x009D, 0x017E, 0x0178};

QStringDecoder decoderOf(TextEncoding encoding)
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

void EncodingGuess::add(QByteArrayView bytes)
{
    if (m_beginning.size() < lookedAt)
        m_beginning += bytes.first(qMin(bytes.size(), lookedAt)).toByteArray();
    for (const char byte : bytes) {
        if (static_cast<uchar>(byte) >= 0x80) {
            m_run += byte;
            continue;
        }
        if (!m_run.isEmpty())
            endRun();
        m_isBehindLetter = QChar::isLetter(static_cast<uchar>(byte));
    }
}

void EncodingGuess::endRun()
{
    QStringDecoder utf8(QStringDecoder::Utf8, QStringDecoder::Flag::Stateless);
    [[maybe_unused]] const QString text = utf8.decode(m_run);
    ++(utf8.hasError() ? m_other : m_utf8);
    // Two accented letters within a western word, as in Educação, say nothing about Korean.
    if (m_run.size() != 2 || !m_isBehindLetter) {
        m_pairs += m_run.size() / 2;
        m_single += m_run.size() % 2;
    }
    m_run.clear();
}

TextEncoding EncodingGuess::encoding()
{
    qsizetype zeros[2] = {0, 0}; // at even and at odd places
    for (qsizetype i = 0; i < m_beginning.size(); ++i)
        zeros[i % 2] += m_beginning[i] == '\0' ? 1 : 0;
    if (m_beginning.startsWith("\xFF\xFE") || zeros[1] * 4 > m_beginning.size())
        return TextEncoding::Utf16LittleEndian;
    if (m_beginning.startsWith("\xFE\xFF") || zeros[0] * 4 > m_beginning.size())
        return TextEncoding::Utf16BigEndian;
    add("\n");                  // shows a character that the file breaks off in
    if (m_other * 20 <= m_utf8) // some programs cut texts off within a character
        return TextEncoding::Utf8;
    return m_pairs > m_single ? TextEncoding::Windows949 : TextEncoding::Windows1252;
}

TextDecoder::TextDecoder(TextEncoding encoding)
    : m_decoder(decoderOf(encoding)),
      m_isWindows1252(encoding == TextEncoding::Windows1252)
{
}

QString TextDecoder::decode(QByteArrayView bytes)
{
    QString text = m_decoder.decode(bytes);
    if (m_isWindows1252)
        for (QChar &c : text)
            if (c.unicode() >= 0x80 && c.unicode() < 0xA0)
                c = QChar(windowsSigns[c.unicode() - 0x80]);
    return text;
}

} // namespace daybook
