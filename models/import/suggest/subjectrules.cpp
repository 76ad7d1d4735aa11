#include "models/import/suggest/subjectrules.h"

#include "models/import/suggest/profileeditor.h"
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

bool isNamedLikeStart(const ColumnSummary &column)
{
    static const QRegularExpression start(uR"(start|begin|\bfrom\b|bed|onset|시작|취침)"_s,
                                          QRegularExpression::CaseInsensitiveOption);
    return column.name.name.contains(start);
}

/// Returns true if adjacent rows have the same cell in the column \p date, and times at both ends of the day
/// in the column \p bedtime.
bool startsTwoNightsOnOneDay(const Table &table, int date, int bedtime)
{
    constexpr std::chrono::hours minDistance(18);
    const auto timeIn = [bedtime](const CsvRow &row) {
        return ParsedDateTime::parse(row.cell(bedtime)).value_or(ParsedDateTime()).timeOfDay;
    };
    for (qsizetype i = 1; i < table.rowCount(); ++i) {
        const CsvRow above = table.row(i - 1);
        const CsvRow row = table.row(i);
        if (row.cell(date) != above.cell(date))
            continue;
        if (const auto first = timeIn(above), second = timeIn(row);
            first && second && abs(*first - *second) >= minDistance)
            return true;
    }
    return false;
}

/// Returns the column with the time of day at which each night begins on the day in the column \p date, or
/// -1.
///
/// A time in the evening can also be when the user has noted the previous night. In a diary with one row per
/// date, the user has already chosen the day of each night.
int findBedtime(const TableMapping &mapping, const Table &table, const QList<ColumnSummary> &columns,
                int date)
{
    const ColumnRule *selected = mapping.profile.find(ColumnRole::TimeOfDay);
    const ColumnSummary &dates = columns.at(date);
    if (!selected && dates.timedDates > 0)
        return isNamedLikeStart(dates) && !dates.isMostly(dates.morningDates) ? date : -1;
    const QList<ColumnRole> roles = mapping.profile.roles(columns.size());
    for (int i = 0; i < columns.size(); ++i) {
        const bool isAvailable = selected ? i == selected->column
                                          : roles[i] == ColumnRole::Ignored && !mapping.choices.value(i).role;
        if (isAvailable && columns[i].eveningTimes > 0 && isNamedLikeStart(columns[i]) &&
            (isNamedLikeStart(dates) || startsTwoNightsOnOneDay(table, date, i)))
            return i;
    }
    return -1;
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

bool dateByWaking(ImportProfile &profile, const Table &table, const QList<ColumnSummary> &columns)
{
    const ColumnRule *time = profile.find(ColumnRole::Time);
    const auto isMorning = [](const ColumnSummary &column) { return column.isMostly(column.morningDates); };
    const auto end = std::ranges::find_if(columns, isMorning);
    if (!time || !time->group.isEmpty() || isMorning(columns[time->column]) || end == columns.end() ||
        columns[time->column].timedDates == 0)
        return false;
    ProfileEditor(table, columns, profile).setRole(int(end - columns.begin()), ColumnRole::Time);
    return true;
}

void dateByDuration(TableMapping &mapping, const Table &table, const QList<ColumnSummary> &columns)
{
    QList<ColumnRule> &rules = mapping.profile.columns;
    const auto time = std::ranges::find(rules, ColumnRole::Time, &ColumnRule::role);
    const auto duration = std::ranges::find_if(rules, [&mapping](const ColumnRule &rule) {
        const Tracker tracker = mapping.trackers.value(rule.series).tracker;
        return isValueRole(rule.role) && rule.until < 0 && traitsOf(tracker).importRules.isDatedByEnd &&
               rule.key == tracker.fields.first().key && tracker.fields.first().displayUnit() == u"h";
    });
    if (time == rules.end() || duration == rules.end() || !time->group.isEmpty() ||
        mapping.choices.value(time->column).role)
        return;
    const int bedtime = findBedtime(mapping, table, columns, time->column);
    if (bedtime < 0)
        return;
    time->field = duration->field;
    if (bedtime != time->column)
        ProfileEditor(table, columns, mapping.profile).setRole(bedtime, ColumnRole::TimeOfDay);
}

QList<ImportRules> suspectedRules(const TableMapping &mapping, const Table &table)
{
    const auto first = std::ranges::find_if(mapping.profile.columns, isValueRole, &ColumnRule::role);
    if (first == mapping.profile.columns.end() || !mapping.profile.name.isEmpty() ||
        mapping.origin == TableMapping::Origin::Given ||
        !traitsOf(mapping.trackers.value(first->series).tracker).isGeneric)
        return {};
    QList<ImportRules> rules;
    for (const QList<const Subject *> subjects = allSubjects(); const Subject *subject : subjects) {
        const QString &pattern = subject->traits.importRules.valueHeaders;
        if (!pattern.isEmpty() &&
            table.header.value(first->column)
                .contains(QRegularExpression(pattern, QRegularExpression::CaseInsensitiveOption)))
            rules += subject->traits.importRules;
    }
    return rules;
}

std::optional<ImportQuestion> askAboutZeros(const TableMapping &mapping, const Table &table, int index)
{
    static const QRegularExpression zero(uR"(\A0[^1-9]*\z)"_s);
    if (std::ranges::none_of(suspectedRules(mapping, table), &ImportRules::isZeroUnmeasured))
        return {};
    const ColumnRule &rule = *std::ranges::find_if(mapping.profile.columns, isValueRole, &ColumnRule::role);
    const auto answer = [&](const QString &text, std::optional<Decimal> meaning) {
        return ImportAnswer{text, columnChange({index, rule.column}, {.words = {{u"0"_s, meaning}}})};
    };
    const bool isOpen = !rule.words.contains(u"0"_s) && rule.until < 0;
    for (qsizetype i = 0; i < table.rowCount() && isOpen; ++i) {
        if (const CsvRow row = table.row(i); row.cell(rule.column).toString().contains(zero))
            return ImportQuestion{
                ImportQuestion::Topic::Word,
                TableMapper::tr("Line %1 has 0 in the column “%2”. Does that mean that nothing was measured?")
                    .arg(QString::number(row.line), table.titleOf(rule.column)),
                {answer(TableMapper::tr("Not Measured"), {}),
                 answer(TableMapper::tr("Count as 0"), Decimal())}};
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
