#include "ui/presentation/syncblocker.h"

#include "sync/internal/texts/problemtext.h"

#include <DaybookSync/Operation>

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
    const ProblemText description = problemText(
        viewState.service.lastErrorCode.isEmpty() ? QString(fallbackCode) : viewState.service.lastErrorCode);
    const bool needsReview = viewState.service.lastErrorCode == clientcode::certificateUntrusted ||
                             viewState.service.lastErrorCode == clientcode::certificateChanged;
    const QString advice =
        needsReview
            ? QCoreApplication::translate(
                  "ProblemText", "To resume syncing, review the server certificate in the Account menu.")
            : description.advice;
    return {description.reason, advice, viewState.service.nextAttemptAt, false};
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
        return {SyncBadge::tr("you are working offline"),
                SyncBadge::tr("Turn off Work Offline to resume syncing."),
                {},
                true};
    case SignInNeeded:
        return {viewState.service.isKeychainLocked ? SyncBadge::tr("the keychain is locked")
                                                   : SyncBadge::tr("you need to sign in again"),
                {},
                {},
                true};
    case Paused: return pauseBlocker(viewState);
    default: break;
    }
    if (viewState.service.isAccountDisabled) {
        const ProblemText description = problemText(u"ACCOUNT_DISABLED"_s);
        return {description.reason, description.advice, {}, true};
    }
    if (viewState.isSingleStepping)
        return {SyncBadge::tr("syncing is paused in the Sync Inspector"),
                SyncBadge::tr("Click Step or Resume."),
                {},
                true};
    if (viewState.queue.throttledUntil)
        return {SyncBadge::tr("the server requested a delay"), {}, viewState.queue.throttledUntil, false};
    if (viewState.service.connection == NotReachable)
        return connectionBlocker(viewState, clientcode::notReachable);
    if (viewState.service.connection == NotResponding)
        return connectionBlocker(viewState, clientcode::noReply);
    return {};
}

} // namespace daybook
