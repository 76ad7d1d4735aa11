#pragma once

#include "app/profile/profilepaths.h"
#include "sync/account/authclient.h"
#include "sync/core/account/account.h"
#include "sync/core/clock.h"
#include "sync/worker/syncservice.h"

#include <QElapsedTimer>
#include <QObject>

#include <memory>

namespace daybook {

/// Signs in to a server, syncs a data folder and measures the time taken. Emits finished() when done.
///
/// If the folder's account has the placeholder server, the account is first bound to the real server.
class SyncRunner final : public QObject
{
    Q_OBJECT

public:
    /// Stops after about \p maxOperations operations are acknowledged. If it is 0, sends the whole queue.
    explicit SyncRunner(ProfilePaths folder, qint64 maxOperations = 0);

    /// \p server is an origin, such as `http://127.0.0.1:8080`. Syncing starts \p delay after signedIn().
    void start(const QString &server, const QString &username, const QString &password,
               Milliseconds delay = {});

Q_SIGNALS:
    void signedIn(const daybook::Account &account); ///< Emitted before syncing starts.
    void recordsChanged(const QList<daybook::RecordId> &ids);
    void finished(const daybook::Result<QByteArray> &line); ///< Carries the result as one line of JSON.

private:
    void startSync(const AuthClient::Session &outcome);
    Result<void> bindAccount(const Account &remoteAccount);
    void stop();
    Result<QByteArray> resultLine() const;

    ProfilePaths m_folder;
    qint64 m_maxOperations;
    Milliseconds m_delay{};
    SystemClock m_clock;
    AuthClient m_authClient;
    Account m_account;
    Instant m_startedAt;
    QElapsedTimer m_timer;
    double m_elapsedMs = 0;
    std::unique_ptr<SyncService> m_service;
};

} // namespace daybook
