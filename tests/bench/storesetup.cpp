#include "tests/bench/storesetup.h"

#include "models/store/daybookschema.h"
#include "models/tracker/trackerrecord.h"
#include "sync/core/clock.h"
#include "sync/storage/queue/operationqueue.h"
#include "sync/storage/queue/payload.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/accountrepository.h"
#include "sync/storage/tables/opendatabase.h"
#include "sync/storage/tables/recordtable.h"
#include "tests/bench/report.h"
#include "tests/bench/samples.h"
#include "tests/support/files.h"

#include <algorithm>
#include <span>

namespace daybook {

namespace {

const QString placeholderServer = QStringLiteral("http://daybook-bench.invalid");

/// Random IDs spread the inserts over all index pages, so the cache must hold them.
Result<void> enlargeCache(Connection &connection)
{
    return execute(connection, QStringLiteral("PRAGMA cache_size = -524288"));
}

/// Executes \p sql once per batch of fillBatchSize row numbers, each time in a new transaction. The bound
/// parameters are the account, the first and last number of the batch, and \p extraValues.
template<typename... More>
Result<Durations> insertInBatches(Connection &connection, AccountId account, qint64 count, const QString &sql,
                                  const More &...extraValues)
{
    TRY(enlargeCache(connection));
    Durations durations;
    for (qint64 first = 1; first <= count; first += fillBatchSize) {
        const qint64 lastInBatch = std::min(first + fillBatchSize - 1, count);
        QElapsedTimer timer;
        timer.start();
        TRY_ASSIGN(auto transaction, Transaction::begin(connection));
        TRY(executeUpdate(connection, sql, account, first, lastInBatch, extraValues...));
        TRY(transaction.commit());
        durations.add(elapsedMs(timer));
    }
    return durations;
}

template<typename Fill>
Result<void> fillStore(const QString &databasePath, const Fill &fill)
{
    const auto connection = openDatabase(databasePath, daybookSchema());
    const auto account = connection ? benchmarkAccount(**connection) : connection.error();
    return account ? fill(**connection, account->id) : account.error();
}

Result<void> enqueueCreates(Connection &connection, AccountId account, qint64 count,
                            const std::function<Operation(int, Random &, Instant)> &operationFor)
{
    const Instant now = SystemClock().now();
    SystemRandom random;
    RecordTable records(connection, daybookSchema(), account);
    OperationQueue queue(connection, daybookSchema(), account);
    return runInTransaction(connection, [&](Transaction &transaction) -> Result<void> {
        for (int number = 0; number < count; ++number) {
            const Operation operation = operationFor(number, random, now);
            Record record{entryCollection(), operation.recordId, *operation.fields};
            record.sync.state = SyncState::Pending;
            TRY(records.insert(transaction, record));
            TRY(queue.append(transaction, operation));
        }
        return {};
    });
}

} // namespace

Result<Account> benchmarkAccount(Connection &connection)
{
    const AccountRepository accounts(connection);
    auto current = accounts.current();
    if (!current || !current->isLocalOnly())
        return current;
    TRY_ASSIGN(auto transaction, Transaction::begin(connection));
    Account account;
    account.serverOrigin = placeholderServer;
    account.serverAccountId = QStringLiteral("daybook-bench");
    account.username = QStringLiteral("bench");
    account.signedIn = true;
    TRY_ASSIGN(auto created, AccountRepository(connection).signIn(transaction, account));
    TRY(transaction.commit());
    return created;
}

Result<Account> benchmarkAccount(const QString &databasePath)
{
    TRY_ASSIGN(const auto connection, openDatabase(databasePath, daybookSchema()));
    return benchmarkAccount(*connection);
}

bool hasPlaceholderServer(const Account &account) { return account.serverOrigin == placeholderServer; }

Result<Durations> fillEntries(Connection &connection, AccountId account, qint64 count,
                              const QList<Tracker> &trackers, const std::function<EntryFields(int)> &entryFor)
{
    TRY(enlargeCache(connection));
    RecordTable table(connection, daybookSchema(), account);
    const auto insertSynced = [&table](Transaction &transaction, Record record) {
        record.server = ServerState{1, record.fields};
        record.sync.state = SyncState::Synced;
        return table.insert(transaction, record);
    };
    TRY(runInTransaction(connection, [&](Transaction &transaction) -> Result<void> {
        for (const Tracker &tracker : trackers) {
            TRY_ASSIGN(const auto stored, table.find(tracker.id));
            if (!stored)
                TRY(insertSynced(transaction, encodeTrackerRecords(tracker).constFirst()));
        }
        return {};
    }));
    Durations durations;
    for (int first = 1; first <= count; first += fillBatchSize) {
        QElapsedTimer timer;
        timer.start();
        TRY_ASSIGN(auto transaction, Transaction::begin(connection));
        for (int number = first; number < first + fillBatchSize && number <= count; ++number)
            TRY(insertSynced(transaction,
                             {entryCollection(), RecordId::random(systemRandom()), entryFor(number)}));
        TRY(transaction.commit());
        durations.add(elapsedMs(timer));
    }
    return durations;
}

// Creates one entry per hour.
Result<Durations> fillEntries(Connection &connection, AccountId account, qint64 count)
{
    return fillEntries(connection, account, count, sampleTrackers(), [](int number) {
        return sampleFields(number, fromEpochMilliseconds(1'700'000'000'000) - std::chrono::hours(number));
    });
}

Operation sampleOperation(int number, Random &random, Instant now)
{
    const Instant savedAt = now + Milliseconds(number);
    return makeOperation(entryCollection(), OperationType::Create, RecordId::timeOrdered(random, savedAt),
                         Fields(sampleFields(number, now + std::chrono::seconds(number))), std::nullopt,
                         std::nullopt, random, now);
}

QList<Operation> sampleOperations(int count)
{
    SystemRandom random;
    const Instant now = SystemClock().now();
    QList<Operation> samples;
    for (int number = 0; number < count; ++number)
        samples.append(sampleOperation(number, random, now));
    return samples;
}

Result<void> fillQueue(Connection &connection, AccountId account, qint64 count)
{
    return enqueueCreates(connection, account, count, sampleOperation);
}

Result<void> fillEntries(const QString &databasePath, qint64 count)
{
    return fillStore(databasePath, [count](Connection &connection, AccountId account) -> Result<void> {
        const auto fillResult = fillEntries(connection, account, count);
        return fillResult ? Result<void>() : fillResult.error();
    });
}

Result<void> fillQueue(const QString &databasePath, qint64 count)
{
    return fillStore(databasePath, [count](Connection &connection, AccountId account) {
        return fillQueue(connection, account, count);
    });
}

Result<void> fillSensorTracker(const QString &databasePath, qint64 count, bool isPending)
{
    const Tracker glucose = testtrackers::simple("Glucose");
    const auto timeOf = [count, now = SystemClock().now()](int number) {
        return now - std::chrono::minutes(5 * (count - number));
    };
    const auto reading = [&](int number) {
        EntryFields fields = sampleFields(number, timeOf(number));
        fields.trackerId = glucose.id;
        return fields;
    };
    const auto creation = [&](int number, Random &random, Instant now) {
        return makeOperation(entryCollection(), OperationType::Create,
                             RecordId::timeOrdered(random, timeOf(number)), Fields(reading(number)),
                             std::nullopt, std::nullopt, random, now);
    };
    return fillStore(databasePath, [&](Connection &connection, AccountId account) -> Result<void> {
        TRY(fillEntries(connection, account, isPending ? 0 : count, {glucose}, reading));
        return enqueueCreates(connection, account, isPending ? count : 0, creation);
    });
}

Result<void> writeSampleCsv(const QString &path, qint64 count)
{
    QByteArray csv = "Date;Amount;Kind;Text\r\n";
    const QDateTime newestTime(QDate(2026, 1, 13), QTime(9, 10), utcZone);
    for (qint64 i = 0; i < count; ++i)
        csv += QStringLiteral("%1;%2,%3;category %4;number %2 of many\r\n")
                   .arg(newestTime.addSecs(-600 * i).toString(QStringLiteral("dd.MM.yyyy HH:mm")))
                   .arg(i)
                   .arg(i % 100, 2, 10, QLatin1Char('0'))
                   .arg(i % 20)
                   .toUtf8();
    if (!overwriteFile(path, csv))
        return Error{ErrorKind::Internal, QStringLiteral("cannot write %1").arg(path)};
    return {};
}

// The record ids ascend, like those of saved entries.
Result<void> fillOperations(Connection &connection, AccountId account, qint64 count, OperationState state)
{
    Operation sample;
    sample.state = state;
    const SyncState syncState =
        deriveSyncStatus(std::span(&sample, isUnfinished(state) ? 1 : 0), false).state;
    TRY_ASSIGN(const auto entries, insertInBatches(connection, account, count, QStringLiteral(R"(
INSERT INTO entries (account_id, local_id, sort_key, deleted, sync_state, sync_error)
WITH RECURSIVE given (account, first, last) AS (VALUES (?, ?, ?)),
numbers (n) AS (SELECT first FROM given UNION ALL SELECT n + 1 FROM numbers, given WHERE n < last)
SELECT (SELECT account FROM given), CAST(printf('%016d', n) AS BLOB), n, 0, ?, '' FROM numbers)"),
                                                   syncState));

    // Use a 24-hour backoff, so that no retry becomes ready during the benchmark.
    const Instant now = SystemClock().now();
    const bool isBackingOff = state == OperationState::RetryWaiting;
    const QVariant backoffStartedAt = isBackingOff ? toColumn(now) : QVariant();
    const Milliseconds backoffLength = isBackingOff ? std::chrono::hours(24) : Milliseconds();
    const OperationState queuedState = isUnfinished(state) ? state : OperationState::Pending;
    const auto operations = insertInBatches(connection, account, count, QStringLiteral(R"(
INSERT INTO offline_operations (operation_id, account_id, collection, local_entity_id, operation_type,
    payload_version, payload_json, payload_fingerprint, state, is_head, wait_started_at, wait_length, created_at)
WITH given (account, first, last) AS (VALUES (?, ?, ?))
SELECT randomblob(16), account_id, 'entries', local_id, 1, 1, zeroblob(180), randomblob(32), ?, 1, ?, ?, ?
FROM given, entries WHERE account_id = account AND sort_key BETWEEN first AND last AND deleted = 0)"),
                                            queuedState, backoffStartedAt, backoffLength, now);
    TRY(operations);
    if (isUnfinished(state))
        return {};
    TRY_ASSIGN(const auto sequences,
               selectAll(connection,
                         QStringLiteral("SELECT seq FROM offline_operations WHERE payload_version = 1"),
                         readNumber));
    return runInTransaction(connection, [&](Transaction &transaction) {
        return OperationQueue(connection, daybookSchema(), account)
            .finish(transaction, sequences, {state, now});
    });
}

} // namespace daybook
