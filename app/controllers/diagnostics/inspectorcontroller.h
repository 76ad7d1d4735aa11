#pragma once

#include "app/controllers/diagnostics/diagnostics.h"

#include <DaybookSync/SyncInspector>

namespace daybook {

class AccountSession;
class Database;
class EntryController;
class InspectorDock;
class MainWindow;

/// Gives the Sync Inspector the tracker names, prompts and diagnostics of one account. Lives on the GUI
/// thread.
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
    /// Emitted after the user has been shown \p error, so that the application can offer recovery.
    void storeFailed(const daybook::Error &error);

private:
    void connectInspector();
    void showError(SyncInspector::Task task, const Error &error);
    Diagnostics::Context diagnosticsContext() const;

    AccountSession &m_session;
    MainWindow &m_window;
    EntryController &m_entries;
    Database &m_database;
    Diagnostics &m_diagnostics;
    InspectorDock *m_inspector = nullptr; ///< Null until the window has created it.
};

} // namespace daybook
