#pragma once

#include "sync/core/ids.h"
#include "sync/record/collection.h"

#include <QByteArray>

namespace daybook {

// Paths and header names of the protocol. See resources/docs/protocol.md.
namespace path {
inline constexpr const char *collections = "/v1/collections";
inline constexpr const char *batch = "/v1/batch";
inline constexpr const char *changes = "/v1/changes";
inline constexpr const char *receipts = "/v1/receipts";
inline constexpr const char *config = "/v1/config";
inline constexpr const char *accounts = "/v1/accounts";
inline constexpr const char *password = "/v1/accounts/me/password";
inline constexpr const char *accountDeletion = "/v1/accounts/me/deletion";
inline constexpr const char *sessions = "/v1/sessions";
inline constexpr const char *sessionRefresh = "/v1/sessions/refresh";
inline constexpr const char *currentSession = "/v1/sessions/current";
inline constexpr const char *tokens = "/v1/tokens";
inline constexpr const char *entries = "/v1/entries";
inline constexpr const char *readings = "/v1/readings";
inline constexpr const char *pairings = "/v1/pairings";
inline constexpr const char *phoneSession = "/v1/phone/session";
inline constexpr const char *phoneAccounts = "/v1/phone/accounts";
inline constexpr const char *phoneDefinitions = "/v1/phone/definitions";
inline constexpr const char *phoneOverview = "/v1/phone/overview";
inline constexpr const char *phoneFigures = "/v1/phone/figures";
inline constexpr const char *phoneEntries = "/v1/phone/entries";
inline constexpr const char *startPage = "/";
inline constexpr const char *webApp = "/phone";
inline constexpr const char *live = "/livez";
inline constexpr const char *ready = "/readyz";
inline constexpr const char *metrics = "/metrics";
inline constexpr const char *openApi = "/openapi.json";

/// Returns the path to which new records of \p collection are posted.
inline QByteArray records(const Collection &collection)
{
    return QByteArray(collections) + '/' + collection.name.toLatin1() + "/records";
}

inline QByteArray record(const Collection &collection, const RecordId &id)
{
    return records(collection) + '/' + id.toString().toLatin1();
}
} // namespace path

namespace header {
inline constexpr const char *protocol = "Daybook-Protocol"; ///< present in every response
inline constexpr const char *account = "Daybook-Account";
inline constexpr const char *checkpoint = "Daybook-Checkpoint";
inline constexpr const char *lostCheckpoints = "Daybook-Lost-Checkpoints";
inline constexpr const char *recordLimits = "Daybook-Record-Limits";
inline constexpr const char *contentHash = "Daybook-Content-Hash";
inline constexpr const char *originAccount = "Daybook-Origin-Account";
inline constexpr const char *idempotencyKey = "Idempotency-Key";
inline constexpr const char *idempotentReplayed = "Idempotent-Replayed";
inline constexpr const char *idempotencyExpires = "Idempotency-Expires";
inline constexpr const char *retryAfter = "Retry-After";
inline constexpr const char *prefer = "Prefer"; ///< RFC 7240
} // namespace header

/// The major version. A client and a server with different values refuse each other.
inline constexpr const char *protocolVersion = "3";
inline constexpr const char *minimalPreference = "return=minimal";
inline constexpr const char *jsonMediaType = "application/json";
inline constexpr const char *problemMediaType = "application/problem+json";

} // namespace daybook
