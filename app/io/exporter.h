#pragma once

#include "models/entry/entry.h"

#include <QJsonObject>
#include <QList>

#include <functional>

namespace daybook {

class AccountId;
class ProfilePaths;

QJsonObject toJson(const EntryFields &fields);

enum class ExistingFile {
    Fail,    ///< nobody was asked about it, and it may hold what is nowhere else
    Replace, ///< somebody has agreed to that
};

/// Writes unsynced entries with what became of them to a file that people and programs can read: JSON where
/// its name ends so, else CSV (RFC 4180, UTF-8). When it returns, the file is on the disk, complete, and only
/// its owner can read it; on an error what was there before still is.
Result<void> writeEntries(const QString &path, const QList<Entry> &entries, ExistingFile existing);

/// The same with all entries of an account as they are at this moment, in a form that importFile() reads back
/// exactly; gives how many. Takes its time where there are many: \p goesOn is told after each piece how many
/// are written, and says whether to go on. Where not, it is Stale and nothing is left.
Result<qint64> exportEntries(const ProfilePaths &folder, AccountId account, const QString &path,
                             ExistingFile existing, const std::function<bool(qint64)> &shouldContinue);

} // namespace daybook
