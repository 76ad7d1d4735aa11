#include "tests/simulation/fieldgenerator.h"

#include "tests/simulation/expectedstate.h"

using namespace Qt::StringLiterals;

namespace daybook {

const Collection &FieldGenerator::randomCollection(const Schema &schema)
{
    return schema.collections[randomInt(static_cast<int>(schema.collections.size()))];
}

Fields FieldGenerator::create(const Collection &collection, Instant now)
{
    Fields fields;
    for (const Field &field : collection.fields)
        fields.set(field.name, randomValue(field, now));
    m_enteredRanges.insert(rangeOf(fields));
    return fields;
}

/// Most edits change one of a few fields, so that concurrent edits often conflict.
Fields FieldGenerator::modify(const Collection &collection, Fields fields, Instant now)
{
    static const QStringList frequent = {u"value"_s,   u"note"_s,    u"label"_s,
                                         u"minimum"_s, u"maximum"_s, u"dueAt"_s};
    QList<Field> candidates = collection.fields;
    if (randomInt(5) > 0)
        candidates.removeIf([](const Field &field) { return !frequent.contains(field.name); });
    const Field &field = candidates[randomInt(static_cast<int>(candidates.size()))];
    for (const FieldValue previous = fields.value(field.name); fields.value(field.name) == previous;)
        fields.set(field.name, randomValue(field, now));
    if (field.mergeGroup != 0)
        m_enteredRanges.insert(rangeOf(fields));
    return fields;
}

bool FieldGenerator::hasMixedMergeGroup(const Fields &fields) const
{
    return !m_enteredRanges.contains(rangeOf(fields));
}

FieldValue FieldGenerator::randomValue(const Field &field, Instant now)
{
    if (!field.isRequired && randomInt(4) == 0)
        return {};
    ++m_counter;
    if (field.type == Field::Decimal)
        return Decimal::fromThousandths(m_counter * 125).value();
    if (field.type == Field::DateTime)
        return OffsetDateTime{now + Milliseconds(m_counter), std::chrono::minutes(60 * (randomInt(24) - 11))};
    return u"text %1"_s.arg(m_counter);
}

} // namespace daybook
