#include "ui/widgets/pagelayout.h"

#include "sync/internal/widgets/themedicon.h"
#include "ui/presentation/theme.h"
#include "ui/widgets/printabletext.h"

#include <QHash>
#include <QPainter>
#include <QSet>
#include <QTextLayout>

#include <algorithm>
#include <numeric>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr QMarginsF pageMargins(60, 56, 60, 72);
constexpr int tableTextSize = 11;
constexpr qreal tableLineHeight = 15;
constexpr qreal tableRowPadding = 3;
constexpr qreal tableColumnGap = 18;
constexpr qreal maxColumnPadding = 48; ///< keeps the columns of a narrow table together
constexpr qreal tableBarWidth = 120;
constexpr qreal tableBarHeight = 7;

PageTextStyle leadStyleOf(const PageTable::Column &column)
{
    return {tableTextSize, column.hasBoldLead ? QFont::Bold : QFont::Normal};
}

PageLayout::PaintFunction pageTextItem(const QRectF &rect, const QString &text, const PageTextStyle &style,
                                       Qt::Alignment alignment)
{
    return [=](QPainter &painter) {
        painter.setFont(style.font());
        painter.setPen(style.color);
        // Position the baseline explicitly, because a fallback font can have another height.
        qreal indent = 0;
        if (alignment == Qt::AlignRight)
            indent = rect.width() - QFontMetricsF(style.font()).horizontalAdvance(text);
        drawPrintableText(painter, QPointF(rect.left() + indent, rect.center().y() + style.pixelSize * 0.36),
                          text);
    };
}

PageLayout::PaintFunction pageBarItem(const QRectF &rect, int percentage, const QColor &color)
{
    const QRectF track(rect.left(), rect.center().y() - tableBarHeight / 2, rect.width(), tableBarHeight);
    return [track, percentage, color](QPainter &painter) {
        painter.fillRect(track, QColor(0xe3, 0xe7, 0xe7));
        painter.fillRect(QRectF(track.topLeft(), QSizeF(track.width() * percentage / 100, track.height())),
                         color);
    };
}

} // namespace

PageTable::Cell PageTable::Cell::marked(const QString &text, int comparison)
{
    static const QColor color = severityColor(Severity::Warning, lightPalette());
    if (comparison == 0)
        return {text};
    const QString arrow = comparison > 0 ? u"▲\u00a0"_s : u"▼\u00a0"_s;
    return {arrow + text, color};
}

QFont PageTextStyle::font() const
{
    // With a pixel size and without hinting, text has the same width on every device.
    QFont result;
    result.setPixelSize(pixelSize);
    result.setWeight(weight);
    result.setHintingPreference(QFont::PreferNoHinting);
    return result;
}

QStringList PageTextStyle::wrap(const QString &text, qreal width) const
{
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    QTextLayout layout(QString(text).replace(u'\n', QChar::LineSeparator), font());
    layout.setTextOption(option);
    layout.beginLayout();
    QStringList lines;
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(width);
        lines += text.mid(line.textStart(), line.textLength()).trimmed();
    }
    layout.endLayout();
    return lines;
}

PageLayout::PageLayout(const QSizeF &pageSize)
    : m_pageSize(pageSize),
      m_textColor(lightPalette().text().color()),
      m_mutedColor(lightPalette().placeholderText().color())
{
}

QRectF PageLayout::contentRect() const { return QRectF({}, m_pageSize).marginsRemoved(pageMargins); }

void PageLayout::startPage()
{
    m_pages.emplaceBack();
    m_top = contentRect().top();
}

QRectF PageLayout::allocate(qreal height)
{
    if (m_top + height > contentRect().bottom())
        startPage();
    return {contentRect().left(), std::exchange(m_top, m_top + height), contentRect().width(), height};
}

void PageLayout::addItem(const PaintFunction &paint) { m_pages.last().append(paint); }

void PageLayout::addText(const QRectF &rect, const QString &text, const PageTextStyle &style,
                         Qt::Alignment alignment)
{
    addItem(pageTextItem(rect, QFontMetricsF(style.font()).elidedText(text, Qt::ElideRight, rect.width()),
                         style, alignment));
}

void PageLayout::addRule(const QColor &color)
{
    addItem([line = QRectF(contentRect().left(), m_top, contentRect().width(), 0.7),
             color](QPainter &painter) { painter.fillRect(line, color); });
}

void PageLayout::addParagraph(const QString &text, const PageTextStyle &style)
{
    for (const QString &line : style.wrap(text, contentRect().width() - 4))
        addText(allocate(style.pixelSize + 5), line, style);
}

void PageLayout::addHeading(const QString &title, const QString &remark, qreal keptHeight)
{
    constexpr qreal height = 24;
    if (m_top > contentRect().top())
        addSpacing(16);
    if (m_top + height + keptHeight > contentRect().bottom())
        startPage();
    const QRectF rect = allocate(height);
    const PageTextStyle titleStyle{13, QFont::Bold, m_textColor};
    const PageTextStyle remarkStyle{10, QFont::Normal, m_mutedColor};
    addText(rect, title, titleStyle);
    const qreal width = QFontMetricsF(titleStyle.font()).horizontalAdvance(title) + tableColumnGap +
                        QFontMetricsF(remarkStyle.font()).horizontalAdvance(remark);
    if (width <= rect.width())
        addText(rect, remark, remarkStyle, Qt::AlignRight);
    else
        addParagraph(remark, remarkStyle);
}

