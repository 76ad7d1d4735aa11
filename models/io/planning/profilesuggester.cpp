#include "models/io/planning/profilesuggester.h"

#include "models/entry/fieldtext.h"
#include "models/io/numberparser.h"
#include "models/io/profile/profilereader.h"
#include "models/io/profile/runningbalance.h"
#include "models/tracker/trackerlist.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// The number of rows in which relations between columns are searched.
constexpr qsizetype relationSampleSize = 200;
constexpr qsizetype maxSuggestedFilters = 100;

template<typename Predicate>
bool allTextsMatch(const ColumnSummary &column, const Predicate &matches)
{
    return column.filled > 0 && std::all_of(column.texts.keyBegin(), column.texts.keyEnd(), matches);
}

bool isNamed(const ColumnSummary &column, std::initializer_list<Term> terms)
{
    return column.name.phrase.hasAny(terms);
}

bool isConstant(const ColumnSummary &column)
{
    return column.texts.size() == 1 && column.filled == column.rowCount && column.rowCount >= 3;
}

bool isFreeText(const ColumnSummary &column) { return column.isText() && !column.isMostly(column.codes); }

bool namesUser(const ColumnSummary &column)
{
    return isNamed(column, {Term::Source}) || column.name.phrase.words() == u" name ";
}

bool hasTicks(const ColumnSummary &column)
{
    return allTextsMatch(column, [](const QString &text) { return tickOf(text).has_value(); });
}

bool hasIntegersUpTo(const ColumnSummary &column, qint64 limit)
{
    return column.isNumeric() && column.fractions + column.negatives == 0 &&
           column.largestPlainNumber <= limit * 1000;
}

/// Returns false if \p column has the name or the unit of something else than money.
bool canBeMoney(const ColumnSummary &column)
{
    return column.isMoney() || (column.unit.isEmpty() &&
                                (!column.name.phrase.namesMeasurement() || isNamed(column, {Term::Value})));
}

Decimal wholeNumber(int number) { return *Decimal::fromThousandths(number * 1000LL); }

/// Returns the zone in a column name such as `Time (UTC+2)` or `timestamp_utc`, or an empty string.
QString zoneInColumnName(const QString &name)
{
    static const QRegularExpression pattern(
        uR"((?:UTC|GMT|Utc|(?<![a-z])(?:utc|gmt))(?![a-z])(?:\s*[+-]\d+(?::\d\d)?)?|[A-Z][a-z]+/[\w+/-]+|(?<![A-Z])[A-Z]{3,4}(?![A-Z]))"_s);
    for (const QRegularExpressionMatch &match : pattern.globalMatch(name)) {
        if (parseTimeZoneName(match.capturedView()).isValid())
            return match.captured();
    }
    return {};
}

} // namespace

std::optional<ImportProfile> bindProfile(ImportProfile profile, const Table &table)
{
    QList<ColumnName> names;
    for (const QString &header : table.header)
        names += ColumnName::parse(header);
    const auto find = [&](const QStringList &headers) {
        for (const QString &header : headers) {
            for (int i = 0; i < names.size() * 2; ++i) {
                const QString &candidate = i < names.size() ? table.header[i] : names[i - names.size()].name;
                if (candidate.compare(header, Qt::CaseInsensitive) == 0)
                    return int(i % names.size());
            }
        }
        return -1;
    };
    if (std::ranges::any_of(profile.match, [&](const QString &header) { return find({header}) < 0; }) ||
        (!profile.fileName.isEmpty() &&
         !table.fileName.contains(QRegularExpression::fromWildcard(profile.fileName))))
        return {};
    QList<ColumnRule> rules;
    const auto add = [&](ColumnRule rule, int column) {
        if (column < 0 || column >= names.size())
            return;
        if (isValueRole(rule.role)) {
            // A profile that names the complete header knows its unit.
            if (!names[column].unit.isEmpty() && !(rule.unit && rule.headers.contains(table.header[column])))
                rule.unit = names[column].unit;
            rule.field = rule.field.isEmpty() ? names[column].name : rule.field;
            rule.series.replace("{column}"_L1, names[column].name);
        }
        rule.column = column;
        rule.headers = QStringList(table.header[column]);
        rules += rule;
    };
    for (const ColumnRule &rule : std::as_const(profile.columns)) {
        if (rule.headers != QStringList(u"*"_s)) {
            const bool isAtPosition =
                rule.column >= 0 &&
                (rule.headers.isEmpty() || rule.headers.contains(table.header.value(rule.column)));
            add(rule, isAtPosition ? rule.column : find(rule.headers));
            continue;
        }
        for (int i = 0; i < names.size(); ++i) {
            if (std::ranges::count(rules, i, &ColumnRule::column) == 0 && !table.header[i].isEmpty())
                add(rule, i);
        }
    }
    for (RowFilter &filter : profile.filters)
        filter.header =
            table.header.value(filter.header.isEmpty() ? -1 : find({filter.header}), filter.header);
    profile.columns = rules;
    return std::ranges::any_of(rules, isValueRole, &ColumnRule::role) ? std::optional(profile) : std::nullopt;
}

QString standardFieldKey(const QString &name)
{
    const Phrase phrase(name);
    for (const auto &[term, key] : {std::pair(Term::Systolic, "systolic"_L1),
                                    {Term::Diastolic, "diastolic"_L1},
                                    {Term::Weight, "weight"_L1},
                                    {Term::Glucose, "glucose"_L1},
                                    {Term::Pulse, "pulse"_L1}}) {
        if (phrase.has(term) && !phrase.has(Term::Statistic)) // An average is another measurement.
            return key;
    }
    return {};
}

bool isGenericFieldName(const QString &name)
{
    return name.isEmpty() || Phrase(name).hasAny({Term::Value, Term::Money}) ||
           name.startsWith(fieldTitle(u"value"_s));
}

TrackerKind suggestKind(const QString &name, const SeriesField &values)
{
    using enum Term;
    const Phrase phrase(name);
    const auto hasUnit = [&values](const QString &units) {
        return std::ranges::any_of(units.split(u' '),
                                   [&](const QString &unit) { return isSameUnit(unit, values.unit); });
    };
    const bool isConsumption = hasUnit(u"Wh kWh MWh m³ ft³ ccf therm gal L mL km mi steps"_s);
    if (phrase.hasAny({Balance, Price, Statistic, Weight, Systolic, Diastolic, Pulse, Glucose, Score}))
        return TrackerKind::Measurement;
    const bool isCounter =
        values.unit.isEmpty() && !phrase.has(Sum) && values.minimum >= 1'000'000 && values.rises > 1;
    if (values.canBeMeter() && !phrase.has(Steps) &&
        (isCounter || (isConsumption && values.rises > 0) ||
         (phrase.has(Meter) && (isConsumption || values.unit.isEmpty()))))
        return TrackerKind::Meter;
    return isConsumption || isCurrency(values.unit) || phrase.has(Sum) ? TrackerKind::Amount
                                                                       : TrackerKind::Measurement;
}

