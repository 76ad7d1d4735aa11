#pragma once

#include <DaybookSync/SyncBadgeDelegate>

namespace daybook {

/// Displays and edits all columns of a RecordModel, in one view or one QDataWidgetMapper.
///
/// The delegate saves the value of an editor only if it has changed since the editor was filled. A widget
/// that rounds or limits a value therefore does not alter the record, and the model does not reject an edit
/// as ambiguous. Proxy models may lie between the model and the delegate.
///
/// | Widget | Content |
/// | --- | --- |
/// | Editor of a view, QLineEdit | The exact text of RecordModel::InputRole. Empty text removes the value. |
/// | QSpinBox, QDoubleSpinBox | Empty if the value is absent. Emptying the box removes the value. |
/// | QDateEdit, QDateTimeEdit | Empty if the value is absent; input then starts at the current date. |
/// | QComboBox | Empty if the value is not among the items, unless the box is editable. |
///
/// If the parent of the delegate is a mapper with QDataWidgetMapper::ManualSubmit, its submit() saves all
/// changed fields or none. A reset of the model empties the mapped widgets.
///
/// A QDateTimeEdit shows local time. If a date editor has a `specialValueText`, its minimum means that the
/// value is absent. Do not pass a property name to QDataWidgetMapper::addMapping(), because the mapper then
/// bypasses its delegate.
class DAYBOOKSYNC_WIDGETS_EXPORT RecordDelegate : public SyncBadgeDelegate
{
    Q_OBJECT

public:
    explicit RecordDelegate(QObject *parent = nullptr);

    /// Shows all digits of a number and of a year, and the UTC offset of a time unless it is the local one.
    QString displayText(const QVariant &value, const QLocale &locale) const override;
    QWidget *createEditor(QWidget *parent, const QStyleOptionViewItem &option,
                          const QModelIndex &index) const override;
    void setEditorData(QWidget *editor, const QModelIndex &index) const override;
    void setModelData(QWidget *editor, QAbstractItemModel *model, const QModelIndex &index) const override;

protected:
    bool eventFilter(QObject *editor, QEvent *event) override;
};

} // namespace daybook
