#pragma once

#include "sync/internal/widgets/widgetutils.h"

class QIcon;
class QToolButton;

namespace daybook {

/// Creates a word-wrapped plain-text label that shows \p text.
QLabel *createWrappingLabel(const QString &text);
/// Creates a word-wrapped plain-text label in the color of secondary text.
QLabel *createHintLabel(const QString &text = {});
/// Creates a label whose mnemonic focuses \p buddy.
QLabel *createBuddyLabel(const QString &text, QWidget *buddy);

/// Creates a flat button that shows only \p icon. \p name is its tooltip and its accessible name.
QToolButton *createToolButton(const QIcon &icon, const QString &name);

/// Places \p widgets after \p previous in the tab order, and returns the last widget of that chain.
QWidget *chainTabOrder(QWidget *previous, const QWidgetList &widgets);

} // namespace daybook
