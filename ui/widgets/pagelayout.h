#pragma once

#include <DaybookSync/Progress>
#include <DaybookSync/Result>

#include <QColor>
#include <QFont>
#include <QRectF>

#include <functional>
#include <optional>

class QPainter;

namespace daybook {

/// Describes the appearance of text on a page.
struct PageTextStyle
{
    int pixelSize = 12;
    QFont::Weight weight = QFont::Normal;
    QColor color = Qt::black;

    QFont font() const;
    /// Breaks \p text into lines of at most \p width.
    QStringList wrap(const QString &text, qreal width) const;
};

/// A table for PageLayout. All rows have as many cells as there are columns.
struct PageTable
{
    struct Column
    {
        QString title;
        Qt::Alignment alignment = Qt::AlignLeft;
        bool hasBoldLead = false; ///< the text of each cell is bold up to its first line break
    };
    struct Cell
    {
        QString text;
        QColor color = {};                     ///< the normal text color if invalid
        std::optional<int> barPercentage = {}; ///< from 0 to 100; the cell shows a bar and has no text

        /// Returns a cell that marks \p text as below or above the target if \p comparison is not 0.
        static Cell marked(const QString &text, int comparison);
    };

    QString title;
    QList<Column> columns = {};
    QList<QList<Cell>> rows = {};
    QString remark = {}; ///< shown opposite the title
};

/// Arranges blocks and tables from top to bottom on pages of one size, and paints them on any device.
///
/// Lengths are in 1/96 inch. Usable in any thread; a finished layout can be painted in several threads at
/// once.
class PageLayout
{
public:
    using PaintFunction = std::function<void(QPainter &)>;

    explicit PageLayout(const QSizeF &pageSize);

    QSizeF pageSize() const { return m_pageSize; }
    int pageCount() const { return static_cast<int>(m_pages.size()); }
    /// Returns the area for the content of a page.
    QRectF contentRect() const;

    void startPage();
    /// Reserves the next \p height units, on a new page if necessary, and returns that area.
    QRectF allocate(qreal height);
    /// Leaves \p height units empty, or the rest of the page if it is shorter.
    void addSpacing(qreal height) { m_top += height; }
    /// Adds \p paint to the last page.
    void addItem(const PaintFunction &paint);
    /// Adds a line of \p text to the last page, and elides it to the width of \p rect.
    void addText(const QRectF &rect, const QString &text, const PageTextStyle &style,
                 Qt::Alignment alignment = Qt::AlignLeft);
    /// Adds \p text with as many lines as it needs.
    void addParagraph(const QString &text, const PageTextStyle &style);
    /// Adds a \p title and a \p remark opposite it. Starts a new page unless \p keptHeight more units fit.
    void addHeading(const QString &title, const QString &remark, qreal keptHeight);
    /// Adds \p table with wrapped cells, and repeats its header on each page. Splits a row only if it is
    /// taller than half a page. Returns early once \p progress returns true.
    void addTable(const PageTable &table, const Progress &progress = {});

    /// Paints the page with the index \p page.
    void paintPage(QPainter &painter, int page) const;

private:
    QList<qreal> columnWidths(const PageTable &table) const;
    void addRule(const QColor &color);

    QSizeF m_pageSize;
    QColor m_textColor;
    QColor m_mutedColor;
    QList<QList<PaintFunction>> m_pages;
    qreal m_top = 0; ///< the start of the free area of the last page
};

} // namespace daybook
