#include "ui/mainwindow/syncstatusbar.h"

#include "models/items/datewatcher.h"
#include "sync/internal/problemtext.h"
#include "sync/internal/texts/timetext.h"
#include "sync/internal/widgets/accessibility.h"
#include "sync/internal/widgets/elidedlabel.h"
#include "sync/internal/widgets/themedicon.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/presentation/syncblocker.h"
#include "ui/presentation/theme.h"

#include <DaybookSync/SyncBadge>

#include <QHBoxLayout>
#include <QPainter>
#include <QTimer>
#include <QUrl>

namespace daybook {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

constexpr Milliseconds countdownRefreshInterval = 1s;
constexpr Milliseconds ageRefreshInterval = 10s;
/// A later attempt is shown as a time of day instead of a countdown in seconds.
constexpr Milliseconds maxCountdown = 60s;

QString connectionText(ServiceStatus::Connection connection)
{
    switch (connection) {
    case ServiceStatus::Connection::Online: return SyncStatusBar::tr("Online");
    case ServiceStatus::Connection::NotReachable: return SyncStatusBar::tr("Offline");
    case ServiceStatus::Connection::NotResponding: return SyncStatusBar::tr("Server not responding");
    case ServiceStatus::Connection::SignInNeeded: return SyncStatusBar::tr("Sign-in required");
    case ServiceStatus::Connection::Paused: return SyncStatusBar::tr("Paused");
    case ServiceStatus::Connection::WorkingOffline: return SyncStatusBar::tr("Working offline");
    case ServiceStatus::Connection::Unknown: break; // No request has been sent yet.
    }
    return {};
}

QString connectionText(const ViewState &viewState)
{
    if (viewState.service.isKeychainLocked)
        return SyncStatusBar::tr("Keychain locked");
    if (viewState.service.isAccountDisabled)
        return SyncStatusBar::tr("Account disabled");
    if (viewState.isSingleStepping &&
        viewState.service.connection != ServiceStatus::Connection::WorkingOffline &&
        viewState.service.connection != ServiceStatus::Connection::SignInNeeded)
        return connectionText(ServiceStatus::Connection::Paused);
    if (viewState.queue.isOverQuota && viewState.service.connection == ServiceStatus::Connection::Online)
        return SyncStatusBar::tr("Server storage full");
    if (viewState.service.untrustedCertificate)
        return SyncStatusBar::tr("Certificate not trusted");
    return connectionText(viewState.service.connection);
}

/// Explains why syncing is blocked or last failed. Returns an empty string if there is no problem.
QString connectionToolTip(const ViewState &viewState)
{
    const auto withAdvice = [](const QString &sentence, const QString &advice) {
        return advice.isEmpty() ? sentence : sentence + QLatin1Char(' ') + advice;
    };
    if (const SyncBlocker blocker = syncBlockerFor(viewState); !blocker.reason.isEmpty())
        return withAdvice(SyncStatusBar::tr("Not syncing: %1.").arg(blocker.reason), blocker.advice);
    const QString code = viewState.queue.isOverQuota ? u"QUOTA_EXCEEDED"_s : viewState.service.lastErrorCode;
    if (code.isEmpty())
        return {};
    const ProblemText error = problemText(code);
    return withAdvice(SyncStatusBar::tr("Last error: %1.").arg(error.reason), error.advice);
}

QColor connectionColor(const ViewState &viewState, const QPalette &palette)
{
    using enum ServiceStatus::Connection;
    if (viewState.service.untrustedCertificate || viewState.service.isAccountDisabled ||
        viewState.service.connection == SignInNeeded || viewState.service.connection == Paused)
        return severityColor(Severity::Error, palette);
    if (viewState.service.connection == NotReachable || viewState.service.connection == NotResponding ||
        viewState.queue.isOverQuota)
        return severityColor(Severity::Warning, palette);
    if (viewState.service.connection == Online)
        return accentColor(palette);
    return severityColor(Severity::Muted, palette);
}

QString activityText(const ViewState &viewState)
{
    if (viewState.service.isRepairing)
        return SyncStatusBar::tr("Repairing…");
    if (viewState.service.receivedCount > 0)
        return SyncStatusBar::tr("%Ln entry(s) checked", nullptr,
                                 static_cast<int>(viewState.service.receivedCount));
    return viewState.service.isBusy ? SyncStatusBar::tr("Syncing…") : QString();
}

/// Counts pending operations. One entry can have several.
QString pendingText(const QueueSummary &queue, Instant now)
{
    const int count = static_cast<int>(queue.queued());
    if (count == 0)
        return {};
    // ageRefreshInterval is too long to show an age in seconds.
    if (!queue.oldestQueuedAt || now - *queue.oldestQueuedAt < 1min)
        return SyncStatusBar::tr("%Ln change(s) pending", nullptr, count);
    //: %1 is the age of the oldest pending change, for example "5 min".
    return SyncStatusBar::tr("%Ln change(s) pending for %1", nullptr, count)
        .arg(durationText(now - *queue.oldestQueuedAt));
}

QString nextAttemptText(Instant attemptAt, Instant now)
{
    const Milliseconds remaining = attemptAt - now;
    if (remaining >= maxCountdown)
        return SyncStatusBar::tr("Retry at %1").arg(timeText(attemptAt, now));
    return SyncStatusBar::tr("Retry in %1").arg(durationText(remaining + 999ms)); // Rounds up to seconds.
}

QString activityToolTip(const ServiceStatus &service)
{
    if (!service.isRepairing)
        return {};
    return SyncStatusBar::tr(
        "Daybook is comparing all entries with the server and repairing the differences.");
}

QString lastSyncedText(const ServiceStatus &service, Instant now)
{
    if (!service.lastSyncedAt)
        return {};
    return SyncStatusBar::tr("Last synced %1").arg(timeText(*service.lastSyncedAt, now));
}

/// Counts records rather than operations, to match the sidebar.
QString attentionText(const RecordCounts &entries)
{
    QStringList texts;
    if (entries.needAttention > 0)
        texts << SyncStatusBar::tr("%Ln error(s)", nullptr, static_cast<int>(entries.needAttention));
    if (entries.conflicts > 0)
        texts << SyncStatusBar::tr("%Ln conflict(s)", nullptr, static_cast<int>(entries.conflicts));
    return texts.join(", "_L1);
}

QString attentionToolTip(const ViewState &viewState)
{
    const QueueSummary &queue = viewState.queue;
    const auto lost = static_cast<int>(viewState.lostDeletionCount());
    const auto rejected = static_cast<int>(queue.permanentFailed) - lost;
    const auto conflicts = static_cast<int>(queue.conflict);
    const auto quarantined = static_cast<int>(queue.quarantined);
    const auto failing = static_cast<int>(viewState.entryCounts.needAttention - queue.needAttention());
    QStringList sentences;
    if (rejected > 0)
        sentences << SyncStatusBar::tr("The server rejected %Ln change(s).", nullptr, rejected);
    if (lost > 0)
        sentences << SyncStatusBar::tr("The server lost %Ln deletion(s).", nullptr, lost);
    if (conflicts > 0)
        sentences << SyncStatusBar::tr("%Ln change(s) caused a conflict.", nullptr, conflicts);
    if (quarantined > 0)
        sentences << SyncStatusBar::tr("A newer version of Daybook made %Ln change(s).", nullptr,
                                       quarantined);
    if (failing > 0)
        sentences << SyncStatusBar::tr("%Ln entry(s) could not be synced for a day or longer.", nullptr,
                                       failing);
    sentences << SyncStatusBar::tr("Select an entry to see its sync details.");
    return sentences.join(QLatin1Char(' '));
}

/// Returns the connection and account changes to announce to screen readers.
QStringList announcementsFor(const ViewState &previous, const ViewState &current)
{
    using enum ServiceStatus::Connection;
    QStringList announcements;
    if (current.service.connection == SignInNeeded && previous.service.connection != SignInNeeded)
        announcements << connectionText(current);
    if ((current.service.untrustedCertificate && !previous.service.untrustedCertificate) ||
        (current.queue.isOverQuota && !previous.queue.isOverQuota) ||
        (current.service.isAccountDisabled && !previous.service.isAccountDisabled))
        announcements << connectionText(current);
    if (current.account.isLocalOnly() && !previous.account.isLocalOnly())
        announcements << accountText(current.account);
    return announcements;
}

} // namespace

