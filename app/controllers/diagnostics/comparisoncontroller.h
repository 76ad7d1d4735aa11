#pragma once

#include "sync/internal/widgets/jobqueue.h"
#include "ui/widgets/dialogpointer.h"

#include <QObject>

namespace daybook {

class AccountSession;
class AccountState;
class ComparisonDialog;
struct MainWindowActions;

/// Carries out Compare with Server: runs the comparison in the background, shows its result in a
/// ComparisonDialog, and starts the repair. Lives on the GUI thread.
class ComparisonController final : public QObject
{
    Q_OBJECT

public:
    /// The objects passed by reference must outlive the controller. \p window is the parent of the dialogs.
    ComparisonController(AccountSession &session, const MainWindowActions &actions, const AccountState &state,
                         QWidget &window, QObject *parent = nullptr);

private:
    void openDialog();
    void compare();
    void repair();
    void stop();

    AccountSession &m_session;
    const AccountState &m_state;
    QWidget &m_window;
    DialogPointer<ComparisonDialog> m_dialog;
    QMetaObject::Connection m_repairConnection; ///< Set while the dialog waits for the repair.
    JobQueue m_queue;
};

} // namespace daybook
