#pragma once

#include "models/entry/entry.h"

#include <DaybookSync/RecordChange>

#include <QSet>

// A claim is a synced list of the payments that an imported file contains. See "Undo" in import.md.

namespace daybook {

class RecordReader;
class RecordStore;

/// Returns the changes that claim \p entries for the file with \p fingerprint. Omits the entries that this
/// device has claimed already.
Result<QList<RecordChange>> claimChanges(const RecordStore &store, const QByteArray &fingerprint,
                                         const QList<Entry> &entries);
/// Returns the changes that withdraw the claims of this device for the file with \p fingerprint.
Result<QList<RecordChange>> withdrawalChanges(const RecordStore &store, const QByteArray &fingerprint);

Result<bool> isFileClaimed(const RecordReader &reader, const QByteArray &fingerprint); ///< by any device
Result<QSet<RecordId>> entriesClaimedElsewhere(const RecordStore &store);              ///< by other devices
/// Returns a key for each file whose claim lists an entry, by the id of the entry.
Result<QHash<RecordId, QSet<QString>>> claimingFiles(const RecordReader &reader);
/// Returns the rows that any device has paired with an entry that no longer exists.
Result<QSet<RecordId>> rowsOfDeletedPairs(const RecordReader &reader);

} // namespace daybook
