#pragma once

#include "models/entry/entrysource.h"
#include "sync/core/account.h"
#include "sync/core/progress.h"

namespace daybook {

class Connection;

/// Queries the entries of one account. Use it only in the thread of its connection.
class EntryQuery
{
public:
    EntryQuery(Connection &connection, AccountId account) : m_connection(connection), m_account(account) {}

    /// Implements EntrySource::entryIds(). Fails with InvalidArgument if \p order names an unknown field, and
    /// with Canceled if \p progress cancels it.
    Result<QList<RecordId>> entryIds(const EntryFilter &filter, const EntryOrder &order, int limit,
                                     const Progress &progress = {}) const;
    /// Implements EntrySource::entriesById().
    Result<QList<Entry>> entriesById(const QList<RecordId> &ids) const;

    /// Returns every category that an entry has, including the empty one, with the time of its newest entry.
    Result<QMap<QString, Instant>> categoriesInUse() const;
    /// Returns the categories in use that belong to the tracker \p key. They differ at most in case. The list
    /// is never empty: it contains \p key if the tracker has no entries.
    Result<QStringList> spellingsOf(const QString &key) const;
    /// Implements EntryStore::labels().
    Result<QStringList> labels(const QString &key, int limit) const;

private:
    Connection &m_connection;
    AccountId m_account;
};

} // namespace daybook
