#include "sync/internal/textsearch.h"

#include <algorithm>
#include <array>
#include <span>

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
        for (const QString parts = QChar::decomposition(original); const QChar part : parts)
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

QString normalizeAndFold(const QString &text)
{
    QString folded;
    folded.reserve(text.size());
    for (const QString lowercase = text.normalized(QString::NormalizationForm_KC).toLower();
         const QChar character : lowercase) {
        if (character.unicode() < 0x80)
            folded += character;
        else
            appendFolded(folded, character.unicode());
    }
    return folded;
}

/// Maps each Latin, Greek and Cyrillic character to its folded form. The entry is 0 if that form is not a
/// single character, or if the character combines with its neighbors.
using FoldTable = std::array<char16_t, 0x530>;

FoldTable createFoldTable()
{
    FoldTable table{};
    for (size_t code = 0; code < table.size(); ++code) {
        const QChar character(static_cast<char16_t>(code));
        const QString folded = normalizeAndFold(character);
        if (folded.size() == 1 && !character.isMark())
            table[code] = folded.front().unicode();
    }
    return table;
}

bool isHangulSyllableOrIdeograph(char16_t c)
{
    return (c >= 0xac00 && c <= 0xd7a3) || (c >= 0x4e00 && c <= 0x9fff);
}

} // namespace

QString foldCase(const QString &text)
{
    return text.normalized(QString::NormalizationForm_C)
        .toCaseFolded()
        .normalized(QString::NormalizationForm_C);
}

/// A search calls this function for every entry, so the most common characters bypass the normalization.
QString foldText(QString text)
{
    static const FoldTable table = createFoldTable();
    const auto foldedAlone = [](QChar character) -> char16_t {
        const char16_t c = character.unicode();
        if (c < table.size())
            return table[c];
        return isHangulSyllableOrIdeograph(c) ? c : u'\0';
    };
    QString folded;
    qsizetype copied = 0;
    const std::span characters(text.data(), size_t(text.size()));
    for (qsizetype i = 0; i < std::ssize(characters); ++i) {
        if (const char16_t c = foldedAlone(characters[size_t(i)])) {
            characters[size_t(i)] = c;
            continue;
        }
        // One emoji must not make a long text slow, so only the passage around it is normalized. It includes
        // the previous character, with which a mark combines.
        constexpr qsizetype maxGap = 8;
        const qsizetype start = std::max<qsizetype>(i - 1, 0);
        for (qsizetype next = i + 1; next < std::min(i + maxGap, text.size()); ++next) {
            if (!foldedAlone(characters[size_t(next)]))
                i = next;
        }
        folded += QStringView(text).sliced(copied, start - copied);
        folded += normalizeAndFold(text.sliced(start, i + 1 - start));
        copied = i + 1;
    }
    if (copied == 0)
        return text;
    return folded.append(QStringView(text).sliced(copied));
}

TextSearch::TextSearch(const QString &search)
{
    for (const QString &word : foldText(search).simplified().split(u' ', Qt::SkipEmptyParts))
        m_words.emplaceBack(word);
}

bool TextSearch::matches(QString text) const
{
    const QString folded = foldText(std::move(text));
    return std::all_of(m_words.begin(), m_words.end(),
                       [&folded](const QStringMatcher &word) { return word.indexIn(folded) >= 0; });
}

} // namespace daybook
