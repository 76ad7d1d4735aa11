#include "sync/client/idlepurge.h"

#include "sync/core/logging.h"
#include "sync/store/syncstore.h"

namespace daybook {

namespace {

/// So few that writing them takes a few milliseconds in a store of a million.
constexpr int rowsPerStep = 50;
/// Saves and the disk have the time between two steps to themselves.
constexpr Milliseconds pauseBetweenSteps = std::chrono::milliseconds(20);
constexpr Milliseconds restAfterPass = std::chrono::hours(1);

} // namespace

std::optional<Milliseconds> IdlePurge::step()
{
    if (m_endedAt && m_clock.steady() - *m_endedAt < restAfterPass)
        return std::nullopt;
    const auto goesOn = m_journal.purge(rowsPerStep);
    if (goesOn && *goesOn)
        return pauseBetweenSteps;
    if (!goesOn) // nothing waits for it; the next pass tries again
        qCWarning(lcSync) << "nothing forgotten:" << goesOn.error().detail;
    m_endedAt = m_clock.steady();
    return std::nullopt;
}

} // namespace daybook
