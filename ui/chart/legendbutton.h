#pragma once

#include <QCheckBox>

namespace daybook {

/// A check box in the legend of a chart. Its indicator is a dot that is filled while the field is shown.
class LegendButton final : public QCheckBox
{
    Q_OBJECT

public:
    explicit LegendButton(QWidget *parent = nullptr);

    /// Sets the \p name of the field, which is displayed literally, and its \p color.
    void setField(const QString &name, const QColor &color);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    bool hitButton(const QPoint &position) const override { return rect().contains(position); }

private:
    QString m_name;
    QColor m_color;
};

} // namespace daybook
