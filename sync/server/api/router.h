#pragma once

#include "sync/core/ids.h"
#include "sync/server/common/request.h"

#include <variant>

namespace daybook::server {

/// The endpoints of the HTTP API.
enum class Endpoint {
    SignUp,
    ChangePassword,
    SignIn,
    Refresh,
    SignOut,
    CreateEntry,
    ReadEntry,
    UpdateEntry,
    DeleteEntry,
    Batch,
    ReadChanges,
    ReadReceipt,
    WithdrawOperation,
    ReadConfig,
    Live,
    Ready,
    ReadMetrics,
    ReadOpenApi,
};

/// The endpoint that a request addresses, and the parameter in its path.
struct Route
{
    Endpoint endpoint = Endpoint::Live;
    ClientEntryId entryId; ///< null unless the path contains an entry ID
};

/// Returns the ID in a `/v1/entries/{id}` target, or a null ID for other paths. Ignores the query.
ClientEntryId entryIdFromTarget(const QByteArray &target);

/// Returns the route for the method and path of \p request, or a 404 or 405 response. Ignores the query.
std::variant<Route, ServerResponse> route(const ServerRequest &request);

/// Returns the method and path as in openapi.json, such as `PUT /v1/entries/{clientEntryId}`.
QByteArray name(Endpoint endpoint);
/// Returns the name() of every endpoint.
QByteArrayList allEndpointNames();

} // namespace daybook::server
