#include "sync/server/api/router.h"

#include "sync/protocol/endpoints.h"
#include "sync/server/common/response.h"

#include <algorithm>
#include <array>

namespace daybook::server {
namespace {

struct RouteDefinition
{
    const char *method;
    const char *path;
    bool hasEntryId; ///< the path is followed by `/{clientEntryId}`
    Endpoint endpoint;
};

constexpr std::array routeTable = {
    RouteDefinition{"POST", path::accounts, false, Endpoint::SignUp},
    RouteDefinition{"PUT", path::password, false, Endpoint::ChangePassword},
    RouteDefinition{"POST", path::sessions, false, Endpoint::SignIn},
    RouteDefinition{"POST", path::sessionRefresh, false, Endpoint::Refresh},
    RouteDefinition{"DELETE", path::currentSession, false, Endpoint::SignOut},
    RouteDefinition{"POST", path::entries, false, Endpoint::CreateEntry},
    RouteDefinition{"GET", path::entries, true, Endpoint::ReadEntry},
    RouteDefinition{"PUT", path::entries, true, Endpoint::UpdateEntry},
    RouteDefinition{"DELETE", path::entries, true, Endpoint::DeleteEntry},
    RouteDefinition{"POST", path::batch, false, Endpoint::Batch},
    RouteDefinition{"GET", path::changes, false, Endpoint::ReadChanges},
    RouteDefinition{"GET", path::receipts, false, Endpoint::ReadReceipt},
    RouteDefinition{"DELETE", path::receipts, false, Endpoint::WithdrawOperation},
    RouteDefinition{"GET", path::config, false, Endpoint::ReadConfig},
    RouteDefinition{"GET", path::live, false, Endpoint::Live},
    RouteDefinition{"GET", path::ready, false, Endpoint::Ready},
    RouteDefinition{"GET", path::metrics, false, Endpoint::ReadMetrics},
    RouteDefinition{"GET", path::openApi, false, Endpoint::ReadOpenApi},
};

QByteArray stripQuery(const QByteArray &target) { return target.split('?').first(); }

QByteArray routeName(const RouteDefinition &definition)
{
    return QByteArray(definition.method) + ' ' + definition.path +
           (definition.hasEntryId ? "/{clientEntryId}" : "");
}

} // namespace

ClientEntryId entryIdFromTarget(const QByteArray &target)
{
    const QByteArray prefix = QByteArray(path::entries) + '/';
    const QByteArray path = stripQuery(target);
    if (!path.startsWith(prefix))
        return {};
    return ClientEntryId::fromString(QString::fromLatin1(path.mid(prefix.size()))).value_or(ClientEntryId());
}

std::variant<Route, ServerResponse> route(const ServerRequest &request)
{
    const QByteArray path = stripQuery(request.target);
    const ClientEntryId entryId = entryIdFromTarget(path);
    const QByteArray method = request.method == "HEAD" ? "GET" : request.method; // HttpServer omits the body.
    QByteArrayList allowed;
    for (const RouteDefinition &definition : routeTable) {
        if (definition.hasEntryId ? entryId.isNull() : path != definition.path)
            continue;
        if (method == definition.method)
            return Route{definition.endpoint, entryId};
        allowed.append(definition.method);
        if (allowed.last() == "GET")
            allowed.append("HEAD");
    }
    if (allowed.isEmpty())
        return problemResponse({ProblemCode::NotFound, QStringLiteral("This path does not exist.")});
    ServerResponse response = problemResponse(
        {ProblemCode::MethodNotAllowed, QStringLiteral("This method is not allowed. See the Allow header.")});
    response.headers.emplaceBack("Allow", allowed.join(", "));
    return response;
}

QByteArray name(Endpoint endpoint)
{
    const auto definition =
        std::find_if(routeTable.begin(), routeTable.end(),
                     [endpoint](const RouteDefinition &r) { return r.endpoint == endpoint; });
    return routeName(*definition);
}

QByteArrayList allEndpointNames()
{
    QByteArrayList names;
    for (const RouteDefinition &definition : routeTable)
        names.append(routeName(definition));
    return names;
}

} // namespace daybook::server
