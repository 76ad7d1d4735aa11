#pragma once

#include "sync/internal/testhooks/failpoint.h"

#include <functional>

namespace daybook {

/// Installs \p handler, which is called at every failpoint in the thread that reaches it.
///
/// In-process simulations throw from the handler to simulate a crash. Call this before starting any thread.
void setFailpointHandler(std::function<void(Failpoint)> handler);

} // namespace daybook
