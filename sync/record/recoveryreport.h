#pragma once

#include <QString>

#include <optional>

namespace daybook {

/// The result of recovering a damaged database.
struct RecoveryReport
{
    QString damagedFilePath;         ///< the location of the preserved damaged file
    qint64 recordCount = 0;          ///< records in the recovered database
    qint64 unsyncedCount = 0;        ///< recovered records with unsynced changes
    std::optional<qint64> lostCount; ///< records that could not be read; empty if unknown
};

} // namespace daybook
