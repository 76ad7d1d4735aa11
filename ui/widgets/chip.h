#pragma once

#include <QPushButton>

namespace daybook {

/// One of several exclusive choices that says how many there are of it. It becomes wider with its number but
/// never narrower again, so that what stands beside it stays in place while numbers fall.
class Chip final : public QPushButton
{
    Q_OBJECT

public:
    explicit Chip(const QString &label, QWidget *parent = nullptr);
    /// A choice without a number has none to announce.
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
