#pragma once

#include "sync/internal/protocol/recordmessages.h"

namespace daybook {

class JsonWriter;
class ObjectReader;

/// Reads the member `fields`, which has the same form in requests, responses and problems.
Fields readFields(ObjectReader &members, const Collection &collection);

/// Reads the members of a record in a response.
RecordResource readResource(ObjectReader &members, const Collection &collection);
void writeResource(JsonWriter &writer, const RecordResource &record);

} // namespace daybook
