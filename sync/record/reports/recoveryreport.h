#pragma once

#include <QString>

#include <optional>

namespace daybook {

/// The Error::code of a StoreCorrupt error if the database has snapshots, but the file itself is missing.
constexpr QLatin1StringView databaseMissingCode("DATABASE_MISSING");

/// The result of recovering a damaged database.
struct RecoveryReport
{
    QString damagedFilePath;         ///< the preserved damaged file; empty if the file was missing
    qint64 recordCount = 0;          ///< records in the recovered database
    qint64 unsyncedCount = 0;        ///< recovered records with unsynced changes
    std::optional<qint64> lostCount; ///< records that could not be read; empty if unknown
};

} // namespace daybook
