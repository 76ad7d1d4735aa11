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

/// Returns why records without \p field would be a problem after the layout \p stored, or an empty string.
QString problemOfAddition(const Collection &stored, const Collection &descriptor, const Field &field)
{
    const Field *earlier = stored.field(field.name);
    // Removing one field and adding another that could have its values looks the same as a renaming.
    const auto renamed = std::ranges::find_if(stored.fields, [&](const Field &candidate) {
        const bool isIdText = candidate.type == Field::Text && field.type == Field::Reference;
        return !earlier && (candidate.type == field.type || isIdText) && !descriptor.field(candidate.name);
    });
    if (renamed != stored.fields.end())
        return u"the field replaces \"%1\", whose values would be hidden; a field cannot be renamed, so "
               "keep \"%1\" in the descriptor"_s.arg(renamed->name);
    if (field.isRequired && !(earlier && earlier->isRequired))
        return u"existing records can lack the field; make it optional"_s;
    return {};
}

/// Returns why \p field cannot follow \p earlier, which has the same type, or an empty string.
///
/// The stored values do not matter, because the server and other devices have further records. The developer
/// thus sees the error, instead of a user who has a longer text.
QString problemOfChange(const Field &earlier, const Field &field)
{
    const bool hasLimit = field.type == Field::Text || field.type == Field::TextSet;
    if (hasLimit && field.maximumCodePoints < earlier.maximumCodePoints)
        return u"existing records can exceed the new maximumCodePoints; restore the limit of %1"_s.arg(
            earlier.maximumCodePoints);
    if (field.target != earlier.target)
        return u"existing records refer to \"%1\"; restore the target, and add a field with another name"_s
            .arg(earlier.target);
    return {};
}

/// Fails with \p problem, unless it is empty or no row of the table \p stored meets \p condition.
Result<void> failIfAnyRow(Connection &connection, const Collection &stored, const Field &field,
                          const QString &problem, const QString &condition)
{
    if (problem.isEmpty())
        return {};
    TRY_ASSIGN(
        const auto row,
        selectFirst(connection, u"SELECT 1 FROM \"%1\" WHERE %2"_s.arg(stored.name, condition), readNumber));
    return row ? fieldChangeError(stored, field, problem) : Result<void>();
}

/// Fails if a stored value of \p earlier is invalid in the type or scale of \p field.
Result<void> checkChangedType(Connection &connection, const Collection &stored, const Field &earlier,
                              const Field &field)
{
    const CollectionTable table(stored);
    const auto isHidden = [&](const Statement &row) -> Result<bool> {
        TRY_ASSIGN(const auto fields, table.readFields(row, 0));
        TRY_ASSIGN(const auto converted, decodeFields({stored.name, {field}}, encodeFields(fields)));
        return earlier.accepts(fields.value(field.name)) && !field.check(converted.value(field.name));
    };
    const QString sql =
        u"SELECT %1 FROM %2 WHERE deleted = 0"_s.arg(table.fieldColumns().join(u','), table.name());
    TRY_ASSIGN(const auto hidden, selectAll(connection, sql, isHidden));
    if (hidden.contains(true))
        return fieldChangeError(stored, field,
                                u"stored values do not fit the new type or scale; restore the earlier "
                                "descriptor, and add a field with another name"_s);
    return {};
}

} // namespace

bool hasColumnsOf(const Collection &collection, const Field &field)
{
    const Field *other = collection.field(field.name);
    return other != nullptr && other->type == field.type && other->scale == field.scale;
}

Result<void> checkDescriptorChanges(Connection &connection, const Collection &stored,
                                    const QList<Field> &removed, const Collection &descriptor)
{
    // A retired collection has no fields, and no new records.
    if (descriptor.maximumBytes < stored.maximumBytes && !descriptor.fields.isEmpty())
        return Error{
            ErrorKind::InvalidArgument,
            u"collection \"%1\": existing records can exceed the new maximumBytes; restore the limit "
            "of %2"_s.arg(stored.name)
                .arg(stored.maximumBytes)};
    const Collection known{stored.name, stored.fields + removed};
    for (const Field &field : descriptor.fields) {
        // If all records have a new field already, an earlier or later descriptor has written it.
        TRY(failIfAnyRow(connection, stored, field, problemOfAddition(stored, descriptor, field),
                         u"json_type(extra_fields, '$.%1') IS NULL"_s.arg(field.name)));
        const Field *earlier = known.field(field.name);
        if (earlier && earlier->type == field.type)
            TRY(failIfAnyRow(connection, stored, field, problemOfChange(*earlier, field), u"1"_s));
        if (earlier && !hasColumnsOf(known, field))
            TRY(checkChangedType(connection, stored, *earlier, field));
    }
    return {};
}

} // namespace daybook
