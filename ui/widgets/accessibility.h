#pragma once

#include <QString>

class QWidget;

namespace daybook {

/// Has screen readers say \p text at once, wherever the focus is. \p from: a widget of the window it is
/// about.
void announce(const QWidget *widget, const QString &text);

} // namespace daybook
