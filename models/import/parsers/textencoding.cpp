#include "models/import/parsers/textencoding.h"

#include "models/import/parsers/codepage.h"
#include "models/import/parsers/vocabulary.h"

#include <QRegularExpression>
#include <QStringDecoder>

#include <uchardet.h>

#include <algorithm>
#include <memory>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr qsizetype encodingSampleSize = 32'768;
/// With fewer non-ASCII bytes, uchardet often confuses encodings.
constexpr qsizetype minReliableByteCount = 200;
constexpr qsizetype minReliableKoreanByteCount = 8;
constexpr char westernEncoding[] = "windows-1252";

bool isNonAscii(QChar c) { return c.unicode() >= 0x80; }

bool isNonAsciiByte(char byte) { return static_cast<uchar>(byte) >= 0x80; }

/// Returns the name of the Unicode encoding of \p bytes, or an empty name if they have another encoding.
QByteArray detectUnicode(const QByteArray &bytes)
{
    if (const auto marked = QStringConverter::encodingForData(bytes))
        return QByteArray(QStringConverter::nameForEncoding(*marked)).toLower();
    const QByteArray prefix = bytes.left(64);
    qsizetype zeros[2] = {0, 0}; // Zero bytes at even and odd offsets.
    for (qsizetype i = 0; i < prefix.size(); ++i) {
        if (prefix[i] == '\0')
            ++zeros[i % 2];
    }
    if (std::max(zeros[0], zeros[1]) * 4 > prefix.size())
        return zeros[1] > zeros[0] ? "utf-16le" : "utf-16be";
    // Tolerate a few errors, because some applications truncate text in the middle of a character.
    const QString text = QString::fromUtf8(bytes);
    const qsizetype errors = text.count(QChar::ReplacementCharacter) - bytes.count("\xEF\xBF\xBD");
    constexpr qsizetype minCharactersPerError = 20;
    const bool isUtf8 = errors * minCharactersPerError <= std::ranges::count_if(text, isNonAscii);
    return isUtf8 ? "utf-8" : "";
}

/// Returns the lines of \p bytes that are not ASCII, because only they reveal the encoding.
QByteArray nonAsciiLines(const QByteArray &bytes)
{
    QByteArray lines;
    for (qsizetype start = 0; start < bytes.size() && lines.size() < encodingSampleSize;) {
        const qsizetype end = bytes.indexOf('\n', start);
        const QByteArray line = end < 0 ? bytes.mid(start) : bytes.mid(start, end + 1 - start);
        if (std::ranges::any_of(line, isNonAsciiByte))
            lines += line;
        start += line.size();
    }
    return lines;
}

QByteArray suggestEncoding(const QByteArray &sample)
{
    const std::unique_ptr<uchardet, decltype(&uchardet_delete)> detector(uchardet_new(), uchardet_delete);
    uchardet_handle_data(detector.get(), sample.constData(), static_cast<size_t>(sample.size()));
    uchardet_data_end(detector.get());
    const QByteArray name = QByteArray(uchardet_get_charset(detector.get())).toLower();
    if (name == "uhc" || name == "euc-kr")
        return "windows-949";
    if (name == "iso-8859-1" || name == "iso-8859-15")
        return westernEncoding;
    return name;
}

QStringList nonAsciiWords(const QString &text, qsizetype limit)
{
    static const QRegularExpression separators(uR"([\x00-\x40\x5B-\x60\x7B-\x7F]+)"_s);
    QStringList words = text.left(2 * encodingSampleSize).split(separators, Qt::SkipEmptyParts);
    words.removeIf([](const QString &word) { return std::ranges::none_of(word, isNonAscii); });
    words.removeDuplicates();
    return words.mid(0, limit);
}

bool hasDecodingErrors(const QString &text)
{
    return text.isNull() || std::ranges::any_of(text, [](QChar c) {
               return c == QChar::ReplacementCharacter ||
                      (isNonAscii(c) && c.category() == QChar::Other_Control);
           });
}

/// Returns true if \p text was decoded without errors and has a known word that is not ASCII.
bool hasKnownWord(const QString &text)
{
    return !hasDecodingErrors(text) && std::ranges::any_of(nonAsciiWords(text, 40), [](const QString &word) {
        // A known prefix or suffix in ASCII is the same in all encodings.
        QString masked = word;
        std::ranges::replace_if(masked, isNonAscii, u'q');
        return Phrase(word).isKnown() && !Phrase(masked).isKnown();
    });
}

