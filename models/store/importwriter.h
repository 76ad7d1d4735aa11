#pragma once

#include "sync/core/clock.h"
#include "sync/core/random.h"
#include "sync/record/recorddetails.h"

#include <QHash>
#include <QList>

#include <memory>

namespace daybook {

struct AccountTables;
class Transaction;

/// An entry out of a file.
struct ImportedEntry
{
    EntryFields fields;
    std::optional<ClientEntryId> id{}; ///< its identity where it was exported; none for tables
    /// Of an exported change that was not synced: the server's version that it was made to, 0 for unknown.
    std::optional<qint64> changedVersion{};
};

/// Takes entries out of a file into an account, each with its operation as if somebody had typed it.
/// **Thread:** the one that made it.
class ImportWriter
{
public:
    /// As AccountStore::open(). \p skipsKnown: entries that are here already, also edited meanwhile, are left
    /// out. Those are the ones with an identity of this account, and of equal ones as many as are here: two
    /// equal rows of a file stay two entries, and the same file again adds nothing.
    static Result<std::unique_ptr<ImportWriter>> open(const QString &databasePath, AccountId account,
                                                      bool skipsKnown, Clock &clock, Random &random);
    ~ImportWriter();

    /// In one transaction, so they should be few; gives how many were not left out. Entries keep their
    /// exported ids; see "Importing an export" in queue.md. An exported unsynced edit is applied again if its
    /// entry has not changed since.
    Result<qint64> add(QList<ImportedEntry> some);
    /// All that was added is on the disk when this returns. Before, only a power cut can take the last ones
    /// away again, and whatever another connection saves or sends keeps those before it.
    Result<void> sync();
    /// All that add() made, to be taken back; where that is more than can be, not all.
    /// Excludes entries that the server may already have had before the import.
    const QList<EntryChange> &made() const { return m_made; }
    /// What add() would give, without writing.
    Result<qint64> count(const QList<ImportedEntry> &some);
    /// How many of those that were not left out are such changes.
    qint64 changed() const { return m_changed; }

private:
    ImportWriter(std::unique_ptr<AccountTables> opened, bool skipsKnown);
    Result<std::optional<ClientEntryId>> idToAdd(const ImportedEntry &entry);
    Result<bool> restore(Transaction &transaction, const ClientEntryId &id, const EntryFields &fields);
    Result<bool> isKnown(const ImportedEntry &entry);
    Result<std::optional<Entry>> entryToChange(const ImportedEntry &entry);
    /// How many equal ones have come, with this one.
    qint64 meet(const EntryFields &fields);

    std::unique_ptr<AccountTables> m_tables;
    bool m_skipsKnown;
    QHash<size_t, qint64> m_met; ///< how many equal ones came, by their hash
    /// Unused ids of rows that were skipped because of their content, by content hash.
    QMultiHash<size_t, ClientEntryId> m_skippedIds;
    qint64 m_changed = 0;
    QList<EntryChange> m_made;
};

} // namespace daybook
