#pragma once

#include "app/controllers/controllercontext.h"
#include "app/controllers/diagnostics/diagnostics.h"

#include <DaybookSync/SyncInspector>

namespace daybook {

class EntryController;
class InspectorDock;

/// Gives the Sync Inspector the tracker names, prompts and diagnostics of one account. Lives on the GUI
/// thread.
class InspectorController final : public QObject
{
    Q_OBJECT

public:
    InspectorController(const ControllerContext &context, EntryController &entries, Diagnostics &diagnostics);
    /// Abandons the account's jobs in Diagnostics.
    ~InspectorController() override;

    /// Connects \p inspector, which must outlive the controller. Call this once, as soon as the dock exists.
    void setInspector(InspectorDock &inspector);

Q_SIGNALS:
    void secondDeviceRequested();

private:
    void showError(SyncInspector::Task task, const Error &error);
    Diagnostics::Context diagnosticsContext() const;

    const ControllerContext &m_context;
    EntryController &m_entries;
    Diagnostics &m_diagnostics;
    InspectorDock *m_inspector = nullptr; ///< Null until setInspector() is called.
};

} // namespace daybook
