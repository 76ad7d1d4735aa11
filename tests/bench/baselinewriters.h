#pragma once

#include "sync/core/account.h"
#include "sync/record/operation.h"
#include "tests/bench/capidatabase.h"

namespace daybook {

/// A create operation with its fields and the response that the server would send.
struct SampleCreate
{
    Operation operation;
    EntryFields fields;
    QByteArray response;
};
SampleCreate sampleCreate(const Operation &operation);
/// Returns \p count samples, numbered from \p first. Each call generates new IDs.
QList<SampleCreate> sampleCreates(int first, int count);

/// The client-side baseline for a push. Records acknowledged operations through the SQLite C API, with one
/// transaction per batch.
class ClientBaselineWriter
{
public:
    /// \p databasePath must be a client database that contains the pending operations.
    static Result<ClientBaselineWriter> open(const QString &databasePath, AccountId account);
    Result<void> write(const QList<SampleCreate> &batch);

private:
    std::unique_ptr<CApiDatabase> m_database;
    AccountId m_account;
};

/// The server-side baseline for a push. Inserts entries and idempotency records through the SQLite C API,
/// with one transaction per batch.
class ServerBaselineWriter
{
public:
    /// \p databasePath must be a server database with exactly one account.
    static Result<ServerBaselineWriter> open(const QString &databasePath);
    Result<void> write(const QList<SampleCreate> &batch);

private:
    std::unique_ptr<CApiDatabase> m_database;
    qint64 m_changeCount = 0;
};

/// Adds \p entries entries to the only account in a server database.
Result<void> fillServer(const QString &databasePath, int entries);

} // namespace daybook
