#pragma once

#include "models/tracker/tracker.h"
#include "sync/core/account/account.h"
#include "sync/core/clock.h"
#include "sync/core/result.h"
#include "sync/record/operation.h"
#include "tests/bench/durations.h"

namespace daybook {

class Connection;

/// Returns the current account. If no user is signed in, creates an account with a placeholder server, so
/// that saves enqueue operations. SyncRunner later binds that account to a real server.
Result<Account> benchmarkAccount(Connection &connection);
Result<Account> benchmarkAccount(const QString &databasePath); ///< creates the database if necessary
bool hasPlaceholderServer(const Account &account);

/// The number of rows that are inserted per transaction.
constexpr int fillBatchSize = 10'000;
/// Inserts \p count synced entries without operations. The result passes the integrity check.
/// \returns the duration of each transaction.
Result<Durations> fillEntries(Connection &connection, AccountId account, qint64 count);
/// Inserts \p trackers, and the results of \p entryFor for the numbers from 1 to \p count, as synced records.
Result<Durations> fillEntries(Connection &connection, AccountId account, qint64 count,
                              const QList<Tracker> &trackers,
                              const std::function<EntryFields(int)> &entryFor);

/// Returns a create operation whose content is derived from \p number.
Operation sampleOperation(int number, Random &random, Instant now);
/// Returns the sample operations with the numbers 0 to \p count - 1.
QList<Operation> sampleOperations(int count);

/// Inserts \p count entries with pending create operations, in one transaction.
Result<void> fillQueue(Connection &connection, AccountId account, qint64 count);

// These overloads create the database if necessary, fill benchmarkAccount() and close the connection.
Result<void> fillEntries(const QString &databasePath, qint64 count);
Result<void> fillQueue(const QString &databasePath, qint64 count);

/// Fills a new database with one tracker that has a reading every five minutes up to now. The \p count
/// entries are either all pending or all synced.
Result<void> fillSensorTracker(const QString &databasePath, qint64 count, bool isPending);

/// Writes a CSV file that resembles a bank statement with \p count rows, newest first.
Result<void> writeSampleCsv(const QString &path, qint64 count);

/// Inserts \p count entries, each with one operation in \p state.
///
/// The payloads are dummies. Use this function only to measure queue queries, and never send the operations.
Result<void> fillOperations(Connection &connection, AccountId account, qint64 count, OperationState state);

} // namespace daybook
