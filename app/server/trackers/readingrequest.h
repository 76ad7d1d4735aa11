#pragma once

#include "app/server/records/recorddraft.h"

namespace daybook::server {

/// Decodes the body of `POST /v1/readings` into a draft of an entry. See "Adding a reading" in protocol.md.
Decoded<RecordDraft> decodeReadingRequest(const QByteArray &body);

/// Returns the collection that records which tracker a name first meant for a token. Clients do not sync it.
const Collection &bindingCollection();

} // namespace daybook::server
