#pragma once

namespace daybook {

/// Returns false in the product. In a test program, returns true if DAYBOOK_TEST_FAST_PASSWORD_HASH is 1.
bool isFastPasswordHashEnabled();

} // namespace daybook
