#pragma once

#include "sync/core/result.h"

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

/// Describes the failure of a user action and the next step.
QString errorText(const Error &error);
/// Describes a failure to load entries.
QString readErrorText(const Error &error);
/// Describes a failure to load metrics, verify the database or save the support report.
QString diagnosticsErrorText(const Error &error);
/// Describes a failure that stops background syncing.
QString syncErrorText(const Error &error);

} // namespace daybook
