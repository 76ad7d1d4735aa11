#pragma once

#include "models/entry/entry.h"
#include "sync/core/clock.h"
#include "sync/core/random.h"

#include <QList>

#include <memory>

namespace daybook {

class Transaction;
struct StoreContext;

/// What happens to many entries at once when people come and go: those that were recorded without an account
/// are taken into one, and what is not synced is given up. Piece by piece, so that no Save waits.
/// **Thread:** the one that made it.
class AccountTransfer
{
public:
    /// As EntryStore::open().
    static Result<std::unique_ptr<AccountTransfer>> open(const QString &databasePath, AccountId account,
                                                         Clock &clock, Random &random);
    ~AccountTransfer();

    /// Takes the oldest of the entries that were recorded without an account, or with one that is no more
    /// (see AccountRepository::adoptable()), into this one: the entry, its past and a new operation in one
    /// transaction. See queue.md for ids that the account already has.
    /// \returns the number of adopted entries; 0 if none is left.
    Result<qint64> transferBatch();

    /// Entries that the server does not have as they are shown, also deleted ones, the oldest first. What was
    /// given up is not among them. The server's version is the one that the change was made to.
    Result<QList<Entry>> unsyncedEntries() const;
    /// What becomes of a change that got no answer, so that the server may have it.
    enum class InFlightPolicy {
        Cancel, ///< as with EntryStore::discardChange()
        Keep    ///< it waits for its account: whoever has it in a file does not want it gone from the server
    };
    /// EntryStore::discardChange() for each that still is as it stands in \p entries, of which nothing
    /// stays in the file then but words in the search index, unless the server may have it; gives how many.
    Result<qint64> discard(const QList<Entry> &entries, InFlightPolicy policy = InFlightPolicy::Cancel);
    /// Takes the words of all that was discarded out of the search index, too: a piece of a few milliseconds,
    /// and the more of them the larger the index is. False where nothing is left to do; while
    /// somebody reads, there is.
    Result<bool> purgeSearchIndex();

    /// What it asked of SQLite so far, to see how that is run.
    QStringList preparedStatements() const;

private:
    explicit AccountTransfer(std::unique_ptr<StoreContext> context);
    Result<qint64> transferBatch(Transaction &transaction, AccountId source);
    Result<void> transferEntry(Transaction &transaction, AccountId source, const Entry &entry);
    Result<void> eraseUnsentData(Transaction &transaction, const ClientEntryId &id);

    std::unique_ptr<StoreContext> m_context;
    QString m_purgeRequestId; ///< the wish that purgeSearchIndex() is busy with
};

} // namespace daybook
