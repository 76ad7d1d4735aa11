#include "models/import/planning/roledetector.h"

#include "models/calendar/timeresolver.h"
#include "models/entry/fieldtext.h"
#include "models/import/parsers/numberparser.h"
#include "models/import/parsers/table.h"
#include "models/import/profile/runningbalance.h"

#include <numeric>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// The number of rows in which relations between columns are searched.
constexpr qsizetype relationSampleSize = 200;

bool isConstant(const ColumnSummary &column)
{
    return column.texts.size() == 1 && column.filled == column.rowCount && column.rowCount >= 3;
}

bool isFreeText(const ColumnSummary &column) { return column.isText() && !column.isMostly(column.codes); }

bool hasIntegersUpTo(const ColumnSummary &column, qint64 limit)
{
    return column.isNumeric() && column.fractions + column.negatives == 0 &&
           column.largestPlainNumber <= limit * 1000;
}

} // namespace

RoleDetector::RoleDetector(const Table &table, int index, const ImportOptions &options)
    : m_table(table),
      m_index(index),
      m_options(options),
      m_columns(summarizeColumns(table)),
      m_roles(m_columns.size())
{
    const QStringList leadingKeys = {u"systolic"_s, u"diastolic"_s, u"weight"_s, u"glucose"_s};
    for (const ColumnSummary &column : std::as_const(m_columns)) {
        const int rank =
            column.numbersPerCell > 1 ? 0 : int(leadingKeys.indexOf(standardFieldKey(column.name.name)));
        m_ranks += rank >= 0 ? rank : column.isNamed({Term::Money, Term::Sum, Term::Meter}) ? 4 : 5;
    }
}

void RoleDetector::detect(QList<ColumnRule> &rules)
{
    applyChosenRoles(rules);
    for (int i = 0; i < m_columns.size(); ++i) {
        if (!m_roles[i] && m_columns[i].isNumeric() && m_columns[i].zeros < m_columns[i].filled)
            m_unassignedNumbers += i;
    }
    groupRepeatedColumns();
    detectTime();
    // The name of a tracker can look like a direction ("Expenses") or a unit ("Steps").
    assignWhere(ColumnRole::Tracker,
                [](const ColumnSummary &column) { return column.isNamed({Term::Tracker}); });
    detectTimeOfDay();
    detectValues();
    detectBalance();
    detectDirection();
    detectTexts();
    if (!m_roles.contains(ColumnRole::Time) &&
        !(m_roles.contains(ColumnRole::Year) && m_roles.contains(ColumnRole::Month)))
        m_question = {
            ImportQuestion::Topic::TimeColumn, tr("No column has dates in a supported format."), {}, m_index};
    else if (valueColumns().isEmpty())
        ask({ImportQuestion::Topic::ValueColumn, tr("No column with values was found.")});
}

void RoleDetector::applyChosenRoles(QList<ColumnRule> &rules)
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
    rules.removeIf([&](const ColumnRule &rule) {
        return chosen.contains(rule.column)
                   ? chosen[rule.column] != rule.role
                   : m_undetectedRoles.contains(rule.role) ||
                         (!isRepeatableRole(rule.role) && std::ranges::count(chosen, rule.role) > 0);
    });
    for (const ColumnRule &rule : std::as_const(rules))
        m_roles[rule.column] = m_roles[rule.column].value_or(rule.role);
}

/// Finds columns that are named after a time of day, and sets of columns that repeat side by side.
void RoleDetector::groupRepeatedColumns()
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

