#include "ui/sidebar/sidebardelegate.h"

#include "sync/internal/widgets/themedicon.h"
#include "ui/presentation/theme.h"
#include "ui/sidebar/sidebarmodel.h"
#include "ui/widgets/painting.h"

#include <DaybookSync/SyncBadge>

#include <QPainter>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

using SidebarRowType = SidebarModel::Row::Type;

constexpr int sidebarIconSize = 18;
/// The width of the column for a tracker's icon or another symbol.
constexpr int sidebarSymbolWidth = sidebarIconSize + 7;

void drawSidebarText(QPainter &painter, const QRect &rect, const QString &text, const QFont &font,
                     const QColor &color, Qt::Alignment alignment = Qt::AlignVCenter)
{
    painter.setFont(font);
    painter.setPen(color);
    painter.drawText(rect, static_cast<int>(alignment) | Qt::TextSingleLine,
                     painter.fontMetrics().elidedText(text, Qt::ElideRight, rect.width()));
}

QFont sidebarTitleFont(const QStyleOptionViewItem &option)
{
    const bool isSelected = option.state & QStyle::State_Selected;
    return scaledFont(option.font, 1, isSelected ? QFont::Bold : QFont::Normal);
}

Severity sidebarCountSeverity(const std::optional<SyncState> &problem)
{
    if (!problem)
        return Severity::Warning;
    return *problem == SyncState::Conflict ? Severity::Conflict : Severity::Error;
}

void drawSidebarBackground(QPainter &painter, const QStyleOptionViewItem &option, const QRectF &rect)
{
    const QColor accent = accentColor(option.palette);
    const bool showsFocus = option.state.testFlags(QStyle::State_HasFocus) && option.widget &&
                            option.widget->window()->testAttribute(Qt::WA_KeyboardFocusChange);
    painter.setPen(showsFocus ? QPen(accent) : Qt::NoPen);
    if (option.state & QStyle::State_Selected)
        painter.setBrush(translucent(accent, 0.16F));
    else if (option.state.testFlags(QStyle::State_MouseOver | QStyle::State_Enabled))
        painter.setBrush(translucent(option.palette.color(QPalette::WindowText), 0.06F));
    else
        painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(rect.adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);
}

void drawDisclosureArrow(QPainter &painter, const QPointF &center, bool isExpanded, const QColor &color)
{
    const QList<QPointF> down{{-4, -2}, {0, 2}, {4, -2}};
    const QList<QPointF> right{{-2, -4}, {2, 0}, {-2, 4}};
    const QPolygonF arrow = isExpanded ? down : right;
    painter.setPen(QPen(color, 1.5, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.drawPolyline(arrow.translated(center));
}

} // namespace

SidebarDelegate::SidebarDelegate(const SidebarModel &model, QObject *parent)
    : QAbstractItemDelegate(parent),
      m_model(model)
{
}

void SidebarDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                            const QModelIndex &index) const
{
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    const QRect background = option.rect.adjusted(8, 1, -8, -1);
    drawSidebarBackground(*painter, option, background);

    const QRect rect = background.adjusted(12, 0, -8, 0);
    const QRect afterSymbol = rect.adjusted(sidebarSymbolWidth, 0, 0, 0);
    const QString title = index.data().toString();
    const QColor muted = option.palette.color(QPalette::Active, QPalette::PlaceholderText);
    switch (m_model.rowAt(index).type) {
    case SidebarRowType::Page:
        if (m_model.trackerAt(index))
            paintTracker(*painter, option, rect, index);
        else
            paintPage(*painter, option, rect, index);
        break;
    case SidebarRowType::Heading:
        drawSidebarText(*painter, rect.adjusted(0, 0, 0, -5), option.locale.toUpper(title),
                        scaledFont(option.font, 0.82, QFont::Bold), muted, Qt::AlignBottom);
        break;
    case SidebarRowType::NewTracker:
        drawSidebarText(*painter, QRect(rect.topLeft(), QSize(sidebarIconSize, rect.height())), u"+"_s,
                        option.font, accentColor(option.palette), Qt::AlignCenter);
        drawSidebarText(*painter, afterSymbol, title, option.font, accentColor(option.palette));
        break;
    case SidebarRowType::ArchiveHeading:
        drawDisclosureArrow(*painter, QPointF(rect.left() + sidebarIconSize / 2.0, QRectF(rect).center().y()),
                            m_model.isArchiveExpanded(), muted);
        drawSidebarText(*painter, afterSymbol, title, option.font, muted);
        break;
    }
    painter->restore();
}

