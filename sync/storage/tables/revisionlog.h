#pragma once

#include "sync/core/progress.h"
#include "sync/core/result.h"
#include "sync/record/history/recorddetails.h"
#include "sync/record/recordchange.h"
#include "sync/record/schema.h"

#include <functional>

namespace daybook {

class CollectionTable;
class Connection;
class Transaction;

/// Stores the earlier states of the records of one account. Revisions are never sent to the server.
///
/// Use it only in the thread of its connection.
class RevisionLog
{
public:
    /// \p schema must outlive the log.
    RevisionLog(Connection &connection, const Schema &schema, AccountId account)
        : m_connection(connection),
          m_schema(schema),
          m_account(account)
    {
    }

    /// Saves the current local state of \p record as a revision.
    Result<void> append(Transaction &, const Record &record, RevisionReason reason, Instant now);
    /// Stores \p revision as the newest revision of the record \p id. Does not count its day as a day of use.
    Result<void> insert(Transaction &, const QString &collection, const RecordId &id,
                        const Revision &revision);
    /// Returns up to \p limit revisions of the record, newest first.
    Result<QList<Revision>> revisionsOf(const RecordId &id, int limit) const;
    /// Returns the state into which the server has adjusted the recent local state \p fields of \p record, or
    /// \p fields if the server has not adjusted it.
    Result<Fields> adjustedState(const Record &record, const Fields &fields) const;
    /// Returns the records of \p collection that are deleted and have a revision, latest deletion first.
    Result<QList<DeletedRecord>> deletedRecords(const Collection &collection,
                                                const Progress &progress = {}) const;
    /// Calls \p visit for each revision of each record in \p table that is not deleted.
    Result<void> forEach(const CollectionTable &table,
                         const std::function<void(const Record &, const Revision &)> &visit) const;
    /// Returns the deletion of the record's latest revision, or std::nullopt if the record has no revision.
    Result<std::optional<RecordChange>> deletionOf(const RecordId &id) const;

    /// Returns the greatest record id among the first \p count revisions whose record id is greater than \p
    /// after, or no value if there is no such revision.
    Result<std::optional<RecordId>> lastRecordOfRange(const RecordId &after, int count) const;
    /// Returns up to \p limit records that no longer exist and have no revision later than \p expiry.
    /// The ids are greater than \p after and at most \p last, in ascending order.
    Result<QList<RecordId>> expiredRecords(Instant expiry, const RecordId &after, const RecordId &last,
                                           int limit) const;
    /// Deletes all revisions of the record if it is still expired, and returns their number.
    Result<int> purgeIfExpired(Transaction &, const RecordId &id, Instant expiry);

private:
    Connection &m_connection;
    const Schema &m_schema;
    AccountId m_account;
};

} // namespace daybook
