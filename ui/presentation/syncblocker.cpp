#include "ui/presentation/syncblocker.h"

#include "sync/internal/problemtext.h"

#include <DaybookSync/Operation>
#include <DaybookSync/SyncBadge>

#include <QCoreApplication>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Provides the translation context.
struct SyncBadge
{
    Q_DECLARE_TR_FUNCTIONS(SyncBadge)
};

SyncBlocker connectionBlocker(const ViewState &viewState, QLatin1StringView fallbackCode)
{
    const QString &code = viewState.service.lastErrorCode;
    ProblemText description = problemText(code.isEmpty() ? QString(fallbackCode) : code);
    if (code == clientcode::certificateUntrusted || code == clientcode::certificateChanged)
        description.advice = QCoreApplication::translate(
            "ProblemText", "To resume syncing, review the server certificate in the Account menu.");
    if (code == clientcode::notReachable)
        description.advice +=
            u' ' +
            QCoreApplication::translate(
                "ProblemText",
                "If the server has a new address, paste its link into Account > Change Server Address.");
    if (code == clientcode::unexpectedReply && !viewState.service.lastErrorDetail.isEmpty())
        description.advice += QStringLiteral(" (%1)").arg(viewState.service.lastErrorDetail);
    return {
        .reason = description.reason, .advice = description.advice, .until = viewState.service.nextAttemptAt};
}

/// Describes why the sync service is paused: a database error, which is retried automatically, or an account
/// mismatch, which requires a new sign-in.
SyncBlocker pauseBlocker(const ViewState &viewState)
{
    const bool isAccountMismatch = viewState.service.lastErrorCode == "ACCOUNT_MISMATCH"_L1;
    const ProblemText description =
        problemText(isAccountMismatch ? viewState.service.lastErrorCode : u"STORE_FAILED"_s);
    return {description.reason, description.advice, viewState.service.nextAttemptAt, isAccountMismatch};
}

} // namespace

SyncBlocker syncBlockerFor(const ViewState &viewState)
{
    using enum ServiceStatus::Connection;
    switch (viewState.service.connection) {
    case WorkingOffline:
        return {.reason = SyncBadge::tr("you are working offline"),
                .advice = SyncBadge::tr("Turn off Work Offline to resume syncing."),
                .needsUserAction = true};
    case SignInNeeded:
        if (viewState.service.isKeychainLocked)
            return {.reason = SyncBadge::tr("the keychain is locked"), .needsUserAction = true};
        return {.reason = SyncBadge::tr("you need to sign in again"), .needsUserAction = true};
    case Paused: return pauseBlocker(viewState);
    default: break;
    }
    if (viewState.service.isAccountDisabled) {
        const ProblemText description = problemText(u"ACCOUNT_DISABLED"_s);
        return {.reason = description.reason, .advice = description.advice, .needsUserAction = true};
    }
    if (viewState.isSingleStepping)
        return {.reason = SyncBadge::tr("syncing is paused in the Sync Inspector"),
                .advice = SyncBadge::tr("Click Step or Resume."),
                .needsUserAction = true};
    if (viewState.queue.throttledUntil)
        return {.reason = SyncBadge::tr("the server requested a delay"),
                .until = viewState.queue.throttledUntil};
    if (viewState.service.connection == NotReachable)
        return connectionBlocker(viewState, clientcode::notReachable);
    if (viewState.service.connection == NotResponding)
        return connectionBlocker(viewState, clientcode::noReply);
    return {};
}

} // namespace daybook