ProfileSuggester::ProfileSuggester(const Table &table, int index, const ImportOptions &options,
                                   const TrackerList &trackers)
    : m_table(table),
      m_index(index),
      m_options(options),
      m_trackers(trackers),
      m_columns(summarizeColumns(table)),
      m_roles(m_columns.size())
{
    const QStringList leadingKeys = {u"systolic"_s, u"diastolic"_s, u"weight"_s, u"glucose"_s};
    for (const ColumnSummary &column : std::as_const(m_columns)) {
        const int rank =
            column.numbersPerCell > 1 ? 0 : int(leadingKeys.indexOf(standardFieldKey(column.name.name)));
        m_ranks += rank >= 0 ? rank : isNamed(column, {Term::Money, Term::Sum, Term::Meter}) ? 4 : 5;
    }
}

ProfileSuggester::Suggestion ProfileSuggester::suggest(ImportProfile base, bool usesTableName, QDate today)
{
    // A unit in the cells or above the header is no guess.
    for (bool isFirst = true; ColumnRule & rule : base.columns) {
        const QString &own = m_columns[rule.column].unit;
        if (const QString unit =
                isValueRole(rule.role) && std::exchange(isFirst, false) && own.isEmpty() ? m_table.unit : own;
            isValueRole(rule.role) && !rule.unit && !unit.isEmpty())
            rule.unit = unit;
    }

    m_profile = base;
    applyChosenRoles();
    for (int i = 0; i < m_columns.size(); ++i) {
        if (!m_roles[i] && m_columns[i].isNumeric() && m_columns[i].zeros < m_columns[i].filled)
            m_result.unassignedNumbers += i;
    }
    groupRepeatedColumns();
    detectTime();
    detectTimeOfDay();
    detectValues();
    detectBalance();
    detectDirection();
    detectTexts();
    if (!m_roles.contains(ColumnRole::Time) &&
        !(m_roles.contains(ColumnRole::Year) && m_roles.contains(ColumnRole::Month)))
        m_result.question = {
            ImportQuestion::Topic::TimeColumn, tr("No column has dates in a supported format."), {}, m_index};
    else if (valueColumns().isEmpty())
        ask({ImportQuestion::Topic::ValueColumn, tr("No column with values was found.")});
    const bool hadValues = std::ranges::any_of(m_profile.columns, isValueRole, &ColumnRule::role);
    addRules(usesTableName);
    if (!valueColumns().isEmpty() &&
        (!hadValues || m_profile.roles(m_roles.size()) != base.roles(m_roles.size())))
        suggestSigns();
    suggestFilters();

    suggestFormat(base, today);
    applyChosenFields();
    m_result.isChanged = m_profile != base;
    return m_result;
}

// --- Roles -----------------------------------------------------------------------------------------------

void ProfileSuggester::applyChosenRoles()
{
    QMap<int, ColumnRole> chosen;
    for (const auto &[index, role] : m_options.roles.asKeyValueRange()) {
        if (index.table == m_index && index.column < m_roles.size())
            m_roles[index.column] = chosen[index.column] = role;
    }
    for (const ColumnRole role : m_options.undetectedRoles) {
        if (m_roles.contains(role) || std::ranges::count(m_options.roles, role) == 0)
            m_undetectedRoles +=
                role == ColumnRole::Value ? QList{role, ColumnRole::Debit, ColumnRole::Credit} : QList{role};
    }
    m_profile.columns.removeIf([&](const ColumnRule &rule) {
        return chosen.contains(rule.column)
                   ? chosen[rule.column] != rule.role
                   : m_undetectedRoles.contains(rule.role) ||
                         (!isRepeatableRole(rule.role) && std::ranges::count(chosen, rule.role) > 0);
    });
    for (const ColumnRule &rule : std::as_const(m_profile.columns))
        m_roles[rule.column] = m_roles[rule.column].value_or(rule.role);
}

/// Finds columns that are named after a time of day, and sets of columns that repeat side by side.
void ProfileSuggester::groupRepeatedColumns()
{
    const QStringList &header = m_table.header;
    const auto isRepeated = [&header](qsizetype i) {
        return !header[i].isEmpty() && header.count(header[i]) > 1;
    };
    const auto isClock = [](const QString &name) {
        return ParsedDateTime::parse(name) && !ParsedDateTime::parse(name)->hasDate;
    };
    const bool hasIntervals = std::ranges::count_if(header, isClock) > 1 &&
                              std::ranges::none_of(m_columns, &ColumnSummary::timedDates);
    bool repeatsDate = false;
    bool repeatsAllNumbers = true;
    for (qsizetype i = 0; i < header.size(); ++i) {
        repeatsDate |= isRepeated(i) && m_columns[i].dates > 0;
        repeatsAllNumbers &= isRepeated(i) || !m_columns[i].isNumeric();
    }
    for (int i = 0, start = 0, number = 1; i < header.size(); ++i) {
        if (isRepeated(i) && header.indexOf(header[i], start) < i) {
            start = i;
            ++number;
        }
        if (hasIntervals && isClock(header[i])) {
            m_columns[i].group = header[i];
            m_columns[i].name = ColumnName::parse({});
        } else if (hasIntervals && m_columns[i].isNumeric()) { // The total of the day.
            assign(i, ColumnRole::Ignored);
        } else if (repeatsDate || (repeatsAllNumbers && isRepeated(i) && !m_columns[i].isText())) {
            m_columns[i].group = QString::number(number);
        }
    }
}

void ProfileSuggester::detectTime()
{
    // A date that is the same in all rows may be the date of the export.
    const auto score = [](const ColumnSummary &column) {
        const bool isNamedTime = isNamed(column, {Term::Date, Term::TimeOfDay});
        const bool isEpoch = column.isMostly(column.epochs) && (isNamedTime || !column.name.phrase.isKnown());
        // An account number or a meter reading can look like 20260214.
        const bool isNumber =
            !isNamedTime && column.name.phrase.isKnown() && allTextsMatch(column, isNumberText);
        const bool isDate =
            column.dates > 0 && column.isMostly(column.dates + column.timesOfDay) && !isNumber;
        return std::tuple(isDate || isEpoch, isDate || isNamedTime, !isNamed(column, {Term::SecondaryDate}),
                          column.filled * 2 > column.rowCount, !isConstant(column), column.filled);
    };
    QList<int> candidates(m_columns.size());
    std::iota(candidates.begin(), candidates.end(), 0);
    std::ranges::stable_sort(candidates, std::greater(), [&](int i) { return score(m_columns[i]); });
    for (const int i : std::as_const(candidates)) {
        if (std::get<0>(score(m_columns[i])) && !m_roles.contains(ColumnRole::Year))
            assign(i, ColumnRole::Time);
    }
    if (!m_roles.contains(ColumnRole::Time)) {
        for (const auto &[role, term] :
             {std::pair(ColumnRole::Year, Term::Year), {ColumnRole::Month, Term::Month}})
            assignWhere(role, [term = term](const ColumnSummary &column) { return isNamed(column, {term}); });
        assignWhere(ColumnRole::Day, [](const ColumnSummary &column) {
            return isNamed(column, {Term::Day, Term::Date}) && hasIntegersUpTo(column, 31);
        });
    }
    assignWhere(ColumnRole::Zone, [](const ColumnSummary &column) {
        return std::any_of(column.texts.keyBegin(), column.texts.keyEnd(), [&column](const QString &text) {
            return (isNamed(column, {Term::Zone}) ||
                    (text.contains(u'/') && column.isText() && column.texts.size() < 10)) &&
                   parseTimeZoneName(text).isValid();
        });
    });
}

