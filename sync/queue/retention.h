#pragma once

#include "sync/store/storecontext.h"

#include <functional>
#include <optional>

namespace daybook {

constexpr Milliseconds operationRetention = std::chrono::hours(7 * 24);
constexpr int maxFinishedOperations = 10'000;
/// How long the history of a deleted entry is kept, counted from its latest revision.
constexpr Milliseconds deletedEntryRetention = std::chrono::days(30);

/// Forgets the operations of one account that are over, with their attempts, once they are old or too many:
/// in passes from the oldest intent to the newest, a short transaction at a time. What is unfinished stays,
/// with all that came before it in its entry. Gives the space back at the end of a pass.
/// A pass also purges the expired history of deleted entries.
/// **Thread:** that of the tables.
class Retention
{
public:
    explicit Retention(StoreContext &context) : m_context(context) {}

    /// One step of a pass, over about \p rows operations and attempts. False at its end: the next step begins
    /// another pass. Where a pass has come to is kept nowhere else.
    Result<bool> step(int rows);

private:
    struct Candidate
    {
        qint64 sequence = 0;
        ClientEntryId entryId;
        int attempts = 0;
    };

    static Result<Candidate> readCandidate(const Statement &row);
    Result<QList<Candidate>> candidates(int limit) const;
    Result<qint64> purgeOperations(Transaction &transaction, const QList<Candidate> &candidates, int rows);
    Result<bool> purgeHistory(int rows);
    Result<bool> reclaimSpace();

    StoreContext &m_context;
    qint64 m_position = 0; ///< of the pass: the last operation it looked at
    /// The id after which the pass continues in the history; empty when the history is done.
    std::optional<ClientEntryId> m_historyPosition = ClientEntryId();
};

/// Runs a complete Retention pass for every account, including signed-out accounts and the local-only
/// account.
///
/// Blocks the calling thread, and pauses between transactions so that other connections can write.
/// Stops early if \p shouldContinue returns false.
Result<void> purgeExpiredData(const QString &databasePath, const std::function<bool()> &shouldContinue);

} // namespace daybook
