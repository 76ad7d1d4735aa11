#pragma once

#include <DaybookSync/SyncInspector>

#include <QDockWidget>

class QMainWindow;

namespace daybook {

class AccountState;
class DiagnosticsView;
class ScenariosView;

/// The dock of the library's SyncInspector. Adds the tabs Scenarios and Diagnostics, and Open Second Device.
class InspectorDock final : public QDockWidget
{
    Q_OBJECT

public:
    /// The tabs next to the queue, in order.
    enum class Tab { Traffic, Faults, Scenarios, Diagnostics };

    /// \p database may be null. While the dock is open, its shortcuts also work in \p parent.
    InspectorDock(Database *database, AccountState &state, QMainWindow *parent);

    SyncInspector &syncInspector() { return *m_inspector; }
    ScenariosView &scenarios() { return *m_scenarios; }
    DiagnosticsView &diagnostics() { return *m_diagnostics; }

    void showTab(Tab tab) { m_inspector->showTab(static_cast<int>(tab)); }

Q_SIGNALS:
    void secondDeviceRequested();

protected:
    void showEvent(QShowEvent *event) override;

private:
    void claimHeight();

    SyncInspector *m_inspector;
    ScenariosView *m_scenarios;
    DiagnosticsView *m_diagnostics;
};

} // namespace daybook
