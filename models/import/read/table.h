#pragma once

#include "models/import/read/csvreader.h"

#include <QHash>

namespace daybook {

/// A header and the rows below it. Every reader converts its format to tables of text.
///
/// The rows are stored as UTF-8, because a table can have millions of them.
class Table
{
public:
    /// A row that replaces or withdraws the row with another id, which can be in an earlier file.
    struct Correction
    {
        QString id;
        bool isWithdrawal = false;
    };

    QString name;       ///< unique in its file
    int fileIndex = 0;  ///< the position of its member in an archive
    QString part;       ///< the sheet or array of that file to which the line numbers refer
    QString fileName;   ///< without a folder; for a member of an archive, the name of the member
    QStringList header; ///< has an element for each column, which is empty if the column has no name
    QString unit;       ///< a unit that the lines above the header state
    QString zone;       ///< a time zone that the lines above the header state
    QString account;    ///< an account number that the lines above the header state
    QChar separator = u',';
    bool isRagged = false;   ///< many rows omit empty cells at their end
    bool isOptional = false; ///< one of many data types; imported only if it is selected or has a profile
    /// If not 0, the table is incomplete, and must be selected and read again before it can be imported.
    qint64 omittedRowCount = 0;
    QHash<qsizetype, Correction> corrections; ///< by row

    void append(const CsvRow &source);
    void append(qint64 line, const QStringList &cells);
    qsizetype rowCount() const { return m_rows.size(); }
    CsvRow row(qsizetype index) const; ///< the result owns its text
    /// Returns true if rows with a date precede and follow the row \p index.
    bool isBetweenDatedRows(qsizetype index) const { return index > m_firstDated && index < m_lastDated; }
    bool hasDatedRows() const { return m_firstDated >= 0; }

    bool hasHeader() const { return header.count(QString()) < header.size(); }
    QString titleOf(int column) const; ///< the name of \p column, or else its number
    QString signature() const;         ///< a hash of the header; empty if there is no header

private:
    struct Position
    {
        quint32 end;
        quint32 line : 29;
        quint32 hasUnmatchedQuote : 1;
        quint32 isTooWide : 1;
        quint32 isDated : 1;
    };

    QByteArray m_text; ///< the cells of a row are separated by U+0000
    QList<Position> m_rows;
    qsizetype m_firstDated = -1;
    qsizetype m_lastDated = -1;
};

} // namespace daybook
