#pragma once

#include "app/inspector/diagnostics.h"
#include "sync/inspection/har.h"
#include "sync/widgets/support/refreshscheduler.h"

namespace daybook {

class AccountSession;
class Database;
class EntryController;
class MainWindow;
class SyncInspector;

/// Supplies the Sync Inspector with the queue and the traffic of one account, and carries out its
/// requests.
///
/// The queue is read in the background, and only while the inspector is visible. Lives on the GUI thread.
class InspectorController final : public QObject
{
    Q_OBJECT

public:
    /// The objects passed by reference must outlive the controller.
    InspectorController(AccountSession &session, MainWindow &window, EntryController &entries,
                        Diagnostics &diagnostics, QObject *parent = nullptr);
    /// Abandons the account's jobs in Diagnostics.
    ~InspectorController() override;

Q_SIGNALS:
    void secondDeviceRequested();

private:
    void connectInspector();
    void connectDiagnostics();
    void connectFaults();
    void refresh();
    void exportTraffic(const QString &path, HarContent content);
    Diagnostics::Context diagnosticsContext() const;

    AccountSession &m_session;
    MainWindow &m_window;
    EntryController &m_entries;
    Database &m_database;
    Diagnostics &m_diagnostics;
    SyncInspector *m_inspector = nullptr; ///< Null until the window has created it.
    RefreshScheduler m_refresh;
    JobQueue m_exportQueue;
};

} // namespace daybook
