#include "models/import/suggest/notation.h"

#include "models/import/apply/rowparser.h"
#include "models/import/apply/timereader.h"
#include "models/import/parsers/numberparser.h"
#include "models/import/read/table.h"

#include <QCoreApplication>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Provides the translation context.
struct Notation
{
    Q_DECLARE_TR_FUNCTIONS(Notation)
};

int columnWith(const ImportProfile &profile, ColumnRole role)
{
    const auto rule = std::ranges::find(profile.columns, role, &ColumnRule::role);
    return rule == profile.columns.end() ? -1 : rule->column;
}

int dateColumn(const ImportProfile &profile)
{
    const int column = columnWith(profile, ColumnRole::Time);
    return column >= 0 ? column : columnWith(profile, ColumnRole::Year);
}

int firstValueColumn(const ImportProfile &profile)
{
    const auto rule = std::ranges::find_if(profile.columns, isValueRole, &ColumnRule::role);
    return rule == profile.columns.end() ? -1 : rule->column;
}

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

/// Returns true if the second day of \p table is before the first.
bool isNewestFirst(const Table &table, const ImportProfile &profile)
{
    TimeReader reader(profile, {});
    QDate first;
    for (qsizetype i = 0; i < table.rowCount(); ++i) {
        const auto time = reader.read(table.row(i));
        const QDate day = time ? EntryTime(time->recordedAt).date() : first;
        if (first.isValid() && day != first)
            return day < first;
        first = day;
    }
    return false;
}

std::optional<ImportQuestion> detectDecimalPoint(const Table &table, const QList<ColumnSummary> &columns,
                                                 ImportProfile &profile)
{
    NumberFormats numbers;
    for (const ColumnRule &rule : std::as_const(profile.columns)) {
        if (rule.describesValue() || rule.role == ColumnRole::Balance)
            numbers.merge(columns[rule.column].numberFormats);
    }
    std::optional<QChar> &point = profile.format.decimalPoint;
    if (numbers.parsedCount[0] != numbers.parsedCount[1])
        point = allDecimalPoints[*numbers.best()];
    // Where commas separate the cells, a point does not separate groups of digits.
    else if (!point && table.separator == u',' && numbers.ambiguousExample.contains(u'.'))
        point = u'.';
    if (point || numbers.best())
        return {};
    return ImportQuestion{ImportQuestion::Topic::DecimalPoint,
                          Notation::tr("The number “%1” is ambiguous.").arg(numbers.ambiguousExample),
                          {{Notation::tr("1,234.5"), {.format = {.decimalPoint = u'.'}}},
                           {Notation::tr("1.234,5"), {.format = {.decimalPoint = u','}}}}};
}

/// A known \p order stays, unless another one reads more dates.
std::optional<ImportQuestion> completeDateOrder(const ColumnSummary &dates, QDate today,
                                                std::optional<DateOrder> &order)
{
    const auto &counts = dates.dateFormats.parsedCount;
    if ((dates.isoDates == dates.dates && !(dates.hasNumberDates() && dates.sixDigitDates > 0)) ||
        (order && counts[size_t(*order)] == std::ranges::max(counts)))
        return {};
    order = detectDateOrder(dates, today);
    if (order)
        return {};
    return ImportQuestion{
        ImportQuestion::Topic::DateOrder,
        Notation::tr("The date “%1” is ambiguous.").arg(dates.dateFormats.ambiguousExample),
        {{Notation::tr("Day, Month, Year"), {.format = {.dateOrder = DateOrder::DayFirst}}},
         {Notation::tr("Month, Day, Year"), {.format = {.dateOrder = DateOrder::MonthFirst}}},
         {Notation::tr("Year, Month, Day"), {.format = {.dateOrder = DateOrder::YearFirst}}}}};
}

