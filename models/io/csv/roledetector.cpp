#include "models/io/csv/roledetector.h"

#include "models/entry/fieldtext.h"
#include "models/io/csv/numberparser.h"
#include "models/io/csv/runningbalance.h"
#include "models/io/csvformat.h"
#include "models/io/timeresolver.h"
#include "models/tracker/trackerlist.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// The number of rows in which relations between columns are searched.
constexpr qsizetype roleSampleSize = 200;
/// A table with more numeric columns is not a bank statement.
constexpr qsizetype maxStatementValues = 6;

template<typename Predicate>
bool allTextsMatch(const ColumnProfile &column, const Predicate &matches)
{
    return column.filled > 0 &&
           std::all_of(column.texts.keyBegin(), column.texts.keyEnd(),
                       [&](QStringView text) { return isMissingValue(text) || matches(text); });
}

/// Returns true if at least half of the cells in \p column match.
template<typename Predicate>
bool mostTextsMatch(const ColumnProfile &column, const Predicate &matches)
{
    qint64 total = 0;
    qint64 matching = 0;
    for (const auto &[text, count] : column.texts.asKeyValueRange()) {
        total += count;
        matching += matches(text) ? count : 0;
    }
    return matching > 0 && matching * 2 >= total;
}

bool hasTerm(const ColumnProfile &column, Term term) { return column.name.phrase.has(term); }

bool isConstant(const ColumnProfile &column)
{
    return column.texts.size() == 1 && column.filled == column.rowCount && column.rowCount >= 3;
}

bool isFreeText(const ColumnProfile &column) { return column.isText() && !column.isMostly(column.codes); }

bool isNumericOrEmpty(const ColumnProfile &column) { return column.isNumeric() || column.filled == 0; }

} // namespace

QString MappedTable::titleOf(int column) const
{
    return table.header.at(column).isEmpty() ? QString::number(column + 1) : table.header.at(column);
}

QList<int> MappedTable::timedColumns() const
{
    QList<int> timed;
    for (int i = 0; i < columns.size(); ++i) {
        if (const auto time = ParsedDateTime::parse(table.header[i]); time && !time->hasDate)
            timed += i;
    }
    const bool hasOwnTimes = std::ranges::any_of(columns, &ColumnProfile::timedDates);
    return timed.size() > 1 && !hasOwnTimes ? timed : QList<int>();
}

RoleDetector::RoleDetector(MappedTable &mapped, const ImportOptions &options, const TrackerList &trackers)
    : m_mapped(mapped),
      m_columns(mapped.columns),
      m_options(options),
      m_trackers(trackers),
      m_roles(mapped.columns.size()),
      m_isChosen(mapped.columns.size())
{
    for (const auto &[index, role] : options.roles.asKeyValueRange()) {
        if (index.table == mapped.index && index.column < m_roles.size()) {
            m_roles[index.column] = role;
            m_isChosen[index.column] = true;
        }
    }
    for (const ColumnRole role : options.undetectedRoles) {
        if (m_roles.contains(role) || std::ranges::count(options.roles, role) == 0)
            m_undetectedRoles += role;
    }
    if (m_undetectedRoles.contains(ColumnRole::Value))
        m_undetectedRoles << ColumnRole::Debit << ColumnRole::Credit;
}

void RoleDetector::detect()
{
    using enum ColumnRole;
    detectDaybookColumns();
    detectTime();
    if (!m_mapped.isDaybookFormat) {
        detectTimeOfDay();
        detectDebitAndCredit();
        detectValues();
        detectBalance();
        detectAmountPair();
        detectDirection();
        detectTracker();
        detectText();
    }
    for (const auto &role : std::as_const(m_roles))
        m_mapped.roles += role.value_or(Ignored);
    const ColumnIndex table{m_mapped.index};
    if (!m_roles.contains(Time))
        m_mapped.question = {ImportQuestion::Topic::TimeColumn,
                             tr("No column has dates in a supported format."), table};
    else if (!m_mapped.question && !m_roles.contains(Value) && !m_roles.contains(Debit) &&
             !m_roles.contains(Credit))
        m_mapped.question = {ImportQuestion::Topic::ValueColumn, tr("No column with values was found."),
                             table};
}

