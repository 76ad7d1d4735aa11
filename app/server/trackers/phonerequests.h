#pragma once

#include "app/server/records/recorddraft.h"

// The requests of the web app in app/server/web. See "Phones" in protocol.md.

namespace daybook::server {

/// Describes the form of each tracker that the phone may use. Contains no entries, targets or settings.
Decoded<QByteArray> listPhoneDefinitions(const DraftContext &context);
/// Decodes the body of `POST /v1/phone/entries` into a draft of an entry.
Decoded<RecordDraft> decodePhoneEntry(const QByteArray &body);

} // namespace daybook::server
