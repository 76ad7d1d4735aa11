#pragma once

#include <QString>

class QLineEdit;

namespace daybook {

class InlineMessage;

/// Returns the id of the unit in \p edit, or \p stored if the text is a spelling of that unit.
QString typedUnit(const QLineEdit &edit, const QString &stored);

/// Returns true if the typedUnit() can be saved. Otherwise focuses \p edit and shows the reason in \p
/// message. For a symbol that several currencies share, the message has buttons that replace it with a code.
bool checkTypedUnit(QLineEdit &edit, const QString &stored, InlineMessage &message);

} // namespace daybook
