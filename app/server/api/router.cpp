#include "app/server/api/router.h"

#include "app/server/common/response.h"
#include "sync/internal/protocol/endpoints.h"

#include <algorithm>
#include <array>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

/// The length of a Credential::id, in hexadecimal digits.
constexpr qsizetype credentialIdDigits = 16;

/// The kinds of segments that can follow the path of a route.
enum PathParameter { NoParameter, RecordParameter, CredentialParameter, FileParameter };

struct RouteDefinition
{
    const char *method;
    const char *path; ///< null for the records of a collection
    PathParameter parameter;
    Endpoint endpoint;
};

constexpr std::array routeTable = {
    RouteDefinition{"POST", path::accounts, NoParameter, Endpoint::SignUp},
    RouteDefinition{"PUT", path::password, NoParameter, Endpoint::ChangePassword},
    RouteDefinition{"POST", path::accountDeletion, NoParameter, Endpoint::DeleteAccount},
    RouteDefinition{"POST", path::sessions, NoParameter, Endpoint::SignIn},
    RouteDefinition{"POST", path::sessionRefresh, NoParameter, Endpoint::Refresh},
    RouteDefinition{"DELETE", path::currentSession, NoParameter, Endpoint::SignOut},
    RouteDefinition{"GET", path::sessions, NoParameter, Endpoint::ListDevices},
    RouteDefinition{"DELETE", path::sessions, CredentialParameter, Endpoint::RevokeDevice},
    RouteDefinition{"GET", path::tokens, NoParameter, Endpoint::ListApiTokens},
    RouteDefinition{"POST", path::tokens, NoParameter, Endpoint::CreateApiToken},
    RouteDefinition{"DELETE", path::tokens, CredentialParameter, Endpoint::RevokeApiToken},
    RouteDefinition{"POST", path::entries, NoParameter, Endpoint::AddEntry},
    RouteDefinition{"POST", path::readings, NoParameter, Endpoint::AddReading},
    RouteDefinition{"POST", path::pairings, NoParameter, Endpoint::CreatePairing},
    RouteDefinition{"POST", path::phoneSession, NoParameter, Endpoint::PairPhone},
    RouteDefinition{"DELETE", path::phoneSession, NoParameter, Endpoint::SignOutPhone},
    RouteDefinition{"GET", path::phoneAccounts, RecordParameter, Endpoint::ReadPhoneAccount},
    RouteDefinition{"GET", path::phoneDefinitions, NoParameter, Endpoint::ReadPhoneDefinitions},
    RouteDefinition{"POST", path::phoneEntries, NoParameter, Endpoint::AddPhoneEntry},
    RouteDefinition{"GET", path::phoneOverview, NoParameter, Endpoint::ReadPhoneOverview},
    RouteDefinition{"GET", path::phoneFigures, NoParameter, Endpoint::ReadPhoneFigures},
    RouteDefinition{"PUT", path::phoneEntries, RecordParameter, Endpoint::EditPhoneEntry},
    RouteDefinition{"DELETE", path::phoneEntries, RecordParameter, Endpoint::DeletePhoneEntry},
    RouteDefinition{"GET", path::startPage, NoParameter, Endpoint::ReadStartPage},
    RouteDefinition{"GET", path::webApp, NoParameter, Endpoint::RedirectToWebApp},
    RouteDefinition{"GET", path::webApp, FileParameter, Endpoint::ReadWebAppFile},
    RouteDefinition{"POST", nullptr, NoParameter, Endpoint::CreateRecord},
    RouteDefinition{"GET", nullptr, RecordParameter, Endpoint::ReadRecord},
    RouteDefinition{"PUT", nullptr, RecordParameter, Endpoint::UpdateRecord},
    RouteDefinition{"DELETE", nullptr, RecordParameter, Endpoint::DeleteRecord},
    RouteDefinition{"POST", path::batch, NoParameter, Endpoint::Batch},
    RouteDefinition{"GET", path::changes, NoParameter, Endpoint::ReadChanges},
    RouteDefinition{"GET", path::receipts, NoParameter, Endpoint::ReadReceipt},
    RouteDefinition{"DELETE", path::receipts, NoParameter, Endpoint::WithdrawOperation},
    RouteDefinition{"GET", path::config, NoParameter, Endpoint::ReadConfig},
    RouteDefinition{"GET", path::live, NoParameter, Endpoint::Live},
    RouteDefinition{"GET", path::ready, NoParameter, Endpoint::Ready},
    RouteDefinition{"GET", path::metrics, NoParameter, Endpoint::ReadMetrics},
    RouteDefinition{"GET", path::openApi, NoParameter, Endpoint::ReadOpenApi},
};

