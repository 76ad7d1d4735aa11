#pragma once

#include "models/checks/checkedentry.h"
#include "models/import/types/importedentry.h"

#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/RecordChange>
#include <DaybookSync/RecordDetails>

#include <QHash>
#include <QList>
#include <QSet>

#include <memory>

namespace daybook {

class EntryStore;
class RecordStore;

/// The effect of one ImportedEntry.
enum class ImportOutcome {
    Added,
    Changed,   ///< an exported unsynced edit was applied
    Existing,  ///< skipped because the account has the entry
    Different, ///< skipped because the account has the entry with other content
    Deleted,   ///< skipped because the user has deleted the entry
};

/// An entry that a row of another application's file adds or updates.
class CheckedRow
{
public:
    /// \p id is null if the entry needs a new id. \p stored is the merge base of an update.
    CheckedRow(const RecordId &id, const CheckedEntry &entry, const std::optional<Fields> &stored = {})
        : m_trackerId(entry.fields().trackerId),
          m_change{id, stored, Fields(entry.fields()), entryCollection().name},
          m_isTransfer(entry.fields().values.contains(transferKey))
    {
        if (stored)
            m_change.after = entryCollection().withUnknownFields(*m_change.after, *stored);
    }

    /// Deletes \p part, which the preceding row has combined with other entries, or which the source has
    /// withdrawn.
    explicit CheckedRow(const Record &part)
        : m_change{part.id, part.fields, std::nullopt, entryCollection().name}
    {
    }

    const RecordId &trackerId() const { return m_trackerId; }
    const RecordChange &change() const { return m_change; }
    bool isTransfer() const { return m_isTransfer; }

private:
    RecordId m_trackerId;
    RecordChange m_change;
    bool m_isTransfer = false;
};

/// Returns the states of \p ids like RecordStore::idStates(), but Unused if this device has undone their
/// import.
Result<QList<IdState>> importedIdStates(const RecordStore &store, const QList<RecordId> &ids);

/// Stores checked rows, and the exported entries that an account lacks. Use it only in the thread that
/// created it.
class ImportWriter
{
public:
    /// A batch of this size holds the write lock for less than the duration of a frame.
    static constexpr qsizetype batchSize = 200;

    /// Opens the database like EntryStore::open().
    ///
    /// By default, rows whose id or content the account already has are skipped, even if the stored entry was
    /// edited later. Each stored entry matches only one row: two equal rows become two entries, and importing
    /// the same file again adds nothing.
    static Result<std::unique_ptr<ImportWriter>> open(const DatabaseHandle &database);
    ~ImportWriter();

    /// Excludes the field \p name from duplicate detection, because the file has no column for it. Call this
    /// before add() and count().
    void ignoreField(const QString &name);
    /// Adds entries even if the account already has their id or content. Call this before add() and count().
    void keepDuplicates() { m_skipDuplicates = false; }
    /// Adds entries with a derived id even if the user has deleted them.
    void restoreDeletedEntries() { m_restoresDeleted = true; }
    /// Sets the trackers that write() saves, each together with its first entry.
    void setDestinations(const QHash<RecordId, Tracker> &trackers) { m_destinations = trackers; }
    /// Stores \p rows in one transaction. Skips an addition whose id is in use.
    /// \returns the changes that were made, including those of trackers.
    Result<QList<RecordChange>> write(const QList<CheckedRow> &rows);
    /// Makes \p changes to trackers, settings and rules like write().
    Result<QList<RecordChange>> saveDefinitions(const QList<RecordChange> &changes);
    /// Imports \p entries and returns the number that were not skipped. Uses one transaction, so the list
    /// should be short.
    ///
    /// Entries keep their exported ids; see "Importing an export" in queue.md. An exported unsynced edit is
    /// applied again, and becomes a conflict if its entry has changed on the server since.
    Result<qint64> add(const QList<ImportedEntry> &entries);
    /// Writes all added entries to disk. Until then, a power failure can lose the entries added since the
    /// last durable commit of any connection.
    Result<void> flush();
    /// Returns the changes that the last add() has made, for the undo history. Excludes entries that the
    /// server may already have had before the import.
    const QList<RecordChange> &undoableChanges() const { return m_undoableChanges; }
    /// Returns the number that add() would return, without writing.
    Result<qint64> count(const QList<ImportedEntry> &entries);
    /// Returns the outcome for each entry of the last call to add() or count().
    const QList<ImportOutcome> &outcomes() const { return m_outcomes; }

private:
    /// The ids of the entries that had some content in an earlier revision, but have other content now.
    struct FormerOwners
    {
        QSet<RecordId> all;
        QSet<RecordId> notDiscarded; ///< excludes entries that had the content only in a discarded change
    };

    /// Describes how one entry is imported.
    struct Decision
    {
        ImportOutcome outcome = ImportOutcome::Added;
        RecordId id = {};                  ///< null if the entry needs a new id
        std::optional<Record> edited = {}; ///< set for ImportOutcome::Changed
    };

    enum class Mode { DryRun, Write };

    explicit ImportWriter(std::unique_ptr<EntryStore> store);
    /// Decides on each of \p entries, and applies the decision if \p mode is Write.
    Result<qint64> process(const QList<ImportedEntry> &entries, Mode mode);
    Result<Decision> decide(const ImportedEntry &entry);
    Result<Decision> decideForDerivedId(const ImportedEntry &entry);
    Result<void> write(const ImportedEntry &entry, const Decision &decision);
    Result<std::optional<RecordId>> idToAdd(const ImportedEntry &entry, const std::optional<Record> &stored);
    QList<RecordChange> takeChanges();
    Result<std::optional<Record>> findRecord(const RecordId &id) const;
    Result<bool> isDuplicate(const ImportedEntry &entry);
    Result<std::optional<Record>> entryToEdit(const ImportedEntry &entry);
    Result<void> applyEdit(const Record &stored, const ImportedEntry &entry);
    Result<qint64> countStoredEntries(const Fields &fields) const;
    Result<void> loadRevisions();
    void addRevision(const RecordId &id, const Fields &revision, const Fields &current,
                     RevisionReason reason);
    /// Returns the compared fields of \p fields, without UTC offsets.
    Fields comparedContent(const Fields &fields) const;
    QByteArray contentKey(const Fields &fields) const; ///< comparedContent() in serialized form
    /// Counts a row with \p fields and returns how many such rows have been read.
    qint64 countOccurrence(const Fields &fields);

    std::unique_ptr<EntryStore> m_store;
    bool m_skipDuplicates = true;
    QList<Field> m_comparedFields;
    QHash<QByteArray, FormerOwners> m_revisions; ///< by content key
    bool m_isHistoryLoaded = false;
    QHash<size_t, qint64> m_occurrences; ///< number of rows read, by content hash
    /// Unused ids of rows that were skipped because of their content, by content hash.
    QMultiHash<size_t, RecordId> m_skippedIds;
    bool m_restoresDeleted = false;
    QHash<RecordId, Tracker> m_destinations; ///< the trackers that write() has not saved yet
    QList<ImportOutcome> m_outcomes;
    QList<RecordChange> m_undoableChanges;
};

} // namespace daybook
