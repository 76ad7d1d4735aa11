#include "ui/widgets/banner.h"

#include "sync/internal/widgets/iconlabel.h"
#include "sync/internal/widgets/themedicon.h"
#include "ui/widgets/steadyarea.h"

#include <QHBoxLayout>
#include <QPainter>
#include <QPushButton>

namespace daybook {

Banner::Banner(QWidget *parent) : QWidget(parent) { hide(); }

void Banner::setContents(QLatin1StringView icon, QWidget *label, QWidget *button)
{
    m_label = label;
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(10, 3, 3, 3);
    row->addWidget(new IconLabel(themedIcon(icon, Severity::Warning)));
    row->addWidget(label, 1);
    row->addWidget(button);
}

void Banner::setVisible(bool visible)
{
    QSizePolicy policy = sizePolicy();
    const bool hasSpace = !isHidden() || policy.retainSizeWhenHidden();
    const QString notice = visible && !hasSpace && m_label ? m_label->property("text").toString() : QString();
    const bool isHeld = SteadyArea::postpone(*this, notice, [this, visible] { setVisible(visible); });
    policy.setRetainSizeWhenHidden(isHeld && hasSpace);
    setSizePolicy(policy);
    QWidget::setVisible(visible && (hasSpace || !isHeld));
}

void Banner::paintEvent(QPaintEvent *) { paintBannerBackground(*this); }

void paintBannerBackground(QWidget &widget)
{
    QPainter painter(&widget);
    painter.setRenderHint(QPainter::Antialiasing);
    QColor tint = severityColor(Severity::Warning, widget.palette());
    tint.setAlphaF(0.45F);
    painter.setPen(tint);
    tint.setAlphaF(0.1F);
    painter.setBrush(tint);
    painter.drawRoundedRect(QRectF(widget.rect()).adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);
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
