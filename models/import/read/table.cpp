#include "models/import/read/table.h"

#include <QCryptographicHash>

namespace daybook {

void Table::append(const CsvRow &source)
{
    QString text;
    for (const QStringView cell : source.cells) {
        const qsizetype start = text.size();
        text += cell;
        if (cell.contains(QChar()))
            text = text.first(start) + cell.toString().remove(QChar());
        text += QChar();
    }
    m_text += QStringView(text).left(text.size() - 1).toUtf8();
    if (source.isDated) {
        m_lastDated = rowCount();
        if (!hasDatedRows())
            m_firstDated = m_lastDated;
    }
    constexpr qint64 maxLine = (1 << 29) - 1;
    m_rows.append({quint32(m_text.size()), quint32(source.line & maxLine), source.hasUnmatchedQuote,
                   source.isTooWide, source.isDated});
}

void Table::append(qint64 line, const QStringList &cells) { append({line, {cells.begin(), cells.end()}}); }

CsvRow Table::row(qsizetype index) const
{
    const Position &position = m_rows.at(index);
    const quint32 start = index > 0 ? m_rows.at(index - 1).end : 0;
    CsvRow result{.line = position.line,
                  .cells = {},
                  .hasUnmatchedQuote = position.hasUnmatchedQuote != 0,
                  .isTooWide = position.isTooWide != 0,
                  .isDated = position.isDated != 0,
                  .text = QString::fromUtf8(m_text.constData() + start, position.end - start)};
    result.cells = QStringView(result.text).split(QChar());
    return result;
}

QString Table::titleOf(int column) const
{
    return header.value(column).isEmpty() ? QString::number(column + 1) : header.at(column);
}

QString Table::signature() const
{
    const QByteArray hash = QCryptographicHash::hash(header.join(u'\n').toUtf8(), QCryptographicHash::Sha256);
    return hasHeader() ? QString::fromLatin1(hash.toHex().left(32)) : QString();
}

} // namespace daybook
