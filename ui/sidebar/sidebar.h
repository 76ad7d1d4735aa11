#pragma once

#include "ui/actions/destination.h"
#include "ui/presentation/accountstate.h"

#include <QListView>

#include <functional>

namespace daybook {

class SidebarModel;

/// Lists the pages of the main window: Today, the entry lists and the trackers.
///
/// The context menu of a tracker consists of QWidget::actions(). Updates keep the selection and the scroll
/// position. The object name is `sidebar`.
class Sidebar final : public QListView
{
    Q_OBJECT

public:
    /// \p clock must outlive the sidebar.
    Sidebar(const Clock &clock, const AccountState &state, QWidget *parent = nullptr);

    Destination destination() const { return m_destination; }
    /// Selects \p destination and scrolls to it. Expands the archived trackers if necessary. Emits no signal.
    void setDestination(const Destination &destination);

    QSize sizeHint() const override;

Q_SIGNALS:
    /// Emitted when the user selects another page with the mouse or the keyboard.
    void destinationChanged(const daybook::Destination &destination);
    /// Emitted when the user clicks a page or presses Enter, after any destinationChanged().
    void destinationActivated(const daybook::Destination &destination);
    void newTrackerRequested();

protected:
    QItemSelectionModel::SelectionFlags selectionCommand(const QModelIndex &index,
                                                         const QEvent *event) const override;
    void selectionChanged(const QItemSelection &selected, const QItemSelection &deselected) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;

private:
    void updateTrackers(const TrackerList &trackers);
    void activate(const QModelIndex &index);
    void updateModel(const std::function<void()> &change);
    void selectDestination();

    SidebarModel *m_model;
    Destination m_destination;
};

} // namespace daybook
