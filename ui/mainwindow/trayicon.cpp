#include "ui/mainwindow/trayicon.h"

#include "sync/internal/widgets/themedicon.h"
#include "ui/actions/mainwindowactions.h"
#include "ui/mainwindow/syncstatusbar.h"
#include "ui/presentation/theme.h"

#include <QAction>
#include <QGuiApplication>
#include <QPainter>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView pendingEmblem("waiting");

/// Returns the icon name for the most urgent condition, or an empty string if there is none.
QLatin1StringView emblemFor(const ViewState &viewState)
{
    if (viewState.service.connection == ServiceStatus::Connection::SignInNeeded ||
        viewState.service.untrustedCertificate)
        return "sign-in"_L1;
    if (viewState.service.isAccountDisabled || viewState.queue.isOverQuota ||
        viewState.entryCounts.needAttention + viewState.entryCounts.conflicts > 0)
        return "needs-attention"_L1;
    return viewState.queue.queued() > 0 ? pendingEmblem : QLatin1StringView();
}

/// Draws \p emblem on an opaque disc, because the tray's background color is unknown.
QIcon iconWithEmblem(QLatin1StringView emblem)
{
    if (emblem.isEmpty())
        return applicationIcon();
    const QIcon emblemIcon =
        themedIcon(emblem, emblem == pendingEmblem ? Severity::Information : Severity::Error);
    QIcon icon;
    for (const int size : {16, 22, 32, 48, 64}) {
        QPixmap pixmap = applicationIcon().pixmap(size, size);
        const QRect corner(size * 3 / 8, size * 3 / 8, size * 5 / 8, size * 5 / 8);
        QPainter painter(&pixmap);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(QGuiApplication::palette().window());
        painter.drawEllipse(corner);
        emblemIcon.paint(&painter, corner.adjusted(1, 1, -1, -1));
        painter.end();
        icon.addPixmap(pixmap);
    }
    return icon;
}

} // namespace

TrayIcon::TrayIcon(const AccountState &state, const MainWindowActions &actions, QObject *parent)
    : QObject(parent),
      m_icon(applicationIcon())
{
    QAction *openAction = m_menu.addAction(tr("&Open Daybook"), this, &TrayIcon::openRequested);
    m_menu.setDefaultAction(openAction);
    m_menu.addSeparator();
    m_menu.addActions({actions.syncNow, actions.workOffline});
    m_menu.addSeparator();
    m_menu.addAction(actions.quit);
    m_icon.setContextMenu(&m_menu);
    connect(&m_icon, &QSystemTrayIcon::activated, this, [this](QSystemTrayIcon::ActivationReason reason) {
        if (reason == QSystemTrayIcon::Trigger)
            Q_EMIT openRequested();
    });
    connect(&m_icon, &QSystemTrayIcon::messageClicked, this, &TrayIcon::openRequested);
    connect(&state, &AccountState::statusChanged, this, &TrayIcon::updateStatus);
}

void TrayIcon::showMessage(const QString &text)
{
    if (!text.isEmpty())
        m_icon.showMessage(tr("Daybook"), text, applicationIcon());
}

void TrayIcon::updateStatus(const ViewState &viewState)
{
    m_icon.setToolTip(tr("Daybook") + QLatin1Char('\n') + statusSummary(viewState));
    if (const QLatin1StringView emblem = emblemFor(viewState); m_emblem != emblem) {
        m_emblem = emblem;
        m_icon.setIcon(iconWithEmblem(m_emblem));
    }
    // The tray can appear or disappear while the application is running.
    const bool isTrayAvailable = !viewState.isTemporaryProfile && QSystemTrayIcon::isSystemTrayAvailable();
    if (m_icon.isVisible() != isTrayAvailable)
        m_icon.setVisible(isTrayAvailable);
}

} // namespace daybook
