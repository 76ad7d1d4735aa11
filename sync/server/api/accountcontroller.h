#pragma once

#include "sync/server/auth/accountservice.h"
#include "sync/server/auth/authenticator.h"
#include "sync/server/auth/passwordworker.h"

namespace daybook {

/// What people ask about their accounts and sessions. **Thread:** any. **Ends:** stop() before the storage,
/// the destructor behind it.
class AccountRequests
{
public:
    AccountRequests(Storage &storage, Entrance &entrance, Accounts &accounts, const Clock &clock,
                    std::chrono::seconds accessTokenLifetime);

    void signUp(const ServerRequest &request, ReplyHandler done);
    void signIn(const ServerRequest &request, ReplyHandler done);
    void refresh(const ServerRequest &request, ReplyHandler done);
    void signOut(const ServerRequest &request, ReplyHandler done);
    void changePassword(const ServerRequest &request, ReplyHandler done);
    void stop() { m_passwords.stop(); }

private:
    Sessions sessions(StorageTransaction &transaction) const
    {
        return {transaction, m_clock.now(), m_accessTokenLifetime};
    }

    Storage &m_storage;
    Entrance &m_entrance;
    Accounts &m_accounts;
    const Clock &m_clock;
    const std::chrono::seconds m_accessTokenLifetime;
    PasswordQueue m_passwords;
};

} // namespace daybook
