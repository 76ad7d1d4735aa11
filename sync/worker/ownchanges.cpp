#include "sync/worker/ownchanges.h"

#include <utility>

namespace daybook {

void OwnChanges::add(const HistoryPosition &sent, qint64 number)
{
    const Generation generation(sent.repairSerial, sent.signInNumber);
    if (std::exchange(m_generation, generation) != generation)
        clear();
    const auto previous = m_firstByLast.extract(number - 1);
    const qint64 first = previous ? previous.mapped() : number;
    // Responses can arrive in another order than their commits.
    const auto next = m_firstByLast.upper_bound(number);
    const bool joinsNext = next != m_firstByLast.end() && next->second == number + 1;
    m_firstByLast[joinsNext ? next->first : number] = first;
}

ChangeRange OwnChanges::skippableRange(const PullPosition &position) const
{
    const HistoryPosition &history = position.history;
    ChangeRange longest;
    // An own change may correct an InvalidRecord, whose row is removed only if the feed delivers that change.
    if (position.hasInvalidRecords || m_generation != Generation(history.repairSerial, history.signInNumber))
        return longest;
    for (const auto &[last, first] : m_firstByLast)
        if (const ChangeRange range{first, last}; range.size() > longest.size())
            longest = range;
    return longest;
}

} // namespace daybook
