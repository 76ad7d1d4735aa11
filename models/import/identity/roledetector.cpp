#include "models/import/identity/roledetector.h"

#include "models/calendar/timeresolver.h"
#include "models/entry/fieldtext.h"
#include "models/import/parsers/numberparser.h"
#include "models/import/read/table.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// The number of rows in which relations between columns are searched.
constexpr qsizetype relationSampleSize = 200;

bool hasDates(const ColumnSummary &column)
{
    // An account number or a meter reading can look like 20260214, or like a Unix time.
    const bool canBeNumeric = column.isNamed({Term::Date, Term::TimeOfDay}) || !column.name.phrase.isKnown();
    if (!canBeNumeric && column.allTextsMatch(isNumberText))
        return false;
    return column.isMostly(column.epochs) ||
           (column.dates > 0 && column.isMostly(column.dates + column.timesOfDay));
}

bool hasTimesOfDay(const ColumnSummary &column)
{
    if (column.isNamed({Term::Duration}) || column.name.phrase.namesMeasurement() ||
        !(column.name.unit.isEmpty() || column.name.unit == u"h"))
        return false;
    // Only the name shows that 7.30 or 8 is a time.
    const bool isNamed =
        column.isNamed({Term::Hour}) || (column.isNamed({Term::TimeOfDay}) && column.maxLength > 2);
    return column.isMostly(column.timesOfDay) || (isNamed && column.allTextsMatch([](const QString &text) {
               return ParsedDateTime::parseNumericTime(text).has_value();
           }));
}

/// Returns true for a column of numbers, unless its cells show that they identify or date the rows.
bool hasMeasurements(const ColumnSummary &column)
{
    if (column.isNamed({Term::Value}))
        return column.hasValues() || column.name.name.compare("value"_L1, Qt::CaseInsensitive) == 0;
    const bool isNote = column.isNamed({Term::Note}) && column.numbers < column.filled;
    if (!column.hasValues() || isNote || (column.isUnused() && column.group.isEmpty()))
        return false;
    if (isUnit(column.unit) || column.numbersPerCell > 1 || column.name.phrase.namesMeasurement() ||
        column.isNamed({Term::Duration, Term::Balance}))
        return !column.isMostly(column.epochs) || column.isNamed({Term::Meter});
    const bool isAccountNumber =
        column.texts.size() == 1 && column.fractions == 0 && column.maxLength >= 6 && column.filled > 1;
    const bool isPartOfTime =
        column.isMostly(column.timesOfDay)
            ? column.isNamed({Term::Date, Term::SecondaryDate, Term::TimeOfDay})
            : column.isNamed({Term::Date, Term::Year, Term::Month}) && column.hasIntegersUpTo(2200);
    const bool isUserNumber = column.isNamed({Term::Source}) && column.hasIntegersUpTo(10);
    return !column.isMostly(column.codes) && !isAccountNumber && !isPartOfTime && !isUserNumber;
}

/// Returns a lower number for a column that is more suitable as the primary field.
qsizetype primaryRank(const ColumnSummary &column)
{
    static const QStringList leadingKeys = {u"systolic"_s, u"diastolic"_s, u"weight"_s, u"glucose"_s};
    const qsizetype rank =
        column.numbersPerCell > 1 ? 0 : leadingKeys.indexOf(standardFieldKey(column.name.name));
    if (rank >= 0)
        return rank;
    return leadingKeys.size() + (column.isNamed({Term::Money, Term::Sum, Term::Meter}) ? 0 : 1);
}

} // namespace

RoleDetector::RoleDetector(const Table &table, const QList<ColumnSummary> &columns)
    : m_table(table),

      m_columns(columns),
      m_roles(columns.size())
{
    // A column keeps its first role, so the steps with the clearest evidence come first.
    detectDate();
    detectOwnColumns();
    detectTimeOfDay();
    detectSides();
    detectValues();
    detectBalance();
    findAlternatingColumns();
    detectDirection();
    selectAmount();
    detectUnits();
    detectSeriesNames();
    detectNotes();
}

