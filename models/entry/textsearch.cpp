#include "models/entry/textsearch.h"

#include <algorithm>
#include <utility>

namespace daybook {

namespace {

/// Returns true for combining diacritical marks, Hebrew and Arabic vowel points, and variation selectors.
bool isAccent(char32_t c)
{
    const bool isInAccentBlock =
        (c >= 0x0300 && c <= 0x036f) || (c >= 0x0590 && c <= 0x06ff) || (c >= 0xfe00 && c <= 0xfe0f);
    return isInAccentBlock && QChar::category(c) == QChar::Mark_NonSpacing;
}

void appendFolded(QString &folded, char16_t original)
{
    // Hangul syllables and kana, which must not be decomposed, lie above this limit.
    constexpr char16_t endOfAlphabets = 0x2000;
    if (original < endOfAlphabets && QChar::decompositionTag(original) == QChar::Canonical) {
        for (const QChar part : QChar::decomposition(original))
            appendFolded(folded, part.unicode());
        return;
    }
    const QChar character = QChar(original).toCaseFolded();
    const char16_t c = character.unicode();
    // Unicode defines no decomposition for these letters.
    switch (c) {
    case u'ß': folded += u"ss"; break;
    case u'æ': folded += u"ae"; break;
    case u'œ': folded += u"oe"; break;
    case u'ø': folded += u'o'; break;
    case u'ł': folded += u'l'; break;
    case u'đ': folded += u'd'; break;
    case u'ı': folded += u'i'; break;
    default:
        // Pasted text can contain invisible characters, such as a byte order mark or a soft hyphen.
        if (!isAccent(c) && character.category() != QChar::Other_Format)
            folded += character;
    }
}

} // namespace

QString foldText(const QString &text)
{
    // A search calls this function for every entry, so runs of ASCII characters are copied as a whole.
    const QString normalized = text.normalized(QString::NormalizationForm_KC).toLower();
    const char16_t *run = QStringView(normalized).utf16();
    const char16_t *const end = run + normalized.size();
    QString folded;
    for (const char16_t *position = run; position != end; ++position) {
        if (*position < 0x80)
            continue;
        folded.reserve(normalized.size());
        folded += QStringView(std::exchange(run, position + 1), position);
        appendFolded(folded, *position);
    }
    if (end - run == normalized.size())
        return normalized;
    folded += QStringView(run, end);
    return folded;
}

TextSearch::TextSearch(const QString &search)
    : m_words(foldText(search).simplified().split(u' ', Qt::SkipEmptyParts))
{
}

bool TextSearch::matches(const QString &text) const
{
    const QString folded = foldText(text);
    return std::all_of(m_words.begin(), m_words.end(),
                       [&folded](const QString &word) { return folded.contains(word); });
}

} // namespace daybook
