#pragma once

#include <DaybookSync/Clock>
#include <DaybookSync/Ids>
#include <DaybookSync/Result>

#include <QByteArray>
#include <QList>
#include <QString>
#include <QUrl>

#include <optional>

/// \file
/// The value types that describe an account, its server, its sessions and its connection.

namespace daybook {

/// Password length limits, in Unicode code points.
constexpr int minimumPasswordCodePoints = 8;
constexpr int maximumPasswordCodePoints = 256;

/// An account in the local database. The local-only account has no server, so its origin is empty.
struct Account
{
    AccountId id;
    QString serverOrigin;    ///< see canonicalServerAddress(); may include a path
    QString serverAccountId; ///< sent in the Daybook-Account header
    QString username;
    QString displayName;
    bool signedIn = false;

    bool isLocalOnly() const { return serverOrigin.isEmpty(); }
    bool operator==(const Account &) const = default;
};

/// Describes the records that this device keeps for an account that is not signed in.
struct SignedOutAccountSummary
{
    Account account;
    qint64 unsyncedCount = 0; ///< records with changes that the server has not acknowledged
    bool isReplaced = false; ///< the username now belongs to another server account, so sign-in is impossible
    qint64 recordCount = 0;  ///< synced and unsynced records, without deleted records

    bool operator==(const SignedOutAccountSummary &) const = default;
};

/// Selects how discarding unsynced changes treats an operation that may have reached the server.
enum class InFlightPolicy {
    Cancel, ///< cancels it like RecordStore::discardChange()
    Keep,   ///< keeps it queued, so that an exported change is not reverted on the server
};

/// Counts the unfinished operations of one account by state.
struct QueueSummary
{
    qint64 pending = 0;
    qint64 sending = 0;
    qint64 retryWaiting = 0;
    qint64 permanentFailed = 0;
    qint64 conflict = 0;
    qint64 quarantined = 0;
    std::optional<Instant> oldestQueuedAt; ///< creation time of the oldest queued operation
    std::optional<Instant>
        nextAttemptAt; ///< earliest backoff expiry; empty if an operation is ready or none is queued
    std::optional<Instant> throttledUntil;     ///< set while the server throttles the account
    std::optional<Instant> lastAcknowledgedAt; ///< latest acknowledgment that has not been purged
    bool isOverQuota = false;                  ///< operations wait for free space on the server

    /// Returns the number of operations that will be sent without user action.
    qint64 queued() const { return pending + sending + retryWaiting; }
    /// Returns the number of operations that the user must retry or discard.
    qint64 needAttention() const { return permanentFailed + quarantined; }
    qint64 unfinished() const { return queued() + needAttention() + conflict; }
    bool operator==(const QueueSummary &) const = default;
};

/// Returns the form of the URL \p text that identifies a server, such as `https://example.org/daybook`:
/// without the default port, dot segments and trailing slashes.
///
/// Returns an empty string if \p text is not an HTTP or HTTPS URL, or has user information, a query or a
/// fragment.
DAYBOOKSYNC_EXPORT QString canonicalServerAddress(const QString &text);

/// Returns true if the host of \p url is a loopback address, `localhost` or a subdomain of `localhost`
/// (RFC 6761, section 6.3). Does not resolve names.
DAYBOOKSYNC_EXPORT bool hasLoopbackHost(const QUrl &url);

/// Returns true if \p url uses plain HTTP and its host is not a loopback host. Signing in or signing up at
/// such a server requires the user's explicit consent.
DAYBOOKSYNC_EXPORT bool requiresPlainHttpConsent(const QUrl &url);

/// A single-use code from the server's operator, which creates an account or resets a password.
struct DAYBOOKSYNC_EXPORT Invitation
{
    QString server;        ///< see canonicalServerAddress()
    QString code;          ///< 32 lowercase hexadecimal digits; never log it
    QString username = {}; ///< set only for a password reset

    bool isPasswordReset() const { return !username.isEmpty(); }
    /// Returns `SERVER/#invite=CODE` or `SERVER/#reset=USERNAME:CODE`. Browsers do not send the fragment.
    QString link() const;
    /// Parses the last link() in \p text. Ignores the surrounding text, such as the content of a field into
    /// which the link was pasted.
    static std::optional<Invitation> fromLink(const QString &text);
};

/// A server certificate that failed TLS verification, for example because it is self-signed or expired.
struct ServerCertificate
{
    QString server;          ///< the host, followed by the port unless it is the default
    QByteArray fingerprint;  ///< SHA-256 of the certificate
    bool hasChanged = false; ///< the user trusts a different certificate for this server

    bool operator==(const ServerCertificate &) const = default;
};

/// The requests that a Credential allows.
enum class AccessScope {
    Device,   ///< all requests; the scope of a session that was started with the password
    AddOnly,  ///< an API token that can only add records
    ReadOnly, ///< an API token that can only read records and the change feed
    Phone,    ///< a paired web app, which can add records and delete its own; see Pairing
};

/// Returns the name of \p scope in the protocol: `device`, `add`, `read` or `phone`.
DAYBOOKSYNC_EXPORT QString accessScopeName(AccessScope scope);
DAYBOOKSYNC_EXPORT std::optional<AccessScope> accessScopeFromName(QStringView name);

/// Describes a signed-in device, a paired phone or an API token. Contains no secret.
struct Credential
{
    QString id;   ///< 16 lowercase hexadecimal digits; never reused
    QString name; ///< the name of the device or the token; may be empty for a device
    AccessScope scope = AccessScope::Device;
    Instant createdAt = {};
    std::optional<Instant> lastUsedAt = {}; ///< accurate to five minutes; empty for an unused API token
    bool isCurrent = false;                 ///< true for the session that requested the list
    /// The device that created this API token or paired this phone. It may have signed out since. Empty for a
    /// device.
    QString deviceId = {};
    QString deviceName = {}; ///< the name of the device `deviceId`

