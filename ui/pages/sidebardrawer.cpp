#include "ui/pages/sidebardrawer.h"

#include "ui/presentation/theme.h"

#include <QApplication>
#include <QKeyEvent>
#include <QPainter>

namespace daybook {

SidebarDrawer::SidebarDrawer(QWidget *sidebar, QWidget *parent) : QWidget(parent), m_sidebar(sidebar)
{
    sidebar->setParent(this);
    connect(qApp, &QApplication::focusChanged, this, [this](const QWidget *, const QWidget *focused) {
        if (focused && focused != m_sidebar && parentWidget()->isAncestorOf(focused))
            closeOverlay();
    });
}

void SidebarDrawer::setCollapsed(bool collapsed)
{
    const QSize area = parentWidget()->size();
    m_sidebar->resize(m_sidebar->sizeHint().width(), area.height());
    const int drawerWidth = collapsed ? area.width() : m_sidebar->width() + 1;
    resize(drawerWidth, area.height());
    if (std::exchange(m_isCollapsed, collapsed) == collapsed)
        return;
    setHidden(collapsed);
    Q_EMIT collapsedChanged(collapsed);
}

void SidebarDrawer::toggle()
{
    if (m_isCollapsed && !isHidden()) {
        dismiss();
        return;
    }
    show();
    m_sidebar->setFocus(Qt::ShortcutFocusReason);
}

void SidebarDrawer::closeOverlay()
{
    if (m_isCollapsed)
        hide();
}

void SidebarDrawer::paintEvent(QPaintEvent *)
{
    QPainter(this).fillRect(rect(), m_isCollapsed ? QColor(0, 0, 0, 90) : separatorColor(palette()));
}

void SidebarDrawer::mousePressEvent(QMouseEvent *) { dismiss(); }

void SidebarDrawer::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape)
        dismiss();
    else
        QWidget::keyPressEvent(event);
}

void SidebarDrawer::dismiss()
{
    closeOverlay();
    Q_EMIT dismissed();
}

} // namespace daybook
