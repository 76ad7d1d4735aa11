#include "models/import/read/textencoding.h"

#include "models/import/read/codepage.h"

#include <QRegularExpression>
#include <QStringDecoder>

#include <uchardet.h>

#include <algorithm>
#include <memory>

using namespace Qt::StringLiterals;

namespace daybook {

QByteArray evidentEncoding(QByteArrayView bytes)
{
    if (const auto marked = QStringConverter::encodingForData(bytes))
        return QByteArray(QStringConverter::nameForEncoding(*marked)).toLower();
    return bytes.isValidUtf8() ? "utf-8" : "";
}

QByteArray suggestedEncoding(QByteArrayView bytes)
{
    const std::unique_ptr<uchardet, decltype(&uchardet_delete)> detector(uchardet_new(), uchardet_delete);
    uchardet_handle_data(detector.get(), bytes.data(), size_t(bytes.size()));
    uchardet_data_end(detector.get());
    const QByteArray name = QByteArray(uchardet_get_charset(detector.get())).toLower();
    // The WHATWG Encoding Standard reads these names as their supersets.
    if (name == "uhc" || name == "euc-kr")
        return "windows-949";
    return name == "iso-8859-1" || !isSupportedEncoding(name) ? "windows-1252" : name;
}

QByteArrayView encodingSample(QByteArrayView bytes)
{
    constexpr qsizetype maxPrefix = 40;
    constexpr qsizetype maxSize = 65'536;
    const qsizetype first =
        std::ranges::find_if(bytes, [](char byte) { return uchar(byte) >= 0x80; }) - bytes.begin();
    const qsizetype start = std::max<qsizetype>(first - maxPrefix, 0);
    return bytes.sliced(start, std::min(maxSize, bytes.size() - start));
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
    static const QRegularExpression separators(uR"([\x00-\x40\x5B-\x60\x7B-\x7F]+)"_s);
    constexpr qsizetype searchedLength = 2000;
    constexpr qsizetype maxWords = 3;
    constexpr qsizetype maxLength = 32;
    QStringList words = text.left(searchedLength).split(separators, Qt::SkipEmptyParts);
    words.removeIf([](const QString &word) { return word.toUtf8().size() == word.size(); });
    words.removeDuplicates();
    return words.mid(0, maxWords).join(u", "_s).left(maxLength);
}

} // namespace daybook
