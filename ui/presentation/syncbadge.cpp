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
    Tone tone;
    const char *words;
    const char *sentence; ///< without a full stop; the cause and the next try follow
};

constexpr std::array badgeRows = {
    BadgeRow{SyncState::Synced, QLatin1StringView("synced"), Tone::Quiet, "",
             QT_TRANSLATE_NOOP("SyncBadge", "Synced: the server has it")},
    BadgeRow{SyncState::Waiting, QLatin1StringView("waiting"), Tone::Information,
             QT_TRANSLATE_NOOP("SyncBadge", "Waiting"),
             QT_TRANSLATE_NOOP("SyncBadge", "Waiting to be sent, safe on this computer")},
    BadgeRow{SyncState::Sending, QLatin1StringView("sending"), Tone::Information,
             QT_TRANSLATE_NOOP("SyncBadge", "Sending"),
             QT_TRANSLATE_NOOP("SyncBadge", "On its way to the server")},
    BadgeRow{SyncState::AwaitingReply, QLatin1StringView("awaiting-reply"), Tone::Caution,
             QT_TRANSLATE_NOOP("SyncBadge", "Sent, unconfirmed"),
             QT_TRANSLATE_NOOP("SyncBadge",
                               "Not confirmed (the server may have it already, and never takes it twice)")},
    BadgeRow{SyncState::RetryWaiting, QLatin1StringView("retry-waiting"), Tone::Caution,
             QT_TRANSLATE_NOOP("SyncBadge", "Will retry"), QT_TRANSLATE_NOOP("SyncBadge", "Waiting")},
    BadgeRow{SyncState::NeedsAttention, QLatin1StringView("needs-attention"), Tone::Alarm,
             QT_TRANSLATE_NOOP("SyncBadge", "Needs attention"),
             QT_TRANSLATE_NOOP("SyncBadge", "The server refused it")},
    BadgeRow{SyncState::Conflict, QLatin1StringView("conflict"), Tone::Decision,
             QT_TRANSLATE_NOOP("SyncBadge", "Conflict"),
             QT_TRANSLATE_NOOP("SyncBadge", "In conflict with what the server has")},
    BadgeRow{SyncState::LocalOnly, QLatin1StringView("local-only"), Tone::Quiet,
             QT_TRANSLATE_NOOP("SyncBadge", "On this computer"),
             QT_TRANSLATE_NOOP("SyncBadge",
                               "On this computer only, since it was recorded without an account. What "
                               "you record while you are signed in is synced")},
};

const BadgeRow &rowOf(SyncState state)
{
    const BadgeRow &row = badgeRows[static_cast<size_t>(state)];
    Q_ASSERT(row.state == state);
    return row;
}

/// The translation context of this file.
struct SyncBadge
{
    Q_DECLARE_TR_FUNCTIONS(SyncBadge)
};

/// What fails for long needs attention, and is tried again all the same.
bool isTriedAgain(const SyncStatus &status)
{
    return status.state == SyncState::NeedsAttention && status.nextAttemptAt;
}

bool waitsToBeSent(const SyncStatus &status)
{
    return status.state == SyncState::Waiting || status.state == SyncState::AwaitingReply ||
           status.state == SyncState::RetryWaiting || isTriedAgain(status);
}

/// Why it waits and for how long; empty where there is nothing to say about that.
QString waitText(const SyncStatus &status, Instant now, const SendingHold &hold)
{
    QStringList clauses;
    if (waitsToBeSent(status) && !hold.reason.isEmpty())
        clauses << hold.reason;
    if (const std::optional<Instant> at = nextTryAt(status, hold))
        clauses << countdownText(*at, now);
    return clauses.join(SyncBadge::tr(", "));
}

/// What went wrong stands behind a colon where it is the reason for the state, else in a sentence of its own.
BadgeText withProblem(const QString &sentence, const SyncStatus &status, const SendingHold &hold)
{
    const bool isHeld = waitsToBeSent(status) && !hold.reason.isEmpty();
    if (status.errorCode.isEmpty())
        return {sentence + QLatin1Char('.'), isHeld ? hold.whatToDo : QString()};
    const ProblemText problem = problemText(status.errorCode);
    if (!waitsToBeSent(status) &&
        (status.state == SyncState::NeedsAttention || status.state == SyncState::Conflict))
        return {SyncBadge::tr("%1: %2.").arg(sentence, problem.what), problem.whatToDo};
    if (!isHeld)
        return {SyncBadge::tr("%1. Last time: %2.").arg(sentence, problem.what), problem.whatToDo};
    const bool isSaid = hold.reason.endsWith(problem.what);
    return {isSaid ? sentence + QLatin1Char('.')
                   : SyncBadge::tr("%1. Last time: %2.").arg(sentence, problem.what),
            hold.whatToDo};
}