ImportQuestion yearQuestion(QDate today)
{
    constexpr int offeredYears = 6;
    ImportQuestion question{ImportQuestion::Topic::Year,
                            Notation::tr("The dates have no year. In which year is the first row?")};
    for (int year = today.year(); year > today.year() - offeredYears; --year)
        question.answers.append({QString::number(year), {.year = year}});
    return question;
}

QString statedZone(const Table &table, const ImportProfile &profile)
{
    for (const ColumnRole role : {ColumnRole::TimeOfDay, ColumnRole::Time}) {
        const QString name = table.header.value(columnWith(profile, role));
        if (deniesUtc(name)) // A saved profile can have taken its zone from this name.
            return profile.format.timeZone == zoneInColumnName(name) ? QString() : profile.format.timeZone;
        if (const QString zone = zoneInColumnName(name); !zone.isEmpty())
            return zone;
    }
    return table.zone.isEmpty() || profile.find(ColumnRole::Zone) ? profile.format.timeZone : table.zone;
}

QList<RowFilter> findFailedPayments(const Table &table, const QList<ColumnSummary> &columns)
{
    QList<RowFilter> filters;
    for (int column = 0; column < columns.size(); ++column) {
        QSet<QString> states;
        if (!columns[column].isNamed({Term::Status}) || !columns[column].isText())
            continue;
        for (qsizetype i = 0; i < table.rowCount(); ++i) {
            if (const QString state = table.row(i).cell(column).toString();
                !states.contains(state) && Phrase(*states.insert(state)).has(Term::Failed))
                filters.append({table.header[column], state, SkippedRow::Reason::FailedPayment});
        }
    }
    return filters;
}

} // namespace

bool hasDayFractions(const ColumnSummary &column)
{
    // A number such as 0.45 can also be 45 minutes after midnight.
    static const QRegularExpression clockTime(uR"(\A0([.,][0-5]\d)?\z)"_s);
    return column.filled > 0 && column.allTextsMatch([](const QString &text) {
        return ParsedDateTime::parseDayFraction(text).has_value();
    }) && !column.allTextsMatch([](const QString &text) { return text.contains(clockTime); });
}

std::optional<ImportQuestion> detectNotation(const Table &table, const QList<ColumnSummary> &columns,
                                             const CsvFormat &chosen, QDate today, ImportProfile &profile)
{
    for (const QList<ColumnRule> rules = profile.columns + profile.identity; const ColumnRule &rule : rules) {
        if (rule.role != ColumnRole::Ignored && rule.role != ColumnRole::Direction)
            profile.missing += columns[rule.column].missingTexts;
    }
    profile.missing.removeDuplicates();
    CsvFormat &format = profile.format;
    format.timeZone = chosen.timeZone.isEmpty() ? statedZone(table, profile) : chosen.timeZone;
    if (!chosen.timeZone.isNull())
        format.zones.clear();
    format.zones.insert(chosen.zones);
    const ColumnSummary times = columns.value(columnWith(profile, ColumnRole::TimeOfDay));
    profile.hasDayFractions = hasDayFractions(times);

    const ColumnSummary dates = columns.value(columnWith(profile, ColumnRole::Time));
    using enum ImportProfile::NumberDates;
    if (dates.hasNumberDates())
        profile.numberDates = dates.sixDigitDates > 0 ? SixDigits : DayNumbers;
    std::optional<ImportQuestion> question;
    if (chosen.dateOrder)
        format.dateOrder = chosen.dateOrder;
    else
        question = completeDateOrder(dates, today, format.dateOrder);
    if (dates.yearlessDates == 0)
        profile.year = 0;
    else if (dates.isMostly(dates.yearlessDates) && profile.year == 0 && !profile.find(ColumnRole::Year))
        question = yearQuestion(today);
    if (chosen.decimalPoint)
        format.decimalPoint = chosen.decimalPoint;
    else if (const auto open = detectDecimalPoint(table, columns, profile))
        question = open;
    return question;
}

