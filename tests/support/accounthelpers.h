#pragma once

#include "sync/record/databasehandle.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/accountrepository.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/support/testing.h"

#include <QFuture>

namespace daybook {

/// Processes events until \p future has finished, and returns its result. Aborts after a timeout.
template<typename T>
T awaitResult(const QFuture<T> &future)
{
    if (!QTest::qWaitFor([&future] { return future.isFinished(); }, testTimeoutMs) || future.isCanceled())
        qFatal("The future has no result.");
    return future.result();
}

/// Makes \p account current without a request or tokens, as seen by another process during a sign-in.
inline Result<Account> setCurrentAccount(const DatabaseHandle &database, const Account &account)
{
    TRY_ASSIGN(const auto connection, openDatabase(database.path, database.schema));
    return runInTransaction(*connection, [&](Transaction &transaction) {
        return AccountRepository(*connection).signIn(transaction, account);
    });
}

} // namespace daybook
