#pragma once

#include <QStringList>

#include <limits>

namespace daybook {

/// Returns the number of terminal columns that \p text takes. East Asian characters and emoji take two.
qsizetype displayWidth(const QString &text);

/// Lays out rows of text under a header, for a terminal.
class TextTable
{
public:
    enum class Layout {
        Left,
        Right,
        Elided,  ///< left-aligned; a cell that is too long ends with an ellipsis
        Wrapped, ///< left-aligned; a cell that is too long continues on the next lines
    };

    struct Column
    {
        QString title;
        Layout layout = Layout::Left;
    };

    static constexpr qsizetype unlimitedWidth = std::numeric_limits<qsizetype>::max();

    explicit TextTable(QList<Column> columns) : m_columns(std::move(columns)) {}

    /// Appends a row, which has one cell for each column. Line breaks in the \p cells become spaces.
    void addRow(QStringList cells);

    /// Returns true if no line of toString() exceeds \p width.
    bool fits(qsizetype width) const;
    /// Returns the lines, or empty text if there are no rows. Omits the columns whose cells are all empty.
    /// Narrows only the Elided and Wrapped columns to fit \p width, so a number is never cut off.
    QString toString(qsizetype width = unlimitedWidth) const;

private:
    QList<qsizetype> columnWidths(qsizetype width) const; ///< 0 for an omitted column
    QString formatRow(const QStringList &cells, const QList<qsizetype> &widths) const;

    QList<Column> m_columns;
    QList<QStringList> m_rows;
};

} // namespace daybook
