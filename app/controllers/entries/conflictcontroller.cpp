#include "app/controllers/entries/conflictcontroller.h"

#include "ui/conflict/conflictdialog.h"
#include "ui/entries/entryactions.h"
#include "ui/entries/entrybrowser.h"

namespace daybook {

ConflictController::ConflictController(const ControllerContext &context, const EntryActions &actions)
    : m_context(context)
{
    connect(&actions, &EntryActions::conflictDialogRequested, this, &ConflictController::openDialog);
    connect(&context.session, &AccountSession::recordsChanged, this, [this](const QList<RecordId> &ids) {
        if (m_detailsId && ids.contains(*m_detailsId))
            updateDetails();
    });
    connect(&context.database, &Database::reloaded, this, &ConflictController::updateDetails);
    connect(&context.state, &AccountState::statusChanged, this, [this](const ViewState &status) {
        if (m_dialog)
            m_dialog->setConflictCount(status.entryCounts.conflicts);
    });
    const EntryBrowser *browser = &context.window.browser();
    connect(browser, &EntryBrowser::detailsRequested, this, [this](const std::optional<RecordId> &id) {
        m_detailsId = id;
        updateDetails();
    });
}

void ConflictController::openDialog(const RecordConflict &conflict)
{
    if (m_dialog)
        return;
    auto *dialog = new ConflictDialog(conflict, m_context.state.trackers(), &m_context.window);
    m_dialog.reset(dialog);
    connect(dialog, &ConflictDialog::resolveRequested, this, &ConflictController::resolveConflict);
    connect(dialog, &ConflictDialog::resolveAllRequested, this, &ConflictController::resolveAllConflicts);
    dialog->open();
    dialog->setConflictCount(m_context.state.status().entryCounts.conflicts);
}

void ConflictController::resolveConflict(const ConflictResolution &resolution)
{
    m_isResolving = true;
    const Result<void> result = m_context.store.resolveConflict(resolution);
    m_isResolving = false;
    if (!m_context.edits.reportIfFailed(result, *m_dialog.get())) {
        updateDetails(); // Another process may have changed the entry.
        return;
    }
    m_context.message.clear();
    m_dialog->accept();
}

void ConflictController::resolveAllConflicts(KeptVersion kept)
{
    m_context.message.clear();
    m_context.edits.applyEdit(m_context.session.recentViewState().entryCounts.conflicts,
                              [kept](EntryStore &target) -> Result<void> {
                                  TRY(target.resolveAllConflicts(kept));
                                  return {};
                              });
}

void ConflictController::updateDetails()
{
    if (!m_detailsId) {
        showDetails(std::nullopt);
        return;
    }
    if (const auto details = m_context.store.details(*m_detailsId))
        showDetails(*details);
    else if (details.error().kind == ErrorKind::NotFound)
        showDetails(std::nullopt);
}

void ConflictController::showDetails(const std::optional<RecordDetails> &details)
{
    m_context.window.browser().setDetails(details);
    // If the user's own resolution ended the conflict, the dialog must not report it as an outside change.
    if (m_dialog && !m_isResolving)
        m_dialog->setConflict(m_context.window.browser().conflict());
}

} // namespace daybook
