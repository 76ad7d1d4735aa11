#include "tests/bench/reference.h"

#include "tests/bench/report.h"

#include <QUuid>

#include <utility>

namespace daybook {

namespace {

constexpr qsizetype bulkBatchSize = 1'000;
constexpr qsizetype pushBatchSize = 100;

constexpr const char *clientSchema = R"(
CREATE TABLE entries (id BLOB NOT NULL UNIQUE, time INTEGER, value INTEGER, tracker TEXT, note TEXT);
CREATE INDEX entries_by_time ON entries (time);
CREATE TABLE operations (seq INTEGER PRIMARY KEY, id BLOB NOT NULL UNIQUE, payload BLOB, state INTEGER);
CREATE INDEX operations_pending ON operations (seq) WHERE state = 0)";
constexpr const char *serverSchema = R"(
CREATE TABLE entries (id BLOB PRIMARY KEY, time INTEGER, value INTEGER, tracker TEXT, note TEXT);
CREATE TABLE receipts (operation_id BLOB PRIMARY KEY, response BLOB))";
constexpr const char *insertEntrySql = "INSERT INTO entries VALUES (?, ?, ?, ?, ?)";

enum ClientStatement { InsertClientEntry, InsertOperation, MarkDone };
enum ServerStatement { InsertServerEntry, FindReceipt, InsertReceipt };

/// Calls \p write for each batch of \p rows and returns the total time in milliseconds.
template<typename Rows, typename Write>
Result<double> timeBatches(const Rows &rows, qsizetype batchSize, const Write &write)
{
    QElapsedTimer timer;
    timer.start();
    for (qsizetype first = 0; first < rows.size(); first += batchSize)
        TRY(write(rows.mid(first, batchSize)));
    return elapsedMs(timer);
}

} // namespace

Reference::Reference(const QDir &folder) : m_folder(folder.filePath(QStringLiteral("reference-XXXXXX"))) {}

Result<std::unique_ptr<Reference>> Reference::create(const QDir &folder)
{
    std::unique_ptr<Reference> reference(new Reference(folder));
    if (!reference->m_folder.isValid())
        return Error{ErrorKind::StoreUnavailable, reference->m_folder.errorString()};
    TRY_ASSIGN(reference->m_client,
               CApiDatabase::open(reference->m_folder.filePath(QStringLiteral("client.sqlite")), clientSchema,
                                  {insertEntrySql, "INSERT INTO operations VALUES (?, ?, ?, 0)",
                                   "UPDATE operations SET state = 1 WHERE seq = ?"}));
    TRY_ASSIGN(reference->m_server,
               CApiDatabase::open(reference->m_folder.filePath(QStringLiteral("server.sqlite")), serverSchema,
                                  {insertEntrySql, "SELECT response FROM receipts WHERE operation_id = ?",
                                   "INSERT INTO receipts VALUES (?, ?)"}));
    return reference;
}

Result<double> Reference::save() { return importEntries(1); }

Result<double> Reference::importEntries(qint64 count)
{
    const QList<Row> rows = makeRows(count);
    m_pending += rows;
    return timeBatches(rows, bulkBatchSize,
                       [this](const QList<Row> &batch) { return insertOnClient(batch, true); });
}

Result<double> Reference::download(qint64 count)
{
    return timeBatches(makeRows(count), bulkBatchSize,
                       [this](const QList<Row> &batch) { return insertOnClient(batch, false); });
}

Result<double> Reference::push()
{
    return timeBatches(std::exchange(m_pending, {}), pushBatchSize,
                       [this](const QList<Row> &batch) -> Result<void> {
                           TRY(insertOnServer(batch));
                           return markDone(batch);
                       });
}

Result<double> Reference::receive(qint64 count)
{
    return timeBatches(makeRows(count), pushBatchSize,
                       [this](const QList<Row> &batch) { return insertOnServer(batch); });
}

QList<Reference::Row> Reference::makeRows(qint64 count)
{
    QList<Row> rows(count);
    for (Row &row : rows) {
        const QUuid id = QUuid::createUuid();
        row.number = ++m_rowCount;
        row.id = id.toRfc4122();
        row.operationId = QUuid::createUuid().toRfc4122();
        row.time = 1'700'000'000'000 + row.number * 1'000;
        row.value = 60'000 + row.number % 20'000;
        row.trackerId = {"tracker " + QByteArray::number(row.number % 12)};
        row.note = {"measured in the morning, number " + QByteArray::number(row.number)};
        row.json = R"({"id":")" + id.toByteArray(QUuid::WithoutBraces) + R"(","time":)" +
                   QByteArray::number(row.time) + R"(,"value":)" + QByteArray::number(row.value) +
                   R"(,"tracker":")" + row.trackerId.bytes + R"(","note":")" + row.note.bytes + R"("})";
    }
    return rows;
}

Result<void> Reference::insertOnClient(const QList<Row> &batch, bool withOperations)
{
    TRY(m_client->begin());
    for (const Row &row : batch) {
        TRY(m_client->run(InsertClientEntry, row.id, row.time, row.value, row.trackerId, row.note));
        if (withOperations)
            TRY(m_client->run(InsertOperation, row.number, row.operationId, row.json));
    }
    return m_client->commit();
}

Result<void> Reference::insertOnServer(const QList<Row> &batch)
{
    TRY(m_server->begin());
    for (const Row &row : batch) {
        TRY(m_server->run(FindReceipt, row.operationId)); // Finds nothing, because there are no retries.
        TRY(m_server->run(InsertServerEntry, row.id, row.time, row.value, row.trackerId, row.note));
        TRY(m_server->run(InsertReceipt, row.operationId, row.json));
    }
    return m_server->commit();
}

Result<void> Reference::markDone(const QList<Row> &batch)
{
    TRY(m_client->begin());
    for (const Row &row : batch)
        TRY(m_client->run(MarkDone, row.number));
    return m_client->commit();
}

} // namespace daybook