void SidebarDelegate::paintPage(QPainter &painter, const QStyleOptionViewItem &option, QRect rect,
                                const QModelIndex &index) const
{
    const QString count = index.data(SidebarModel::DetailRole).toString();
    if (!count.isEmpty()) {
        const std::optional<SyncState> problem = m_model.problemAt(index);
        const QColor color = severityColor(sidebarCountSeverity(problem), option.palette);
        const QFont font = scaledFont(option.font, 0.88, QFont::Bold);
        const QSize size(QFontMetrics(font).horizontalAdvance(count) + 18, option.fontMetrics.height() + 2);
        const QRect pill =
            QStyle::alignedRect(Qt::LeftToRight, Qt::AlignRight | Qt::AlignVCenter, size, rect);
        painter.setPen(Qt::NoPen);
        painter.setBrush(translucent(color, 0.15F));
        painter.drawRoundedRect(pill, pill.height() / 2.0, pill.height() / 2.0);
        drawSidebarText(painter, pill, count, font, color, Qt::AlignCenter);
        rect.setRight(pill.left() - 6);
        if (problem) {
            const int extent = option.fontMetrics.height();
            const QRect icon = QStyle::alignedRect(Qt::LeftToRight, Qt::AlignRight | Qt::AlignVCenter,
                                                   QSize(extent, extent), rect);
            badgeIcon(*problem).paint(&painter, icon);
            rect.setRight(icon.left() - 6);
        }
    }
    drawSidebarText(painter, rect, index.data().toString(), sidebarTitleFont(option),
                    option.palette.color(QPalette::WindowText));
}

void SidebarDelegate::paintTracker(QPainter &painter, const QStyleOptionViewItem &option, QRect rect,
                                   const QModelIndex &index) const
{
    const Tracker &tracker = *m_model.trackerAt(index);
    const QColor color = trackerColor(tracker.color, option.palette);
    const int lineHeight = option.fontMetrics.height();
    rect.setTop(rect.center().y() + 1 - lineHeight);
    rect.setHeight(lineHeight);
    trackerIcon(tracker, option.palette)
        .paint(&painter, rect.left(), rect.top() + (lineHeight - sidebarIconSize) / 2, sidebarIconSize,
               sidebarIconSize);
    rect.setLeft(rect.left() + sidebarSymbolWidth);
    drawSidebarText(painter, rect.translated(0, lineHeight), index.data(SidebarModel::DetailRole).toString(),
                    scaledFont(option.font, 0.9), option.palette.color(QPalette::PlaceholderText));

    constexpr int iconSize = 14;
    const QString title = tracker.title();
    const QFont font = sidebarTitleFont(option);
    const auto badge = index.data(Qt::DecorationRole).value<QIcon>();
    const int badgeWidth = badge.isNull() ? 0 : iconSize + 4;
    const int titleWidth =
        std::min(QFontMetrics(font).horizontalAdvance(title) + 2, rect.width() - badgeWidth);
    // The sparkline shrinks or disappears before the title is elided.
    const int width =
        std::min(QFontInfo(option.font).pixelSize() * 7 / 2, rect.width() - titleWidth - badgeWidth - 6);
    if (width >= lineHeight)
        drawSparkline(painter, QRectF(rect.right() - width, rect.top() + 2, width, lineHeight - 5),
                      m_model.sparkline(tracker), color);
    rect.setWidth(titleWidth);
    badge.paint(&painter, rect.right() + 4, rect.top() + (lineHeight - iconSize) / 2, iconSize, iconSize);
    drawSidebarText(painter, rect, title, font, option.palette.color(QPalette::WindowText));
}

QSize SidebarDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    const int lineHeight = option.fontMetrics.height();
    if (m_model.trackerAt(index))
        return {0, lineHeight * 2 + 16};
    const int padding = m_model.rowAt(index).type == SidebarRowType::Heading ? 22 : 14;
    return {0, lineHeight + padding};
}

} // namespace daybook
