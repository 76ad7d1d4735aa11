#include "sync/internal/widgets/iconlabel.h"

#include <QPainter>
#include <QStyle>

#include <utility>

namespace daybook {

IconLabel::IconLabel(QIcon icon, QWidget *parent) : QWidget(parent), m_icon(std::move(icon))
{
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
}

void IconLabel::setIcon(const QIcon &icon)
{
    m_icon = icon;
    update();
}

QSize IconLabel::sizeHint() const
{
    const int extent = style()->pixelMetric(QStyle::PM_SmallIconSize, nullptr, this);
    return {extent, std::max(extent, fontMetrics().height())};
}

void IconLabel::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    m_icon.paint(&painter, rect(), Qt::AlignTop | Qt::AlignHCenter);
}

} // namespace daybook
