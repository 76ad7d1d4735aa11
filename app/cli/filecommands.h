#pragma once

#include "app/cli/arguments.h"

class QCommandLineParser;

namespace daybook {

class ProfilePaths;

// import and export: entries out of files and into them.

void describeImport(QCommandLineParser &parser);
/// Options that import takes beside those that every command takes.
QStringList importOptions();
Result<ImportRequest> readImport(const QCommandLineParser &parser);

bool isFileCommand(const QString &command);
ExitCode runFileCommand(const Arguments &arguments, const ProfilePaths &folder);

} // namespace daybook
