#include "models/import/identity/columnsummary.h"

#include "models/export/formats/paymentcolumns.h"
#include "models/import/apply/runningbalance.h"
#include "models/import/parsers/numberparser.h"
#include "models/import/read/table.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace daybook {

namespace {

constexpr qsizetype minSampleSize = 1000;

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

/// Collects the ColumnSummary of one column.
class ColumnSummarizer
{
public:
    ColumnSummarizer(const QString &header, QChar separator)
    {
        m_summary.name = ColumnName::parse(header);
        const Phrase &phrase = m_summary.name.phrase;
        const QString &unit = m_summary.name.unit;
        m_isPrice = phrase.has(Term::Price);
        m_isNamedDate = phrase.has(Term::Date) && !phrase.has(Term::Day) && !phrase.namesMeasurement();
        m_lacksThousandths =
            phrase.has(Term::Steps) ||
            (!m_isPrice && (isCurrency(unit) ||
                            (unit.isEmpty() && phrase.hasAny({Term::Debit, Term::Credit, Term::Balance}))));
        m_groupsWithComma = separator == u',' && !m_isPrice && m_summary.isMoney();
    }

    /// After the first cells, only those are examined for which \p isSampled is true.
    void add(QStringView cell, bool isSampled)
    {
        const bool isMissing = isMissingValue(cell);
        if (isMissing && !cell.isEmpty() && m_summary.missingTexts.size() < ColumnSummary::maxTexts &&
            !m_summary.missingTexts.contains(cell))
            m_summary.missingTexts += cell.toString();
        // A column that is mostly zero must not look unused.
        const bool isNeeded = m_summary.zeros == m_summary.filled && cell != m_lastZero;
        if (m_summary.filled >= minSampleSize && !isSampled && !isNeeded)
            return;
        m_lastZero = isNeeded ? cell.toString() : m_lastZero;
        ++m_summary.rowCount;
        if (isMissing)
            return;
        if (m_summary.texts.size() < ColumnSummary::maxTexts)
            ++m_summary.texts[cell.toString()];
        ++m_summary.filled;
        m_summary.maxLength = std::max(m_summary.maxLength, cell.size());
        if (std::ranges::none_of(cell, [](QChar c) { return c.isNumber(); }))
            return;
        const auto time = ParsedDateTime::parse(cell);
        if (time && time->hasValidDate() && cell.count(u'/') != 1)
            return addDate(cell, *time);
        // The leap year makes February 29 valid.
        const auto completed =
            m_isNamedDate && !time ? ParsedDateTime::parse(cell.toString() + " 2000"_L1) : std::nullopt;
        if (completed && completed->hasValidDate() && completed->parts[2].digits == 4) {
            ++m_summary.yearlessDates;
            return addDate(cell, *completed);
        }
        m_summary.timesOfDay += time && !time->hasDate ? 1 : 0;
        m_summary.eveningTimes += time && !time->hasDate && time->timeOfDay >= 18h ? 1 : 0;
        m_summary.epochs += ParsedDateTime::parseEpoch(cell) ? 1 : 0;
        m_summary.codes += looksLikeCode(cell) ? 1 : 0;
        addNumberDate(cell);
        if (addNumber(cell)) {
            ++m_summary.numbers;
        } else if (time && time->hasValidDate()) { // A month, such as 02/2026.
            addDate(cell, *time);
        } else if (const QList<QStringView> parts = splitNumbers(cell); !parts.isEmpty()) {
            ++m_summary.numbers;
            m_summary.numbersPerCell = std::max(m_summary.numbersPerCell, parts.size());
            for (const QStringView part : parts)
                addNumber(part);
            m_summary.zeros = 0;
        } else if (const auto duration = parseDuration(cell)) {
            ++m_summary.durations;
            const bool showsSeconds = cell.count(u':') == 2;
            m_summary.secondDurations += showsSeconds ? 1 : 0;
            double &hours = showsSeconds ? m_summary.secondDurationHours : m_summary.otherDurationHours;
            hours += std::chrono::duration<double, std::chrono::hours::period>(*duration).count();
            m_summary.hasSeconds |= duration->count() % 60'000 != 0;
        } else if (containsDecimalNumber(cell)) {
            ++m_summary.unreadableNumbers;
        }
    }

