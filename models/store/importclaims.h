#pragma once

#include "models/entry/entry.h"

#include <DaybookSync/Query>
#include <DaybookSync/RecordChange>

#include <QSet>

// A claim is a synced list of the entries that an imported file contains. See "Undo" in import.md.

namespace daybook {

class RecordReader;
class RecordStore;

/// Collects the entries of one file, and stores its claim.
class ImportClaim
{
public:
    explicit ImportClaim(const QByteArray &fingerprint) : m_fingerprint(fingerprint) {}

    /// Adds the entries that the import has added or updated in \p changes.
    void addWritten(const QList<RecordChange> &changes);
    /// Adds the stored entries \p ids. Call it after addWritten().
    Result<void> addStored(const RecordReader &reader, QSet<RecordId> ids);
    /// Stores the claim. Undoing the returned changes withdraws it.
    Result<QList<RecordChange>> save(RecordStore &store) const;

private:
    struct Contents
    {
        QList<RecordId> lists;   ///< stored lists, all of whose entries the file contains
        QList<RecordId> entries; ///< those that need a new list
        QList<RecordId> pairs;   ///< each paired entry, followed by its row
    };

    void add(const RecordId &id, const Fields &entry);

    QByteArray m_fingerprint;
    QMap<QString, Contents> m_contentsByTracker;
};

/// Returns true if this device has a claim for the file with \p fingerprint.
Result<bool> isFileClaimedHere(const RecordStore &store, const QByteArray &fingerprint);
Result<bool> isFileClaimed(const RecordReader &reader, const QByteArray &fingerprint); ///< by any device
/// Withdraws the claim of this device for the file with \p fingerprint. Unless \p trackerIds is empty, the
/// entries of other trackers stay claimed.
Result<void> withdrawClaim(RecordStore &store, const QByteArray &fingerprint,
                           const QList<RecordId> &trackerIds = {});

Result<QList<RecordId>> entriesClaimedElsewhere(const RecordStore &store); ///< by other devices
/// Returns a key for each file whose claim lists an entry of \p ids, by the id of the entry.
Result<QHash<RecordId, QSet<QString>>> claimingFiles(const RecordReader &reader, const QSet<RecordId> &ids);
/// Returns the rows that any device has paired with an entry that no longer exists.
Result<QSet<RecordId>> rowsOfDeletedPairs(const RecordReader &reader);

/// Returns \p query for profileCollection() without the records of claims.
Query withoutClaims(const Query &query);

} // namespace daybook
