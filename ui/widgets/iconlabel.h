#pragma once

#include <QIcon>
#include <QWidget>

namespace daybook {

/// A small icon in the colours of the palette of the moment, sharp at every scale. What it means stands
/// beside it in words.
class IconLabel final : public QWidget
{
    Q_OBJECT

public:
    explicit IconLabel(QIcon icon = {}, QWidget *parent = nullptr);
    void setIcon(const QIcon &icon);
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QIcon m_icon;
};

} // namespace daybook
