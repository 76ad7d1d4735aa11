#pragma once

#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/RecordChange>

#include <QHash>

namespace daybook {

/// Stores the imports of one account on this device, in a file next to the database. Usable in any thread.
/// Functions that write fail with StoreReadOnly.
class ImportHistory
{
public:
    explicit ImportHistory(const DatabaseHandle &database);

    /// Records the entries that the file with \p fingerprint has added or paired with a row in \p changes.
    Result<void> record(const QByteArray &fingerprint, const QList<RecordChange> &changes) const;
    /// Returns the digest of each entry that was last added or paired by the file with \p fingerprint. A
    /// paired entry has the digest of its EntryFields::importedRow.
    Result<QHash<RecordId, QByteArray>> addedBy(const QByteArray &fingerprint) const;
    static QByteArray digestOf(const Fields &fields);
    static QByteArray digestOf(const RecordId &id);

    Result<void> moveTo(const ImportHistory &target) const;
    Result<void> removeAll() const;

private:
    QString m_journalPath;
};

} // namespace daybook
