#pragma once

#include <QString>

#include <optional>

namespace daybook {

/// What came out of a damaged store.
struct RecoveryReport
{
    QString damagedFilePath;  ///< the damaged file
    qint64 entryCount = 0;    ///< that are there now
    qint64 unsyncedCount = 0; ///< entries of which the server does not have everything
    std::optional<qint64>
        lostCount; ///< entries that were in the file and cannot be read; empty: nobody can tell
};

} // namespace daybook
