#include "models/io/csv/tablefinder.h"

#include "models/io/csv/numberparser.h"
#include "models/io/datetimeparser.h"
#include "models/io/timeresolver.h"
#include "models/io/vocabulary.h"

#include <QMap>
#include <QRegularExpression>

#include <algorithm>
#include <span>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr qsizetype separatorSampleSize = 32'768;
/// A table above the main table with more rows is never a summary.
constexpr qsizetype maxSummaryRows = 4;

/// A row together with the types of its cells.
struct TypedRow
{
    const CsvRow *row = nullptr;
    bool hasDate = false;
    bool hasTimeOfDay = false;
    bool hasNumber = false;

    bool isDated() const { return hasDate || hasTimeOfDay; }
    bool isEntry() const { return isDated() && hasNumber; }
    /// A time of day can name a column, as in a table with one column per hour.
    bool canBeHeader() const { return !hasDate && !hasNumber && row->cells.size() > 1; }
};

using TypedRows = std::span<const TypedRow>;

TypedRow typeOf(const CsvRow &row)
{
    TypedRow typed{&row};
    for (qsizetype i = 0; i < row.cells.size() && !(typed.hasDate && typed.hasNumber); ++i) {
        const QStringView cell = row.cell(i);
        if (std::ranges::none_of(cell, [](QChar c) { return c.isDigit(); }))
            continue;
        const auto time = typed.hasDate ? std::nullopt : ParsedDateTime::parse(cell);
        if (!typed.hasDate && ((time && time->hasValidDate()) || ParsedDateTime::parseEpoch(cell)))
            typed.hasDate = true;
        else if (time && !time->hasDate)
            typed.hasTimeOfDay = true;
        else if (isNumberText(cell) || !splitNumbers(cell).isEmpty() || parseDuration(cell))
            typed.hasNumber = true;
    }
    typed.hasNumber |= typed.hasDate && typed.hasTimeOfDay; // The time of day may be a duration.
    return typed;
}

QStringList cellTexts(const CsvRow &row)
{
    QStringList texts;
    for (const QStringView cell : row.cells)
        texts += cell.trimmed().toString();
    return texts;
}

QStringView withoutBrackets(QStringView text)
{
    return text.size() > 2 && (text.startsWith(u'(') || text.startsWith(u'[')) ? text.sliced(1).chopped(1)
                                                                               : text;
}

/// Returns true if \p row is a second header row that has the units of the columns.
bool isUnitRow(const TypedRow &typed)
{
    const auto count = std::ranges::count_if(
        typed.row->cells, [](QStringView cell) { return isUnit(withoutBrackets(cell.trimmed())); });
    return typed.canBeHeader() && count * 2 >= typed.row->filledCount() &&
           !Phrase(typed.row->cell(0)).hasAny({Term::Date, Term::TimeOfDay});
}

/// Returns the index of the row in \p candidates that suits a table with \p width columns best, or -1.
qsizetype findHeader(TypedRows candidates, qsizetype width)
{
    qsizetype best = -1;
    std::tuple<bool, qsizetype> bestScore;
    for (qsizetype i = 0; i < std::ssize(candidates); ++i) {
        const TypedRow &typed = candidates[size_t(i)];
        const auto score =
            std::tuple(std::abs(typed.row->cells.size() - width) <= 1, typed.row->filledCount());
        if (typed.canBeHeader() && (best < 0 || (score >= bestScore && !isUnitRow(typed)))) {
            best = i;
            bestScore = score;
        }
    }
    return best;
}

/// Returns the valid text that \p rows state for \p term: in a cell such as `Units: kg`, or beside or below a
/// cell such as `Unit`.
QString findStated(const QList<const CsvRow *> &rows, Term term, bool (*isValid)(QStringView))
{
    for (qsizetype i = 0; i < rows.size(); ++i) {
        for (qsizetype column = 0; column < rows[i]->cells.size(); ++column) {
            const QStringView cell = rows[i]->cell(column);
            const qsizetype colon = cell.indexOf(u':');
            if (!Phrase(cell.left(colon)).has(term))
                continue;
            for (const QStringView text : {cell.sliced(colon + 1).trimmed(), rows[i]->cell(column + 1),
                                           i + 1 < rows.size() ? rows[i + 1]->cell(column) : QStringView()}) {
                if (isValid(text) && !Phrase(text).has(term))
                    return text.toString();
            }
        }
    }
    return {};
}

