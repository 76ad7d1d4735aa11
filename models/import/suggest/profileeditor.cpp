#include "models/import/suggest/profileeditor.h"

#include "models/import/identity/baseprofile.h"

using namespace Qt::StringLiterals;

namespace daybook {

ProfileEditor::ProfileEditor(const Table &table, const QList<ColumnSummary> &columns, ImportProfile &profile)
    : m_table(table),
      m_columns(columns),
      m_profile(profile)
{
}

void ProfileEditor::setRole(int column, ColumnRole role)
{
    const QList<ColumnRule *> own = rulesOf(column);
    if (!own.isEmpty() &&
        std::ranges::all_of(own, [role](const ColumnRule *rule) { return rule->role == role; }))
        return;
    if (role == ColumnRole::Value) {
        ensureValueRules(column);
        for (const QList<ColumnRule *> rules = rulesOf(column); ColumnRule * rule : rules) {
            makeFieldUnique(*rule, m_profile);
            rule->role = role;
        }
        return;
    }
    if (role == ColumnRole::Ignored && !own.isEmpty() && own.first()->describesValue()) {
        for (ColumnRule *rule : own)
            rule->role = role;
        return;
    }
    ColumnRule rule = suggestRules(m_table, m_columns, column, role).constFirst();
    for (ColumnRule &other : m_profile.columns) {
        if (other.role == role && other.group == rule.group && !isRepeatableRole(role))
            other = {other.headers, other.column};
    }
    if (isValueRole(role)) { // The two sides of an amount fill one field.
        const auto partner = std::ranges::find_if(m_profile.columns, [column](const ColumnRule &other) {
            return other.role == ColumnRole::Debit || other.role == ColumnRole::Credit ||
                   (other.column == column && other.role == ColumnRole::Value && !other.key.isEmpty());
        });
        rule.series = firstSeries();
        if (partner != m_profile.columns.end()) {
            rule.key = partner->key;
            rule.field = partner->field;
        }
    }
    replaceRules(column, {rule});
}

void ProfileEditor::setField(const QString &series, const TrackerField &field,
                             const QList<ColumnIndex> &sources, bool addsColumns)
{
    const auto fillsField = [&](const ColumnRule &rule) {
        return isValueRole(rule.role) && rule.series == series &&
               (field.key.isEmpty() ? rule.field == field.name : rule.key == field.key);
    };
    for (const ColumnIndex &source : sources)
        ensureValueRules(source.column);
    QList<ColumnRule> &rules = m_profile.columns;
    const qsizetype position = std::ranges::find_if(rules, fillsField) - rules.begin();

    // Choosing a column also chooses the other columns of its value, such as the column for the evening.
    QList<QList<ColumnRule *>> values;
    for (const ColumnIndex &source : sources) {
        const QList<ColumnRule *> parts = rulesOf(source.column);
        ColumnRule *rule = parts.value(source.part - 1, parts.first());
        if (std::ranges::none_of(values, [rule](const auto &value) { return value.contains(rule); }))
            values += rulesInOtherGroups(*rule) << rule;
    }
    for (ColumnRule &rule : rules) {
        if (fillsField(rule) &&
            std::ranges::none_of(values, [&rule](const auto &value) { return value.contains(&rule); }))
            rule.role = ColumnRole::Ignored;
    }
    for (qsizetype i = 0; i < values.size(); ++i) {
        for (ColumnRule *rule : std::as_const(values[i])) {
            if (!field.key.isEmpty() && !rule->key.isEmpty() && rule->key != field.key)
                detachFromField(*rule);
            rule->until = -1;
            if (!addsColumns) // A measurement gets the price itself.
                rule->priceOf.clear();
            renameField(*rule, field.name);
            rule->role = isValueRole(rule->role) ? rule->role : ColumnRole::Value;
            rule->series = series;
            rule->key = field.key.isEmpty() ? standardFieldKey(field.name) : field.key;
            if (i > 0 && !addsColumns)
                rule->group = QString::number(rule->column + 1);
        }
    }
    // The signs of a statement apply to the first value, so a replacement keeps the position.
    if (!values.isEmpty() && position < values.first().last() - rules.data())
        rules.move(values.first().last() - rules.data(), position);
}

void ProfileEditor::setSpan(const QString &series, const TrackerField &field, const ColumnIndex &start,
                            int end)
{
    setField(series, field, {start}, true);
    ColumnRule &rule = *rulesOf(start.column).constFirst();
    rule.until = end;
    rule.durationUnit = u"h"_s;
    rule.unit = rule.format = QString();
    rule.hasWords = false;
    setRole(end, m_columns[end].dates > 0 ? ColumnRole::Time : ColumnRole::TimeOfDay);
}

void ProfileEditor::describe(int column, const ColumnChoice &choice)
{
    for (ColumnRule &rule : m_profile.identity) {
        if (rule.column == column)
            rule.words.insert(choice.words);
    }
    for (const QList<ColumnRule *> rules = rulesOf(column); ColumnRule * own : rules) {
        own->words.insert(choice.words);
        if (!own->describesValue())
            continue;
        own->scale = choice.scale ? choice.scale : own->scale;
        for (const QList<ColumnRule *> siblings = rulesOfSameField(*own); ColumnRule * rule : siblings) {
            if (!rule->durationUnit.isEmpty() && (choice.unit == u"min" || choice.unit == u"h"))
                rule->durationUnit = *choice.unit;
            rule->unit = choice.unit ? choice.unit : rule->unit;
            rule->kind = choice.kind ? choice.kind : rule->kind;
        }
    }
}

QString ProfileEditor::separate(int column)
{
    if (const QList<ColumnRule *> own = rulesOf(column); own.isEmpty() || !isValueRole(own.first()->role))
        setRole(column, ColumnRole::Value);
    const ColumnRule first = *rulesOf(column).constFirst();
    const auto isOtherValue = [&](const ColumnRule &rule) {
        return isValueRole(rule.role) && rule.series == first.field && rule.field != first.field &&
               rule.column != column;
    };
    QString series = first.field;
    if (std::ranges::any_of(m_profile.columns, isOtherValue))
        series += u" %1"_s.arg(column + 1);
    for (const QList<ColumnRule *> rules = rulesOf(column) + rulesOfSameField(first);
         ColumnRule * rule : rules)
        rule->series = series;
    return series;
}

QList<ColumnRule *> ProfileEditor::rulesOf(int column)
{
    QList<ColumnRule *> rules;
    for (ColumnRule &rule : m_profile.columns) {
        if (rule.column == column)
            rules += &rule;
    }
    return rules;
}

/// Returns the rules that yield the same value as \p rule, including itself.
QList<ColumnRule *> ProfileEditor::rulesOfSameField(const ColumnRule &rule)
{
    QList<ColumnRule *> rules;
    for (ColumnRule &other : m_profile.columns) {
        if (other.describesValue() && other.series == rule.series && other.field == rule.field &&
            isValueRole(other.role) == isValueRole(rule.role) &&
            (isValueRole(rule.role) || other.column == rule.column || other.group != rule.group))
            rules += &other;
    }
    return rules;
}

QList<ColumnRule *> ProfileEditor::rulesInOtherGroups(const ColumnRule &rule)
{
    QList<ColumnRule *> rules = rulesOfSameField(rule);
    // A numbered group only keeps two chosen columns from being added.
    rules.removeIf([&](const ColumnRule *other) {
        return other->group == rule.group ||
               m_columns[other->column].name.name != m_columns[rule.column].name.name;
    });
    return rules;
}

/// Removes the properties that \p rule has only as a part of its former field.
void ProfileEditor::detachFromField(ColumnRule &rule) const
{
    if (rule.role == ColumnRole::Debit || rule.role == ColumnRole::Credit) {
        rule.role = ColumnRole::Value;
        rule.scale.reset();
    }
    if (!rule.trackerId.isNull() && rule.durationUnit.isEmpty()) {
        rule.unit = m_columns[rule.column].unit;
        rule.kind.reset();
    }
}

void ProfileEditor::replaceRules(int column, const QList<ColumnRule> &rules)
{
    QList<ColumnRule> &all = m_profile.columns;
    const auto old = std::ranges::find(all, column, &ColumnRule::column);
    qsizetype position = old != all.end() && old->describesValue() ? old - all.begin() : -1;
    all.removeIf([column](const ColumnRule &rule) { return rule.column == column; });
    for (const ColumnRule &rule : rules)
        all.insert(position < 0 ? all.size() : position++, rule);
}

/// Gives \p column deselected rules for its values, unless it has such rules.
void ProfileEditor::ensureValueRules(int column)
{
    if (const QList<ColumnRule *> own = rulesOf(column); !own.isEmpty() && own.first()->describesValue())
        return;
    const bool hasValues = std::ranges::any_of(m_profile.columns, &ColumnRule::describesValue);
    QList<ColumnRule> rules = suggestRules(m_table, m_columns, column, ColumnRole::Value);
    for (ColumnRule &rule : rules) {
        rule.role = ColumnRole::Ignored;
        rule.series = hasValues ? firstSeries() : rules.first().field;
    }
    replaceRules(column, rules);
}

void ProfileEditor::renameField(ColumnRule &rule, const QString &name)
{
    for (ColumnRule &other : m_profile.columns) {
        if ((other.role == ColumnRole::Unit || other.role == ColumnRole::Time) && other.field == rule.field)
            other.field = name;
    }
    rule.field = name;
}

QString ProfileEditor::firstSeries() const
{
    const auto first = std::ranges::find_if(m_profile.columns, &ColumnRule::describesValue);
    return first == m_profile.columns.end() ? QString() : first->series;
}

} // namespace daybook
