#pragma once

class QDialog;

namespace daybook {

/// Increases the height of a visible \p dialog until its contents fit. Qt does not do so for word-wrapped
/// labels.
void growToFit(QDialog &dialog);

} // namespace daybook
