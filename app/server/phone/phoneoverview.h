#pragma once

#include "app/server/records/recorddraft.h"

namespace daybook::server {

/// Returns the last entry, the entries of the day `date` in \p query, and the recent labels of each tracker
/// that the phone may use. Contains no notes. Fails with Forbidden without the readGrant.
Decoded<QByteArray> readPhoneOverview(const DraftContext &context, const QUrlQuery &query);

} // namespace daybook::server
