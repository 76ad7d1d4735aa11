#pragma once

#include "ui/presentation/viewstate.h"

#include <DaybookSync/SyncBadge>

namespace daybook {

/// Returns the condition in \p viewState that blocks syncing, or a default value if there is none.
SyncBlocker syncBlockerFor(const ViewState &viewState);

} // namespace daybook
