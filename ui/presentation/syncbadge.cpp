#include "ui/presentation/syncbadge.h"

#include "sync/record/attempt.h"
#include "ui/presentation/errortext.h"
#include "ui/presentation/themedicon.h"
#include "ui/presentation/timetext.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace daybook {

namespace {

struct BadgeRow
{
    SyncState state;
    QLatin1StringView icon;
    Severity severity;
    const char *label;
    const char *description;
};

constexpr std::array badgeRows = {
    BadgeRow{SyncState::Synced, QLatin1StringView("synced"), Severity::Muted, "",
             QT_TRANSLATE_NOOP("SyncBadge", "Synced: the server has it")},
    BadgeRow{SyncState::Pending, QLatin1StringView("waiting"), Severity::Information,
             QT_TRANSLATE_NOOP("SyncBadge", "Pending"),
             QT_TRANSLATE_NOOP("SyncBadge", "Waiting to be sent, safe on this computer")},
    BadgeRow{SyncState::Sending, QLatin1StringView("sending"), Severity::Information,
             QT_TRANSLATE_NOOP("SyncBadge", "Sending"),
             QT_TRANSLATE_NOOP("SyncBadge", "On its way to the server")},
    BadgeRow{SyncState::AwaitingReply, QLatin1StringView("awaiting-reply"), Severity::Warning,
             QT_TRANSLATE_NOOP("SyncBadge", "Awaiting response"),
             QT_TRANSLATE_NOOP("SyncBadge",
                               "Not confirmed (the server may have it already, and never takes it twice)")},
    BadgeRow{SyncState::RetryWaiting, QLatin1StringView("retry-waiting"), Severity::Warning,
             QT_TRANSLATE_NOOP("SyncBadge", "Will retry"), QT_TRANSLATE_NOOP("SyncBadge", "Waiting")},
    BadgeRow{SyncState::NeedsAttention, QLatin1StringView("needs-attention"), Severity::Error,
             QT_TRANSLATE_NOOP("SyncBadge", "Needs attention"),
             QT_TRANSLATE_NOOP("SyncBadge", "The server refused it")},
    BadgeRow{SyncState::Conflict, QLatin1StringView("conflict"), Severity::Conflict,
             QT_TRANSLATE_NOOP("SyncBadge", "Conflict"),
             QT_TRANSLATE_NOOP("SyncBadge", "In conflict with what the server has")},
    BadgeRow{SyncState::LocalOnly, QLatin1StringView("local-only"), Severity::Muted,
             QT_TRANSLATE_NOOP("SyncBadge", "On this device"),
             QT_TRANSLATE_NOOP("SyncBadge",
                               "On this computer only, since it was recorded without an account. What "
                               "you record while you are signed in is synced")},
};

const BadgeRow &badgeRow(SyncState state)
{
    const BadgeRow &row = badgeRows[static_cast<size_t>(state)];
    Q_ASSERT(row.state == state);
    return row;
}

/// Provides the translation context.
struct SyncBadge
{
    Q_DECLARE_TR_FUNCTIONS(SyncBadge)
};

/// Returns true for an entry that needs attention because it has been failing for a long time but is still
/// retried.
bool isStillRetried(const SyncStatus &status)
{
    return status.state == SyncState::NeedsAttention && status.nextAttemptAt;
}

bool isAwaitingAttempt(const SyncStatus &status)
{
    return status.state == SyncState::Pending || status.state == SyncState::AwaitingReply ||
           status.state == SyncState::RetryWaiting || isStillRetried(status);
}

/// Why it waits and for how long; empty where there is nothing to say about that.
QString delayText(const SyncStatus &status, Instant now, const SyncBlocker &blocker)
{
    QStringList clauses;
    if (isAwaitingAttempt(status) && !blocker.reason.isEmpty())
        clauses << blocker.reason;
    if (const std::optional<Instant> attemptTime = nextAttemptTime(status, blocker))
        clauses << countdownText(*attemptTime, now);
    return clauses.join(SyncBadge::tr(", "));
}

/// What went wrong stands behind a colon where it is the reason for the state, else in a sentence of its own.
BadgeText withLastError(const QString &sentence, const SyncStatus &status, const SyncBlocker &blocker)
{
    const bool isBlocked = isAwaitingAttempt(status) && !blocker.reason.isEmpty();
    if (status.errorCode.isEmpty())
        return {sentence + QLatin1Char('.'), isBlocked ? blocker.advice : QString()};
    const ProblemText description = problemText(status.errorCode);
    if (!isAwaitingAttempt(status) &&
        (status.state == SyncState::NeedsAttention || status.state == SyncState::Conflict))
        return {SyncBadge::tr("%1: %2.").arg(sentence, description.reason), description.advice};
    if (!isBlocked)
        return {SyncBadge::tr("%1. Last time: %2.").arg(sentence, description.reason), description.advice};
    const bool isDuplicate = blocker.reason.endsWith(description.reason);
    return {isDuplicate ? sentence + QLatin1Char('.')
                        : SyncBadge::tr("%1. Last time: %2.").arg(sentence, description.reason),
            blocker.advice};
}

SyncBlocker connectionBlocker(const ViewState &viewState, QLatin1StringView fallbackCode)
{
    const ProblemText description =
        problemText(viewState.lastErrorCode.isEmpty() ? QString(fallbackCode) : viewState.lastErrorCode);
    return {description.reason, description.advice, viewState.nextAttemptAt, false};
}

/// Database errors are retried automatically. An account mismatch needs a new sign-in.
SyncBlocker pauseBlocker(const ViewState &viewState)
{
    const bool isAccountMismatch = viewState.lastErrorCode == QLatin1StringView("ACCOUNT_MISMATCH");
    const ProblemText description =
        problemText(isAccountMismatch ? viewState.lastErrorCode : QStringLiteral("STORE_FAILED"));
    return {SyncBadge::tr("syncing is paused, since %1").arg(description.reason), description.advice,
            viewState.nextAttemptAt, isAccountMismatch};
}

} // namespace

