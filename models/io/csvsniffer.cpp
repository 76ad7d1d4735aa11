#include "models/io/csvsniffer.h"

#include "models/io/csvreader.h"

#include <algorithm>
#include <tuple>

namespace daybook {

namespace {

constexpr std::array decimalPoints = {QLatin1Char('.'), QLatin1Char(',')};
constexpr std::array dateOrders = {DateOrder::DayFirst, DateOrder::MonthFirst, DateOrder::YearFirst};

/// Of an export of ours: its decimals are told by a point, also where all of them have three digits.
constexpr QLatin1StringView ownTimeColumn("recordedAt");

struct Named
{
    CsvPurpose purpose;
    const char16_t *name;
};

constexpr std::array names = {
    Named{CsvPurpose::Value, u"value"},    Named{CsvPurpose::Value, u"amount"},
    Named{CsvPurpose::Value, u"값"},       Named{CsvPurpose::Value, u"금액"},
    Named{CsvPurpose::Value, u"수치"},     Named{CsvPurpose::Time, u"recordedat"},
    Named{CsvPurpose::Time, u"date"},      Named{CsvPurpose::Time, u"time"},
    Named{CsvPurpose::Time, u"날짜"},      Named{CsvPurpose::Time, u"일시"},
    Named{CsvPurpose::Time, u"시간"},      Named{CsvPurpose::TimeOfDay, u"time"},
    Named{CsvPurpose::TimeOfDay, u"시간"}, Named{CsvPurpose::Category, u"category"},
    Named{CsvPurpose::Category, u"분류"},  Named{CsvPurpose::Category, u"카테고리"},
    Named{CsvPurpose::Note, u"note"},      Named{CsvPurpose::Note, u"notes"},
    Named{CsvPurpose::Note, u"comment"},   Named{CsvPurpose::Note, u"description"},
    Named{CsvPurpose::Note, u"메모"},      Named{CsvPurpose::Note, u"비고"},
    Named{CsvPurpose::Change, u"change"},
};

bool isNamed(CsvPurpose purpose, const QString &column)
{
    return std::any_of(names.begin(), names.end(), [&](const Named &named) {
        return named.purpose == purpose &&
               column.trimmed().compare(QStringView(named.name), Qt::CaseInsensitive) == 0;
    });
}

bool isNamed(const QString &column)
{
    return std::any_of(names.begin(), names.end(),
                       [&](const Named &named) { return isNamed(named.purpose, column); });
}

Candidates<QString, 2>::Readings asNumbers(const QString &cell)
{
    return {plainNumber(cell, decimalPoints[0]), plainNumber(cell, decimalPoints[1])};
}

bool hasDigit(const QString &cell)
{
    return std::any_of(cell.begin(), cell.end(), [](QChar c) { return c.isDigit(); });
}

bool isNumber(const QString &cell)
{
    const auto numbers = asNumbers(cell);
    return numbers[0] || numbers[1];
}

bool isDate(const QString &cell) { return WrittenTime::read(cell).has_value(); }

qsizetype filledCells(const QStringList &cells) { return cells.size() - cells.count(QString()); }

} // namespace

/// Banks write the account, the period and the balance above the table, in fewer columns than it has.
bool CsvGuess::beginsTable(const CsvRow &row) const
{
    return !m_hasEntries && filledCells(row.cells) > filledCells(m_names) &&
           std::none_of(row.cells.begin(), row.cells.end(),
                        [](const QString &cell) { return isNumber(cell) || isDate(cell); });
}

void CsvGuess::add(const CsvRow &row)
{
    if (row.isBroken)
        return;
    if (beginsTable(row)) {
        m_names = row.cells;
        m_namesLine = row.line;
        m_columns = QList<Column>(row.cells.size());
        return;
    }
    if (m_names.isEmpty())
        m_names = row.cells;
    while (m_columns.size() < row.cells.size())
        m_columns.append(Column());
    m_hasEntries = m_hasEntries || (std::any_of(row.cells.begin(), row.cells.end(), isNumber) &&
                                    std::any_of(row.cells.begin(), row.cells.end(), isDate));
    for (qsizetype i = 0; i < row.cells.size(); ++i)
        if (!row.cells[i].isEmpty())
            add(m_columns[i], row.cells[i]);
}

void CsvGuess::add(Column &column, const QString &cell) const
{
    ++column.filled;
    column.isLong |= cell.size() > maximumCategoryCodePoints;
    if (!hasDigit(cell))
        return;
    const auto numbers = asNumbers(cell);
    column.numbers.add(cell, numbers);
    if ((numbers[0] || numbers[1]) && !WrittenTime::isPlain(cell))
        return;
    if (const auto time = WrittenTime::read(cell)) {
        column.dates.add(cell,
                         {time->date(dateOrders[0]), time->date(dateOrders[1]), time->date(dateOrders[2])});
        column.withTimeOfDay += time->isMidnight() ? 0 : 1;
    } else if (WrittenTime::readTimeOfDay(cell)) {
        ++column.timesOfDay;
    }
}

/// Mostly: some rows may be bad.
bool CsvGuess::Column::holds(CsvPurpose purpose) const
{
    const auto mostly = [this](qint64 count) { return count > 0 && count * 2 >= filled; };
    const bool isNumber = mostly(*std::max_element(numbers.readable.begin(), numbers.readable.end()));
    const bool isDate = mostly(*std::max_element(dates.readable.begin(), dates.readable.end()));
    switch (purpose) {
    case CsvPurpose::Value: return isNumber && !isDate;
    case CsvPurpose::Time: return isDate;
    case CsvPurpose::TimeOfDay: return mostly(timesOfDay);
    case CsvPurpose::Category: return filled > 0 && !isNumber && !isDate && !isLong;
    case CsvPurpose::Note: return filled > 0 && !isNumber && !isDate && !mostly(timesOfDay);
    case CsvPurpose::Change: break;
    }
    return false;
}

int CsvGuess::find(CsvPurpose purpose, const CsvRules &taken) const
{
    const bool isText = purpose >= CsvPurpose::Category; // holds whatever the person says it does
    int found = noColumn;
    for (int i = 0; i < m_columns.size(); ++i) {
        if (std::find(taken.columns.begin(), taken.columns.end(), i) != taken.columns.end())
            continue;
        const bool holds = m_columns[i].holds(purpose);
        if (isNamed(purpose, m_names.value(i)) && (holds || isText))
            return i;
        if (holds && found == noColumn && !isNamed(m_names.value(i)))
            found = i;
    }
    // Of nameless texts the first is the category, the next one the note, and a single one is a note. What
    // they hold must not decide: the next file of the same bank is longer, and its rows have to be known
    // again.
    if (purpose == CsvPurpose::Category && found != noColumn) {
        CsvRules others = taken;
        others.column(purpose) = found;
        return find(CsvPurpose::Note, others) == noColumn ? noColumn : found;
    }
    return found;
}

/// Of several nameless columns of numbers one may count the rows: only a person knows.
bool CsvGuess::isClear(int value, const CsvRules &taken) const
{
    if (value == noColumn || isNamed(m_names.value(value)))
        return true;
    CsvRules others = taken;
    others.column(CsvPurpose::Value) = value;
    return find(CsvPurpose::Value, others) == noColumn;
}

int CsvGuess::found() const
{
    return (find(CsvPurpose::Value, {}) == noColumn ? 0 : 1) +
           (find(CsvPurpose::Time, {}) == noColumn ? 0 : 1);
}

CsvRules CsvGuess::complete(CsvRules known) const
{
    for (const CsvPurpose purpose : {CsvPurpose::Time, CsvPurpose::TimeOfDay, CsvPurpose::Value,
                                     CsvPurpose::Change, CsvPurpose::Category, CsvPurpose::Note}) {
        if (known.column(purpose))
            continue;
        const int time = known.columnOf(CsvPurpose::Time);
        const bool isTold = purpose == CsvPurpose::TimeOfDay && m_columns.value(time).withTimeOfDay > 0;
        const int found = isTold ? noColumn : find(purpose, known);
        known.column(purpose) = purpose != CsvPurpose::Value || isClear(found, known) ? found : noColumn;
    }
    known.isOwn = m_names.contains(ownTimeColumn);
    const Column value = m_columns.value(known.columnOf(CsvPurpose::Value));
    if (const auto best = value.numbers.best(); best && !known.decimalPoint)
        known.decimalPoint = decimalPoints[*best]; // an export may have been saved by a spreadsheet since
    if (!known.decimalPoint && known.isOwn)
        known.decimalPoint = decimalPoints[0];
    const Column time = m_columns.value(known.columnOf(CsvPurpose::Time));
    if (const auto best = time.dates.best(); best && !known.dateOrder)
        known.dateOrder = dateOrders[*best];
    if (!known.namesLine)
        known.namesLine = m_namesLine;
    return known;
}

QString CsvGuess::doubtfulNumber(const CsvRules &rules) const
{
    return rules.decimalPoint ? QString()
                              : m_columns.value(rules.columnOf(CsvPurpose::Value)).numbers.doubtful;
}

QString CsvGuess::doubtfulDate(const CsvRules &rules) const
{
    return rules.dateOrder ? QString() : m_columns.value(rules.columnOf(CsvPurpose::Time)).dates.doubtful;
}

QChar guessSeparator(const QString &beginning)
{
    QChar best = QLatin1Char(',');
    auto bestFit = std::tuple(0, qsizetype(0));
    for (const char candidate : {',', ';', '\t', '|'}) {
        const QChar separator = QLatin1Char(candidate);
        CsvGuess guess;
        const QList<CsvRow> rows = CsvReader(separator).read(beginning + QLatin1Char('\n'));
        for (const CsvRow &row : rows)
            guess.add(row);
        const auto fit = std::tuple(guess.found(), guess.columns().size());
        if (fit > bestFit) {
            best = separator;
            bestFit = fit;
        }
    }
    return best;
}

} // namespace daybook
