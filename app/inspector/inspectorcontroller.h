#pragma once

#include "app/inspector/diagnostics.h"
#include "app/inspector/scenariolauncher.h"
#include "app/profile/profilepaths.h"
#include "sync/inspection/har.h"

#include <QTimer>

namespace daybook {

class AccountSession;
class Database;
class MainWindow;
class SyncInspector;

/// Supplies the Sync Inspector with the queue and the traffic of the current session, and carries out its
/// requests.
///
/// The queue is read in the background, and only while the inspector is visible. Lives on the GUI thread.
class InspectorController final : public QObject
{
    Q_OBJECT

public:
    /// \p database and \p window must outlive the controller.
    InspectorController(ProfilePaths paths, Database &database, MainWindow &window,
                        QObject *parent = nullptr);

    /// Abandons the jobs of the previous session. Pass null before the session is destroyed.
    void setSession(AccountSession *session);

Q_SIGNALS:
    void secondDeviceRequested();
    void corruptionDetected(const daybook::Error &error); ///< See Diagnostics::corruptionDetected().

private:
    void connectInspector();
    void connectDiagnostics();
    void connectFaults();
    void scheduleRefresh();
    void refresh();
    void exportTraffic(const QString &path, HarContent content);
    Diagnostics::Context diagnosticsContext() const;

    ProfilePaths m_paths;
    Database &m_database;
    MainWindow &m_window;
    SyncInspector *m_inspector = nullptr; ///< Null until the window has created it.
    AccountSession *m_session = nullptr;
    Diagnostics m_diagnostics;
    ScenarioLauncher m_scenarios;
    QTimer m_cooldown; ///< Limits the rate of refresh() while the queue drains.
    bool m_isOutdated = false;
    JobQueue m_refreshQueue;
    JobQueue m_exportQueue;
};

} // namespace daybook