/// Returns the widths of the columns. If the text does not fit, the widest columns shrink to one width.
QList<qreal> PageLayout::columnWidths(const PageTable &table) const
{
    QList<qreal> widths;
    QList<qreal> compactWidths; // With wrapped titles.
    for (qsizetype column = 0; column < table.columns.size(); ++column) {
        const QFontMetricsF metrics(leadStyleOf(table.columns[column]).font());
        const auto widthOf = [&metrics](const auto &texts) {
            qreal width = 0;
            for (const QString &text : texts) {
                for (const QString &line : text.split(u'\n'))
                    width = std::max(width, metrics.horizontalAdvance(line) + 2);
            }
            return width;
        };
        const QString &title = table.columns[column].title;
        QSet<QString> texts;
        qreal barWidth = 0;
        for (const auto &row : table.rows) {
            texts.insert(row[column].text);
            if (row[column].barPercentage)
                barWidth = tableBarWidth;
        }
        compactWidths += std::max({barWidth, widthOf(texts), widthOf(title.split(u' '))});
        widths += std::max(compactWidths.last(), widthOf(QStringList{title}));
    }
    auto columnCount = static_cast<qreal>(widths.size());
    qreal available = contentRect().width() - tableColumnGap * (columnCount - 1);
    if (std::reduce(widths.begin(), widths.end()) > available)
        widths = compactWidths;
    if (const qreal spare = available - std::reduce(widths.begin(), widths.end()); spare >= 0) {
        for (qreal &width : widths)
            width += std::min(spare / columnCount, maxColumnPadding);
        return widths;
    }
    QList<qreal> ascending = widths;
    std::ranges::sort(ascending);
    for (const qreal width : ascending) {
        if (columnCount <= 1 || width * columnCount > available)
            break;
        available -= width;
        --columnCount;
    }
    for (qreal &width : widths)
        width = std::min(width, available / columnCount);
    return widths;
}

void PageLayout::addTable(const PageTable &table, const Progress &progress)
{
    const QList<qreal> widths = columnWidths(table);
    QList<QHash<QString, QStringList>> wrappedTexts(widths.size()); // Most columns repeat their texts.
    const auto linesOf = [&](const QList<PageTable::Cell> &row, qsizetype column) {
        QStringList &lines = wrappedTexts[column][row[column].text];
        if (lines.isEmpty())
            lines = leadStyleOf(table.columns[column]).wrap(row[column].text, widths[column]);
        return lines;
    };
    const auto lineCountOf = [&](const QList<PageTable::Cell> &row) {
        qsizetype count = 1;
        for (qsizetype column = 0; column < row.size(); ++column)
            count = std::max(count, linesOf(row, column).size());
        return count;
    };
    QList<PageTable::Cell> header;
    for (const PageTable::Column &column : table.columns)
        header.append({column.title, m_mutedColor});
    const auto weightOf = [&](const QList<PageTable::Cell> &row, qsizetype column, qsizetype line) {
        if (!table.columns[column].hasBoldLead || &row == &header)
            return QFont::Normal;
        const QString lead = row[column].text.section(u'\n', 0, 0);
        const bool isLead = line < leadStyleOf(table.columns[column]).wrap(lead, widths[column]).size();
        return isLead ? QFont::Bold : QFont::Normal;
    };
    const auto addLine = [&](const QList<PageTable::Cell> &row, qsizetype line) {
        QRectF rect = allocate(tableLineHeight);
        for (qsizetype column = 0; column < row.size(); ++column) {
            rect.setWidth(widths[column]);
            const QColor color = row[column].color.isValid() ? row[column].color : m_textColor;
            if (const QString text = linesOf(row, column).value(line); !text.isEmpty())
                addItem(pageTextItem(rect, text, {tableTextSize, weightOf(row, column, line), color},
                                     table.columns[column].alignment));
            if (const auto &percentage = row[column].barPercentage; percentage && line == 0)
                addItem(pageBarItem(rect, *percentage, color));
            rect.translate(widths[column] + tableColumnGap, 0);
        }
    };
    const auto addHeader = [&](qreal keptHeight) {
        addHeading(table.title, table.remark, keptHeight);
        addSpacing(tableRowPadding);
        for (qsizetype line = 0; line < lineCountOf(header); ++line)
            addLine(header, line);
        addSpacing(tableRowPadding + 1);
        addRule(m_mutedColor);
    };
    const auto makeRoom = [&](qreal height) {
        if (m_top + height <= contentRect().bottom())
            return;
        startPage();
        addHeader(0);
        addSpacing(tableRowPadding);
    };

    constexpr qsizetype rowsKeptWithHeader = 4;
    const auto keptLines =
        static_cast<qreal>(lineCountOf(header) + std::min(table.rows.size(), rowsKeptWithHeader));
    addHeader(keptLines * (tableLineHeight + tableRowPadding * 2));
    for (const auto &row : table.rows) {
        if (progress.isCanceled())
            return;
        const qsizetype lineCount = lineCountOf(row);
        addSpacing(tableRowPadding);
        if (const qreal height = static_cast<qreal>(lineCount) * tableLineHeight;
            height < contentRect().height() / 2)
            makeRoom(height);
        for (qsizetype line = 0; line < lineCount; ++line) {
            makeRoom(tableLineHeight);
            addLine(row, line);
        }
        addSpacing(tableRowPadding);
        addRule(0xe3e7e7);
    }
}

void PageLayout::paintPage(QPainter &painter, int page) const
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    for (const PaintFunction &paint : m_pages[page])
        paint(painter);
    painter.restore();
}

} // namespace daybook
