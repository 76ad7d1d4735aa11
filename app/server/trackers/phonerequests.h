#pragma once

#include "app/server/records/recorddraft.h"

// The requests of the web app in app/server/web. See "Phones" in protocol.md.

namespace daybook::server {

/// Describes the form of each tracker that the phone may use. Contains no entries, targets or settings.
Decoded<QByteArray> listPhoneDefinitions(const DraftContext &context, const QUrlQuery &query);
/// Returns the last entry, the entries of the day `date` in \p query, and the recent labels of each tracker
/// that the phone may use. Contains no notes. Fails with Forbidden without the readGrant.
Decoded<QByteArray> readPhoneOverview(const DraftContext &context, const QUrlQuery &query);
/// Decodes the body of a `POST` or `PUT` at `/v1/phone/entries` into a draft of an entry.
Decoded<RecordDraft> decodePhoneEntry(const QByteArray &body);

} // namespace daybook::server