void ProfileSuggester::detectTimeOfDay()
{
    using enum ColumnRole;
    assignWhere(Meridiem, [](const ColumnSummary &column) {
        return allTextsMatch(column, [](const QString &text) {
            return text.toLower().remove(u'.') == u"am" || text.toLower().remove(u'.') == u"pm";
        });
    });
    const int date = int(m_roles.indexOf(Time));
    if (date >= 0 && m_columns[date].timedDates + m_columns[date].timesOfDay + m_columns[date].epochs > 0)
        return;
    const bool hasSum = std::ranges::any_of(m_columns, [](const ColumnSummary &column) {
        return isNamed(column, {Term::Sum}) && !column.isMoney();
    });
    for (int i = 0; i < m_columns.size() && !m_undetectedRoles.contains(TimeOfDay); ++i) {
        const ColumnSummary &column = m_columns[i];
        const bool isNamedTime = isNamed(column, {Term::TimeOfDay, Term::Date});
        const bool isClock = column.isMostly(column.timesOfDay) ||
                             (isNamedTime &&
                              allTextsMatch(column,
                                            [&column](const QString &text) {
                                                return ParsedDateTime::parseNumericTime(text) &&
                                                       (text.size() > 2 || isNamed(column, {Term::Hour}));
                                            }) &&
                              (!isNamed(column, {Term::Day}) || column.timesOfDay > 0));
        if (m_roles[i] || !isClock || isNamed(column, {Term::Duration}) ||
            column.name.phrase.namesMeasurement() ||
            !(column.name.unit.isEmpty() || column.name.unit == u"h") ||
            (column.group.isEmpty() && m_roles.contains(TimeOfDay)))
            continue;
        // "Time" beside a distance can be the duration of a run.
        const bool canBeDuration = column.durations == column.filled && m_table.hasHeader() &&
                                   (!isNamedTime || (hasSum && i > date + 1));
        if (!canBeDuration)
            assign(i, TimeOfDay);
        else if (std::ranges::any_of(m_columns, &ColumnSummary::isNumeric))
            askForRole(i, tr("The column “%1” can contain times of day or durations."), {TimeOfDay, Value});
    }
    if (const qsizetype hour = m_roles.indexOf(TimeOfDay); hour >= 0 && m_columns[hour].maxLength <= 2)
        assignWhere(Minute, [](const ColumnSummary &column) { return isNamed(column, {Term::Minute}); });
}

void ProfileSuggester::detectValues()
{
    using enum ColumnRole;
    const auto isSide = [](Term term, Term opposite) {
        return [=](const ColumnSummary &column) {
            return isNamed(column, {term}) && !isNamed(column, {opposite, Term::Identifier, Term::Balance}) &&
                   (column.unit.isEmpty() || isCurrency(column.unit)) &&
                   (column.filled == 0 || !column.isText() || column.unreadableNumbers > 0);
        };
    };
    if ((m_roles.contains(Debit) || std::ranges::any_of(m_columns, isSide(Term::Debit, Term::Credit))) &&
        (m_roles.contains(Credit) || std::ranges::any_of(m_columns, isSide(Term::Credit, Term::Debit)))) {
        assignWhere(Debit, isSide(Term::Debit, Term::Credit));
        assignWhere(Credit, isSide(Term::Credit, Term::Debit));
    }
    const auto isBalance = [](const ColumnSummary &column) { return isNamed(column, {Term::Balance}); };
    // Without an amount, the balance is the measurement.
    const bool hasBalance = std::ranges::any_of(m_columns, [&](const ColumnSummary &column) {
        return !isBalance(column) && (column.isMoney() || (column.isNumeric() && canBeMoney(column) &&
                                                           !isNamed(column, {Term::Identifier})));
    });
    if (hasBalance)
        assignWhere(Balance,
                    [&](const ColumnSummary &column) { return isBalance(column) && column.isNumeric(); });
    const bool hasSides = m_roles.contains(Debit) || m_roles.contains(Credit);
    for (int i = 0; i < m_columns.size(); ++i) {
        const bool isConverted = isNamed(m_columns[i], {Term::Converted}) && m_roles.contains(Value);
        const bool isRedundant = ((hasSides || isConverted) && isNamed(m_columns[i], {Term::Money})) ||
                                 (hasBalance && isBalance(m_columns[i]));
        if (!isRedundant && isMeasurement(i))
            assign(i, Value);
    }
    // A column that is zero throughout was not measured, unless it is the only one.
    if (valueColumns().isEmpty())
        assignWhere(Value, [](const ColumnSummary &column) {
            return column.zeros > 0 && !isNamed(column, {Term::Identifier});
        });
    const QList<int> values = valueColumns();
    const bool hasMoney = std::ranges::any_of(values, [this](int i) { return m_columns[i].isMoney(); });
    for (int i = 0; i < m_columns.size() && !m_undetectedRoles.contains(Value); ++i) {
        const ColumnSummary &column = m_columns[i];
        const bool isRequired =
            isNamed(column, {Term::Systolic, Term::Weight}) || (isNamed(column, {Term::Money}) && !hasMoney);
        if (!m_roles[i] && column.isText() &&
            (isRequired || (column.isMostly(column.unreadableNumbers) && !isConstant(column))) &&
            !isNamed(column,
                     {Term::Identifier, Term::Date, Term::TimeOfDay, Term::Note, Term::Unit, Term::Balance}))
            askForRole(i, tr("The numbers in the column “%1” cannot be read."), {Ignored, Note, Value});
        if (!m_roles[i] && hasTicks(column) && !hasMoney &&
            !isNamed(column, {Term::Status, Term::Identifier}))
            assign(i, Value);
        if (!m_roles[i] && values.isEmpty() && column.isText() && isNamed(column, {Term::Score}))
            assign(i, Value);
    }
}

