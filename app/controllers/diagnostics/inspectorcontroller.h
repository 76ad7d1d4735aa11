#pragma once

#include "app/controllers/diagnostics/diagnostics.h"

#include <DaybookSync/SyncInspector>

namespace daybook {

class AccountSession;
class AccountState;
class BannerArea;
class Database;
class EntryController;
class InspectorDock;
class ResultMessage;

/// Gives the Sync Inspector the tracker names, prompts and diagnostics of one account. Lives on the GUI
/// thread.
class InspectorController final : public QObject
{
    Q_OBJECT

public:
    /// The objects passed by reference must outlive the controller.
    InspectorController(AccountSession &session, const AccountState &state, const BannerArea &banners,
                        ResultMessage &message, EntryController &entries, Diagnostics &diagnostics,
                        QObject *parent = nullptr);
    /// Abandons the account's jobs in Diagnostics.
    ~InspectorController() override;

    /// Connects \p inspector, which must outlive the controller. Call this once, as soon as the dock exists.
    void setInspector(InspectorDock &inspector);

Q_SIGNALS:
    void secondDeviceRequested();
    /// Emitted after the user has been shown \p error, so that the application can offer recovery.
    void storeFailed(const daybook::Error &error);

private:
    void showError(SyncInspector::Task task, const Error &error);
    Diagnostics::Context diagnosticsContext() const;

    AccountSession &m_session;
    const AccountState &m_state;
    ResultMessage &m_message;
    EntryController &m_entries;
    Database &m_database;
    Diagnostics &m_diagnostics;
    InspectorDock *m_inspector = nullptr; ///< Null until setInspector() is called.
};

} // namespace daybook
