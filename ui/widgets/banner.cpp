#include "ui/widgets/banner.h"

#include "sync/internal/widgets/iconlabel.h"
#include "sync/internal/widgets/themedicon.h"

#include <QHBoxLayout>
#include <QPainter>
#include <QPushButton>

namespace daybook {

Banner::Banner(QWidget *parent) : QWidget(parent) { hide(); }

void Banner::setContents(QLatin1StringView icon, QWidget *label, QWidget *button)
{
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(10, 3, 3, 3);
    row->addWidget(new IconLabel(themedIcon(icon, Severity::Warning)));
    row->addWidget(label, 1);
    row->addWidget(button);
}

void Banner::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    QColor tint = severityColor(Severity::Warning, palette());
    tint.setAlphaF(0.45F);
    painter.setPen(tint);
    tint.setAlphaF(0.1F);
    painter.setBrush(tint);
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);
}

QWidget *createButtonRow(const QList<BannerButton> &definitions)
{
    auto *buttons = new QWidget;
    auto *row = new QHBoxLayout(buttons);
    row->setContentsMargins(0, 0, 0, 0);
    for (const auto &[name, text, handler] : definitions) {
        auto *button = new QPushButton(text);
        button->setObjectName(QLatin1StringView(name));
        QObject::connect(button, &QPushButton::clicked, button, handler);
        row->addWidget(button);
    }
    return buttons;
}

} // namespace daybook