bool ProfileSuggester::isMeasurement(int index) const
{
    const ColumnSummary &column = m_columns[index];
    const bool hasNumbers =
        column.isMostly(column.numbers + column.durations) && !column.isMostly(column.dates);
    if (isNamed(column, {Term::Value}))
        return hasNumbers || column.name.name.compare("value"_L1, Qt::CaseInsensitive) == 0;
    if (!hasNumbers || (column.zeros == column.filled && column.group.isEmpty()) ||
        columnRoleFromName(column.name.name.toLower()) >= ColumnRole::FirstAdditionalField)
        return false;
    if (isUnit(column.unit) || column.numbersPerCell > 1)
        return !column.isMostly(column.epochs);
    if (isNamed(column, {Term::Zone, Term::Source, Term::Tracker, Term::Category, Term::Note, Term::Unit,
                         Term::Year, Term::Month}) ||
        ParsedDateTime::parse(column.name.name) ||
        (isNamed(column, {Term::Identifier}) && !isNamed(column, {Term::Count})))
        return false;
    if (column.name.phrase.namesMeasurement() || isNamed(column, {Term::Duration, Term::Balance}))
        return !column.isMostly(column.epochs) || isNamed(column, {Term::Meter});
    // The start or the end of an activity is not a duration.
    if (column.isMostly(column.timesOfDay))
        return !isNamed(column, {Term::Date, Term::SecondaryDate, Term::TimeOfDay});
    const bool isAccountNumber =
        column.texts.size() == 1 && column.fractions == 0 && column.maxLength >= 6 && column.filled > 1;
    const bool isCounter = (index == 0 && column.isSequence && m_columns.size() > 2) ||
                           (isNamed(column, {Term::Date}) && hasIntegersUpTo(column, 1000));
    return !column.isMostly(column.codes) && !isAccountNumber && !isCounter;
}

/// Returns the result of signsFromBalance() for the first rows.
QList<int> ProfileSuggester::signsBetween(int amount, int balance) const
{
    NumberFormats formats = m_columns[amount].numberFormats;
    formats.merge(m_columns[balance].numberFormats);
    const QChar point = m_options.format.decimalPoint.value_or(allDecimalPoints[formats.best().value_or(0)]);
    QList<BalanceRow> rows;
    for (qsizetype i = 0; i < std::min(m_table.rowCount(), relationSampleSize); ++i) {
        const CsvRow row = m_table.row(i);
        const auto number = [&](int column) {
            const auto quantity = parseQuantity(row.cell(column), point);
            return quantity ? std::optional(quantity->value) : std::nullopt;
        };
        rows.append({number(amount), number(balance)});
    }
    return signsFromBalance(rows);
}

/// Recognizes a balance and a pair of amount columns in an unknown language.
void ProfileSuggester::detectBalance()
{
    using enum ColumnRole;
    constexpr qsizetype maxStatementValues = 6;
    QList<int> values = valueColumns();
    values.removeIf([this](int i) {
        return !canBeMoney(m_columns[i]) || !m_result.unassignedNumbers.contains(i) || m_roles[i] != Value;
    });
    for (qsizetype i = 0; values.size() <= maxStatementValues && i < values.size() * values.size() &&
                          !m_roles.contains(Balance);
         ++i) {
        const int amount = values[i / values.size()];
        const int balance = values[i % values.size()];
        // A single matching row can be a coincidence.
        if (const QList<int> signs = amount == balance ? QList<int>() : signsBetween(amount, balance);
            signs.contains(-1) && signs.size() - signs.count(0) > 1)
            m_roles[values.takeAt(i % values.size())] = Balance;
    }
    if (values.size() == 1 && m_roles.contains(Debit) != m_roles.contains(Credit))
        m_roles[values.first()] = m_roles.contains(Debit) ? Credit : Debit;
    const auto used = [this](int i) { return m_columns[i].filled - m_columns[i].zeros; };
    const auto isLarge = [this](int i) {
        return m_columns[i].largestPlainNumber >= 1'000'000 || m_columns[i].isMoney();
    };
    if (values.size() == 2 && valueColumns().size() == 2 && m_columns[values[0]].group.isEmpty() &&
        used(values[0]) + used(values[1]) == m_columns[values[0]].rowCount &&
        (m_roles.contains(Balance) || isLarge(values[0]) || isLarge(values[1])))
        askForRole(
            values[0],
            tr("Each row has a value in only one of two columns, so “%1” may be outgoing or incoming money."),
            {Debit, Credit, Value});
}

void ProfileSuggester::detectDirection()
{
    const int first = valueColumns().value(0, -1);
    if (first < 0 || m_roles[first] != ColumnRole::Value || !m_result.unassignedNumbers.contains(first) ||
        m_columns[first].negatives > 0 || !canBeMoney(m_columns[first]))
        return;
    const bool isMoney = m_columns[first].isMoney() || m_roles.contains(ColumnRole::Balance);
    const bool isKnown = assignWhere(ColumnRole::Direction, [isMoney](const ColumnSummary &column) {
        qint64 knownCount =
            column.missingTexts.contains(u"-") && column.texts.contains(u"+"_s) ? column.filled : 0;
        for (const auto &[text, count] : column.texts.asKeyValueRange())
            knownCount += (isMoney || text.size() > 3) && directionOf(text) != 0 ? count : 0;
        return column.isText() && !isNamed(column, {Term::Note}) &&
               (column.isMostly(knownCount) ||
                (isNamed(column, {Term::Debit}) && isNamed(column, {Term::Credit})));
    });
    // Two short codes may be the direction in an unknown language.
    if (!isKnown && isMoney && !m_roles.contains(ColumnRole::Balance))
        assignWhere(ColumnRole::Direction, [](const ColumnSummary &column) {
            return column.isText() && column.filled == column.rowCount && column.texts.size() == 2 &&
                   column.rowCount > 2 && column.maxLength <= 2 && !hasTicks(column) &&
                   !isCurrency(column.texts.firstKey()) && !column.name.phrase.isKnown();
        });
}

