#pragma once

#include <DaybookSync/Result>

namespace daybook {

class ProfilePaths;

/// Implements `daybook --report`, through which `daybook-cli` creates a PDF without linking to Qt GUI.
///
/// \p request is a JSON object; see resources/packaging/daybook.1. Writes the PDF to standard output.
Result<void> runReportCommand(const ProfilePaths &paths, const QString &request);

} // namespace daybook
