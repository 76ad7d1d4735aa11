#include "badgedelegate.h"

#include "entrymodel.h"

#include <QApplication>
#include <QPainter>

namespace minimal {

namespace {

QColor badgeColor(SyncState state)
{
    switch (state) {
    case SyncState::Pending: return {0x8a5a00};
    case SyncState::Sending: return {0x1c5fb0};
    case SyncState::Synced: return {0x1e7534};
    case SyncState::Rejected: return {0xb3261e};
    }
    return {};
}

} // namespace

void BadgeDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                          const QModelIndex &index) const
{
    // The option has no text, so the style draws only the selection and the focus.
    QApplication::style()->drawControl(QStyle::CE_ItemViewItem, &option, painter, option.widget);

    const QString text = index.data().toString();
    const int height = option.fontMetrics.height() + 4;
    const QSize size(option.fontMetrics.horizontalAdvance(text) + height, height);
    const QRect badge = QStyle::alignedRect(option.direction, Qt::AlignCenter, size, option.rect);

    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(Qt::NoPen);
    painter->setBrush(badgeColor(index.data(EntryModel::SyncStateRole).value<SyncState>()));
    painter->drawRoundedRect(badge, height / 2.0, height / 2.0);
    painter->setPen(Qt::white);
    painter->drawText(badge, Qt::AlignCenter, text);
    painter->restore();
}

} // namespace minimal
