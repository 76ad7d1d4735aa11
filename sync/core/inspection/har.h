#pragma once

#include <DaybookSync/HttpExchange>

namespace daybook {

/// Selects how much of the bodies toHar() exports.
enum class HarContent {
    ProtocolOnly, ///< ids, versions and error codes; no values, notes, names or ids derived from them
    Complete,
};

/// Returns \p exchanges as an HTTP Archive (HAR 1.2) in UTF-8.
///
/// An entry has the custom members `_faults`, `_copy` and `_replayed`. Its response has the member `_error`
/// if the client did not receive the response.
DAYBOOKSYNC_EXPORT QByteArray toHar(const QList<HttpExchange> &exchanges, HarContent content);

} // namespace daybook