/// Returns true if \p text, which was decoded as Windows-1252, has no symbols within words and no long runs
/// of accented letters. Unless \p mayMixLanguages is true, all letters must also belong to one language.
bool isPlausibleWesternText(const QString &text, bool mayMixLanguages)
{
    static const QRegularExpression implausible(
        uR"([\x80-\x9F¤¦¨¬¯¶¸¹¼¾Þþ÷ƒˆ˜‡‰]|[À-ÿ]{3}|(?<!\b[mM]|\b[ck]m|CO|ft)[²³]|[\p{L}][£¥±¿¡©«](?=\p{L}))"
        uR"(|[^\x00-\x7F\xA0]{4}|\p{Ll}[À-Ý])"_s);
    static constexpr QStringView alphabets[] = {u"äöüßé",        u"àâçèéêëîïôùûüœ", u"áéíñóúü", u"àèéìòù",
                                                u"àáâãçéêíóôõú", u"åäöæøé",         u"éèëïöüó"};
    if (text.contains(implausible))
        return false;
    const QString lower = text.toLower();
    return mayMixLanguages || std::ranges::any_of(alphabets, [&lower](QStringView alphabet) {
               return std::ranges::all_of(
                   lower, [alphabet](QChar c) { return c < u'ß' || !c.isLetter() || alphabet.contains(c); });
           });
}

} // namespace

DetectedEncoding detectEncoding(const QByteArray &bytes)
{
    if (const QByteArray unicode = detectUnicode(bytes); !unicode.isEmpty())
        return {unicode};
    const QByteArray sample = nonAsciiLines(bytes);
    const QByteArray suggested = suggestEncoding(sample);
    const QString western = decodeText(sample, westernEncoding);
    const bool isWestern = isPlausibleWesternText(western, suggested == westernEncoding);
    if (isWestern && hasKnownWord(western))
        return {westernEncoding};
    for (const QByteArray &name : QByteArrayList{suggested, "windows-949", "windows-1250", "windows-1251",
                                                 "shift_jis", "gb18030", "big5"}) {
        if (const QString text = decodeText(sample, name); hasKnownWord(text))
            return {name, name != westernEncoding || isWestern};
    }
    if (isWestern || hasDecodingErrors(decodeText(sample, suggested)))
        return {westernEncoding, isWestern};
    const qsizetype requiredBytes =
        suggested == "windows-949" ? minReliableKoreanByteCount : minReliableByteCount;
    return {suggested,
            suggested != westernEncoding && std::ranges::count_if(sample, isNonAsciiByte) >= requiredBytes};
}

bool isSupportedEncoding(const QByteArray &name) { return !decodeText("text", name).isNull(); }

const QByteArrayList &commonEncodings()
{
    static const QByteArrayList names = [] {
        QByteArrayList all =
            QByteArray("utf-8 utf-16le utf-16be windows-1250 windows-1251 windows-1252 windows-1253 "
                       "windows-1254 windows-1255 windows-1256 windows-1257 windows-1258 windows-874 "
                       "windows-949 iso-8859-2 iso-8859-15 koi8-r ibm850 macintosh shift_jis euc-jp "
                       "gb18030 big5")
                .split(' ');
        all.removeIf([](const QByteArray &name) { return !isSupportedEncoding(name); });
        return all;
    }();
    return names;
}

QString decodeText(QByteArrayView bytes, const QByteArray &encoding)
{
    if (encoding.isEmpty())
        return {};
    QStringDecoder decoder(encoding.constData());
    return decoder.isValid() ? QString(decoder.decode(bytes)) : decodeWithCodePage(bytes, encoding);
}

QString nonAsciiSample(const QString &text)
{
    constexpr qsizetype maxWordPrefix = 40; // The first word can start with ASCII letters.
    constexpr qsizetype searchedLength = 2000;
    constexpr qsizetype maxWords = 4;
    constexpr qsizetype maxLength = 80;
    const auto first = std::ranges::find_if(text, isNonAscii) - text.begin();
    const QString searched = text.mid(std::max<qsizetype>(0, first - maxWordPrefix), searchedLength);
    return nonAsciiWords(searched, maxWords).join(u", "_s).left(maxLength);
}

} // namespace daybook
