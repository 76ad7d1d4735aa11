#pragma once

#include "sync/core/result.h"

#include <QString>

namespace daybook {

constexpr int maximumCategoryCodePoints = 64;
constexpr int maximumNoteCodePoints = 2000;

/// Valid Unicode without U+0000, U+FFFE, U+FFFF and lone surrogates, of at most \p maximumCodePoints code
/// points; \p name (such as "note") stands in the error. Nothing is changed: text is kept as typed.
Result<void> checkText(const QString &text, int maximumCodePoints, QLatin1StringView name);

/// Without what can never be stored (U+0000, U+FFFE, U+FFFF, lone surrogates): for text that is pasted, where
/// nobody typed them.
QString removeUnstorableCharacters(const QString &text);

enum class EscapeStyle {
    Text, ///< `<U+001B>`
    Json, ///< `\u001b`, for serialized JSON
};

/// Replaces C0, C1 and bidirectional control characters in \p text with a visible form such as `<U+001B>`, so
/// that a terminal does not interpret them. Keeps line feeds; see toSingleLine().
QString escapeControlCharacters(const QString &text, EscapeStyle style = EscapeStyle::Text);

/// Replaces each line break and tab in \p text with a space, so that a field cannot forge a line of output.
QString toSingleLine(QString text);

} // namespace daybook
