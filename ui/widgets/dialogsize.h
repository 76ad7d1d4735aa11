#pragma once

class QDialog;

namespace daybook {

/// Increases the height of a visible \p dialog until its contents fit. Qt does not do so for word-wrapped
/// labels.
void growToFit(QDialog &dialog);

/// Resizes \p dialog to \p columns average characters by \p lines of text, or to 90% of a smaller screen.
void resizeInCharacters(QDialog &dialog, int columns, int lines);

} // namespace daybook
