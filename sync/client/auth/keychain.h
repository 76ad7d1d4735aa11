#pragma once

#include <QByteArray>
#include <QObject>
#include <QString>

#include <functional>

namespace daybook {

/// What the system's keychain said; `ok` is false where there is none, it is locked, or it has no such
/// secret.
struct KeychainResult
{
    bool ok = false;
    QByteArray secret; ///< of a reading
};

using KeychainCallback = std::function<void(const KeychainResult &)>;

// Questions to the system's keychain, from any thread with an event loop. The answer comes there later,
// unless \p context is gone by then. QtKeychain's queue of jobs is one per process and not thread-safe: the
// jobs themselves always run in the application's thread, whose event loop must be running.
void readFromKeychain(QObject *context, const QString &key, const KeychainCallback &callback);
void writeToKeychain(QObject *context, const QString &key, const QByteArray &secret,
                     const KeychainCallback &callback);
void removeFromKeychain(QObject *context, const QString &key, const KeychainCallback &callback);

/// The keychain operations. The defaults use the system keychain; tests replace them.
struct Keychain
{
    std::function<decltype(readFromKeychain)> read = readFromKeychain;
    std::function<decltype(writeToKeychain)> write = writeToKeychain;
    std::function<decltype(removeFromKeychain)> remove = removeFromKeychain;
};

} // namespace daybook
