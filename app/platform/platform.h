#pragma once

#include <QString>

class QProcess;

// System-specific functions for which Qt has no equivalent.

namespace daybook {

/// Adjusts the defaults of the system for the app and the CLI. Call this at the start of main().
void initializeProcess();

/// Returns false if standard error leads nowhere, as in a Windows program without a console.
bool hasStandardError();

/// Returns false if this system uses X11 or Wayland and the environment names no display or platform plugin.
bool hasDisplay();

/// Returns false if Qt would alter the command-line \p argument while decoding it. Unix requires UTF-8.
bool isDecodableArgument(const char *argument);

/// Returns the path of the Daybook program \p name, next to this program or in the search path. Returns an
/// empty string if it is not installed.
QString findProgram(const QString &name);

/// Makes \p process receive SIGTERM when the calling thread ends, even after a crash. Call this before
/// starting the process. Requires Linux, like the scenarios that use it.
void terminateWithParent(QProcess &process);

} // namespace daybook
