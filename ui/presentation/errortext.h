#pragma once

#include <DaybookSync/Result>

#include <QString>

namespace daybook {

/// Describes the failure of a user action and the next step.
QString errorText(const Error &error);
/// Describes a failure to load entries.
QString readErrorText(const Error &error);
/// Describes a failure to load metrics, verify the database or save the support report.
QString diagnosticsErrorText(const Error &error);
/// Describes a failure that stops background syncing.
QString syncErrorText(const Error &error);

} // namespace daybook
