#pragma once

#include "app/jobs/jobqueue.h"

#include <QObject>
#include <QPointer>

namespace daybook {

class AccountSession;
class ComparisonDialog;
class MainWindow;

/// Carries out Compare with Server: runs the comparison in the background, shows its result in a
/// ComparisonDialog, and starts the repair. Lives on the GUI thread.
class ComparisonController final : public QObject
{
    Q_OBJECT

public:
    /// \p window must outlive the controller.
    explicit ComparisonController(MainWindow &window, QObject *parent = nullptr);

    /// Closes the dialog of the previous session. Pass null before the session is destroyed.
    void setSession(AccountSession *session);

private:
    void openDialog();
    void closeDialog();
    void compare();
    void repair();
    void stop();

    MainWindow &m_window;
    AccountSession *m_session = nullptr;
    QPointer<ComparisonDialog> m_dialog;
    QMetaObject::Connection m_repairConnection; ///< Set while the dialog waits for the repair.
    JobQueue m_queue;
};

} // namespace daybook
