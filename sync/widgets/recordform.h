#pragma once

#include <DaybookSync/RecordEditor>

class QWidget;

namespace daybook {

/// Connects input widgets to the fields of a RecordEditor. Use it instead of QDataWidgetMapper.
///
/// Only a change of a widget changes its field, so a widget that rounds or limits a value does not alter the
/// record. The other widgets follow the editor. Save with RecordEditor::submit().
///
/// | Widget | Content |
/// | --- | --- |
/// | QLineEdit, QPlainTextEdit, QTextEdit | The text of RecordEditor::texts(). Empty text removes the value.
/// | | QSpinBox, QDoubleSpinBox | Empty if the value is absent. Emptying the box removes the value. | |
/// QDateEdit, QDateTimeEdit | Local time. Empty if the value is absent; input then starts at the current
/// date. | | QComboBox | The item whose Qt::UserRole, or else whose text, is the value; empty if there is
/// none. | | Any other | Its `USER` property, which needs a `NOTIFY` signal. |
///
/// A combo box that lists a RecordModel therefore stores the id of a record. It changes its field only when
/// the user chooses an item or types, and not if its items change. If a date editor has a
/// `specialValueText`, its minimum means that the value is absent.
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
