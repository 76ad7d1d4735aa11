#pragma once

#include "sync/internal/protocol/recordmessages.h"

namespace daybook {

/// Returns a binary encoding of \p request that is independent of its JSON formatting.
///
/// For example, 1.50 equals 1.5e0, and a null member equals an absent member. Preconditions and request
/// headers are excluded. Integers are big-endian, and text is UTF-8 without normalization. The encoding of a
/// schema version must never change, because the server compares a retry with the fingerprint of the first
/// attempt.
///
/// | Bytes | Content |
/// | --- | --- |
/// | 19 | "daybook-fingerprint" |
/// | 1 | the schema version of the request |
/// | 1 | operation type: 1 create, 2 update, 3 delete |
/// | 16 | the record id in RFC 9562 byte order |
/// | 4 + n | the length of the collection name in bytes, then the name |
/// | 4 + n | likewise the result of encodeFields(); omitted for a deletion |
///
/// The encoding is unambiguous, because each part has a fixed width or a length prefix.
QByteArray canonicalForm(const Collection &collection, const RecordRequest &request);

/// Returns the 32-byte SHA-256 hash of canonicalForm(). The client stores it with the operation, and the
/// server stores it with the idempotency record.
QByteArray fingerprint(const Collection &collection, const RecordRequest &request);

} // namespace daybook
