#pragma once

#include <QPushButton>

namespace daybook {

/// A pill-shaped exclusive toggle button with an optional count.
///
/// The chip grows with its text but never shrinks, so neighboring widgets stay in place when the count falls.
class Chip final : public QPushButton
{
    Q_OBJECT

public:
    explicit Chip(const QString &label, QWidget *parent = nullptr);
    /// Shows \p count after the label.
    void setCount(qint64 count);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    QString m_label;
    mutable int m_maxTextWidth = 0;
};

} // namespace daybook
