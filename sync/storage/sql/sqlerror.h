#pragma once

#include "sync/core/result.h"

#include <QSqlError>

namespace daybook {

/// Maps an SQLite error to an ErrorKind and a message. No other code interprets SQLite result codes.
///
/// \p systemError is the `errno` of the failed call, or 0. The result code alone is ambiguous: SQLite reports
/// a failed read as corruption, and has one code for a failed write and an exceeded quota.
Error fromSqlError(const QSqlError &error, int systemError);

/// Returns true if the `errno` value \p systemError means that the storage device has failed.
bool isDeviceError(int systemError);
/// Returns true if the `errno` value \p systemError means that the disk is full or a limit is reached.
bool isOutOfSpace(int systemError);
/// Returns the error for a failed read or write: DiskFull if isOutOfSpace(), or else storecode::ioError.
Error fileAccessError(const QString &detail, int systemError);
/// Returns whether \p path exists. Unlike QFileInfo::exists(), fails with fileAccessError() if the storage
/// device has failed.
Result<bool> fileExists(const QString &path);

/// Returns the StoreBusy error for a lock that another connection holds.
Error busyError();

/// Returns a Stale error: the data has changed since the caller read it.
Error staleError(const QString &detail);

/// Returns a StoreCorrupt error for a row with invalid content.
Error corruptRowError(const QString &detail);

} // namespace daybook
