#include "sync/server/api/router.h"

#include "sync/protocol/endpoints.h"
#include "sync/server/common/response.h"

#include <algorithm>
#include <array>

namespace daybook {
namespace {

struct Row
{
    const char *method;
    const char *path;
    bool withEntryId; ///< followed by `/` and the id
    Endpoint endpoint;
};

constexpr std::array rows = {
    Row{"POST", path::accounts, false, Endpoint::SignUp},
    Row{"PUT", path::password, false, Endpoint::ChangePassword},
    Row{"POST", path::sessions, false, Endpoint::SignIn},
    Row{"POST", path::sessionRefresh, false, Endpoint::Refresh},
    Row{"DELETE", path::currentSession, false, Endpoint::SignOut},
    Row{"POST", path::entries, false, Endpoint::CreateEntry},
    Row{"GET", path::entries, true, Endpoint::ReadEntry},
    Row{"PUT", path::entries, true, Endpoint::UpdateEntry},
    Row{"DELETE", path::entries, true, Endpoint::DeleteEntry},
    Row{"POST", path::batch, false, Endpoint::Batch},
    Row{"GET", path::changes, false, Endpoint::ReadChanges},
    Row{"GET", path::receipts, false, Endpoint::ReadReceipt},
    Row{"DELETE", path::receipts, false, Endpoint::WithdrawOperation},
    Row{"GET", path::config, false, Endpoint::ReadConfig},
    Row{"GET", path::live, false, Endpoint::Live},
    Row{"GET", path::ready, false, Endpoint::Ready},
    Row{"GET", path::metrics, false, Endpoint::ReadMetrics},
    Row{"GET", path::description, false, Endpoint::ReadDescription},
};

QByteArray pathOf(const QByteArray &target) { return target.split('?').first(); }

QByteArray nameOf(const Row &row)
{
    return QByteArray(row.method) + ' ' + row.path + (row.withEntryId ? "/{clientEntryId}" : "");
}

} // namespace

ClientEntryId entryIdIn(const QByteArray &target)
{
    const QByteArray folder = QByteArray(path::entries) + '/';
    const QByteArray path = pathOf(target);
    if (!path.startsWith(folder))
        return {};
    return ClientEntryId::fromString(QString::fromLatin1(path.mid(folder.size()))).value_or(ClientEntryId());
}

std::variant<Route, ServerReply> route(const ServerRequest &request)
{
    const QByteArray path = pathOf(request.target);
    const ClientEntryId entryId = entryIdIn(path);
    const QByteArray method = request.method == "HEAD" ? "GET" : request.method; // `http` leaves the body out
    QByteArrayList allowed;
    for (const Row &row : rows) {
        if (row.withEntryId ? entryId.isNull() : path != row.path)
            continue;
        if (method == row.method)
            return Route{row.endpoint, entryId};
        allowed.append(row.method);
        if (allowed.last() == "GET")
            allowed.append("HEAD");
    }
    if (allowed.isEmpty())
        return problemReply({ProblemCode::NotFound, QStringLiteral("There is nothing at this path.")});
    ServerReply reply = problemReply(
        {ProblemCode::MethodNotAllowed, QStringLiteral("The Allow header says what can be done here.")});
    reply.headers.emplaceBack("Allow", allowed.join(", "));
    return reply;
}

QByteArray name(Endpoint endpoint)
{
    const auto row =
        std::find_if(rows.begin(), rows.end(), [endpoint](const Row &r) { return r.endpoint == endpoint; });
    return nameOf(*row);
}

QByteArrayList allEndpoints()
{
    QByteArrayList names;
    for (const Row &row : rows)
        names.append(nameOf(row));
    return names;
}

} // namespace daybook
