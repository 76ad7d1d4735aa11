#include "ui/mainwindow/resultmessage.h"

#include "ui/presentation/errortext.h"
#include "ui/widgets/undokeyrouter.h"

#include <QAction>
#include <QDesktopServices>
#include <QDir>
#include <QUrl>

#include <utility>

namespace daybook {

namespace {

QString serverRestoredText(const ViewState &viewState)
{
    const auto uploaded = static_cast<int>(viewState.service.reuploadedCount);
    QString text;
    if (uploaded > 0)
        text = ResultMessage::tr("The server was restored from a backup. %Ln change(s) were uploaded again.",
                                 nullptr, uploaded);
    else
        text = ResultMessage::tr(
            "The server was restored from a backup. All entries were compared with the server.");
    if (viewState.lostDeletionCount() > 0 || viewState.entryCounts.conflicts > 0)
        text += u' ' + ResultMessage::tr("Choose View > Not Synced to review the remaining entries.");
    return text;
}

} // namespace

ResultMessage::ResultMessage(QAction &undoAction, UndoKeyRouter &undoKeys, QWidget *parent)
    : Toast(parent),
      m_undoAction(undoAction),
      m_undoKeys(undoKeys)
{
}

void ResultMessage::showError(const Error &error) { showError(errorText(error)); }

void ResultMessage::showSyncError(const Error &error)
{
    m_syncErrorText = syncErrorText(error);
    showError(m_syncErrorText);
}

void ResultMessage::showUndoable(const QString &text)
{
    m_undoableText = text;
    m_undoKeys.routeToWindow();
    showWithButton(text, tr("Undo"), [this] { m_undoAction.trigger(); });
}

void ResultMessage::withdrawUndoOffer()
{
    if (text() == std::exchange(m_undoableText, {}))
        clear();
}

void ResultMessage::showSaved(const QString &text, const QString &path)
{
    showWithButton(text, tr("Open"), [this, path] {
        if (!QDesktopServices::openUrl(QUrl::fromLocalFile(path)))
            showError(tr("No program could open %1. Open it from your file manager.")
                          .arg(QDir::toNativeSeparators(path)));
    });
}

void ResultMessage::clearTransient()
{
    if (text() != m_syncErrorText)
        clear();
}

void ResultMessage::updateStatus(const ViewState &status)
{
    using enum ServiceStatus::Connection;
    const ServiceStatus previous = std::exchange(m_service, status.service);
    const bool hasResumed = previous.connection == Paused && status.service.connection != Paused;
    if (hasResumed && text() == m_syncErrorText)
        clear();
    if (status.service.repairCount > previous.repairCount)
        showSuccess(serverRestoredText(status));
}

} // namespace daybook
