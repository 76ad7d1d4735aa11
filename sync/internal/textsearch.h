#pragma once

#include <QList>
#include <QStringMatcher>

namespace daybook {

/// Returns \p text in NFC and case-folded, for comparing texts that may differ only in case.
QString foldCase(const QString &text);

/// Returns \p text without differences of case, accents and character width, for searching and sorting.
///
/// Hangul syllables stay whole. Marks that form a different letter, such as kana voicing marks and Indic
/// vowel signs, are kept.
QString foldText(QString text);

/// Finds the words of a search anywhere in a text, ignoring case and accents.
class TextSearch
{
public:
    /// Splits \p search into words at white space. All other characters are literal.
    explicit TextSearch(const QString &search);

    bool isEmpty() const { return m_words.isEmpty(); }
    /// Returns true if every word is a substring of \p text.
    bool matches(QString text) const;

private:
    QList<QStringMatcher> m_words;
};

} // namespace daybook