void ProfileSuggester::detectTexts()
{
    using enum ColumnRole;
    const QList<int> values = valueColumns();
    const auto anyValueIs = [&](const Predicate &matches) {
        return std::ranges::any_of(values, [&](int i) { return matches(m_columns[i]); });
    };
    for (int i = 0; i < m_columns.size(); ++i) {
        const ColumnSummary &column = m_columns[i];
        const bool isUnitColumn =
            isNamed(column, {Term::Unit}) ||
            (allTextsMatch(column, isUnit) && column.maxLength > 1 && !isNamed(column, {Term::Note}));
        // The unit of an ignored amount is ignored too.
        const bool isForOther =
            isNamed(column, {Term::Converted}) ||
            (m_roles.contains(Unit) && !values.contains(i - 1) && !values.contains(i + 1));
        if (column.isText() && column.maxLength <= maximumUnitCodePoints && isUnitColumn)
            assign(i, isForOther ? Ignored : Unit);
    }
    if (const QList<int> units = columnsWith(Unit);
        units.size() > 1 && values.size() == 1 && m_columns[units[0]].texts != m_columns[units[1]].texts)
        askForRole(units[1], tr("Several columns have units. Does “%1” belong to another amount?"),
                   {Ignored});
    const bool hasMoney = m_roles.contains(Debit) || m_roles.contains(Balance) ||
                          m_roles.contains(Direction) || anyValueIs(&ColumnSummary::isMoney);
    const bool isGeneric =
        !hasMoney && !values.isEmpty() && isNamed(m_columns[values.first()], {Term::Value});
    const bool isPersonal =
        anyValueIs([](const ColumnSummary &column) { return !standardFieldKey(column.name.name).isEmpty(); });
    const auto hasNames = [](const ColumnSummary &column) {
        return isFreeText(column) && column.maxLength <= maximumTrackerNameCodePoints &&
               !isNamed(column, {Term::Note});
    };
    assignWhere(Tracker, [](const ColumnSummary &column) { return isNamed(column, {Term::Tracker}); });
    for (const Term term : {Term::Category, Term::SeriesName, Term::Source})
        assignWhere(Tracker, [&](const ColumnSummary &column) {
            return isGeneric && hasNames(column) && isNamed(column, {term});
        });
    if (!m_table.hasHeader() && !hasMoney && std::ranges::count_if(m_columns, isFreeText) > 1)
        assignWhere(Tracker, hasNames); // The layout of version 0.1.
    // The data of one user needs no name, but a file per sensor does.
    for (const bool isVaried : {true, false})
        assignWhere(Tracker, [&](const ColumnSummary &column) {
            return !hasMoney && (isPersonal ? namesUser(column) : isNamed(column, {Term::Source})) &&
                   (isVaried ? column.texts.size() > 1 : !isPersonal && hasNames(column));
        });
    for (const ColumnRole role : allColumnRoles()) {
        const Field *field = additionalFieldOf(role);
        for (const bool isCategory : {false, true})
            assignWhere(role, [&](const ColumnSummary &column) {
                return field && column.maxLength <= field->maximumCodePoints &&
                       (isCategory
                            ? field->name == u"label" && column.isText() && isNamed(column, {Term::Category})
                            : QStringList{field->name, fieldTitle(field->name)}.contains(
                                  column.name.name, Qt::CaseInsensitive));
            });
    }
    for (int i = 0; i < m_columns.size(); ++i) {
        const ColumnSummary &column = m_columns[i];
        if (hasMoney && isNamed(column, {Term::Account}) && column.isMostly(column.codes + column.numbers))
            assign(i, Account);
        const bool isDescription = isFreeText(column) && !isConstant(column) && !hasTicks(column) &&
                                   !isNamed(column, {Term::Zone, Term::Balance, Term::Status}) &&
                                   !(isPersonal && namesUser(column));
        if (isDescription || (isNamed(column, {Term::Note}) && !column.isMostly(column.dates)))
            assign(i, Note);
    }
}

// --- Rules -----------------------------------------------------------------------------------------------

void ProfileSuggester::addRules(bool usesTableName)
{
    const auto hasRule = [this](int i) {
        return std::ranges::count(m_profile.columns, i, &ColumnRule::column) > 0;
    };
    const QList<int> values = valueColumns();
    const int tracker = int(m_roles.indexOf(ColumnRole::Tracker));
    const bool hasWholeNames =
        tracker >= 0 && !values.isEmpty() &&
        (isNamed(m_columns[tracker], {Term::Tracker}) || isGenericFieldName(m_columns[values[0]].name.name));
    QHash<int, QString> seriesNames;
    for (const int i : values) {
        QString series = seriesFor(i, seriesNames);
        const auto sibling = std::ranges::find_if(m_profile.columns, isValueRole, &ColumnRule::role);
        if (usesTableName && Phrase(series).has(Term::Value))
            series = tablePlaceholder;
        else if (series == fieldTitle(u"value"_s) && values.size() == 1 && m_columns[i].unit.isEmpty() &&
                 m_columns[i].durations == 0 && m_columns[i].numbersPerCell == 1 &&
                 !m_roles.contains(ColumnRole::Unit))
            series.clear();
        // The values of a named series and the two sides of an amount stay together.
        if (!hasRule(i))
            addValueRules(i, sibling != m_profile.columns.end() &&
                                     (hasWholeNames || m_roles[i] != ColumnRole::Value)
                                 ? sibling->series
                                 : series);
    }
    for (ColumnRule &rule : m_profile.columns) {
        if (isValueRole(rule.role) && tracker >= 0 && !hasRule(tracker))
            rule.series =
                hasWholeNames ? trackerPlaceholder : u"%1 (%2)"_s.arg(rule.series, trackerPlaceholder);
    }
    QStringList ignored;
    for (int i = 0; i < m_columns.size(); ++i) {
        const ColumnSummary &column = m_columns[i];
        const ColumnRole role = m_roles[i].value_or(ColumnRole::Ignored);
        if ((role == ColumnRole::Ignored || role == ColumnRole::Balance) && column.filled > 0)
            ignored +=
                m_table.header[i].isEmpty() ? tr("column %1").arg(i + 1) : u"“%1”"_s.arg(m_table.header[i]);
        // An unused column gets no rule, so that the user is asked again when a later file uses it.
        if (hasRule(i) || (!m_roles[i] && (column.zeros == column.filled || namesUser(column))))
            continue;
        const bool hasGroup =
            std::ranges::any_of(values, [&](int other) { return m_columns[other].group == column.group; });
        ColumnRule rule{{m_table.header[i]}, i, role, hasGroup ? column.group : QString()};
        // A unit belongs to the adjacent value, unless it is the only currency of several amounts.
        if (role == ColumnRole::Unit && !values.isEmpty() &&
            (columnsWith(role).size() > 1 ||
             !std::ranges::all_of(values, [this](int value) { return canBeMoney(m_columns[value]); }) ||
             !allTextsMatch(column, isCurrency))) {
            const int owner = values.contains(i - 1) && (isGenericFieldName(m_columns[i - 1].name.name) ||
                                                         !m_columns[values[0]].isMoney())
                                  ? i - 1
                              : values.contains(i + 1) ? i + 1
                                                       : values[0];
            rule.field = std::ranges::find(m_profile.columns, owner, &ColumnRule::column)->field;
        }
        for (const QString &text :
             role == ColumnRole::Direction ? column.texts.keys() + column.missingTexts : QStringList()) {
            if (Phrase(text).has(Term::Neutral))
                rule.words[text] = std::nullopt;
            else if (directionOf(text) != 0)
                rule.words[text] = wholeNumber(directionOf(text));
        }
        // Some statements mark only the credits.
        if (rule.words.size() == 1 && column.texts.size() == 1 && column.filled < column.rowCount &&
            rule.words.first() == wholeNumber(1))
            rule.words[{}] = wholeNumber(-1);
        m_profile.columns += rule;
    }
    constexpr qsizetype maxListedColumns = 20;
    if (!ignored.isEmpty())
        m_result.notices +=
            tr("These columns are not imported: %1.")
                .arg((ignored.size() > maxListedColumns ? ignored.first(maxListedColumns) << u"…"_s : ignored)
                         .join(", "_L1));
}

