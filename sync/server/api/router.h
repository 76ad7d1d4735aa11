#pragma once

#include "sync/core/ids.h"
#include "sync/server/common/request.h"

#include <variant>

namespace daybook::server {

/// What this server can be asked.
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

struct Route
{
    Endpoint endpoint = Endpoint::Live;
    ClientEntryId entryId; ///< from the path; null where there is none
};

/// The id behind `/v1/entries/`; null for any other path. The query is not looked at.
ClientEntryId entryIdFromTarget(const QByteArray &target);

/// The endpoint that method and path name, or 404 or 405 (with Allow). The query is not looked at.
std::variant<Route, ServerResponse> route(const ServerRequest &request);

/// As openapi.json describes them: `PUT /v1/entries/{clientEntryId}`.
QByteArray name(Endpoint endpoint);
QByteArrayList allEndpoints();

} // namespace daybook::server
