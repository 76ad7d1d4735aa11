-- The tables of a client database. queue.md explains how they are used.
--
-- Ids are 16-byte UUIDs, and times are milliseconds since 1970 in UTC. The partial indexes use the stored values of
-- OperationState (see statesql.h). Each statement ends with a semicolon at the end of a line.
--
-- In addition, each collection has a table of its own name, which CollectionTable creates from the descriptor:
--
--   record_key       INTEGER PRIMARY KEY
--   account_id       INTEGER
--   local_id         BLOB     the RecordId; unique in an account, across all collections
--   deleted          INTEGER  1 while the record is deleted locally but has an unfinished operation
--   sync_state       INTEGER  a SyncState; this column and the next two are derived from the first unfinished operation
--                             (a lease leaves Pending unchanged: see syncStateSql)
--   sync_error       TEXT
--   next_attempt_at  INTEGER
--   version          INTEGER  the server version; NULL before the first acknowledgment
--   server_serial    INTEGER  the serial of the response that delivered the server state
--   server_deleted   INTEGER  1 if the server state is a tombstone
--   created_here     INTEGER  1 if this device is known to have created the record
--   server_fields    TEXT     the server state as JSON; NULL if it equals the local state
--   extra_fields     TEXT     as JSON, the local fields that have no column; NULL if there are none
--   ...              one typed column per described field, and a second column for the UTC offset of a time
--
-- Recovery can identify the columns of a damaged file only by position, so a new column must not precede or follow the
-- fields in an existing table.

CREATE TABLE meta (
    key TEXT PRIMARY KEY,
    value TEXT NOT NULL
) STRICT, WITHOUT ROWID;

INSERT INTO meta VALUES ('install_id', lower(hex(randomblob(16))));

-- The descriptors from which the tables of the collections were created.
CREATE TABLE collections (
    name TEXT PRIMARY KEY,
    layout TEXT NOT NULL -- JSON
) STRICT, WITHOUT ROWID;

CREATE TABLE accounts (
    account_id INTEGER PRIMARY KEY,
    server_origin TEXT NOT NULL, -- empty for the local-only account
    server_account_id TEXT NOT NULL,
    username TEXT NOT NULL,
    display_name TEXT NOT NULL,
    signed_in INTEGER NOT NULL,
    sign_in_number INTEGER NOT NULL DEFAULT 0, -- orders the sign-ins
    change_cursor TEXT NOT NULL DEFAULT '', -- position in the change feed
    blocked_until INTEGER, -- end of a backoff that the server imposed on the account
    blocked_reason TEXT NOT NULL DEFAULT '',
    probe_step INTEGER NOT NULL DEFAULT 0, -- consecutive probes that could not reach the server
    repair_serial INTEGER NOT NULL DEFAULT 0, -- server states with a lower serial must be compared with the server
    repaired_serial INTEGER NOT NULL DEFAULT 0, -- the repair_serial of the last finished repair
    response_serial INTEGER NOT NULL DEFAULT 0, -- numbers the stored responses
    blocked_at INTEGER,
    reuploaded_count INTEGER, -- changes that a repair has uploaded again; NULL if there is nothing to report
    last_acknowledged_at INTEGER, -- when the server last acknowledged an operation
    last_sequence INTEGER NOT NULL DEFAULT 0, -- at least the seq of each operation that has left the queue
    UNIQUE (server_origin, server_account_id)
) STRICT;

INSERT INTO accounts (account_id, server_origin, server_account_id, username, display_name, signed_in)
VALUES (1, '', '', '', '', 0);

-- The queue: the unfinished operations. Rows are addressed by seq, so operation_id needs no index.
-- A head that waits for another record has a negative is_head; see WaitingOperations.
CREATE TABLE offline_operations (
    seq INTEGER PRIMARY KEY, -- queue order; never reused
    operation_id BLOB NOT NULL, -- the idempotency key
    account_id INTEGER NOT NULL REFERENCES accounts,
    collection TEXT NOT NULL,
    local_entity_id BLOB NOT NULL, -- the RecordId
    operation_type INTEGER NOT NULL,
    payload_version INTEGER NOT NULL,
    payload_json BLOB NOT NULL, -- the request body (see storedPayload()); empty for a deletion
    payload_fingerprint BLOB NOT NULL,
    base_version INTEGER, -- If-Match
    base_json BLOB, -- the merge base
    may_exist_on_server INTEGER NOT NULL DEFAULT 0,
    yields_to_server INTEGER NOT NULL DEFAULT 0,
    state INTEGER NOT NULL,
    is_head INTEGER NOT NULL, -- 1 if the record has no earlier operation in the queue
    attempt_count INTEGER NOT NULL DEFAULT 0,
    first_attempt_at INTEGER, -- NULL while the operation is unsent
    wait_started_at INTEGER, -- the current backoff
    wait_length INTEGER NOT NULL DEFAULT 0,
    lease_owner TEXT,
    lease_expires_at INTEGER, -- leaseDuration after the start of the attempt
    attempt_trigger INTEGER NOT NULL DEFAULT 0, -- of the latest lease
    last_error_code TEXT NOT NULL DEFAULT '',
    last_error_detail TEXT NOT NULL DEFAULT '',
    created_at INTEGER NOT NULL,
    discard_wanted INTEGER NOT NULL DEFAULT 0 -- 1 if cancellation is requested
) STRICT;

