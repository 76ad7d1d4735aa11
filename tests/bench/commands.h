#pragma once

#include "sync/core/result.h"

#include <QByteArray>
#include <QString>

namespace daybook {

class ProfilePaths;

// The single-measurement commands. Each creates the data folder if necessary and returns one line of JSON.
Result<QByteArray> runFill(const ProfilePaths &folder, qint64 count);
Result<QByteArray> runSave(const ProfilePaths &folder, qint64 count);
Result<QByteArray> runFirstRows(const ProfilePaths &folder);

} // namespace daybook
