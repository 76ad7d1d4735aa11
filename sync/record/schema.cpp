#include "sync/record/schema.h"

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

Error descriptorError(const Collection &collection, const QString &field, QAnyStringView problem)
{
    return {ErrorKind::InvalidArgument,
            u"collection \"%1\", field \"%2\": %3"_s.arg(collection.name, field, problem.toString())};
}

Result<void> checkDescriptor(const Collection &collection)
{
    for (const Field &field : collection.fields) {
        if (!isValidFieldName(field.name))
            return descriptorError(
                collection, field.name,
                "a name must start with a letter and have at most 64 ASCII letters, digits "
                "and underscores");
        if (collection.field(field.name) != &field)
            return descriptorError(collection, field.name, "the field is described twice");
        if (field.type < Field::Text || field.type > Field::Reference)
            return descriptorError(collection, field.name, "the type must be a Field::Type");
        if (field.scale < 0 || field.scale > Field::maximumScale)
            return descriptorError(collection, field.name, "the scale must be between 0 and 15");
        if (field.maximumCodePoints < 1)
            return descriptorError(collection, field.name, "maximumCodePoints must be positive");
        if (&field - collection.fields.constData() >= maximumFieldCount)
            return descriptorError(collection, field.name, "a collection can have at most 64 fields");
    }
    for (const DerivedField &derived : collection.derivedFields) {
        if (!isValidFieldName(derived.name) || collection.field(derived.name))
            return descriptorError(collection, derived.name, "a derived field needs a valid name of its own");
    }
    for (const QStringList &index : collection.indexes) {
        if (index.isEmpty())
            return descriptorError(collection, {}, "an index must list at least one field");
        for (const QString &name : index)
            if (!collection.field(name) && !collection.derivedField(name))
                return descriptorError(collection, name, "an index lists the field, but it is not described");
    }
    return {};
}

Result<void> checkTargets(const Schema &schema, const Collection &collection)
{
    for (const Field &field : collection.fields) {
        if (field.type != Field::Reference) {
            if (!field.target.isEmpty())
                return descriptorError(collection, field.name, "only a Field::Reference can have a target");
            continue;
        }
        const Collection *target = schema.find(field.target);
        if (!target)
            return descriptorError(
                collection, field.name,
                u"the target \"%1\" is not a collection of the schema"_s.arg(field.target));
        if (!field.displayField.isEmpty() && !target->field(field.displayField))
            return descriptorError(collection, field.name,
                                   u"the target has no field \"%1\""_s.arg(field.displayField));
    }
    return {};
}

} // namespace

const Collection *Schema::find(const QString &name) const
{
    const auto found = std::ranges::find(collections, name, &Collection::name);
    return found == collections.end() ? nullptr : &*found;
}

Result<void> Schema::check() const
{
    if (collections.isEmpty() || collections.size() > maximumCollections)
        return Error{ErrorKind::InvalidArgument,
                     u"a schema must have 1 to %1 collections"_s.arg(maximumCollections)};
    for (const Collection &collection : collections) {
        const auto error = [&collection](QLatin1StringView problem) {
            return Error{ErrorKind::InvalidArgument,
                         u"collection \"%1\": %2"_s.arg(collection.name, problem)};
        };
        if (!isValidCollectionName(collection.name))
            return error(
                "a name must start with a letter and have at most 32 lowercase ASCII letters, digits "
                "and underscores"_L1);
        if (find(collection.name) != &collection)
            return error("the collection is described twice"_L1);
        // A response of 1 MiB must have room for a record.
        if (collection.maximumBytes < coreRecordBytes || collection.maximumBytes > 512 * 1024)
            return error("maximumBytes must be between 16 KiB and 512 KiB"_L1);
        TRY(checkDescriptor(collection));
        TRY(checkTargets(*this, collection));
    }
    return {};
}

} // namespace daybook
