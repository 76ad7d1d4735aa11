#include "models/entry/entry.h"

using namespace Qt::StringLiterals;

namespace daybook {

const Collection &entryCollection()
{
    static const Collection collection{
        .name = u"entries"_s,
        .fields = {{.name = u"value"_s, .type = FieldType::Decimal, .isRequired = true},
                   {.name = u"recordedAt"_s, .type = FieldType::Time, .isRequired = true},
                   {.name = u"category"_s, .maximumCodePoints = maximumCategoryCodePoints},
                   {.name = u"note"_s, .maximumCodePoints = maximumNoteCodePoints},
                   {.name = u"label"_s, .maximumCodePoints = maximumLabelCodePoints}},
        .indexes = {{u"recordedAt"_s}, {u"category"_s, u"recordedAt"_s}},
        // Released clients depend on this list. New fields must not be added to it.
        .flatEndpoint = FlatEndpoint{"/v1/entries",
                                     u"clientEntryId"_s,
                                     u"entryId"_s,
                                     {u"value"_s, u"recordedAt"_s, u"category"_s, u"note"_s}}};
    return collection;
}

EntryFields EntryFields::from(const Fields &fields)
{
    return {.value = fields.get<Decimal>(u"value"_s),
            .recordedAt = fields.get<OffsetDateTime>(u"recordedAt"_s),
            .category = fields.get<QString>(u"category"_s),
            .note = fields.get<QString>(u"note"_s),
            .label = fields.get<QString>(u"label"_s)};
}

EntryFields::operator Fields() const
{
    return {{u"value"_s, value},
            {u"recordedAt"_s, recordedAt},
            {u"category"_s, category},
            {u"note"_s, note},
            {u"label"_s, label}};
}

Entry Entry::from(const Record &record)
{
    return {record.id, EntryFields::from(record.fields), record.deleted, record.server, record.sync};
}

} // namespace daybook