// --- Times -----------------------------------------------------------------------------------------------

void RoleDetector::detectDate()
{
    using enum ColumnRole;
    QList<int> candidates = freeColumns(hasDates);
    // A date that is the same in all rows may be the date of the export.
    std::ranges::stable_sort(candidates, std::greater(), [this](int i) {
        const ColumnSummary &column = m_columns[i];
        return std::tuple(column.dates > 0 || column.isNamed({Term::Date, Term::TimeOfDay}),
                          !column.isNamed({Term::SecondaryDate}), column.filled * 2 > column.rowCount,
                          !column.isConstant(), column.filled);
    });
    for (const int i : std::as_const(candidates))
        assign(i, Time);
    if (candidates.isEmpty() || m_columns[candidates.first()].yearlessDates > 0)
        assignNamed(Year, {Term::Year});
    if (candidates.isEmpty()) {
        assignNamed(Month, {Term::Month});
        assignWhere(Day, [](const ColumnSummary &column) {
            return column.isNamed({Term::Day, Term::Date}) && column.hasIntegersUpTo(31);
        });
    }
    assignWhere(Zone, [](const ColumnSummary &column) {
        return std::any_of(column.texts.keyBegin(), column.texts.keyEnd(), [&column](const QString &text) {
            const bool isRegion = text.contains(u'/') && column.isText() && column.texts.size() < 10;
            return (isRegion || column.isNamed({Term::Zone})) && parseTimeZoneName(text).isValid();
        });
    });
}

void RoleDetector::detectTimeOfDay()
{
    using enum ColumnRole;
    assignWhere(Meridiem, [](const ColumnSummary &column) {
        static const QRegularExpression meridiem(uR"(\A[aApP]\.?[mM]\.?\z)"_s);
        return column.allTextsMatch([](const QString &text) { return text.contains(meridiem); });
    });
    const qsizetype date = m_roles.indexOf(Time);
    if (const ColumnSummary dates = m_columns.value(date);
        dates.timedDates + dates.timesOfDay + dates.epochs > 0)
        return;
    const bool hasSum = std::ranges::any_of(m_columns, [](const ColumnSummary &column) {
        return column.isNamed({Term::Sum}) && !column.isMoney();
    });
    for (const QList<int> candidates = freeColumns(hasTimesOfDay); const int i : candidates) {
        const ColumnSummary &column = m_columns[i];
        // In a table with a distance, "Time" can be the duration of a run.
        const bool canBeDuration =
            column.durations == column.filled && m_table.hasHeader() &&
            (!column.isNamed({Term::TimeOfDay, Term::Date}) || (hasSum && i > date + 1));
        if (!canBeDuration)
            assign(i, TimeOfDay);
        else if (!m_roles.contains(TimeOfDay) && std::ranges::any_of(m_columns, &ColumnSummary::isNumeric))
            m_doubts[i] = {RoleDoubt::TimeOrDuration};
    }
    if (const qsizetype hour = m_roles.indexOf(TimeOfDay); hour >= 0 && m_columns[hour].maxLength <= 2)
        assignNamed(Minute, {Term::Minute});
}

// --- Values ----------------------------------------------------------------------------------------------

void RoleDetector::detectValues()
{
    using enum ColumnRole;
    if (m_columns.size() > 2 && m_columns[0].isSequence && m_columns[0].unit.isEmpty() &&
        !m_columns[0].name.phrase.namesMeasurement())
        assign(0, Ignored); // The number of the row.
    // If each time of day has a column, any other number is the total of the day.
    const bool hasIntervals = std::ranges::any_of(m_columns, &ColumnSummary::isInterval);
    assignWhere(Value, [=](const ColumnSummary &column) {
        return hasMeasurements(column) && column.isInterval() == hasIntervals;
    });
    const bool hasNumbers = !valueColumns().isEmpty();
    // In Daybook's own layout, the money can belong to another tracker than the column.
    const bool isMoney = hasMoney() && !namesTrackers(m_columns);
    for (const QList<int> texts = freeColumns(&ColumnSummary::isText); const int i : texts) {
        const ColumnSummary &column = m_columns[i];
        if (isMoney || (column.isNamed({Term::Note, Term::Unit, Term::Balance}) && !column.hasTicks()))
            continue;
        if (column.hasTicks() || (!hasNumbers && column.isNamed({Term::Score})))
            assign(i, Value);
        else if (column.isNamed({Term::Systolic, Term::Weight, Term::Money}) ||
                 (column.isMostly(column.unreadableNumbers) && !column.isConstant()))
            m_doubts[i] = {RoleDoubt::UnreadableNumbers};
    }
}

