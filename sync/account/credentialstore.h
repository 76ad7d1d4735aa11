#pragma once

#include "sync/account/keychain.h"
#include "sync/account/tokenstore.h"

#include <QObject>

#include <memory>
#include <mutex>

namespace daybook {

/// Holds tokens that cannot be stored persistently. Thread-safe.
class TokenMemory
{
public:
    std::optional<TokenPair> tokens() const;
    void setTokens(std::optional<TokenPair> tokens);

private:
    mutable std::mutex m_mutex;
    std::optional<TokenPair> m_tokens;
};

/// Identifies a session and the locations in which its tokens may be stored.
struct CredentialScope
{
    QString dataFolder; ///< see AccountOptions::sessionScope
    QString serverOrigin;
    QString serverAccountId;
    bool isFileAllowed = false; ///< the user allows a token file if no keychain is available
    std::shared_ptr<TokenMemory> memory = std::make_shared<TokenMemory>();
    Keychain keychain = {};
    QString applicationName = QStringLiteral("daybook"); ///< see AccountOptions::applicationName
};

/// Stores the tokens of one account in the system keychain.
///
/// If no keychain is available, the tokens go to a file with mode 0600 outside the data folder, provided that
/// the user allows it or the file already exists. Otherwise they are kept in memory only.
///
/// Use the object on the thread that created it. That thread needs an event loop.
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
    bool isForServer(const QString &serverOrigin) const override
    {
        return serverOrigin == m_scope.serverOrigin;
    }

    /// Returns true if the last store() wrote the tokens to the keychain or to a file.
    bool isPersistent() const { return m_persistent; }
    /// Returns true if the tokens are stored in a file.
    bool usesFile() const;

private:
    /// The places in which the tokens may be stored.
    struct Location
    {
        KeychainKey key;
        QString filePath;
        /// An empty file which records that the keychain holds this session. The keychain cannot provide this
        /// information while it is locked or unreachable.
        QString markerPath;
        QString lockPath;
    };

    Location location() const;
    Result<std::optional<TokenPair>> loadFromFile(const QString &path) const;
    Result<void> storeInFile(const QString &path, const TokenPair &tokens);

    CredentialScope m_scope;
    bool m_persistent = false;
};

} // namespace daybook
