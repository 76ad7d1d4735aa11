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

/// An entry out of a file.
struct ImportedEntry
{
    EntryFields fields;
    std::optional<ClientEntryId> id{}; ///< its identity where it was exported; none for tables
    /// Of an exported change that was not synced: the server's version that it was made to, 0 for unknown.
    std::optional<qint64> baseVersion{};
};

/// Takes entries out of a file into an account, each with its operation as if somebody had typed it.
/// **Thread:** the one that made it.
class ImportWriter
{
public:
    /// As EntryStore::open(). \p skipDuplicates: entries that are here already, also edited meanwhile, are
    /// left out. Those are the ones with an identity of this account, and of equal ones as many as are here:
    /// two equal rows of a file stay two entries, and the same file again adds nothing.
    static Result<std::unique_ptr<ImportWriter>> open(const QString &databasePath, AccountId account,
                                                      bool skipDuplicates, Clock &clock, Random &random);
    ~ImportWriter();

    /// In one transaction, so they should be few; gives how many were not left out. Entries keep their
    /// exported ids; see "Importing an export" in queue.md. An exported unsynced edit is applied again if its
    /// entry has not changed since.
    Result<qint64> add(QList<ImportedEntry> entries);
    /// All that was added is on the disk when this returns. Before, only a power cut can take the last ones
    /// away again, and whatever another connection saves or sends keeps those before it.
    Result<void> flush();
    /// All that add() made, to be taken back; where that is more than can be, not all.
    /// Excludes entries that the server may already have had before the import.
    const QList<EntryChange> &undoableChanges() const { return m_undoableChanges; }
    /// What add() would give, without writing.
    Result<qint64> count(const QList<ImportedEntry> &entries);
    /// How many of those that were not left out are such changes.
    qint64 editCount() const { return m_editCount; }

private:
    ImportWriter(std::unique_ptr<StoreContext> context, bool skipDuplicates);
    Result<std::optional<ClientEntryId>> idToAdd(const ImportedEntry &entry);
    Result<bool> restore(Transaction &transaction, const ClientEntryId &id, const EntryFields &fields);
    Result<bool> isDuplicate(const ImportedEntry &entry);
    Result<std::optional<Entry>> entryToEdit(const ImportedEntry &entry);
    /// How many equal ones have come, with this one.
    qint64 countOccurrence(const EntryFields &fields);

    std::unique_ptr<StoreContext> m_context;
    bool m_skipDuplicates;
    QHash<size_t, qint64> m_occurrences; ///< how many equal ones came, by their hash
    /// Unused ids of rows that were skipped because of their content, by content hash.
    QMultiHash<size_t, ClientEntryId> m_skippedIds;
    qint64 m_editCount = 0;
    QList<EntryChange> m_undoableChanges;
};

} // namespace daybook
