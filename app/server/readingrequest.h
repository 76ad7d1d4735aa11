#pragma once

#include "models/tracker/tracker.h"
#include "sync/server/records/recorddraft.h"

namespace daybook::server {

/// Decodes the body of `POST /v1/readings` into a draft of an entry. See "Adding a reading" in protocol.md.
Decoded<RecordDraft> decodeReadingRequest(const QByteArray &body);

/// Returns the collection that records which tracker a name first meant for a token. Clients do not sync it.
const Collection &bindingCollection();

/// Stores \p value for \p field in \p entry. Returns false if the field has a value already, or if \p value
/// does not fit its unit or scale.
bool assignValue(const Tracker &tracker, const TrackerField &field, const Quantity &value,
                 EntryFields &entry);
/// Returns the problem for an account whose definitions are too large for DraftContext::records.
Problem tooManyTrackersProblem();

} // namespace daybook::server
