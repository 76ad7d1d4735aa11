#pragma once

#include "app/profile/profilepaths.h"

#include <DaybookSync/Account>
#include <DaybookSync/Result>

#include <QSet>

/// \file
/// Manages the files of Daybook 2.0 and earlier, which stay in the data folder as a copy. The functions
/// block, and may be called on any thread.

namespace daybook {

QString oldDatabasePath(const ProfilePaths &paths);
QString oldImportJournalPath(const ProfilePaths &paths, qint64 accountKey);
/// Returns the old files and folders that can contain entries.
QStringList oldFiles(const ProfilePaths &paths);

/// Returns the key \p name of the old account \p accountId for conversionState(). It does not reveal the id,
/// because the state outlasts the removal of the account.
QString conversionKey(const QString &accountId, const QString &name);
/// Returns a value from the file in which all versions since 3.0 record their conversions.
QString conversionState(const ProfilePaths &paths, const QString &key);
Result<void> setConversionState(const ProfilePaths &paths, const QString &key, const QString &value);

/// Returns the \p entryIds of an old account that \p account has or has deleted. Returns none unless they
/// prove a move, because two users can import equal rows.
Result<QSet<RecordId>> movedEntries(const QList<RecordId> &entryIds, const DatabaseHandle &account);

/// Erases \p account from the old database and its snapshots, together with the old accounts whose entries it
/// has received. Call this before its rows are deleted.
/// \returns the damaged files, which are unchanged.
Result<QStringList> eraseFromOldFiles(const ProfilePaths &paths, const Account &account);

/// Returns true if eraseOldFiles() may lose data that the current database lacks.
bool hasUnconvertedData(const ProfilePaths &paths);
Result<void> eraseOldFiles(const ProfilePaths &paths);

} // namespace daybook
