#pragma once

#include "sync/protocol/messages.h"

namespace daybook {

class JsonWriter;
class ObjectReader;

/// Reads the fields of a record, which have the same form in requests, responses and problems. Only requests
/// have a \p schemaVersion.
Fields readFields(ObjectReader &members, const Collection &collection,
                  int schemaVersion = sparseSchemaVersion);
/// Writes the top-level fields, and the member `fields` unless a FlatEndpoint has no nested fields.
void writeFields(JsonWriter &writer, const Collection &collection, const Fields &fields);

/// Reads the members of a record in a response. If \p areTimesOptional is true, `createdAt` and `updatedAt`
/// may be absent.
RecordResource readResource(ObjectReader &members, const Collection &collection,
                            bool areTimesOptional = false);
void writeResource(JsonWriter &writer, const Collection &collection, const RecordResource &record);

} // namespace daybook
