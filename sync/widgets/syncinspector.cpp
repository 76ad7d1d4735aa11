#include "sync/widgets/syncinspector.h"

#include "sync/widgets/inspector/faultsview.h"
#include "sync/widgets/inspector/queueview.h"
#include "sync/widgets/inspector/trafficview.h"
#include "sync/widgets/support/savefiledialog.h"
#include "sync/widgets/support/themedicon.h"
#include "sync/widgets/support/widgetutils.h"
#include "ui/inspector/diagnosticsview.h"
#include "ui/inspector/scenariosview.h"

#include <QAction>
#include <QBoxLayout>
#include <QMainWindow>
#include <QScopedValueRollback>
#include <QScrollArea>
#include <QSplitter>
#include <QTabBar>
#include <QTabWidget>
#include <QToolButton>

namespace daybook {

using namespace Qt::StringLiterals;

SyncInspector::SyncInspector(const Clock &clock, QMainWindow *parent)
    : QDockWidget(tr("Sync Inspector"), parent),
      m_queue(new QueueView(clock)),
      m_traffic(new TrafficView),
      m_faults(new FaultsView),
      m_scenarios(new ScenariosView),
      m_diagnostics(new DiagnosticsView),
      m_tabs(new QTabWidget),
      m_splitter(new QSplitter)
{
    setupUi();
    // Qt does not apply the shortcuts of a floating dock in the main window.
    connect(toggleViewAction(), &QAction::toggled, this, [this](bool isOpen) {
        const QList<QAction *> shortcuts = actions();
        for (QAction *action : shortcuts) {
            if (isOpen)
                parentWidget()->addAction(action);
            else
                parentWidget()->removeAction(action);
        }
    });
    connect(this, &QDockWidget::topLevelChanged, this, &SyncInspector::claimHeight, Qt::QueuedConnection);
    connect(m_queue, &QueueView::operationSelected, this, [this](const Operation &operation) {
        m_traffic->highlight({operation.id.uuid()});
        selectRecords({operation.recordId});
    });
    connect(m_traffic, &TrafficView::requestSelected, this, [this](const RequestPurpose &purpose) {
        QSet<QUuid> ids;
        for (qsizetype i = 0; i < purpose.records.size(); ++i) // A pull has records, but no operations.
            ids.insert(i < purpose.operations.size() ? purpose.operations[i].uuid()
                                                     : purpose.records[i].uuid());
        m_queue->highlight(ids, ids.isEmpty() ? std::nullopt : std::optional(purpose.records.first()));
        selectRecords(purpose.records);
    });
}

void SyncInspector::setupUi()
{
    setObjectName(u"syncInspector"_s);
    m_tabs->setObjectName(u"inspectorTabs"_s);
    m_tabs->setDocumentMode(true);
    m_tabs->tabBar()->setAccessibleName(tr("Sync Inspector"));
    const auto addTab = [this](QWidget *view, const QString &title) {
        const int index = m_tabs->addTab(createScrollArea(view), title);
        const QKeySequence key(Qt::ALT | static_cast<Qt::Key>(Qt::Key_1 + index));
        m_tabs->setTabToolTip(index, u"%1 (%2)"_s.arg(title, key.toString(QKeySequence::NativeText)));
        addAction(title, key, this, [this, index] {
            if (!m_tabs->isTabEnabled(index))
                return;
            m_tabs->setCurrentIndex(index);
            m_tabs->tabBar()->setFocus(Qt::ShortcutFocusReason);
        });
    };
    addTab(m_traffic, tr("Traffic"));
    addTab(m_faults, tr("Faults"));
    addTab(m_scenarios, tr("Scenarios"));
    addTab(m_diagnostics, tr("Diagnostics"));
    addAction(tr("Queue"), QKeySequence(Qt::ALT | Qt::Key_5), this, [this] {
        m_tabs->setCurrentIndex(m_tabs->indexOf(m_queue));
        m_queue->setFocus(Qt::ShortcutFocusReason);
    });

    m_toolBar = createToolBar();
    m_queuePane = new QWidget;
    auto *queueColumn = new QVBoxLayout(m_queuePane);
    queueColumn->setContentsMargins(0, 0, 0, 0);
    queueColumn->setSpacing(4);
    queueColumn->addWidget(m_toolBar);
    queueColumn->addWidget(m_queue);
    m_splitter->setChildrenCollapsible(false);
    m_splitter->setHandleWidth(10);
    m_splitter->addWidget(m_queuePane);
    m_splitter->addWidget(m_tabs);
    m_splitter->setSizes({10'800, 9'200});
    m_splitter->setContentsMargins(6, 0, 6, 6);
    // The minimum is that of the tabbed arrangement, which resizeEvent() chooses for a small dock.
    m_splitter->setMinimumSize(fontMetrics().averageCharWidth() * 60, fontMetrics().height() * 11);
    setWidget(m_splitter);
}

QWidget *SyncInspector::createToolBar()
{
    auto *bar = new QWidget;
    auto *row = new QHBoxLayout(bar);
    row->setContentsMargins(0, 0, 0, 0);
    const auto addButton = [&](const QString &name, QLatin1StringView icon, const QString &text,
                               const QString &toolTip, const QKeySequence &key) {
        auto *action = new QAction(themedIcon(icon), text, this);
        action->setObjectName(name);
        action->setShortcut(key);
        addAction(action);
        action->setToolTip(key.isEmpty() ? toolTip
                                         : u"%1 (%2)"_s.arg(toolTip, key.toString(QKeySequence::NativeText)));
        auto *button = new QToolButton;
        button->setDefaultAction(action);
        button->setAutoRaise(true);
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        row->addWidget(button);
        return action;
    };
    m_pauseAction = addButton(u"pauseSyncAction"_s, "pause"_L1, tr("Pause"),
                              tr("Send requests only when you click Step"), Qt::Key_F7);
    m_pauseAction->setCheckable(true);
    m_stepAction =
        addButton(u"stepSyncAction"_s, "step"_L1, tr("Step"), tr("Send the next request now"), Qt::Key_F8);
    row->addStretch();
    m_secondDeviceAction = addButton(u"secondDeviceAction"_s, "second-device"_L1, tr("Open Second Device"),
                                     tr("Open this account in a second window, on a temporary profile"), {});
    connect(m_pauseAction, &QAction::triggered, this, &SyncInspector::singleSteppingRequested);
    connect(m_stepAction, &QAction::triggered, this, &SyncInspector::stepRequested);
    connect(m_secondDeviceAction, &QAction::triggered, this, &SyncInspector::secondDeviceRequested);
    return bar;
}

void SyncInspector::showTab(Tab tab) { m_tabs->setCurrentIndex(static_cast<int>(tab)); }

void SyncInspector::setViewState(const ViewState &viewState)
{
    using enum ServiceStatus::Connection;
    const bool hasServer = !viewState.account.isLocalOnly();
    m_queue->setSummary(viewState.queue);
    m_faults->setFaults(viewState.faults);
    m_faults->setEnabled(hasServer);
    m_faults->setToolTip(hasServer ? QString() : tr("Sign in to simulate network faults."));
    m_pauseAction->setEnabled(hasServer);
    m_pauseAction->setChecked(viewState.isSingleStepping);
    m_stepAction->setEnabled(viewState.isSingleStepping && viewState.service.connection != WorkingOffline &&
                             viewState.service.connection != SignInNeeded);
    m_secondDeviceAction->setEnabled(hasServer && !viewState.isTemporaryProfile);
}

void SyncInspector::setSelectedRecord(const std::optional<RecordId> &id)
{
    if (m_isSelectingRecords)
        return;
    const QSet<QUuid> ids = id ? QSet{id->uuid()} : QSet<QUuid>();
    m_queue->highlight(ids, id);
    m_traffic->highlight(ids);
    m_faults->setSelectedRecord(id);
}

void SyncInspector::reset()
{
    closeFileDialogs(*this);
    setSelectedRecord({});
    m_queue->reset();
    m_traffic->reset();
    m_diagnostics->setMetrics({});
}

void SyncInspector::showEvent(QShowEvent *event)
{
    QDockWidget::showEvent(event);
    if (!event->spontaneous())
        claimHeight();
    Q_EMIT shown();
}

void SyncInspector::resizeEvent(QResizeEvent *event)
{
    QDockWidget::resizeEvent(event);
    const bool isWide = width() >= fontMetrics().averageCharWidth() * 160;
    const bool isTall = height() >= fontMetrics().height() * 28;
    m_splitter->setOrientation(isWide ? Qt::Horizontal : Qt::Vertical);
    setQueueTabbed(!isWide && !isTall);
}

/// Shows the queue as the last tab, or in a pane of its own.
void SyncInspector::setQueueTabbed(bool isTabbed)
{
    if (isTabbed == (m_tabs->indexOf(m_queue) >= 0))
        return;
    const QList<QToolButton *> buttons = m_toolBar->findChildren<QToolButton *>();
    for (QToolButton *button : buttons)
        button->setToolButtonStyle(isTabbed ? Qt::ToolButtonIconOnly : Qt::ToolButtonTextBesideIcon);
    m_tabs->setCornerWidget(isTabbed ? m_toolBar : nullptr);
    if (isTabbed) {
        m_tabs->addTab(m_queue, tr("Queue"));
    } else {
        m_tabs->removeTab(m_tabs->indexOf(m_queue));
        m_queuePane->layout()->addWidget(m_toolBar);
        m_queuePane->layout()->addWidget(m_queue);
        m_queue->show();
    }
    m_toolBar->show();
    m_queuePane->setHidden(isTabbed);
}

/// Gives the docked inspector enough height for its tables, but leaves room for the entry form.
void SyncInspector::claimHeight()
{
    if (isFloating())
        return;
    auto *mainWindow = static_cast<QMainWindow *>(parentWidget());
    const int line = fontMetrics().height();
    const int preferred = std::max(mainWindow->height() * 2 / 5, 16 * line);
    mainWindow->resizeDocks({this}, {std::max(line, std::min(preferred, mainWindow->height() - 10 * line))},
                            Qt::Vertical);
}

void SyncInspector::selectRecords(const QList<RecordId> &ids)
{
    const QScopedValueRollback selecting(m_isSelectingRecords, true);
    m_faults->setSelectedRecord(ids.size() == 1 ? std::optional(ids.first()) : std::nullopt);
    Q_EMIT recordsSelected(ids);
}

} // namespace daybook