void RoleDetector::detectDaybookColumns()
{
    const QStringList &header = m_mapped.table.header;
    const auto isFurtherValue = [](const QString &name) { return name.startsWith(valueColumnPrefix); };
    const auto find = [&header](const QString &field) {
        const auto name = std::ranges::find_if(
            header, [&field](const QString &text) { return text == field || text == fieldTitle(field); });
        return name == header.end() ? -1 : int(name - header.begin());
    };
    const bool isCopied =
        header.mid(0, 4) == QStringList{fieldTitle(exportTimeColumnName), fieldTitle(u"value"_s),
                                        fieldTitle(u"category"_s), fieldTitle(u"note"_s)};
    m_mapped.isDaybookFormat = find(u"value"_s) >= 0 && (isCopied || header.contains(exportTimeColumnName) ||
                                                         std::ranges::any_of(header, isFurtherValue));
    // The format has exactly one column for the primary value.
    const int valueColumn = find(u"value"_s);
    for (int i = 0; i < header.size(); ++i) {
        const bool holdsValue = m_roles[i] >= ColumnRole::Value && m_roles[i] <= ColumnRole::Balance;
        if (m_roles[i] && !isFurtherValue(header[i]) &&
            (i == valueColumn ? m_roles[i] != ColumnRole::Value : holdsValue))
            m_mapped.isDaybookFormat = false;
    }
    if (!m_mapped.isDaybookFormat)
        return;
    assign(find(exportTimeColumnName), ColumnRole::Time);
    assign(valueColumn, ColumnRole::Value);
    assign(find(u"note"_s), ColumnRole::Note);
    assign(int(header.indexOf(unitColumnName)), ColumnRole::Unit);
    if (m_options.tracker.isEmpty() && !assign(find(u"category"_s), ColumnRole::Tracker))
        assign(find(trackerColumnName), ColumnRole::Tracker);
    for (const ColumnRole role : allColumnRoles()) {
        if (const Field *field = additionalFieldOf(role))
            assign(find(field->name), role);
    }
    for (int i = 0; i < header.size(); ++i) {
        if (isFurtherValue(header[i]) && !m_roles[i])
            m_roles[i] = ColumnRole::Value;
    }
}

void RoleDetector::detectTime()
{
    int best = -1;
    std::tuple<bool, bool, bool, bool, qint64> bestScore;
    for (int i = 0; i < m_columns.size(); ++i) {
        const ColumnProfile &column = m_columns[i];
        const bool isNamed = column.name.phrase.hasAny({Term::Date, Term::TimeOfDay});
        const bool isEpoch = column.isMostly(column.epochs) && (isNamed || !column.name.phrase.isKnown());
        // An account number or a meter reading can look like 20260214.
        const bool isNumber = !isNamed && column.name.phrase.isKnown() && allTextsMatch(column, isNumberText);
        const bool isDate =
            column.dates > 0 && column.isMostly(column.dates + column.timesOfDay) && !isNumber;
        if (m_roles[i] || (!isDate && !isEpoch))
            continue;
        // A date that is the same in all rows may be the date of the export.
        const auto score =
            std::tuple(isDate || isNamed, !hasTerm(column, Term::SecondaryDate),
                       column.filled * 2 > column.rowCount, !isConstant(column), column.filled);
        if (best < 0 || score > bestScore) {
            best = i;
            bestScore = score;
        }
    }
    assign(best, ColumnRole::Time);
    // If the name of the time column repeats, the file has several lists side by side. Only one is imported.
    const QStringList &header = m_mapped.table.header;
    const qsizetype time = m_roles.indexOf(ColumnRole::Time);
    if (time < 0 || header[time].isEmpty() || header.count(header[time]) == 1)
        return;
    const qsizetype end = header.indexOf(header[time], time + 1);
    for (int i = 0; i < header.size(); ++i) {
        if ((i < time && header.indexOf(header[time]) < time) || (end >= 0 && i >= end))
            assign(i, ColumnRole::Ignored);
    }
}

