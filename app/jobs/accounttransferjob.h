#pragma once

#include "app/profile/profilepaths.h"
#include "app/workthread.h"
#include "models/entry/entry.h"
#include "sync/core/result.h"

#include <QObject>

#include <atomic>

namespace daybook {

/// What happens to many entries when people come and go, without holding the window up.
/// **Thread:** the window's. **Ends:** the destructor waits until all is given up that was to be; what was
/// not moved by then stays where it is.
class AccountTransferJob final : public QObject
{
    Q_OBJECT

public:
    explicit AccountTransferJob(ProfilePaths paths, QObject *parent = nullptr);
    ~AccountTransferJob() override;

    /// See accounts.h; exported() with the number that this gives, or failed(), follows. Adopting stops,
    /// since what has not moved is not meant.
    int exportUnsynced(AccountId account, const QString &exportPath);
    /// Of an account that has been left, so that nothing of it is sent meanwhile; discardFailed() may follow.
    void discardUnsynced(AccountId account, const QList<Entry> &unsynced, bool isExported);
    /// See accounts.h. Nobody has to know when.
    void purgeSearchIndex();
    /// Enforces retention for all accounts in the background. Stops when other work is requested.
    void purgeExpiredData();
    /// Takes all entries that belong to no account into this one, the oldest first;
    /// adopted() follows.
    void adoptLocalEntries(AccountId account);
    void stopAdopting();
    /// Waits for all that is to be exported and given up; nothing can be asked for but giving up afterwards.
    void finish();

Q_SIGNALS:
    void exported(int request, daybook::AccountId account, const QList<daybook::Entry> &unsynced,
                  bool isWritten);
    void adopted(); ///< some; now and then, and at the end
    void failed(const daybook::Error &error);
    void discardFailed(const daybook::Error &error);

private:
    ProfilePaths m_paths;
    std::atomic<qint64> m_adopting = 0; ///< key of the account that entries go into
    std::atomic<int> m_requests = 0;    ///< what people wait for goes before words that are to be forgotten
    WorkThread m_thread{QStringLiteral("handover")};
};

} // namespace daybook
