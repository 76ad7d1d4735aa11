#pragma once

#include "sync/account/tokenstore.h"

#include <memory>
#include <utility>

namespace daybook {

/// An in-memory TokenStore that invokes its callbacks synchronously. Instances that are constructed with the
/// same Storage share their tokens.
class MemoryTokenStore final : public TokenStore
{
public:
    struct Storage
    {
        std::optional<TokenPair> tokens;
        int storeCount = 0; ///< Number of successful store() calls.
        QString lockPath;
        std::optional<Error> error; ///< If set, load() and store() fail with this error.
    };

    explicit MemoryTokenStore(std::shared_ptr<Storage> storage) : m_storage(std::move(storage)) {}

    void load(std::function<void(Result<std::optional<TokenPair>>)> callback) override
    {
        if (m_storage->error)
            return callback(*m_storage->error);
        callback(m_storage->tokens);
    }
    void store(const TokenPair &tokens, std::function<void(Result<void>)> callback) override
    {
        if (m_storage->error)
            return callback(*m_storage->error);
        m_storage->tokens = tokens;
        ++m_storage->storeCount;
        callback({});
    }
    void clear(std::function<void(Result<void>)> callback) override
    {
        m_storage->tokens.reset();
        callback({});
    }
    QString refreshLockPath() const override { return m_storage->lockPath; }

private:
    std::shared_ptr<Storage> m_storage;
};

} // namespace daybook
