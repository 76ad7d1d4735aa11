#pragma once

#include "sync/core/account.h"
#include "sync/protocol/problem.h"

#include <QByteArray>

namespace daybook {

/// The body of `POST /v1/tokens`.
struct ApiTokenRequest
{
    QString name;                             ///< unique among the API tokens of the account
    AccessScope scope = AccessScope::AddOnly; ///< never AccessScope::Device
    QString timeZone = {}; ///< optional IANA ID for the times that the server fills in, such as `Asia/Seoul`

    bool operator==(const ApiTokenRequest &) const = default;
};

QByteArray encodeApiTokenRequest(const ApiTokenRequest &request);
/// Requires a name of 1 to 64 code points. Removes its leading and trailing whitespace.
Decoded<ApiTokenRequest> decodeApiTokenRequest(const QByteArray &body);

QByteArray encodeNewApiToken(const NewApiToken &token);
std::optional<NewApiToken> decodeNewApiToken(const QByteArray &body);

/// Encodes the response to `GET /v1/sessions` or `GET /v1/tokens`.
QByteArray encodeCredentials(const QList<Credential> &credentials);
/// Omits the credentials whose scope is unknown to this version.
std::optional<QList<Credential>> decodeCredentials(const QByteArray &body);

} // namespace daybook
