#pragma once

#include "sync/client/auth/keychain.h"
#include "sync/client/auth/tokenstore.h"

#include <QObject>

#include <memory>
#include <mutex>

namespace daybook {

/// Tokens that are kept nowhere but in this process; shared by the threads of the program. **Thread:** any.
class TokenMemory
{
public:
    std::optional<TokenPair> tokens() const;
    void setTokens(std::optional<TokenPair> tokens);

private:
    mutable std::mutex m_mutex;
    std::optional<TokenPair> m_tokens;
};

/// Which session is meant and where it may be kept.
struct CredentialScope
{
    QString dataFolder; ///< two data folders of one account have two sessions
    QString serverOrigin;
    QString serverAccountId;
    bool isFileAllowed = false; ///< the person agreed to a file where there is no keychain
    std::shared_ptr<TokenMemory> memory = std::make_shared<TokenMemory>();
    Keychain keychain = {};
};

/// Keeps the session of one account: in the system's keychain; where there is none, in a 0600 file outside
/// the data folder if the person agreed (or had agreed: the file is there); else in memory only.
/// **Thread:** the one that made it, with an event loop.
class CredentialStore final : public QObject, public TokenStore
{
    Q_OBJECT

public:
    explicit CredentialStore(CredentialScope scope, QObject *parent = nullptr);

    void load(std::function<void(Result<std::optional<TokenPair>>)> callback) override;
    void store(const TokenPair &tokens, std::function<void(Result<void>)> callback) override;
    /// Removes the tokens. Fails if the file cannot be removed, or if the tokens were stored in a keychain
    /// that is now locked or unreachable.
    void clear(std::function<void(Result<void>)> callback) override;
    QString refreshLockPath() const override;

    /// Whether what was stored last outlives this process.
    bool isPersistent() const { return m_persistent; }

private:
    Result<std::optional<TokenPair>> loadFromFile() const;
    Result<void> storeInFile(const TokenPair &tokens);
    /// Creates an empty file which records that the keychain holds this session. The keychain cannot provide
    /// this information while it is locked or unreachable.
    void createKeychainMarker() const;
    QString keychainMarkerPath() const;

    CredentialScope m_scope;
    QString m_key;
    QString m_filePath;
    bool m_persistent = false;
};

} // namespace daybook
