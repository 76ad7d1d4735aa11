#pragma once

#include <QAbstractItemDelegate>

namespace daybook {

class SidebarModel;

/// Draws the rows of a SidebarModel.
class SidebarDelegate final : public QAbstractItemDelegate
{
    Q_OBJECT

public:
    /// \p model must outlive the delegate.
    SidebarDelegate(const SidebarModel &model, QObject *parent);

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override;

private:
    void paintPage(QPainter &painter, const QStyleOptionViewItem &option, QRect rect,
                   const QModelIndex &index) const;
    void paintTracker(QPainter &painter, const QStyleOptionViewItem &option, QRect rect,
                      const QModelIndex &index) const;

    const SidebarModel &m_model;
};

} // namespace daybook
