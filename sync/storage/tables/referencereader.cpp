#include "sync/storage/tables/referencereader.h"

#include "sync/internal/errordetail.h"
#include "sync/storage/queue/coalescing.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/tables/downloadstate.h"
#include "sync/storage/tables/storecontext.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// A reference field, and the table that has it.
struct ReferenceColumn
{
    Field field;
    QString table;  ///< quoted
    QString column; ///< quoted
};

QList<ReferenceColumn> referenceColumns(const QList<Collection> &collections)
{
    QList<ReferenceColumn> columns;
    for (const Collection &collection : collections) {
        for (const Field &field : collection.fields) {
            if (field.type == Field::Reference)
                columns.append({field, u'"' + collection.name + u'"',
                                u'"' + CollectionTable::columnsOf(field).constFirst().name + u'"'});
        }
    }
    return columns;
}

Result<RecordId> readReferrerId(const Statement &row) { return row.id<RecordId>(0); }

QString labeledName(const QString &label, const ReferencedRecord &record)
{
    const QString text = record.displayText();
    return text.isEmpty() ? label : u"%1 \"%2\""_s.arg(label, text);
}

/// Returns the untranslated message for a \p target that has failed or is missing.
const char *problemMessage(const ReferenceTarget &target)
{
    constexpr const char *deletedElsewhere =
        QT_TRANSLATE_NOOP("Error", "the %1 has been deleted on another device");
    if (target.state == ReferenceTarget::Failed) {
        const Record &record = *target.record;
        if (record.sync.state == SyncState::NeedsAttention && !record.sync.nextAttemptAt)
            return QT_TRANSLATE_NOOP("Error", "the server has rejected the %1");
        const bool isDeletedOnServer = record.server && record.server->deleted;
        return record.sync.state == SyncState::Conflict && isDeletedOnServer
                   ? deletedElsewhere
                   : QT_TRANSLATE_NOOP("Error", "the %1 cannot be synced");
    }
    if (!target.lastRevision)
        return QT_TRANSLATE_NOOP("Error", "the %1 does not exist");
    switch (target.lastRevision->reason) {
    case RevisionReason::ChangedRemotely: return deletedElsewhere;
    case RevisionReason::Discarded: return QT_TRANSLATE_NOOP("Error", "the %1 has been discarded");
    default: return QT_TRANSLATE_NOOP("Error", "the %1 has been deleted");
    }
}

} // namespace

// --- From a record to its targets ------------------------------------------------------------------------

Result<ReferenceTarget> ReferenceReader::target(const Reference &reference) const
{
    const std::pair key(reference.field.target, reference.target);
    if (const auto cached = m_targets.constFind(key); cached != m_targets.cend())
        return *cached;
    TRY_ASSIGN(const qint64 state,
               selectOne(*m_context.connection, "SELECT "_L1 + targetStateSql(reference.field, "@id"_L1),
                         readNumber, reference.target));
    ReferenceTarget found{ReferenceTarget::State(state)};
    TRY_ASSIGN(auto rows, m_context.records.findAll(m_context.records.table({reference.field.target}),
                                                    {reference.target}));
    if (!rows.isEmpty())
        found.record = rows.takeFirst();
    if (found.state == ReferenceTarget::Missing) {
        TRY_ASSIGN(const auto deletion, m_context.revisions.deletionOf(reference.target));
        TRY_ASSIGN(const auto revisions, m_context.revisions.revisionsOf(reference.target, 1));
        if (deletion && deletion->collection == reference.field.target)
            found.lastRevision = revisions.value(0);
    }
    return *m_targets.insert(key, found);
}

Result<ReferencedRecord> ReferenceReader::referencedRecord(const Field &field, const FieldValue &value) const
{
    const auto id = RecordId::fromString(field.toVariant(value).toString());
    if (!id)
        return ReferencedRecord();
    TRY_ASSIGN(const ReferenceTarget found, target({field, *id}));
    const Collection &collection = *m_context.schema.find(field.target);
    return ReferencedRecord{
        collection, found.record ? found.record->fields : found.lastRevision.value_or(Revision()).fields,
        displayFieldOf(field, collection), found.state == ReferenceTarget::Missing};
}

Result<QMap<QString, ReferencedRecord>> ReferenceReader::referencedRecords(const Record &record) const
{
    QMap<QString, ReferencedRecord> records;
    for (const auto references = referencesIn(record.collection, record.fields);
         const Reference &reference : references) {
        const QString &name = reference.field.name;
        TRY_ASSIGN(records[name], referencedRecord(reference.field, record.fields.value(name)));
    }
    return records;
}