    bool isApiToken() const { return scope == AccessScope::AddOnly || scope == AccessScope::ReadOnly; }
    bool operator==(const Credential &) const = default;
};

/// Returns the API tokens in \p credentials that the device \p deviceId has created.
///
/// When that device is signed out remotely, the server revokes the read-only tokens in the result. Ask the
/// user about the add-only tokens, because a sensor with a revoked token loses its readings.
DAYBOOKSYNC_EXPORT QList<Credential> tokensAffectedBySignOut(QList<Credential> credentials,
                                                             const QString &deviceId);
/// Returns the API tokens in \p credentials, except for those of the current device in \p credentials, if
/// any. A password change treats them as described for tokensAffectedBySignOut().
DAYBOOKSYNC_EXPORT QList<Credential> tokensAffectedByPasswordChange(QList<Credential> credentials);

/// A newly created API token. The server stores only a hash, so it cannot return the secret again.
struct NewApiToken
{
    Credential credential;
    QString secret; ///< the bearer token; never log it

    bool operator==(const NewApiToken &) const = default;
};

/// A single-use code with which the server's web app gets a Credential with AccessScope::Phone.
struct Pairing
{
    QString credentialId; ///< the Credential::id that the phone will have
    QString code;         ///< such as `7K2M-Q9XD-4TBH`; never log it
    std::chrono::seconds expiresIn{};
    QString pageAddress = {}; ///< the URL of the web app

    /// Returns the URL that opens the web app with the code. A fragment does not appear in server logs.
    QString link() const { return pageAddress + u'#' + code; }
};

/// The Error::code if the keychain held the tokens but does not return them. The keychain is locked or
/// unreachable, or the user has deleted the entry; libsecret reports these cases in the same way.
inline constexpr QLatin1StringView keychainLockedCode{"KEYCHAIN_LOCKED"};

/// The error of a request of AccountManager.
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
    /// Set if the request was not sent because of this certificate. See AccountManager::trustCertificate().
    std::optional<ServerCertificate> untrustedCertificate;

    bool operator==(const AccountError &) const = default;
};

/// A Result whose error is an AccountError.
template<typename T>
class [[nodiscard]] AccountResult : public Result<T>
{
public:
    using Result<T>::Result;
    AccountResult() = default;
    AccountResult(Result<T> result) : Result<T>(std::move(result)) {}
    AccountResult(const AccountError &error)
        : Result<T>(Error{error.kind, error.detail, error.code}),
          m_details(error)
    {
    }

    AccountError error() const { return m_details.value_or(Result<T>::error()); }

private:
    std::optional<AccountError> m_details;
};

/// A snapshot of the sync service's state, for the status bar and the CLI.
struct ServiceStatus
{
    enum class Connection {
        Unknown,       ///< no request has completed yet
        Online,        ///< the server responded to the last request
        NotReachable,  ///< no connection could be established
        NotResponding, ///< connected, but no valid Daybook response arrived
        SignInNeeded,  ///< the session has ended; the queue is preserved
        Paused,        ///< the token belongs to another account, or the database or token store failed
        WorkingOffline ///< the user turned on offline mode
    };

    Connection connection = Connection::Unknown;
    /// True while the server responds with ACCOUNT_DISABLED. The queue and the tokens are kept, and syncing
    /// resumes automatically after the operator has enabled the account.
    bool isAccountDisabled = false;
    /// True if the state is SignInNeeded only because the keychain does not return the session. There is no
    /// automatic retry, because each one can open an unlock prompt. SyncService::syncNow() tries again.
    bool isKeychainLocked = false;
    bool isBusy = false;                 ///< requests other than a long poll are in flight
    qint64 receivedCount = 0;            ///< records pulled while catching up; 0 after catching up
    std::optional<Instant> lastSyncedAt; ///< when the queue was last found empty after a server response
    std::optional<Instant> nextAttemptAt;
    QString lastErrorCode; ///< empty after a success
    QString lastErrorDetail;
    std::optional<ServerCertificate> untrustedCertificate; ///< set if it prevented the last request
    std::optional<Milliseconds> clockOffset; ///< how far the server's clock is ahead of the local clock
    bool isPullComplete = false;             ///< the change feed has been read to its end
    qint64 totalSent = 0;     ///< operations that the server acknowledged since the service started
    qint64 totalReceived = 0; ///< record changes that pulls applied since the service started
    bool isRepairing = false; ///< all records are being compared with the server, typically after a rollback
    /// Increases when a repair after a server rollback has finished and its changes have been sent.
    int repairCount = 0;
    qint64 reuploadedCount = 0; ///< the lost changes that the latest repair has uploaded again

    bool operator==(const ServiceStatus &) const = default;
};

} // namespace daybook
