#include "sync/record/reference.h"

#include <algorithm>

namespace daybook {

QList<Reference> referencesIn(const Collection &collection, const Fields &fields)
{
    QList<Reference> references;
    for (const Field &field : collection.fields) {
        if (field.type != Field::Reference)
            continue;
        if (const auto target = RecordId::fromString(fields.get<QString>(field.name)))
            references.append({field, *target});
    }
    return references;
}

bool refersTo(const Collection &collection, const Fields &fields, const RecordId &target)
{
    return std::ranges::count(referencesIn(collection, fields), target, &Reference::target) > 0;
}

std::optional<Fields> withoutReferencesTo(const Collection &collection, Fields fields, const RecordId &target)
{
    for (const QList<Reference> references = referencesIn(collection, fields);
         const Reference &reference : references) {
        if (reference.target != target)
            continue;
        if (reference.field.isRequired)
            return {};
        fields.set(reference.field.name, {});
    }
    return !collection.validate || collection.validate(fields) ? std::optional(fields) : std::nullopt;
}

bool hasReferences(const Schema &schema)
{
    return std::ranges::any_of(schema.collections, [](const Collection &collection) {
        return std::ranges::count(collection.fields, Field::Reference, &Field::type) > 0;
    });
}

bool isTarget(const Schema &schema, const QString &name)
{
    return std::ranges::any_of(schema.collections, [&name](const Collection &collection) {
        return std::ranges::count(collection.fields, name, &Field::target) > 0;
    });
}

QString displayFieldOf(const Field &reference, const Collection &target)
{
    if (!reference.displayField.isEmpty())
        return reference.displayField;
    const auto text = std::ranges::find(target.fields, Field::Text, &Field::type);
    return text != target.fields.end() ? text->name : target.fields.value(0).name;
}

} // namespace daybook
