#include "sync/client/retry/adaptivelimit.h"

#include <algorithm>

namespace daybook {

void AdaptiveLimit::recordFailure(qsizetype size) { lowerTo(size / 2); }

void AdaptiveLimit::recordSuccess(qsizetype size, Milliseconds elapsed)
{
    if (elapsed > timeBudget && size > 0)
        lowerTo(size * timeBudget / elapsed);
    else if (size >= m_value && 2 * elapsed <= timeBudget)
        m_value = std::min(2 * m_value, m_maximum);
}

void AdaptiveLimit::lowerTo(qint64 size) { m_value = static_cast<int>(std::clamp<qint64>(size, 1, m_value)); }

} // namespace daybook