QString timeColumnName(const CsvTable &table)
{
    const auto name = std::ranges::find_if(table.header, [](const QString &text) {
        return Phrase(text).hasAny({Term::Date, Term::TimeOfDay});
    });
    return name == table.header.end() ? QString() : *name;
}

/// Returns true if \p table describes the \p next table, as the account and the period of a statement do.
/// Tables of equal rank have the same name for their time column.
bool isSummaryOf(const CsvTable &table, const CsvTable &next)
{
    const QString name = timeColumnName(table);
    const qsizetype limit = name.isEmpty() ? maxSummaryRows : std::min<qsizetype>(1, next.datedRows.size());
    return table.datedRows.size() <= limit && (name.isEmpty() || name != timeColumnName(next));
}

void measureWidth(CsvTable &table)
{
    const QList<const CsvRow *> &rows = table.datedRows.isEmpty() ? table.rows : table.datedRows;
    QMap<qsizetype, qsizetype> counts;
    for (const CsvRow *row : rows) {
        if (row->filledCount() > 1)
            ++counts[row->cells.size()];
    }
    table.usualWidth =
        counts.isEmpty() ? table.header.size() : std::max_element(counts.begin(), counts.end()).key();
    if (table.headerLine == 0)
        table.header.resize(std::max<qsizetype>(table.usualWidth, 1));
    qsizetype shortCount = 0;
    for (const auto &[width, count] : counts.asKeyValueRange())
        shortCount += width < table.header.size() ? count : 0;
    table.isRagged = shortCount > 1 && shortCount * 4 > rows.size();
}

class TableFinder
{
public:
    CsvLayout find(const QList<CsvRow> &rows)
    {
        for (const CsvRow &row : rows) {
            m_pending.push_back(typeOf(row));
            if (m_pending.back().isEntry()) {
                ++m_layout.entryRowCount;
                assignPending(row.cells.size());
            }
        }
        if (m_layout.tables.isEmpty() && !rows.isEmpty())
            assignPending(rows.last().cells.size());
        if (!m_layout.tables.isEmpty())
            appendFooter(m_pending);

        QList<CsvTable> tables;
        for (qsizetype i = 0; i < m_layout.tables.size(); ++i) {
            CsvTable &table = m_layout.tables[i];
            if (tables.isEmpty() && i + 1 < m_layout.tables.size() &&
                isSummaryOf(table, m_layout.tables[i + 1])) {
                if (table.headerLine > 0)
                    m_layout.otherRows +=
                        &*std::ranges::lower_bound(rows, table.headerLine, {}, &CsvRow::line);
                m_layout.otherRows += table.rows;
                continue;
            }
            measureWidth(table);
            tables += std::move(table);
        }
        m_layout.tables = tables;
        std::ranges::sort(m_layout.otherRows);
        const QList<const CsvRow *> preamble = m_layout.otherRows.mid(0, 50);
        const QString zone = findStated(preamble, Term::Zone,
                                        [](QStringView text) { return parseTimeZoneName(text).isValid(); });
        for (CsvTable &table : m_layout.tables) {
            table.unit = tables.size() == 1 ? findStated(preamble, Term::Unit, isUnit) : QString();
            table.zone = zone;
        }
        return m_layout;
    }

private:
    /// Assigns the pending rows to the current table or a new table with \p width columns.
    void assignPending(qsizetype width)
    {
        TypedRows rows = m_pending;
        // Without any entries, the header is the last row that can be one before the first row that cannot.
        const auto firstData = std::ranges::find_if(rows, [this](const TypedRow &typed) {
            return typed.isEntry() ||
                   (m_layout.entryRowCount == 0 && !typed.canBeHeader() && typed.row->filledCount() > 1);
        });
        const qsizetype header = findHeader({rows.begin(), firstData}, width);
        if (header >= 0 && (m_layout.tables.isEmpty() || startsTable(rows, size_t(header)))) {
            appendFooter(rows.first(size_t(header)));
            rows = rows.subspan(size_t(header));
            CsvTable &table = m_layout.tables.emplace_back();
            table.headerLine = rows.front().row->line;
            table.header = cellTexts(*rows.front().row);
            rows = rows.subspan(1);
            if (!rows.empty() && isUnitRow(rows.front())) {
                for (qsizetype i = 0; i < table.header.size(); ++i) {
                    if (const QStringView unit = withoutBrackets(rows.front().row->cell(i)); !unit.isEmpty())
                        table.header[i] += u" (%1)"_s.arg(unit);
                }
                rows = rows.subspan(1);
            }
        } else if (m_layout.tables.isEmpty()) {
            const auto first =
                std::ranges::find(rows, width, [](const TypedRow &typed) { return typed.row->cells.size(); });
            const auto start = std::min(first, std::ranges::find_if(rows, [](const TypedRow &typed) {
                                            return typed.hasDate && typed.row->filledCount() == 1;
                                        }));
            appendFooter({rows.begin(), start});
            rows = {start, rows.end()};
            m_layout.tables.emplace_back();
        }
        append(rows);
        m_pending.clear();
    }

