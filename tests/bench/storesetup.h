#pragma once

#include "sync/core/account.h"
#include "sync/core/random.h"
#include "sync/core/result.h"
#include "sync/record/operation.h"
#include "tests/bench/durations.h"

namespace daybook {

class Connection;

/// The account that single measures work on: the current one, or where nobody is signed in one that belongs
/// to no server yet, so that what is saved is queued. drain() gives that one its server.
Result<Account> benchmarkAccount(Connection &connection);
bool hasPlaceholderServer(const Account &account);

/// Adds entries that the server already has, without operations; \returns how long each transaction of at
/// most fillBatchSize took. Consistent as verify sees it.
constexpr int fillBatchSize = 10'000;
Result<Durations> fillEntries(Connection &connection, AccountId account, qint64 count);

/// A new entry's operation as it is queued; another one for each \p number.
Operation sampleOperation(int number, Random &random, Instant now);

/// Adds new entries that wait to be sent, as addEntry() makes them but in one transaction.
Result<void> fillQueue(Connection &connection, AccountId account, qint64 count);

// The same for the measured account of a store that need not be there yet, and is open nowhere afterwards.
Result<void> fillEntries(const QString &databasePath, qint64 count);
Result<void> fillQueue(const QString &databasePath, qint64 count);

/// Adds entries with one operation each in \p state, as a queue that has grown long holds them. Only for
/// measuring the queue: their payloads are no payloads and nothing must send them.
Result<void> fillOperations(Connection &connection, AccountId account, qint64 count, OperationState state);

} // namespace daybook
