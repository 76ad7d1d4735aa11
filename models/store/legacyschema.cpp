#include "models/store/legacyschema.h"

#include "models/entry/entry.h"
#include "sync/protocol/fieldcodec.h"
#include "sync/sql/statement.h"
#include "sync/store/migrator.h"

#include <array>
#include <span>
#include <utility>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

// The statements of versions 1 to 8 have been released and must not change.

const char *const v1Tables[] = {
    R"(CREATE TABLE meta (
    key TEXT PRIMARY KEY,
    value TEXT NOT NULL
) STRICT, WITHOUT ROWID)",
    R"(INSERT INTO meta VALUES ('install_id', lower(hex(randomblob(16)))))",

    R"(CREATE TABLE accounts (
    account_id INTEGER PRIMARY KEY,
    server_origin TEXT NOT NULL, -- empty: the local-only account
    server_account_id TEXT NOT NULL,
    username TEXT NOT NULL,
    display_name TEXT NOT NULL,
    signed_in INTEGER NOT NULL,
    sign_in_number INTEGER NOT NULL DEFAULT 0, -- rises with every sign-in
    change_cursor TEXT NOT NULL DEFAULT '',
    blocked_until INTEGER,
    blocked_reason TEXT NOT NULL DEFAULT '',
    probe_step INTEGER NOT NULL DEFAULT 0,
    UNIQUE (server_origin, server_account_id)
) STRICT)",
    R"(INSERT INTO accounts (account_id, server_origin, server_account_id, username, display_name, signed_in)
VALUES (1, '', '', '', '', 0))",

    // Holds the local state, the last known server state and the sync status. The server columns are NULL
    // until the first acknowledgment.
    R"(CREATE TABLE entries (
    account_id INTEGER NOT NULL REFERENCES accounts,
    local_id BLOB NOT NULL, -- clientEntryId, 16 bytes
    value INTEGER NOT NULL, -- thousandths
    recorded_at INTEGER NOT NULL, -- milliseconds since 1970, UTC
    recorded_offset INTEGER NOT NULL, -- minutes
    category TEXT NOT NULL,
    note TEXT NOT NULL,
    deleted INTEGER NOT NULL, -- shown as gone, while an operation about it is unfinished
    server_id TEXT,
    version INTEGER,
    server_value INTEGER,
    server_recorded_at INTEGER,
    server_recorded_offset INTEGER,
    server_category TEXT,
    server_note TEXT,
    server_deleted INTEGER,
    sync_state INTEGER NOT NULL,
    sync_error TEXT NOT NULL,
    next_attempt_at INTEGER,
    PRIMARY KEY (account_id, local_id)
) STRICT)",
    R"(CREATE INDEX entries_shown ON entries (account_id, recorded_at DESC, local_id) WHERE deleted = 0)",
    R"(CREATE INDEX entries_by_category ON entries (account_id, category, recorded_at DESC, local_id)
WHERE deleted = 0)",
    R"(CREATE INDEX entries_not_synced ON entries (account_id, recorded_at DESC, local_id)
WHERE deleted = 0 AND sync_state BETWEEN 1 AND 6)",
    // Includes deleted entries, because a rejected or conflicting deletion also needs attention.
    R"(CREATE INDEX entries_needing_attention ON entries (account_id, recorded_at DESC, local_id)
WHERE sync_state = 5)",
    R"(CREATE INDEX entries_in_conflict ON entries (account_id, recorded_at DESC, local_id)
