#pragma once

namespace daybook {

/// Makes the process print an error and exit with status 1 if any write to standard output has failed.
///
/// Call this once, at the start of main(). The check runs at exit, so it also covers functions that call
/// exit(), such as QCommandLineParser::showHelp(). \p programName must be a string literal.
void checkStandardOutputAtExit(const char *programName);

} // namespace daybook