SyncBlocker syncBlockerFor(const ViewState &viewState)
{
    using Connection = ViewState::Connection;
    switch (viewState.connection) {
    case Connection::WorkingOffline:
        return {SyncBadge::tr("nothing is sent while you work offline"),
                SyncBadge::tr("Switch off Work offline to sync."),
                {},
                true};
    case Connection::SignInAgain:
        return {SyncBadge::tr("nothing is sent before you sign in again"), {}, {}, true};
    case Connection::Paused: return pauseBlocker(viewState);
    case Connection::NoAccount: return {};
    default: break;
    }
    if (viewState.queue.blockedUntil)
        return {SyncBadge::tr("the server needs a pause"), {}, viewState.queue.blockedUntil, false};
    if (viewState.connection == Connection::Offline)
        return connectionBlocker(viewState, clientcode::notReachable);
    if (viewState.connection == Connection::ServerNotResponding)
        return connectionBlocker(viewState, clientcode::noReply);
    return {};
}

QIcon badgeIcon(SyncState state)
{
    const BadgeRow &row = badgeRow(state);
    return themedIcon(row.icon, row.severity);
}

QStringList allBadgeLabels()
{
    QStringList labels{SyncBadge::tr("Retry in %1 s").arg(59)};
    for (const BadgeRow &row : badgeRows)
        labels << SyncBadge::tr(row.label);
    return labels;
}

QString badgeLabel(const SyncStatus &status, Instant now, const SyncBlocker &blocker)
{
    const BadgeRow &row = badgeRow(status.state);
    if (!*row.label)
        return {};
    const std::optional<Instant> next = nextAttemptTime(status, blocker);
    if (status.state != SyncState::RetryWaiting || !next || *next <= now)
        return SyncBadge::tr(row.label);
    const Milliseconds remaining = *next - now;
    return remaining > std::chrono::minutes(1)
               ? SyncBadge::tr("Retry at %1").arg(timeText(*next, now))
               : SyncBadge::tr("Retry in %1 s")
                     .arg(std::chrono::ceil<std::chrono::seconds>(remaining).count());
}

BadgeText badgeText(const SyncStatus &status, Instant now, const SyncBlocker &blocker)
{
    if (status.state == SyncState::NeedsAttention && status.errorCode.isEmpty())
        return {SyncBadge::tr("Made by a newer version of Daybook and kept for it."),
                SyncBadge::tr("Install the latest version of Daybook.")};
    const bool isCancelRequested = status.errorCode == clientcode::cancelRequested;
    QString sentence =
        isCancelRequested
            ? SyncBadge::tr("The change you discarded or replaced may have reached the server, which "
                            "will be asked")
        : isStillRetried(status)
            ? SyncBadge::tr("It has not gone through for a day or longer, and is still tried")
            : SyncBadge::tr(badgeRow(status.state).description);
    if (const QString delay = delayText(status, now, blocker); !delay.isEmpty())
        sentence = SyncBadge::tr("%1: %2").arg(sentence, delay);
    return withLastError(sentence, isCancelRequested ? SyncStatus{status.state, {}, {}} : status, blocker);
}

QString badgeToolTip(const SyncStatus &status, Instant now, const SyncBlocker &blocker)
{
    const BadgeText text = badgeText(status, now, blocker);
    return text.advice.isEmpty() ? text.description : text.description + QLatin1Char(' ') + text.advice;
}

std::optional<Instant> nextAttemptTime(const SyncStatus &status, const SyncBlocker &blocker)
{
    if (!isAwaitingAttempt(status) || blocker.needsUserAction)
        return {};
    return std::max(status.nextAttemptAt, blocker.until); // std::nullopt compares less than any time.
}

} // namespace daybook
