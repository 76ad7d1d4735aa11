#include "models/import/read/codepage.h"

#ifdef Q_OS_WIN
#include <qt_windows.h>
#endif

namespace daybook {

#ifdef Q_OS_WIN

namespace {

/// Returns the identifier of an installed code page, or 0. See "Code Page Identifiers" in the Win32
/// reference.
UINT codePageFor(const QByteArray &encoding)
{
    // A number after the prefix is added to the identifier. GBK is the common subset of GB 18030.
    static constexpr std::pair<const char *, UINT> prefixes[] = {{"windows-", 0},
                                                                 {"cp", 0},
                                                                 {"ibm", 0},
                                                                 {"iso-8859-11", 874},
                                                                 {"iso-8859-", 28590},
                                                                 {"koi8-r", 20866},
                                                                 {"koi8-u", 21866},
                                                                 {"macintosh", 10000},
                                                                 {"mac-cyrillic", 10007},
                                                                 {"mac-centraleurope", 10029},
                                                                 {"tis-620", 874},
                                                                 {"shift_jis", 932},
                                                                 {"euc-jp", 20932},
                                                                 {"euc-kr", 949},
                                                                 {"gb18030", 54936},
                                                                 {"gb18030", 936},
                                                                 {"gb2312", 936},
                                                                 {"gbk", 936},
                                                                 {"big5", 950}};
    for (const auto &[prefix, base] : prefixes) {
        const QByteArray number = encoding.mid(QByteArrayView(prefix).size());
        if (encoding.startsWith(prefix) && (number.isEmpty() || number.toUInt() > 0) &&
            ::IsValidCodePage(base + number.toUInt()))
            return base + number.toUInt();
    }
    return 0;
}

/// Returns an empty string if \p bytes has an invalid or incomplete character.
QString decodeStrictly(QByteArrayView bytes, UINT codePage)
{
    const int size = static_cast<int>(bytes.size());
    QString text(size, Qt::Uninitialized);
    text.resize(::MultiByteToWideChar(codePage, MB_ERR_INVALID_CHARS, bytes.data(), size,
                                      reinterpret_cast<wchar_t *>(text.data()), size));
    return text;
}

} // namespace

QString decodeWithCodePage(QByteArrayView bytes, const QByteArray &encoding)
{
    const UINT codePage = codePageFor(encoding.toLower());
    if (codePage == 0)
        return {};
    QString text = decodeStrictly(bytes, codePage);
    if (!text.isEmpty())
        return text;
    // Windows would replace invalid bytes with an ordinary character, so decode one character at a time.
    constexpr qsizetype maxCharacterSize = 4;
    while (!bytes.isEmpty()) {
        QString character;
        qsizetype size = 0;
        while (character.isEmpty() && size < qMin(maxCharacterSize, bytes.size()))
            character = decodeStrictly(bytes.first(++size), codePage);
        text += character.isEmpty() ? QString(QChar::ReplacementCharacter) : character;
        bytes = bytes.sliced(character.isEmpty() ? 1 : size);
    }
    return text;
}

#else

QString decodeWithCodePage(QByteArrayView, const QByteArray &) { return {}; }

#endif

} // namespace daybook
