#include "models/io/csv/columnprofile.h"

#include "models/io/csv/numberparser.h"
#include "models/io/csv/tablefinder.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

void extendRange(DateRange &range, QDate date)
{
    if (date.isValid())
        range = {range.from.isValid() ? std::min(range.from, date) : date, std::max(range.to, date)};
}

/// Returns true for long integers, integers with a leading zero, and single words with many digits.
bool looksLikeCode(QStringView cell)
{
    const auto digits = std::ranges::count_if(cell, [](QChar c) { return c.isDigit(); });
    if (digits == cell.size())
        return digits >= 10 || (digits > 1 && cell.front() == u'0');
    return digits >= 6 && digits * 3 >= cell.size() && !cell.contains(u' ') && !cell.contains(u'.') &&
           !cell.contains(u',');
}

bool containsDecimalNumber(QStringView cell)
{
    const auto digits = std::ranges::count_if(cell, [](QChar c) { return c.isDigit(); });
    return digits * 2 >= cell.size() && (cell.contains(u'.') || cell.contains(u','));
}

/// Collects the ColumnProfile of one column.
class ColumnProfiler
{
public:
    ColumnProfiler(const QString &header, QChar separator)
    {
        m_profile.name = ColumnName::parse(header);
        const Phrase &phrase = m_profile.name.phrase;
        const QString &unit = m_profile.name.unit;
        m_isPrice = phrase.has(Term::Price);
        m_lacksThousandths =
            phrase.has(Term::Steps) ||
            (!m_isPrice && (isCurrency(unit) ||
                            (unit.isEmpty() && phrase.hasAny({Term::Debit, Term::Credit, Term::Balance}))));
        m_groupsWithComma = separator == u',' && !m_isPrice && m_profile.isMoney();
    }

    void add(QStringView cell)
    {
        ++m_profile.rowCount;
        if (!cell.isEmpty() && m_profile.texts.size() < ColumnProfile::maxTexts)
            ++m_profile.texts[cell];
        if (isMissingValue(cell))
            return;
        ++m_profile.filled;
        m_profile.maxLength = std::max(m_profile.maxLength, cell.size());
        if (std::ranges::none_of(cell, [](QChar c) { return c.isDigit(); }))
            return;
        const auto time = ParsedDateTime::parse(cell);
        if (time && time->hasValidDate() && cell.count(u'/') != 1)
            return addDate(cell, *time);
        m_profile.timesOfDay += time && !time->hasDate ? 1 : 0;
        m_profile.epochs += ParsedDateTime::parseEpoch(cell) ? 1 : 0;
        m_profile.codes += looksLikeCode(cell) ? 1 : 0;
        if (addNumber(cell)) {
            ++m_profile.numbers;
        } else if (time && time->hasValidDate()) { // A month, such as 02/2026.
            addDate(cell, *time);
        } else if (const QList<QStringView> parts = splitNumbers(cell); !parts.isEmpty()) {
            ++m_profile.numbers;
            m_profile.numbersPerCell = std::max(m_profile.numbersPerCell, parts.size());
            for (const QStringView part : parts)
                addNumber(part);
            m_profile.zeros = 0;
        } else if (parseDuration(cell)) {
            ++m_profile.durations;
        } else if (containsDecimalNumber(cell)) {
            ++m_profile.unreadableNumbers;
        }
    }

    ColumnProfile finish()
    {
        // An unknown word after a number is a unit only if most cells have it.
        const auto usual = std::max_element(m_units.cbegin(), m_units.cend());
        m_profile.unit = m_profile.name.unit;
        for (auto unit = m_units.cbegin(); unit != m_units.cend(); ++unit) {
            if (!isUnit(unit.key()) && (unit != usual || *unit * 2 <= m_profile.filled))
                m_profile.numbers -= *unit;
            else if (unit == usual && m_profile.unit.isEmpty())
                m_profile.unit = unit.key().toString();
        }
        m_profile.isSequence &= m_profile.numbers == m_profile.rowCount && m_profile.rowCount > 1;
        return m_profile;
    }

private:
    void addDate(QStringView cell, const ParsedDateTime &time)
    {
        ++m_profile.dates;
        m_profile.isoDates += time.parts.front().digits == 4 ? 1 : 0;
        m_profile.timedDates += time.timeOfDay > Milliseconds(0) ? 1 : 0;
        DateFormats::ParseResults results;
        for (size_t i = 0; i < allDateOrders.size(); ++i) {
            const QDate date = time.date(allDateOrders[i]);
            results[i] = date.isValid() ? std::optional(date) : std::nullopt;
            extendRange(m_profile.dateRanges[i], date);
        }
        m_profile.dateFormats.add(cell, results);
    }

