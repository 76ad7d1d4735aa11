// The product's implementation of the test hooks. Test programs link tests/support/testhooks.cpp, so the
// linker does not take this file from the static library. It must therefore define nothing else.

#include "sync/internal/testhooks/failpoint.h"
#include "sync/internal/testhooks/passwordhashcost.h"

namespace daybook {

void failpoint(Failpoint) {}

bool isFastPasswordHashEnabled() { return false; }

} // namespace daybook
