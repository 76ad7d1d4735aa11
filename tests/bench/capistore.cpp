#include "tests/bench/capistore.h"

namespace daybook {

namespace {

enum Statement { InsertEntry, InsertOperation };

} // namespace

Result<std::unique_ptr<CApiStore>> CApiStore::open(const QString &databasePath, AccountId account,
                                                   SearchIndex searchIndex)
{
    TRY_ASSIGN(
        auto database,
        CApiDatabase::open(
            databasePath, searchIndex == SearchIndex::Disabled ? "DROP TRIGGER entry_inserted" : "",
            {R"(INSERT INTO entries (account_id, local_id, value, recorded_at, recorded_offset, category, note,
    position, deleted, sync_state, sync_error) VALUES (?, ?, ?, ?, ?, ?, ?, ?, 0, 1, ''))",
             R"(INSERT INTO offline_operations (operation_id, account_id, local_entity_id, operation_type,
    payload_version, payload_json, payload_fingerprint, state, created_at, is_head)
VALUES (?, ?, ?, 1, ?, ?, ?, 0, ?, 1))"}));
    return std::unique_ptr<CApiStore>(new CApiStore(std::move(database), account));
}

Result<void> CApiStore::addEntry(const EntryFields &fields, const Operation &operation)
{
    const QByteArray entryId = operation.entryId.uuid().toRfc4122();
    const QByteArray operationId = operation.id.uuid().toRfc4122();
    const Utf8 category{fields.category.toUtf8()};
    const Utf8 note{fields.note.toUtf8()};
    const qint64 recordedAt = toEpochMilliseconds(fields.recordedAt.instant);
    constexpr qint64 positionsPerMs = 32768;
    const qint64 position = recordedAt * positionsPerMs + m_addedCount++ % positionsPerMs;

    TRY(m_database->begin());
    TRY(m_database->run(InsertEntry, m_account.key(), entryId, fields.value.thousandths(), recordedAt,
                        fields.recordedAt.utcOffset.count(), category, note, position));
    TRY(m_database->run(InsertOperation, operationId, m_account.key(), entryId, operation.payloadVersion,
                        operation.payload, operation.fingerprint, toEpochMilliseconds(operation.createdAt)));
    return m_database->commit();
}

} // namespace daybook
