#pragma once

#include "app/server/records/recorddraft.h"

namespace daybook::server {

/// Decodes the body of `POST /v1/entries` into a draft of an entry of defaultTracker(). See "The simplest
/// request" in protocol.md.
Decoded<RecordDraft> decodeEntryRequest(const QByteArray &body);

} // namespace daybook::server