QByteArray stripQuery(const QByteArray &target) { return target.split('?').first(); }

/// Returns the kind of parameter that \p segment is if it follows \p parent.
PathParameter parameterKind(const QByteArray &parent, const QByteArray &segment)
{
    if (parent == path::webApp)
        return FileParameter;
    if (segment.size() == credentialIdDigits && QByteArray::fromHex(segment).toHex() == segment)
        return CredentialParameter;
    return recordIdFromTarget(segment).isNull() ? NoParameter : RecordParameter;
}

/// Returns the collection whose records are at \p path, or one without a name if there is none.
Decoded<Collection> collectionAt(const Schema &schema, const QByteArray &path)
{
    static const QByteArray prefix = QByteArray(path::collections) + '/';
    const qsizetype nameEnd = path.indexOf('/', prefix.size());
    if (!path.startsWith(prefix) || nameEnd < 0 || path.sliced(nameEnd) != "/records")
        return Collection();
    const QString name = QString::fromLatin1(path.first(nameEnd).sliced(prefix.size()));
    if (const Collection *described = schema.find(name)) // Saves the check of the name.
        return *described;
    if (!isValidCollectionName(name))
        return invalidCollectionProblem();
    return Collection{name};
}

QByteArray routeName(const RouteDefinition &definition)
{
    const QByteArray method = QByteArray(definition.method) + ' ';
    const char *id = definition.parameter == NoParameter ? "" : "/{id}";
    if (definition.parameter == FileParameter)
        return method + definition.path + "/{file}";
    if (definition.path != nullptr)
        return method + definition.path + id;
    return method + path::collections + "/{name}/records" + id;
}

} // namespace

RecordId recordIdFromTarget(const QByteArray &target)
{
    const QByteArray path = stripQuery(target);
    return RecordId::fromString(QString::fromLatin1(path.mid(path.lastIndexOf('/') + 1)))
        .value_or(RecordId());
}

Result<Route, ServerResponse> route(const Schema &schema, const ServerRequest &request)
{
    const QByteArray path = stripQuery(request.target);
    const QByteArray parent = path.left(path.lastIndexOf('/'));
    const QByteArray segment = path.mid(parent.size() + 1);
    const PathParameter parameter = parameterKind(parent, segment);
    const QByteArray &fixedPath = parameter == NoParameter ? path : parent;
    const Decoded<Collection> collection = collectionAt(schema, fixedPath);
    if (!collection)
        return problemResponse(collection.error());
    const QByteArray method = request.method == "HEAD" ? "GET" : request.method; // HttpServer omits the body.
    QByteArrayList allowed;
    for (const RouteDefinition &definition : routeTable) {
        const bool isRecordRoute = definition.path == nullptr;
        const bool pathMatches = isRecordRoute ? !collection->name.isEmpty() : fixedPath == definition.path;
        if (!pathMatches || definition.parameter != parameter)
            continue;
        if (method == definition.method)
            return Route{definition.endpoint, *collection, recordIdFromTarget(segment),
                         QString::fromLatin1(segment)};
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
    return routeName(*std::ranges::find(routeTable, route.endpoint, &RouteDefinition::endpoint));
}

QByteArrayList allRouteNames()
{
    QByteArrayList names;
    for (const RouteDefinition &definition : routeTable)
        names.append(routeName(definition));
    return names;
}

} // namespace daybook::server
