#pragma once

#include "sync/core/result.h"

#include <QByteArray>
#include <QString>

namespace daybook {

class ProfilePaths;

// Single measures on a data folder, which is made where it is missing. Each gives the line to print.
Result<QByteArray> runFill(const ProfilePaths &folder, qint64 count);
Result<QByteArray> runSave(const ProfilePaths &folder, qint64 count);
Result<QByteArray> runFirstRows(const ProfilePaths &folder);

} // namespace daybook
