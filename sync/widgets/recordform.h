#pragma once

#include <DaybookSync/RecordEditor>

class QWidget;

namespace daybook {

/// Connects input widgets to the fields of a RecordEditor. Use it instead of QDataWidgetMapper.
///
/// Only a change of a widget changes its field, so a widget that rounds a value does not alter the
/// record. The other widgets follow the editor. Save with RecordEditor::submit().
///
/// | Widget | Content |
/// | --- | --- |
/// | Line edit, text edit | The text of RecordEditor::texts(). Empty text removes the value. |
/// | Spin box | Empty if the value is absent. Its range is extended to a stored value. |
/// | Date or time edit | Local time; empty if absent. A QDateEdit and a QTimeEdit can share a field. |
/// | Combo box | The item whose Qt::UserRole, or else whose text, is the value; otherwise empty. |
/// | Any other | Its `USER` property, which needs a `NOTIFY` signal. |
///
/// A combo box that lists a RecordModel therefore stores the id of a record, as a Field::Reference needs it.
/// A change of its items never changes the field. If a date editor has a `specialValueText`, its minimum
/// means that the value is absent.
class DAYBOOKSYNC_WIDGETS_EXPORT RecordForm final : public QObject
{
    Q_OBJECT

public:
    /// \p editor becomes the parent of the form.
    explicit RecordForm(RecordEditor *editor);

    /// Shows \p field in \p widget until one of them is destroyed. Set the items, range and model first.
    /// \returns false and logs a warning if \p widget has no suitable property.
    bool bind(QWidget *widget, const QString &field);
};

} // namespace daybook
