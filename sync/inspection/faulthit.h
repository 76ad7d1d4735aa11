#pragma once

#include "sync/core/clock.h"

#include <QString>

namespace daybook {

/// Records that a fault was applied to a request.
struct FaultHit
{
    Instant at;
    QString fault;       ///< the text of Fault::effect()
    QString request;     ///< method and path
    QString operationId; ///< the Idempotency-Key; empty if the request has none

    bool operator==(const FaultHit &) const = default;
};

} // namespace daybook
