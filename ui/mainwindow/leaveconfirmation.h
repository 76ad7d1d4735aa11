#pragma once

#include <QObject>
#include <QPointer>
#include <QStringList>

#include <functional>

class QDialog;

namespace daybook {

class DesktopIntegration;
class PageArea;
class TrackerActions;

/// Describes the work of the controllers that closing the account would lose.
struct PendingWork
{
    QStringList warnings;        ///< One sentence for each job that would be interrupted.
    bool hasUnsavedEdit = false; ///< The entry editor has unsaved input.
};

/// Asks the user before a command that closes the account interrupts a job or loses unsaved input.
class LeaveConfirmation final : public QObject
{
    Q_OBJECT

public:
    /// The effect of a command on unsaved input.
    enum class Input { Discarded, Kept };

    /// \p window becomes the parent of this object and of its prompts. The other arguments must stay valid
    /// while this object is used.
    LeaveConfirmation(const PageArea &pages, const TrackerActions &trackerActions,
                      const DesktopIntegration &desktop, QWidget *window);

    /// Sets the function that describes the work of the controllers. It may be empty.
    void setPendingWorkSource(const std::function<PendingWork()> &source) { m_pendingWork = source; }
    /// Calls \p onAccepted, which may close the current account. Asks \p question first if that would lose
    /// work, unless the desktop session is ending.
    /// \returns true if \p onAccepted was called without asking.
    bool confirm(const QString &question, const QString &acceptText, const std::function<void()> &onAccepted,
                 Input input = Input::Discarded);
    /// Closes the prompt if its warning no longer matches the pending work.
    void dismissIfOutdated();
    /// Returns how many of these have unsaved input: each page, the entry editor and the tracker editor.
    int unsavedInputCount() const;

Q_SIGNALS:
    void aboutToAsk(); ///< Emitted before the prompt opens, so that a hidden window can appear.

private:
    QString pendingWorkWarning(Input input) const;

    const PageArea &m_pages;
    const TrackerActions &m_trackerActions;
    const DesktopIntegration &m_desktop;
    QWidget *m_window;
    std::function<PendingWork()> m_pendingWork;
    QPointer<QDialog> m_prompt;
    QString m_warning;                ///< The warning in m_prompt.
    Input m_input = Input::Discarded; ///< The effect of the command that m_prompt confirms.
};

} // namespace daybook
