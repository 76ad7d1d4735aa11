#pragma once

#include <DaybookSync/Global>

#include <QString>

namespace daybook {

/// The translated description of a protocol or client error code.
struct ProblemText
{
    QString reason; ///< A lowercase clause to follow a colon, such as "the entry is too large".
    QString advice; ///< A complete sentence; empty if the user does not need to act.
};

/// Describes \p code. For an unknown code, the reason is the code itself.
DAYBOOKSYNC_EXPORT ProblemText problemText(const QString &code);

/// Describes a request that has failed with \p code, in translated sentences. The untranslated \p detail from
/// the server or the network follows in parentheses.
QString syncFailureText(const QString &code, const QString &detail);

/// Replaces any `%1` in \p text with the application's display name, or with its name if it has no GUI.
DAYBOOKSYNC_EXPORT QString withApplicationName(QString text);

} // namespace daybook