/// A second column of units is the currency of a converted amount, unless a value is adjacent.
void RoleDetector::detectUnits()
{
    const QList<int> values = valueColumns();
    const auto hasUnits = [](const ColumnSummary &column) {
        const bool isEvident =
            column.allTextsMatch(isUnit) && column.maxLength > 1 && !column.isNamed({Term::Note});
        return column.isText() && column.maxLength <= maximumUnitCodePoints &&
               (isEvident || column.isNamed({Term::Unit}));
    };
    for (const QList<int> candidates = freeColumns(hasUnits); const int i : candidates) {
        const bool hasValue =
            !m_roles.contains(ColumnRole::Unit) || values.contains(i - 1) || values.contains(i + 1);
        assign(i,
               hasValue && !m_columns[i].isNamed({Term::Converted}) ? ColumnRole::Unit : ColumnRole::Ignored);
    }
    if (const QList<int> units = columnsWith(ColumnRole::Unit);
        units.size() > 1 && values.size() == 1 && m_columns[units[0]].texts != m_columns[units[1]].texts)
        m_doubts[units[1]] = {RoleDoubt::SecondUnit};
}

// --- Statements ------------------------------------------------------------------------------------------

/// Finds a named pair of columns for outgoing and incoming money.
void RoleDetector::detectSides()
{
    const auto columnsFor = [this](Term side, Term opposite) {
        return freeColumns([=](const ColumnSummary &column) {
            return column.isNamed({side}) && !column.isNamed({opposite, Term::Balance}) && column.isMoney() &&
                   !column.isMostly(column.codes) && (!column.isText() || column.unreadableNumbers > 0);
        });
    };
    const QList<int> debits = columnsFor(Term::Debit, Term::Credit);
    const QList<int> credits = columnsFor(Term::Credit, Term::Debit);
    if (debits.isEmpty() || credits.isEmpty())
        return;
    for (const QList<int> sides = debits + credits; const int i : sides)
        assign(i, debits.contains(i) ? ColumnRole::Debit : ColumnRole::Credit);
}

/// Finds the balance by its name, or by its relation to another column. Without an amount, it is a value.
void RoleDetector::detectBalance()
{
    constexpr qsizetype maxStatementValues = 6;
    const QList<int> values = possibleAmounts();
    const auto isNamed = [this](int i) { return m_columns[i].isNamed({Term::Balance}); };
    const auto followsAmount = [&](int balance) {
        return m_roles[balance] == ColumnRole::Value && std::ranges::any_of(values, [&](int amount) {
                   const QList<int> signs = balanceSigns(m_table, m_columns, amount, balance);
                   // A single matching row can be a coincidence.
                   return amount != balance && signs.contains(-1) && signs.size() - signs.count(0) > 1;
               });
    };
    auto balance = std::ranges::find_if(values, isNamed);
    if (balance == values.end() && values.size() <= maxStatementValues)
        balance = std::ranges::find_if(values, followsAmount);
    const bool hasAmount = std::ranges::any_of(m_columns, [](const ColumnSummary &column) {
        return column.isMoney() && !column.isNamed({Term::Balance});
    });
    if (balance != values.end() && (hasAmount || followsAmount(*balance)))
        m_roles[*balance] = ColumnRole::Balance;
}

