#pragma once

#include <QString>

namespace daybook {

/// Flushes the open file \p descriptor to disk. Returns false and sets errno on an I/O error.
/// Returns true without flushing if the system or file system does not support fsync().
bool syncFile(int descriptor);

/// Flushes the directory entries of the folder at \p path to disk. Reports errors like syncFile().
bool syncFolder(const QString &path);

} // namespace daybook
