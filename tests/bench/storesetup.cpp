#include "tests/bench/storesetup.h"

#include "models/store/daybookschema.h"
#include "sync/core/clock.h"
#include "sync/queue/operationqueue.h"
#include "sync/queue/payload.h"
#include "sync/schema/opendatabase.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/tables/accountrepository.h"
#include "sync/tables/recordtable.h"
#include "tests/bench/report.h"
#include "tests/bench/samples.h"
#include "tests/support/files.h"

#include <algorithm>
#include <span>

namespace daybook {

namespace {

const QString placeholderServer = QStringLiteral("http://daybook-bench.invalid");

/// Executes \p sql once per batch of fillBatchSize row numbers, each time in a new transaction. The bound
/// parameters are the account, the first and last number of the batch, and \p extraValues.
template<typename... More>
Result<Durations> insertInBatches(Connection &connection, AccountId account, qint64 count, const QString &sql,
                                  const More &...extraValues)
{
    // Random IDs spread the inserts over all index pages, so enlarge the cache to hold them.
    TRY(executeUpdate(connection, QStringLiteral("PRAGMA cache_size = -524288")));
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

// Creates one entry per hour with random IDs.
Result<Durations> fillEntries(Connection &connection, AccountId account, qint64 count)
{
    return insertInBatches(connection, account, count, QStringLiteral(R"(
INSERT INTO entries (account_id, local_id, value, recorded_at, recorded_at_offset, category, note, deleted,
    server_id, version, sync_state, sync_error)
WITH RECURSIVE given (account, first, last) AS (VALUES (?, ?, ?)),
numbers (n) AS (SELECT first FROM given UNION ALL SELECT n + 1 FROM numbers, given WHERE n < last)
SELECT (SELECT account FROM given), randomblob(16), n % 100000 + 1, 1700000000000 - n * 3600000, 60,
    'category ' || (n % 12), 'measured in the morning, number ' || n, 0, 'server-' || n, 1, 0, '' FROM numbers)"));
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
    const auto reading = [count](int number, Random &random, Instant now) {
        const Instant time = now - std::chrono::minutes(5 * (count - number));
        EntryFields fields = sampleFields(number, time);
        fields.trackerKey = QStringLiteral("Glucose");
        return makeOperation(entryCollection(), OperationType::Create, RecordId::timeOrdered(random, time),
                             Fields(fields), std::nullopt, std::nullopt, random, now);
    };
    return fillStore(databasePath, [&](Connection &connection, AccountId account) -> Result<void> {
        if (isPending)
            return enqueueCreates(connection, account, count, reading);
        TRY(fillEntries(connection, account, count));
        return execute(connection,
                       QStringLiteral("UPDATE entries SET category = 'Glucose', "
                                      "recorded_at = ? - record_key * 300000"),
                       SystemClock().now());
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
INSERT INTO entries (account_id, local_id, value, recorded_at, recorded_at_offset, category, note,
    deleted, sync_state, sync_error)
WITH RECURSIVE given (account, first, last) AS (VALUES (?, ?, ?)),
numbers (n) AS (SELECT first FROM given UNION ALL SELECT n + 1 FROM numbers, given WHERE n < last)
SELECT (SELECT account FROM given), CAST(printf('%016d', n) AS BLOB), n, n, 0, '', '', 0, ?, '' FROM numbers)"),
                                                   syncState));

    // Use a 24-hour backoff, so that no retry becomes ready during the benchmark.
    const Instant now = SystemClock().now();
    const bool isBackingOff = state == OperationState::RetryWaiting;
    const QVariant backoffStartedAt = isBackingOff ? toColumn(now) : QVariant();
    const Milliseconds backoffLength = isBackingOff ? std::chrono::hours(24) : Milliseconds();
    const QVariant completedAt = isUnfinished(state) ? QVariant() : toColumn(now);
    const auto operations = insertInBatches(connection, account, count, QStringLiteral(R"(
INSERT INTO offline_operations (operation_id, account_id, collection, local_entity_id, operation_type,
    payload_version, payload_json, payload_fingerprint, state, is_head, wait_started_at, wait_length, created_at,
    completed_at)
WITH given (account, first, last) AS (VALUES (?, ?, ?))
SELECT randomblob(16), account_id, 'entries', local_id, 1, 1, zeroblob(180), randomblob(32), ?, 1, ?, ?, ?, ?
FROM given, entries WHERE account_id = account AND recorded_at BETWEEN first AND last AND deleted = 0)"),
                                            state, backoffStartedAt, backoffLength, now, completedAt);
    return operations ? Result<void>() : operations.error();
}

} // namespace daybook
