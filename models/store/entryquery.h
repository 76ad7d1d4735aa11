#pragma once

#include "models/entry/entrysource.h"
#include "sync/core/account.h"
#include "sync/record/recorddetails.h"

namespace daybook {

class Connection;

/// The list of one account's entries, newest first, page by page.
/// Entries with a pending deletion are included only if EntryFilter::sync is not Sync::All.
/// Signs are no words: a search of nothing else shows everything.
/// **Thread:** that of its connection.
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

    /// What the filters of these names show. Walks their indexes.
    Result<EntryCounts> counts() const;
    /// Why entries need the person, the most frequent cause first.
    Result<QList<FailureGroup>> attentionCauses() const;
    /// Those in use, the one of the newest entry first; entries dated after \p now do not count for that. Of
    /// very many, those used lately and some others. Costs the same however many entries there are.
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
