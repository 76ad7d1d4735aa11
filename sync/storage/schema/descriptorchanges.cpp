#include "sync/storage/schema/descriptorchanges.h"

#include "sync/internal/protocol/fieldcodec.h"
#include "sync/record/fieldsjson.h"
#include "sync/storage/schema/collectiontable.h"
#include "sync/storage/sql/statement.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

Error fieldChangeError(const Collection &collection, const Field &field, const QString &problem)
{
    return {ErrorKind::InvalidArgument,
            u"collection \"%1\", field \"%2\": %3"_s.arg(collection.name, field.name, problem)};
}

/// Returns why \p field cannot follow the layout \p stored, or an empty string.
///
/// The stored values do not matter, because the server and other devices have further records. The developer
/// thus sees the error, instead of a user who has a longer text.
QString problemOfChange(const Collection &stored, const Collection &descriptor, const Field &field)
{
    const Field *earlier = stored.field(field.name);
    if (!earlier) {
        // Removing one field and adding another that could have its values looks the same as a renaming.
        const auto renamed = std::ranges::find_if(stored.fields, [&](const Field &candidate) {
            const bool isIdText = candidate.type == Field::Text && field.type == Field::Reference;
            return (candidate.type == field.type || isIdText) && !descriptor.field(candidate.name);
        });
        if (renamed != stored.fields.end())
            return u"the field replaces \"%1\", whose values would be hidden; a field cannot be renamed, so "
                   "keep \"%1\" in the descriptor"_s.arg(renamed->name);
    }
    if (field.isRequired && !(earlier && earlier->isRequired))
        return u"existing records can lack the field; make it optional"_s;
    if (!earlier || earlier->type != field.type)
        return {};
    const bool hasLimit = field.type == Field::Text || field.type == Field::TextSet;
    if (hasLimit && field.maximumCodePoints < earlier->maximumCodePoints)
        return u"existing records can exceed the new maximumCodePoints; restore the limit of %1"_s.arg(
            earlier->maximumCodePoints);
    if (field.target != earlier->target)
        return u"existing records refer to \"%1\"; restore the target, and add a field with another name"_s
            .arg(earlier->target);
    return {};
}

/// Fails if \p descriptor changes the type or scale of a field so that a stored value would become invisible.
Result<void> checkChangedTypes(Connection &connection, const Collection &stored, const Collection &descriptor)
{
    for (const Field &field : stored.fields) {
        const Field *changed = descriptor.field(field.name);
        if (changed == nullptr || hasColumnsOf(descriptor, field))
            continue;
        const CollectionTable table(stored);
        const auto isHidden = [&](const Statement &row) -> Result<bool> {
            TRY_ASSIGN(const auto fields, table.readFields(row, 0));
            TRY_ASSIGN(const auto converted, decodeFields(descriptor, encodeFields(fields)));
            return field.accepts(fields.value(field.name)) && !changed->accepts(converted.value(field.name));
        };
        const QString sql =
            u"SELECT %1 FROM %2 WHERE deleted = 0"_s.arg(table.fieldColumns().join(u','), table.name());
        TRY_ASSIGN(const auto hidden, selectAll(connection, sql, isHidden));
        if (hidden.contains(true))
            return fieldChangeError(stored, field,
                                    u"stored values do not fit the new type or scale; restore the earlier "
                                    "descriptor, and add a field with another name"_s);
    }
    return {};
}

} // namespace

bool hasColumnsOf(const Collection &collection, const Field &field)
{
    const Field *other = collection.field(field.name);
    return other != nullptr && other->type == field.type && other->scale == field.scale;
}

Result<void> checkDescriptorChanges(Connection &connection, const Collection &stored,
                                    const Collection &descriptor)
{
    for (const Field &field : descriptor.fields) {
        const QString problem = problemOfChange(stored, descriptor, field);
        if (problem.isEmpty())
            continue;
        // If all records have the field already, an earlier descriptor had it too.
        TRY_ASSIGN(const auto rowWithoutField,
                   selectFirst(connection,
                               u"SELECT 1 FROM %1 WHERE json_type(extra_fields, '$.%2') IS NULL"_s.arg(
                                   CollectionTable(stored).name(), field.name),
                               readNumber));
        if (rowWithoutField)
            return fieldChangeError(stored, field, problem);
    }
    return checkChangedTypes(connection, stored, descriptor);
}

} // namespace daybook
