#pragma once

#include <QString>

#include <cstdio>

class QProcess;

// System-specific functions for which Qt has no equivalent. Only the Linux behavior is tested.

namespace daybook {

/// Makes a write beyond the file size limit fail with an error instead of raising SIGXFSZ.
void ignoreFileSizeSignal();

/// Keeps OpenSSL 3 from freeing its state at exit. Qt does not join its network threads, which may still be
/// releasing their part of that state. Call this before any use of the network.
void disableOpenSslCleanup();

/// Returns false if this system uses X11 or Wayland and the environment names no display or platform plugin.
bool hasDisplay();

/// Returns false if Qt would alter the command-line \p argument while decoding it. Unix requires UTF-8.
bool isDecodableArgument(const char *argument);

/// Returns the path of the Daybook program \p name, next to this program or in the search path. Returns an
/// empty string if it is not installed.
QString findProgram(const QString &name);

/// Makes \p process receive SIGTERM when the calling thread ends, even after a crash. Call this before
/// starting the process. Does nothing on systems other than Linux.
void terminateWithParent(QProcess &process);

/// Returns true if \p stream is a terminal. Always false on systems other than Unix.
bool isTerminal(std::FILE *stream);

} // namespace daybook
