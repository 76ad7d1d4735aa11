#pragma once

#include "app/server/storage/accountstate.h"
#include "sync/internal/protocol/changemessages.h"

#include <DaybookSync/Record>

#include <map>

namespace daybook::server {

/// A row of the table `records`. A deleted record remains as a tombstone with a version and no fields.
struct StoredRecord
{
    Collection collection;
    RecordResource resource;
    bool deleted = false;
    QByteArray lastOperationId; ///< the operation that wrote this state
    qint64 changeNumber = 0;    ///< position in the change feed; 0 for a new record
    qint64 storedBytes = 0;     ///< the share of the stored row in AccountState::storedBytes

    Record toRecord() const { return {collection, resource.id, resource.fields, deleted}; }
};

/// The records that follow a position in the change feed.
struct ChangedRecords
{
    std::vector<StoredRecord> records; ///< in ascending order of their change numbers
    bool hasMore = false;              ///< never true if `records` is empty
};

/// The active webhooks that apply to an account.
struct Subscribers
{
    QString accountId;
    QList<qint64> webhookIds;
};

/// Reads and writes the records of one account.
///
/// Each write takes the account's next change number and locks the account until the commit. A reader that
/// sees a change therefore also sees all changes with lower numbers.
class RecordRepository
{
public:
    RecordRepository(Transaction &transaction, const Schema &schema, qint64 actorId)
        : m_transaction(transaction),
          m_schema(schema),
          m_actorId(actorId)
    {
    }

    /// Stores the postponed writes and the AccountState. A repository must therefore be destroyed
    /// before the savepoint or transaction in which it has written ends.
    ~RecordRepository();
    Q_DISABLE_COPY_MOVE(RecordRepository)

    /// Blocks other writers of this account until the transaction ends. Further calls do nothing.
    void lock();
    /// Locks the account, and reads the records \p ids for find() with few statements. The destructor writes
    /// their changes together, so each of them may be written only once, and must not be read afterward.
    void prefetch(const QList<RecordId> &ids);
    /// Returns the record \p id, which may belong to any collection.
    std::optional<StoredRecord> find(const RecordId &id) const;
    /// Returns the records in \p collection that are not deleted. Returns nothing if it exceeds 5,000
    /// records, including tombstones, or 2 million characters.
    std::optional<QList<Record>> all(const QString &collection) const;
    /// Returns up to \p limit records of \p series whose sort key is at most \p maxSortKey, highest key
    /// first.
    ///
    /// A collection has series if one of its Collection::indexes consists of a text field, which names the
    /// series, and a DerivedField, which is the sort key.
    QList<Record> latest(const QString &collection, const QString &series, qint64 maxSortKey,
                         int limit) const;
    /// Returns the records of \p collections whose change number is greater than \p number and not in
    /// \p skipped: at most \p limit, and no more than fit into a ResponseBudget.
    ChangedRecords changedAfter(qint64 number, ChangeRange skipped, const QStringList &collections,
                                int limit) const;

    /// Registers \p collection for the account. Returns false if it is new and the account already has
    /// maximumCollections. Call lock() first.
    bool addCollection(const Collection &collection);
    /// Inserts or replaces \p record and queues its webhook events. Raises the version of \p record to at
    /// least the account's `lowest_version`, which a restore increases so that no version is issued twice.
    /// Sets the change number of \p record. Call lock() first.
    void write(StoredRecord &record);

    /// Returns AccountState::storedBytes, including the changes of this repository. Call lock() first.
    qint64 storedBytes() const { return m_account.value_or(AccountState()).storedBytes + m_addedBytes; }
    /// Counts \p bytes of other rows than records, or frees them if negative. Call lock() first.
    void addStoredBytes(qint64 bytes) { m_addedBytes += bytes; }

private:
    StoredRecord recordFromRow(const Rows &rows) const;

    Transaction &m_transaction;
    const Schema &m_schema;
    qint64 m_actorId;
    std::optional<AccountState> m_account; ///< set by lock()
    qint64 m_writeCount = 0;
    qint64 m_addedBytes = 0;
    Subscribers m_subscribers;      ///< set by the first write
    QStringList m_knownCollections; ///< saves one query for each record of a batch
    std::map<RecordId, std::optional<StoredRecord>> m_prefetched;
    std::vector<SqlValue> m_postponedRows;
};

/// Appends the columns of \p record to \p rows. \p fields is the result of encodeFields().
void appendRecordRow(std::vector<SqlValue> &rows, qint64 actorId, const StoredRecord &record,
                     qint64 changeNumber, const QByteArray &fields);
/// Inserts or replaces the \p rows of appendRecordRow(). Changes neither the AccountState nor the outbox.
void writeRecordRows(Transaction &transaction, std::span<const SqlValue> rows);

/// Returns the descriptor of \p name in \p schema, or one without fields if the schema has none.
Collection collectionNamed(const Schema &schema, const QString &name);

} // namespace daybook::server
