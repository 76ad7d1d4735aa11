#pragma once

#include <DaybookSync/Progress>
#include <DaybookSync/Query>

#include <functional>

namespace daybook {

/// The interface through which item models read the records of one account. RecordReader implements it.
///
/// Use an instance only in the thread that created it.
class DAYBOOKSYNC_EXPORT RecordSource
{
public:
    /// Computes the result of ids() in any thread.
    using IdScan = std::function<Result<QList<RecordId>>(const Progress &)>;

    virtual ~RecordSource() = default;

    /// Returns the ids of the records that \p query selects. Checks \p progress before it reads a record.
    virtual Result<QList<RecordId>> ids(const Query &query, const Progress &progress = {}) const = 0;
    /// Returns a function that runs ids() in a worker thread. It does not refer to this object.
    virtual IdScan idScan(const Query &query) const = 0;
    /// Returns the records \p ids in the same order, including pending deletions. Skips the ids that
    /// \p collection does not have.
    virtual Result<QList<Record>> recordsById(const QString &collection,
                                              const QList<RecordId> &ids) const = 0;
};

} // namespace daybook
