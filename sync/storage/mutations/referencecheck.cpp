#include "sync/storage/mutations/referencecheck.h"

#include "sync/internal/errordetail.h"
#include "sync/storage/mutations/mutationwriter.h"
#include "sync/storage/tables/referencereader.h"

namespace daybook {

namespace {

/// Returns true if \p record is invalid without \p reference, so that SendOrder cannot send the reference
/// later.
bool isIndispensable(const Record &record, const Reference &reference)
{
    return !withoutReferencesTo(record.collection, record.fields, reference.target);
}

/// Returns true if a path of indispensable references leads from \p start to the record \p id, through
/// records that the server lacks.
Result<bool> requiresRecord(const ReferenceReader &reader, const Reference &start, const RecordId &id)
{
    QList<Reference> open{start};
    QSet<RecordId> visited;
    while (!open.isEmpty()) {
        const Reference reference = open.takeLast();
        TRY_ASSIGN(const ReferenceTarget target, reader.target(reference));
        const std::optional<Record> &record = target.record;
        if (!record || record->deleted || existsOnServer(record->server) || visited.contains(record->id))
            continue;
        if (record->id == id)
            return true;
        visited += record->id;
        for (const auto references = referencesIn(record->collection, record->fields);
             const Reference &next : references) {
            if (isIndispensable(*record, next))
                open.append(next);
        }
    }
    return false;
}

Result<void> checkSavedRecord(const ReferenceReader &reader, const Record &record, const Fields &before)
{
    for (const auto references = referencesIn(record.collection, record.fields);
         const Reference &reference : references) {
        // An orphan stays editable.
        if (const QString &name = reference.field.name; record.fields.value(name) != before.value(name)) {
            TRY_ASSIGN(const ReferenceTarget target, reader.target(reference));
            if (target.state == ReferenceTarget::Missing) {
                TRY_ASSIGN(const QString problem, reader.problemOf(reference));
                return Error{ErrorKind::InvalidArgument, problem, clientcode::brokenReference};
            }
        }
        TRY_ASSIGN(const bool isCycle,
                   isIndispensable(record, reference) ? requiresRecord(reader, reference, record.id) : false);
        if (isCycle)
            return Error{
                ErrorKind::InvalidArgument,
                errorDetail(QT_TRANSLATE_NOOP("Error", "the %1 closes a cycle of required references, so the "
                                                       "server could not receive any of these records first"))
                    .arg(reference.field.name)};
    }
    return {};
}

} // namespace

Result<void> checkSavedReferences(const StoreContext &context, const QList<RecordChange> &changes)
{
    const ReferenceReader reader(context);
    TRY_ASSIGN(auto records, context.records.findAll(idsOf(changes)));
    for (const RecordChange &change : changes) {
        // The first change of a record has its state before the transaction.
        const Record record = records.take(change.id);
        if (!record.deleted)
            TRY(checkSavedRecord(reader, record, change.before.value_or(Fields())));
    }
    return {};
}

} // namespace daybook
