#pragma once

#include <DaybookSync/Ids>
#include <DaybookSync/Result>

#include <QStringList>

namespace daybook {

class ProfilePaths;

/// Stores the unfinished journal entries of one account on this device, in one text file for each tracker.
///
/// The drafts are neither synced nor backed up. Usable in any thread. Functions that write fail with
/// StoreReadOnly.
class JournalDrafts
{
public:
    JournalDrafts(const ProfilePaths &paths, AccountId account);

    /// Returns true if no tracker has a draft.
    bool isEmpty() const;
    /// Returns the draft for the tracker \p trackerId, or an empty string if none can be read.
    QString text(const RecordId &trackerId) const;
    /// Replaces the draft for the tracker \p trackerId atomically. An empty \p text removes it.
    Result<void> setText(const RecordId &trackerId, const QString &text) const;

    /// Moves all drafts to \p target. A draft that \p target already has for the same tracker is kept
    /// instead.
    Result<void> moveTo(const JournalDrafts &target) const;
    Result<void> removeAll() const;

private:
    QString filePath(const RecordId &trackerId) const;
    QStringList fileNames() const;

    QString m_folder;
};

} // namespace daybook