/// Values that are recorded together share a series. \p seriesNames has the series so far, by their topic.
QString ProfileSuggester::seriesFor(int index, QHash<int, QString> &seriesNames) const
{
    enum Topic { Pressure, Weight, Sums, Others, Count };
    const ColumnSummary &column = m_columns[index];
    QString name = m_roles[index] != ColumnRole::Value ? tr("Amount")
                   : column.name.name.isEmpty()        ? fieldTitle(u"value"_s)
                                                       : column.name.name;
    name.replace(u'_', u' ');
    name.front() = name.isLower() ? name.front().toUpper() : name.front();
    const QString key = standardFieldKey(name);
    const bool isLedger = std::ranges::any_of(valueColumns(), [this](int i) {
        return m_columns[i].isMoney() ||
               (isNamed(m_columns[i], {Term::Meter, Term::Price}) && !isNamed(m_columns[i], {Term::Body}));
    });
    int topic = isNamed(column, {Term::Sum}) && !isLedger ? Sums : Others;
    if (key == u"systolic" || key == u"diastolic" || (key == u"pulse" && seriesNames.contains(Pressure)) ||
        (column.numbersPerCell > 1 && (isNamed(column, {Term::Pressure}) || column.name.name.isEmpty() ||
                                       isSameUnit(column.unit, u"mmHg"_s)))) {
        topic = Pressure;
        name = tr("Blood Pressure");
    } else if (key == u"weight") {
        topic = Weight;
    } else if (key == u"glucose" || m_trackers.findByTitle(name) ||
               (hasTicks(column) && !seriesNames.contains(Pressure))) {
        topic = key == u"glucose"                                      ? -1
                : index == valueColumns().first() && !hasTicks(column) ? topic
                                                                       : Count + index;
    } else if (topic == Others && !isLedger && !isNamed(column, {Term::Score, Term::Duration, Term::Pulse})) {
        topic = seriesNames.contains(Weight) ? Weight : seriesNames.contains(Pressure) ? Pressure : Others;
    }
    const auto isFull = [this](const QString &series) {
        QSet<QString> fields;
        for (const ColumnRule &rule : m_profile.columns)
            fields += rule.series == series ? rule.field : QString();
        return fields.size() >= maximumTrackerFields;
    };
    if (!seriesNames.contains(topic) || isFull(seriesNames[topic])) {
        const auto known = std::ranges::find(m_profile.columns, index, &ColumnRule::column);
        seriesNames[topic] = known != m_profile.columns.end() ? known->series : name;
    }
    return seriesNames[topic];
}

void ProfileSuggester::addValueRules(int index, const QString &series)
{
    const ColumnSummary &column = m_columns[index];
    const bool isSide = m_roles[index] != ColumnRole::Value;
    const bool isFirst = index == valueColumns().first();
    ColumnRule rule{.headers = {m_table.header[index]},
                    .column = index,
                    .role = *m_roles[index],
                    .group = column.group,
                    .field = isSide                       ? tr("Amount")
                             : column.name.name.isEmpty() ? fieldTitle(u"value"_s)
                                                          : column.name.name,
                    .series = series,
                    .unit = column.unit.isEmpty() && isFirst ? m_table.unit : column.unit};
    if (!isSide && std::ranges::any_of(m_profile.columns, [&rule](const ColumnRule &other) {
            return other.field == rule.field && other.group == rule.group;
        }))
        rule.field += u" %1"_s.arg(index + 1);
    for (const int other :
         isSide ? columnsWith(ColumnRole::Debit) + columnsWith(ColumnRole::Credit) : QList<int>())
        rule.unit = rule.unit->isEmpty() ? m_columns[other].unit : rule.unit;
    // Some banks write debits as negative numbers. In other files, a negative debit is a reversal.
    if (rule.role == ColumnRole::Debit && column.negatives * 2 <= column.numbers - column.zeros)
        rule.scale = wholeNumber(-1);
    if (isSide || (column.isMoney() && !isNamed(column, {Term::Balance, Term::Price, Term::Statistic})) ||
        (isFirst && (m_roles.contains(ColumnRole::Balance) || m_roles.contains(ColumnRole::Direction)))) {
        rule.kind = TrackerKind::Amount;
        rule.format = column.fractions > 0 ? u"2"_s : QString();
    }
    if (column.durations > 0) {
        const bool isInMinutes = column.name.phrase.words().contains(" pace "_L1) ||
                                 isSameUnit(column.name.unit.section(u'/', 0, 0), u"min"_s) ||
                                 (Phrase(m_table.header[index]).words().contains(" mm ss "_L1) &&
                                  !m_table.header[index].contains("h:"_L1, Qt::CaseInsensitive));
        rule.durationUnit = isInMinutes ? u"min"_s : u"h"_s;
        rule.unit = !isInMinutes ? QString() : column.name.unit.isEmpty() ? u"min"_s : column.name.unit;
    }
    rule.hasWords = column.isText() && column.unreadableNumbers == 0;
    if (hasTicks(column)) {
        rule.format = u"check"_s;
        rule.kind = TrackerKind::Amount;
        for (auto text = column.texts.keyBegin(); text != column.texts.keyEnd(); ++text)
            rule.words[*text] = wholeNumber(tickOf(*text) == true ? 1 : 0);
    }
    // Scales and monitors write 0 or -1 for a value that they did not measure.
    const bool isHealthData = std::ranges::any_of(m_columns, [](const ColumnSummary &other) {
        return isNamed(other, {Term::Weight, Term::Systolic, Term::Glucose});
    });
    if (isHealthData && (!standardFieldKey(rule.field).isEmpty() || isNamed(column, {Term::Body})) &&
        column.negatives * 2 <= column.filled)
        rule.words = {{u"0"_s, std::nullopt}, {u"-1"_s, std::nullopt}};
    rule.key = standardFieldKey(rule.field);
    const QStringList pressureNames = {tr("Systolic"), tr("Diastolic"), tr("Pulse")};
    const QStringList pressureKeys = {u"systolic"_s, u"diastolic"_s, u"pulse"_s};
    for (int part = 0; part < column.numbersPerCell; ++part) {
        ColumnRule &added = m_profile.columns.emplaceBack(rule);
        const bool isPressure = series == tr("Blood Pressure");
        if (column.numbersPerCell > 1) {
            added.part = part + 1;
            added.field = isPressure ? pressureNames[part] : u"%1 %2"_s.arg(rule.field).arg(part + 1);
            added.key = isPressure ? pressureKeys[part] : QString();
            added.unit = isPressure && part == 2 ? QString() : rule.unit;
        }
    }
}

