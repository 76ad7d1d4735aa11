#pragma once

#include <DaybookSync/Ids>

#include <QString>

namespace daybook {

/// Password length limits, in Unicode code points.
constexpr int minimumPasswordCodePoints = 8;
constexpr int maximumPasswordCodePoints = 256;

/// If this environment variable names a folder, CredentialStore keeps the tokens in files in that folder and
/// never uses the keychain. This isolates tests from the user's sessions.
inline constexpr const char *sessionFolderVariable = "DAYBOOK_SESSION_FOLDER";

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

} // namespace daybook
