#pragma once

#include "app/server/records/recorddraft.h"

namespace daybook::server {

/// Decodes the body of a `POST` or `PUT` at `/v1/phone/entries` into a draft of an entry. See "Phones" in
/// protocol.md.
Decoded<RecordDraft> decodePhoneEntry(const QByteArray &body);

} // namespace daybook::server