void ProfileSuggester::suggestSigns()
{
    using Signs = ImportProfile::Signs;
    const int first = valueColumns().first();
    const ColumnSummary &amount = m_columns[first];
    const int balance = int(m_roles.indexOf(ColumnRole::Balance));
    const bool hasDirection = m_roles.contains(ColumnRole::Direction) || m_roles[first] != ColumnRole::Value;
    const bool isMoney = amount.isMoney() || balance >= 0;
    m_profile.signs = hasDirection || !isMoney || amount.negatives > 0            ? Signs::Written
                      : amount.creditMarks > 0                                    ? Signs::CreditMarks
                      : balance >= 0 && signsBetween(first, balance).contains(-1) ? Signs::Balance
                                                                                  : Signs::Written;
    if (hasDirection || m_profile.signs != Signs::Written ||
        (isMoney && (amount.negatives * 2 > amount.numbers ||
                     (balance >= 0 && amount.negatives > 0 && signsBetween(first, balance).contains(-1)))))
        m_profile.spendingSign = -1;
}

/// Excludes totals, carried balances and failed payments, and finds out whether rows inherit their date.
void ProfileSuggester::suggestFilters()
{
    const int value = valueColumns().value(0, -1);
    const qsizetype time =
        m_roles.indexOf(m_roles.contains(ColumnRole::Time) ? ColumnRole::Time : ColumnRole::Year);
    if (value < 0 || time < 0)
        return;
    const auto add = [this](const RowFilter &filter) {
        if (!m_profile.filters.contains(filter) && m_profile.filters.size() < maxSuggestedFilters)
            m_profile.filters += filter;
    };
    const bool isMoney = m_columns[value].isMoney() || m_profile.spendingSign != 0;
    QSet<QString> seenStates;
    qsizetype status = -1;
    for (int i = 0; i < m_columns.size() && isMoney; ++i)
        status = isNamed(m_columns[i], {Term::Status}) ? i : status;
    const QChar point = allDecimalPoints[m_columns[value].numberFormats.best().value_or(0)];
    double subtotal = 0;
    qint64 subtotalRows = 0;
    qint64 undatedCount = 0;
    bool hasDate = false;
    for (qsizetype index = 0; index < m_table.rowCount(); ++index) {
        const CsvRow row = m_table.row(index);
        if (const QString state = row.cell(status).toString();
            !seenStates.contains(state) && Phrase(*seenStates.insert(state)).has(Term::Failed))
            add({m_table.header[status], state, SkippedRow::Reason::FailedPayment});
        const auto number =
            double(parseQuantity(row.cell(value), point).value_or(NumberCell()).value.thousandths());
        const bool isSum = subtotalRows > 1 && number == subtotal && number != 0;
        const bool isUndated = !row.isDated && m_table.hasDatedRows();
        const auto named = std::ranges::find_if(row.cells, [&](QStringView cell) {
            return (isUndated && Phrase(cell).hasAny(
                                     {Term::Total, Term::Statistic, Term::Balance, Term::CarriedBalance})) ||
                   (isSum && Phrase(cell).has(Term::Total)) ||
                   (isMoney && !m_table.isBetweenDatedRows(index) && Phrase(cell).has(Term::CarriedBalance));
        });
        // In an unknown language, a total is recognized by its value.
        const bool isTotal = (named != row.cells.end() && std::ranges::any_of(row.cells, isNumberText)) ||
                             (isUndated && isSum && index + 1 == m_table.rowCount());
        const QString header =
            named == row.cells.end() ? QString() : m_table.header.value(named - row.cells.begin());
        // A payee can be named "Total".
        if (isTotal && isUndated && !header.isEmpty() && named - row.cells.begin() == time)
            add({header, named->trimmed().toString(), SkippedRow::Reason::Summary});
        else if (isTotal)
            add({{}, row.excerpt(m_table.separator), SkippedRow::Reason::Summary});
        hasDate |= row.isDated;
        subtotal = isTotal ? 0 : subtotal + number;
        subtotalRows = isTotal ? 0 : subtotalRows + 1;
        undatedCount +=
            !isTotal && row.cell(time).isEmpty() && !row.cell(value).isEmpty() &&
                    (row.isDated || !m_table.hasDatedRows() || (hasDate && index + 1 < m_table.rowCount()))
                ? 1
                : 0;
    }
    m_profile.inheritsDate |= undatedCount * 10 >= m_table.rowCount() || m_columns[time].timesOfDay > 0;
    if (m_profile.inheritsDate)
        m_result.notices += tr("A row without a date gets the date of the row above.");
}

/// Detects one decimal point and one date order for the table (R-30). \p base receives those that it lacks,
/// because the cells prove them.
void ProfileSuggester::suggestFormat(ImportProfile &base, QDate today)
{
    CsvFormat &format = m_profile.format;
    NumberFormats numbers;
    for (int i = 0; i < m_columns.size(); ++i) {
        if (isValueRole(m_roles[i].value_or(ColumnRole::Ignored)) || m_roles[i] == ColumnRole::Balance)
            numbers.merge(m_columns[i].numberFormats);
        if (m_roles[i] > ColumnRole::Ignored && m_roles[i] != ColumnRole::Direction)
            m_profile.missing += m_columns[i].missingTexts;
    }
    m_profile.missing.removeDuplicates();
    base.missing = m_profile.missing;
    const auto complete = [this](auto &member, auto &baseMember, const auto &chosen, const auto &detected,
                                 const ImportQuestion &question) {
        baseMember = baseMember ? baseMember : detected;
        member = chosen ? chosen : detected ? detected : member;
        if (!member)
            ask(question);
    };
    if (numbers.parsedCount[0] != numbers.parsedCount[1] || !numbers.best() ||
        m_options.format.decimalPoint) {
        // Where commas separate the cells, a point does not separate groups of digits.
        const bool impliesPoint =
            !format.decimalPoint && m_table.separator == u',' && numbers.ambiguousExample.contains(u'.');
        const auto best = numbers.parsedCount[0] != numbers.parsedCount[1] ? numbers.best()
                          : impliesPoint                                   ? std::optional<size_t>(0)
                                                                           : std::nullopt;
        complete(format.decimalPoint, base.format.decimalPoint, m_options.format.decimalPoint,
                 best ? std::optional(allDecimalPoints[*best]) : std::nullopt,
                 {ImportQuestion::Topic::DecimalPoint,
                  tr("The number “%1” is ambiguous.").arg(numbers.ambiguousExample),
                  {{tr("1,234.5"), u"decimal"_s, u"point"_s}, {tr("1.234,5"), u"decimal"_s, u"comma"_s}}});
    }
    const qsizetype time = m_roles.indexOf(ColumnRole::Time);
    const ColumnSummary dates = m_columns.value(time);
    base.year = m_profile.year = dates.yearlessDates > 0 ? m_options.year : 0;
    if (dates.isMostly(dates.yearlessDates) && m_options.year == 0) {
        ImportQuestion question{ImportQuestion::Topic::Year,
                                tr("The dates have no year. In which year is the first row?")};
        for (int year = today.year(); year > today.year() - 6; --year)
            question.answers.append({QString::number(year), u"year"_s, QString::number(year)});
        ask(question);
    }
    if (dates.isoDates < dates.dates) {
        // A known order stays, unless another one reads more dates.
        const auto &counts = dates.dateFormats.parsedCount;
        const bool staysValid =
            format.dateOrder && counts[size_t(*format.dateOrder)] == std::ranges::max(counts);
        complete(format.dateOrder, base.format.dateOrder, m_options.format.dateOrder,
                 staysValid ? std::nullopt : detectDateOrder(dates, today),
                 {ImportQuestion::Topic::DateOrder,
                  tr("The date “%1” is ambiguous.").arg(dates.dateFormats.ambiguousExample),
                  {{tr("Day, Month, Year"), u"dates"_s, u"day-first"_s},
                   {tr("Month, Day, Year"), u"dates"_s, u"month-first"_s},
                   {tr("Year, Month, Day"), u"dates"_s, u"year-first"_s}}});
    }
    for (const QString &zone :
         {m_options.format.timeZone,
          zoneInColumnName(m_table.header.value(m_roles.indexOf(ColumnRole::TimeOfDay))),
          zoneInColumnName(m_table.header.value(time)),
          m_roles.contains(ColumnRole::Zone) ? QString() : m_table.zone, QString(format.timeZone)}) {
        if (!zone.isEmpty()) {
            format.timeZone = zone;
            break;
        }
    }
    if (format.timeZone.isEmpty() && m_roles.contains(ColumnRole::Zone) && !base.find(ColumnRole::Zone))
        m_result.notices +=
            tr("The times are read as clock times in the zone of the column “%1”. If the application "
               "writes UTC, set the time zone to UTC.")
                .arg(m_table.titleOf(int(m_roles.indexOf(ColumnRole::Zone))));
}