void RoleDetector::detectTimeOfDay()
{
    assign(findFree([](const ColumnProfile &column) {
               const auto isZone = [](QStringView text) { return parseTimeZoneName(text).isValid(); };
               const auto isIanaName = [](QStringView text) {
                   return text.contains(u'/') && parseTimeZoneName(text).isValid();
               };
               return hasTerm(column, Term::Zone) ? mostTextsMatch(column, isZone)
                                                  : allTextsMatch(column, isIanaName);
           }),
           ColumnRole::Zone);
    const int timeColumn = int(m_roles.indexOf(ColumnRole::Time));
    if (timeColumn < 0)
        return;
    const ColumnProfile &time = m_columns[timeColumn];
    if (time.timedDates + time.timesOfDay + time.epochs > 0 || m_roles.contains(ColumnRole::TimeOfDay))
        return;
    const int named = findFree([](const ColumnProfile &column) {
        const auto isNumericTime = [&column](QStringView text) {
            return ParsedDateTime::parseNumericTime(text) && (text.size() > 2 || hasTerm(column, Term::Hour));
        };
        return column.name.phrase.hasAny({Term::TimeOfDay, Term::Date}) && !hasTerm(column, Term::Duration) &&
               (column.name.unit.isEmpty() || column.name.unit == "h"_L1) &&
               (column.isMostly(column.timesOfDay) ||
                (!column.name.phrase.namesMeasurement() && allTextsMatch(column, isNumericTime)));
    });
    if (named > timeColumn + 1 && canBeActivityTime(named) &&
        !m_undetectedRoles.contains(ColumnRole::TimeOfDay))
        return askForRole(named, tr("The column “%1” can contain times of day or durations."),
                          {ColumnRole::TimeOfDay, ColumnRole::Value});
    if (assign(named, ColumnRole::TimeOfDay))
        return;
    const int unnamed = findFree([](const ColumnProfile &column) {
        return column.isMostly(column.timesOfDay) && column.name.unit.isEmpty() &&
               !hasTerm(column, Term::Duration) && !column.name.phrase.namesMeasurement();
    });
    if (unnamed < 0 || m_undetectedRoles.contains(ColumnRole::TimeOfDay))
        return;
    const ColumnProfile &column = m_columns[unnamed];
    const bool hasOtherValues = std::ranges::any_of(m_columns, &ColumnProfile::isNumeric);
    if (column.durations < column.timesOfDay || (hasOtherValues && m_mapped.table.headerLine == 0))
        assign(unnamed, ColumnRole::TimeOfDay);
    else if (hasOtherValues)
        askForRole(unnamed, tr("The column “%1” can contain times of day or durations."),
                   {ColumnRole::TimeOfDay, ColumnRole::Value});
}

/// Returns true for a column named "Time" beside a distance or another sum.
bool RoleDetector::canBeActivityTime(int column) const
{
    const ColumnProfile &time = m_columns[column];
    return time.durations == time.filled &&
           std::ranges::any_of(
               m_columns,
               [](const ColumnProfile &other) { return hasTerm(other, Term::Sum) && !other.isMoney(); }) &&
           QStringList{u" time "_s, u" zeit "_s, u" temps "_s, u" tiempo "_s, u" tijd "_s, u" tid "_s}
               .contains(time.name.phrase.words());
}

