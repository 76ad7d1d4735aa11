#pragma once

#include <QString>

class QWidget;

namespace daybook {

/// Makes screen readers speak \p text immediately, regardless of the keyboard focus.
///
/// \p widget can be any widget in the window that the announcement refers to.
void announce(const QWidget *widget, const QString &text);

} // namespace daybook
