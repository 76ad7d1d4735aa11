#include "sync/internal/text.h"

#include "sync/internal/errordetail.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

enum class CodeUnitKind { Single, SurrogatePair, Unstorable };

CodeUnitKind codeUnitKindAt(const QString &text, qsizetype index)
{
    const QChar unit = text[index];
    // SQLite replaces U+FFFE and U+FFFF with U+FFFD.
    const bool isNoncharacter = unit == QChar(0xFFFE) || unit == QChar(0xFFFF);
    if (unit.isNull() || isNoncharacter || unit.isLowSurrogate())
        return CodeUnitKind::Unstorable;
    if (!unit.isHighSurrogate())
        return CodeUnitKind::Single;
    const bool paired = index + 1 < text.size() && text[index + 1].isLowSurrogate();
    return paired ? CodeUnitKind::SurrogatePair : CodeUnitKind::Unstorable;
}

} // namespace

Result<void> checkText(const QString &text, int maximumCodePoints, QAnyStringView name)
{
    qsizetype codePoints = 0;
    for (qsizetype i = 0; i < text.size(); ++i, ++codePoints) {
        const CodeUnitKind kind = codeUnitKindAt(text, i);
        if (kind == CodeUnitKind::Unstorable)
            return Error{ErrorKind::InvalidText,
                         errorDetail(QT_TRANSLATE_NOOP(
                                         "Error", "the %1 contains a character that cannot be stored (U+%2)"))
                             .arg(name.toString())
                             .arg(uint{text[i].unicode()}, 4, 16, QLatin1Char('0'))};
        if (kind == CodeUnitKind::SurrogatePair)
            ++i;
    }
    if (codePoints > maximumCodePoints)
        return Error{
            ErrorKind::InvalidText,
            errorDetail(QT_TRANSLATE_NOOP("Error", "the %1 has %2 characters; at most %3 are allowed"))
                .arg(name.toString())
                .arg(codePoints)
                .arg(maximumCodePoints)};
    return {};
}

QString removeUnstorableCharacters(const QString &text)
{
    const auto isPlain = [](QChar unit) { return !unit.isNull() && unit.unicode() < 0xD800; };
    if (std::ranges::all_of(text, isPlain))
        return text;
    QString result;
    result.reserve(text.size());
    for (qsizetype i = 0; i < text.size(); ++i) {
        const CodeUnitKind kind = codeUnitKindAt(text, i);
        if (kind == CodeUnitKind::Unstorable)
            continue;
        result += text[i];
        if (kind == CodeUnitKind::SurrogatePair)
            result += text[++i];
    }
    return result;
}

QString escapeControlCharacters(const QString &text, EscapeStyle style)
{
    QString escaped;
    escaped.reserve(text.size());
    for (const QChar character : text) {
        const uint code = character.unicode();
        // The characters with the Unicode property Bidi_Control (UAX #9, section 2).
        const bool isBidiControl = code == 0x061C || code == 0x200E || code == 0x200F ||
                                   (code >= 0x202A && code <= 0x202E) || (code >= 0x2066 && code <= 0x2069);
        if (isBidiControl || (character.category() == QChar::Other_Control && character != u'\n'))
            escaped += QString::asprintf(style == EscapeStyle::Json ? "\\u%04x" : "<U+%04X>", code);
        else
            escaped += character;
    }
    return escaped;
}

QString toSingleLine(QString text)
{
    text.replace("\r\n"_L1, " "_L1);
    for (const QChar separator : QStringView(u"\t\n\r\u2028\u2029"))
        text.replace(separator, u' ');
    return text;
}

} // namespace daybook
