#pragma once

#include <DaybookSync/Record>

#include <QStyledItemDelegate>

#include <memory>

namespace daybook {

/// Shows the sync state of a record as an icon with a label, and explains the state in a tooltip.
///
/// Set it for RecordModel::syncStateColumn() of one view; proxy models may lie between them. Screen readers
/// read the text of the model. The icons need Qt's SVG image format plugin.
class DAYBOOKSYNC_WIDGETS_EXPORT SyncBadgeDelegate : public QStyledItemDelegate
{
    Q_OBJECT

public:
    explicit SyncBadgeDelegate(QObject *parent = nullptr);
    ~SyncBadgeDelegate() override;

    /// Shows the model's tooltip, or otherwise explains the state. Escapes markup and wraps long lines.
    bool helpEvent(QHelpEvent *event, QAbstractItemView *view, const QStyleOptionViewItem &option,
                   const QModelIndex &index) override;

protected:
    struct Badge
    {
        SyncStatus status;
        QString label;
        bool hasCountdown = false; ///< the view must be repainted every second
    };

    /// Returns the badge of \p index, or nothing for an ordinary cell. Reimplement this function for a model
    /// that has no RecordModel::SyncStatusRole.
    virtual std::optional<Badge> badge(const QModelIndex &index) const;
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override;

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace daybook
