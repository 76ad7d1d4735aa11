#include "sync/storage/mutations/relatedrejections.h"

#include "sync/storage/mutations/failedoperations.h"
#include "sync/storage/tables/referencereader.h"

namespace daybook {

namespace {

/// Returns the targets to which a record referred before \p change, and no longer refers.
QList<RecordId> releasedTargets(const Collection &collection, const RecordChange &change)
{
    QList<RecordId> ids;
    for (const auto references = referencesIn(collection, change.before.value_or(Fields()));
         const Reference &reference : references) {
        if (!change.after || !refersTo(collection, *change.after, reference.target))
            ids.append(reference.target);
    }
    return ids;
}

} // namespace

Result<QList<RecordId>> retryRelatedRejections(StoreContext &context, Transaction &transaction,
                                               const QList<RecordChange> &changes)
{
    TRY_ASSIGN(const auto failedIds, context.queue.rejectedRecords());
    if (failedIds.isEmpty())
        return QList<RecordId>();
    QList<RecordId> stored;
    QList<RecordId> candidates;
    for (const RecordChange &change : changes) {
        const Collection *collection = context.schema.find(change.collection);
        if (collection)
            candidates += releasedTargets(*collection, change);
        if (change.after && isTarget(context.schema, change.collection))
            stored += change.id;
    }
    const ReferenceReader reader(context);
    const qsizetype releasedCount = candidates.size();
    TRY_ASSIGN(const auto withReferrers, reader.withReferrers(stored));
    candidates += withReferrers.sliced(stored.size());

    QSet<RecordId> failed(failedIds.begin(), failedIds.end());
    QList<RecordId> retried;
    for (qsizetype i = 0; i < candidates.size(); ++i) {
        const RecordId &id = candidates[i];
        TRY_ASSIGN(const auto head,
                   failed.contains(id) ? context.queue.head(id) : std::optional<Operation>());
        const bool isReleased = i < releasedCount;
        if (!head || (head->type == OperationType::Delete) != isReleased)
            continue;
        TRY_ASSIGN(const auto withOwnReferrers, isReleased ? reader.withReferrers({id}) : QList{id});
        if (withOwnReferrers.size() > 1)
            continue;
        TRY(FailedOperations(context).retry(transaction, id));
        failed.remove(id);
        retried += id;
    }
    return retried;
}

} // namespace daybook