WHERE sync_state = 6)",

    // Holds the state of an entry before each change that overwrote a value. Never sent to the server.
    R"(CREATE TABLE entry_history (
    history_id INTEGER PRIMARY KEY,
    account_id INTEGER NOT NULL REFERENCES accounts,
    local_id BLOB NOT NULL,
    reason INTEGER NOT NULL,
    replaced_at INTEGER NOT NULL,
    version INTEGER,
    value INTEGER NOT NULL,
    recorded_at INTEGER NOT NULL,
    recorded_offset INTEGER NOT NULL,
    category TEXT NOT NULL,
    note TEXT NOT NULL
) STRICT)",
    R"(CREATE INDEX history_of_entry ON entry_history (account_id, local_id))",

    // is_head is 1 if the entry has no earlier unfinished operation. It is stored so that the search for
    // ready operations does not scan blocked operations.
    R"(CREATE TABLE offline_operations (
    seq INTEGER PRIMARY KEY, -- the order of intents
    operation_id BLOB NOT NULL UNIQUE, -- 16 bytes
    account_id INTEGER NOT NULL REFERENCES accounts,
    entity_type INTEGER NOT NULL DEFAULT 1, -- 1: entry
    local_entity_id BLOB NOT NULL,
    operation_type INTEGER NOT NULL,
    payload_version INTEGER NOT NULL,
    payload_json BLOB NOT NULL, -- the request body, byte for byte; empty for a delete
    payload_fingerprint BLOB NOT NULL, -- 32 bytes
    base_version INTEGER,
    base_json BLOB,
    state INTEGER NOT NULL,
    is_head INTEGER NOT NULL,
    attempt_count INTEGER NOT NULL DEFAULT 0,
    first_attempt_at INTEGER,
    wait_started_at INTEGER,
    wait_length INTEGER NOT NULL DEFAULT 0,
    lease_owner TEXT,
    lease_expires_at INTEGER,
    last_error_code TEXT NOT NULL DEFAULT '',
    last_error_detail TEXT NOT NULL DEFAULT '',
    superseded_by BLOB, -- empty also where nothing had to be sent instead
    created_at INTEGER NOT NULL,
    completed_at INTEGER
) STRICT)",
    // Separate indexes keep the lookup of an entry's unfinished operations fast, however many are finished.
    R"(CREATE INDEX operations_unfinished_of_entry ON offline_operations (account_id, local_entity_id)
WHERE state <= 5)",
    R"(CREATE INDEX operations_finished_of_entry ON offline_operations (account_id, local_entity_id)
WHERE state > 5)",
    R"(CREATE INDEX operations_pending ON offline_operations (account_id, is_head) WHERE state = 0)",
    R"(CREATE UNIQUE INDEX operations_sending ON offline_operations (account_id, local_entity_id)
WHERE state = 1)",
    R"(CREATE INDEX operations_by_wait_end
ON offline_operations (account_id, wait_started_at + wait_length, created_at) WHERE state = 2)",
    R"(CREATE INDEX operations_by_wait_start
ON offline_operations (account_id, wait_started_at) WHERE state = 2)",
    R"(CREATE INDEX operations_parked ON offline_operations (account_id, state) WHERE state BETWEEN 3 AND 5)",
    R"(CREATE INDEX operations_finished ON offline_operations (account_id, state, completed_at)
WHERE completed_at IS NOT NULL)",

    R"(CREATE TABLE operation_attempts (
    operation_id BLOB NOT NULL REFERENCES offline_operations (operation_id) ON DELETE CASCADE,
    attempt_no INTEGER NOT NULL, -- from 1
    account_id INTEGER NOT NULL REFERENCES accounts,
    trigger INTEGER NOT NULL,
    started_at INTEGER NOT NULL,
    finished_at INTEGER, -- NULL while under way
    result INTEGER,
    http_status INTEGER NOT NULL DEFAULT 0,
    error_code TEXT NOT NULL DEFAULT '',
    replayed INTEGER NOT NULL DEFAULT 0,
    charged INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (operation_id, attempt_no)
) STRICT, WITHOUT ROWID)",
};

/// Makes the list order the row id of `entries`. A page of the list is then a range of adjacent rows, and the
/// search index returns its matches in the same order.
const char *const v2PositionsAndSearch[] = {
    R"(CREATE TABLE placed_entries (
    position INTEGER PRIMARY KEY, -- recorded_at * 32768 and what tells entries of one millisecond apart
    account_id INTEGER NOT NULL REFERENCES accounts,
    local_id BLOB NOT NULL, -- clientEntryId, 16 bytes
    value INTEGER NOT NULL, -- thousandths
    recorded_at INTEGER NOT NULL, -- milliseconds since 1970, UTC
    recorded_offset INTEGER NOT NULL, -- minutes
    category TEXT NOT NULL,
    note TEXT NOT NULL,
    deleted INTEGER NOT NULL, -- shown as gone, while an operation about it is unfinished
    server_id TEXT,
    version INTEGER,
    server_value INTEGER,
    server_recorded_at INTEGER,
    server_recorded_offset INTEGER,
    server_category TEXT,
    server_note TEXT,
    server_deleted INTEGER,
    sync_state INTEGER NOT NULL,
    sync_error TEXT NOT NULL,
    next_attempt_at INTEGER
) STRICT)",
    // Assigns each entry the lowest free position for its timestamp. More than 32768 entries in one
    // millisecond overflow into the following milliseconds.
    R"(INSERT INTO placed_entries SELECT
    number + max(recorded_at * 32768 - number) OVER (ORDER BY number),
    account_id, local_id, value, recorded_at, recorded_offset, category, note, deleted,
    server_id, version, server_value, server_recorded_at, server_recorded_offset, server_category, server_note,
    server_deleted, sync_state, sync_error, next_attempt_at
