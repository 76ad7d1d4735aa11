#pragma once

#include "sync/storage/maintenance/lostrecords.h"

namespace daybook {

class Connection;

/// Opens the offer of findLostRecords() for all accounts of the recovered database of \p connection.
Result<void> offerLostRecords(Connection &connection);

} // namespace daybook
