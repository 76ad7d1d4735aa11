#pragma once

#include "app/profile/profilepaths.h"
#include "sync/client/auth/authclient.h"
#include "sync/client/syncservice.h"
#include "sync/core/account.h"
#include "sync/core/clock.h"

#include <QElapsedTimer>
#include <QObject>

#include <memory>

namespace daybook {

/// Signs in to a server and sends the queue of a data folder to it, or the beginning of it. What was saved
/// before there was a server becomes this account's. **Ends:** with finished().
class SyncRunner final : public QObject
{
    Q_OBJECT

public:
    /// \p most: stops when about so many operations are confirmed; 0: when all are.
    explicit SyncRunner(ProfilePaths folder, qint64 maxOperations = 0);

    /// \p server is an origin, such as `http://127.0.0.1:8080`.
    void start(const QString &server, const QString &username, const QString &password);

Q_SIGNALS:
    void signedIn(const daybook::Account &account); ///< sending begins when all who hear it have returned
    void entriesChanged(const QList<daybook::ClientEntryId> &ids);
    void finished(const daybook::Result<QByteArray> &line); ///< what to print

private:
    void startSync(const AuthClient::SignInResult &outcome);
    Result<void> bindAccount(const Account &remoteAccount);
    void countNotifications(const QList<ClientEntryId> &ids);
    void stop();
    Result<QByteArray> resultLine() const;

    ProfilePaths m_folder;
    qint64 m_maxOperations;
    qint64 m_notificationCount = 0;
    SystemClock m_clock;
    AuthClient m_authClient;
    Account m_account;
    Instant m_startedAt;
    QElapsedTimer m_timer;
    double m_elapsedMs = 0;
    std::unique_ptr<SyncService> m_service;
};

} // namespace daybook