void RoleDetector::detectDebitAndCredit()
{
    const auto find = [this](Term term, Term opposite) {
        return findFree([&](const ColumnProfile &column) {
            return hasTerm(column, term) &&
                   !column.name.phrase.hasAny({opposite, Term::Identifier, Term::Balance}) &&
                   (column.unit.isEmpty() || isCurrency(column.unit)) &&
                   (isNumericOrEmpty(column) || column.isMostly(column.unreadableNumbers));
        });
    };
    const int debit = find(Term::Debit, Term::Credit);
    const int credit = find(Term::Credit, Term::Debit);
    if (debit >= 0 && credit >= 0 && m_columns[debit].filled + m_columns[credit].filled == 0)
        return;
    if ((debit >= 0 || m_roles.contains(ColumnRole::Debit)) &&
        (credit >= 0 || m_roles.contains(ColumnRole::Credit))) {
        assign(debit, ColumnRole::Debit);
        assign(credit, ColumnRole::Credit);
    }
}

void RoleDetector::detectValues()
{
    using enum ColumnRole;
    const bool hasAmount = m_roles.contains(Debit) || m_roles.contains(Credit);
    const int balance = findFree(
        [](const ColumnProfile &column) { return hasTerm(column, Term::Balance) && column.isNumeric(); });
    const bool hasOtherNumbers =
        findFree([](const ColumnProfile &column) {
            return !hasTerm(column, Term::Balance) &&
                   (column.isMoney() || column.isNumeric() || column.unreadableNumbers > 0);
        }) >= 0;
    // Without an amount, the balance is the measurement.
    const bool hasBalance = hasAmount || hasOtherNumbers || m_roles.contains(Value);
    if (hasBalance)
        assign(balance, Balance);
    for (int i = 0; i < m_columns.size(); ++i) {
        const bool isConverted = hasTerm(m_columns[i], Term::Converted) && m_roles.contains(Value);
        const bool isRedundant = ((hasAmount || isConverted) && hasTerm(m_columns[i], Term::Money)) ||
                                 (hasBalance && hasTerm(m_columns[i], Term::Balance));
        if (!m_roles[i] && !isRedundant && isMeasurement(i))
            assign(i, Value);
    }
    if (m_undetectedRoles.contains(Value))
        return;
    if (const QList<int> timed = m_mapped.timedColumns(); !timed.isEmpty()) {
        for (const int i : columnsWith(Value) + timed)
            m_roles[i] = m_isChosen[i] ? m_roles[i] : timed.contains(i) ? Value : Ignored;
    }
    // A column that is zero throughout was not measured, unless it is the only one.
    if (!hasAmount && !m_roles.contains(Value) && !m_roles.contains(Balance))
        assign(findFree([](const ColumnProfile &column) {
                   return column.zeros > 0 && column.zeros == column.filled &&
                          !hasTerm(column, Term::Identifier);
               }),
               Value);

    const QList<int> values = columnsWith(Value);
    const bool hasMoney =
        hasAmount || std::ranges::any_of(values, [this](int i) { return m_columns[i].isMoney(); });
    const int unreadable = findFree([&](const ColumnProfile &column) {
        const Phrase &phrase = column.name.phrase;
        const bool isRequired =
            phrase.hasAny({Term::Systolic, Term::Weight}) || (phrase.has(Term::Money) && !hasMoney);
        return column.isText() &&
               (isRequired || (column.isMostly(column.unreadableNumbers) && !isConstant(column))) &&
               !phrase.hasAny(
                   {Term::Identifier, Term::Date, Term::TimeOfDay, Term::Note, Term::Unit, Term::Balance});
    });
    if (unreadable >= 0)
        askForRole(unreadable, tr("The numbers in the column “%1” cannot be read."), {Ignored, Note, Value});
    const auto unnamed = std::ranges::find_if(values, [this](int i) { return !m_isChosen[i]; });
    if (m_mapped.table.headerLine == 0 && values.size() > 1 && unnamed != values.end())
        askForRole(*unnamed, tr("The file has no header, so the meaning of column %1 is unknown."),
                   {Value, Ignored});
}

