#pragma once

#include "models/entry/entrysource.h"
#include "sync/core/account.h"
#include "sync/record/recorddetails.h"

namespace daybook {

class Connection;

/// Queries the entries of one account in pages, newest first.
///
/// Entries with a pending deletion are included only if EntryFilter::sync is not Sync::All. A search that
/// contains only punctuation matches every entry. Use it only in the thread of its connection.
class EntryQuery final : public EntrySource
{
public:
    EntryQuery(Connection &connection, AccountId account) : m_connection(connection), m_account(account) {}

    Result<QList<Entry>> entriesAfter(const EntryFilter &filter, const std::optional<EntryKey> &after,
                                      int limit, qint64 skip = 0) const override;
    Result<EntryRange> countRange(const EntryFilter &filter, const std::optional<EntryKey> &after,
                                  qint64 limit, const std::optional<EntryKey> &until = {}) const override;
    Result<QList<Entry>> entriesById(const EntryFilter &filter,
                                     const QList<ClientEntryId> &ids) const override;

    /// Returns the number of entries that are not synced, that need attention and that are in conflict.
    Result<EntryCounts> counts() const;
    /// Returns the error codes of the entries that need attention, most frequent first.
    Result<QList<FailureGroup>> failureGroups() const;
    /// Returns up to \p limit categories, ordered by their newest entry that is not later than \p now.
    ///
    /// The cost does not depend on the number of entries. If there are very many categories, the result has
    /// the recently used categories and a sample of the others.
    Result<QStringList> categories(int limit, Instant now) const;

private:
    Result<QStringList> sampleCategories(int limit, Instant now) const;
    struct Scan;
    Result<Scan> planScan(const EntryFilter &filter) const;
    Result<bool> matchesFewEntries(const EntryFilter &filter) const;

    Connection &m_connection;
    AccountId m_account;
};

} // namespace daybook
