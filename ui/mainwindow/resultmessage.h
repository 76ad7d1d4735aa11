#pragma once

#include "ui/mainwindow/toast.h"
#include "ui/presentation/viewstate.h"

#include <DaybookSync/Result>

class QAction;

namespace daybook {

class UndoKeyRouter;

/// The main window's message about the result of a command or a background task. It can offer to undo a
/// change or to open a saved file.
class ResultMessage final : public Toast
{
    Q_OBJECT

public:
    /// The Undo button triggers \p undoAction. That action and \p undoKeys must outlive the message.
    ResultMessage(QAction &undoAction, UndoKeyRouter &undoKeys, QWidget *parent);

    using Toast::showError;
    /// Reports a failed command that has no form of its own.
    void showError(const Error &error);
    /// Reports a failed background task below the current message.
    void showWarning(const QString &text) { appendError(text); }
    /// Reports that background syncing is paused by \p error. See syncErrorText().
    void showSyncError(const Error &error);
    /// Confirms the user's last change with \p text, and offers to undo it.
    void showUndoable(const QString &text);
    /// Removes the message of showUndoable(). Call this after each change.
    void withdrawUndoOffer();
    /// Confirms with \p text that a file was written, and offers to open the file or folder \p path.
    void showSaved(const QString &text, const QString &path);

    /// Clears the message about the previous action. A sync error stays until syncing resumes.
    void clearTransient();
    /// Removes the sync error if syncing has resumed, and reports a repair that has finished.
    void updateStatus(const ViewState &status);

private:
    QAction &m_undoAction;
    UndoKeyRouter &m_undoKeys;
    ServiceStatus m_service; ///< The status that updateStatus() has handled last.
    QString m_syncErrorText; ///< The last message of showSyncError().
    QString m_undoableText;  ///< The last message of showUndoable().
};

} // namespace daybook
