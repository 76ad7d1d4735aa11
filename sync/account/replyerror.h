#pragma once

#include "sync/core/account/accounterror.h"

namespace daybook {

struct TransportReply;

/// Returns the error for \p reply from the server at \p origin. A 2xx status counts as invalid.
DAYBOOKSYNC_EXPORT AccountError errorFromReply(const QString &origin, const TransportReply &reply);

} // namespace daybook
