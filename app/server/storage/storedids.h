#pragma once

#include <DaybookSync/Ids>

namespace daybook::server {

// Conversions between IDs and the binary form in which they are stored. It halves the size of the indexes.

/// Returns the 16 bytes of \p id.
inline QByteArray packRecordId(const RecordId &id) { return id.uuid().toRfc4122(); }
/// Returns nothing unless \p stored has 16 bytes.
std::optional<RecordId> unpackRecordId(const QByteArray &stored);

/// Packs an idempotency key or a server ID. A UUID in lowercase takes 16 bytes, and any other \p key never
/// does. \p key must not contain whitespace.
QByteArray packKey(const QByteArray &key);
/// Reverses packKey().
QByteArray unpackKey(const QByteArray &stored);

} // namespace daybook::server
