#pragma once

#include "sync/account/credentialstore.h"
#include "sync/core/account/account.h"
#include "sync/core/progress.h"
#include "sync/core/result.h"
#include "sync/network/transport.h"
#include "sync/record/databasehandle.h"
#include "sync/record/reports/recorddifference.h"

#include <functional>

namespace daybook {

/// Reads the server's whole change feed and compares it with the synced records of \p account, in all
/// collections of \p schema.
///
/// Changes no local data and sends no checkpoints. A sync may run at the same time; records that change on
/// the server at the end of the comparison are not reported. Refreshes the access token if necessary.
///
/// Blocks and runs a local event loop, so a GUI must call it in a worker thread. Reports the received count
/// in the calling thread at least ten times per second.
///
/// Fails with Network if the server is unreachable or sends no valid response, with Credentials if the user
/// must sign in again, and with Canceled after cancellation.
Result<ServerComparison> compareWithServer(const DatabaseHandle &database, const Account &account,
                                           const CredentialScope &credentials,
                                           std::unique_ptr<Transport> transport, const Progress &progress);

} // namespace daybook
