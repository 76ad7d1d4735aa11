#pragma once

#include "sync/internal/widgets/jobqueue.h"
#include "ui/widgets/dialogpointer.h"

#include <QObject>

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
    /// \p session and \p window must outlive the controller.
    ComparisonController(AccountSession &session, MainWindow &window, QObject *parent = nullptr);

private:
    void openDialog();
    void compare();
    void repair();
    void stop();

    AccountSession &m_session;
    MainWindow &m_window;
    DialogPointer<ComparisonDialog> m_dialog;
    QMetaObject::Connection m_repairConnection; ///< Set while the dialog waits for the repair.
    JobQueue m_queue;
};

} // namespace daybook