    ColumnSummary finish()
    {
        // An unknown word after a number is a unit only if most cells have it.
        const auto usual = std::max_element(m_units.cbegin(), m_units.cend());
        m_summary.unit = m_summary.name.unit;
        for (auto unit = m_units.cbegin(); unit != m_units.cend(); ++unit) {
            if (!isUnit(unit.key()) && (unit != usual || *unit * 2 <= m_summary.filled))
                m_summary.numbers -= *unit;
            else if (unit == usual && m_summary.unit.isEmpty() &&
                     (m_summary.numbersPerCell == 1 ||
                      scoreMaximum(unit.key()) == 0)) // Among pairs, 7/10 is a pair.
                m_summary.unit = unit.key();
        }
        m_summary.isSequence &= m_summary.numbers == m_summary.rowCount && m_summary.rowCount > 1;
        return m_summary;
    }

private:
    void addDate(QStringView cell, const ParsedDateTime &time)
    {
        ++m_summary.dates;
        m_summary.isoDates += time.parts.front().digits == 4 ? 1 : 0;
        m_summary.timedDates += time.timeOfDay > Milliseconds(0) ? 1 : 0;
        m_summary.morningDates += time.timeOfDay >= 3h && time.timeOfDay < 12h ? 1 : 0;
        addDateFormats(cell, time);
    }

    void addNumberDate(QStringView cell)
    {
        if (cell.size() < 5 || m_summary.dates > 0)
            return;
        m_summary.dayNumbers += ParsedDateTime::parseDayNumber(cell) ? 1 : 0;
        if (const auto time = ParsedDateTime::parseSixDigits(cell);
            time && cell.size() == 6 && time->hasValidDate()) {
            ++m_summary.sixDigitDates;
            addDateFormats(cell, *time);
        }
    }

    void addDateFormats(QStringView cell, const ParsedDateTime &time)
    {
        DateFormats::ParseResults results;
        for (size_t i = 0; i < allDateOrders.size(); ++i) {
            const QDate date = time.date(allDateOrders[i]);
            results[i] = date.isValid() ? std::optional(date) : std::nullopt;
            extendRange(m_summary.dateRanges[i], date);
        }
        m_summary.dateFormats.add(cell, results);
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
        m_summary.numberFormats.add(cell, {valueOf(quantities[0]), valueOf(quantities[1])});
        const qint64 thousandths = quantity->value.thousandths();
        m_summary.zeros += thousandths == 0 && !quantity->isRounded ? 1 : 0;
        if (!quantities[0] || !quantities[1] || quantities[0]->value == quantities[1]->value)
            m_summary.largestPlainNumber = std::max(m_summary.largestPlainNumber, std::abs(thousandths));
        m_summary.negatives += thousandths < 0 ? 1 : 0;
        m_summary.fractions += quantity->fractionDigits > 0 ? 1 : 0;
        m_summary.creditMarks += quantity->isMarkedAsCredit ? 1 : 0;
        m_summary.isSequence &=
            quantity->fractionDigits == 0 && (!m_previous || std::abs(thousandths - *m_previous) == 1000);
        m_previous = thousandths;
        if (!quantity->unit.isEmpty())
            ++m_units[quantity->unit.toString()];
        return true;
    }

