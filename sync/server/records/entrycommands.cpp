#include "sync/server/records/entrycommands.h"

#include "sync/protocol/endpoints.h"
#include "sync/protocol/fingerprint.h"
#include "sync/server/common/response.h"
#include "sync/testhooks/failpoint.h"

#include <QUuid>

namespace daybook::server {
namespace {

OperationResult acceptedResult(int status, const StoredEntry &entry)
{
    ServerResponse response = jsonResponse(status, encodeEntry(entry.resource));
    if (status == 201)
        response.headers.emplaceBack("Location", path::entry(entry.resource.clientEntryId));
    response.headers.emplaceBack("ETag", entityTag(entry.resource.version));
    return {response, entry.resource.entryId, entry.resource.version};
}

OperationResult deletedResult(const StoredEntry &tombstone)
{
    return {{204, {}, {{"ETag", entityTag(tombstone.resource.version)}}, {}},
            tombstone.resource.entryId,
            tombstone.resource.version};
}

OperationResult rejectedResult(ProblemCode code, const char *detail, const std::optional<StoredEntry> &entry)
{
    Problem problem{code, QString::fromLatin1(detail)};
    if (!entry)
        return {problemResponse(problem), {}, 0};
    problem.current = currentEntry(*entry);
    return {problemResponse(problem), entry->resource.entryId, entry->resource.version};
}

/// Returns whether \p entry already has the content that the create or update \p operation requests.
bool hasSameContent(const StoredEntry &entry, const EntryOperation &operation)
{
    return fingerprint(operation.type, operation.entryId, &entry.resource.fields) == operation.fingerprint;
}

void writeEntry(EntryRepository &entries, StoredEntry &entry)
{
    entries.write(entry);
    failpoint(Failpoint::ServerEntryWritten);
}

OperationResult createEntry(EntryRepository &entries, const std::optional<StoredEntry> &existing,
                            const EntryOperation &operation, Instant now)
{
    if (existing && !existing->deleted && hasSameContent(*existing, operation))
        return acceptedResult(200, *existing);
    if (existing)
        return rejectOperation(operation.type, existing);
    StoredEntry entry{.resource = {.entryId = QUuid::createUuid().toString(QUuid::WithoutBraces),
                                   .clientEntryId = operation.entryId,
                                   .version = 1,
                                   .fields = operation.fields,
                                   .createdAt = now,
                                   .updatedAt = now},
                      .lastOperationId = operation.id};
    writeEntry(entries, entry);
    return acceptedResult(201, entry);
}

StoredEntry nextVersion(StoredEntry entry, const EntryOperation &operation, Instant now)
{
    entry.resource.version += 1;
    entry.resource.updatedAt = now;
    entry.lastOperationId = operation.id;
    return entry;
}

/// Updates the entry. A deleted entry is restored; the caller has checked that If-Match names the tombstone's
/// version.
OperationResult updateEntry(EntryRepository &entries, const StoredEntry &existing,
                            const EntryOperation &operation, Instant now)
{
    StoredEntry entry = nextVersion(existing, operation, now);
    entry.deleted = false;
    entry.resource.fields = operation.fields;
    writeEntry(entries, entry);
    return acceptedResult(200, entry);
}

OperationResult deleteEntry(EntryRepository &entries, const StoredEntry &existing,
                            const EntryOperation &operation, Instant now)
{
    StoredEntry tombstone = nextVersion(existing, operation, now);
    tombstone.deleted = true;
    tombstone.resource.fields = {}; // Tombstones keep no user data.
    writeEntry(entries, tombstone);
    return deletedResult(tombstone);
}

} // namespace

std::optional<OperationResult> executeOperation(EntryRepository &entries, const EntryOperation &operation,
                                                Instant now)
{
    const std::optional<StoredEntry> existing = entries.find(operation.entryId);
    const bool isDelete = operation.type == OperationType::DeleteEntry;
    if (existing && existing->lastOperationId == operation.id) {
        if (existing->deleted != isDelete || (!isDelete && !hasSameContent(*existing, operation)))
            return std::nullopt;
        return confirmOperation(*existing);
    }
    if (operation.type == OperationType::CreateEntry)
        return createEntry(entries, existing, operation, now);
    const bool versionMatches =
        existing && existing->resource.version == std::get<qint64>(operation.expectedVersion);
    if (!versionMatches || (isDelete && existing->deleted))
        return rejectOperation(operation.type, existing);
    return isDelete ? deleteEntry(entries, *existing, operation, now)
                    : updateEntry(entries, *existing, operation, now);
}

OperationResult confirmOperation(const StoredEntry &entry)
{
    return entry.deleted ? deletedResult(entry) : acceptedResult(200, entry);
}

OperationResult rejectOperation(OperationType type, const std::optional<StoredEntry> &entry)
{
    if (!entry)
        return rejectedResult(ProblemCode::EntryNotFound, "The entry does not exist.", entry);
    if (entry->deleted)
        return rejectedResult(ProblemCode::EntryDeleted, "The entry has been deleted.", entry);
    if (type == OperationType::CreateEntry)
        return rejectedResult(ProblemCode::ClientEntryIdTaken,
                              "An entry with this ID and different content already exists.", entry);
    return rejectedResult(ProblemCode::VersionConflict,
                          "The entry has changed since the version in If-Match.", entry);
}

ServerResponse readEntry(const EntryRepository &entries, const ClientEntryId &id)
{
    const std::optional<StoredEntry> entry = entries.find(id);
    if (!entry || entry->deleted)
        return rejectOperation(OperationType::UpdateEntry, entry).response;
    return acceptedResult(200, *entry).response;
}

} // namespace daybook::server
