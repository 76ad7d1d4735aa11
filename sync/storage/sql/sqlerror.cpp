#include "sync/storage/sql/sqlerror.h"

#include "sync/core/result.h"
#include "sync/internal/errordetail.h"

#include <QFileInfo>

#include <cerrno>
#include <filesystem>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Primary result codes from https://www.sqlite.org/rescode.html. An extended code has its primary code in
/// the low byte.
enum SqliteCode {
    Permission = 3,
    Busy = 5,
    Locked = 6,
    ReadOnly = 8,
    InputOutput = 10,
    Corrupt = 11,
    Full = 13,
    CannotOpen = 14,
    NotADatabase = 26,
    ShortRead = InputOutput | (2 << 8), // The file is truncated.
    SharedMemorySizeFailed = InputOutput | (19 << 8),
};

ErrorKind errorKindOf(int nativeCode)
{
    if (nativeCode == SharedMemorySizeFailed) // Windows provides no errno for a full disk.
        return ErrorKind::DiskFull;
    switch (nativeCode & 0xFF) {
    case Busy:
    case Locked: return ErrorKind::StoreBusy;
    case Permission:
    case ReadOnly: return ErrorKind::StoreReadOnly;
    case Full: return ErrorKind::DiskFull;
    case Corrupt:
    case NotADatabase: return ErrorKind::StoreCorrupt;
    case InputOutput:
    case CannotOpen: return ErrorKind::StoreUnavailable;
    default: return ErrorKind::Internal;
    }
}

QString sqlErrorMessage(ErrorKind kind)
{
    switch (kind) {
    case ErrorKind::DiskFull:
        return errorDetail(QT_TRANSLATE_NOOP("Error", "the disk is full; free some space and try again"));
    case ErrorKind::StoreBusy:
        return errorDetail(
            QT_TRANSLATE_NOOP("Error", "another process is writing to the database; try again in a moment"));
    case ErrorKind::StoreReadOnly:
        return errorDetail(QT_TRANSLATE_NOOP("Error", "the data folder is not writable"));
    case ErrorKind::StoreCorrupt: return errorDetail(QT_TRANSLATE_NOOP("Error", "the database is damaged"));
    default: return errorDetail(QT_TRANSLATE_NOOP("Error", "the database cannot be used"));
    }
}

} // namespace

bool isDeviceError(int systemError) { return systemError == EIO || systemError == ENXIO; }

bool isOutOfSpace(int systemError)
{
#ifdef EDQUOT
    if (systemError == EDQUOT)
        return true;
#endif
    return systemError == ENOSPC || systemError == EFBIG;
}

Error fileAccessError(const QString &detail, int systemError)
{
    if (isOutOfSpace(systemError))
        return {ErrorKind::DiskFull, u"%1 (%2)"_s.arg(sqlErrorMessage(ErrorKind::DiskFull), detail)};
    return {
        ErrorKind::StoreUnavailable,
        errorDetail(
            QT_TRANSLATE_NOOP(
                "Error",
                "a file cannot be read or written (%1); check the disk and its connection, then try again"))
            .arg(detail),
        storecode::ioError};
}

Result<bool> fileExists(const QString &path)
{
    std::error_code error;
    const bool exists = std::filesystem::exists(QFileInfo(path).filesystemFilePath(), error);
    if (const int systemError = error.default_error_condition().value(); isDeviceError(systemError))
        return fileAccessError(qt_error_string(systemError), systemError);
    return exists;
}

Error fromSqlError(const QSqlError &error, int systemError)
{
    const int code = error.nativeErrorCode().toInt();
    const ErrorKind kind = errorKindOf(code);
    if (isDeviceError(systemError) ||
        (kind == ErrorKind::StoreUnavailable && (code & 0xFF) == InputOutput && code != ShortRead))
        return fileAccessError(systemError == 0 ? error.databaseText() : qt_error_string(systemError),
                               systemError);
    return {kind, u"%1 (%2)"_s.arg(sqlErrorMessage(kind), error.text().trimmed())};
}

Error busyError() { return {ErrorKind::StoreBusy, sqlErrorMessage(ErrorKind::StoreBusy)}; }

Error staleError(const QString &detail) { return {ErrorKind::Stale, detail}; }

Error corruptRowError(const QString &detail)
{
    return {ErrorKind::StoreCorrupt, u"the database contains invalid data: %1"_s.arg(detail)};
}

} // namespace daybook
