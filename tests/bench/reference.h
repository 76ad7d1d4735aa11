#pragma once

#include "tests/bench/capidatabase.h"

#include <QTemporaryDir>

namespace daybook {

/// The fixed reference of the benchmarks: the database writes of a minimal offline queue, through the SQLite
/// C API and without a network. It has its own schema and payloads, so its speed does not depend on Daybook's
/// code.
///
/// Do not change the schema or the statements; results would no longer be comparable between versions.
///
/// Each function returns the elapsed time in milliseconds, excluding the time to generate the rows.
class Reference
{
public:
    /// Creates a client database and a server database in a temporary folder below \p folder.
    static Result<std::unique_ptr<Reference>> create(const QDir &folder);

    /// Inserts one entry and its operation in one transaction.
    Result<double> save();
    /// Inserts \p count entries, each with an operation, in transactions of 1,000.
    Result<double> importEntries(qint64 count);
    /// Inserts \p count entries without operations, in transactions of 1,000.
    Result<double> download(qint64 count);
    /// Applies the pending operations in batches of 100. Each batch takes one server transaction, and one
    /// client transaction that marks the operations as done.
    Result<double> push();
    /// Performs only the server transactions of push(), for \p count new operations.
    Result<double> receive(qint64 count);

private:
    struct Row
    {
        qint64 number = 0; ///< also the sequence number of the operation
        QByteArray id;
        QByteArray operationId;
        qint64 time = 0;
        qint64 value = 0;
        Utf8 trackerId;
        Utf8 note;
        QByteArray json; ///< the payload and the response
    };

    explicit Reference(const QDir &folder);

    QList<Row> makeRows(qint64 count);
    Result<void> insertOnClient(const QList<Row> &batch, bool withOperations);
    Result<void> insertOnServer(const QList<Row> &batch);
    Result<void> markDone(const QList<Row> &batch);

    QTemporaryDir m_folder;
    std::unique_ptr<CApiDatabase> m_client;
    std::unique_ptr<CApiDatabase> m_server;
    QList<Row> m_pending;
    qint64 m_rowCount = 0;
};

} // namespace daybook
