#include "ui/inspector/inspectordock.h"

#include "sync/internal/widgets/themedicon.h"
#include "ui/inspector/diagnosticsview.h"
#include "ui/inspector/scenariosview.h"
#include "ui/presentation/accountstate.h"

#include <QAction>
#include <QMainWindow>
#include <QShowEvent>

namespace daybook {

using namespace Qt::StringLiterals;

InspectorDock::InspectorDock(Database *database, AccountState &state, QMainWindow *parent)
    : QDockWidget(tr("Sync Inspector"), parent),
      m_inspector(new SyncInspector(database)),
      m_scenarios(new ScenariosView),
      m_diagnostics(new DiagnosticsView)
{
    setObjectName(u"syncInspector"_s);
    m_inspector->addTab(m_scenarios, tr("Scenarios"));
    m_inspector->addTab(m_diagnostics, tr("Diagnostics"));
    m_inspector->findChild<QWidget *>(u"faultEdit"_s)
        ->setToolTip(tr("The fault in the syntax of “daybook-cli sync --fault”. You can edit it."));
    auto *secondDevice = new QAction(themedIcon("second-device"_L1), tr("Open Second Device"), this);
    secondDevice->setObjectName(u"secondDeviceAction"_s);
    secondDevice->setToolTip(tr("Open this account in a second window, on a temporary profile"));
    connect(secondDevice, &QAction::triggered, this, &InspectorDock::secondDeviceRequested);
    m_inspector->addToolBarAction(secondDevice);
    setWidget(m_inspector);

    const auto updateStatus = [this, secondDevice](const ViewState &status) {
        secondDevice->setEnabled(!status.account.isLocalOnly() && !status.isTemporaryProfile);
        m_inspector->refresh(); // A background job may have changed the queue.
    };
    updateStatus(state.status());
    connect(&state, &AccountState::statusChanged, this, updateStatus);
    connect(&state, &AccountState::aboutToReset, this, [this] { m_diagnostics->setMetrics({}); });
    // Qt does not apply the shortcuts of a floating dock in the main window.
    connect(toggleViewAction(), &QAction::toggled, this, [this](bool isOpen) {
        const QList<QAction *> shortcuts = m_inspector->actions();
        for (QAction *action : shortcuts) {
            if (isOpen)
                parentWidget()->addAction(action);
            else
                parentWidget()->removeAction(action);
        }
    });
    connect(this, &QDockWidget::topLevelChanged, this, &InspectorDock::claimHeight, Qt::QueuedConnection);
}

void InspectorDock::showEvent(QShowEvent *event)
{
    QDockWidget::showEvent(event);
    if (!event->spontaneous())
        claimHeight();
}

/// Gives the docked inspector enough height for its tables, but leaves room for the entry form.
void InspectorDock::claimHeight()
{
    if (isFloating())
        return;
    auto *mainWindow = static_cast<QMainWindow *>(parentWidget());
    const int line = fontMetrics().height();
    const int preferred = std::max(mainWindow->height() * 2 / 5, 16 * line);
    const int formHeight = std::min(10 * line, mainWindow->height() * 2 / 5);
    mainWindow->resizeDocks({this}, {std::min(preferred, mainWindow->height() - formHeight)}, Qt::Vertical);
}

} // namespace daybook
