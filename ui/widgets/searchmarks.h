#pragma once

#include <QTextLayout>

namespace daybook {

using SearchMarks = QList<QTextLayout::FormatRange>;

/// Returns the marks for the words of \p search in \p text. Like TextSearch, it ignores case and accents.
SearchMarks searchMarks(const QString &text, const QString &search);
/// Returns the marks for the numbers in \p text that a word of \p search names; see TrackerDisplay::search().
SearchMarks numberMarks(const QString &text, const QString &search);

/// Returns the passages of \p text around the first hits of \p search, which include each of its words. A
/// passage has about \p before characters before its hit, and \p after characters after it. An ellipsis
/// replaces the other text. Returns \p text if it has no hit.
QString searchExcerpt(const QString &text, const QString &search, qsizetype before, qsizetype after);

} // namespace daybook
