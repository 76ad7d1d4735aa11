#include "ui/sidebar/sidebar.h"

#include "ui/sidebar/sidebardelegate.h"
#include "ui/sidebar/sidebarmodel.h"

#include <QContextMenuEvent>
#include <QMenu>
#include <QScrollBar>

namespace daybook {

using namespace Qt::StringLiterals;

Sidebar::Sidebar(const Clock &clock, const AccountState &state, QWidget *parent)
    : QListView(parent),
      m_model(new SidebarModel(clock, this))
{
    setObjectName(u"sidebar"_s);
    setAccessibleName(tr("Pages and trackers"));
    setFrameShape(NoFrame);
    setViewportMargins(0, 10, 0, 0);
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Window);
    viewport()->setBackgroundRole(QPalette::Window);
    viewport()->setAttribute(Qt::WA_Hover);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(ScrollPerPixel);
    setEditTriggers(NoEditTriggers);
    setItemDelegate(new SidebarDelegate(*m_model, this));
    setModel(m_model);
    selectDestination();

    connect(&state, &AccountState::trackersChanged, this, &Sidebar::updateTrackers);
    connect(&state, &AccountState::summariesChanged, m_model, &SidebarModel::setSummaries);
    connect(&state, &AccountState::statusChanged, this,
            [this](const ViewState &status) { updateModel([&] { m_model->setViewState(status); }); });
}

void Sidebar::updateTrackers(const TrackerList &trackers)
{
    updateModel([&] {
        const bool wasArchived = m_model->isArchived(m_destination);
        m_model->setTrackers(trackers.ordered());
        if (!wasArchived && m_model->isArchived(m_destination))
            m_model->setArchiveExpanded(true);
    });
}

void Sidebar::setDestination(const Destination &destination)
{
    if (std::exchange(m_destination, destination) == destination)
        return;
    updateModel([this] {
        if (m_model->isArchived(m_destination))
            m_model->setArchiveExpanded(true);
    });
    selectDestination();
    scrollTo(currentIndex());
}

QSize Sidebar::sizeHint() const { return {fontInfo().pixelSize() * 20, QListView::sizeHint().height()}; }

/// Keeps the selection on the open page if the user moves to a row that is not a page, or deselects it.
QItemSelectionModel::SelectionFlags Sidebar::selectionCommand(const QModelIndex &index,
                                                              const QEvent *event) const
{
    const bool isDrag =
        event && (event->type() == QEvent::MouseMove || event->type() == QEvent::MouseButtonRelease);
    if (isDrag || !index.flags().testFlag(Qt::ItemIsSelectable))
        return QItemSelectionModel::NoUpdate;
    return QItemSelectionModel::ClearAndSelect;
}

void Sidebar::selectionChanged(const QItemSelection &selected, const QItemSelection &deselected)
{
    QListView::selectionChanged(selected, deselected);
    if (selected.isEmpty())
        return;
    const Destination destination = m_model->rowAt(selected.first().topLeft()).destination;
    if (std::exchange(m_destination, destination) != destination)
        Q_EMIT destinationChanged(destination);
}

void Sidebar::keyPressEvent(QKeyEvent *event)
{
    const QModelIndex index = currentIndex();
    const bool isCommand = index.isValid() && !(index.flags() & Qt::ItemIsSelectable);
    const bool isArchiveHeading =
        isCommand && m_model->rowAt(index).type == SidebarModel::Row::Type::ArchiveHeading;
    const int toggleKey = m_model->isArchiveExpanded() ? Qt::Key_Left : Qt::Key_Right;
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter ||
        (isCommand && event->key() == Qt::Key_Space) || (isArchiveHeading && event->key() == toggleKey))
        activate(index);
    else
        QListView::keyPressEvent(event);
}

void Sidebar::mouseReleaseEvent(QMouseEvent *event)
{
    QListView::mouseReleaseEvent(event);
    if (event->button() == Qt::LeftButton && indexAt(event->pos()) == currentIndex())
        activate(currentIndex());
}

void Sidebar::contextMenuEvent(QContextMenuEvent *event)
{
    const bool isMouse = event->reason() == QContextMenuEvent::Mouse;
    const QModelIndex index = isMouse ? indexAt(event->pos()) : currentIndex();
    if (!m_model->trackerAt(index) || actions().isEmpty())
        return;
    setCurrentIndex(index); // The actions apply to the open page.
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addActions(actions());
    menu->popup(isMouse ? event->globalPos() : viewport()->mapToGlobal(visualRect(currentIndex()).center()));
}

void Sidebar::activate(const QModelIndex &index)
{
    using Type = SidebarModel::Row::Type;
    if (!index.isValid())
        return;
    const SidebarModel::Row row = m_model->rowAt(index);
    if (row.type == Type::Page && row.destination == m_destination)
        Q_EMIT destinationActivated(row.destination);
    else if (row.type == Type::NewTracker)
        Q_EMIT newTrackerRequested();
    else if (row.type == Type::ArchiveHeading)
        updateModel([this] { m_model->setArchiveExpanded(!m_model->isArchiveExpanded()); });
}

/// Calls \p change. If it resets the model, restores the selection, the current row and the scroll position.
void Sidebar::updateModel(const std::function<void()> &change)
{
    const QModelIndex current = currentIndex();
    const SidebarModel::Row currentRow = current.isValid() ? m_model->rowAt(current) : SidebarModel::Row();
    const int scrollPosition = verticalScrollBar()->value();
    bool wasReset = false;
    const auto noteReset = [&wasReset] { wasReset = true; };
    const auto connection = connect(m_model, &SidebarModel::modelReset, this, noteReset);
    change();
    disconnect(connection);
    if (!wasReset)
        return;
    selectDestination();
    if (const QModelIndex index = m_model->indexOf(currentRow);
        index.isValid() && currentRow.type != SidebarModel::Row::Type::Page)
        selectionModel()->setCurrentIndex(index, QItemSelectionModel::NoUpdate);
    executeDelayedItemsLayout();
    verticalScrollBar()->setValue(scrollPosition);
}

void Sidebar::selectDestination()
{
    selectionModel()->setCurrentIndex(m_model->indexOf({.destination = m_destination}),
                                      QItemSelectionModel::ClearAndSelect);
}

} // namespace daybook
