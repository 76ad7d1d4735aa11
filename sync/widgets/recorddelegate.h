#pragma once

#include <DaybookSync/SyncBadgeDelegate>

namespace daybook {

/// Displays and edits all columns of a RecordModel in one view. Proxy models may lie between them.
///
/// Each cell editor is a line edit with the exact text of its field, or a combo box for a reference, and has
/// a RecordEditor. Syncing therefore keeps its input, and a concurrent change of the field becomes a
/// conflict. RecordModel::saveFailed() reports errors. A subclass can create any other widget that RecordForm
/// accepts.
class DAYBOOKSYNC_WIDGETS_EXPORT RecordDelegate : public SyncBadgeDelegate
{
    Q_OBJECT

public:
    explicit RecordDelegate(QObject *parent = nullptr);

    /// Shows all digits of a number and of a year, and the UTC offset of a time unless it is the local one.
    QString displayText(const QVariant &value, const QLocale &locale) const override;
    QWidget *createEditor(QWidget *parent, const QStyleOptionViewItem &option,
                          const QModelIndex &index) const override;
    /// Saves the input if the view closes \p editor because a proxy model has removed its row.
    void destroyEditor(QWidget *editor, const QModelIndex &index) const override;
    void setEditorData(QWidget *editor, const QModelIndex &index) const override;
    void setModelData(QWidget *editor, QAbstractItemModel *model, const QModelIndex &index) const override;
};

} // namespace daybook
