#pragma once

#include "sync/core/clock.h"
#include "sync/core/result.h"

namespace daybook {

struct TransportReply;

/// The error of an AuthClient or AccountClient request.
struct AccountError : Error
{
    enum class Reason {
        Other,           ///< see the kind and the code
        WrongPassword,   ///< the username, the password or the current password is incorrect
        InvalidField,    ///< the server rejected a value, such as a taken username; see field
        RateLimited,     ///< too many attempts; see retryAfter
        SessionEnded,    ///< the user must sign in again
        AccountDisabled, ///< the server's operator has disabled the account
        NoConnection,    ///< no valid response; the server may have executed the request
    };

    /// The input that the server rejected. Password is the new password of a password change.
    enum class Field { None, Username, DisplayName, Password, CurrentPassword, TokenName };

    AccountError() = default;
    /// Converts a local \p error.
    AccountError(Error error, Reason cause = Reason::Other) : Error(std::move(error)), reason(cause) {}

    /// Returns the error for \p reply from the server at \p origin. A 2xx status counts as invalid.
    static AccountError fromReply(const QString &origin, const TransportReply &reply);

    Reason reason = Reason::Other;
    Field field = Field::None; ///< for InvalidField; the first one if the server rejected several
    QString serverReason;      ///< the server's explanation in English, for the field if there is one
    std::optional<Milliseconds> retryAfter;

    bool operator==(const AccountError &) const = default;
};

} // namespace daybook
