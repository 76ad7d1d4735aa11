#pragma once

#include "sync/core/result.h"

#include <QString>

namespace daybook {

/// Fails with InvalidText if \p text exceeds \p maximumCodePoints or contains U+0000, U+FFFE, U+FFFF or an
/// unpaired surrogate.
///
/// \p name, such as "note", identifies the field in the error message.
Result<void> checkText(const QString &text, int maximumCodePoints, QAnyStringView name);

/// Returns \p text without the characters that checkText() rejects. Use it for pasted and imported text.
QString removeUnstorableCharacters(const QString &text);

/// The notation that escapeControlCharacters() uses.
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
