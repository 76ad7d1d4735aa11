#pragma once

#include <QLabel>

namespace daybook {

/// A single-line label that can shrink and elides its text on the right.
class ElidedLabel : public QLabel
{
    Q_OBJECT

public:
    using QLabel::QLabel;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
};

} // namespace daybook
