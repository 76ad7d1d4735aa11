#pragma once

#include <QLineEdit>

namespace daybook {

/// A line edit for numbers that shows a unit at its trailing edge.
///
/// The keypad's decimal key always inserts the locale's decimal separator.
class ValueEdit final : public QLineEdit
{
    Q_OBJECT

public:
    explicit ValueEdit(QWidget *parent = nullptr);
    explicit ValueEdit(const QString &text) : ValueEdit() { setText(text); }

    void setUnit(const QString &unit);
    QSize sizeHint() const override;

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    QString m_unit;
};

} // namespace daybook