void RoleDetector::detectTime()
{
    // A date that is the same in all rows may be the date of the export.
    const auto score = [](const ColumnSummary &column) {
        const bool isNamedTime = column.isNamed({Term::Date, Term::TimeOfDay});
        const bool isEpoch = column.isMostly(column.epochs) && (isNamedTime || !column.name.phrase.isKnown());
        // An account number or a meter reading can look like 20260214.
        const bool isNumber =
            !isNamedTime && column.name.phrase.isKnown() && column.allTextsMatch(isNumberText);
        const bool isDate =
            column.dates > 0 && column.isMostly(column.dates + column.timesOfDay) && !isNumber;
        return std::tuple(isDate || isEpoch, isDate || isNamedTime, !column.isNamed({Term::SecondaryDate}),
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
            assignWhere(role, [term = term](const ColumnSummary &column) { return column.isNamed({term}); });
        assignWhere(ColumnRole::Day, [](const ColumnSummary &column) {
            return column.isNamed({Term::Day, Term::Date}) && hasIntegersUpTo(column, 31);
        });
    }
    assignWhere(ColumnRole::Zone, [](const ColumnSummary &column) {
        return std::any_of(column.texts.keyBegin(), column.texts.keyEnd(), [&column](const QString &text) {
            return (column.isNamed({Term::Zone}) ||
                    (text.contains(u'/') && column.isText() && column.texts.size() < 10)) &&
                   parseTimeZoneName(text).isValid();
        });
    });
}

void RoleDetector::detectTimeOfDay()
{
    using enum ColumnRole;
    assignWhere(Meridiem, [](const ColumnSummary &column) {
        return column.allTextsMatch([](const QString &text) {
            return text.toLower().remove(u'.') == u"am" || text.toLower().remove(u'.') == u"pm";
        });
    });
    const int date = int(m_roles.indexOf(Time));
    if (date >= 0 && m_columns[date].timedDates + m_columns[date].timesOfDay + m_columns[date].epochs > 0)
        return;
    const bool hasSum = std::ranges::any_of(m_columns, [](const ColumnSummary &column) {
        return column.isNamed({Term::Sum}) && !column.isMoney();
    });
    for (int i = 0; i < m_columns.size() && !m_undetectedRoles.contains(TimeOfDay); ++i) {
        const ColumnSummary &column = m_columns[i];
        const bool isNamedTime = column.isNamed({Term::TimeOfDay, Term::Date});
        const bool isClock = column.isMostly(column.timesOfDay) ||
                             (isNamedTime && column.allTextsMatch([&column](const QString &text) {
                                 return ParsedDateTime::parseNumericTime(text) &&
                                        (column.maxLength > 2 || column.isNamed({Term::Hour}));
                             }) &&
                              (!column.isNamed({Term::Day}) || column.timesOfDay > 0));
        if (m_roles[i] || !isClock || column.isNamed({Term::Duration}) ||
            column.name.phrase.namesMeasurement() ||
            !(column.name.unit.isEmpty() || column.name.unit == u"h") ||
            (column.group.isEmpty() && m_roles.contains(TimeOfDay)))
            continue;
        // In a table with a distance, "Time" can be the duration of a run.
        const bool canBeDuration = column.durations == column.filled && m_table.hasHeader() &&
                                   (!isNamedTime || (hasSum && i > date + 1));
        if (!canBeDuration)
            assign(i, TimeOfDay);
        else if (std::ranges::any_of(m_columns, &ColumnSummary::isNumeric))
            askForRole(i, tr("The column “%1” can contain times of day or durations."), {TimeOfDay, Value});
    }
    if (const qsizetype hour = m_roles.indexOf(TimeOfDay); hour >= 0 && m_columns[hour].maxLength <= 2)
        assignWhere(Minute, [](const ColumnSummary &column) { return column.isNamed({Term::Minute}); });
}

void RoleDetector::detectValues()
{
    using enum ColumnRole;
    const auto isSide = [](Term term, Term opposite) {
        return [=](const ColumnSummary &column) {
            return column.isNamed({term}) && !column.isNamed({opposite, Term::Identifier, Term::Balance}) &&
                   (column.unit.isEmpty() || isCurrency(column.unit)) &&
                   (column.filled == 0 || !column.isText() || column.unreadableNumbers > 0);
        };
    };
    if ((m_roles.contains(Debit) || std::ranges::any_of(m_columns, isSide(Term::Debit, Term::Credit))) &&
        (m_roles.contains(Credit) || std::ranges::any_of(m_columns, isSide(Term::Credit, Term::Debit)))) {
        assignWhere(Debit, isSide(Term::Debit, Term::Credit));
        assignWhere(Credit, isSide(Term::Credit, Term::Debit));
    }
    const auto isBalance = [](const ColumnSummary &column) { return column.isNamed({Term::Balance}); };
    // Without an amount, the balance is the measurement.
    const bool hasBalance = std::ranges::any_of(m_columns, [&](const ColumnSummary &column) {
        return !isBalance(column) && (column.isMoney() || (column.isNumeric() && column.canBeMoney() &&
                                                           !column.isNamed({Term::Identifier})));
    });
    if (hasBalance)
        assignWhere(Balance,
                    [&](const ColumnSummary &column) { return isBalance(column) && column.isNumeric(); });
    const bool hasSides = m_roles.contains(Debit) || m_roles.contains(Credit);
    for (int i = 0; i < m_columns.size(); ++i) {
        const bool isConverted = m_columns[i].isNamed({Term::Converted}) && m_roles.contains(Value);
        const bool isRedundant = ((hasSides || isConverted) && m_columns[i].isNamed({Term::Money})) ||
                                 (hasBalance && isBalance(m_columns[i]));
        if (!isRedundant && isMeasurement(i))
            assign(i, Value);
    }
    // A column that is zero throughout was not measured, unless it is the only one.
    if (valueColumns().isEmpty())
        assignWhere(Value, [](const ColumnSummary &column) {
            return column.zeros > 0 && !column.isNamed({Term::Identifier});
        });
    const QList<int> values = valueColumns();
    const bool hasMoney = std::ranges::any_of(values, [this](int i) { return m_columns[i].isMoney(); });
    for (int i = 0; i < m_columns.size() && !m_undetectedRoles.contains(Value); ++i) {
        const ColumnSummary &column = m_columns[i];
        const bool isRequired =
            column.isNamed({Term::Systolic, Term::Weight}) || (column.isNamed({Term::Money}) && !hasMoney);
        if (!m_roles[i] && column.isText() &&
            (isRequired || (column.isMostly(column.unreadableNumbers) && !isConstant(column))) &&
            !column.isNamed(
                {Term::Identifier, Term::Date, Term::TimeOfDay, Term::Note, Term::Unit, Term::Balance}))
            askForRole(i, tr("The numbers in the column “%1” cannot be read."), {Ignored, Note, Value});
        if (!m_roles[i] && column.hasTicks() && !hasMoney &&
            !column.isNamed({Term::Status, Term::Identifier}))
            assign(i, Value);
        if (!m_roles[i] && values.isEmpty() && column.isText() && column.isNamed({Term::Score}))
            assign(i, Value);
    }
}

bool RoleDetector::isMeasurement(int index) const
{
    const ColumnSummary &column = m_columns[index];
    const bool hasNumbers =
        column.isMostly(column.numbers + column.durations) && !column.isMostly(column.dates);
    if (column.isNamed({Term::Value}))
        return hasNumbers || column.name.name.compare("value"_L1, Qt::CaseInsensitive) == 0;
    if (!hasNumbers || (column.zeros == column.filled && column.group.isEmpty()) ||
        columnRoleFromName(column.name.name.toLower()) >= ColumnRole::FirstAdditionalField)
        return false;
    if (isUnit(column.unit) || column.numbersPerCell > 1)
        return !column.isMostly(column.epochs);
    if (column.isNamed({Term::Zone, Term::Source, Term::Tracker, Term::Category, Term::Note, Term::Unit,
                        Term::Year, Term::Month}) ||
        ParsedDateTime::parse(column.name.name) ||
        (column.isNamed({Term::Identifier}) && !column.isNamed({Term::Count})))
        return false;
    if (column.name.phrase.namesMeasurement() || column.isNamed({Term::Duration, Term::Balance}))
        return !column.isMostly(column.epochs) || column.isNamed({Term::Meter});
    // The start or the end of an activity is not a duration.
    if (column.isMostly(column.timesOfDay))
        return !column.isNamed({Term::Date, Term::SecondaryDate, Term::TimeOfDay});
    const bool isAccountNumber =
        column.texts.size() == 1 && column.fractions == 0 && column.maxLength >= 6 && column.filled > 1;
    const bool isCounter = (index == 0 && column.isSequence && m_columns.size() > 2) ||
                           (column.isNamed({Term::Date}) && hasIntegersUpTo(column, 1000));
    return !column.isMostly(column.codes) && !isAccountNumber && !isCounter;
}

/// Returns the result of signsFromBalance() for the first rows.
QList<int> RoleDetector::signsBetween(int amount, int balance) const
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
void RoleDetector::detectBalance()
{
    using enum ColumnRole;
    constexpr qsizetype maxStatementValues = 6;
    QList<int> values = valueColumns();
    values.removeIf([this](int i) {
        return !m_columns[i].canBeMoney() || !m_unassignedNumbers.contains(i) || m_roles[i] != Value;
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
    if (!namesTrackers() && values.size() == 2 && valueColumns().size() == 2 &&
        m_columns[values[0]].group.isEmpty() &&
        used(values[0]) + used(values[1]) == m_columns[values[0]].rowCount &&
        (m_roles.contains(Balance) || isLarge(values[0]) || isLarge(values[1])))
        askForRole(
            values[0],
            tr("Each row has a value in only one of two columns, so “%1” may be outgoing or incoming money."),
            {Debit, Credit, Value});
}

void RoleDetector::detectDirection()
{
    const int first = valueColumns().value(0, -1);
    if (first < 0 || m_roles[first] != ColumnRole::Value || !m_unassignedNumbers.contains(first) ||
        !m_columns[first].canBeMoney())
        return;
    const bool isMoney = m_columns[first].isMoney() || m_roles.contains(ColumnRole::Balance);
    // If the payments are negative already, the words add nothing.
    const auto hasUnsignedPayments = [this, first](const ColumnSummary &column) {
        qint64 balance = 0;
        for (qsizetype i = 0;
             m_columns[first].negatives > 0 && i < std::min(m_table.rowCount(), relationSampleSize); ++i) {
            const CsvRow row = m_table.row(i);
            if (directionOf(row.cell(&column - m_columns.constData())) < 0)
                balance += row.cell(first).contains(u'-') || row.cell(first).contains(u'(') ||
                                   row.cell(first).contains(u'−')
                               ? -1
                               : 1;
        }
        return m_columns[first].negatives == 0 || balance > 0;
    };
    const bool isKnown = assignWhere(ColumnRole::Direction, [&](const ColumnSummary &column) {
        qint64 knownCount =
            column.missingTexts.contains(u"-") && column.texts.contains(u"+"_s) ? column.filled : 0;
        for (const auto &[text, count] : column.texts.asKeyValueRange())
            knownCount += (isMoney || text.size() > 3) && directionOf(text) != 0 ? count : 0;
        return column.isText() && !column.isNamed({Term::Note}) &&
               (column.isMostly(knownCount) ||
                (column.isNamed({Term::Debit}) && column.isNamed({Term::Credit}))) &&
               hasUnsignedPayments(column);
    });
    // Two short codes may be the direction in an unknown language.
    if (!isKnown && isMoney && m_columns[first].negatives == 0 && !m_roles.contains(ColumnRole::Balance))
        assignWhere(ColumnRole::Direction, [](const ColumnSummary &column) {
            return column.isText() && column.filled == column.rowCount && column.texts.size() == 2 &&
                   column.rowCount > 2 && column.maxLength <= 2 && !column.hasTicks() &&
                   !isCurrency(column.texts.firstKey()) && !column.name.phrase.isKnown();
        });
}

void RoleDetector::detectTexts()
{
    using enum ColumnRole;
    const QList<int> values = valueColumns();
    const auto anyValueIs = [&](const Predicate &matches) {
        return std::ranges::any_of(values, [&](int i) { return matches(m_columns[i]); });
    };
    for (int i = 0; i < m_columns.size(); ++i) {
        const ColumnSummary &column = m_columns[i];
        const bool isUnitColumn =
            column.isNamed({Term::Unit}) ||
            (column.allTextsMatch(isUnit) && column.maxLength > 1 && !column.isNamed({Term::Note}));
        // The unit of an ignored amount is ignored too.
        const bool isForOther =
            column.isNamed({Term::Converted}) ||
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
    const bool isGeneric = !hasMoney && !values.isEmpty() && m_columns[values.first()].isNamed({Term::Value});
    const bool isPersonal =
        anyValueIs([](const ColumnSummary &column) { return !standardFieldKey(column.name.name).isEmpty(); });
    const auto hasNames = [](const ColumnSummary &column) {
        return isFreeText(column) && column.maxLength <= maximumTrackerNameCodePoints &&
               !column.isNamed({Term::Note});
    };
    for (const Term term : {Term::Category, Term::SeriesName, Term::Source})
        assignWhere(Tracker, [&](const ColumnSummary &column) {
            return isGeneric && hasNames(column) && column.isNamed({term});
        });
    if (!m_table.hasHeader() && !hasMoney && std::ranges::count_if(m_columns, isFreeText) > 1)
        assignWhere(Tracker, hasNames); // The first of several texts names the series.
    // The data of one user needs no name, but a file per sensor does.
    for (const bool isVaried : {true, false})
        assignWhere(Tracker, [&](const ColumnSummary &column) {
            return !hasMoney && (isPersonal ? column.namesUser() : column.isNamed({Term::Source})) &&
                   (isVaried ? column.texts.size() > 1 : !isPersonal && hasNames(column));
        });
    for (const ColumnRole role : allColumnRoles()) {
        const Field *field = additionalFieldOf(role);
        for (const bool isCategory : {false, true})
            assignWhere(role, [&](const ColumnSummary &column) {
                return field && column.maxLength <= field->maximumCodePoints &&
                       (isCategory
                            ? field->name == u"label" && column.isText() && column.isNamed({Term::Category})
                            : QStringList{field->name, fieldTitle(field->name)}.contains(
                                  column.name.name, Qt::CaseInsensitive));
            });
    }
    for (int i = 0; i < m_columns.size(); ++i) {
        const ColumnSummary &column = m_columns[i];
        if (hasMoney && column.isNamed({Term::Account}) && column.isMostly(column.codes + column.numbers))
            assign(i, Account);
        const bool isDescription = isFreeText(column) && !isConstant(column) && !column.hasTicks() &&
                                   !column.isNamed({Term::Zone, Term::Balance, Term::Status}) &&
                                   !(isPersonal && column.namesUser());
        if (isDescription || (column.isNamed({Term::Note}) && !column.isMostly(column.dates)))
            assign(i, Note);
    }
}

bool RoleDetector::assign(int column, ColumnRole role)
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

bool RoleDetector::assignWhere(ColumnRole role, const Predicate &matches)
{
    bool isAssigned = false;
    for (int i = 0; i < m_columns.size(); ++i)
        isAssigned |= !m_roles[i] && matches(m_columns[i]) && assign(i, role);
    return isAssigned;
}

QList<int> RoleDetector::columnsWith(ColumnRole role) const
{
    QList<int> columns;
    for (int i = 0; i < m_roles.size(); ++i) {
        if (m_roles[i] == role)
            columns += i;
    }
    return columns;
}

QList<int> RoleDetector::valueColumns() const
{
    QList<int> columns = columnsWith(ColumnRole::Value);
    std::ranges::stable_sort(columns, {}, [this](int i) { return m_ranks[i]; });
    return columnsWith(ColumnRole::Debit) + columnsWith(ColumnRole::Credit) + columns;
}

bool RoleDetector::namesTrackers() const
{
    const qsizetype column = m_roles.indexOf(ColumnRole::Tracker);
    return column >= 0 && m_columns[column].isNamed({Term::Tracker});
}

void RoleDetector::ask(const ImportQuestion &question)
{
    if (!m_question)
        m_question.emplace(question).table = m_index;
}

/// \p text has a placeholder for the title of the column.
void RoleDetector::askForRole(int column, const QString &text, const QList<ColumnRole> &choices)
{
    ImportQuestion question{ImportQuestion::Topic::Role, text.arg(m_table.titleOf(column))};
    for (const ColumnRole role : choices)
        question.answers.append({columnRoleTitle(role), u"role"_s,
                                 ColumnIndex{m_index, column}.toString() + u'=' + columnRoleName(role)});
    ask(question);
}

} // namespace daybook
