#pragma once

#include <QLineEdit>

namespace daybook {

/// A line edit for numbers. The keypad's decimal key always inserts the locale's decimal separator.
class ValueEdit final : public QLineEdit
{
    Q_OBJECT

public:
    using QLineEdit::QLineEdit;

protected:
    void keyPressEvent(QKeyEvent *event) override;
};

} // namespace daybook
