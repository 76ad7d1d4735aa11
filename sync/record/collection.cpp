#include "sync/record/collection.h"

#include "sync/record/merge.h"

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

const Field *Collection::field(const QString &fieldName) const { return findByName(fields, fieldName); }

const DerivedField *Collection::derivedField(const QString &fieldName) const
{
    return findByName(derivedFields, fieldName);
}

QStringList Collection::mergeUnit(const QString &fieldName) const
{
    const Field *member = field(fieldName);
    if (!member || member->mergeGroup == 0)
        return {fieldName};
    QStringList names;
    for (const Field &spec : fields)
        if (spec.mergeGroup == member->mergeGroup)
            names.append(spec.name);
    return names;
}

Fields Collection::merge(const Fields &base, const Fields &preferred, const Fields &other) const
{
    return mergeFields(*this, base, preferred, other).fields;
}

Result<void> Collection::check(const Fields &values) const
{
    for (const Field &spec : fields)
        TRY(spec.check(values.value(spec.name)));
    return validate ? validate(values) : Result<void>();
}

Result<Fields> Collection::toFields(const QVariantMap &changes, Fields base) const
{
    for (const auto &[fieldName, value] : changes.asKeyValueRange()) {
        const Field *described = field(fieldName);
        if (!described)
            return Error{ErrorKind::InvalidArgument,
                         u"the collection \"%1\" has no field \"%2\""_s.arg(name, fieldName)};
        TRY_ASSIGN(const FieldValue converted, described->fromVariant(value));
        base.set(fieldName, converted);
    }
    return base;
}

QVariantMap Collection::toValues(const Fields &values) const
{
    QVariantMap result;
    for (const Field &described : fields)
        if (const QVariant value = described.toVariant(values.value(described.name)); !value.isNull())
            result.insert(described.name, value);
    return result;
}

Fields Collection::withUnknownFields(const Fields &values, const Fields &source) const
{
    const auto isDescribed = [this](const auto &member) { return field(member.first) != nullptr; };
    if (std::all_of(values.begin(), values.end(), isDescribed) &&
        std::all_of(source.begin(), source.end(), isDescribed))
        return values;
    Fields result = source;
    for (const Field &spec : fields)
        result.set(spec.name, values.value(spec.name));
    return result;
}

} // namespace daybook
