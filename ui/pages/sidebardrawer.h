#pragma once

#include <QWidget>

namespace daybook {

/// Keeps the sidebar at the left edge of its parent, outside the parent's layout.
///
/// A collapsed drawer is hidden until toggle() opens it as an overlay that dims the rest of the parent.
class SidebarDrawer final : public QWidget
{
    Q_OBJECT

public:
    /// Takes ownership of \p sidebar.
    SidebarDrawer(QWidget *sidebar, QWidget *parent);

    /// Sets the mode and adapts the geometry. Call this function whenever the parent is resized.
    void setCollapsed(bool collapsed);
    /// Shows the sidebar and focuses it, or dismisses the overlay if it is open.
    void toggle();
    void closeOverlay();

Q_SIGNALS:
    void collapsedChanged(bool collapsed);
    /// Emitted if the user closes the overlay without choosing a page. The receiver should move the focus.
    void dismissed();

protected:
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void dismiss();

    QWidget *m_sidebar;
    bool m_isCollapsed = false;
};

} // namespace daybook
