#pragma once

#include "sync/core/clock.h"
#include "sync/core/random.h"
#include "sync/record/recorddetails.h"

#include <QHash>
#include <QList>

#include <memory>

namespace daybook {

struct StoreContext;
class Transaction;

/// An entry read from an import file.
struct ImportedEntry
{
    EntryFields fields;
    std::optional<ClientEntryId> id{}; ///< the exported id; empty for CSV rows
    /// For an exported unsynced edit, the server version that it is based on, or 0 if that is unknown.
    std::optional<qint64> baseVersion{};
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

    /// Imports \p entries and returns the number that were not skipped. Uses one transaction, so the list
    /// should be short.
    ///
    /// Entries keep their exported ids; see "Importing an export" in queue.md. An exported unsynced edit is
    /// applied again if its entry has not changed since.
    Result<qint64> add(QList<ImportedEntry> entries);
    /// Writes all added entries to disk. Until then, a power failure can lose the entries added since the
    /// last durable commit of any connection.
    Result<void> flush();
    /// Returns the changes that add() made, for the undo history. The list stops growing once it exceeds
    /// UndoHistory::maxChanges.
    ///
    /// Excludes entries that the server may already have had before the import.
    const QList<EntryChange> &undoableChanges() const { return m_undoableChanges; }
    /// Returns the number that add() would return, without writing.
    Result<qint64> count(const QList<ImportedEntry> &entries);
    /// Returns how many of the imported rows were applied as edits of existing entries.
    qint64 editCount() const { return m_editCount; }

private:
    ImportWriter(std::unique_ptr<StoreContext> context, bool skipDuplicates);
    Result<std::optional<ClientEntryId>> idToAdd(const ImportedEntry &entry);
    Result<bool> restore(Transaction &transaction, const ClientEntryId &id, const EntryFields &fields);
    Result<bool> isDuplicate(const ImportedEntry &entry);
    Result<std::optional<Entry>> entryToEdit(const ImportedEntry &entry);
    /// Counts a row with \p fields and returns how many such rows have been read.
    qint64 countOccurrence(const EntryFields &fields);

    std::unique_ptr<StoreContext> m_context;
    bool m_skipDuplicates;
    QHash<size_t, qint64> m_occurrences; ///< number of rows read, by content hash
    /// Unused ids of rows that were skipped because of their content, by content hash.
    QMultiHash<size_t, ClientEntryId> m_skippedIds;
    qint64 m_editCount = 0;
    QList<EntryChange> m_undoableChanges;
};

} // namespace daybook
