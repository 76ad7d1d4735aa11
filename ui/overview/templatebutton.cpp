#include "ui/overview/templatebutton.h"

#include "ui/widgets/painting.h"
#include "ui/widgets/widgetutils.h"

#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>

namespace daybook {

TemplateButton::TemplateButton(const TrackerTemplate &trackerTemplate, QWidget *parent)
    : QAbstractButton(parent),
      m_color(trackerTemplate.tracker.color),
      m_dotArea(new QWidget)
{
    setObjectName(trackerTemplate.id + QStringLiteral("Template"));
    setAccessibleName(trackerTemplate.tracker.name);
    setAccessibleDescription(trackerTemplate.description);
    setAttribute(Qt::WA_Hover);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);

    m_dotArea->setFixedWidth(12);
    QLabel *name = createElidedLabel({}, QPalette::WindowText);
    name->setFont(scaledFont(font(), 1, QFont::Bold));
    name->setText(trackerTemplate.tracker.name);
    QLabel *description = createWrappingLabel();
    description->setForegroundRole(QPalette::PlaceholderText);
    description->setAlignment(Qt::AlignTop);
    description->setText(trackerTemplate.description);
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(14, 10, 12, 10);
    grid->setHorizontalSpacing(8);
    grid->setVerticalSpacing(2);
    grid->addWidget(m_dotArea, 0, 0);
    grid->addWidget(name, 0, 1);
    grid->addWidget(description, 1, 1);
    grid->setRowStretch(1, 1);
}

void TemplateButton::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    drawCard(painter, rect(), palette(), underMouse() || hasFocus());
    if (hasFocus() && window()->testAttribute(Qt::WA_KeyboardFocusChange))
        drawCard(painter, rect().adjusted(1, 1, -1, -1), palette(), true);
    drawColorDot(painter, m_dotArea->geometry(), trackerColor(m_color, palette()));
}

void TemplateButton::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        click();
    else
        QAbstractButton::keyPressEvent(event);
}

} // namespace daybook
