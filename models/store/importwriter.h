#pragma once

#include "sync/core/clock.h"
#include "sync/core/random.h"
#include "sync/record/recorddetails.h"

#include <QHash>
#include <QList>
#include <QSet>

#include <memory>

namespace daybook {

struct StoreContext;
class Transaction;

/// An entry read from an import file.
struct ImportedEntry
{
    Fields fields;                ///< valid for entryCollection()
    std::optional<RecordId> id{}; ///< the exported id, if the file has one
    /// For an exported unsynced edit, the server version that it is based on, or 0 if that is unknown.
    std::optional<qint64> baseVersion{};
    /// If set, the file can express only these keys of EntryFields::values, and an existing entry keeps its
    /// other values.
    std::optional<QStringList> valueKeys{};
};

/// Adds imported entries to an account and queues an operation for each. Use it only in the thread that
/// created it.
class ImportWriter
{
public:
    /// Opens the database like EntryStore::open().
    ///
    /// If \p skipDuplicates is true, rows whose id or content the account already has are skipped, even if
    /// the stored entry was edited later. Each stored entry matches only one row: two equal rows become two
    /// entries, and importing the same file again adds nothing.
    static Result<std::unique_ptr<ImportWriter>> open(const QString &databasePath, AccountId account,
                                                      bool skipDuplicates, Clock &clock, Random &random);
    ~ImportWriter();

    /// Excludes the field \p name from duplicate detection, because the file has no column for it. Call this
    /// before add() and count().
    void ignoreField(const QString &name);
    /// Imports \p entries and returns the number that were not skipped. Uses one transaction, so the list
    /// should be short.
    ///
    /// Entries keep their exported ids; see "Importing an export" in queue.md. An exported unsynced edit is
    /// applied again, and becomes a conflict if its entry has changed on the server since.
    Result<qint64> add(const QList<ImportedEntry> &entries);
    /// Writes all added entries to disk. Until then, a power failure can lose the entries added since the
    /// last durable commit of any connection.
    Result<void> flush();
    /// Returns the changes that add() made, for the undo history. The list stops growing once it exceeds
    /// UndoHistory::maxChanges.
    ///
    /// Excludes entries that the server may already have had before the import.
    const QList<RecordChange> &undoableChanges() const { return m_undoableChanges; }
    /// Returns the number that add() would return, without writing.
    Result<qint64> count(const QList<ImportedEntry> &entries);
    /// Returns how many of the imported rows were applied as edits of existing entries.
    qint64 editCount() const { return m_editCount; }

private:
    /// The ids of the entries that had some content in an earlier revision, but have other content now.
    struct FormerOwners
    {
        QSet<RecordId> all;
        QSet<RecordId> notDiscarded; ///< excludes entries that had the content only in a discarded change
    };

    ImportWriter(std::unique_ptr<StoreContext> context, bool skipDuplicates);
    Result<std::optional<RecordId>> idToAdd(const ImportedEntry &entry);
    Result<bool> restore(Transaction &transaction, const RecordId &id, const ImportedEntry &entry);
    Result<bool> isDuplicate(const ImportedEntry &entry);
    Result<std::optional<Record>> entryToEdit(const ImportedEntry &entry);
    Result<std::optional<RecordChange>> applyEdit(Transaction &transaction, const Record &stored,
                                                  const ImportedEntry &entry);
    Result<qint64> countStoredEntries(const Fields &fields) const;
    Result<void> loadRevisions();
    void addRevision(const RecordId &id, const Fields &revision, const Fields &current,
                     RevisionReason reason);
    /// Returns the compared fields of \p fields in serialized form, without UTC offsets.
    QByteArray contentKey(const Fields &fields) const;
    /// Counts a row with \p fields and returns how many such rows have been read.
    qint64 countOccurrence(const Fields &fields);

    std::unique_ptr<StoreContext> m_context;
    bool m_skipDuplicates;
    QList<FieldSpec> m_comparedFields;
    QHash<QByteArray, FormerOwners> m_revisions; ///< by content key
    bool m_isHistoryLoaded = false;
    QHash<size_t, qint64> m_occurrences; ///< number of rows read, by content hash
    /// Unused ids of rows that were skipped because of their content, by content hash.
    QMultiHash<size_t, RecordId> m_skippedIds;
    qint64 m_editCount = 0;
    QList<RecordChange> m_undoableChanges;
};

} // namespace daybook