    /// Distinguishes a new header from a damaged row and from a repetition of the current header.
    bool startsTable(TypedRows rows, size_t index) const
    {
        const CsvRow &row = *rows[index].row;
        const QStringList &current = m_layout.tables.last().header;
        if (!rows[index].canBeHeader() || (rows[index].hasTimeOfDay && row.cell(0) != current.value(0)) ||
            row.filledCount() < 2 || cellTexts(row) == current)
            return false;
        const bool followsTitle = index > 0 && rows[index - 1].row->filledCount() == 1;
        return row.followsEmptyRow || followsTitle || std::ranges::any_of(row.cells, [](QStringView cell) {
                   return Phrase(cell).hasAny({Term::Date, Term::TimeOfDay});
               });
    }

    /// Appends \p rows to the current table, up to the start of a table without dates.
    void appendFooter(TypedRows rows)
    {
        size_t end = m_layout.tables.isEmpty() ? 0 : rows.size();
        for (size_t i = end; i > 0 && !rows[i - 1].hasDate; --i)
            end = startsTable(rows, i - 1) ? i - 1 : end;
        append(rows.first(end));
        for (const TypedRow &typed : rows.subspan(end))
            m_layout.otherRows += typed.row;
    }

    void append(TypedRows rows)
    {
        for (const TypedRow &typed : rows) {
            m_layout.tables.last().rows += typed.row;
            if (typed.isDated())
                m_layout.tables.last().datedRows += typed.row;
        }
    }

    CsvLayout m_layout;
    std::vector<TypedRow> m_pending; ///< the rows since the last entry
};

} // namespace

bool CsvTable::isTooWide(const CsvRow &row) const
{
    // An additional empty cell is harmless only if the other rows have it too.
    return row.cells.size() > header.size() &&
           (row.cells.size() > usualWidth ||
            std::any_of(row.cells.begin() + header.size(), row.cells.end(),
                        [](QStringView cell) { return !cell.trimmed().isEmpty(); }));
}

CsvLayout findTables(const QList<CsvRow> &rows) { return TableFinder().find(rows); }

QChar detectSeparator(const QString &text)
{
    QChar best;
    std::tuple<bool, qsizetype, qsizetype> bestScore;
    for (const QChar separator : {u',', u';', u'\t', u'|'}) {
        const CsvDocument document(text.left(separatorSampleSize), separator);
        const CsvLayout layout = findTables(document.rows());
        const bool hasHeader = std::ranges::any_of(layout.tables, &CsvTable::headerLine);
        const auto score = std::tuple(hasHeader && layout.entryRowCount > 0, layout.entryRowCount,
                                      layout.tables.isEmpty() ? 0 : layout.tables.first().header.size());
        if (best.isNull() || score > bestScore) {
            best = separator;
            bestScore = score;
        }
    }
    return best;
}

} // namespace daybook
