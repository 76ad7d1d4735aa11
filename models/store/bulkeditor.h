#pragma once

#include "models/store/entrystore.h"
#include "models/subjects/money/payment.h"
#include "models/tracker/editing/trackermerge.h"
#include "models/tracker/editing/unitcorrection.h"

namespace daybook {

struct LabelRename;

/// Changes any number of entries of a store, together with their trackers. Each function is one undo step,
/// and commits in batches; see RecordStore::applyInBatches().
class BulkEditor
{
public:
    explicit BulkEditor(EntryStore &store) : m_store(store) {}

    /// Applies \p corrections to the entries of \p edited, or only to \p ids, and to its settings. Then saves
    /// \p edited like EntryStore::saveTracker(). Repeating it after an interruption finishes it.
    ///
    /// The caller sets TrackerField::unit. Fails with InvalidValue unless that unit accepts
    /// UnitCorrection::to.
    Result<void> correctUnits(Tracker edited, const QList<UnitCorrection> &corrections,
                              std::optional<QList<RecordId>> ids = {}, QDate targetStart = {});
    /// Applies withCombinedFields() to \p tracker and combineValues() to its entries.
    /// Changes nothing if one of them fails.
    Result<void> combineFields(const Tracker &tracker, const QString &fromKey, const QString &toKey);
    /// Moves the entries, settings and rules of the source of \p mapping to its target, and records that in
    /// the source. Entries that TrackerMapping::apply() rejects stay in the source. The
    /// entries \p duplicates, from findDuplicates(), are deleted instead.
    ///
    /// Fails like TrackerMapping::check(), and with InvalidArgument if \p answers leaves
    /// TrackerMerge::openQuestions.
    Result<void> mergeTracker(const TrackerMapping &mapping, const MergeAnswers &answers = {},
                              const QList<RecordId> &duplicates = {});
    /// Applies \p rename to \p tracker and its entries, and returns the number of entries that had the label.
    /// Repeating it after an interruption finishes it.
    ///
    /// Fails like LabelRename::applyTo(), and with the code unknownLabel if \p tracker lacks the label.
    Result<qint64> renameLabel(Tracker tracker, const LabelRename &rename);
    /// Deletes the entries of \p tracker and marks it as deleted.
    Result<void> deleteTracker(const Tracker &tracker);
    /// Moves those of the entries \p ids that belong to a source of \p mappings to their common target. Fails
    /// like TrackerMapping::check() and TrackerMapping::apply(), and then changes nothing.
    Result<void> moveEntries(const QList<RecordId> &ids, const QList<TrackerMapping> &mappings);

    /// Records that the user keeps the unlikely values of the entries \p ids.
    Result<void> confirmEntries(const QList<RecordId> &ids);
    /// Sets the label of the entries \p ids, and ends their splits. An empty \p label removes it.
    Result<void> setLabel(const QList<RecordId> &ids, const QString &label);
    /// Works like setLabel(), but skips the entries that have a label.
    Result<void> setMissingLabel(const QList<RecordId> &ids, const QString &label);
    /// Applies withPaymentKind() to those entries \p ids that belong to \p tracker. Adds
    /// the field for income if it is needed, and sets an unknown sign of spending to EntryStore::usualSign().
    Result<void> setPaymentKind(const QList<RecordId> &ids, Tracker tracker, PaymentKind kind);
    /// Replaces the entries \p ids with their joinedPayment(), and returns it. Fails like that function. A
    /// period of a rule that the result cannot settle is skipped.
    Result<Entry> joinPayments(const QList<RecordId> &ids);

private:
    using EntryEdit = std::function<Result<void>(EntryFields &)>;
    Result<void> editEntries(const QList<RecordChange> &changes, const QList<RecordId> &ids,
                             const EntryEdit &edit, const QList<RecordChange> &lastChanges = {});
    Result<void> checkAndEditEntries(const QList<RecordChange> &changes, const QList<RecordId> &ids,
                                     const EntryEdit &edit, const QList<RecordChange> &lastChanges = {});

    EntryStore &m_store;
};

} // namespace daybook