bool RoleDetector::isMeasurement(int index) const
{
    const ColumnProfile &column = m_columns[index];
    const Phrase &phrase = column.name.phrase;
    const bool hasNumbers =
        column.isMostly(column.numbers + column.durations) && !column.isMostly(column.dates);
    if (phrase.has(Term::Value))
        return hasNumbers || column.name.name.compare("value"_L1, Qt::CaseInsensitive) == 0;
    const auto isAdditionalField = [&column](const Field &field) {
        return column.name.name.compare(field.name, Qt::CaseInsensitive) == 0;
    };
    if (!hasNumbers || column.zeros == column.filled ||
        std::ranges::any_of(additionalEntryFields(), isAdditionalField))
        return false;
    if (!column.unit.isEmpty() && isUnit(column.unit) && !column.isMostly(column.epochs))
        return true;
    if (phrase.hasAny({Term::Zone, Term::Source, Term::Tracker, Term::Category, Term::Note}) ||
        ParsedDateTime::parse(column.name.name) ||
        (phrase.has(Term::Unit) && phrase.words().count(u' ') == 2) ||
        (phrase.has(Term::Identifier) && !phrase.has(Term::Count)))
        return false;
    if (phrase.namesMeasurement() || phrase.hasAny({Term::Duration, Term::Balance}))
        return !column.isMostly(column.epochs) || phrase.has(Term::Meter);
    // The start or the end of an activity is not a duration.
    if (column.isMostly(column.timesOfDay))
        return !phrase.hasAny({Term::Date, Term::SecondaryDate, Term::TimeOfDay}) ||
               (canBeActivityTime(index) && index > m_roles.indexOf(ColumnRole::Time) + 1);
    const bool isAccountNumber = column.texts.size() == 1 && column.filled == column.rowCount &&
                                 column.fractions == 0 && column.maxLength >= 6 && column.rowCount > 1;
    const bool isRowNumber = index == 0 && column.isSequence && m_columns.size() > 2;
    const bool isClock = phrase.has(Term::TimeOfDay) && column.fractions == 0 && column.maxLength > 4;
    return !phrase.has(Term::Date) && !isClock && !column.isMostly(column.codes) && !isAccountNumber &&
           !isRowNumber;
}

/// Recognizes a balance by its numbers, and uses it to recognize unnamed debit and credit columns.
void RoleDetector::detectBalance()
{
    using enum ColumnRole;
    QList<int> values = columnsWith(Value);
    // The change of a weight or a meter also fits a running balance.
    values.removeIf([this](int i) {
        const ColumnProfile &column = m_columns[i];
        return !column.isMoney() && (!column.unit.isEmpty() || (column.name.phrase.namesMeasurement() &&
                                                                !hasTerm(column, Term::Value)));
    });
    if (values.size() > maxStatementValues || m_roles.contains(Debit))
        return;
    const QList<int> balances = m_roles.contains(Balance) ? columnsWith(Balance) : values;
    QMap<int, QList<std::optional<Decimal>>> samples;
    for (const int column : values + balances)
        samples[column] = sampleOf(column);
    const auto isUsed = [](const std::optional<Decimal> &value) {
        return value.value_or(Decimal()) != Decimal();
    };
    for (const int balance : balances) {
        for (const int first : std::as_const(values)) {
            for (const int second : std::as_const(values)) { // A single amount column is paired with itself.
                if (first == balance || second == balance || second < first ||
                    (m_isChosen[balance] && m_roles[balance] != Balance))
                    continue;
                QList<BalanceRow> rows;
                bool isExclusive = true;
                for (qsizetype i = 0; i < samples[balance].size(); ++i) {
                    isExclusive &= first == second || isUsed(samples[first][i]) != isUsed(samples[second][i]);
                    rows += {isUsed(samples[first][i]) ? samples[first][i] : samples[second][i],
                             samples[balance][i]};
                }
                const QList<int> signs = isExclusive ? signsFromBalance(rows) : QList<int>();
                const qsizetype outgoing = signs.indexOf(-1);
                // A single matching row can be a coincidence.
                if (outgoing < 0 || (m_roles[balance] != Balance && signs.size() - signs.count(0) < 2))
                    continue;
                m_roles[balance] = Balance;
                if (first != second && !m_isChosen[first] && !m_isChosen[second]) {
                    const bool isFirstDebit = isUsed(samples[first][outgoing]);
                    m_roles[first] = isFirstDebit ? Debit : Credit;
                    m_roles[second] = isFirstDebit ? Credit : Debit;
                }
                if (m_mapped.table.headerLine == 0 && columnsWith(Value).size() <= 1)
                    m_mapped.question.reset();
                return;
            }
        }
    }
}

