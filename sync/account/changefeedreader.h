#pragma once

#include "sync/account/credentialstore.h"
#include "sync/account/tokenprovider.h"
#include "sync/core/progress.h"
#include "sync/core/result.h"
#include "sync/internal/protocol/changemessages.h"
#include "sync/network/transport.h"

#include <QDeadlineTimer>
#include <QEventLoop>

namespace daybook {

/// Reads the change feed of one account synchronously. Unlike Puller, it does not access the database, so its
/// requests carry no checkpoints.
///
/// Runs a local event loop while it waits. Use it only in the thread that created it.
class ChangeFeedReader
{
public:
    using ChangeHandler = std::function<Result<void>(const RemoteChange &)>;
    /// Reports the number of received records to \p progress.
    ChangeFeedReader(const Account &account, Schema schema, const CredentialScope &credentials,
                     std::unique_ptr<Transport> transport, Progress progress);

    /// Calls \p onChange for each change after \p cursor, or for all changes if \p cursor is empty.
    ///
    /// Refreshes an expired access token, and waits if the server's rate limit is reached.
    /// \returns the cursor at the end of the feed. Fails with Credentials if the user must sign in again,
    /// with Rejected if the server rejects the request, with Stale after cancellation, and otherwise with
    /// Network.
    Result<QString> read(QString cursor, const ChangeHandler &onChange);
    /// Calls the progress handler, at most every 50 ms. Fails with Stale if the handler returns false.
    Result<void> reportProgress();

private:
    Result<ChangePage> fetchPage(const QString &cursor);
    Result<void> updateAccessToken();
    Result<void> waitUntil(const std::function<bool()> &isDone);
    Error requestError(ErrorKind kind, const QString &detail, const QString &code) const;

    Account m_account;
    Schema m_schema;
    Progress m_progress;
    QDeadlineTimer m_nextProgress{0};
    qint64 m_receivedCount = 0;

    QEventLoop m_loop;
    SystemClock m_clock;
    std::unique_ptr<Transport> m_transport;
    CredentialStore m_credentials;
    TokenProvider m_tokenProvider;
    std::optional<TokenResult> m_token; ///< a member, because the handler can outlive a canceled call
};

} // namespace daybook