FROM (SELECT *, row_number() OVER (ORDER BY recorded_at, local_id DESC, account_id) AS number FROM entries))",
    R"(DROP TABLE entries)", // Also drops its indexes.
    R"(ALTER TABLE placed_entries RENAME TO entries)",
    R"(CREATE UNIQUE INDEX entries_by_id ON entries (account_id, local_id))",
    // Every index implicitly ends with the row id, which is the position.
    R"(CREATE INDEX entries_shown ON entries (account_id) WHERE deleted = 0)",
    R"(CREATE INDEX entries_by_category ON entries (account_id, category) WHERE deleted = 0)",
    R"(CREATE INDEX entries_not_synced ON entries (account_id) WHERE deleted = 0 AND sync_state BETWEEN 1 AND 6)",
    // Includes deleted entries, because a rejected or conflicting deletion also needs attention.
    R"(CREATE INDEX entries_needing_attention ON entries (account_id) WHERE sync_state = 5)",
    R"(CREATE INDEX entries_by_cause ON entries (account_id, sync_error) WHERE sync_state = 5)",
    R"(CREATE INDEX entries_in_conflict ON entries (account_id) WHERE sync_state = 6)",

    // The indexed text is the category and the note, plus the account id prefixed with U+E000. The prefix
    // indexes prevent FTS5 from collecting all matches of a common prefix for each page.
    R"(CREATE VIEW entry_words AS
SELECT position, char(57344) || account_id || ' ' || category || ' ' || note AS words FROM entries)",
    R"(CREATE VIRTUAL TABLE entries_search USING fts5 (words,
    content = 'entry_words', content_rowid = 'position', detail = none, columnsize = 0,
    prefix = '1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16',
    tokenize = "unicode61 remove_diacritics 2 categories 'L* M* N* Co So'"))",
    R"(INSERT INTO entries_search (entries_search) VALUES ('rebuild'))",
    R"(CREATE TRIGGER entry_inserted AFTER INSERT ON entries BEGIN
    INSERT INTO entries_search (rowid, words)
        VALUES (new.position, char(57344) || new.account_id || ' ' || new.category || ' ' || new.note);
END)",
    R"(CREATE TRIGGER entry_deleted AFTER DELETE ON entries BEGIN
    INSERT INTO entries_search (entries_search, rowid, words)
        VALUES ('delete', old.position, char(57344) || old.account_id || ' ' || old.category || ' ' || old.note);
END)",
    R"(CREATE TRIGGER entry_changed AFTER UPDATE OF position, account_id, category, note ON entries
WHEN (old.position, old.account_id, old.category, old.note)
    IS NOT (new.position, new.account_id, new.category, new.note) BEGIN
    INSERT INTO entries_search (entries_search, rowid, words)
        VALUES ('delete', old.position, char(57344) || old.account_id || ' ' || old.category || ' ' || old.note);
    INSERT INTO entries_search (rowid, words)
        VALUES (new.position, char(57344) || new.account_id || ' ' || new.category || ' ' || new.note);
END)",
};

const char *const v3CancelFlag[] = {
    R"(ALTER TABLE offline_operations ADD COLUMN discard_wanted INTEGER NOT NULL DEFAULT 0)",
    // Finished operations in queue order, with their completion time.
    R"(CREATE INDEX operations_to_purge ON offline_operations (account_id, seq, completed_at) WHERE state > 5)",
};