QString accountText(const Account &account)
{
    if (account.isLocalOnly())
        return SyncStatusBar::tr("On this device only");
    //: %1 is the username and %2 is the server address.
    return SyncStatusBar::tr("%1 at %2").arg(account.username, account.serverOrigin.section("://"_L1, 1));
}

QString statusSummary(const ViewState &viewState)
{
    if (viewState.account.isLocalOnly())
        return accountText(viewState.account);
    QueueSummary queue = viewState.queue;
    queue.oldestQueuedAt.reset(); // The tooltip is not refreshed periodically, so omit the age.
    QStringList lines{connectionText(viewState), attentionText(viewState.entryCounts),
                      pendingText(queue, {})};
    lines.removeAll(QString());
    if (viewState.service.isRepairing)
        lines << activityText(viewState);
    else if (queue.unfinished() == 0 && viewState.isQueueKnown)
        lines << SyncStatusBar::tr("All changes synced");
    return lines.join(QLatin1Char('\n'));
}

SyncStatusBar::SyncStatusBar(const Clock &clock, const AccountState &state, QWidget *parent)
    : QWidget(parent),
      m_clock(clock),
      m_refreshTimer(new QTimer(this))
{
    auto *rowLayout = new QHBoxLayout(this);
    rowLayout->setContentsMargins(fontMetrics().height() * 3 / 2, 0, 0, 0);
    rowLayout->setSpacing(fontMetrics().averageCharWidth() * 5 / 2);
    // The account and last-synced labels are elided first if space is short.
    m_accountLabel = addLabel("accountLabel", tr("Account"), new ElidedLabel);
    m_connectionLabel = addLabel("connectionLabel", tr("Connection"), new QLabel);
    m_queueLabel = addLabel("queueLabel", tr("Pending changes"), new QLabel);
    m_attentionLabel = addLabel("attentionLabel", tr("Needs attention"), new QLabel);
    m_nextAttemptLabel = addLabel("nextAttemptLabel", tr("Next attempt"), new QLabel);
    m_lastSyncedLabel = addLabel("lastSyncedLabel", tr("Last synced"), new ElidedLabel);
    // Last, so that the other labels stay in place.
    m_activityLabel = addLabel("activityLabel", tr("Activity"), new QLabel);
    rowLayout->addStretch(1);
    connect(m_refreshTimer, &QTimer::timeout, this, &SyncStatusBar::refresh);
    connect(new DateWatcher(clock, this), &DateWatcher::dateChanged, this, &SyncStatusBar::refresh);
    connect(&state, &AccountState::statusChanged, this, &SyncStatusBar::updateStatus);
}

