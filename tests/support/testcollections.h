#pragma once

#include "models/entry/entry.h"

#include <DaybookSync/Schema>

namespace daybook {

/// Returns a second collection that has every field type, a merge group and a rule that involves two fields.
///
/// `minHours` and `maxHours` are merged as a unit. A task that has `doneAt` must be `done`.
inline const Collection &taskCollection()
{
    using namespace Qt::StringLiterals;
    static const Collection collection{
        .name = u"tasks"_s,
        .fields = {{.name = u"title"_s, .isRequired = true, .maximumCodePoints = 100},
                   {.name = u"done"_s, .type = Field::Boolean},
                   {.name = u"doneAt"_s, .type = Field::DateTime},
                   {.name = u"tags"_s, .type = Field::Json},
                   {.name = u"minHours"_s, .type = Field::Decimal, .mergeGroup = 1},
                   {.name = u"maxHours"_s, .type = Field::Decimal, .mergeGroup = 1}},
        .indexes = {{u"doneAt"_s}},
        .validate = [](const Fields &fields) -> Result<void> {
            if (fields.contains(u"doneAt"_s) && !fields.get<bool>(u"done"_s))
                return Error{ErrorKind::InvalidArgument, u"doneAt requires done"_s};
            return {};
        }};
    return collection;
}

/// Returns a collection with a required decimal, a required time and two texts.
inline const Collection &sampleCollection()
{
    using namespace Qt::StringLiterals;
    static const Collection collection{
        u"samples"_s,
        {{.name = u"value"_s, .type = Field::Decimal, .isRequired = true},
         {.name = u"recordedAt"_s, .type = Field::DateTime, .isRequired = true},
         {.name = u"category"_s, .maximumCodePoints = 64},
         {.name = u"note"_s}}};
    return collection;
}

/// Returns a record of sampleCollection(). \p value is a JSON number, and \p recordedAt follows RFC 3339.
inline Fields sampleOf(std::string_view value, std::string_view recordedAt, const QString &category = {},
                       const QString &note = {})
{
    using namespace Qt::StringLiterals;
    return {{u"value"_s, *Decimal::fromJsonNumber(value)},
            {u"recordedAt"_s, *OffsetDateTime::fromRfc3339(recordedAt)},
            {u"category"_s, category},
            {u"note"_s, note}};
}

/// Returns a collection that has a field of each type, named after the type.
inline Collection typeCollection()
{
    using namespace Qt::StringLiterals;
    return {u"types"_s,
            {{u"text"_s, Field::Text},
             {u"boolean"_s, Field::Boolean},
             {u"integer"_s, Field::Integer},
             {u"real"_s, Field::Real},
             {u"decimal"_s, Field::Decimal},
             {.name = u"cents"_s, .type = Field::Decimal, .scale = 2},
             {.name = u"micros"_s, .type = Field::Decimal, .scale = 6},
             {u"date"_s, Field::Date},
             {u"dateTime"_s, Field::DateTime},
             {u"set"_s, Field::TextSet},
             {u"map"_s, Field::Map},
             {u"json"_s, Field::Json}}};
}

/// Returns \p collection as an older client describes it: without the fields \p names, their indexes and the
/// `validate` function.
inline Collection withoutFields(Collection collection, const QStringList &names)
{
    collection.fields.removeIf([&](const Field &field) { return names.contains(field.name); });
    for (const QString &name : names)
        collection.indexes.removeIf([&](const QStringList &index) { return index.contains(name); });
    collection.validate = nullptr;
    return collection;
}

/// Returns a schema with entries and tasks.
inline const Schema &entryAndTaskSchema()
{
    static const Schema schema{{entryCollection(), taskCollection()}};
    return schema;
}

/// Returns entryAndTaskSchema() of an older client. Its entries have no `label`, and its tasks have only
/// `title` and `done`.
inline const Schema &olderEntryAndTaskSchema()
{
    using namespace Qt::StringLiterals;
    static const Schema schema{
        {withoutFields(entryCollection(), {u"label"_s}),
         withoutFields(taskCollection(), {u"doneAt"_s, u"tags"_s, u"minHours"_s, u"maxHours"_s})}};
    return schema;
}

/// Returns a task that has only a title.
inline Fields taskFields(const QString &title) { return {{QStringLiteral("title"), title}}; }

/// Returns a finished task that has a value in every field.
inline Fields fullTaskFields(const QString &title)
{
    using namespace Qt::StringLiterals;
    return {
        {u"title"_s, title},
        {u"done"_s, true},
        {u"doneAt"_s, OffsetDateTime{fromEpochMilliseconds(1'768'291'200'000), std::chrono::minutes(540)}},
        {u"tags"_s, JsonText{R"(["home",{"rank":1}])"}},
        {u"minHours"_s, *Decimal::fromThousandths(1500)},
        {u"maxHours"_s, *Decimal::fromThousandths(4000)}};
}

/// Returns a copy of \p fields in which the field \p name has \p value. The default value removes the field.
inline Fields withField(Fields fields, const char *name, const FieldValue &value = {})
{
    return fields.set(QString::fromLatin1(name), value);
}

} // namespace daybook
