#include "app/controllers/downloadwaiter.h"

#include "app/controllers/accountsession.h"
#include "ui/account/downloaddialog.h"

namespace daybook {

void DownloadWaiter::runAfterDownload(const std::function<void()> &action)
{
    if (!mustWait()) {
        action();
        return;
    }
    auto *dialog = new DownloadDialog(&m_window);
    m_dialog.reset(dialog);
    dialog->setViewState(m_session.recentViewState());
    QObject::connect(dialog, &QDialog::accepted, dialog, action);
    QObject::connect(&m_session, &AccountSession::viewStateChanged, dialog,
                     [this, dialog](const ViewState &state) {
                         if (!dialog->isVisible()) // A closed dialog is deleted later.
                             return;
                         if (mustWait())
                             dialog->setViewState(state);
                         else
                             dialog->accept();
                     });
    dialog->open();
    m_session.database().syncNow();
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
