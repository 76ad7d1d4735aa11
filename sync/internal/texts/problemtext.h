#pragma once

#include <QString>

namespace daybook {

/// The translated description of a protocol or client error code.
struct ProblemText
{
    QString reason; ///< A lowercase clause to follow a colon, such as "the entry is too large".
    QString advice; ///< A complete sentence; empty if the user does not need to act.
};

/// Describes \p code. For an unknown code, the reason is the code itself.
ProblemText problemText(const QString &code);

/// Replaces any `%1` in \p text with QGuiApplication::applicationDisplayName().
QString withApplicationName(QString text);

} // namespace daybook
