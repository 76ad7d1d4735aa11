#include "models/import/planning/roledetector.h"

#include "models/calendar/timeresolver.h"
#include "models/entry/fieldtext.h"
#include "models/import/parsers/numberparser.h"
#include "models/import/parsers/table.h"

#include <QRegularExpression>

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

/// Returns a lower number for a column that is more suitable as the primary field.
qsizetype rankOf(const ColumnSummary &column)
{
    static const QStringList leadingKeys = {u"systolic"_s, u"diastolic"_s, u"weight"_s, u"glucose"_s};
    const qsizetype rank =
        column.numbersPerCell > 1 ? 0 : leadingKeys.indexOf(standardFieldKey(column.name.name));
    if (rank >= 0)
        return rank;
    return leadingKeys.size() + (column.isNamed({Term::Money, Term::Sum, Term::Meter}) ? 0 : 1);
}

/// Returns the number of \p rows whose amount is not the change of the balance. The rows can have either
/// order, and the balance can be a debt.
qsizetype mismatchCount(const QList<BalanceRow> &rows)
{
    qsizetype fewest = rows.size();
    for (const auto &[step, sign] : {std::pair(-1, 1), {1, 1}, {-1, -1}, {1, -1}}) {
        qsizetype count = 0;
        for (qsizetype i = 0; i < rows.size(); ++i) {
            const auto &[amount, balance] = rows[i];
            if (const auto before = rows.value(i + step).balance; balance && before)
                count += balance->thousandths() - before->thousandths() !=
                                 amount.value_or(Decimal()).thousandths() * sign
                             ? 1
                             : 0;
        }
        fewest = std::min(fewest, count);
    }
    return fewest;
}

} // namespace

bool namesTrackers(const QList<ColumnSummary> &columns)
{
    return std::ranges::any_of(columns,
                               [](const ColumnSummary &column) { return column.isNamed({Term::Tracker}); });
}

QList<BalanceRow> balanceRows(const Table &table, const QList<ColumnSummary> &columns, int amount,
                              int balance)
{
    NumberFormats formats = columns[amount].numberFormats;
    formats.merge(columns[balance].numberFormats);
    const QChar point = allDecimalPoints[formats.best().value_or(0)];
    QList<BalanceRow> rows;
    for (qsizetype i = 0; i < std::min(table.rowCount(), relationSampleSize); ++i) {
        const CsvRow row = table.row(i);
        const auto number = [&](int column) {
            const auto quantity = parseQuantity(row.cell(column), point);
            return quantity ? std::optional(quantity->value) : std::nullopt;
        };
        rows.append({number(amount), number(balance)});
    }
    return rows;
}

