#pragma once

#include "sync/protocol/messages.h"

namespace daybook {

class JsonWriter;
class ObjectReader;

/// Reads the editable entry fields, which have the same form in requests, responses and problems.
EntryFields readFields(ObjectReader &members);
void writeFields(JsonWriter &writer, const EntryFields &fields);
/// Reads the members of an entry in a response.
EntryResource readEntry(ObjectReader &members);
void writeEntry(JsonWriter &writer, const EntryResource &entry);

} // namespace daybook
