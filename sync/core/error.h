#pragma once

#include <DaybookSync/Global>

#include <QDebug>
#include <QMetaType>
#include <QString>

namespace daybook {

/// The error categories that callers can distinguish. The UI and the CLI map them to user-facing messages.
enum class ErrorKind {
    InvalidValue,     ///< not a number, more than three fraction digits, or out of range
    InvalidTime,      ///< a nonexistent time or a missing UTC offset
    InvalidText,      ///< too long, invalid Unicode, or contains a character that cannot be stored
    InvalidArgument,  ///< any other invalid input
    NotFound,         ///< the record, operation or account does not exist locally
    Stale,            ///< the row was changed concurrently
    Canceled,         ///< the caller canceled the task
    StoreUnavailable, ///< the database file or its folder cannot be opened or created
    StoreReadOnly,    ///< the database file, its folder or the file system is read-only
    StoreBusy,        ///< another connection held the write lock beyond the busy timeout
    DiskFull,         ///< no space left; nothing was written
    StoreCorrupt,     ///< the file is damaged or is not a database
    StoreTooNew,      ///< a newer version of Daybook wrote the database
    Network,          ///< no valid response from the server
    Rejected,         ///< the server rejected the request; see the detail
    Credentials,      ///< the credentials were rejected, or the tokens cannot be stored
    Internal,         ///< a bug in Daybook
};

/// An error category with a description, which must not contain secrets. The description is translated in the
/// context `Error` if a user can cause the error, except for the parts that come from the server or SQLite.
struct DAYBOOKSYNC_EXPORT Error
{
    Q_GADGET
    Q_PROPERTY(QString detail MEMBER detail)
    Q_PROPERTY(QString code MEMBER code)

public:
    ErrorKind kind = ErrorKind::Internal;
    QString detail;
    QString code = {}; ///< the protocol or client error code, if any

    bool operator==(const Error &) const = default;
};

inline QDebug operator<<(QDebug debug, const Error &error)
{
    const QDebugStateSaver saver(debug);
    return debug.nospace() << "Error(kind " << int(error.kind) << ", " << error.detail << ", " << error.code
                           << ')';
}

/// The values of Error::code for failures of the storage.
namespace storecode {

/// The system could not read or write a file. The content may be intact. The kind is StoreUnavailable.
constexpr QLatin1StringView ioError("IO_ERROR");
/// The database was opened only for reading, because the disk was full. The kind is DiskFull.
constexpr QLatin1StringView openedOnFullDisk("OPENED_ON_FULL_DISK");
/// The file has the schema of an earlier major version, and was not modified.
constexpr QLatin1StringView tooOld("DATABASE_TOO_OLD");

} // namespace storecode

} // namespace daybook
