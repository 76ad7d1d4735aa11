#pragma once

#include <DaybookSync/Result>

#include <cstdio>

// Text on the standard streams is UTF-8, except that a Windows console uses UTF-16.

namespace daybook {

/// Returns true if \p stream is a terminal or a Windows console.
bool isTerminal(std::FILE *stream);

/// Returns the number of columns for standard output: `COLUMNS`, or else the width of its terminal, or
/// else 80.
int terminalWidth();

/// Writes \p text and flushes \p stream. A failed write to a file or pipe sets the error indicator of the
/// stream.
void writeText(std::FILE *stream, const QString &text);

/// Reads a line from standard input, and trims it. Returns an empty string on failure.
QString readAnswer();

/// Reads a password from the next line of standard input, which keeps it out of the process list.
///
/// On a terminal, writes \p prompt to standard error and disables echo. If a Unix signal such as SIGINT
/// terminates the process during the input, echo is restored first. Not reentrant.
/// \returns the line without its LF or CRLF terminator.
/// Fails with InvalidArgument if the line is empty or unreadable, and with InvalidText if it is not UTF-8.
Result<QString> readPassword(const QString &prompt);

} // namespace daybook
