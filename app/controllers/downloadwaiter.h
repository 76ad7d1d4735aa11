#pragma once

#include "ui/widgets/dialogpointer.h"

#include <functional>

namespace daybook {

class AccountSession;
class DownloadDialog;

/// Postpones an action that compares a file with the account until this device has downloaded the account.
/// Lives on the GUI thread.
class DownloadWaiter
{
public:
    /// \p session and \p window must outlive the object.
    DownloadWaiter(AccountSession &session, QWidget &window) : m_session(session), m_window(window) {}

    /// Calls \p action at once if the account has no server, or is downloaded. Otherwise, starts a sync and
    /// opens a DownloadDialog. Then calls \p action after the download, or if the user continues without it.
    void runAfterDownload(const std::function<void()> &action);

private:
    bool mustWait() const;

    AccountSession &m_session;
    QWidget &m_window;
    DialogPointer<DownloadDialog> m_dialog;
};

} // namespace daybook