/// Finds two columns that may be outgoing and incoming money in an unknown language.
void RoleDetector::findAlternatingColumns()
{
    const QList<int> values = columnsWith(ColumnRole::Value);
    if (values.size() != 2 || possibleAmounts().size() != 2 || m_roles.contains(ColumnRole::Debit))
        return;
    const ColumnSummary &first = m_columns[values[0]];
    const ColumnSummary &second = m_columns[values[1]];
    const bool alternate = first.filled - first.zeros + second.filled - second.zeros == first.rowCount;
    const bool isLarge = std::max(first.largestPlainNumber, second.largestPlainNumber) >= 1'000'000;
    if (alternate && first.group.isEmpty() && (hasMoney() || isLarge))
        m_doubts[values[0]] = {RoleDoubt::AlternatingColumns, {values[1]}};
}

void RoleDetector::detectDirection()
{
    const int amount = possibleAmounts().value(0, -1);
    if (amount < 0 || m_roles[amount] != ColumnRole::Value)
        return;
    const bool isMoney = m_columns[amount].isMoney() || m_roles.contains(ColumnRole::Balance);
    const bool isUnsigned = m_columns[amount].negatives == 0;
    const auto hasDirections = [isMoney](const ColumnSummary &column) {
        qint64 count =
            column.missingTexts.contains(u"-") && column.texts.contains(u"+"_s) ? column.filled : 0;
        for (const auto &[text, occurrences] : column.texts.asKeyValueRange())
            count += (isMoney || text.size() > 3) && directionOf(text) != 0 ? occurrences : 0;
        const bool isNamed = column.isNamed({Term::Debit}) && column.isNamed({Term::Credit});
        return column.isText() && !column.isNamed({Term::Note}) && (column.isMostly(count) || isNamed);
    };
    for (const QList<int> candidates = freeColumns(hasDirections); const int i : candidates) {
        m_hasDirectionWords = true;
        if (isUnsigned || !isSignedAlready(amount, i))
            assign(i, ColumnRole::Direction);
    }
    // Two short codes may be the direction in an unknown language. ProfileReader asks for their meaning.
    if (isMoney && isUnsigned && !m_roles.contains(ColumnRole::Balance))
        assignWhere(ColumnRole::Direction, [](const ColumnSummary &column) {
            return column.isText() && column.filled == column.rowCount && column.texts.size() == 2 &&
                   column.rowCount > 2 && column.maxLength <= 2 && !column.hasTicks() &&
                   !isCurrency(column.texts.firstKey()) && !column.name.phrase.isKnown();
        });
}

/// Returns true if most amounts of one \p direction are negative. A few negative amounts are reversals.
bool RoleDetector::isSignedAlready(int amount, int direction) const
{
    static const QRegularExpression minusSign(u"[-−(]"_s);
    QMap<int, qint64> signSums; // By direction.
    for (qsizetype i = 0; i < std::min(m_table.rowCount(), relationSampleSize); ++i) {
        const CsvRow row = m_table.row(i);
        signSums[directionOf(row.cell(direction))] += row.cell(amount).contains(minusSign) ? -1 : 1;
    }
    return signSums[-1] <= 0 || signSums[1] < 0;
}

/// A statement has one amount per row. Its other numbers are references, rates, fees or foreign amounts.
void RoleDetector::selectAmount()
{
    using enum ColumnRole;
    const QList<int> candidates = possibleAmounts();
    if (candidates.isEmpty() || !hasMoney())
        return;
    const int amount = candidates.first();
    const bool isBooked = m_roles.contains(Debit) || m_roles.contains(Balance);
    const bool isSigned =
        m_hasDirectionWords || m_roles.contains(Direction) || m_columns[amount].negatives > 0;
    for (const QList<int> others = candidates.sliced(1); const int i : others) {
        const ColumnSummary &column = m_columns[i];
        if (m_roles[i] != Value)
            continue;
        if (m_roles[amount] == Value && !m_columns[amount].isMoney() &&
            evidenceForAmount(i) == evidenceForAmount(amount)) {
            if (!m_doubts.contains(amount))
                m_doubts[amount].kind = RoleDoubt::RivalAmounts;
            m_doubts[amount].rivals += i;
        }
        if (isBooked || (isSigned && !column.isMoney()) || column.isNamed({Term::Converted, Term::Balance}))
            m_roles[i] = Ignored;
    }
}

