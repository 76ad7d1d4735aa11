#pragma once

#include "sync/record/reference.h"

#include <QHash>

namespace daybook {

struct StoreContext;

/// The record to which a reference refers.
struct ReferenceTarget
{
    /// The SQL of ReferenceReader uses these values.
    enum State {
        Available = 0, ///< the server has the record and no deletion is queued, or the account is local-only
        Pending = 1,   ///< syncing will make the record available
        Failed = 2,    ///< the record is not available, and needs attention or is in conflict
        Missing = 3,   ///< see ReferencedRecord::isMissing
    };

    State state = Missing;
    std::optional<Record> record = {};         ///< the stored row, which may be a pending deletion
    std::optional<Revision> lastRevision = {}; ///< set only if the record is missing
};

/// Follows the references between the records of one account, in both directions.
///
/// The sync state that results from a reference is derived here and never stored, so no change of a target
/// has to update the records that refer to it.
///
/// The reader caches the targets, so discard it after a write. Use it only in the thread of its StoreContext.
class ReferenceReader
{
public:
    explicit ReferenceReader(const StoreContext &context) : m_context(context) {}

    Result<ReferenceTarget> target(const Reference &reference) const;
    /// Returns the record to which \p value of the reference \p field refers. It is empty for an absent
    /// value.
    Result<ReferencedRecord> referencedRecord(const Field &field, const FieldValue &value) const;
    Result<QMap<QString, ReferencedRecord>> referencedRecords(const Record &record) const;
    /// Sets Record::references and Record::waitingFor, and the status if a reference is broken.
    Result<void> complete(Record &record) const;
    /// Returns why \p reference, whose target has failed or is missing, is broken, as an Error::detail.
    Result<QString> problemOf(const Reference &reference) const;

    /// Returns the references in \p fields that keep them from being sent as a state of \p record. A
    /// reference that the server state of \p record contains never does.
    Result<QList<Reference>> blockingReferences(const Record &record, const Fields &fields) const;
    /// Returns the records whose unsynced change removes a reference to \p target from the server.
    Result<QList<RecordId>> formerReferrers(const Record &target) const;
    /// Returns \p ids and the records that refer to them, without duplicates.
    Result<QList<RecordId>> withReferrers(const QList<RecordId> &ids) const;
    /// Returns the records of all collections that have a reference to a missing record.
    Result<QList<RecordId>> orphans() const;

    // These functions return SQL expressions for a row of \p collection, which agree with complete().

    QString isOrphanSql(const Collection &collection) const;
    /// Selects the SyncState. \p storedSql selects the state that the operations cause.
    QString stateSql(const Collection &collection, const QString &storedSql) const;
    QString errorCodeSql(const Collection &collection) const;

private:
    QString targetStateSql(const Field &field, QLatin1StringView id) const;
    QString hasTargetSql(const Collection &collection, ReferenceTarget::State minState) const;
    QString ifBrokenSql(const Collection &collection, const QString &broken, const QString &intact) const;
    Result<QString> nameOf(const Reference &reference) const;
    Result<QString> awaitedName(const Record &record) const;

    const StoreContext &m_context;
    mutable QHash<std::pair<QString, RecordId>, ReferenceTarget> m_targets; ///< by collection and id
};

} // namespace daybook
