#pragma once

#include <sync/client/recordmodel.h>

#include <QPainter>
#include <QStyledItemDelegate>

/// Paints the sync state of an item as a badge.
class BadgeDelegate final : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const auto [text, color] = badge(index);
        const QRect area = option.rect.adjusted(4, 4, -4, -4);
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        painter->setPen(Qt::NoPen);
        painter->setBrush(color);
        painter->drawRoundedRect(area, 4, 4);
        painter->setPen(Qt::white);
        painter->drawText(area, Qt::AlignCenter, text);
        painter->restore();
    }

private:
    static std::pair<QString, QColor> badge(const QModelIndex &index)
    {
        using enum daybook::SyncState;
        switch (daybook::SyncState(index.data(daybook::RecordModel::SyncStateRole).toInt())) {
        case LocalOnly: return {QStringLiteral("Local"), 0x616161};
        case Synced: return {QStringLiteral("Synced"), 0x2e7d32};
        case Conflict: return {QStringLiteral("Conflict"), 0xc62828};
        case NeedsAttention: return {QStringLiteral("Failed"), 0xc62828};
        default: return {QStringLiteral("Pending"), 0x1565c0};
        }
    }
};
