#pragma once

#include <QString>

/// The values of Error::code for failures of the storage.
namespace daybook::storecode {

/// The system could not read or write a file. The content may be intact. The kind is StoreUnavailable.
constexpr QLatin1StringView ioError("IO_ERROR");
/// The database was opened only for reading. See Connection::checkWritable(). The kind is DiskFull.
constexpr QLatin1StringView openedOnFullDisk("OPENED_ON_FULL_DISK");
/// The file has a schema from before version 1.0, and was not modified.
constexpr QLatin1StringView tooOld("DATABASE_TOO_OLD");

} // namespace daybook::storecode