    ColumnSummary m_summary;
    QMap<QString, qint64> m_units;
    std::optional<qint64> m_previous;
    QString m_lastZero;
    bool m_isNamedDate = false;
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

bool ColumnSummary::isMoney() const
{
    if (!unit.isEmpty())
        return isCurrency(unit);
    return name.phrase.hasAny({Term::Money, Term::Debit, Term::Credit}) && !hasTicks();
}

QList<ColumnSummary> summarizeColumns(const Table &table)
{
    // Columns such as "Weight morning" and "Weight evening" have the same name in two groups.
    static const QRegularExpression partOfDay(
        uR"([\s_(\[-]*((?<!\p{L})(?:morning|noon|midday|afternoon|evening|night|bedtime|am|pm|früh|morgens?|)"
        uR"(mittags?|abends?|nachts?|matin|midi|soir|mañana|tarde|noche|mattina|sera|ochtend|avond)(?!\p{L})|)"
        uR"(아침|점심|저녁|오전|오후|早上|晚上|[朝昼夜晩])[\s_)\]-]*)"_s,
        QRegularExpression::CaseInsensitiveOption);
    QStringList names;
    for (QString name : table.header)
        names += name.replace(partOfDay, u" "_s).trimmed();
    QList<ColumnSummarizer> summarizers;
    QStringList groups;
    for (qsizetype i = 0; i < names.size(); ++i) {
        const QString part = partOfDay.match(table.header[i]).captured(1);
        groups += names.count(names[i]) > 1 && table.header.count(table.header[i]) == 1 ? part : QString();
        summarizers.emplace_back(groups.last().isEmpty() ? table.header[i] : names[i], table.separator);
    }
    QList<bool> isPaymentColumn; // RowParser reads these columns, so they must get no role.
    for (const QString &title : table.header)
        isPaymentColumn += title == partsColumnName || transferColumnUnit(title);
    // An odd step avoids that the sample has only one of several alternating series.
    const qsizetype step = table.rowCount() / minSampleSize * 2 + 1;
    for (qsizetype index = 0; index < table.rowCount(); ++index) {
        const CsvRow row = table.row(index);
        if (!row.isDated && table.hasDatedRows() &&
            !(table.isBetweenDatedRows(index) && row.cell(0).isEmpty()))
            continue;
        // A date on its own line is no evidence that the other columns have gaps.
        const bool isAlone = row.isTooWide || (row.filledCount() == 1 && !row.cell(0).isEmpty());
        for (qsizetype i = 0; i < (isAlone ? 1 : summarizers.size()); ++i)
            summarizers[i].add(isPaymentColumn[i] ? QStringView() : row.cell(i), index % step == 0);
    }
    QList<ColumnSummary> summaries;
    for (ColumnSummarizer &summarizer : summarizers)
        summaries.emplaceBack(summarizer.finish()).group = groups.takeFirst();
    // In Daybook's layout for spreadsheets, the parentheses hold any unit.
    static const QRegularExpression titled(uR"(\A(.+) \((.{1,16})\)\z)"_s);
    for (qsizetype i = 3; i < summaries.size() && summaries[2].name.phrase.has(Term::Tracker); ++i) {
        if (const auto match = titled.match(table.header[i]);
            match.hasMatch() && summaries[i].group.isEmpty())
            summaries[i].name = {match.captured(1), summaries[i].unit = match.captured(2),
                                 Phrase(match.captured(1))};
    }

    return summaries;
}

bool namesTrackers(const QList<ColumnSummary> &columns)
{
    return std::ranges::any_of(columns,
                               [](const ColumnSummary &column) { return column.isNamed({Term::Tracker}); });
}

bool isSpreadsheetExport(const Table &table)
{
    return std::ranges::any_of(table.header, [&table](const QString &title) {
        return ColumnSummarizer(title, table.separator).finish().isNamed({Term::Tracker});
    });
}

QList<int> balanceSigns(const Table &table, const QList<ColumnSummary> &columns, int amount, int balance)
{
    constexpr qsizetype maxRows = 200;
    NumberFormats formats = columns[amount].numberFormats;
    formats.merge(columns[balance].numberFormats);
    const QChar point = allDecimalPoints[formats.best().value_or(0)];
    QList<BalanceRow> rows;
    for (qsizetype i = 0; i < std::min(table.rowCount(), maxRows); ++i) {
        const CsvRow row = table.row(i);
        const auto number = [&](int column) {
            const auto quantity = parseQuantity(row.cell(column), point);
            return quantity ? std::optional(quantity->value) : std::nullopt;
        };
        rows.append({number(amount), number(balance)});
    }
    return signsFromBalance(rows);
}

std::optional<DateOrder> detectDateOrder(const ColumnSummary &column, QDate today)
{
    DateFormats formats = column.dateFormats;
    const std::array<DateRange, 3> &ranges = column.dateRanges;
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
    return best ? allDateOrders[*best] : statedDateOrder(column.name);
}

} // namespace daybook