// --- Texts -----------------------------------------------------------------------------------------------

/// Finds the columns of Daybook's own exports. They are texts even if their cells are numbers.
void RoleDetector::detectOwnColumns()
{
    assignNamed(ColumnRole::Tracker, {Term::Tracker});
    for (const ColumnRole role : allColumnRoles()) {
        assignWhere(role, [field = additionalFieldOf(role)](const ColumnSummary &column) {
            if (!field || column.maxLength > field->maximumCodePoints)
                return false;
            const QStringList names{field->name, fieldTitle(field->name)};
            return names.contains(column.name.name, Qt::CaseInsensitive);
        });
    }
}

/// Finds the column that assigns each row to a measurement, a sensor or a user.
void RoleDetector::detectSeriesNames()
{
    const QList<int> values = valueColumns();
    if (hasMoney() || values.isEmpty() || !m_roles.contains(ColumnRole::Time))
        return;
    const auto hasNames = [](const ColumnSummary &column) {
        return column.isFreeText() && column.maxLength <= maximumTrackerNameCodePoints &&
               !column.isNamed({Term::Note});
    };
    const bool isGeneric = m_columns[values.first()].isNamed({Term::Value});
    for (const Term term : {Term::Category, Term::SeriesName, Term::Source})
        assignWhere(ColumnRole::Tracker, [&](const ColumnSummary &column) {
            return isGeneric && hasNames(column) && column.isNamed({term});
        });
    const bool isPersonal = std::ranges::any_of(
        values, [this](int i) { return !standardFieldKey(m_columns[i].name.name).isEmpty(); });
    const ColumnSummary &times = m_columns[m_roles.indexOf(ColumnRole::Time)];
    assignWhere(ColumnRole::Tracker, [&](const ColumnSummary &column) {
        const bool varies = column.texts.size() > 1;
        // The data of one user needs no name, but a file per sensor does.
        const bool isSource = isPersonal ? column.namesUser() && varies
                                         : column.isNamed({Term::Source}) && (varies || hasNames(column));
        // The registers of a meter have one row for each instant.
        const bool isRegister = values.size() == 1 && times.isMostly(times.timedDates) && hasNames(column) &&
                                varies && times.texts.first() == column.texts.size();
        return isSource || isRegister;
    });
}

void RoleDetector::detectNotes()
{
    using enum ColumnRole;
    const bool isMoney = hasMoney();
    assignWhere(*columnRoleFromName(u"label"_s), [](const ColumnSummary &column) {
        return column.isText() && column.maxLength <= maximumLabelCodePoints &&
               column.isNamed({Term::Category});
    });
    for (int i = 0; i < m_columns.size(); ++i) {
        const ColumnSummary &column = m_columns[i];
        const bool isDescription = column.isFreeText() && !column.isConstant() && !column.hasTicks() &&
                                   !column.isNamed({Term::Zone, Term::Balance, Term::Status}) &&
                                   (isMoney || column.texts.size() > 1 || !column.namesUser());
        if (isMoney && column.isNamed({Term::Account}) && column.isMostly(column.codes + column.numbers))
            m_roles[i] = m_roles[i].value_or(Ignored) == Ignored ? Account : m_roles[i];
        else if (isDescription || (column.isNamed({Term::Note}) && !column.isMostly(column.dates)))
            assign(i, isMoney && column.isNamed({Term::Payee}) ? Payee : Note);
    }
    if (isMoney && !m_roles.contains(Payee))
        detectPayee();
}