/// Asks about two columns that look like money, and of which each row uses exactly one.
void RoleDetector::detectAmountPair()
{
    using enum ColumnRole;
    QList<int> pair = columnsWith(Value) + columnsWith(Debit) + columnsWith(Credit);
    std::ranges::sort(pair);
    if (pair.size() != 2 || (m_roles.contains(Debit) && m_roles.contains(Credit)))
        return;
    const std::array samples = {sampleOf(pair[0]), sampleOf(pair[1])};
    bool looksLikeMoney = m_roles.contains(Balance);
    for (qsizetype i = 0; i < samples[0].size(); ++i) {
        const std::array values = {samples[0][i].value_or(Decimal()).thousandths(),
                                   samples[1][i].value_or(Decimal()).thousandths()};
        if ((values[0] == 0) == (values[1] == 0))
            return;
        looksLikeMoney |= values[0] + values[1] >= 1'000'000 || (values[0] + values[1]) % 100 != 0;
    }
    for (const int column : std::as_const(pair)) {
        const ColumnProfile &profile = m_columns[column];
        looksLikeMoney |= profile.isMoney();
        if ((m_isChosen[column] && m_roles[column] == Value) ||
            (!profile.isMoney() && (!profile.unit.isEmpty() || profile.name.phrase.namesMeasurement())))
            return;
    }
    if (m_roles.contains(Debit) || m_roles.contains(Credit))
        m_roles[m_roles.indexOf(Value)] = m_roles.contains(Debit) ? Credit : Debit;
    else if (looksLikeMoney)
        askForRole(
            pair[0],
            tr("Each row has a value in only one of two columns, so “%1” may be outgoing or incoming money."),
            {Debit, Credit, Value});
}

void RoleDetector::detectDirection()
{
    const QList<int> values = columnsWith(ColumnRole::Value);
    const auto money = std::ranges::find_if(values, [this](int i) { return m_columns[i].isMoney(); });
    if (values.isEmpty() || m_roles.contains(ColumnRole::Debit))
        return;
    const ColumnProfile &amount = m_columns[money != values.end() ? *money : values.first()];
    const bool isMoney = money != values.end() || m_roles.contains(ColumnRole::Balance);
    if (amount.negatives > 0 ||
        (!isMoney && (!amount.unit.isEmpty() ||
                      (amount.name.phrase.namesMeasurement() && !hasTerm(amount, Term::Value)))))
        return;
    const int known = findFree([isMoney](const ColumnProfile &column) {
        const bool isNamed = hasTerm(column, Term::Debit) && hasTerm(column, Term::Credit);
        return !column.texts.isEmpty() && !column.isNumeric() && !hasTerm(column, Term::Note) &&
               (isNamed || mostTextsMatch(column, [&](QStringView text) {
                    return (isMoney || text.size() > 3) && directionOf(text) != 0 &&
                           (text != u"-" || column.texts.contains(u"+"));
                }));
    });
    if (assign(known, ColumnRole::Direction) || !isMoney)
        return;
    // Two short codes may be the direction in an unknown language. The reader uses the balance, or asks.
    assign(findFree([this](const ColumnProfile &column) {
               return column.isText() && column.filled == column.rowCount && column.texts.size() == 2 &&
                      column.rowCount > 2 &&
                      (column.maxLength <= 3 || m_roles.contains(ColumnRole::Balance)) &&
                      !allTextsMatch(column, isCurrency) && !allTextsMatch(column, isFlag) &&
                      !column.name.phrase.hasAny({Term::Note, Term::Category, Term::Tracker, Term::Unit});
           }),
           ColumnRole::Direction);
}

