#pragma once

#include "sync/core/result.h"

namespace daybook {

class Connection;
class Transaction;

/// Migrates a database of Daybook 0.1 from schema \p version - 1 to \p version, which is 1 to 9. Implements
/// Schema::upgradeLegacy.
Result<void> upgradeLegacySchema(Connection &connection, Transaction &transaction, int version);

} // namespace daybook
