#include "ui/mainwindow/leaveconfirmation.h"

#include "ui/mainwindow/desktopintegration.h"
#include "ui/pages/pagearea.h"
#include "ui/trackers/trackeractions.h"
#include "ui/widgets/prompts.h"

#include <QMessageBox>

namespace daybook {

LeaveConfirmation::LeaveConfirmation(const PageArea &pages, const TrackerActions &trackerActions,
                                     const DesktopIntegration &desktop, QWidget *window)
    : QObject(window),
      m_pages(pages),
      m_trackerActions(trackerActions),
      m_desktop(desktop),
      m_window(window)
{
}

bool LeaveConfirmation::confirm(const QString &question, const QString &acceptText,
                                const std::function<void()> &onAccepted, Input input)
{
    const QString warning = m_desktop.isSessionEnding() ? QString() : pendingWorkWarning(input);
    if (warning.isEmpty()) {
        onAccepted();
        return true;
    }
    Q_EMIT aboutToAsk();
    m_prompt = openConfirmation(m_window, question, warning, acceptText, onAccepted);
    m_warning = warning;
    m_input = input;
    return false;
}

void LeaveConfirmation::dismissIfOutdated()
{
    if (m_prompt && m_prompt->isVisible() && pendingWorkWarning(m_input) != m_warning)
        m_prompt->reject();
}

int LeaveConfirmation::unsavedInputCount() const
{
    const bool hasUnsavedEdit = m_pendingWork && m_pendingWork().hasUnsavedEdit;
    return m_pages.unsavedInputCount() + int{hasUnsavedEdit} + int{m_trackerActions.hasUnsavedChanges()};
}

/// Describes the work that closing the account would lose. Returns an empty string if there is none.
QString LeaveConfirmation::pendingWorkWarning(Input input) const
{
    auto [warnings, hasUnsavedEdit] = m_pendingWork ? m_pendingWork() : PendingWork();
    if (input == Input::Discarded) {
        if (hasUnsavedEdit || m_pages.unsavedInputCount() > 0)
            warnings << tr("The entry that you are adding or editing has not been saved.");
        if (m_trackerActions.hasUnsavedChanges())
            warnings << tr("The tracker that you are editing has not been saved.");
    }
    warnings.removeAll(QString());
    return warnings.join(QLatin1Char(' '));
}

} // namespace daybook