void RoleDetector::detectTracker()
{
    using enum ColumnRole;
    const QList<int> values = columnsWith(Value);
    for (int i = 0; i < m_columns.size(); ++i) {
        const ColumnProfile &column = m_columns[i];
        if (column.isText() && column.maxLength <= maximumUnitCodePoints &&
            (hasTerm(column, Term::Unit) ||
             (allTextsMatch(column, isUnit) && column.maxLength > 1 && !hasTerm(column, Term::Note))))
            assign(i, Unit);
    }
    const auto isNameColumn = [](const ColumnProfile &column) {
        return isFreeText(column) && column.maxLength <= maximumTrackerNameCodePoints;
    };
    const bool isGeneric = !values.isEmpty() && hasTerm(m_columns[values.first()], Term::Value) &&
                           !m_roles.contains(Direction) && !m_roles.contains(Balance) &&
                           !m_columns[values.first()].isMoney();
    if (m_options.tracker.isEmpty()) {
        assign(findFree([&](const ColumnProfile &column) {
                   const auto isExisting = [this](QStringView text) {
                       return m_trackers.findByTitle(text.toString()).has_value();
                   };
                   return hasTerm(column, Term::Tracker) ||
                          (hasTerm(column, Term::Category) && isNameColumn(column) &&
                           (isGeneric || mostTextsMatch(column, isExisting)));
               }),
               Tracker);
        // Without a header, the first of two text columns has the tracker, as in version 0.1.
        if (m_mapped.table.headerLine == 0 && std::ranges::count_if(m_columns, isFreeText) > 1 &&
            !m_roles.contains(Balance))
            assign(findFree(isNameColumn), Tracker);
    }
    if (isGeneric) {
        for (const Term term : {Term::SeriesName, Term::Source})
            assign(findFree([&](const ColumnProfile &column) {
                       return isNameColumn(column) && hasTerm(column, term) && !hasTerm(column, Term::Note);
                   }),
                   Tracker);
        // In an unknown language, the name of a series precedes the value and repeats.
        const int unnamed = findFree([&](const ColumnProfile &column) {
            return isNameColumn(column) && !column.name.phrase.isKnown() &&
                   column.filled == column.rowCount && column.texts.size() > 1 &&
                   column.texts.size() * 2 <= column.rowCount &&
                   column.texts.size() < ColumnProfile::maxTexts;
        });
        if (unnamed < values.first())
            assign(unnamed, Tracker);
    }
    int source = findFree(
        [](const ColumnProfile &column) { return hasTerm(column, Term::Source) && column.texts.size() > 1; });
    for (int i = 0; i < m_columns.size() && source < 0; ++i) {
        if (!m_roles[i] && isNameColumn(m_columns[i]) && !hasTerm(m_columns[i], Term::Note) &&
            separatesEqualTimes(i))
            source = i;
    }
    // Health data of a single user needs no name, but a file per sensor does.
    const bool isHealthData = std::ranges::any_of(values, [this](int i) {
        return m_columns[i].name.phrase.hasAny({Term::Weight, Term::Systolic, Term::Pressure, Term::Glucose});
    });
    if (source < 0)
        source = findFree([&](const ColumnProfile &column) {
            return isNameColumn(column) &&
                   (isHealthData ? column.name.phrase.words() == " name "_L1 && column.texts.size() > 1
                                 : hasTerm(column, Term::Source) && m_options.tracker.isEmpty());
        });
    const bool hasMoney = m_roles.contains(Debit) ||
                          std::ranges::any_of(values, [this](int i) { return m_columns[i].isMoney(); });
    m_mapped.hasTrackerNames = hasMoney || !assign(source, Tracker);
}

