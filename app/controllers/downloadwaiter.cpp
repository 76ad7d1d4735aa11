#include "app/controllers/downloadwaiter.h"

#include "app/controllers/accountsession.h"
#include "ui/account/downloaddialog.h"

#include <memory>

namespace daybook {

void DownloadWaiter::runAfterDownload(const std::function<void()> &action)
{
    if (mustWait())
        openDialog([this] { return !mustWait(); }, action);
    else
        action();
}

void DownloadWaiter::runAfterLatestChanges(const std::function<void()> &action)
{
    // Until the new sync has ended, the status can describe an earlier one.
    const auto hasSynced = std::make_shared<bool>(false);
    const auto isComplete = [this, hasSynced] {
        return *hasSynced && m_session.database().internals().status().isPullComplete;
    };
    QObject::connect(&m_session.database(), &Database::idle, &openDialog(isComplete, action),
                     [this, hasSynced] {
                         *hasSynced = true;
                         m_session.updateViewState();
                     });
}

bool DownloadWaiter::mayBeBehind() const { return !m_session.account().isLocalOnly() && !mustWait(); }

/// Starts a sync, and shows its progress until \p isComplete returns true.
DownloadDialog &DownloadWaiter::openDialog(const std::function<bool()> &isComplete,
                                           const std::function<void()> &action)
{
    auto *dialog = new DownloadDialog(&m_window);
    m_dialog.reset(dialog);
    dialog->setViewState(m_session.recentViewState());
    QObject::connect(dialog, &QDialog::accepted, dialog, action);
    QObject::connect(&m_session, &AccountSession::viewStateChanged, dialog,
                     [dialog, isComplete](const ViewState &state) {
                         if (!dialog->isVisible()) // A closed dialog is deleted later.
                             return;
                         if (isComplete())
                             dialog->accept();
                         else
                             dialog->setViewState(state);
                     });
    dialog->open();
    m_session.database().syncNow();
    return *dialog;
}

/// Returns false after a database error, which the action then reports.
bool DownloadWaiter::mustWait() const
{
    if (m_session.account().isLocalOnly())
        return false;
    const auto hasPulled = m_session.store().hasPulled();
    return hasPulled && !*hasPulled;
}

} // namespace daybook