Result<void> ReferenceReader::complete(Record &record) const
{
    TRY_ASSIGN(record.references, referencedRecords(record));
    if (record.sync.state == SyncState::Conflict)
        return {};
    const auto references =
        record.deleted ? QList<Reference>() : referencesIn(record.collection, record.fields);
    for (const Reference &reference : references) {
        TRY_ASSIGN(const ReferenceTarget found, target(reference));
        // The record's own failure takes precedence over that of a target, which may be caused by it.
        const bool hasFailed = record.sync.state == SyncState::NeedsAttention;
        if (found.state < (hasFailed ? ReferenceTarget::Missing : ReferenceTarget::Failed))
            continue;
        record.sync = {SyncState::NeedsAttention, clientcode::brokenReference, {}};
        TRY_ASSIGN(const QString problem, problemOf(reference));
        record.rejectionReason =
            errorDetail(QT_TRANSLATE_NOOP("Error", "The record needs attention: %1.")).arg(problem);
        return {};
    }
    if (isUnsynced(record.sync.state) && record.sync.state != SyncState::NeedsAttention &&
        record.sync.state != SyncState::Sending) {
        TRY_ASSIGN(record.waitingFor, awaitedName(record));
    }
    return {};
}

Result<QString> ReferenceReader::problemOf(const Reference &reference) const
{
    TRY_ASSIGN(const ReferenceTarget found, target(reference));
    TRY_ASSIGN(const QString name, nameOf(reference));
    return errorDetail(problemMessage(found)).arg(name);
}

/// Returns the field and the display text of \p reference, such as `site "North"`.
Result<QString> ReferenceReader::nameOf(const Reference &reference) const
{
    TRY_ASSIGN(const auto referenced, referencedRecord(reference.field, reference.target.toString()));
    return labeledName(reference.field.name, referenced);
}

/// Returns Record::waitingFor.
Result<QString> ReferenceReader::awaitedName(const Record &record) const
{
    if (record.deleted) {
        TRY_ASSIGN(const auto referrers, formerReferrers(record));
        TRY_ASSIGN(const auto referrer,
                   referrers.isEmpty() ? std::optional<Record>() : m_context.records.find(referrers.first()));
        return referrer ? labeledName(referrer->collection.name, {referrer->collection, referrer->fields,
                                                                  displayFieldOf({}, referrer->collection)})
                        : QString();
    }
    TRY_ASSIGN(const auto blocking, blockingReferences(record, record.fields));
    for (const Reference &reference : blocking) {
        // If two records refer to each other, the one that can omit its reference is sent first.
        TRY_ASSIGN(const ReferenceTarget found, target(reference));
        const bool isMutual = !record.server && found.record &&
                              refersTo(found.record->collection, found.record->fields, record.id);
        if (!isMutual || !withoutReferencesTo(record.collection, record.fields, reference.target))
            return nameOf(reference);
    }
    return QString();
}

Result<QList<Reference>> ReferenceReader::blockingReferences(const Record &record, const Fields &fields) const
{
    QList<Reference> blocking;
    for (const auto references = referencesIn(record.collection, fields);
         const Reference &reference : references) {
        if (existsOnServer(record.server) &&
            refersTo(record.collection, record.server->fields, reference.target))
            continue;
        TRY_ASSIGN(const ReferenceTarget found, target(reference));
        if (found.state != ReferenceTarget::Available)
            blocking.append(reference);
    }
    return blocking;
}

// --- From a target to its referrers ----------------------------------------------------------------------

Result<QList<RecordId>> ReferenceReader::formerReferrers(const Record &target) const
{
    QList<RecordId> ids;
    for (const auto columns = referenceColumns(m_context.schema.collections);
         const auto &[field, table, column] : columns) {
        if (field.target != target.collection.name)
            continue;
        // server_fields is NULL if the server state has the local values, or if the create is unacknowledged.
        const QString sql =
            u"SELECT local_id FROM %1 WHERE account_id = @account AND %2 = @id "
            "AND deleted = 1 AND server_fields IS NULL AND server_deleted = 0 UNION ALL "
            "SELECT local_id FROM %1 WHERE account_id = @account AND server_fields NOTNULL AND %3 = @text "
            "AND (deleted = 1 OR %2 IS NOT @id) AND server_deleted = 0"_s.arg(
                table, column, CollectionTable::serverReferenceSql(field));
        TRY_ASSIGN(const auto found, selectAll(*m_context.connection, sql, readReferrerId,
                                               m_context.account.id, target.id, target.id.toString()));
        ids += found;
    }
    ids.removeAll(target.id);
    return ids;
}