/// If another column is named as the note, the most varied text is the payee. A type of payment has few
/// different texts.
void RoleDetector::detectPayee()
{
    const QList<int> notes = columnsWith(ColumnRole::Note);
    QList<int> others = notes;
    others.removeIf([this](int i) {
        return m_columns[i].isNamed({Term::Note, Term::Category, Term::SeriesName}) &&
               !m_columns[i].namesUser();
    });
    if (others.isEmpty() || others == notes)
        return;
    const auto variety = [this](int i) { return m_columns[i].texts.size(); };
    const int best = std::ranges::max(others, {}, variety);
    if (variety(best) > 2 && variety(best) * 2 > variety(std::ranges::max(notes, {}, variety)))
        m_roles[best] = ColumnRole::Payee;
}

// --- Roles -----------------------------------------------------------------------------------------------

bool RoleDetector::isStatement() const
{
    return m_roles.contains(ColumnRole::Debit) || m_roles.contains(ColumnRole::Balance) ||
           m_hasDirectionWords;
}

bool RoleDetector::hasMoney() const
{
    return isStatement() ||
           std::ranges::any_of(valueColumns(), [this](int i) { return m_columns[i].isMoney(); });
}

QList<int> RoleDetector::valueColumns() const
{
    QList<int> columns = columnsWith(ColumnRole::Value);
    QList<qsizetype> ranks(m_columns.size());
    for (const int i : std::as_const(columns))
        ranks[i] = primaryRank(m_columns[i]);
    std::ranges::stable_sort(columns, {}, [&ranks](int i) { return ranks.at(i); });
    return columnsWith(ColumnRole::Debit) + columnsWith(ColumnRole::Credit) + columns;
}

/// Returns the most likely column first. Daybook's own layout is no statement, because its columns belong to
/// different trackers.
QList<int> RoleDetector::possibleAmounts() const
{
    QList<int> columns = namesTrackers(m_columns) ? QList<int>() : valueColumns();
    columns.removeIf([this](int i) { return !m_columns[i].canBeMoney(); });
    if (!m_roles.contains(ColumnRole::Debit))
        std::ranges::stable_sort(columns, std::greater(), [this](int i) { return evidenceForAmount(i); });
    return columns;
}

/// Returns a greater result for a \p column that is more likely the amount of a statement.
std::tuple<qsizetype, bool, bool> RoleDetector::evidenceForAmount(int column) const
{
    const ColumnSummary &cells = m_columns[column];
    const int balance = int(m_roles.indexOf(ColumnRole::Balance));
    const QList<int> signs = balance < 0 ? QList<int>() : balanceSigns(m_table, m_columns, column, balance);
    const bool hasFormat = signs.isEmpty() ? cells.isMoney() || cells.fractions > 0 : cells.negatives > 0;
    return {signs.size() - signs.count(0), cells.isMoney(), hasFormat};
}

QList<int> RoleDetector::columnsWith(std::optional<ColumnRole> role) const
{
    QList<int> columns;
    for (int i = 0; i < m_roles.size(); ++i) {
        if (m_roles[i] == role)
            columns += i;
    }
    return columns;
}

QList<int> RoleDetector::freeColumns(const Predicate &matches) const
{
    QList<int> columns = columnsWith(std::nullopt);
    columns.removeIf([&](int i) { return !matches(m_columns[i]); });
    return columns;
}

void RoleDetector::assign(int column, ColumnRole role)
{
    const auto isRival = [&, &group = m_columns[column].group](int other) {
        return m_columns[other].group == group || m_columns[other].group.isEmpty() || group.isEmpty();
    };
    if (!m_roles[column] && (isRepeatableRole(role) || std::ranges::none_of(columnsWith(role), isRival)))
        m_roles[column] = role;
}

void RoleDetector::assignWhere(ColumnRole role, const Predicate &matches)
{
    for (const QList<int> columns = freeColumns(matches); const int i : columns)
        assign(i, role);
}

void RoleDetector::assignNamed(ColumnRole role, std::initializer_list<Term> terms)
{
    assignWhere(role, [terms](const ColumnSummary &column) { return column.isNamed(terms); });
}

} // namespace daybook
