#pragma once

#include "models/entry/entry.h"
#include "sync/record/operation.h"

#include <QByteArray>

namespace daybook {

/// Hashed into every fingerprint and stored with it. Increment it if canonicalForm() changes.
constexpr int fingerprintVersion = 1;

/// Returns a binary encoding of an operation that is independent of its JSON formatting.
///
/// For example, 1.50 equals 1.5e0, and a null member equals an absent member. The UTC offset and the request
/// headers are excluded. Integers are big-endian, and text is UTF-8 without normalization.
///
/// | Bytes | Content |
/// | --- | --- |
/// | 19 | "daybook-fingerprint" |
/// | 1 | fingerprintVersion |
/// | 1 | operation type: 1 create, 2 update, 3 delete |
/// | 16 | clientEntryId in RFC 9562 byte order; a deletion ends here |
/// | 8 | value in thousandths, signed |
/// | 8 | recordedAt in milliseconds since the Unix epoch, signed |
/// | 4 + n | length of the category in bytes, then the category |
/// | 4 + n | length of the note in bytes, then the note |
///
/// The encoding is unambiguous, because each part has a fixed width or a length prefix. \p fields is ignored
/// for a deletion and must not be null otherwise.
QByteArray canonicalForm(OperationType type, const ClientEntryId &entryId, const EntryFields *fields);

/// Returns the 32-byte SHA-256 hash of canonicalForm(). The client stores it with the operation, and the
/// server stores it with the idempotency record.
QByteArray fingerprint(OperationType type, const ClientEntryId &entryId, const EntryFields *fields);

} // namespace daybook
