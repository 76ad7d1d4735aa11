#pragma once

#include "models/entry/entry.h"
#include "sync/core/account.h"
#include "sync/record/operation.h"
#include "tests/bench/capidatabase.h"

namespace daybook {

/// The baseline for a durable save. Inserts an entry and its operation in one transaction through the SQLite
/// C API, with Daybook's schema and pragmas.
class CApiStore
{
public:
    /// Selects whether inserts update the full-text index.
    enum class SearchIndex { Enabled, Disabled };

    /// \p databasePath must be an existing Daybook database.
    static Result<std::unique_ptr<CApiStore>> open(const QString &databasePath, AccountId account,
                                                   SearchIndex searchIndex);

    /// Inserts both rows and commits.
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
