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

/// The store of one account as the window and the CLI use it: every intent becomes an entry change and an
/// operation in one durable transaction. In the local-only account there are entries but no operations.
/// **Thread:** the one that made it (one SQLite connection of its own). **Owner:** AccountSession or the CLI.
class EntryStore final : public QObject, public EntrySource
{
    Q_OBJECT

public:
    /// Opens the store in \p databasePath (made and migrated when needed) for \p account, which must exist in
    /// it. \p clock and \p random must outlive the store.
    static Result<std::unique_ptr<EntryStore>> open(const QString &databasePath, AccountId account,
                                                    Clock &clock, Random &random);
    ~EntryStore() override;

    const Account &account() const;

    /// Makes an entry. When it returns, the entry is on the disk (a power cut cannot take it away). Refuses
    /// what checkFields() refuses; on any error nothing is written.
    Result<ClientEntryId> addEntry(const EntryFields &fields);
    /// Edits. Merges into the entry's last operation if that never left, else queues behind it. An edit that
    /// changes nothing queues nothing. NotFound where the entry is gone meanwhile.
    Result<void> editEntry(const EntryEdit &edit);
    /// Deletes. Over a create that never left, both vanish and nothing is sent. Of several, those that are
    /// gone meanwhile are passed over; a single one is NotFound. Many are deleted piece by piece, so that no
    /// other writer waits long: after an error some may be deleted.
    Result<void> deleteEntries(const QList<ClientEntryId> &ids);

    /// Ends a conflict as the person wants it, in one transaction: one operation takes over from all that
    /// were unfinished, or none where the server has just that. Both sides stay in the entry's past. Stale
    /// where it is not in conflict any more, or has changed on the server since that was shown. Neither this
    /// nor what was done before it can be taken back any more, as after discardChange().
    Result<void> resolveConflict(const ConflictResolution &resolution);

    /// The entry's refused operation goes out again as it is: permanent_failed -> pending, same operation id
    /// (the server does not remember refusals). One that waits for its time does not wait any longer:
    /// retry_waiting -> pending (where the server told the whole account to wait, it still does). Stale where
    /// nothing is refused or waits any more.
    Result<void> retryChange(const ClientEntryId &id);
    /// Gives up all unfinished operations of the entry; what is shown becomes the server's state again (an
    /// entry the server never had disappears, kept in the history). Where one is being sent or may have
    /// reached the server, it is asked, and what it did is taken back.
    Result<void> discardChange(const ClientEntryId &id);
    /// What is shown of the entry takes over from its refused or conflicting operation, and all behind it, as
    /// one new operation with a new id (or none, where the server has it by now). Stale where nothing is
    /// refused or in conflict any more.
    Result<void> sendAsNew(const ClientEntryId &id);
    /// retryChange() for every entry refused with this code, piece by piece, so that no other writer waits
    /// long; gives how many. After an error some may be retried.
    Result<qint64> retryRejected(const QString &errorCode);

    /// Takes the last intent (add, edit, delete) of this store object back: an operation that never left, or
    /// certainly never arrived, is cancelled and nothing is sent; any other is followed by a new one. What
    /// others made of other fields since stays; where they changed the same ones and the server has that, it
    /// becomes a conflict. Of what is in conflict the other side stays. Stale, and the intent is forgotten,
    /// where that cannot be told apart: undo never overwrites what somebody else did (so the decision of a
    /// conflict cannot be undone). A deletion that may have reached the server is given up, as after
    /// discardChange(). Of several changes those that can be are taken back; on an error the others stay to
    /// be taken back.
    Result<void> undo();
    Result<void> redo(); ///< as undo(), of what it took back
    const UndoState &undoState() const;
    /// Restores entry \p id, including unsent edits, if its deletion is pending; otherwise fails with Stale.
    /// Follows the rules of undo() but needs no undo history, so it also works after a restart. The history
    /// records the restored entry as an addition.
    Result<void> undoDeletion(const ClientEntryId &id);

    /// Another object of this account has done that, and this one can take it back.
    void recordUndo(MutationKind kind, const QList<EntryChange> &changes);
    /// Takes the history away, for another object of this account to go on with; until it is given back here,
    /// only what is done meanwhile can be taken back.
    UndoHistory takeUndoHistory();
    void restoreUndoHistory(UndoHistory history);
    /// \p goesOn is asked before each piece of many entries; it may take its time, so that others can write.
    void setBatchCallback(std::function<bool()> shouldContinue);

    Result<Entry>
    entry(const ClientEntryId &id) const; ///< also a deleted one that still has unfinished operations
    Result<QList<Entry>> entriesAfter(const EntryFilter &filter, const std::optional<EntryKey> &after,
                                      int limit, qint64 skip = 0) const override;
    Result<EntryRange> countRange(const EntryFilter &filter, const std::optional<EntryKey> &after,
                                  qint64 limit, const std::optional<EntryKey> &until = {}) const override;
    Result<QList<Entry>> entriesById(const EntryFilter &filter,
                                     const QList<ClientEntryId> &ids) const override;

    /// Those the person used before, most recent first.
    Result<QStringList> categories(int limit) const;
    Result<QList<Operation>> operations(const ClientEntryId &id) const; ///< in the order of intents
    Result<QList<Attempt>> attempts(const OperationId &id) const;       ///< in their order
    Result<EntryDetails> details(const ClientEntryId &id) const;
    Result<EntryCounts> entryCounts() const;
    Result<bool> hasPulled() const; ///< its entries, or that it has none, on this computer
    Result<QList<FailureGroup>> attentionCauses() const; ///< the most frequent first
    Result<QueueSummary> queueSummary() const;
    Result<qint64> awaitingResponseCount() const; ///< see there
    Result<QueueMetrics> metrics() const;         ///< reads every operation and attempt

Q_SIGNALS:
    void entriesChanged(const QList<daybook::ClientEntryId> &ids);
    void operationQueued(); ///< or decided upon: there may be something to send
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
