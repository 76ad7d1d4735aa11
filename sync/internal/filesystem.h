#pragma once

#include "sync/core/global.h"

#include <QOperatingSystemVersion>
#include <QString>

class QFileDevice;

// File operations that differ between Unix and Windows. All functions are thread-safe.

namespace daybook {

/// Unlike `#ifdef`, lets the compiler check both branches on every system.
constexpr bool isWindows = QOperatingSystemVersion::currentType() == QOperatingSystemVersion::Windows;

/// Flushes the open file \p descriptor to disk. Returns false on an I/O error; see qt_error_string().
/// Returns true without flushing if the file system cannot flush.
bool syncFile(int descriptor);

/// Flushes the directory entries of the folder at \p path to disk. Reports errors like syncFile().
bool syncFolder(const QString &path);

/// Denies other users access to \p file, except administrators. The file may be open. Returns false on
/// failure.
///
/// On Windows, replaces the access control list. Has no effect there in a network folder, whose server may
/// know the user by another name, or on a file system without such lists.
DAYBOOKSYNC_EXPORT bool restrictToOwner(QFileDevice &file);

/// Returns true if \p path is on a Windows network share, including a mapped drive. Always false on Unix,
/// where DatabaseLock refuses a second computer instead.
bool isNetworkPath(const QString &path);

namespace storecode {
/// Another computer uses the database, or could use it unnoticed. The kind is StoreUnavailable.
constexpr QLatin1StringView otherComputer("DATABASE_ON_OTHER_COMPUTER");
} // namespace storecode

/// Returns \p path in a form that is suitable for hashing: in lowercase on Windows, and otherwise unchanged.
inline QString foldPathCase(const QString &path) { return isWindows ? path.toLower() : path; }

} // namespace daybook