    bool addNumber(QStringView cell)
    {
        std::array quantities = {parseQuantity(cell, allDecimalPoints[0]),
                                 parseQuantity(cell, allDecimalPoints[1])};
        if (quantities[0] && quantities[1]) {
            const bool isGrouped = m_lacksThousandths || (m_groupsWithComma && cell.contains(u',')) ||
                                   (!m_isPrice && isCurrency(quantities[0]->unit));
            for (auto &quantity : quantities) {
                if (isGrouped && quantity->fractionDigits == 3)
                    quantity.reset();
            }
        }
        const auto &quantity = quantities[0] ? quantities[0] : quantities[1];
        if (!quantity)
            return false;
        const auto valueOf = [](const auto &parsed) {
            return parsed ? std::optional(parsed->value) : std::nullopt;
        };
        m_profile.numberFormats.add(cell, {valueOf(quantities[0]), valueOf(quantities[1])});
        const qint64 thousandths = quantity->value.thousandths();
        m_profile.zeros += thousandths == 0 && !quantity->isRounded ? 1 : 0;
        if (!quantities[0] || !quantities[1] || quantities[0]->value == quantities[1]->value)
            m_profile.largestPlainNumber = std::max(m_profile.largestPlainNumber, std::abs(thousandths));
        m_profile.negatives += thousandths < 0 ? 1 : 0;
        m_profile.fractions += quantity->fractionDigits > 0 ? 1 : 0;
        m_profile.creditMarks += quantity->isMarkedAsCredit ? 1 : 0;
        m_profile.isSequence &=
            quantity->fractionDigits == 0 && (!m_previous || std::abs(thousandths - *m_previous) == 1000);
        m_previous = thousandths;
        if (!quantity->unit.isEmpty())
            ++m_units[quantity->unit];
        return true;
    }

    ColumnProfile m_profile;
    QMap<QStringView, qint64> m_units;
    std::optional<qint64> m_previous;
    bool m_isPrice = false;
    bool m_lacksThousandths = false; ///< three digits after a separator are a group, not a fraction
    bool m_groupsWithComma = false;
};

/// Returns the order that a column name such as `Date (dd/mm/yyyy)` states.
std::optional<DateOrder> statedDateOrder(const ColumnName &name)
{
    static const QRegularExpression pattern(uR"( (?:(dd|tt|jj) mm|(mm) dd|yy(?:yy)? mm) )"_s);
    const auto match = pattern.match(name.phrase.words());
    if (!match.hasMatch())
        return std::nullopt;
    return match.hasCaptured(1)   ? DateOrder::DayFirst
           : match.hasCaptured(2) ? DateOrder::MonthFirst
                                  : DateOrder::YearFirst;
}

} // namespace

bool ColumnProfile::isMoney() const
{
    return unit.isEmpty() ? name.phrase.hasAny({Term::Money, Term::Debit, Term::Credit}) : isCurrency(unit);
}

QList<ColumnProfile> profileColumns(const CsvTable &table, QChar separator)
{
    QList<ColumnProfiler> profilers;
    for (const QString &header : table.header)
        profilers.emplace_back(header, separator);
    for (const CsvRow *row : table.datedRows.isEmpty() ? table.rows : table.datedRows) {
        // A date on its own line is no evidence that the other columns have gaps.
        const qsizetype width = row->filledCount() == 1 && !row->cell(0).isEmpty() ? 1 : profilers.size();
        for (qsizetype i = 0, end = table.isTooWide(*row) ? 1 : width; i < end; ++i)
            profilers[i].add(row->cell(i));
    }
    QList<ColumnProfile> profiles;
    for (ColumnProfiler &profiler : profilers)
        profiles += profiler.finish();
    return profiles;
}

std::optional<DateOrder> detectDateOrder(const QList<ColumnProfile> &columns, QDate today)
{
    if (std::ranges::all_of(columns,
                            [](const ColumnProfile &column) { return column.isoDates == column.dates; }))
        return DateOrder::YearFirst;
    DateFormats formats;
    std::array<DateRange, 3> ranges;
    std::optional<DateOrder> stated;
    for (const ColumnProfile &column : columns) {
        formats.merge(column.dateFormats);
        stated = stated ? stated : statedDateOrder(column.name);
        for (size_t i = 0; i < ranges.size(); ++i) {
            extendRange(ranges[i], column.dateRanges[i].from);
            extendRange(ranges[i], column.dateRanges[i].to);
        }
    }
    // With two-digit years, 14.02.26 is also a day in 2014. An order is implausible if it puts entries years
    // into the future, or if another order yields dates that are both more recent and much closer together.
    const auto isFuture = [&](size_t i) { return ranges[i].to > today.addYears(1); };
    const auto span = [&](size_t i) { return ranges[i].from.daysTo(ranges[i].to); };
    const auto isLessPlausible = [&](size_t a, size_t b) {
        return !isFuture(b) &&
               (isFuture(a) || (ranges[a].from < ranges[b].from && span(a) > 360 && span(a) > 10 * span(b)));
    };
    const auto counts = formats.parsedCount;
    constexpr auto yearFirst = size_t(DateOrder::YearFirst);
    for (size_t i = 0; i < yearFirst; ++i) {
        if (counts[i] == counts[yearFirst] && isLessPlausible(i, yearFirst))
            formats.parsedCount[i] = 0;
        else if (counts[i] == counts[yearFirst] && isLessPlausible(yearFirst, i))
            formats.parsedCount[yearFirst] = 0;
    }
    const auto best = formats.best();
    return best ? allDateOrders[*best] : stated;
}

} // namespace daybook