const char *const v4ServerEpochs[] = {
    // server_epoch increases when the server's database has been restored, which invalidates all known
    // versions. compared_epoch is the last epoch for which the full resync is complete.
    R"(ALTER TABLE accounts ADD COLUMN server_epoch INTEGER NOT NULL DEFAULT 0)",
    R"(ALTER TABLE accounts ADD COLUMN compared_epoch INTEGER NOT NULL DEFAULT 0)",
    // Counts the responses that reported a deletion. A page of changes requested earlier may still contain
    // the deleted entry.
    R"(ALTER TABLE accounts ADD COLUMN removals INTEGER NOT NULL DEFAULT 0)",
    R"(ALTER TABLE entries ADD COLUMN server_epoch INTEGER NOT NULL DEFAULT 0)", // The epoch of `version`.
};

/// Indexing all prefix lengths took three quarters of the index size. Other lengths are now expanded to the
/// next indexed length.
const char *const v5FtsPrefixes[] = {
    R"(DROP TABLE entries_search)",
    R"(CREATE VIRTUAL TABLE entries_search USING fts5 (words,
    content = 'entry_words', content_rowid = 'position', detail = none, columnsize = 0, prefix = '2 4 7',
    tokenize = "unicode61 remove_diacritics 2 categories 'L* M* N* Co So'"))",
    R"(INSERT INTO entries_search (entries_search) VALUES ('rebuild'))",
};

/// Stores when the throttling of an account started, so that it also ends if the clock is set back.
const char *const v6BlockStartTime[] = {R"(ALTER TABLE accounts ADD COLUMN blocked_at INTEGER)"};

const char *const v7CountIndexes[] = {
    // For awaitingResponseCount(), which is polled during sign-out. Its cost must not depend on the number of
    // unsent operations.
    R"(CREATE INDEX operations_unanswered
ON offline_operations (account_id, state) WHERE state <= 5
AND (discard_wanted = 1 OR last_error_code IN ('NO_REPLY', 'UNEXPECTED_REPLY', 'ABORTED')))",
    // Used to detect duplicates during an import.
    R"(CREATE INDEX history_by_time ON entry_history (account_id, recorded_at))"};

/// Extends the index of the "Not synced" filter to entries whose deletion is pending.
const char *const v8PendingDeletionsIndex[] = {
    R"(DROP INDEX entries_not_synced)",
    R"(CREATE INDEX entries_not_synced ON entries (account_id) WHERE sync_state BETWEEN 1 AND 6)"};

constexpr std::array<std::span<const char *const>, 8> allSchemaChanges = {
    v1Tables,      v2PositionsAndSearch, v3CancelFlag,   v4ServerEpochs,
    v5FtsPrefixes, v6BlockStartTime,     v7CountIndexes, v8PendingDeletionsIndex};

/// Dropped tables leave no data behind, because connections use `PRAGMA secure_delete`.
const char *const v9DropSearch[] = {
    "DROP TRIGGER entry_inserted", "DROP TRIGGER entry_deleted",
    "DROP TRIGGER entry_changed",  "DROP TABLE entries_search",
    "DROP VIEW entry_words",       "DELETE FROM meta WHERE key = 'words_to_forget'"};

/// The tables of version 8. A table precedes those that it refers to, so they can be dropped in this order.
const char *const v8Tables[] = {
    "operation_attempts", "offline_operations", "entry_history", "entries", "accounts", "meta"};

const char *const v9CopyRows[] = {
    "INSERT OR REPLACE INTO meta SELECT * FROM old_meta", "DELETE FROM accounts",
    "INSERT INTO accounts SELECT *, NULL FROM old_accounts",
    // New row ids take fewer bytes than positions, in the table and in every index.
    R"(INSERT INTO entries (account_id, local_id, deleted, sync_state, sync_error, next_attempt_at, server_id,
    version, server_serial, server_deleted, value, recorded_at, recorded_at_offset, category, note)
SELECT account_id, local_id, deleted, sync_state, sync_error, next_attempt_at, server_id,
    version, server_epoch, version IS NOT NULL AND ifnull(server_deleted, deleted),
    value, recorded_at, recorded_offset, category, note
FROM old_entries ORDER BY position)",
    R"(INSERT INTO offline_operations
SELECT seq, operation_id, account_id, 'entries', local_entity_id, operation_type, payload_version, payload_json,
    payload_fingerprint, base_version, base_json, state, is_head, attempt_count, first_attempt_at,
    wait_started_at, wait_length, lease_owner, lease_expires_at, last_error_code, last_error_detail,
    superseded_by, created_at, completed_at, discard_wanted
