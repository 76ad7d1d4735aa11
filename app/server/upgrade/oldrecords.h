#pragma once

#include "app/server/storage/transaction.h"

namespace daybook::server {

/// Converts the table `old_records` to `records`, and adapts all that refers to the records: the counters of
/// the accounts, the grants of the phones and the state of the sensors.
void convertOldRecords(Transaction &transaction);

} // namespace daybook::server
