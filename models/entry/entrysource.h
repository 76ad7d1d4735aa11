#pragma once

#include "models/entry/entryfilter.h"
#include "models/entry/entryorder.h"
#include "sync/core/progress.h"

#include <functional>
#include <limits>

namespace daybook {

/// The interface through which item models and commands list the entries of one account.
///
/// Use an instance only in the thread that created it.
class EntrySource
{
public:
    static constexpr int noLimit = std::numeric_limits<int>::max();

    /// Computes the result of entryIds() in any thread. Fails with Canceled if \p progress cancels it.
    using IdScan = std::function<Result<QList<RecordId>>(const Progress &progress)>;

    virtual ~EntrySource() = default;

    /// Returns the ids of the first \p limit entries that match \p filter.
    ///
    /// The cost is proportional to \p limit for a list that is sorted by time and has no search or sync
    /// filter. Other lists can require a scan of all entries; see idScan().
    virtual Result<QList<RecordId>> entryIds(const EntryFilter &filter = {}, const EntryOrder &order = {},
                                             int limit = noLimit) const = 0;
    /// Returns a function for a worker thread that lists all matching ids. It does not refer to this object.
    virtual IdScan idScan(const EntryFilter &filter, const EntryOrder &order) const = 0;
    /// Returns the entries \p ids in the same order, including pending deletions. Skips unknown ids.
    virtual Result<QList<Entry>> entriesById(const QList<RecordId> &ids) const = 0;

    /// Returns the entries that entryIds() lists.
    Result<QList<Entry>> entries(const EntryFilter &filter = {}, const EntryOrder &order = {},
                                 int limit = noLimit) const
    {
        TRY_ASSIGN(const auto ids, entryIds(filter, order, limit));
        return entriesById(ids);
    }
};

} // namespace daybook
