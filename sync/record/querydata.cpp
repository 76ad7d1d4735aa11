#include "sync/record/querydata.h"

#include "sync/internal/textsearch.h"

#include <bit>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Returns an integer that sorts like the finite \p real.
qint64 orderedBits(double real)
{
    const auto magnitude = std::bit_cast<qint64>(std::abs(real));
    return real < 0 ? -magnitude : magnitude;
}

bool supportsOperator(Field::Type type, Query::Operator op)
{
    if (op == Query::EqualIgnoringCase)
        return type == Field::Text;
    if (op == Query::Contains)
        return type == Field::TextSet;
    if (type == Field::Boolean)
        return op == Query::Equal || op == Query::NotEqual;
    if (type == Field::Reference)
        return op == Query::Equal || op == Query::NotEqual || op == Query::In;
    return type != Field::TextSet && type != Field::Map && type != Field::Json;
}

Error conditionError(const Field &field, const QString &problem)
{
    return {ErrorKind::InvalidArgument, u"the condition for the field \"%1\" %2"_s.arg(field.name, problem)};
}

Result<QueryData::CheckedCondition> checkCondition(const Field &field, Query::Operator op,
                                                   const QVariant &value)
{
    const bool isEquality = op == Query::Equal || op == Query::NotEqual;
    if (!supportsOperator(field.type, op) && !(isEquality && value.isNull()))
        return conditionError(field, u"has an operator that does not apply to its type"_s);
    if (op == Query::In && value.typeId() != QMetaType::QVariantList &&
        value.typeId() != QMetaType::QStringList)
        return conditionError(field, u"needs a list of values"_s);

    const Field element = op == Query::Contains ? Field{field.name} : field;
    QueryData::CheckedCondition condition{field, op, {}};
    const QVariantList operands = op == Query::In ? value.toList() : QVariantList{value};
    for (const QVariant &operand : operands) {
        if (operand.isNull() && !isEquality)
            return conditionError(field, u"needs a value"_s);
        // QML has no type for a date without a time.
        const bool isDateText = field.type == Field::Date && operand.typeId() == QMetaType::QString;
        const QDate date = isDateText ? QDate::fromString(operand.toString(), Qt::ISODate) : QDate();
        TRY_ASSIGN(condition.values.emplaceBack(), element.fromVariant(date.isValid() ? date : operand));
    }
    // Comparing only with true makes an absent Boolean count as false.
    if (field.type == Field::Boolean && condition.values.first() != FieldValue(true)) {
        const auto negated = op == Query::Equal ? Query::NotEqual : Query::Equal;
        return QueryData::CheckedCondition{field, negated, {true}};
    }
    return condition;
}

} // namespace

SortValue QueryData::Order::sortValue(Field::Type type, Query::Values values) const
{
    return key ? SortValue::of(Field::Json, key(values)) : SortValue::of(type, values.front());
}

SortValue SortValue::of(Field::Type type, const FieldValue &value)
{
    if (const auto *text = std::get_if<QString>(&value))
        return {.text = foldText(*text)};
    if (const auto *time = std::get_if<OffsetDateTime>(&value))
        return {toEpochMilliseconds(time->instant)};
    if (const auto *flag = std::get_if<bool>(&value))
        return {*flag ? 1 : 0};
    if (const auto *decimal = std::get_if<Decimal>(&value)) {
        if (type == Field::Integer) // A double cannot distinguish all integers.
            return {decimal->thousandths() / 1000};
        return {orderedBits(double(decimal->thousandths()) / 1000)};
    }
    const auto *json = std::get_if<JsonText>(&value);
    if (!json)
        return {};
    bool isNumber = false;
    qint64 number = 0;
    if (type == Field::Integer)
        number = json->json.toLongLong(&isNumber);
    else
        number = orderedBits(json->json.toDouble(&isNumber));
    return isNumber ? SortValue{number} : SortValue{.text = QString::fromUtf8(json->json)};
}

SortValue SortValue::of(const ReferencedRecord &record)
{
    const Field *field = record.collection.field(record.displayField);
    return field ? of(field->type, record.fields.value(field->name)) : SortValue();
}

Result<Field> QueryData::findField(const Collection &descriptor, const QString &name)
{
    if (const Field *field = descriptor.field(name))
        return *field;
    if (const DerivedField *derived = descriptor.derivedField(name))
        return derived->toField();
    if (name == Query::syncStateField)
        return Field{name, Field::Decimal};
    return Error{ErrorKind::InvalidArgument,
                 u"the collection \"%1\" has no field \"%2\""_s.arg(descriptor.name, name)};
}

Result<QList<QueryData::CheckedCondition>> QueryData::check(const Collection &descriptor) const
{
    QStringList names = customSearchFields;
    for (const Order &order : orders) {
        if (order.fields.isEmpty())
            return Error{ErrorKind::InvalidArgument, u"an order needs at least one field"_s};
        names += order.fields;
    }
    for (const QString &name : std::as_const(names))
        TRY(findField(descriptor, name));
    QList<CheckedCondition> checked;
    for (const Condition &condition : conditions) {
        TRY_ASSIGN(const Field field, findField(descriptor, condition.field));
        if (field.name == Query::syncStateField)
            return conditionError(field, u"must be set with whereSyncState()"_s);
        TRY_ASSIGN(checked.emplaceBack(), checkCondition(field, condition.op, condition.value));
    }
    return checked;
}

bool QueryData::isLastOrderInSql(const Collection &descriptor) const
{
    if (orders.isEmpty() || orders.last().key)
        return false;
    const QString name = orders.last().fields.value(0);
    if (const Field *field = descriptor.field(name))
        return field->type != Field::Text && field->type != Field::Reference &&
               supportsOperator(field->type, Query::Equal);
    return descriptor.derivedField(name) != nullptr;
}

QStringList QueryData::searchedFields(const Collection &descriptor) const
{
    if (TextSearch(search).isEmpty())
        return {};
    if (customSearchText)
        return customSearchFields;
    QStringList names;
    for (const Field &field : descriptor.fields) {
        if (field.type == Field::Text)
            names += field.name;
    }
    return names;
}

QString QueryData::searchedText(Query::Values values) const
{
    if (customSearchText)
        return customSearchText(values);
    QString joined;
    for (const FieldValue &value : values) {
        if (const auto *text = std::get_if<QString>(&value))
            joined.append(*text).append(u' '); // A search word cannot contain a space.
    }
    return joined;
}

} // namespace daybook