QLabel *SyncStatusBar::addLabel(const char *name, const QString &caption, QLabel *label)
{
    label->setObjectName(QLatin1StringView(name));
    label->setTextFormat(Qt::PlainText);
    label->setProperty("caption", caption);
    static_cast<QHBoxLayout *>(layout())->addWidget(label);
    return label;
}

void SyncStatusBar::updateLabel(QLabel *label, const QString &text, const QString &toolTip)
{
    label->setVisible(!text.isEmpty());
    if (label->text() != text) {
        label->setText(text);
        label->setAccessibleName(tr("%1: %2").arg(label->property("caption").toString(), text));
    }
    label->setToolTip(plainToolTip(toolTip.isEmpty() ? text : toolTip));
}

void SyncStatusBar::updateStatus(const ViewState &viewState)
{
    const ViewState previous = std::exchange(m_viewState, viewState);
    refresh();
    QStringList announcements = announcementsFor(previous, viewState);
    const qint64 failureCount = viewState.queue.needAttention() + viewState.queue.conflict;
    const bool hasIncreased = failureCount > m_announcedFailureCount;
    // While syncing, announce only the first failure.
    const bool shouldAnnounce = hasIncreased && (m_announcedFailureCount == 0 || !viewState.service.isBusy);
    if (shouldAnnounce)
        announcements.prepend(attentionText(viewState.entryCounts));
    if (shouldAnnounce || !hasIncreased)
        m_announcedFailureCount = failureCount;
    if (!announcements.isEmpty())
        announce(this, announcements.join(QLatin1Char('\n')));
}

void SyncStatusBar::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    const qreal centerY = height() / 2.0;
    const qreal line = fontMetrics().height();
    bool isFirst = true;
    for (const QLabel *label : findChildren<QLabel *>()) {
        if (label->isHidden())
            continue;
        if (isFirst) {
            painter.setBrush(connectionColor(m_viewState, palette()));
            painter.drawEllipse(QPointF(label->x() - line * 2 / 3, centerY), line / 4, line / 4);
        } else { // A separator.
            painter.setBrush(palette().placeholderText());
            painter.drawEllipse(QPointF(label->x() - layout()->spacing() / 2.0, centerY), 1.0, 1.0);
        }
        isFirst = false;
    }
}

void SyncStatusBar::refresh()
{
    update();
    const Instant now = m_clock.now();
    const QueueSummary &queue = m_viewState.queue;
    const ServiceStatus &service = m_viewState.service;
    const Account &account = m_viewState.account;
    const bool hasCountdown = !service.isBusy && service.nextAttemptAt && *service.nextAttemptAt > now;
    updateLabel(m_accountLabel, account.isLocalOnly() ? accountText(account) : QString());
    updateLabel(m_connectionLabel, connectionText(m_viewState), connectionToolTip(m_viewState));
    updateLabel(m_activityLabel, activityText(m_viewState), activityToolTip(service));
    updateLabel(m_queueLabel, pendingText(queue, now));
    updateLabel(m_attentionLabel, attentionText(m_viewState.entryCounts), attentionToolTip(m_viewState));
    updateLabel(m_nextAttemptLabel, hasCountdown ? nextAttemptText(*service.nextAttemptAt, now) : QString());
    updateLabel(m_lastSyncedLabel, lastSyncedText(service, now));

    if (hasCountdown)
        m_refreshTimer->start(countdownRefreshInterval);
    else if (queue.queued() > 0)
        m_refreshTimer->start(ageRefreshInterval);
    else
        m_refreshTimer->stop();
}

} // namespace daybook
