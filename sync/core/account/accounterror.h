#pragma once

#include <DaybookSync/Clock>
#include <DaybookSync/Result>
#include <DaybookSync/ServerCertificate>

#include <optional>

namespace daybook {

/// The Error::code if the keychain held the tokens but does not return them. The keychain is locked or
/// unreachable, or the user has deleted the entry; libsecret reports these cases in the same way.
inline constexpr QLatin1StringView keychainLockedCode{"KEYCHAIN_LOCKED"};

/// The Error::code if the server does not have the key in the link that was passed to Database::signIn() or
/// Database::signUp(). No request was sent.
inline constexpr QLatin1StringView keyMismatchCode{"KEY_MISMATCH"};

/// The error of a request for an account.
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
        NoKeychain,      ///< see AccountOptions::TokenFallback::None
    };

    /// The input that the server rejected. Password is the new password of a password change.
    enum class Field { None, Username, DisplayName, Password, CurrentPassword, TokenName };

    AccountError() = default;
    /// Converts a local \p error.
    AccountError(Error error, Reason cause = Reason::Other) : Error(std::move(error)), reason(cause) {}

    Reason reason = Reason::Other;
    Field field = Field::None; ///< for InvalidField; the first one if the server rejected several
    QString serverReason;      ///< the server's explanation in English, for the field if there is one
    std::optional<Milliseconds> retryAfter;
    /// Set if the request was not sent because of this certificate. To trust the key of a home server, pass
    /// its link to Database::signIn().
    std::optional<ServerCertificate> untrustedCertificate;

    bool operator==(const AccountError &) const = default;
};

/// The result of a request for an account. Converts to a Result<T>, which keeps only the Error.
template<typename T>
using AccountResult = Result<T, AccountError>;

} // namespace daybook
