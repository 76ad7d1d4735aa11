#include "models/import/suggest/subjectrules.h"

#include "models/subjects/subject.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

WordMap wordsForTicks(const ColumnSummary &cells, bool isOpposite)
{
    const auto markFor = [isOpposite](bool isTicked) {
        return *Decimal::fromThousandths(isTicked != isOpposite ? 1000 : 0);
    };
    if (cells.isNumeric())
        return {{u"0"_s, markFor(false)}, {u"1"_s, markFor(true)}};
    WordMap words;
    for (auto text = cells.texts.keyBegin(); text != cells.texts.keyEnd(); ++text) {
        if (const auto isTicked = tickOf(*text))
            words[*text] = markFor(*isTicked);
    }
    if (isOpposite && !words.values().contains(markFor(false))) // An empty cell is the only way to say no.
        words[{}] = markFor(false);
    return words;
}

} // namespace

std::optional<bool> isOppositeCheck(const Tracker &tracker, const TrackerField &field, const QString &header)
{
    const CheckHeaders &headers = traitsOf(tracker).importRules.checkHeaders;
    const auto matches = [&header](const QString &pattern) {
        return QString(header)
            .replace(u'_', u' ')
            .contains(QRegularExpression(pattern, QRegularExpression::CaseInsensitiveOption));
    };
    if (field.key != headers.key)
        return {};
    if (header.compare(field.name, Qt::CaseInsensitive) == 0 || matches(headers.same))
        return false;
    return matches(headers.opposite) ? std::optional(true) : std::nullopt;
}

std::optional<ImportQuestion> interpretTicks(TableMapping &mapping, const ImportTable &table,
                                             ColumnIndex column, const ColumnSummary &cells)
{
    const auto rule = std::ranges::find(mapping.profile.columns, column.column, &ColumnRule::column);
    const ColumnChoice choice = mapping.choices.value(column.column);
    if (rule == mapping.profile.columns.end() || !isValueRole(rule->role) || !choice.words.isEmpty() ||
        !(cells.hasTicks() || cells.hasIntegersUpTo(1)))
        return {};
    const Tracker tracker = mapping.trackers.value(rule->series).tracker;
    const TrackerField *field = tracker.field(rule->key);
    std::optional<bool> isOpposite = choice.isOpposite;
    if (!isOpposite.has_value() && (!field || field->key != traitsOf(tracker).importRules.checkHeaders.key))
        return {};
    if (!isOpposite.has_value())
        isOpposite = isOppositeCheck(tracker, *field, table.header[column.column]);
    if (isOpposite.has_value()) {
        rule->words = wordsForTicks(cells, *isOpposite);
        return {};
    }
    return ImportQuestion{ImportQuestion::Topic::Word,
                          TableMapper::tr("Choose the meaning of a yes in the column “%1” (%2).")
                              .arg(table.titleOf(column.column), table.examplesOf(column.column)),
                          {{field->name, columnChange(column, {.isOpposite = false})},
                           {TableMapper::tr("The Opposite of “%1”").arg(field->name),
                            columnChange(column, {.isOpposite = true})}}};
}

void adoptSignOfSpending(TableMapping &mapping, const QList<ColumnSummary> &columns)
{
    ImportProfile &profile = mapping.profile;
    const auto first = std::ranges::find_if(profile.columns, isValueRole, &ColumnRule::role);
    if (first == profile.columns.end() || profile.spendingSign != 0 || namesTrackers(columns))
        return;
    const Tracker tracker = mapping.trackers.value(first->series).tracker;
    const ColumnSummary &amounts = columns[first->column];
    if (tracker.spendingField() && tracker.spendingField()->key == first->key &&
        amounts.negatives * 2 > amounts.numbers)
        profile.spendingSign = -1;
}

std::optional<ImportQuestion> askAboutCurrencyName(const TableMapping &mapping, int table,
                                                   const QList<ColumnSummary> &columns)
{
    const QList<ColumnRule> &rules = mapping.profile.columns;
    for (const ColumnRule &unit : rules) {
        const auto &texts = columns[unit.column].texts;
        if (unit.role != ColumnRole::Unit || texts.size() != 1 || isUnit(texts.firstKey()) ||
            mapping.choices.value(unit.column).role)
            continue;
        for (const ColumnRule &value : rules) {
            const Tracker tracker = mapping.trackers.value(value.series).tracker;
            const TrackerField *field = tracker.field(value.key);
            if (!isValueRole(value.role) || !field || !isCurrency(field->unit) ||
                !(unit.field.isEmpty() || unit.field == value.field))
                continue;
            return ImportQuestion{
                ImportQuestion::Topic::Unit,
                TableMapper::tr("Which currency does “%1” stand for?").arg(texts.firstKey()),
                {{field->unit, roleChange({{{table, unit.column}, ColumnRole::Ignored}})},
                 {TableMapper::tr("Another One"), roleChange({{{table, unit.column}, ColumnRole::Unit}})}}};
        }
    }
    return {};
}

void skipUnmeasuredValues(TableMapping &mapping)
{
    for (ColumnRule &rule : mapping.profile.columns) {
        const Tracker tracker = mapping.trackers.value(rule.series).tracker;
        if (isValueRole(rule.role) && traitsOf(tracker).importRules.isZeroUnmeasured &&
            rule.key == tracker.fields.first().key && !rule.words.contains(u"0"_s))
            rule.words.insert(u"0"_s, std::nullopt);
    }
}

} // namespace daybook
