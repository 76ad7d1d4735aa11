#pragma once

#include <QDate>
#include <QWidget>

class QRadioButton;

namespace daybook {

class DateTimeEdit;
class InlineMessage;

/// Asks whether the new value of a price or a constant is a correction, or a change from a date.
///
/// The widget is initially hidden, and neither answer is selected.
class ChangeDateEdit final : public QWidget
{
    Q_OBJECT

public:
    explicit ChangeDateEdit(QDate today, QWidget *parent = nullptr);

    /// Returns the first day of the change, which is after \p previousStart. The date is null for a
    /// correction, or if the widget is hidden.
    ///
    /// If the answer is missing or invalid, shows an error in \p message and returns no value.
    std::optional<QDate> validate(QDate previousStart, InlineMessage &message);
    /// Places the controls after \p previous in the tab order, and returns the last control.
    QWidget *appendToTabOrder(QWidget *previous);

Q_SIGNALS:
    void edited();

private:
    QRadioButton *m_correction;
    QRadioButton *m_change;
    DateTimeEdit *m_date;
};

} // namespace daybook
