#include "ui/entries/entrydelegate.h"

#include "sync/internal/widgets/themedicon.h"
#include "ui/entries/columnlayout.h"
#include "ui/entries/syncbadgeproxymodel.h"
#include "ui/widgets/painting.h"
#include "ui/widgets/searchmarks.h"

#include <DaybookSync/SyncBadge>

#include <QApplication>
#include <QPainter>

namespace daybook {

namespace {

bool isDoubtful(const QModelIndex &index)
{
    return index.data(EntryTableModel::SuspectRole).toBool() ||
           index.data(EntryTableModel::UnlikelyRole).toBool();
}

} // namespace

EntryDelegate::EntryDelegate(const ColumnLayout &columnLayout, QObject *parent)
    : SyncBadgeDelegate(parent),
      m_columnLayout(columnLayout)
{
}

QString EntryDelegate::cellText(const QModelIndex &index)
{
    QString text = index.data().toString();
    const int comparison = index.data(EntryTableModel::TargetRole).toInt();
    if (comparison == 0 && !isDoubtful(index))
        return text;
    // Place the symbol on the ragged side, so that the numbers stay aligned.
    const QChar arrow = comparison < 0 ? u'▼' : u'▲';
    const QChar symbol = isDoubtful(index) ? QChar(u'⚠') : arrow;
    const bool isNumber = index.data(Qt::TextAlignmentRole).value<Qt::Alignment>().testFlag(Qt::AlignRight);
    return isNumber ? text.prepend(u' ').prepend(symbol) : text.append(u' ').append(symbol);
}

int EntryDelegate::fractionWidth(const QString &number, const QFontMetrics &metrics)
{
    const qsizetype point = number.indexOf(QLocale().decimalPoint(), number.lastIndexOf(u' ') + 1);
    return point < 0 ? 0 : metrics.horizontalAdvance(number.sliced(point));
}

void EntryDelegate::initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const
{
    SyncBadgeDelegate::initStyleOption(option, index);
    if (index.data(EntryTableModel::TargetRole).toInt() != 0 || isDoubtful(index)) {
        option->text = cellText(index);
        option->palette.setColor(QPalette::Text, severityColor(Severity::Warning, option->palette));
    }
    // paint() draws the focus indicator across the whole row.
    option->state.setFlag(QStyle::State_HasFocus, false);
    if (option->text.isRightToLeft()) { // Use right-to-left order, but keep the column's alignment.
        option->direction = Qt::RightToLeft;
        option->displayAlignment |= Qt::AlignAbsolute;
    }
}

/// Reads the label from SyncBadgeProxyModel, because the label also depends on the SyncBlocker.
std::optional<EntryDelegate::Badge> EntryDelegate::badge(const QModelIndex &index) const
{
    if (index.column() != EntryTableModel::Badge)
        return {};
    const QVariant status = index.data(EntryTableModel::SyncStatusRole);
    if (!status.isValid())
        return {};
    return Badge{status.value<SyncStatus>(), index.data().toString(),
                 index.data(SyncBadgeProxyModel::HasCountdownRole).toBool()};
}

/// Returns the text of \p option as one line, elided to \p width. Most texts repeat from row to row and from
/// paint to paint, and shaping them takes longer than drawing them. The result is valid until the next call.
const QTextLayout &EntryDelegate::textLayout(const QStyleOptionViewItem &option, const QModelIndex &index,
                                             int width) const
{
    const QString search = index.data(EntryTableModel::SearchRole).toString();
    const bool isSearchedNote = !search.isEmpty() && index.column() == EntryTableModel::Note;
    const QString note =
        isSearchedNote ? index.data(EntryTableModel::EntryRole).value<Entry>().fields.note : QString();
    const LayoutKey key{option.text + note, width, option.displayAlignment, option.direction, search};
    if (const QTextLayout *cached = m_layouts.object(key); cached && cached->font() == option.font)
        return *cached;
    QTextOption textOption(QStyle::visualAlignment(key.direction, key.alignment));
    textOption.setTextDirection(key.direction);
    textOption.setWrapMode(QTextOption::NoWrap);
    auto *layout = new QTextLayout(QString(), option.font);
    m_layouts.insert(key, layout);
    layout->setTextOption(textOption);
    layout->setCacheEnabled(true);
    const bool isValue =
        index.column() == EntryTableModel::Value || option.displayAlignment.testFlag(Qt::AlignRight);
    const auto layOut = [&](const QString &text) {
        layout->setText(text);
        if (!search.isEmpty())
            layout->setFormats(isValue ? numberMarks(text, search) : searchMarks(text, search));
        layout->beginLayout();
        layout->createLine().setLineWidth(width);
        layout->endLayout();
    };
    const auto elided = [&](const QString &text) {
        return option.fontMetrics.elidedText(text, option.textElideMode, width);
    };
    layOut(option.text);
    if (layout->lineAt(0).naturalTextWidth() > width)
        layOut(elided(option.text));
    if (!note.isEmpty() && layout->formats().isEmpty()) { // The hits may be cut off.
        const int columns = width / std::max(option.fontMetrics.averageCharWidth(), 1);
        if (const QString excerpt = searchExcerpt(note, search, columns / 4, columns); excerpt != note)
            layOut(elided(excerpt.simplified()));
    }
    return *layout;
}

/// Paints one line of text. QStyle would lay it out several times, which makes scrolling miss frames.
void EntryDelegate::paintText(QPainter &painter, const QStyleOptionViewItem &option,
                              const QModelIndex &index) const
{
    const int margin = cellPadding(option.fontMetrics) - cellMargin(option.fontMetrics);
    const QRect area = option.rect.adjusted(margin, 0, -margin, 0);
    const QTextLine line = textLayout(option, index, area.width()).lineAt(0);
    painter.setPen(option.palette.color(QPalette::Text));
    line.draw(&painter, QPoint(area.left(), area.top() + (area.height() - qRound(line.height())) / 2));
}

void EntryDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                          const QModelIndex &index) const
{
    drawCellBackground(painter, option, index);
    QStyleOptionViewItem contentOption = option;
    contentOption.state &= ~(QStyle::State_Selected | QStyle::State_MouseOver);
    const int margin = cellMargin(option.fontMetrics);
    contentOption.rect.adjust(margin, 0, -margin, 0);
    // Align the decimal points by leaving room for the missing fraction digits.
    if (const int widest = m_columnLayout.fractionWidth(index.column());
        widest > 0 && option.direction == Qt::LeftToRight)
        contentOption.rect.adjust(
            0, 0, std::min(fractionWidth(index.data().toString(), option.fontMetrics) - widest, 0), 0);
    if (index.column() == EntryTableModel::Badge) {
        SyncBadgeDelegate::paint(painter, contentOption, index);
    } else {
        initStyleOption(&contentOption, index);
        paintText(*painter, contentOption, index);
    }
}

} // namespace daybook
