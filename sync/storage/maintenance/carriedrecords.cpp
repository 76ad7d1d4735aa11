#include "sync/storage/maintenance/carriedrecords.h"

#include "sync/record/fieldsjson.h"
#include "sync/storage/mutations/mutationwriter.h"
#include "sync/storage/queue/payload.h"
#include "sync/storage/sql/connection.h"
#include "sync/storage/sql/transaction.h"

#include <algorithm>
#include <limits>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Writes the records of one transaction of carryRecords().
class RecordCarrier
{
public:
    RecordCarrier(StoreContext &context, Transaction &transaction, CarryReport &report)
        : m_context(context),
          m_transaction(transaction),
          m_report(report),
          m_writer(context)
    {
    }

    Result<void> carry(const CarriedRecord &record)
    {
        TRY_ASSIGN(const auto stored, m_context.records.find(record.id));
        TRY_ASSIGN(const auto tombstone, m_context.records.tombstone(record.id));
        TRY_ASSIGN(const bool isReplaced, isEarlierState(record));
        const auto current = stored && !stored->deleted ? std::optional(stored->fields) : std::nullopt;
        const bool isUsed = stored || tombstone;
        if (isReplaced || (isUsed && (current == record.local || record.relation == Relation::Original))) {
            ++m_report.known;
            return {};
        }
        if (!stored && m_context.account.isLocalOnly())
            return addLocally(record);
        if (!stored)
            return add(record, tombstone.has_value());
        if (current && current == record.server && record.relation != Relation::Conflict) {
            ++m_report.written;
            return change(record.id, record.local);
        }
        if (record.relation == Relation::Conflict && record.server != current)
            TRY(saveRevision(record, record.server));
        return raiseConflict(record);
    }

private:
    using Relation = CarriedRecord::Relation;

    const Collection &collectionOf(const CarriedRecord &record) const
    {
        return *m_context.schema.find(record.collection);
    }

    /// Returns true if the account has had the local state of \p record, so that writing it would revert a
    /// change.
    Result<bool> isEarlierState(const CarriedRecord &record) const
    {
        TRY_ASSIGN(const auto revisions,
                   m_context.revisions.revisionsOf(record.id, std::numeric_limits<int>::max()));
        return std::ranges::any_of(revisions, [&record](const Revision &revision) {
            return record.local ? revision.fields == *record.local
                                : revision.reason == RevisionReason::Deleted;
        });
    }

    /// If another device uploads the record, the user is asked as after a server rollback.
    Result<void> addTombstone(const RecordId &id)
    {
        ++m_report.written;
        return m_context.records.updateTombstone(m_transaction, id, Tombstone::missingVersion);
    }

    Result<void> addLocally(const CarriedRecord &record)
    {
        // Without a server, the record itself must keep the values that conflict with a deletion.
        const bool isConflict = record.relation == Relation::Conflict;
        const auto &fields = isConflict && !record.local ? record.server : record.local;
        if (!fields)
            return addTombstone(record.id);
        ++(isConflict ? m_report.conflicting : m_report.written);
        TRY(m_writer.add(m_transaction, collectionOf(record), record.id, *fields, RecordOrigin::Copied));
        return record.server == fields ? Result<void>() : saveRevision(record, record.server);
    }

    /// Uploads the server state first. If another device has uploaded the same state, the change then applies
    /// to it.
    Result<void> add(const CarriedRecord &record, bool hasTombstone)
    {
        const auto &first = record.server ? record.server : record.local;
        if (!first)
            return addTombstone(record.id);
        TRY(m_writer.add(m_transaction, collectionOf(record), record.id, *first,
                         record.relation == Relation::Original ? RecordOrigin::Derived
                                                               : RecordOrigin::Copied));
        const bool isConflict = record.relation == Relation::Conflict && record.local != record.server;
        if (hasTombstone || (isConflict && !record.server))
            TRY(change(record.id, std::nullopt));
        if (hasTombstone || isConflict)
            return raiseConflict(record);
        ++m_report.written;
        return record.local == first ? Result<void>() : change(record.id, record.local);
    }

    Result<void> change(const RecordId &id, const std::optional<Fields> &fields)
    {
        TRY_ASSIGN(const Record stored, m_writer.visibleRecord(id));
        TRY_ASSIGN(const auto pending, m_writer.pendingOperations(id));
        return m_writer.write(m_transaction, stored, {fields, stored.fields, serverVersion(stored)}, pending);
    }

    /// Queues the local state of the stored \p record in an operation that the server rejects, and that is
    /// never merged.
    Result<void> raiseConflict(const CarriedRecord &record)
    {
        ++m_report.conflicting;
        TRY_ASSIGN(const auto stored, m_context.records.find(record.id));
        // A conflict has only one local side.
        if (m_context.account.isLocalOnly() || stored->sync.state == SyncState::Conflict)
            return saveRevision(record, record.local);
        const RevisionReason reason = record.local ? RevisionReason::Edited : RevisionReason::Deleted;
        TRY(m_context.updateLocalState(m_transaction, *stored, record.local, reason));
        Operation operation = makeOperation(
            stored->collection, record.local ? OperationType::Update : OperationType::Delete, record.id,
            record.local, noVersion, stored->fields, m_context.random, m_context.clock.now());
        operation.mayExistOnServer = true;
        TRY(m_context.queue.append(m_transaction, operation));
        return m_context.updateSyncStatus(m_transaction, record.id, reason);
    }

    Result<void> saveRevision(const CarriedRecord &record, const std::optional<Fields> &fields)
    {
        if (!fields)
            return {};
        return m_context.revisions.append(m_transaction, {collectionOf(record), record.id, *fields},
                                          RevisionReason::Merged, m_context.clock.now());
    }

    StoreContext &m_context;
    Transaction &m_transaction;
    CarryReport &m_report;
    MutationWriter m_writer;
};

Result<void> prepareCarriedRecord(const Schema &schema, CarriedRecord &record)
{
    for (std::optional<Fields> *state : {&record.local, &record.server}) {
        if (!*state)
            continue;
        const Collection *collection = schema.find(record.collection);
        if (!collection)
            return Error{ErrorKind::InvalidArgument,
                         u"the schema has no collection \"%1\""_s.arg(record.collection)};
        const auto prepared = prepareFields(*collection, **state);
        if (!prepared)
            return Error{ErrorKind::InvalidArgument, u"the record %1 is invalid: %2"_s.arg(
                                                         record.id.toString(), prepared.error().detail)};
        *state = *prepared;
    }
    return {};
}

} // namespace

Result<CarryReport> carryRecords(const DatabaseHandle &database, QList<CarriedRecord> records,
                                 const Progress &progress)
{
    TRY_ASSIGN(const auto context, StoreContext::open(database));
    for (CarriedRecord &record : records) {
        TRY(progress.check());
        TRY(prepareCarriedRecord(database.schema, record));
    }
    CarryReport report;
    for (qsizetype offset = 0; offset < records.size(); offset += recordsPerTransaction) {
        TRY(progress.report({offset, double(offset) / double(records.size())}));
        const QList<CarriedRecord> batch = records.mid(offset, recordsPerTransaction);
        TRY(runInTransaction(*context->connection, [&](Transaction &transaction) -> Result<void> {
            RecordCarrier carrier(*context, transaction, report);
            for (const CarriedRecord &record : batch)
                TRY(carrier.carry(record));
            return {};
        }));
        context->connection->yieldWriteLock();
    }
    return report;
}

} // namespace daybook
