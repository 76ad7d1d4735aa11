#pragma once

#include "sync/internal/protocol/problem.h"
#include "sync/management/types/credential.h"

#include <QByteArray>

namespace daybook {

/// The body of `POST /v1/tokens`.
struct ApiTokenRequest
{
    QString name;                             ///< unique among the API tokens of the account
    AccessScope scope = AccessScope::AddOnly; ///< AddOnly or ReadOnly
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

/// The body of `POST /v1/pairings`.
struct PairingRequest
{
    QString name;       ///< of the phone; 1 to 64 code points
    QStringList grants; ///< 1 to 200; see AccountManagement::createPairing()
};

QByteArray encodePairingRequest(const PairingRequest &request);
Decoded<PairingRequest> decodePairingRequest(const QByteArray &body);

/// Pairing::pageAddress is empty in these functions if the server does not know its public address.
QByteArray encodePairing(const Pairing &pairing);
std::optional<Pairing> decodePairing(const QByteArray &body);

/// The body of `POST /v1/phone/session`.
struct PhoneSessionRequest
{
    QString code;          ///< Pairing::code, as the user has typed it
    QString nonce;         ///< a random secret of 32 to 128 characters, which a retry must repeat
    QString previousToken; ///< optional; the phone's earlier credential, which the server revokes
};

Decoded<PhoneSessionRequest> decodePhoneSessionRequest(const QByteArray &body);

} // namespace daybook
