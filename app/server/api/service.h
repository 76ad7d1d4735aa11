#pragma once

#include "app/server/auth/storedcredential.h"
#include "app/server/common/metrics.h"
#include "app/server/common/request.h"
#include "app/server/records/idempotencygate.h"
#include "app/server/records/recorddraft.h"
#include "app/server/storage/database.h"
#include "app/server/webhooks/httpclient.h"

#include <DaybookSync/Clock>
#include <DaybookSync/Result>
#include <DaybookSync/Schema>

#include <QMap>

#include <chrono>
#include <memory>

namespace daybook::server {

class AccountService;

/// The certificate authority that a phone installs to trust a home server.
struct PhoneAuthority
{
    QByteArray certificate; ///< in DER format
    QStringList hosts;      ///< the addresses and names that it permits, the most suitable first
};

/// The configuration of a Service. See HttpOptions for the network settings.
struct ServiceOptions
{
    QString databaseLocation; ///< SQLite file path or `postgresql://` URL
    QString snapshotFolder;   ///< see ManagedCopies
    /// The collections whose records are validated, and that the change feed has by default. The service also
    /// stores collections that are not listed here.
    Schema schema;
    OperationCheck checkOperation = nullptr; ///< applies to every write of a record, if set
    DraftDecoder decodeEntry;                ///< serves `POST /v1/entries`, if set
    DraftDecoder decodeReading;              ///< serves `POST /v1/readings`, if set
    DraftDecoder decodePhoneEntry;           ///< serves `POST` and `PUT` at `/v1/phone/entries`, if set
    PhoneReader listPhoneDefinitions;        ///< serves `GET /v1/phone/definitions`, if set
    PhoneReader readPhoneOverview;           ///< serves `GET /v1/phone/overview`, if set
    PhoneReader readPhoneFigures;            ///< serves `GET /v1/phone/figures`, if set
    /// The responses to `GET /phone/{file}` by file name. The empty name is the start page.
    QMap<QString, ServerResponse> webApp;
    std::optional<ServerResponse> startPage; ///< the response to `GET /`
    QString publicUrl; ///< the address at which browsers reach the server; empty if it is unknown
    /// Returns the server's own certificate authority, if set. Runs in any thread.
    std::function<PhoneAuthority()> phoneAuthority;
    bool registrationOpen = false;
    int signUpsPerHour = 10;     ///< per client address, not counting invitations; 0 for no limit
    bool hasLocalMetrics = true; ///< if false, only Service::handleAdmin() serves `/metrics`
    std::chrono::seconds responseRetention = std::chrono::hours(24 * 30);
    std::chrono::seconds tombstoneRetention = std::chrono::hours(24 * 400);
    std::chrono::seconds accessTokenLifetime = std::chrono::hours(1);
    std::chrono::seconds sessionIdleTimeout = std::chrono::hours(24 * 180);
    int requestsPerMinute = 0; ///< per credential, counting each operation of a batch; 0 for no limit
    qint64 quotaBytes = 0;     ///< the default limit for AccountState::storedBytes; 0 for no limit
    std::chrono::milliseconds purgeInterval = std::chrono::hours(1);
    HttpClient::Options webhooks;
    TimeLimit databaseTimeLimit = TimeLimit::PerStatement;
};

/// Whether Service::purge() also deletes the rows without an account.
///
/// Such rows stay on the Citus workers after only the coordinator was restored. A later backup of the
/// coordinator would make them usable again, so they are deleted only on the operator's command.
enum class PurgeScope { Expired, WithOrphanedRows };

/// The credentials and webhooks that the operator must review after Service::recordRestore().
struct RestoredAccess
{
    QList<StoredCredential> addOnlyTokens; ///< are still valid
    QStringList webhooks;                  ///< Service::webhookSummaries(), if any webhook is paused
};

/// The sync server without its HTTP transport. Owns the controllers, the database threads and the background
/// jobs.
///
/// handle() is thread-safe, and responses arrive on any thread. The destructor completes all accepted
/// requests; queued password checks fail with 503.
class Service
{
public:
    /// Opens the database, creating or upgrading it if necessary. \p clock must outlive the service.
    /// Fails with InvalidArgument if a descriptor in the schema is invalid.
    static Result<std::unique_ptr<Service>> open(const ServiceOptions &options, const Clock &clock);
    ~Service();

    /// Handles \p request and calls \p respond exactly once, after any transaction has ended.
    void handle(const ServerRequest &request, ResponseCallback respond);
    /// Like handle(), but serves only `/metrics`, `/livez` and `/readyz`.
    void handleAdmin(const ServerRequest &request, ResponseCallback respond);

    /// Creates an account, even if registration is closed. The protocol's rules for user names and passwords
    /// apply.
    Result<void> addAccount(const QString &username, const QString &password, const QString &displayName);
    /// Validates \p newPassword and sets it for \p username. See AccountService::changePassword().
    Result<RevocationReport> changePassword(const QString &username, const QString &newPassword);
    /// Deletes the account \p username and all of its data, also from the ManagedCopies.
    Result<void> removeAccount(const QString &username);
    /// Starts to finish the removals that a crash or a shutdown has interrupted. Does not block.
    void resumeRemovals();
    /// Returns the service that lists and disables accounts and revokes their credentials.
    AccountService &accounts();

    /// Runs the retention job now and blocks until it finishes. The job also runs periodically.
    Result<void> purge(PurgeScope scope = PurgeScope::Expired);
    /// Runs server::checkIntegrity() on the database of this service.
    Result<QStringList> checkIntegrity();
    /// Prepares a database that was restored from a backup, which may have credentials and webhooks that were
    /// revoked later. Applies CredentialEvent::Restore, pauses all webhooks, and calls beginEpoch().
    Result<RestoredAccess> recordRestore();
    /// Expires all cursors and raises the lowest version of every account.
    Result<void> beginEpoch();

    /// Adds a webhook for the account \p username, or for all accounts if it is empty. Returns the signing
    /// secret.
    Result<QString> addWebhook(const QString &url, const QString &username);
    /// Returns one line of text per webhook.
    Result<QStringList> webhookSummaries();
    /// Removes the webhook with the \p number that webhookSummaries() shows.
    Result<void> removeWebhook(qint64 number);
    /// Delivers the events of the webhook \p number again after recordRestore() has paused it.
    Result<void> resumeWebhook(qint64 number);
    /// Starts delivering webhook events. Delivery continues until the service is destroyed.
    void startWebhookDelivery();

    Metrics &metrics();

    /// Makes `/readyz` return 503 and completes all long polls. Call before draining the HTTP server.
    void beginShutdown();

private:
    struct Private;
    explicit Service(std::unique_ptr<Private> d);

    std::unique_ptr<Private> d;
};

} // namespace daybook::server
