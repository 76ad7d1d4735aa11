#pragma once

#include "sync/client/auth/credentialstore.h"
#include "sync/client/network/transport.h"
#include "sync/client/network/trustedcertificates.h"
#include "sync/record/recorddifference.h"
#include "sync/store/databasehandle.h"

#include <functional>

namespace daybook {

/// Receives the number of records read from the server so far. Returning false cancels the comparison.
using ComparisonProgress = std::function<bool(qint64 receivedCount)>;

/// Reads the server's whole change feed and compares it with the synced records of \p account, in all
/// collections of \p schema.
///
/// Changes no local data and sends no checkpoints. A sync may run at the same time; records that change on
/// the server at the end of the comparison are not reported. Refreshes the access token if necessary.
///
/// Blocks and runs a local event loop, so a GUI must call it in a worker thread. Calls \p onProgress in the
/// calling thread at least ten times per second. \p decorator wraps the transport if it is set.
///
/// Fails with Network if the server is unreachable or sends no valid response, with Credentials if the user
/// must sign in again, and with Stale after cancellation.
Result<ServerComparison> compareWithServer(const DatabaseHandle &database, const CredentialScope &credentials,
                                           const TrustedCertificates &certificates,
                                           const ComparisonProgress &onProgress = {},
                                           const TransportDecorator &decorator = {});

} // namespace daybook
