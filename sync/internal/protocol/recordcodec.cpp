#include "sync/internal/protocol/recordcodec.h"

#include "sync/internal/protocol/fieldcodec.h"
#include "sync/internal/protocol/jsonwriter.h"
#include "sync/internal/protocol/membernames.h"
#include "sync/internal/protocol/objectreader.h"
#include "sync/record/fieldsjson.h"

using namespace Qt::StringLiterals;

namespace daybook {

Fields readFields(ObjectReader &members, const Collection &collection)
{
    const JsonValue *object = members.object(member::fields);
    return object ? *fieldsFromJson(collection, *object) : Fields();
}

RecordResource readResource(ObjectReader &members, const Collection &collection)
{
    RecordResource record;
    record.id = members.recordId(member::id);
    record.version = members.integer(member::version, 1);
    record.fields = readFields(members, collection);
    record.createdAt = members.optionalInstant("createdAt"_L1);
    record.updatedAt = members.optionalInstant("updatedAt"_L1);
    return record;
}

void writeResource(JsonWriter &writer, const RecordResource &record)
{
    writer.text(member::id, record.id.toString());
    writer.number(member::version, record.version);
    writer.rawJson(member::fields, encodeFields(record.fields));
    writer.time("createdAt"_L1, record.createdAt);
    writer.time("updatedAt"_L1, record.updatedAt);
}

} // namespace daybook
