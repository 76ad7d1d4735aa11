#pragma once

#include "tests/support/files.h"

#include <QDirIterator>

namespace daybook {

/// Returns the paths of the files in and below \p folder that contain \p bytes.
///
/// Closing a file releases the POSIX locks that this process holds on it, including SQLite's locks. Do not
/// start another process on a database that is still open afterwards.
inline QStringList filesContaining(const QString &folder, const QByteArray &bytes)
{
    QStringList paths;
    for (QDirIterator files(folder, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
         files.hasNext();) {
        if (const QString path = files.next(); fileContents(path).contains(bytes))
            paths += path;
    }
    return paths;
}

} // namespace daybook
