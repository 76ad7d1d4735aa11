#pragma once

#include <QLineEdit>

namespace daybook {

/// Where a value is typed: the decimal key of the keypad gives the separator of the person's language,
/// whatever is printed on it.
class ValueEdit final : public QLineEdit
{
    Q_OBJECT

public:
    using QLineEdit::QLineEdit;

protected:
    void keyPressEvent(QKeyEvent *event) override;
};

} // namespace daybook