CREATE INDEX operations_of_record ON offline_operations (account_id, local_entity_id);
CREATE INDEX operations_by_state ON offline_operations (account_id, state, is_head);
CREATE INDEX operations_by_wait_end ON offline_operations (account_id, wait_started_at + wait_length, created_at)
WHERE state = 2;
CREATE INDEX operations_by_wait_start ON offline_operations (account_id, wait_started_at) WHERE state = 2;
CREATE INDEX operations_unanswered ON offline_operations (account_id)
WHERE discard_wanted = 1 OR last_error_code IN ('NO_REPLY', 'UNEXPECTED_REPLY', 'ABORTED');

-- The operations that have left the queue; see FinishedOperations. Most columns are those of the queue.
-- The table has row ids, because each row of more than 1,000 bytes would otherwise need an overflow page.
CREATE TABLE finished_operations (
    account_id INTEGER NOT NULL REFERENCES accounts,
    state INTEGER NOT NULL,
    number INTEGER NOT NULL, -- the order in which the operations of the account have reached this state
    seq INTEGER NOT NULL,
    operation_id BLOB NOT NULL,
    local_entity_id BLOB NOT NULL,
    collection TEXT NOT NULL,
    operation_type INTEGER NOT NULL,
    base_version INTEGER,
    may_exist_on_server INTEGER NOT NULL DEFAULT 0,
    yields_to_server INTEGER NOT NULL DEFAULT 0,
    attempt_count INTEGER NOT NULL DEFAULT 0,
    first_attempt_at INTEGER,
    created_at INTEGER NOT NULL,
    discard_wanted INTEGER NOT NULL DEFAULT 0,
    completed_at INTEGER NOT NULL,
    superseded_by BLOB,
    last_error_code TEXT NOT NULL DEFAULT '',
    last_error_detail TEXT NOT NULL DEFAULT '',
    attempt_trigger INTEGER, -- four columns for the last attempt; NULL if operation_attempts has it
    attempt_started_at INTEGER,
    attempt_status INTEGER,
    attempt_replayed INTEGER,
    payload_version INTEGER NOT NULL,
    payload_fingerprint BLOB NOT NULL,
    payload_json BLOB NOT NULL,
    base_json BLOB,
    UNIQUE (account_id, state, number)
) STRICT;

-- The acknowledged operations are few enough to scan, and an index would slow down every push.
CREATE INDEX operations_abandoned ON finished_operations (account_id, local_entity_id) WHERE state > 6;

-- Attempts that their operation's row does not describe; see AttemptLog.
CREATE TABLE operation_attempts (
    account_id INTEGER NOT NULL REFERENCES accounts,
    local_entity_id BLOB NOT NULL,
    operation_id BLOB NOT NULL,
    attempt_no INTEGER NOT NULL, -- starts at 1
    trigger INTEGER NOT NULL,
    started_at INTEGER NOT NULL,
    finished_at INTEGER, -- NULL if the late response to an earlier attempt has finished the operation
    result INTEGER,
    http_status INTEGER NOT NULL DEFAULT 0,
    error_code TEXT NOT NULL DEFAULT '',
    replayed INTEGER NOT NULL DEFAULT 0,
    charged INTEGER NOT NULL DEFAULT 0, -- 1 if the attempt counts toward the backoff
    PRIMARY KEY (account_id, local_entity_id, operation_id, attempt_no)
) STRICT, WITHOUT ROWID;

-- Counts the outcomes of all attempts for the metrics, including those of purged operations.
CREATE TABLE attempt_totals (
    account_id INTEGER NOT NULL REFERENCES accounts,
    result INTEGER NOT NULL,
    attempts INTEGER NOT NULL,
    replays INTEGER NOT NULL,
    PRIMARY KEY (account_id, result)
) STRICT, WITHOUT ROWID;

-- The state of a record before each change that overwrote a value. Never sent to the server.
CREATE TABLE record_history (
    history_id INTEGER PRIMARY KEY,
    account_id INTEGER NOT NULL REFERENCES accounts,
    collection TEXT NOT NULL,
    local_id BLOB NOT NULL,
    reason INTEGER NOT NULL,
    replaced_at INTEGER NOT NULL,
    version INTEGER, -- the server version at that time
    fields TEXT NOT NULL -- JSON
) STRICT;

CREATE INDEX history_of_record ON record_history (account_id, local_id);

-- Changes from the feed that failed validation. A later valid change of the record removes the row.
CREATE TABLE invalid_records (
    account_id INTEGER NOT NULL REFERENCES accounts,
    local_id BLOB NOT NULL,
    collection TEXT NOT NULL,
    version INTEGER NOT NULL,
    detail TEXT NOT NULL,
    fields TEXT, -- as JSON, if the descriptor rejected them; a later descriptor may accept them
    PRIMARY KEY (account_id, local_id)
) STRICT, WITHOUT ROWID;

-- The checkpoints that the server has sent. A row applies to the responses from its serial up to the next row.
CREATE TABLE server_checkpoints (
    account_id INTEGER NOT NULL REFERENCES accounts,
    serial INTEGER NOT NULL,
    covered_serial INTEGER NOT NULL, -- the server verified all checkpoints up to this serial before it responded
    change_number INTEGER NOT NULL,
    tag INTEGER NOT NULL, -- 0 if the response had no checkpoint
    lost INTEGER NOT NULL, -- 1 if the server has been rolled back to an earlier point
    PRIMARY KEY (account_id, serial)
) STRICT, WITHOUT ROWID;

-- The ids of removed records, so that a server rollback cannot bring them back unnoticed.
CREATE TABLE record_tombstones (
    account_id INTEGER NOT NULL REFERENCES accounts,
    local_id BLOB NOT NULL,
    version INTEGER NOT NULL, -- 0 if the server never acknowledged the record
    server_serial INTEGER NOT NULL,
    PRIMARY KEY (account_id, local_id)
) STRICT, WITHOUT ROWID;