QList<RowFilter> findOtherRows(const Table &table, const QList<ColumnSummary> &columns,
                               const ImportProfile &profile)
{
    constexpr qsizetype maxFilters = 100;
    const int value = firstValueColumn(profile);
    const int time = dateColumn(profile);
    const bool isMoney = columns[value].isMoney() || profile.spendingSign != 0;
    QList<RowFilter> filters = isMoney ? findFailedPayments(table, columns) : QList<RowFilter>();
    double subtotal = 0;
    qint64 subtotalRows = 0;
    std::optional<double> balance; // Known after a row with the opening balance.
    for (qsizetype index = 0; index < table.rowCount() && filters.size() < maxFilters; ++index) {
        const CsvRow row = table.row(index);
        const auto cell = parseQuantity(row.cell(value), profile.format.decimalPoint.value_or(u'.'));
        const double number = cell ? double(cell->value.thousandths()) : 0;
        const bool isSum = subtotalRows > 1 && number == subtotal && number != 0;
        const bool isUndated = !row.isDated && table.hasDatedRows();
        const auto named = std::ranges::find_if(row.cells, [&](QStringView text) {
            return (isUndated && Phrase(text).hasAny(
                                     {Term::Total, Term::Statistic, Term::Balance, Term::CarriedBalance})) ||
                   (isSum && Phrase(text).has(Term::Total)) ||
                   (isMoney && !table.isBetweenDatedRows(index) && Phrase(text).has(Term::CarriedBalance));
        });
        // In an unknown language, a total and a closing balance are recognized by their value.
        const bool isLast = index + 1 == table.rowCount();
        const bool isBalance =
            number == balance && (isLast || std::ranges::any_of(row.cells, [](QStringView text) {
                                      return Phrase(text).has(Term::Balance);
                                  }));
        const bool isTotal = (named != row.cells.end() && std::ranges::any_of(row.cells, isNumberText)) ||
                             (isUndated && isSum && (subtotalRows > 2 || isLast)) || isBalance;
        if (isTotal && isMoney && index == 0)
            balance = number;
        else if (balance && !isTotal)
            *balance += number;
        subtotal = isTotal ? 0 : subtotal + number;
        subtotalRows = isTotal ? 0 : subtotalRows + 1;
        if (!isTotal)
            continue;
        // A payee can be named "Total", so only a word in place of the date applies to other rows too.
        RowFilter filter{{}, row.excerpt(table.separator), SkippedRow::Reason::Summary};
        if (isUndated && named != row.cells.end() && named - row.cells.begin() == time &&
            !table.header[time].isEmpty())
            filter = {table.header[time], named->trimmed().toString(), SkippedRow::Reason::Summary};
        if (!filters.contains(filter))
            filters += filter;
    }
    return filters;
}

void suggestInheritedDates(const Table &table, const QList<ColumnSummary> &columns, ImportProfile &profile)
{
    const int value = firstValueColumn(profile);
    const int time = dateColumn(profile);
    const RowParser parser(table, profile);
    constexpr qsizetype maxSampleSize = 1000;
    const qsizetype sampleSize = std::min(table.rowCount(), maxSampleSize);
    qint64 undatedCount = 0;
    for (qsizetype index = 0; index < sampleSize; ++index) {
        const CsvRow row = table.row(index);
        const bool isInside =
            row.isDated || !table.hasDatedRows() || (index > 0 && index + 1 < table.rowCount());
        // A pending payment has no date of its booking yet, but has another date.
        if (row.cell(time).isEmpty() && !row.cell(value).isEmpty() && isInside && !parser.filter(row) &&
            std::ranges::none_of(row.cells, isDateText))
            ++undatedCount;
    }
    constexpr qint64 maxRowsPerUndatedRow = 10;
    profile.inheritsDate = (undatedCount > 0 && undatedCount * maxRowsPerUndatedRow >= sampleSize) ||
                           columns[time].timesOfDay > 0;
    profile.passesMidnight = profile.inheritsDate && !isNewestFirst(table, profile);
}

} // namespace daybook
