#pragma once

#include <DaybookSync/Result>

#include <QFile>

#include <list>

namespace daybook::server {

/// Returns the absolute form of \p path without symbolic links. The file does not have to exist.
QString resolvedPath(const QString &path);

/// Returns the paths of the SQLite database \p path and of its companion files, whether or not they exist.
QStringList databaseFiles(const QString &path);

/// Opens and locks the existing files of the database \p path. The locks last until the files are closed.
///
/// Each SQLite connection in WAL mode holds a shared lock on the database file and on the -shm file, so this
/// detects a running server even if the database is damaged or was deleted. The calling process must not have
/// the database open.
Result<std::list<QFile>> lockDatabaseFiles(const QString &path);

} // namespace daybook::server
