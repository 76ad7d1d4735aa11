#pragma once

#include "sync/internal/protocol/changemessages.h"
#include "sync/storage/tables/pulltypes.h"

#include <map>

namespace daybook {

/// Collects the change numbers of acknowledged operations, so that the next pull does not download them.
///
/// The numbers are not stored. If they are lost, the pull receives changes that it then ignores.
class OwnChanges
{
public:
    /// Adds \p number from the response to a request that carried the history position \p sent. The response
    /// must have been committed.
    void add(const HistoryPosition &sent, qint64 number);
    /// Returns the longest range that a pull from \p position may skip. The range may be empty.
    ChangeRange skippableRange(const PullPosition &position) const;
    void clear() { m_firstByLast.clear(); }

private:
    /// The repair serial and the sign-in number. After a repair, the server may have reused the change
    /// numbers. After a sign-out, the records may have been moved to another account.
    using Generation = std::pair<qint64, qint64>;

    std::map<qint64, qint64> m_firstByLast; ///< the ends of each run of consecutive numbers
    Generation m_generation;
};

} // namespace daybook
