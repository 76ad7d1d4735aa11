#include "app/cli/texttable.h"

#include "sync/internal/text.h"

#include <QTextBoundaryFinder>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype columnGap = 2;
constexpr qsizetype minElidedWidth = 5;

/// Approximates the classes W and F of Unicode Standard Annex #11, which Qt does not expose.
bool isWideCharacter(char32_t code)
{
    static constexpr std::pair<char32_t, char32_t> ranges[] = {
        {0x1100, 0x115F}, {0x2E80, 0xA4CF}, {0xAC00, 0xD7A3},   {0xF900, 0xFAFF},  {0xFE30, 0xFE6F},
        {0xFF01, 0xFF60}, {0xFFE0, 0xFFE6}, {0x1F1E6, 0x1FAFF}, {0x20000, 0x3FFFD}};
    return std::ranges::any_of(
        ranges, [code](const auto &range) { return range.first <= code && code <= range.second; });
}

/// Returns the length and the width of the longest start of \p text that takes at most \p maxWidth columns.
std::pair<qsizetype, qsizetype> fittingStart(const QString &text, qsizetype maxWidth)
{
    if (std::ranges::all_of(text, [](QChar c) { return c.unicode() < 0x300; })) // The first combining mark
        return {std::min(text.size(), maxWidth), std::min(text.size(), maxWidth)};
    QTextBoundaryFinder finder(QTextBoundaryFinder::Grapheme, text);
    qsizetype length = 0;
    qsizetype width = 0;
    while (finder.toNextBoundary() > 0) {
        const QList<uint> codes = QStringView(text).sliced(length, finder.position() - length).toUcs4();
        constexpr uint emojiSelector = 0xFE0F;
        const qsizetype added = isWideCharacter(codes.first()) || codes.contains(emojiSelector) ? 2 : 1;
        if (added > maxWidth - width)
            break;
        length = finder.position();
        width += added;
    }
    return {length, width};
}

QString elidedCell(const QString &text, qsizetype width)
{
    return displayWidth(text) <= width ? text
                                       : text.left(fittingStart(text, width - 1).first).trimmed() + u'…';
}

/// Returns the parts of \p text that stay on one line. A list is divided only between its items, so that a
/// number keeps its unit.
QStringList unbrokenParts(QString text)
{
    if (text.contains(", "_L1))
        return text.replace(", "_L1, ",\n"_L1).split(u'\n');
    return text.split(u' ', Qt::SkipEmptyParts);
}

QStringList wrappedCell(const QString &text, qsizetype width)
{
    if (displayWidth(text) <= width)
        return {text};
    QStringList lines;
    for (const QStringList parts = unbrokenParts(text); const QString &part : parts) {
        if (!lines.isEmpty() && displayWidth(lines.last()) + displayWidth(part) < width)
            lines.last() += u' ' + part;
        else
            lines += part;
    }
    return lines;
}

qsizetype maxDisplayWidth(const QStringList &texts)
{
    qsizetype width = 0;
    for (const QString &text : texts)
        width = std::max(width, displayWidth(text));
    return width;
}

qsizetype lineWidth(const QList<qsizetype> &widths)
{
    qsizetype total = -columnGap;
    for (const qsizetype width : widths)
        total += width > 0 ? width + columnGap : 0;
    return total;
}

} // namespace

qsizetype displayWidth(const QString &text) { return fittingStart(text, TextTable::unlimitedWidth).second; }

void TextTable::addRow(QStringList cells)
{
    Q_ASSERT(cells.size() == m_columns.size());
    for (QString &cell : cells)
        cell = escapeControlCharacters(toSingleLine(cell));
    m_rows += cells;
}

bool TextTable::fits(qsizetype width) const { return lineWidth(columnWidths(width)) <= width; }

QList<qsizetype> TextTable::columnWidths(qsizetype width) const
{
    QList<qsizetype> widths;
    QList<qsizetype> minimums;
    for (qsizetype index = 0; index < m_columns.size(); ++index) {
        const Column &column = m_columns[index];
        QStringList cells;
        QStringList parts{column.title};
        for (const QStringList &row : m_rows) {
            cells += row[index];
            parts += column.layout == Layout::Wrapped ? unbrokenParts(row[index]) : QStringList{row[index]};
        }
        const qsizetype cellWidth = maxDisplayWidth(cells);
        widths += cellWidth == 0 ? 0 : std::max(cellWidth, displayWidth(column.title));
        minimums += column.layout == Layout::Elided ? std::max(minElidedWidth, displayWidth(column.title))
                                                    : maxDisplayWidth(parts);
    }
    // Wrapping is harder to read than an elided name, so it begins later.
    const auto weightedWidth = [&](qsizetype index) {
        return widths[index] * (m_columns[index].layout == Layout::Elided ? 3 : 2);
    };
    for (qsizetype excess = lineWidth(widths); excess > width; --excess) {
        qsizetype widest = -1;
        for (qsizetype index = 0; index < widths.size(); ++index) {
            if (widths[index] > minimums[index] &&
                (widest < 0 || weightedWidth(index) >= weightedWidth(widest)))
                widest = index;
        }
        if (widest < 0)
            break;
        --widths[widest];
    }
    return widths;
}

QString TextTable::formatRow(const QStringList &cells, const QList<qsizetype> &widths) const
{
    QStringList lines;
    qsizetype start = 0;
    for (qsizetype index = 0; index < cells.size(); ++index) {
        const qsizetype width = widths[index];
        if (width == 0)
            continue;
        const Layout layout = m_columns[index].layout;
        const QStringList parts = layout == Layout::Elided ? QStringList{elidedCell(cells[index], width)}
                                                           : wrappedCell(cells[index], width);
        lines.resize(std::max(lines.size(), parts.size()));
        for (qsizetype line = 0; line < parts.size() && !parts[line].isEmpty(); ++line) {
            const qsizetype indent = layout == Layout::Right ? width - displayWidth(parts[line]) : 0;
            lines[line] += QString(start + indent - displayWidth(lines[line]), u' ') + parts[line];
        }
        start += width + columnGap;
    }
    return lines.join(u'\n') + u'\n';
}

QString TextTable::toString(qsizetype width) const
{
    if (m_rows.isEmpty())
        return {};
    const QList<qsizetype> widths = columnWidths(width);
    QStringList titles;
    for (const Column &column : m_columns)
        titles += toSingleLine(column.title);
    QString text = formatRow(titles, widths);
    for (const QStringList &row : m_rows)
        text += formatRow(row, widths);
    return text;
}

} // namespace daybook
