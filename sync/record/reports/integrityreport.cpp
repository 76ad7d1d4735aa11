#include "sync/record/reports/integrityreport.h"

namespace daybook {

void IntegrityReport::add(int invariant, const QString &detail)
{
    if (++violationCounts.at(static_cast<size_t>(invariant)) <= maxViolationsPerInvariant)
        violations.append({invariant, detail});
}

} // namespace daybook
