#pragma once

#include "sync/protocol/messages.h"

namespace daybook {

class JsonWriter;
class ObjectReader;

/// The fields of an entry among the members of a request, a reply or a problem: the same everywhere.
EntryFields readFields(ObjectReader &members);
void writeFields(JsonWriter &writer, const EntryFields &fields);
/// The entry in a reply.
EntryResource readEntry(ObjectReader &members);
void writeEntry(JsonWriter &writer, const EntryResource &entry);

} // namespace daybook
