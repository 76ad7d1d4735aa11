#include "ui/mainwindow/trayicon.h"

#include "ui/mainwindow/mainwindowactions.h"
#include "ui/mainwindow/syncstatusbar.h"
#include "ui/presentation/themedicon.h"

#include <QAction>
#include <QGuiApplication>
#include <QPainter>

namespace daybook {

namespace {

constexpr QLatin1StringView waitingMark("waiting");

/// What the program's icon bears in its corner, the most urgent of all.
QLatin1StringView markOf(const WindowFacts &facts)
{
    if (facts.connection == WindowFacts::Connection::SignInAgain || facts.untrusted)
        return QLatin1StringView("sign-in");
    if (facts.entries.needAttention + facts.entries.conflicts > 0)
        return QLatin1StringView("needs-attention");
    return facts.queue.waiting() > 0 ? waitingMark : QLatin1StringView();
}

/// On a disc of its own, since nobody knows what colour the tray has.
QIcon iconWith(QLatin1StringView mark)
{
    if (mark.isEmpty())
        return programIcon();
    const QIcon sign = glyph(mark, mark == waitingMark ? Tone::Information : Tone::Alarm);
    QIcon icon;
    for (const int size : {16, 22, 32, 48, 64}) {
        QPixmap picture = programIcon().pixmap(size, size);
        const QRect corner(size * 3 / 8, size * 3 / 8, size * 5 / 8, size * 5 / 8);
        QPainter painter(&picture);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(QGuiApplication::palette().window());
        painter.drawEllipse(corner);
        sign.paint(&painter, corner.adjusted(1, 1, -1, -1));
        painter.end();
        icon.addPixmap(picture);
    }
    return icon;
}

} // namespace

TrayIcon::TrayIcon(const WindowActions &actions, QObject *parent)
    : QObject(parent),
      m_actions(actions),
      m_icon(programIcon())
{
    QAction *open = m_menu.addAction(tr("&Open Daybook"), this, &TrayIcon::openRequested);
    m_menu.setDefaultAction(open);
    m_menu.addSeparator();
    m_menu.addActions({actions.syncNow, actions.workOffline});
    m_menu.addSeparator();
    m_menu.addAction(actions.quit);
    m_icon.setContextMenu(&m_menu);
    connect(&m_icon, &QSystemTrayIcon::activated, this, [this](QSystemTrayIcon::ActivationReason reason) {
        if (reason == QSystemTrayIcon::Trigger)
            Q_EMIT openRequested();
    });
}

/// A tray may come later than the program, and go.
void TrayIcon::setFacts(const WindowFacts &facts)
{
    m_icon.setToolTip(tr("Daybook") + QLatin1Char('\n') + stateText(facts));
    if (const QLatin1StringView mark = markOf(facts); m_mark != mark) {
        m_mark = mark;
        m_icon.setIcon(iconWith(m_mark));
    }
    const bool isTrayThere = QSystemTrayIcon::isSystemTrayAvailable();
    if (m_icon.isVisible() != isTrayThere)
        m_icon.setVisible(isTrayThere);
    m_actions.keepRunning->setVisible(isTrayThere);
}

} // namespace daybook
