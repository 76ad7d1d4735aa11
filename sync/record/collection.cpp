#include "sync/record/collection.h"

#include "sync/core/text.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Returns the item of \p list whose member `name` is \p name, or null.
template<typename T>
const T *findByName(const QList<T> &list, const QString &name)
{
    const auto item = std::ranges::find(list, name, &T::name);
    return item == list.end() ? nullptr : &*item;
}

QLatin1StringView typeDescription(FieldType type)
{
    switch (type) {
    case FieldType::Text: return "text"_L1;
    case FieldType::Decimal: return "a decimal number with at most three fraction digits"_L1;
    case FieldType::Time: return "a time with a UTC offset"_L1;
    case FieldType::Boolean: return "true or false"_L1;
    case FieldType::Json: return "a JSON array or object"_L1;
    }
    return {};
}

Error descriptorError(const Collection &collection, const QString &field, const char *problem)
{
    return {ErrorKind::InvalidArgument,
            u"collection \"%1\", field \"%2\": %3"_s.arg(collection.name, field, QLatin1StringView(problem))};
}

Result<void> checkDescriptor(const Collection &collection)
{
    for (const FieldSpec &field : collection.fields) {
        if (!isValidFieldName(field.name))
            return descriptorError(
                collection, field.name,
                "a name must start with a letter and have at most 64 ASCII letters, digits "
                "and underscores");
        if (collection.field(field.name) != &field)
            return descriptorError(collection, field.name, "the field is described twice");
        if (typeDescription(field.type).isEmpty())
            return descriptorError(collection, field.name, "the type must be a FieldType");
        if (field.maximumCodePoints < 1)
            return descriptorError(collection, field.name, "maximumCodePoints must be positive");
        if (&field - collection.fields.constData() >= maximumFieldCount)
            return descriptorError(collection, field.name, "a collection can have at most 64 fields");
    }
    for (const QStringList &index : collection.indexes) {
        if (index.isEmpty())
            return descriptorError(collection, {}, "an index must list at least one field");
        for (const QString &name : index)
            if (!collection.field(name))
                return descriptorError(collection, name, "an index lists the field, but it is not described");
    }
    if (!collection.flatEndpoint)
        return {};
    for (const QString &name : collection.flatEndpoint->fields) {
        const FieldSpec *field = collection.field(name);
        const bool isRequiredScalar = field && field->isRequired &&
                                      (field->type == FieldType::Decimal || field->type == FieldType::Time);
        if (!isRequiredScalar && !(field && field->type == FieldType::Text && !field->isRequired))
            return descriptorError(collection, name,
                                   "a top-level field must be optional text, or a required decimal or time");
    }
    return {};
}

} // namespace

bool isValidCollectionName(QStringView name)
{
    static const QRegularExpression pattern(uR"(\A[a-z][a-z0-9_]{0,31}\z)"_s);
    return pattern.match(name.toString()).hasMatch();
}

bool isValidFieldName(QStringView name)
{
    static const QRegularExpression pattern(uR"(\A[A-Za-z][A-Za-z0-9_]{0,63}\z)"_s);
    return pattern.match(name.toString()).hasMatch();
}

Result<void> FieldSpec::check(const FieldValue &value) const
{
    if (std::holds_alternative<std::monostate>(value))
        return isRequired ? Error{ErrorKind::InvalidArgument, u"the %1 is required"_s.arg(name)}
                          : Result<void>();
    if (!hasType(value, type))
        return Error{ErrorKind::InvalidArgument, u"the %1 must be %2"_s.arg(name, typeDescription(type))};
    return type == FieldType::Text ? checkText(std::get<QString>(value), maximumCodePoints, name)
                                   : Result<void>();
}

const FieldSpec *Collection::field(const QString &fieldName) const { return findByName(fields, fieldName); }

QStringList Collection::mergeUnit(const QString &fieldName) const
{
    const FieldSpec *member = field(fieldName);
    if (!member || member->mergeGroup == 0)
        return {fieldName};
    QStringList names;
    for (const FieldSpec &spec : fields)
        if (spec.mergeGroup == member->mergeGroup)
            names.append(spec.name);
    return names;
}

Result<void> Collection::check(const Fields &values) const
{
    for (const FieldSpec &spec : fields)
        TRY(spec.check(values.value(spec.name)));
    return validate ? validate(values) : Result<void>();
}

Fields Collection::withUnknownFields(const Fields &values, const Fields &source) const
{
    Fields result = source;
    for (const FieldSpec &spec : fields)
        result.set(spec.name, values.value(spec.name));
    return result;
}

Fields Collection::nestedFields(Fields values) const
{
    if (flatEndpoint)
        for (const QString &fieldName : flatEndpoint->fields)
            values.set(fieldName, {});
    return values;
}

bool Collection::hasNestedFields(const Fields &values) const
{
    return std::any_of(values.begin(), values.end(), [this](const auto &value) {
        return !flatEndpoint || !flatEndpoint->fields.contains(value.first);
    });
}

Fields Collection::flatFields(const Fields &values) const
{
    Fields result;
    if (flatEndpoint)
        for (const QString &fieldName : flatEndpoint->fields)
            result.set(fieldName, values.value(fieldName));
    return result;
}

const Collection *Schema::find(const QString &name) const { return findByName(collections, name); }

const Collection *Schema::flatCollection() const
{
    const auto flat = std::ranges::find_if(
        collections, [](const Collection &collection) { return collection.flatEndpoint.has_value(); });
    return flat == collections.end() ? nullptr : &*flat;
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
        if (collection.flatEndpoint && flatCollection() != &collection)
            return error("only one collection can have a flat endpoint"_L1);
        TRY(checkDescriptor(collection));
    }
    return {};
}

} // namespace daybook
