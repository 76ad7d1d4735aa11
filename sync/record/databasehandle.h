#pragma once

#include <DaybookSync/Clock>
#include <DaybookSync/Ids>
#include <DaybookSync/Random>
#include <DaybookSync/Schema>

namespace daybook {

/// Identifies a database and one of its accounts. Holds no connection, so it can be copied to any thread.
///
/// Functions that take a handle open their own connection in the calling thread, and see the changes of
/// other threads and processes. To work on records in a worker thread, pass a handle to Database::open().
struct DatabaseHandle
{
    QString path; ///< the SQLite file
    Schema schema;
    AccountId account = {}; ///< ignored by functions that concern the whole file
    /// Tests can replace these sources. They must outlive every use of the handle, and must be thread-safe
    /// if the handle is used in several threads.
    Clock *clock = &systemClock();
    Random *random = &systemRandom(); ///< see `clock`

    /// Returns a copy for the account \p id.
    DatabaseHandle withAccount(AccountId id) const { return {path, schema, id, clock, random}; }
};

} // namespace daybook
