#pragma once

#include "sync/core/inspection/fault.h"

#include <QIcon>

namespace daybook {

/// Describes the effect, the target and the frequency of \p fault.
QString faultDescription(const Fault &fault);
/// Describes only the effect of \p fault, such as "HTTP 422: invalid value".
QString faultEffectText(const Fault &fault);
/// Names the requests that \p target selects, such as "Token refreshes".
QString faultTargetText(Fault::Target target);
QIcon faultIcon(const Fault &fault);

} // namespace daybook
