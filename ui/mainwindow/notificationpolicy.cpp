#include "ui/mainwindow/notificationpolicy.h"

#include <QApplication>
#include <QWindow>

namespace daybook {

namespace {

bool isThere(Notice notice, const WindowFacts &facts)
{
    switch (notice) {
    case Notice::SignInAgain: return facts.connection == WindowFacts::Connection::SignInAgain;
    case Notice::NeedsAttention: return facts.queue.needAttention() > 0;
    case Notice::Conflict: break;
    }
    return facts.queue.conflict > 0;
}

QString textOf(Notice notice)
{
    switch (notice) {
    case Notice::SignInAgain: return Notices::tr("Sign in again to have your entries synced.");
    case Notice::NeedsAttention:
        return Notices::tr("The server refused a change. The entry says what to do.");
    case Notice::Conflict: break;
    }
    return Notices::tr("An entry was changed here and elsewhere. Decide what stays.");
}

} // namespace

Notices::Notices(QObject *parent) : QObject(parent)
{
    connect(qGuiApp, &QGuiApplication::focusWindowChanged, this, [this](const QWindow *looked) {
        if (looked)
            withdrawAll();
    });
}

/// Whose account it is is known from the window: what is there then was not to be told from afar.
void Notices::setFacts(const WindowFacts &facts)
{
    const bool isSeen = QApplication::activeWindow() || facts.account.id != m_account;
    m_account = facts.account.id;
    for (size_t i = 0; i < noticeCount; ++i) {
        const auto notice = static_cast<Notice>(i);
        const bool wasThere = std::exchange(m_isThere[i], isThere(notice, facts));
        const bool isNews = m_isThere[i] && !wasThere && !isSeen && m_isEnabled;
        if (isNews || (m_isTold[i] && !m_isThere[i])) {
            m_isTold[i] = isNews;
            Q_EMIT noticeChanged(notice, isNews ? textOf(notice) : QString());
        }
    }
}

void Notices::setEnabled(bool enabled)
{
    m_isEnabled = enabled;
    if (!enabled)
        withdrawAll();
}

void Notices::withdrawAll()
{
    for (size_t i = 0; i < noticeCount; ++i)
        if (std::exchange(m_isTold[i], false))
            Q_EMIT noticeChanged(static_cast<Notice>(i), {});
}

} // namespace daybook
