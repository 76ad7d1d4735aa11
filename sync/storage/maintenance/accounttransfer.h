#pragma once

#include "sync/record/databasehandle.h"
#include "sync/record/record.h"

#include <QList>

#include <memory>

namespace daybook {

class RecordTable;
class Transaction;
struct StoreContext;

/// Moves records from the local-only account, or from a replaced account, into a signed-in account.
///
/// Works in short transactions that do not delay saves. Use it only in the thread that created it.
class AccountTransfer
{
public:
    /// Opens the database like RecordStore::open().
    static Result<std::unique_ptr<AccountTransfer>> open(const DatabaseHandle &database);
    ~AccountTransfer();

    /// Moves a batch of records from \p source into this account, in the order of
    /// RecordTable::tablesInCopyOrder() and their ids.
    ///
    /// The records, their revisions and their new create operations are written in one transaction. See
    /// queue.md for ids that the account already has.
    /// Fails with InvalidArgument unless AccountRepository::transferSources() contains \p source.
    /// \returns the number of transferred records; 0 if none can be moved now or the account is signed out.
    Result<qint64> transferBatch(AccountId source);

    /// Returns the SQL executed so far. Tests use this to inspect query plans.
    QStringList preparedStatements() const;

private:
    explicit AccountTransfer(std::unique_ptr<StoreContext> context);
    Result<qint64> transferBatch(Transaction &transaction, AccountId source);
    Result<void> transferRecord(Transaction &transaction, AccountId source, RecordTable &sourceRecords,
                                const Record &record);
    Result<void> keepServerSide(Transaction &transaction, AccountId source, const Record &record);
    Result<void> finishIfComplete(Transaction &transaction, AccountId source, bool hasMovedRecords);
    Result<void> transferDeletions(Transaction &transaction, AccountId source);

    std::unique_ptr<StoreContext> m_context;
};

} // namespace daybook
