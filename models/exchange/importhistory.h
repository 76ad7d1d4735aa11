#pragma once

#include "models/io/importoptions.h"

#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/RecordDetails>

#include <QHash>

namespace daybook {

/// Records the imports of one account on this device, in files beside the database. Usable in any thread.
/// Functions that write fail with StoreReadOnly.
class ImportHistory
{
public:
    explicit ImportHistory(const DatabaseHandle &database);

    /// Records that the file with \p fingerprint has added or replaced the entries that \p changes create or
    /// delete. \p replacements has the id of the replacement for each deleted entry.
    Result<void> record(const QByteArray &fingerprint, const QList<RecordChange> &changes,
                        const QHash<RecordId, RecordId> &replacements = {}) const;
    /// Returns the digest of each entry that was last added by the file with \p fingerprint. A replaced entry
    /// has the digest of the id of its replacement.
    Result<QHash<RecordId, QByteArray>> addedBy(const QByteArray &fingerprint) const;
    static QByteArray digestOf(const Fields &fields);
    static QByteArray digestOf(const RecordId &id);

    /// Returns the options that version 1.0 has saved under ImportSource::version1Signature, except for the
    /// trackers.
    ImportOptions version1Options(const QByteArray &signature) const;

    Result<void> moveTo(const ImportHistory &target) const;
    Result<void> removeAll() const;

private:
    QString m_journalPath;
    QString m_optionsPath;
};

} // namespace daybook
