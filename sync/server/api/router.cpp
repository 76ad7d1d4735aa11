#include "sync/server/api/router.h"

#include "sync/protocol/endpoints.h"
#include "sync/protocol/flatformat.h"
#include "sync/server/common/response.h"
#include "sync/server/records/recordrepository.h"

#include <algorithm>
#include <array>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

struct RouteDefinition
{
    const char *method;
    const char *path; ///< null for the records of a collection
    bool hasId;       ///< the path is followed by the ID of a record or a Credential
    Endpoint endpoint;
};

constexpr std::array routeTable = {
    RouteDefinition{"POST", path::accounts, false, Endpoint::SignUp},
    RouteDefinition{"PUT", path::password, false, Endpoint::ChangePassword},
    RouteDefinition{"POST", path::sessions, false, Endpoint::SignIn},
    RouteDefinition{"POST", path::sessionRefresh, false, Endpoint::Refresh},
    RouteDefinition{"DELETE", path::currentSession, false, Endpoint::SignOut},
    RouteDefinition{"GET", path::sessions, false, Endpoint::ListDevices},
    RouteDefinition{"DELETE", path::sessions, true, Endpoint::RevokeDevice},
    RouteDefinition{"GET", path::tokens, false, Endpoint::ListApiTokens},
    RouteDefinition{"POST", path::tokens, false, Endpoint::CreateApiToken},
    RouteDefinition{"DELETE", path::tokens, true, Endpoint::RevokeApiToken},
    RouteDefinition{"POST", path::readings, false, Endpoint::AddReading},
    RouteDefinition{"POST", nullptr, false, Endpoint::CreateRecord},
    RouteDefinition{"GET", nullptr, true, Endpoint::ReadRecord},
    RouteDefinition{"PUT", nullptr, true, Endpoint::UpdateRecord},
    RouteDefinition{"DELETE", nullptr, true, Endpoint::DeleteRecord},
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

/// Returns the Credential::id at the end of \p path, or an empty array if there is none.
QByteArray credentialIdFromPath(const QByteArray &path)
{
    const QByteArray segment = path.mid(path.lastIndexOf('/') + 1);
    return segment.size() == 16 && QByteArray::fromHex(segment).toHex() == segment ? segment : QByteArray();
}

/// Returns the collection whose records are at \p path, or one without a name if there is none.
Decoded<Collection> collectionAt(const Schema &schema, const QByteArray &path)
{
    const Collection *flat = flatCollection(schema);
    if (flat && path == flat->flatEndpoint->path)
        return *flat;
    const QByteArray segment = path.split('/').value(3);
    if (path != QByteArray(path::collections) + '/' + segment + "/records")
        return Collection();
    const QString name = QString::fromLatin1(segment);
    if (!isValidCollectionName(name))
        return invalidCollectionProblem();
    if (flat && name == flat->name)
        return Problem{ProblemCode::InvalidCollection,
                       u"Use %1 for this collection."_s.arg(QLatin1StringView(flat->flatEndpoint->path))};
    return collectionNamed(schema, name);
}

QByteArray routeName(const RouteDefinition &definition, const Collection &collection)
{
    const QByteArray method = QByteArray(definition.method) + ' ';
    if (definition.path != nullptr)
        return method + definition.path + (definition.hasId ? "/{id}" : "");
    const auto &flat = collection.flatEndpoint;
    const QByteArray records = flat ? flat->path : QByteArray(path::collections) + "/{name}/records";
    return method + records +
           (definition.hasId ? "/{" + idMember(collection).toString().toLatin1() + '}' : QByteArray());
}

} // namespace

RecordId recordIdFromTarget(const QByteArray &target)
{
    const QByteArray path = stripQuery(target);
    return RecordId::fromString(QString::fromLatin1(path.mid(path.lastIndexOf('/') + 1)))
        .value_or(RecordId());
}

std::variant<Route, ServerResponse> route(const Schema &schema, const ServerRequest &request)
{
    const QByteArray path = stripQuery(request.target);
    const RecordId recordId = recordIdFromTarget(path);
    const auto addressed = collectionAt(schema, recordId.isNull() ? path : path.left(path.lastIndexOf('/')));
    if (const auto *problem = std::get_if<Problem>(&addressed))
        return problemResponse(*problem);
    const auto &collection = std::get<Collection>(addressed);
    const QByteArray method = request.method == "HEAD" ? "GET" : request.method; // HttpServer omits the body.
    const QByteArray credentialId = credentialIdFromPath(path);
    const QByteArray fixedPath = credentialId.isEmpty() ? path : path.chopped(credentialId.size() + 1);
    QByteArrayList allowed;
    for (const RouteDefinition &definition : routeTable) {
        const bool pathMatches =
            definition.path != nullptr
                ? fixedPath == definition.path && definition.hasId != credentialId.isEmpty()
                : !collection.name.isEmpty() && definition.hasId != recordId.isNull();
        if (!pathMatches)
            continue;
        if (method == definition.method)
            return Route{definition.endpoint, collection, recordId, QString::fromLatin1(credentialId)};
        allowed.append(definition.method);
        if (allowed.last() == "GET")
            allowed.append("HEAD");
    }
    if (allowed.isEmpty())
        return unknownPathResponse();
    ServerResponse response = problemResponse(
        {ProblemCode::MethodNotAllowed, u"This method is not allowed. See the Allow header."_s});
    response.headers.emplaceBack("Allow", allowed.join(", "));
    return response;
}

QByteArray name(const Route &route)
{
    return routeName(*std::ranges::find(routeTable, route.endpoint, &RouteDefinition::endpoint),
                     route.collection);
}

QByteArrayList allRouteNames(const Schema &schema)
{
    QByteArrayList names;
    for (const RouteDefinition &definition : routeTable) {
        names.append(routeName(definition, {}));
        if (definition.path == nullptr && flatCollection(schema))
            names.append(routeName(definition, *flatCollection(schema)));
    }
    return names;
}

} // namespace daybook::server
