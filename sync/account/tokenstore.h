#pragma once

#include "sync/core/result.h"

#include <QString>

#include <functional>
#include <memory>
#include <optional>

namespace daybook {

/// The tokens of a session. They must never appear in logs, the queue or command lines.
struct TokenPair
{
    QString accessToken;
    QString refreshToken;

    bool operator==(const TokenPair &) const = default;
};

/// Stores the tokens of one account.
///
/// Callbacks may be asynchronous, because a keychain can prompt the user. They run in the calling thread,
/// which must have an event loop.
class TokenStore
{
public:
    virtual ~TokenStore() = default;
    /// Calls \p callback with the stored tokens, or with no value if there are none.
    virtual void load(std::function<void(Result<std::optional<TokenPair>>)> callback) = 0;
    virtual void store(const TokenPair &tokens, std::function<void(Result<void>)> callback) = 0;
    virtual void clear(std::function<void(Result<void>)> callback) = 0;
    /// Returns the path of the lock file that serializes token refreshes across processes, or an empty string
    /// if no other process can access these tokens.
    virtual QString refreshLockPath() const = 0;
    /// Returns true if the tokens may be sent to \p serverOrigin. Another process can change the address of
    /// an account after its token store was created.
    virtual bool isForServer([[maybe_unused]] const QString &serverOrigin) const { return true; }
};

/// Creates a TokenStore in the thread that will use it.
using TokenStoreFactory = std::function<std::unique_ptr<TokenStore>()>;

} // namespace daybook
