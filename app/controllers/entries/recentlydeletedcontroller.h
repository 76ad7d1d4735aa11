#pragma once

#include "app/controllers/controllercontext.h"

namespace daybook {

class RecentlyDeletedDialog;

/// Lists the deleted entries of one account in a dialog, and restores them. Lives on the GUI thread.
class RecentlyDeletedController final : public QObject
{
    Q_OBJECT

public:
    explicit RecentlyDeletedController(const ControllerContext &context);

private:
    void openDialog();
    void load();
    void restoreEntries(const QList<RecordId> &ids);
    void showPeriodOf(const QList<RecordId> &ids);

    const ControllerContext &m_context;
    DialogPointer<RecentlyDeletedDialog> m_dialog;
    JobQueue m_jobs;
};

} // namespace daybook