RoleDetector::RoleDetector(const Table &table, int index, QList<ColumnSummary> &columns)
    : m_table(table),
      m_index(index),
      m_columns(columns),
      m_roles(columns.size())
{
    // A column keeps its first role, so the steps with the clearest evidence come first.
    groupRepeatedColumns();
    detectTime();
    detectNamedTexts();
    detectTimeOfDay();
    detectSides();
    detectValues();
    detectBalance();
    detectUnnamedSides();
    detectDirection();
    selectAmount();
    detectUnits();
    detectSeriesNames();
    detectNotes();
    detectPayee();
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
        if (std::get<0>(score(m_columns[i])))
            assign(i, ColumnRole::Time);
    }
    const qsizetype time = m_roles.indexOf(ColumnRole::Time);
    if (time < 0 || m_columns[time].yearlessDates > 0)
        assignWhere(ColumnRole::Year,
                    [](const ColumnSummary &column) { return column.isNamed({Term::Year}); });
    if (time < 0) {
        assignWhere(ColumnRole::Month,
                    [](const ColumnSummary &column) { return column.isNamed({Term::Month}); });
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
    for (int i = 0; i < m_columns.size(); ++i) {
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

/// Assigns the roles that a column can have even if its cells are numbers.
void RoleDetector::detectNamedTexts()
{
    assignWhere(ColumnRole::Tracker,
                [](const ColumnSummary &column) { return column.isNamed({Term::Tracker}); });
    for (const ColumnRole role : allColumnRoles()) {
        const Field *field = additionalFieldOf(role);
        assignWhere(role, [field](const ColumnSummary &column) {
            return field && column.maxLength <= field->maximumCodePoints &&
                   QStringList{field->name, fieldTitle(field->name)}.contains(column.name.name,
                                                                              Qt::CaseInsensitive);
        });
    }
}

/// Finds a named pair of columns for outgoing and incoming money.
void RoleDetector::detectSides()
{
    const auto isSide = [](Term term, Term opposite) {
        return [=](const ColumnSummary &column) {
            return column.isNamed({term}) && !column.isNamed({opposite, Term::Balance}) &&
                   (column.unit.isEmpty() || isCurrency(column.unit)) && !column.isMostly(column.codes) &&
                   (!column.isText() || column.unreadableNumbers > 0);
        };
    };
    const Predicate isDebit = isSide(Term::Debit, Term::Credit);
    const Predicate isCredit = isSide(Term::Credit, Term::Debit);
    if (std::ranges::any_of(m_columns, isDebit) && std::ranges::any_of(m_columns, isCredit)) {
        assignWhere(ColumnRole::Debit, isDebit);
        assignWhere(ColumnRole::Credit, isCredit);
    }
}

void RoleDetector::detectValues()
{
    using enum ColumnRole;
    for (int i = 0; i < m_columns.size(); ++i) {
        if (hasMeasurements(i))
            assign(i, Value);
    }
    const bool hasNumbers = !valueColumns().isEmpty();
    const bool isMoney = hasMoney();
    for (int i = 0; i < m_columns.size(); ++i) {
        const ColumnSummary &column = m_columns[i];
        if (m_roles[i] || !column.isText() || column.isNamed({Term::Note, Term::Unit, Term::Balance}))
            continue;
        const bool isRequired =
            column.isNamed({Term::Systolic, Term::Weight}) || (column.isNamed({Term::Money}) && !isMoney);
        if ((column.hasTicks() && !isMoney) || (!hasNumbers && column.isNamed({Term::Score})))
            assign(i, Value);
        else if (isRequired || (column.isMostly(column.unreadableNumbers) && !isConstant(column) && !isMoney))
            askForRole(i, tr("The numbers in the column “%1” cannot be read."), {Ignored, Note, Value});
    }
}

/// Returns true for a column of numbers, unless its cells show that they identify, count or date the rows.
bool RoleDetector::hasMeasurements(int index) const
{
    const ColumnSummary &column = m_columns[index];
    if (column.isNamed({Term::Value}))
        return column.hasValues() || column.name.name.compare("value"_L1, Qt::CaseInsensitive) == 0;
    const bool isNote = column.isNamed({Term::Note}) && column.numbers < column.filled;
    if (!column.hasValues() || isNote || (column.isUnused() && column.group.isEmpty()))
        return false;
    if (isUnit(column.unit) || column.numbersPerCell > 1 || column.name.phrase.namesMeasurement() ||
        column.isNamed({Term::Duration, Term::Balance}))
        return !column.isMostly(column.epochs) || column.isNamed({Term::Meter});
    // The start or the end of an activity is not a duration.
    if (column.isMostly(column.timesOfDay))
        return !column.isNamed({Term::Date, Term::SecondaryDate, Term::TimeOfDay});

    const bool isAccountNumber =
        column.texts.size() == 1 && column.fractions == 0 && column.maxLength >= 6 && column.filled > 1;
    const bool isCounter = index == 0 && column.isSequence && m_columns.size() > 2;
    const bool isPartOfDate =
        column.isNamed({Term::Date, Term::Year, Term::Month}) && hasIntegersUpTo(column, 2200);
    const bool isUserNumber = column.isNamed({Term::Source}) && hasIntegersUpTo(column, 10);
    return !column.isMostly(column.codes) && !isAccountNumber && !isCounter && !isPartOfDate && !isUserNumber;
}

/// Finds the balance by its name, or by its relation to another column. Without an amount, it is a value.
void RoleDetector::detectBalance()
{
    constexpr qsizetype maxStatementValues = 6;
    QList<int> values = valueColumns();
    values.removeIf([this](int i) { return !m_columns[i].canBeMoney(); });
    const auto isNamedBalance = [this](int i) { return m_columns[i].isNamed({Term::Balance}); };
    const auto followsAmount = [&](int balance) {
        return m_roles[balance] == ColumnRole::Value && std::ranges::any_of(values, [&](int amount) {
                   const QList<int> signs =
                       signsFromBalance(balanceRows(m_table, m_columns, amount, balance));
                   // A single matching row can be a coincidence.
                   return amount != balance && signs.contains(-1) && signs.size() - signs.count(0) > 1;
               });
    };
    auto balance = std::ranges::find_if(values, isNamedBalance);
    if (balance == values.end() && values.size() <= maxStatementValues)
        balance = std::ranges::find_if(values, followsAmount);
    const bool hasAmount = !std::ranges::all_of(values, isNamedBalance) ||
                           std::ranges::any_of(m_columns, [](const ColumnSummary &column) {
                               return column.isMoney() && !column.isNamed({Term::Balance});
                           });
    if (balance != values.end() && hasAmount && !namesTrackers(m_columns))
        m_roles[*balance] = ColumnRole::Balance;
}

/// Asks about two columns that may be outgoing and incoming money in an unknown language.
void RoleDetector::detectUnnamedSides()
{
    const QList<int> values = valueColumns();
    if (values.size() != 2 || values != columnsWith(ColumnRole::Value) || namesTrackers(m_columns))
        return;
    const ColumnSummary &first = m_columns[values[0]];
    const ColumnSummary &second = m_columns[values[1]];
    const auto isLarge = [](const ColumnSummary &column) {
        return column.largestPlainNumber >= 1'000'000 || column.isMoney();
    };
    const bool alternate = first.filled - first.zeros + second.filled - second.zeros == first.rowCount;
    if (!alternate || !first.canBeMoney() || !second.canBeMoney() || !first.group.isEmpty() ||
        !(m_roles.contains(ColumnRole::Balance) || isLarge(first) || isLarge(second)))
        return;
    const auto answer = [&](const QString &text, const QString &roles) {
        return ImportAnswer{text, u"role"_s,
                            roles.arg(ColumnIndex{m_index, values[0]}.toString(),
                                      ColumnIndex{m_index, values[1]}.toString())};
    };
    m_questions[values[0]] = {
        ImportQuestion::Topic::Role,
        tr("Each row has a value in only one of two columns, so “%1” may be outgoing or incoming money.")
            .arg(m_table.titleOf(values[0])),
        {answer(columnRoleTitle(ColumnRole::Debit), u"%1=debit,%2=credit"_s),
         answer(columnRoleTitle(ColumnRole::Credit), u"%1=credit,%2=debit"_s),
         answer(tr("Two values"), u"%1=value,%2=value"_s)}};
}

void RoleDetector::detectDirection()
{
    const int first = valueColumns().value(0, -1);
    if (first < 0 || m_roles[first] != ColumnRole::Value || !m_columns[first].canBeMoney())
        return;
    const bool isMoney = m_columns[first].isMoney() || m_roles.contains(ColumnRole::Balance);
    // If the payments are negative already, the words add nothing.
    const auto hasUnsignedPayments = [this, first](const ColumnSummary &column) {
        static const QRegularExpression minusSign(u"[-−(]"_s);
        qint64 balance = 0;
        for (qsizetype i = 0; i < std::min(m_table.rowCount(), relationSampleSize); ++i) {
            const CsvRow row = m_table.row(i);
            if (directionOf(row.cell(&column - m_columns.constData())) < 0)
                balance += row.cell(first).contains(minusSign) ? -1 : 1;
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

/// A statement has one amount per row. Its other numbers are references, rates or foreign amounts.
void RoleDetector::selectAmount()
{
    using enum ColumnRole;
    const QList<int> values = valueColumns();
    const bool hasSides = m_roles.contains(Debit);
    if (!hasMoney() || values.isEmpty() || namesTrackers(m_columns))
        return;
    QList<int> candidates = columnsWith(Value);
    candidates.removeIf([this](int i) { return !m_columns[i].canBeMoney(); });
    if (!hasSides && m_roles.contains(Balance) && candidates.size() > 1 && selectAmountByBalance(values))
        return;
    const bool isStatement = hasSides || m_roles.contains(Balance) || m_roles.contains(Direction) ||
                             m_columns[values.first()].negatives > 0;
    for (const int i : std::as_const(candidates)) {
        const ColumnSummary &column = m_columns[i];
        const bool isSecondary = column.isNamed({Term::Converted, Term::Balance}) ||
                                 (isStatement && (hasSides || !column.isMoney()));
        if (i != values.first() && isSecondary)
            m_roles[i] = Ignored;
    }
}

/// Keeps only the one of \p candidates, or the sum or difference of two, that explains the balance best.
/// Returns false if none explains it.
bool RoleDetector::selectAmountByBalance(const QList<int> &candidates)
{
    const int balance = int(m_roles.indexOf(ColumnRole::Balance));
    const auto rowsOf = [&](int amount) { return balanceRows(m_table, m_columns, amount, balance); };
    constexpr qsizetype minRowsPerMismatch = 10;
    constexpr qsizetype maxCandidates = 8;
    qsizetype fewest = rowsOf(balance).size() / minRowsPerMismatch + 1;
    QList<std::pair<int, int>> best; // Columns with their factors.
    const auto consider = [&](const QList<std::pair<int, int>> &terms) {
        QList<BalanceRow> rows = rowsOf(terms.first().first);
        const QList<BalanceRow> parts = terms.size() > 1 ? rowsOf(terms.last().first) : QList<BalanceRow>();
        for (qsizetype i = 0; i < parts.size(); ++i) {
            const auto sum = Decimal::fromThousandths(rows[i].amount.value_or(Decimal()).thousandths() +
                                                      parts[i].amount.value_or(Decimal()).thousandths() *
                                                          terms.last().second);
            rows[i].amount = sum ? *sum : Decimal();
        }

        if (const qsizetype count = mismatchCount(rows); count < fewest) {
            fewest = count;
            best = terms;
        }
    };
    QList<int> columns = candidates.mid(0, maxCandidates);
    // An amount without signs can fit by chance if all checked rows are payments.
    std::stable_partition(columns.begin(), columns.end(),
                          [this](int i) { return m_columns[i].negatives > 0; });
    for (const int amount : columns)
        consider({{amount, 1}});
    for (qsizetype i = 0; i < columns.size() && fewest > 0; ++i) {
        for (const int part : columns.sliced(i + 1)) {
            consider({{columns[i], 1}, {part, 1}});
            consider({{columns[i], 1}, {part, -1}});
        }
    }
    if (best.isEmpty())
        return false;
    for (const int i : candidates)
        m_roles[i] = i == best.first().first ? ColumnRole::Value : ColumnRole::Ignored;
    if (best.size() > 1)
        m_amountParts.insert(best.last().first, best.last().second);
    return true;
}

void RoleDetector::detectUnits()
{
    using enum ColumnRole;
    const QList<int> values = valueColumns();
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
}

/// Finds the column that assigns each row to a measurement, a sensor or a user.
void RoleDetector::detectSeriesNames()
{
    const QList<int> values = valueColumns();
    const qsizetype time = m_roles.indexOf(ColumnRole::Time);
    if (hasMoney() || values.isEmpty() || time < 0)
        return;
    const auto hasNames = [](const ColumnSummary &column) {
        return isFreeText(column) && column.maxLength <= maximumTrackerNameCodePoints &&
               !column.isNamed({Term::Note});
    };
    const bool isGeneric = m_columns[values.first()].isNamed({Term::Value});
    for (const Term term : {Term::Category, Term::SeriesName, Term::Source})
        assignWhere(ColumnRole::Tracker, [&](const ColumnSummary &column) {
            return isGeneric && hasNames(column) && column.isNamed({term});
        });
    if (!m_table.hasHeader() && std::ranges::count_if(m_columns, isFreeText) > 1)
        assignWhere(ColumnRole::Tracker, hasNames); // The first of several texts names the series.

    // The data of one user needs no name, but a file per sensor does.
    const bool isPersonal = std::ranges::any_of(
        values, [this](int i) { return !standardFieldKey(m_columns[i].name.name).isEmpty(); });
    assignWhere(ColumnRole::Tracker, [&](const ColumnSummary &column) {
        return (isPersonal ? column.namesUser() : column.isNamed({Term::Source})) && column.texts.size() > 1;
    });
    assignWhere(ColumnRole::Tracker, [&](const ColumnSummary &column) {
        return !isPersonal && column.isNamed({Term::Source}) && hasNames(column);
    });
    // One value per instant and text, such as the registers of a meter.
    const ColumnSummary &times = m_columns[time];
    assignWhere(ColumnRole::Tracker, [&](const ColumnSummary &column) {
        return values.size() == 1 && times.isMostly(times.timedDates) && hasNames(column) &&
               column.texts.size() > 1 && times.texts.first() == column.texts.size();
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
        const bool isDescription = isFreeText(column) && !isConstant(column) && !column.hasTicks() &&
                                   !column.isNamed({Term::Zone, Term::Balance, Term::Status}) &&
                                   (isMoney || column.texts.size() > 1 || !column.namesUser());
        if (isMoney && column.isNamed({Term::Account}) && column.isMostly(column.codes + column.numbers)) {
            if (m_roles[i].value_or(Ignored) == Ignored)
                m_roles[i] = Account;
        } else if (isDescription || (column.isNamed({Term::Note}) && !column.isMostly(column.dates))) {
            assign(i, isMoney && column.isNamed({Term::Payee}) ? Payee : Note);
        }
    }
}

/// If another column is named as the note, the most varied text is the payee. A type of payment has few
/// different texts.
void RoleDetector::detectPayee()
{
    const QList<int> notes = columnsWith(ColumnRole::Note);
    QList<int> others = notes;
    others.removeIf([this](int i) {
        return m_columns[i].isNamed({Term::Note, Term::Category}) ||
               (m_columns[i].isNamed({Term::SeriesName}) && !m_columns[i].namesUser());
    });
    if (!hasMoney() || m_roles.contains(ColumnRole::Payee) || others.isEmpty() ||
        others.size() == notes.size())
        return;
    const auto variety = [this](int i) { return m_columns[i].texts.size(); };
    const int best = *std::ranges::max_element(others, {}, variety);
    constexpr qsizetype minVariety = 3;
    if (variety(best) >= minVariety &&
        variety(best) * 2 > variety(*std::ranges::max_element(notes, {}, variety)))
        m_roles[best] = ColumnRole::Payee;
}

bool RoleDetector::hasMoney() const
{
    using enum ColumnRole;
    return m_roles.contains(Debit) || m_roles.contains(Balance) || m_roles.contains(Direction) ||
           std::ranges::any_of(columnsWith(Value), [this](int i) { return m_columns[i].isMoney(); });
}

bool RoleDetector::assign(int column, ColumnRole role)
{
    const auto isRival = [&](int other) {
        return m_columns[other].group == m_columns[column].group || m_columns[other].group.isEmpty() ||
               m_columns[column].group.isEmpty();
    };
    if (m_roles[column] || (!isRepeatableRole(role) && std::ranges::any_of(columnsWith(role), isRival)))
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
    std::ranges::stable_sort(columns, {}, [this](int i) { return rankOf(m_columns[i]); });
    return columnsWith(ColumnRole::Debit) + columnsWith(ColumnRole::Credit) + columns;
}

/// \p text has a placeholder for the title of the column.
void RoleDetector::askForRole(int column, const QString &text, const QList<ColumnRole> &choices)
{
    ImportQuestion question{ImportQuestion::Topic::Role, text.arg(m_table.titleOf(column))};
    for (const ColumnRole role : choices)
        question.answers.append({columnRoleTitle(role), u"role"_s,
                                 ColumnIndex{m_index, column}.toString() + u'=' + columnRoleName(role)});
    m_questions.insert(column, question);
}

} // namespace daybook
