#pragma once

#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/RecordChange>

#include <QHash>
#include <QSet>

namespace daybook {

/// Stores the imports of one account on this device, in a file next to the database. Usable in any thread.
/// Functions that write fail with StoreReadOnly.
class ImportHistory
{
public:
    explicit ImportHistory(const DatabaseHandle &database);

    /// Records the entries that the file with \p fingerprint has added, updated or paired in \p changes.
    Result<void> record(const QByteArray &fingerprint, const QList<RecordChange> &changes) const;
    /// Records the fields that the file has added to existing trackers. \p ids come from idOfField().
    Result<void> recordFields(const QByteArray &fingerprint, const QList<RecordId> &ids) const;
    /// Records that the file with \p fingerprint contains the existing entries \p ids. Ignores the entries
    /// that no other file has written.
    Result<void> recordOverlap(const QByteArray &fingerprint, const QSet<RecordId> &ids) const;
    /// Returns the entries that recordOverlap() has recorded since they were last written.
    Result<QSet<RecordId>> overlappingIds() const;
    /// Returns a digest for each entry and field that the file with \p fingerprint has written. An added
    /// entry has the digestOf() its fields, an updated entry has their updateDigestOf(), and a paired entry
    /// has the digestOf() its EntryFields::importedRow. A deleted part of that entry has the partDigestOf()
    /// the same id.
    Result<QHash<RecordId, QByteArray>> addedBy(const QByteArray &fingerprint) const;
    static QByteArray digestOf(const Fields &fields);
    static QByteArray digestOf(const RecordId &id);
    static QByteArray updateDigestOf(const Fields &fields);
    static QByteArray partDigestOf(const RecordId &row);
    static RecordId idOfField(const RecordId &trackerId, const QString &key);

    /// Appends the journal of Daybook 2.0 at \p path, if it exists. \p digests maps the digestOf() old fields
    /// to that of their conversion.
    Result<void> addJournal(const QString &path, const QHash<QByteArray, QByteArray> &digests) const;
    Result<void> moveTo(const ImportHistory &target) const;
    Result<void> removeAll() const;

private:
    QString m_journalPath;
};

} // namespace daybook
