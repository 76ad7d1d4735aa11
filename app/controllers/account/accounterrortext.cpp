#include "app/controllers/account/accounterrortext.h"

#include "sync/internal/texts/timetext.h"
#include "ui/presentation/errortext.h"

#include <DaybookSync/Operation>

#include <QCoreApplication>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Provides the translation context.
struct AccountErrorText
{
    Q_DECLARE_TR_FUNCTIONS(AccountErrorText)
};

QString invalidFieldText(const AccountError &error)
{
    if (error.code == "USERNAME_TAKEN"_L1)
        return AccountErrorText::tr("This username is already taken. Choose another username, or sign in.");
    constexpr qsizetype maxReasonLength = 200; // Keeps the dialog on the screen.
    //: %1 is the server's explanation in English.
    return AccountErrorText::tr("The server rejected this value: %1")
        .arg(error.serverReason.simplified().left(maxReasonLength));
}

} // namespace

FormError toFormError(const AccountError &error)
{
    if (error.code == workingOfflineCode)
        return {AccountErrorText::tr("You are working offline. Turn off Sync > Work Offline and try again.")};
    if (error.code == keyMismatchCode)
        return {AccountErrorText::tr(
            "The server at this address does not have the key in the link, so your password was not sent. "
            "Get a new link from the server or from a signed-in computer.")};
    switch (error.reason) {
    case AccountError::Reason::InvalidField: return {invalidFieldText(error), error.field};
    case AccountError::Reason::RateLimited:
        if (!error.retryAfter)
            return {AccountErrorText::tr("There have been too many attempts. Try again later.")};
        //: %1 is a duration, for example "30 s".
        return {AccountErrorText::tr("There have been too many attempts. Try again in %1.")
                    .arg(durationText(*error.retryAfter))};
    case AccountError::Reason::SessionEnded:
        return {AccountErrorText::tr("Your session has ended. Close this dialog and sign in again.")};
    case AccountError::Reason::AccountDisabled:
        return {AccountErrorText::tr("The server administrator has disabled this account. Ask the "
                                     "administrator to enable it. The entries on this device are kept.")};
    case AccountError::Reason::NoConnection:
        if (error.code == clientcode::notReachable)
            return {AccountErrorText::tr("The server cannot be reached. Check that it is running, and check "
                                         "the address and your connection. Then try again.")};
        break;
    case AccountError::Reason::WrongPassword:
    case AccountError::Reason::NoKeychain:
    case AccountError::Reason::Other: break;
    }
    return {errorText(error)};
}

} // namespace daybook
