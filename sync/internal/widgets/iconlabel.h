#pragma once

#include <QIcon>
#include <QWidget>

namespace daybook {

/// Displays a small decorative icon. Unlike a QLabel pixmap, the icon follows palette and scale changes.
class IconLabel final : public QWidget
{
    Q_OBJECT

public:
    explicit IconLabel(QWidget *parent = nullptr) : IconLabel(QIcon(), parent) {}
    explicit IconLabel(QIcon icon, QWidget *parent = nullptr);
    void setIcon(const QIcon &icon);
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QIcon m_icon;
};

} // namespace daybook
