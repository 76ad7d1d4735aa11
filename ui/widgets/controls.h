#pragma once

#include "sync/internal/widgets/widgetutils.h"

namespace daybook {

/// Creates a word-wrapped plain-text label that shows \p text.
QLabel *createWrappingLabel(const QString &text);
/// Creates a word-wrapped plain-text label in the color of secondary text.
QLabel *createHintLabel(const QString &text = {});
/// Creates a label whose mnemonic focuses \p buddy.
QLabel *createBuddyLabel(const QString &text, QWidget *buddy);

} // namespace daybook
