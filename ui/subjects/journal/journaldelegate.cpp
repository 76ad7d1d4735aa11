#include "ui/subjects/journal/journaldelegate.h"

#include "models/entry/fieldtext.h"
#include "models/items/entrytablemodel.h"
#include "ui/widgets/painting.h"
#include "ui/widgets/searchmarks.h"

#include <QPainter>
#include <QRegularExpression>
#include <QStyle>
#include <QtMath>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

QFont journalHeadingFont(const QFont &font) { return scaledFont(font, 1.15, QFont::Bold); }

/// Returns the unabridged text of \p column in the row of \p index.
QString fullTextBeside(const QModelIndex &index, int column)
{
    return index.siblingAtColumn(column).data(Qt::AccessibleTextRole).toString();
}

/// Returns the date of the entry \p index, or an empty string if the row above has the same date.
QString journalHeading(const QModelIndex &index)
{
    const QString day = fullTextBeside(index, EntryTableModel::Day);
    const bool isRepeated =
        index.row() > 0 && fullTextBeside(index.siblingAtRow(index.row() - 1), EntryTableModel::Day) == day;
    return isRepeated ? QString() : day;
}

/// Returns the note of \p index, or the start of a long one.
QString journalText(const QModelIndex &index)
{
    const QString note = index.data(Qt::AccessibleTextRole).toString();
    const QString excerpt = noteExcerpt(note);
    // noteLayout() reduces a note to the passages of a search.
    if (excerpt == note ||
        searchExcerpt(note, index.data(EntryTableModel::SearchRole).toString(), 0, 0) != note)
        return note.trimmed();
    return excerpt.trimmed() + u'\n' + JournalDelegate::tr("(Double-click to read the whole entry.)");
}

QString journalDetails(const QModelIndex &index)
{
    QStringList parts{index.siblingAtColumn(EntryTableModel::Time).data().toString(),
                      fullTextBeside(index, EntryTableModel::Value)};
    for (int column = EntryTableModel::FirstExtraColumn; column < index.model()->columnCount(); ++column)
        parts += fullTextBeside(index, column);
    parts.removeAll(QString());
    return parts.join(u" · "_s).simplified();
}

/// Draws the hits in the label of \p index over the line \p details, which contains that label.
void paintLabelMarks(QPainter &painter, const QString &details, const QRect &rect,
                     const QStyleOptionViewItem &option, const QModelIndex &index)
{
    const QString label = fullTextBeside(index, EntryTableModel::FirstExtraColumn).simplified();
    SearchMarks marks = searchMarks(label, index.data(EntryTableModel::SearchRole).toString());
    if (marks.isEmpty())
        return;
    for (QTextLayout::FormatRange &mark : marks)
        mark.start += static_cast<int>(details.lastIndexOf(label));
    QTextLayout layout(option.fontMetrics.elidedText(details, Qt::ElideRight, rect.width()), option.font);
    layout.beginLayout();
    layout.createLine().setLineWidth(rect.width());
    layout.endLayout();
    painter.setPen(Qt::transparent);
    layout.draw(&painter, rect.topLeft(), marks);
}

} // namespace

void JournalDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                            const QModelIndex &index) const
{
    painter->save();
    painter->setClipRect(option.rect, Qt::IntersectClip); // The view may not have fitted the row yet.
    drawCellBackground(painter, option, index);
    const Parts parts = layOut(option, index);
    const auto drawLine = [&](const QString &text, const QRect &rect, const QFont &font,
                              QPalette::ColorRole role) {
        painter->setFont(font);
        painter->setPen(option.palette.color(role));
        painter->drawText(rect, Qt::AlignLeading | Qt::AlignTop,
                          QFontMetrics(font).elidedText(text, Qt::ElideRight, rect.width()));
    };
    drawLine(parts.heading, parts.headingRect, journalHeadingFont(option.font), QPalette::Text);
    drawLine(parts.details, parts.detailsRect, option.font, QPalette::PlaceholderText);
    paintLabelMarks(*painter, parts.details, parts.detailsRect, option, index);
    if (parts.note) {
        painter->setPen(option.palette.color(QPalette::Text));
        parts.note->draw(painter, parts.noteRect.topLeft());
    }
    painter->restore();
}

QSize JournalDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    return {option.rect.width(), layOut(option, index).height};
}

JournalDelegate::Parts JournalDelegate::layOut(const QStyleOptionViewItem &option,
                                               const QModelIndex &index) const
{
    constexpr int maxLineCharacters = 100; // Longer lines are hard to read.
    const int lineHeight = option.fontMetrics.height();
    const int padding = cellPadding(option.fontMetrics);
    const int width = std::clamp(option.rect.width() - 2 * padding, 1,
                                 option.fontMetrics.averageCharWidth() * maxLineCharacters);
    const int margin = lineHeight * 2 / 3;
    int top = option.rect.top() + margin;
    const auto place = [&](int height) {
        const QRect rect(option.rect.left() + padding, top, width, height);
        if (height > 0)
            top += height + lineHeight / 4;
        return QStyle::visualRect(option.direction, option.rect, rect);
    };

    Parts parts;
    parts.heading = journalHeading(index);
    parts.headingRect =
        place(parts.heading.isEmpty() ? 0 : QFontMetrics(journalHeadingFont(option.font)).height());
    parts.details = journalDetails(index);
    parts.detailsRect = place(parts.details.isEmpty() ? 0 : lineHeight);
    if (const QString note = journalText(index); !note.isEmpty()) {
        QFont font = option.font;
        font.setStrikeOut(index.data(Qt::FontRole).value<QFont>().strikeOut()); // The deletion is pending.
        parts.note = &noteLayout(note, index.data(EntryTableModel::SearchRole).toString(), font, width);
        parts.noteRect = place(qCeil(parts.note->boundingRect().bottom()));
    }
    parts.height = top + margin - option.rect.top();
    return parts;
}

/// Wraps \p note to \p width pixels, with half a line between paragraphs. The result is valid until the next
/// call.
const QTextLayout &JournalDelegate::noteLayout(const QString &note, const QString &search, const QFont &font,
                                               int width) const
{
    const std::pair<QString, int> key(search.isEmpty() ? note : search + u'\n' + note, width);
    if (const QTextLayout *cached = m_layouts.object(key); cached && cached->font() == font)
        return *cached;
    static const QRegularExpression paragraphBreak(uR"([\n\r\x{2028}\x{2029}]+)"_s);
    const QChar separator(QChar::LineSeparator);
    constexpr qsizetype maxWholeLength = 600;
    constexpr qsizetype contextLength = 80;
    QString text =
        note.size() > maxWholeLength ? searchExcerpt(note, search, contextLength, contextLength) : note;
    text.replace(paragraphBreak, QString(separator));
    auto *layout = new QTextLayout(text, font);
    layout->setFormats(searchMarks(text, search));
    m_layouts.insert(key, layout);
    QTextOption textOption;
    textOption.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    layout->setTextOption(textOption);
    layout->setCacheEnabled(true);
    layout->beginLayout();
    qreal top = 0;
    for (QTextLine line = layout->createLine(); line.isValid(); line = layout->createLine()) {
        line.setLineWidth(width);
        if (line.textStart() > 0 && text.at(line.textStart() - 1) == separator)
            top += line.height() / 2;
        line.setPosition(QPointF(0, top));
        top += line.height() * 1.15;
    }
    layout->endLayout();
    return *layout;
}

} // namespace daybook