/// Returns true if most rows share their time with another row, and the few texts in \p column tell them
/// apart.
bool RoleDetector::separatesEqualTimes(int column) const
{
    const qsizetype date = m_roles.indexOf(ColumnRole::Time);
    const qsizetype timeOfDay = m_roles.indexOf(ColumnRole::TimeOfDay);
    const QList<int> values = columnsWith(ColumnRole::Value);
    if (date < 0 || values.isEmpty() ||
        (timeOfDay < 0 && m_columns[date].timedDates + m_columns[date].epochs == 0))
        return false;
    QSet<QString> times;
    QSet<QString> texts;
    QSet<QString> combinations;
    qsizetype count = 0;
    for (const CsvRow *row : m_mapped.table.datedRows.mid(0, roleSampleSize)) {
        if (isMissingValue(row->cell(values.first())))
            continue;
        const QString time = row->cell(date).toString().append(row->cell(timeOfDay));
        times += time;
        texts += row->cell(column).toString();
        combinations += time + row->cell(column).toString();
        ++count;
    }
    return count > 0 && combinations.size() == count && times.size() * 3 <= count * 2 &&
           texts.size() * 2 <= count;
}

void RoleDetector::detectText()
{
    for (const ColumnRole role : allColumnRoles()) {
        const Field *field = additionalFieldOf(role);
        if (!field)
            continue;
        const auto fits = [field](const ColumnProfile &column) {
            return column.maxLength <= field->maximumCodePoints;
        };
        const QStringList names = {field->name, fieldTitle(field->name)};
        assign(findFree([&](const ColumnProfile &column) {
                   return fits(column) && names.contains(column.name.name, Qt::CaseInsensitive);
               }),
               role);
        if (field->name == "label"_L1)
            assign(findFree([&](const ColumnProfile &column) {
                       return fits(column) && column.isText() && hasTerm(column, Term::Category);
                   }),
                   role);
    }
    for (int i = 0; i < m_columns.size(); ++i) {
        const ColumnProfile &column = m_columns[i];
        const bool isDescription = isFreeText(column) && !isConstant(column) &&
                                   !allTextsMatch(column, isFlag) &&
                                   !column.name.phrase.hasAny({Term::Zone, Term::Balance});
        if (isDescription || (hasTerm(column, Term::Note) && !column.isMostly(column.dates)))
            assign(i, ColumnRole::Note);
    }
}

bool RoleDetector::assign(int column, ColumnRole role)
{
    if (column < 0 || m_roles[column] || m_undetectedRoles.contains(role) ||
        (!isRepeatableRole(role) && m_roles.contains(role)))
        return false;
    m_roles[column] = role;
    return true;
}

int RoleDetector::findFree(const Predicate &matches) const
{
    for (int i = 0; i < m_columns.size(); ++i) {
        if (!m_roles[i] && matches(m_columns[i]))
            return i;
    }
    return -1;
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

/// Parses the first cells of \p column with the decimal point that suits the whole table best.
QList<std::optional<Decimal>> RoleDetector::sampleOf(int column) const
{
    NumberFormats formats;
    for (const ColumnProfile &profile : m_columns)
        formats.merge(profile.numberFormats);
    const QChar decimalPoint =
        m_options.format.decimalPoint.value_or(allDecimalPoints[formats.best().value_or(0)]);
    QList<std::optional<Decimal>> values;
    for (const CsvRow *row : m_mapped.table.datedRows.mid(0, roleSampleSize)) {
        const auto quantity = parseQuantity(row->cell(column), decimalPoint);
        values += quantity ? std::optional(quantity->value) : std::nullopt;
    }
    return values;
}

/// Records the first question of the table. \p text has a placeholder for the title of the column.
void RoleDetector::askForRole(int column, const QString &text, const QList<ColumnRole> &choices)
{
    if (m_mapped.question)
        return;
    m_mapped.question = {
        ImportQuestion::Topic::Role, text.arg(m_mapped.titleOf(column)), {m_mapped.index, column}};
    for (const ColumnRole role : choices)
        m_mapped.question->choices += columnRoleName(role);
}

} // namespace daybook