Result<QList<RecordId>> ReferenceReader::withReferrers(const QList<RecordId> &ids) const
{
    QList<RecordId> all = ids;
    QSet<RecordId> known(ids.begin(), ids.end());
    for (const auto columns = referenceColumns(m_context.schema.collections);
         const ReferenceColumn &reference : columns) {
        // Without the hint, SQLite scans the account's records instead of looking up 50 ids.
        const QString sql = u"SELECT local_id FROM %1 WHERE account_id = ? AND unlikely(%2 IN (@ids))"_s.arg(
            reference.table, reference.column);
        TRY_ASSIGN(const auto referrers,
                   selectByIds(*m_context.connection, sql, readReferrerId, m_context.account.id, ids));
        for (const RecordId &id : referrers) {
            if (!known.contains(id))
                all.append(*known.insert(id));
        }
    }
    return all;
}

Result<QList<RecordId>> ReferenceReader::orphans() const
{
    QList<RecordId> ids;
    for (const CollectionTable &table : m_context.records.tables()) {
        const QString sql = u"SELECT local_id FROM %1 WHERE account_id = ? AND %2"_s.arg(
            table.name(), isOrphanSql(table.collection()));
        TRY_ASSIGN(const auto found,
                   selectAll(*m_context.connection, sql, readReferrerId, m_context.account.id));
        ids += found;
    }
    return ids;
}

// --- SQL -------------------------------------------------------------------------------------------------

/// Selects the ReferenceTarget::State of the record \p id in the target of \p field. The numbers are the
/// stored values of SyncState and OperationType.
QString ReferenceReader::targetStateSql(const Field &field, QLatin1StringView id) const
{
    // The change feed can deliver a record before its target, so an unknown id is missing only after the last
    // page.
    // A target that the descriptor rejects has no row, but exists on the server.
    return uR"(ifnull((SELECT CASE WHEN _target.deleted THEN 3 WHEN _target.sync_state IN (0, 7) THEN 0
WHEN _target.version NOTNULL AND NOT _target.server_deleted AND NOT EXISTS (SELECT 1 FROM offline_operations
    INDEXED BY operations_of_record WHERE account_id = %2 AND local_entity_id = %3 AND operation_type = 3) THEN 0
WHEN _target.sync_state IN (5, 6) THEN 2 ELSE 1 END
FROM "%1" AS _target WHERE _target.account_id = %2 AND _target.local_id = %3),
CASE WHEN EXISTS (SELECT 1 FROM invalid_records WHERE account_id = %2 AND local_id = %3 AND collection = '%1') THEN 0
WHEN %4 OR EXISTS (SELECT 1 FROM record_tombstones WHERE account_id = %2 AND local_id = %3) THEN 3 ELSE 1 END))"_s
        .arg(field.target, QString::number(m_context.account.id.key()), id,
             m_context.account.isLocalOnly() ? u"1"_s : isDownloadCompleteSql(m_context.account.id));
}

/// Selects whether a reference has a target in \p minState or a later state. Examines each target only once.
QString ReferenceReader::hasTargetSql(const Collection &collection, ReferenceTarget::State minState) const
{
    QStringList terms;
    for (const auto columns = referenceColumns({collection}); const auto &[field, table, column] : columns) {
        // LIMIT keeps SQLite from moving the outer condition before DISTINCT.
        terms += u"%1 IN (SELECT _id FROM (SELECT DISTINCT %1 AS _id FROM %2 WHERE account_id = %3 AND %1 "
                 u"NOTNULL LIMIT -1) "
                 "WHERE %4 >= %5)"_s.arg(column, table, QString::number(m_context.account.id.key()),
                                         targetStateSql(field, "_id"_L1), QString::number(minState));
    }
    return terms.isEmpty() ? QString() : u'(' + terms.join(" OR "_L1) + u')';
}

QString ReferenceReader::ifBrokenSql(const Collection &collection, const QString &broken,
                                     const QString &intact) const
{
    const QString isBroken = hasTargetSql(collection, ReferenceTarget::Failed);
    if (isBroken.isEmpty())
        return intact;
    return u"iif(deleted = 0 AND CASE sync_state WHEN 6 THEN 0 WHEN 5 THEN %1 ELSE %2 END, %3, %4)"_s.arg(
        isOrphanSql(collection), isBroken, broken, intact);
}

QString ReferenceReader::isOrphanSql(const Collection &collection) const
{
    const QString sql = hasTargetSql(collection, ReferenceTarget::Missing);
    return sql.isEmpty() ? u"0"_s : sql;
}

QString ReferenceReader::stateSql(const Collection &collection, const QString &storedSql) const
{
    return ifBrokenSql(collection, QString::number(int(SyncState::NeedsAttention)), storedSql);
}

QString ReferenceReader::errorCodeSql(const Collection &collection) const
{
    return ifBrokenSql(collection, u"'%1'"_s.arg(clientcode::brokenReference), u"sync_error"_s);
}

} // namespace daybook
