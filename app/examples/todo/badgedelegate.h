#pragma once

#include <sync/store/recordlistmodel.h>

#include <QLineEdit>
#include <QPainter>
#include <QStyledItemDelegate>

/// Paints an item's title, followed by a badge for its sync state.
class BadgeDelegate final : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const auto [text, color] = badge(index);
        const int width = option.fontMetrics.horizontalAdvance(text) + 16;
        const QRect area(option.rect.right() - width - 4, option.rect.top() + 4, width,
                         option.rect.height() - 8);
        QStyleOptionViewItem title = option;
        title.rect.setRight(area.left() - 4);
        QStyledItemDelegate::paint(painter, title, index);
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        painter->setPen(Qt::NoPen);
        painter->setBrush(color);
        painter->drawRoundedRect(area, 4, 4);
        painter->setPen(Qt::white);
        painter->drawText(area, Qt::AlignCenter, text);
        painter->restore();
    }

    /// Keeps the user's input if the row changes during an edit, for example because it was just synced.
    void setEditorData(QWidget *editor, const QModelIndex &index) const override
    {
        if (!static_cast<QLineEdit *>(editor)->isModified())
            QStyledItemDelegate::setEditorData(editor, index);
    }

private:
    static std::pair<QString, QColor> badge(const QModelIndex &index)
    {
        using enum daybook::SyncState;
        switch (daybook::SyncState(index.data(daybook::RecordListModel::SyncStateRole).toInt())) {
        case LocalOnly: return {QStringLiteral("Local"), 0x616161};
        case Synced: return {QStringLiteral("Synced"), 0x2e7d32};
        case Conflict: return {QStringLiteral("Conflict"), 0xc62828};
        case NeedsAttention: return {QStringLiteral("Failed"), 0xc62828};
        default: return {QStringLiteral("Pending"), 0x1565c0};
        }
    }
};
