#pragma once

#include "sync/core/clock.h"
#include "sync/core/result.h"
#include "sync/server/common/metrics.h"
#include "sync/server/common/request.h"
#include "sync/server/webhooks/httpclient.h"

#include <chrono>
#include <memory>

namespace daybook::server {

/// What an operator can set about the service itself (sockets are `http`'s matter).
struct ServiceOptions
{
    QString databaseLocation; ///< SQLite file, made when missing; or a `postgresql://` address
    bool registrationOpen = false;
    std::chrono::seconds responseRetention = std::chrono::hours(24 * 30);
    std::chrono::seconds tombstoneRetention = std::chrono::hours(24 * 400);
    std::chrono::seconds accessTokenLifetime = std::chrono::hours(1);
    int requestsPerMinute = 0; ///< of one account, operations of a batch one by one; 0: as many as it likes
    std::chrono::milliseconds purgeInterval = std::chrono::hours(1);
    HttpClient::Options webhooks;
};

/// The sync server without sockets: router, handlers, storage and its threads.
/// **Thread:** handle() from any; replies come from any. **Ends:** the destructor answers all that was
/// accepted first, with 503 where a password would still have to be checked.
class Service
{
public:
    /// Opens or makes the database. \p clock must outlive the service.
    static Result<std::unique_ptr<Service>> open(const ServiceOptions &options, const Clock &clock);
    ~Service();

    /// Answers each request exactly once, after its transaction is durable.
    void handle(const ServerRequest &request, ResponseCallback respond);

    /// For `account add` and `account passwd` on the command line. The password policy is that of the
    /// protocol.
    Result<void> addAccount(const QString &username, const QString &password, const QString &displayName);
    Result<void> changePassword(const QString &username, const QString &newPassword);
    /// For `account remove`: with all its entries.
    Result<void> removeAccount(const QString &username);

    /// For `purge`: forgets what need not be known any more. It happens by itself too, now and then.
    Result<void> purge();
    /// Runs checkIntegrity() on the database of this service.
    Result<QStringList> check();
    /// For `restored`: clients must not go on from where they were with a database that has gone back.
    Result<void> beginEpoch();

    /// For `webhook add`: gives the secret with which the events are signed. \p username may be empty:
    /// everybody's.
    Result<QString> addWebhook(const QString &url, const QString &username);
    /// For `webhook list`: a line for each.
    Result<QStringList> webhooks();
    /// For `webhook remove`.
    Result<void> removeWebhook(qint64 number);
    /// From now on, until the end.
    void startWebhookDelivery();

    /// For whatever else the operator shall see.
    Metrics &metrics();

    /// Makes /readyz answer 503 from now on, and ends all waiting for changes: before draining.
    void beginShutdown();

private:
    struct Private;
    explicit Service(std::unique_ptr<Private> d);

    std::unique_ptr<Private> d;
};

} // namespace daybook::server