FROM old_offline_operations ORDER BY seq)",
    R"(INSERT INTO operation_attempts
SELECT seq, attempt_no, t.account_id, trigger, started_at, finished_at, result, http_status, error_code,
    replayed, charged
FROM old_offline_operations CROSS JOIN old_operation_attempts t USING (operation_id) ORDER BY seq)"};

Result<void> executeAll(Connection &connection, std::span<const char *const> statements)
{
    for (const char *statement : statements)
        TRY(execute(connection, QString::fromLatin1(statement)));
    return {};
}

/// Executes \p write for each row of \p select. The row starts with the value, time, UTC offset, category and
/// note of an entry, and ends with a key. The parameters of \p write are these fields as JSON, and the key.
Result<void> convertToJson(Connection &connection, const QString &select, const QString &write)
{
    Statement row(connection, select);
    for (;;) {
        TRY_ASSIGN(const bool hasRow, row.next());
        if (!hasRow)
            return {};
        Fields fields{{u"recordedAt"_s, OffsetDateTime{row.instant(1), std::chrono::minutes(row.number(2))}},
                      {u"category"_s, row.text(3)},
                      {u"note"_s, row.text(4)}};
        // Only damage puts a value out of range. It must not prevent the database from opening.
        if (const auto value = Decimal::fromThousandths(row.number(0)))
            fields.set(u"value"_s, *value);
        TRY(execute(connection, write, QString::fromUtf8(encodeFields(fields)), row.number(5)));
    }
}

/// Copies the rows into the tables of schema.sql. A version after 9 must keep this function working.
Result<void> upgradeToCollections(Connection &connection, Transaction &transaction)
{
    // Dropping the indexes first frees their names, and their pages for the new tables.
    TRY(executeAll(connection, v9DropSearch));
    TRY_ASSIGN(const auto indexes,
               selectAll(connection, u"SELECT name FROM sqlite_schema WHERE type = 'index' AND sql NOTNULL"_s,
                         readText));
    for (const QString &index : indexes)
        TRY(execute(connection, u"DROP INDEX \"%1\""_s.arg(index)));
    for (const char *table : v8Tables)
        TRY(execute(connection, u"ALTER TABLE %1 RENAME TO old_%1"_s.arg(QLatin1StringView(table))));

    TRY(createTables(connection, transaction, {entryCollection()}));
    TRY(executeAll(connection, v9CopyRows));
    TRY(convertToJson(connection,
                      u"SELECT value, recorded_at, recorded_offset, category, note, history_id "
                      "FROM old_entry_history ORDER BY history_id"_s,
                      u"INSERT INTO record_history "
                      "SELECT history_id, account_id, 'entries', local_id, reason, replaced_at, version, ? "
                      "FROM old_entry_history WHERE history_id = ?"_s));
    TRY(createIndexes(connection, transaction, {entryCollection()}));
    // In version 8, a server_* column is NULL if it equals the local value.
    TRY(convertToJson(connection,
                      u"SELECT ifnull(server_value, value), ifnull(server_recorded_at, recorded_at), "
                      "ifnull(server_recorded_offset, recorded_offset), ifnull(server_category, category), "
                      "ifnull(server_note, note), position FROM old_entries WHERE version NOTNULL "
                      "AND (server_value <> value OR server_recorded_at <> recorded_at "
                      "OR server_recorded_offset <> recorded_offset OR server_category <> category "
                      "OR server_note <> note)"_s,
                      u"UPDATE entries SET server_fields = ? WHERE (account_id, local_id) = "
                      "(SELECT account_id, local_id FROM old_entries WHERE position = ?)"_s));
    for (const char *table : v8Tables)
        TRY(execute(connection, u"DROP TABLE old_%1"_s.arg(QLatin1StringView(table))));
    return {};
}

} // namespace

Result<void> upgradeLegacySchema(Connection &connection, Transaction &transaction, int version)
{
    if (std::cmp_greater(version, allSchemaChanges.size()))
        return upgradeToCollections(connection, transaction);
    return executeAll(connection, allSchemaChanges.at(static_cast<size_t>(version - 1)));
}

} // namespace daybook