void ProfileSuggester::applyChosenFields()
{
    m_profile.invertsSigns = m_options.invertsSigns ? m_options.invertsSigns : m_profile.invertsSigns;
    const QList<ColumnRule> before = m_profile.columns;
    QHash<QString, QString> movedSeries; // By tracker. A profile must not name its destination.
    const auto first = std::ranges::find_if(before, isValueRole, &ColumnRule::role);
    const QString firstSeries = first == before.end() ? QString() : first->series;
    for (ColumnRule &rule : m_profile.columns) {
        if (rule.role == ColumnRole::Direction)
            rule.words.insert(m_options.directions);
        if (!isValueRole(rule.role))
            continue;
        rule.words.insert(m_options.fields.value({m_index, rule.column}).words);
        rule.series = m_options.tracker.isEmpty() ? rule.series : firstSeries;
        // A choice applies to all columns of a field, such as those for the morning and the evening.
        const ColumnRule original = before[&rule - m_profile.columns.data()];
        for (const ColumnRule &sibling : before) {
            if (!isValueRole(sibling.role) || sibling.field != original.field ||
                sibling.series != original.series)
                continue;
            const FieldChoice choice = m_options.fields.value({m_index, sibling.column});
            if (const QString name = sibling.part > 0
                                         ? choice.name.section(u'/', sibling.part - 1, sibling.part - 1)
                                         : choice.name;
                !name.isEmpty()) {

                rule.field = name;
                rule.key = standardFieldKey(name);
            }
            rule.unit = choice.unit ? choice.unit : rule.unit;
            rule.kind = choice.kind ? choice.kind : rule.kind;
            rule.scale = choice.scale && sibling.column == rule.column ? choice.scale : rule.scale;
            if (!choice.tracker.isEmpty() && !movedSeries.contains(choice.tracker))
                movedSeries[choice.tracker] = std::ranges::count(before, rule.field, &ColumnRule::series) > 0
                                                  ? u"%1 %2"_s.arg(rule.field).arg(rule.column + 1)
                                                  : rule.field;
            rule.series = movedSeries.value(choice.tracker, rule.series);
        }
    }
    for (ColumnRule &rule : m_profile.columns) {
        const auto owner = std::ranges::find_if(before, [&rule](const ColumnRule &other) {
            return isValueRole(other.role) && other.field == rule.field;
        });
        if (rule.role == ColumnRole::Unit && owner != before.end())
            rule.field = m_profile.columns.at(owner - before.begin()).field;
        else if (isValueRole(rule.role) && rule.series.isEmpty() && !isGenericFieldName(rule.field))
            rule.series = rule.field;
    }
}

// --- Helpers ---------------------------------------------------------------------------------------------

bool ProfileSuggester::assign(int column, ColumnRole role)
{
    const auto isRival = [&](int other) {
        return m_columns[other].group == m_columns[column].group || m_columns[other].group.isEmpty() ||
               m_columns[column].group.isEmpty();
    };
    if (m_roles[column] || m_undetectedRoles.contains(role) ||
        (!isRepeatableRole(role) && std::ranges::any_of(columnsWith(role), isRival)))
        return false;
    m_roles[column] = role;
    return true;
}

bool ProfileSuggester::assignWhere(ColumnRole role, const Predicate &matches)
{
    bool isAssigned = false;
    for (int i = 0; i < m_columns.size(); ++i)
        isAssigned |= !m_roles[i] && matches(m_columns[i]) && assign(i, role);
    return isAssigned;
}

QList<int> ProfileSuggester::columnsWith(ColumnRole role) const
{
    QList<int> columns;
    for (int i = 0; i < m_roles.size(); ++i) {
        if (m_roles[i] == role)
            columns += i;
    }
    return columns;
}

QList<int> ProfileSuggester::valueColumns() const
{
    QList<int> columns = columnsWith(ColumnRole::Value);
    std::ranges::stable_sort(columns, {}, [this](int i) { return m_ranks[i]; });
    return columnsWith(ColumnRole::Debit) + columnsWith(ColumnRole::Credit) + columns;
}

void ProfileSuggester::ask(const ImportQuestion &question)
{
    if (!m_result.question)
        m_result.question.emplace(question).table = m_index;
}

/// \p text has a placeholder for the title of the column.
void ProfileSuggester::askForRole(int column, const QString &text, const QList<ColumnRole> &choices)
{
    ImportQuestion question{ImportQuestion::Topic::Role, text.arg(m_table.titleOf(column))};
    for (const ColumnRole role : choices)
        question.answers.append({columnRoleTitle(role), u"role"_s,
                                 ColumnIndex{m_index, column}.toString() + u'=' + columnRoleName(role)});
    ask(question);
}

} // namespace daybook
