#pragma once

#include "app/server/common/request.h"

#include <DaybookSync/Collection>
#include <DaybookSync/Ids>
#include <DaybookSync/Schema>

namespace daybook::server {

/// The endpoints of the HTTP API.
enum class Endpoint {
    SignUp,
    ChangePassword,
    DeleteAccount,
    SignIn,
    Refresh,
    SignOut,
    ListDevices,
    RevokeDevice,
    ListApiTokens,
    CreateApiToken,
    RevokeApiToken,
    AddEntry,
    AddReading,
    CreatePairing,
    PairPhone,
    SignOutPhone,
    ReadPhoneAccount,
    ReadPhoneDefinitions,
    ReadPhoneOverview,
    ReadPhoneFigures,
    EditPhoneEntry,
    AddPhoneEntry,
    DeletePhoneEntry,
    ReadStartPage,
    RedirectToWebApp,
    ReadWebAppFile,
    CreateRecord,
    ReadRecord,
    UpdateRecord,
    DeleteRecord,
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

/// The endpoint that a request addresses, and the parameters in its path.
struct Route
{
    Endpoint endpoint = Endpoint::Live;
    Collection collection = {}; ///< has no name unless the path addresses records
    RecordId recordId = {};     ///< null unless the path contains a record ID
    QString lastSegment = {};   ///< of the path, such as a Credential::id or a file name
};

/// Returns the record ID at the end of \p target, or a null ID if there is none. Ignores the query.
RecordId recordIdFromTarget(const QByteArray &target);

/// Returns the route for the method and path of \p request. Ignores the query. Returns a 404 or 405 response
/// if there is no such route, and a 400 response if the path has an invalid collection name.
Result<Route, ServerResponse> route(const Schema &schema, const ServerRequest &request);

/// Returns the method and path as in openapi.json, such as `PUT /v1/collections/{name}/records/{id}`.
QByteArray name(const Route &route);
/// Returns the name() of every route.
QByteArrayList allRouteNames();

} // namespace daybook::server
