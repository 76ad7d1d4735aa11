#pragma once

#include <DaybookSync/Result>

namespace daybook {

/// Reads a password from the first line of standard input, which keeps it out of the process list.
///
/// On a Unix terminal, writes \p prompt to standard error and disables echo. If a signal such as SIGINT
/// terminates the process meanwhile, echo is restored first. Not reentrant.
/// \returns the line without its LF or CRLF terminator.
/// Fails with InvalidArgument if the line is empty or unreadable, and with InvalidText if it is not UTF-8.
Result<QString> readPassword(const QString &prompt);

} // namespace daybook