SendingHold unreachable(const WindowFacts &facts, QLatin1StringView otherwise)
{
    const ProblemText problem = problemText(facts.problem.isEmpty() ? QString(otherwise) : facts.problem);
    return {problem.what, problem.whatToDo, facts.nextAttemptAt, false};
}

/// The data file is tried again by itself, another account's session is not.
SendingHold paused(const WindowFacts &facts)
{
    const bool isAnothers = facts.problem == QLatin1StringView("ACCOUNT_MISMATCH");
    const ProblemText problem = problemText(isAnothers ? facts.problem : QStringLiteral("STORE_FAILED"));
    return {SyncBadge::tr("syncing is paused, since %1").arg(problem.what), problem.whatToDo,
            facts.nextAttemptAt, isAnothers};
}

} // namespace

SendingHold holdOf(const WindowFacts &facts)
{
    using Connection = WindowFacts::Connection;
    switch (facts.connection) {
    case Connection::WorkingOffline:
        return {SyncBadge::tr("nothing is sent while you work offline"),
                SyncBadge::tr("Switch off Work offline to sync."),
                {},
                true};
    case Connection::SignInAgain:
        return {SyncBadge::tr("nothing is sent before you sign in again"), {}, {}, true};
    case Connection::Paused: return paused(facts);
    case Connection::NoAccount: return {};
    default: break;
    }
    if (facts.queue.blockedUntil)
        return {SyncBadge::tr("the server needs a pause"), {}, facts.queue.blockedUntil, false};
    if (facts.connection == Connection::Offline)
        return unreachable(facts, clientcode::notReachable);
    if (facts.connection == Connection::ServerNotResponding)
        return unreachable(facts, clientcode::noReply);
    return {};
}

QIcon badgeIcon(SyncState state)
{
    const BadgeRow &row = rowOf(state);
    return glyph(row.icon, row.tone);
}

QStringList everyBadgeWords()
{
    QStringList words{SyncBadge::tr("Will retry in %1 s").arg(59)};
    for (const BadgeRow &row : badgeRows)
        words << SyncBadge::tr(row.words);
    return words;
}

QString badgeWords(const SyncStatus &status, Instant now, const SendingHold &hold)
{
    const BadgeRow &row = rowOf(status.state);
    if (!*row.words)
        return {};
    const std::optional<Instant> next = nextTryAt(status, hold);
    if (status.state != SyncState::RetryWaiting || !next || *next <= now)
        return SyncBadge::tr(row.words);
    const Milliseconds left = *next - now;
    return left > std::chrono::minutes(1) ? SyncBadge::tr("Will retry %1").arg(momentText(*next, now))
                                          : SyncBadge::tr("Will retry in %1 s")
                                                .arg(std::chrono::ceil<std::chrono::seconds>(left).count());
}

BadgeText badgeText(const SyncStatus &status, Instant now, const SendingHold &hold)
{
    if (status.state == SyncState::NeedsAttention && status.errorCode.isEmpty())
        return {SyncBadge::tr("Made by a newer version of Daybook and kept for it."),
                SyncBadge::tr("Install the latest version of Daybook.")};
    const bool isGivenUp = status.errorCode == clientcode::givenUp;
    QString sentence =
        isGivenUp ? SyncBadge::tr("The change you discarded or replaced may have reached the server, which "
                                  "will be asked")
        : isTriedAgain(status)
            ? SyncBadge::tr("It has not gone through for a day or longer, and is still tried")
            : SyncBadge::tr(rowOf(status.state).sentence);
    if (const QString wait = waitText(status, now, hold); !wait.isEmpty())
        sentence = SyncBadge::tr("%1: %2").arg(sentence, wait);
    return withProblem(sentence, isGivenUp ? SyncStatus{status.state, {}, {}} : status, hold);
}

QString badgeSentence(const SyncStatus &status, Instant now, const SendingHold &hold)
{
    const BadgeText text = badgeText(status, now, hold);
    return text.whatToDo.isEmpty() ? text.what : text.what + QLatin1Char(' ') + text.whatToDo;
}

std::optional<Instant> nextTryAt(const SyncStatus &status, const SendingHold &hold)
{
    if (!waitsToBeSent(status) || hold.lasts)
        return {};
    return std::max(status.nextAttemptAt, hold.until); // one that is not known is the earlier one
}

} // namespace daybook
