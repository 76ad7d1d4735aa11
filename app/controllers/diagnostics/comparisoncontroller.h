#pragma once

#include "app/controllers/controllercontext.h"
#include "sync/internal/widgets/jobqueue.h"
#include "ui/widgets/dialogpointer.h"

namespace daybook {

class ComparisonDialog;

/// Carries out Compare with Server: runs the comparison in the background, shows its result in a
/// ComparisonDialog, and starts the repair. Lives on the GUI thread.
class ComparisonController final : public QObject
{
    Q_OBJECT

public:
    explicit ComparisonController(const ControllerContext &context);

private:
    void openDialog();
    void compare();
    void repair();
    void stop();

    const ControllerContext &m_context;
    DialogPointer<ComparisonDialog> m_dialog;
    QMetaObject::Connection m_repairConnection; ///< Set while the dialog waits for the repair.
    JobQueue m_queue;
};

} // namespace daybook
