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
    /// Works like runAfterDownload(), but waits for the latest changes even if the account is downloaded.
    void runAfterLatestChanges(const std::function<void()> &action);
    /// Returns true if the account has a server, and runAfterDownload() would not wait for its changes.
    bool mayBeBehind() const;

private:
    bool mustWait() const;
    DownloadDialog &openDialog(const std::function<bool()> &isComplete, const std::function<void()> &action);

    AccountSession &m_session;
    QWidget &m_window;
    DialogPointer<DownloadDialog> m_dialog;
};

} // namespace daybook
