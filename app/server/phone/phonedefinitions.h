#pragma once

#include "app/server/records/recorddraft.h"

namespace daybook::server {

/// Describes the form of each tracker that the phone may use. Contains no entries, targets or settings.
Decoded<QByteArray> listPhoneDefinitions(const DraftContext &context, const QUrlQuery &query);

} // namespace daybook::server
