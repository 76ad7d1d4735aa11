#pragma once

#include "models/store/recurringentries.h"
#include "sync/widgets/support/refreshscheduler.h"
#include "ui/widgets/dialogpointer.h"

namespace daybook {

class AccountSession;
class MainWindow;
class RecurrenceEditDialog;
class RecurrenceListDialog;

/// Creates the recurring entries of one account in the background, and opens the dialogs for their rules.
/// Lives on the GUI thread.
class RecurrenceController final : public QObject
{
    Q_OBJECT

public:
    /// \p session and \p window must outlive the controller.
    RecurrenceController(AccountSession &session, MainWindow &window, QObject *parent = nullptr);

    /// Checks soon for entries that are due. Call this when the day changes.
    void scheduleUpdate();
    bool hasUnsavedEdit() const { return bool(m_editor); }

private:
    void update(RecurringEntries::Answer answer);
    void openList();
    bool showRules();
    void openEditor(const std::optional<Recurrence> &original);
    Result<void> save(const Recurrence &rule, const std::optional<Recurrence> &original);

    AccountSession &m_session;
    MainWindow &m_window;
    QString m_trackerKey; ///< of m_list
    DialogPointer<RecurrenceListDialog> m_list;
    DialogPointer<RecurrenceEditDialog> m_editor;
    RefreshScheduler m_schedule;
    JobQueue m_jobs;
};

} // namespace daybook
