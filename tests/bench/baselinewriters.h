#pragma once

#include "sync/core/account.h"
#include "sync/record/operation.h"
#include "tests/bench/capidatabase.h"

namespace daybook {

/// A new entry on its way: the operation that waits for it, and what the server will answer.
struct SampleCreate
{
    Operation operation;
    EntryFields fields;
    QByteArray response;
};
SampleCreate sampleCreate(const Operation &operation);
/// \p count of them from the number \p first on; the same each time but for their ids.
QList<SampleCreate> sampleCreates(int first, int count);

/// The least that syncing new entries costs: the rows that stand on both sides in the end, a group in a
/// transaction through the SQLite C API.
class ClientBaselineWriter
{
public:
    /// \p databasePath must be a store with the operations that are to be written as done.
    static Result<ClientBaselineWriter> open(const QString &databasePath, AccountId account);
    Result<void> write(const QList<SampleCreate> &batch);

private:
    std::unique_ptr<CApiDatabase> m_database;
    AccountId m_account;
};

class ServerBaselineWriter
{
public:
    /// \p databasePath must be a server's database with one account.
    static Result<ServerBaselineWriter> open(const QString &databasePath);
    Result<void> write(const QList<SampleCreate> &batch);

private:
    std::unique_ptr<CApiDatabase> m_database;
    qint64 m_changeCount = 0;
};

/// Gives the one account of a server's database new entries.
Result<void> fillServer(const QString &databasePath, int entries);

} // namespace daybook
