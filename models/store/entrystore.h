#pragma once

#include "models/entry/entrysource.h"
#include "sync/core/account.h"
#include "sync/core/clock.h"
#include "sync/core/random.h"
#include "sync/queue/queuemetrics.h"
#include "sync/record/attempt.h"
#include "sync/record/conflict.h"
#include "sync/record/operation.h"
#include "sync/record/recorddetails.h"
#include "sync/store/mutations/undohistory.h"

#include <QObject>

#include <functional>
#include <memory>

namespace daybook {

/// Provides the UI and the CLI with access to the entries of one account.
///
/// Each mutation writes the entry and its queued operation in one durable transaction. The local-only account
/// has entries but no operations. See queue.md for the rules.
///
/// The store owns an SQLite connection and must be used only in the thread that created it.
class EntryStore final : public QObject, public EntrySource
{
    Q_OBJECT

public:
    /// Opens the database at \p databasePath, creating or migrating it if necessary.
    ///
    /// \p clock and \p random must outlive the store. Fails with NotFound if \p account does not exist.
    static Result<std::unique_ptr<EntryStore>> open(const QString &databasePath, AccountId account,
                                                    Clock &clock, Random &random);
    ~EntryStore() override;

    const Account &account() const;

    /// Adds an entry and returns its id. The entry survives a power failure once the function has returned.
    ///
    /// Fails if checkFields() rejects \p fields. Nothing is written on failure.
    Result<ClientEntryId> addEntry(const EntryFields &fields);
    /// Applies \p edit. If the entry's last operation is unsent, the edit is coalesced with it; otherwise a
    /// new operation is queued. An edit that changes nothing queues nothing.
    ///
    /// Fails with NotFound if the entry has been deleted.
    Result<void> editEntry(const EntryEdit &edit);
    /// Deletes the entries \p ids. Deleting an entry whose create is unsent sends nothing to the server.
    ///
    /// Missing entries are skipped, unless \p ids has only one element; then the function fails with
    /// NotFound. The entries are deleted in batches, so some may have been deleted when an error is returned.
    Result<void> deleteEntries(const QList<ClientEntryId> &ids);

    /// Resolves a conflict in one transaction and clears the undo history.
    ///
    /// One new operation supersedes all unfinished operations of the entry; none is queued if the server
    /// already has the chosen state. The values that were not chosen are saved as revisions.
    ///
    /// Fails with Stale if the conflict no longer exists or the server version has changed since it was
    /// displayed.
    Result<void> resolveConflict(const ConflictResolution &resolution);

    /// Makes the entry's rejected or backing-off operation pending again.
    ///
    /// The operation keeps its id, because a request that the server rejects as invalid does not consume its
    /// idempotency key. A backoff that the server imposed on the whole account still applies. Fails with
    /// Stale if the entry has no such operation.
    Result<void> retryChange(const ClientEntryId &id);
    /// Discards all unfinished operations of the entry, resets it to the server state and clears the undo
    /// history.
    ///
    /// An entry that the server never had is removed and saved as a revision. An operation that may have
    /// reached the server is canceled there, or reverted if the server has executed it.
    Result<void> discardChange(const ClientEntryId &id);
    /// Supersedes the entry's rejected or conflicting operation and all later operations with one new
    /// operation that sends the local state. No operation is queued if the server already has that state.
    ///
    /// Fails with Stale if the entry is neither rejected nor in conflict.
    Result<void> sendAsNew(const ClientEntryId &id);
    /// Calls retryChange() for every entry that needs attention because of \p errorCode, and returns their
    /// number.
    ///
    /// Works in batches, so some entries may have been retried when an error is returned.
    Result<qint64> retryRejectedChanges(const QString &errorCode);

    /// Reverts the last mutation made through this object.
    ///
    /// An operation that cannot have reached the server is superseded; any other operation is followed by its
    /// inverse. Later changes to other fields are kept. A later change to the same field becomes a conflict
    /// if it came from the server. Otherwise the function fails with Stale and drops the mutation from the
    /// history, because undo never overwrites the change of another process.
    ///
    /// If the mutation affected several entries, as many as possible are reverted. After a database error,
    /// the remaining entries stay in the history. See "Undo and redo" in queue.md.
    Result<void> undo();
    Result<void> redo(); ///< reverts the last undo() by the same rules
    const UndoState &undoState() const;
    /// Restores entry \p id, including unsent edits, if its deletion is pending; otherwise fails with Stale.
    ///
    /// Follows the rules of undo() but needs no undo history, so it also works after a restart. The history
    /// records the restored entry as an addition.
    Result<void> undoDeletion(const ClientEntryId &id);

    /// Adds \p changes, which another object made to this account, to the undo history.
    void recordUndo(MutationKind kind, const QList<EntryChange> &changes);
    /// Removes and returns the undo history, so that another store of this account can use it in a worker
    /// thread.
    UndoHistory takeUndoHistory();
    /// Inserts \p history before the mutations that were recorded since takeUndoHistory().
    void restoreUndoHistory(UndoHistory history);
    /// Sets a function that is called before each batch of a bulk change. The function may sleep to let other
    /// connections write. If it returns false, the change stops with Stale.
    void setBatchCallback(std::function<bool()> shouldContinue);

    Result<Entry> entry(const ClientEntryId &id) const; ///< includes entries whose deletion is pending
    Result<QList<Entry>> entriesAfter(const EntryFilter &filter, const std::optional<EntryKey> &after,
                                      int limit, qint64 skip = 0) const override;
    Result<EntryRange> countRange(const EntryFilter &filter, const std::optional<EntryKey> &after,
                                  qint64 limit, const std::optional<EntryKey> &until = {}) const override;
    Result<QList<Entry>> entriesById(const EntryFilter &filter,
                                     const QList<ClientEntryId> &ids) const override;

    /// Returns up to \p limit categories that are in use, most recently used first.
    Result<QStringList> categories(int limit) const;
    Result<QList<Operation>> operations(const ClientEntryId &id) const; ///< in queue order
    Result<QList<Attempt>> attempts(const OperationId &id) const;       ///< oldest first
    Result<EntryDetails> details(const ClientEntryId &id) const;
    /// Returns all earlier revisions of entry \p id, newest first. The entry may have been deleted.
    Result<QList<Revision>> revisions(const ClientEntryId &id) const;
    /// Returns up to \p limit ids from \p first to \p last inclusive, in ascending order. Includes deleted
    /// entries that still have revisions.
    Result<QList<ClientEntryId>> idsInRange(const ClientEntryId &first, const ClientEntryId &last,
                                            int limit) const;
    Result<EntryCounts> entryCounts() const;
    Result<bool> hasPulled() const;                    ///< true once a page of changes has been applied
    Result<QList<FailureGroup>> failureGroups() const; ///< most frequent first
    Result<QueueSummary> queueSummary() const;
    Result<qint64> awaitingResponseCount() const; ///< operations sent without a response so far
    Result<QueueMetrics> metrics() const;         ///< scans all operations and attempts

Q_SIGNALS:
    void entriesChanged(const QList<daybook::ClientEntryId> &ids);
    void operationQueued(); ///< there may be new work for the sync service
    void undoStateChanged();

private:
    struct Private;
    explicit EntryStore(std::unique_ptr<Private> data);
    template<typename Work>
    Result<void> save(const ClientEntryId &id, const Work &work);
    void notifyChanged(const QList<ClientEntryId> &ids);
    Result<void> revert(UndoHistory::Direction direction);

    std::unique_ptr<Private> d;
};

} // namespace daybook
