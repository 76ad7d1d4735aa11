#pragma once

#include <QString>

#include <optional>

namespace daybook {

/// What came out of a damaged store.
struct Rescued
{
    QString keptPath;           ///< the damaged file
    qint64 entries = 0;         ///< that are there now
    qint64 unsynced = 0;        ///< entries of which the server does not have everything
    std::optional<qint64> lost; ///< entries that were in the file and cannot be read; empty: nobody can tell
};

} // namespace daybook
