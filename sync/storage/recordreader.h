#pragma once

#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/Operation>
#include <DaybookSync/Progress>
#include <DaybookSync/Query>
#include <DaybookSync/QueueSummary>
#include <DaybookSync/Record>
#include <DaybookSync/RecordCursor>
#include <DaybookSync/RecordSource>

#include <memory>

namespace daybook {

struct StoreContext;

/// Runs queries on the records of one account. Use it only in the thread that created it.
///
/// A RecordStore is a reader that sees the latest changes. To read in a worker thread, call open() there.
class DAYBOOKSYNC_EXPORT RecordReader : public RecordSource
{
public:
    /// Opens a snapshot of \p database: all queries see the state at the time of the first query.
    ///
    /// The reader does not block writers, but the database's log file cannot shrink while it exists. Fails
    /// like RecordStore::open().
    static Result<std::unique_ptr<RecordReader>> open(const DatabaseHandle &database);
    ~RecordReader() override;
    Q_DISABLE_COPY_MOVE(RecordReader)

    /// Returns the records that \p query selects. Checks \p progress before it reads a record.
    Result<QList<Record>> records(const Query &query, const Progress &progress = {}) const;
    /// Returns all records of \p collection, including pending deletions, in ascending order of their ids.
    Result<QList<Record>> records(const QString &collection) const;
    /// Returns the number of records that \p query selects.
    Result<qint64> count(const Query &query) const;

    Result<QList<RecordId>> ids(const Query &query, const Progress &progress = {}) const override;
    IdScan idScan(const Query &query) const override;
    Result<QList<Record>> recordsById(const QString &collection, const QList<RecordId> &ids) const override;

    /// Opens a cursor over the records that \p query selects. It reads only \p fields, which is several times
    /// faster, or whole records if the list is empty.
    ///
    /// Fails with InvalidArgument if the query has an order that SQLite does not provide; see
    /// Query::orderBy().
    Result<RecordCursor> cursor(const Query &query, const QStringList &fields = {}) const;
    /// Opens a cursor over \p fields of the records with the RecordCursor::key() \p keys, in the same order.
    Result<RecordCursor> cursorAt(const QString &collection, const QList<qint64> &keys,
                                  const QStringList &fields) const;

    /// Returns one record for each value of the text field \p group: the last in the order of the field \p
    /// order. The cost is proportional to the number of values.
    ///
    /// Fails with InvalidArgument unless \p collection has an index on exactly these two fields.
    Result<QList<Record>> lastOfEachGroup(const QString &collection, const QString &group,
                                          const QString &order) const;
    /// Returns all ids of \p collection in ascending order. Includes deleted records that still have
    /// revisions.
    Result<QList<RecordId>> knownIds(const QString &collection) const;

    /// Returns \p ids and the records that refer to them, whose Record::references change with them.
    Result<QList<RecordId>> withReferrers(const QList<RecordId> &ids) const;
    /// Returns the Record::references of \p record, which need not be stored.
    Result<QMap<QString, ReferencedRecord>> referencedRecords(const Record &record) const;

    /// Returns the operations of record \p id, in queue order.
    Result<QList<Operation>> operations(const RecordId &id) const;
    /// Returns the first \p limit unfinished operations of all collections in queue order, or all of them if
    /// \p limit is -1. If \p state is set, returns only the operations in that state.
    Result<QList<Operation>> unfinishedOperations(int limit, std::optional<OperationState> state = {}) const;
    /// Returns the \p limit most recently finished operations, newest first.
    Result<QList<Operation>> finishedOperations(int limit) const;
    Result<QueueSummary> queueSummary() const;

protected:
    RecordReader();
    /// Makes the reader use \p context, which must exist whenever a query runs.
    void setContext(const StoreContext &context);
    const StoreContext &context() const;

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace daybook
