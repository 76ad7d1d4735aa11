#pragma once

#include "models/entry/entry.h"
#include "sync/core/account.h"
#include "sync/record/operation.h"
#include "tests/bench/capidatabase.h"

namespace daybook {

/// The least that a durable Save costs: both rows of a new entry in one transaction through the SQLite C API,
/// in a store with the same schema and the same pragmas.
class CApiStore
{
public:
    /// Whether the schema's search index is kept up to date. Without it nothing would be found.
    enum class SearchIndex { Enabled, Disabled };

    /// \p databasePath must be a store that exists.
    static Result<std::unique_ptr<CApiStore>> open(const QString &databasePath, AccountId account,
                                                   SearchIndex searchIndex);

    /// Durable when it returns.
    Result<void> addEntry(const EntryFields &fields, const Operation &operation);

private:
    CApiStore(std::unique_ptr<CApiDatabase> database, AccountId account)
        : m_database(std::move(database)),
          m_account(account)
    {
    }

    std::unique_ptr<CApiDatabase> m_database;
    AccountId m_account;
    qint64 m_addedCount = 0;
};

} // namespace daybook
