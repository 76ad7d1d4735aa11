#pragma once

#include "sync/core/result.h"
#include "sync/server/common/blockingqueue.h"
#include "sync/server/storage/keyedserialqueue.h"
#include "sync/server/storage/transaction.h"

#include <atomic>
#include <functional>
#include <memory>
#include <thread>
#include <vector>

namespace daybook {

/// The database and its threads. SQLite has one writer, which commits all that has arrived as one group;
/// PostgreSQL has many, and each work its own transaction. Others read.
/// **Thread:** any; work runs on the storage's threads. **Ends:** the destructor finishes what was handed
/// over first.
class Storage
{
public:
    enum class Outcome {
        Durable,     ///< done, and on the disk where it wrote
        Unavailable, ///< the disk or a lock: nothing was done, later it may be
        Unknown,     ///< the database has gone without saying whether it was done
        Claimed,     ///< somebody else is doing it: nothing was done
        Fault,       ///< a fault of this program in this work: nothing of it was done
    };
    /// What a failed part of a work comes to.
    static Outcome outcomeOf(std::optional<Failure> failure);

    struct Work
    {
        /// Run again where others were in the way, or where nobody knows whether it was done: only what the
        /// last run says counts.
        std::function<void(StorageTransaction &)> run;
        std::function<void(Outcome)> finished; ///< on a thread of the storage; must not wait for it
        QByteArray lane = {};                  ///< writes of one lane are done one after the other
    };

    /// \p where: the path of an SQLite file, made when missing, or a `postgresql://` address.
    static Result<std::unique_ptr<Storage>> open(const QString &where);
    ~Storage();
    Q_DISABLE_COPY_MOVE(Storage)

    /// As open() got it.
    const QString &where() const { return m_where; }

    void read(Work work) { handOver(m_reads, std::move(work)); }
    void write(Work work) { handOver(m_writes, std::move(work)); }

    std::size_t writesWaiting() const { return m_writes.size() + m_lanes.size(); }
    /// How many writes the last COMMIT held.
    std::size_t lastGroup() const { return m_lastGroup; }
    /// Whether it failed; not told of PostgreSQL.
    bool hasFailed() const { return m_hasFailed; }

    /// The same and wait for the end. Never on a thread of the storage.
    Outcome readNow(std::function<void(StorageTransaction &)> run);
    Outcome writeNow(std::function<void(StorageTransaction &)> run);

private:
    using Access = StorageTransaction::Access;

    Storage(const QString &where, bool isShared);

    static void handOver(Inbox<Work> &inbox, Work work)
    {
        if (const auto late = inbox.put(std::move(work)))
            late->finished(Outcome::Unavailable);
    }
    void readAll();
    /// Each work in its own transaction, beside other threads that do the same.
    void writeAlone();
    /// All that has arrived in one transaction.
    void writeTogether();
    /// Empty: it only read, and is to write.
    std::optional<Outcome> run(const Work &work, Access access, std::unique_ptr<Database> &connection);

    const QString m_where;
    Inbox<Work> m_reads;
    Inbox<Work> m_writes;
    Lanes<Work> m_lanes;
    std::atomic<std::size_t> m_lastGroup = 0;
    std::atomic<bool> m_hasFailed = false;
    std::atomic<std::chrono::steady_clock::time_point> m_outUntil{};
    std::vector<std::jthread> m_readers;
    std::vector<std::jthread> m_writers;
};

} // namespace daybook
