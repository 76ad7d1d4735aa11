#pragma once

#include <QByteArray>
#include <QObject>
#include <QString>

#include <functional>

namespace daybook {

/// The result of a keychain operation. `ok` is false if the keychain is unavailable or locked, if the key
/// does not exist, or if the operation takes more than 30 seconds.
struct KeychainResult
{
    bool ok = false;
    QByteArray secret; ///< set by a successful read
};

/// Identifies an entry of the keychain.
struct KeychainKey
{
    QString service; ///< the application
    QString name;
};

using KeychainCallback = std::function<void(const KeychainResult &)>;

// Asynchronous keychain access from any thread that has an event loop. The callback runs on the thread of
// \p context, unless \p context has been destroyed. QtKeychain has one job queue per process, which is not
// thread-safe, so the jobs run on the main thread. The main event loop must be running.
void readFromKeychain(QObject *context, const KeychainKey &key, const KeychainCallback &callback);
void writeToKeychain(QObject *context, const KeychainKey &key, const QByteArray &secret,
                     const KeychainCallback &callback);
void removeFromKeychain(QObject *context, const KeychainKey &key, const KeychainCallback &callback);

/// The keychain operations. The defaults use the system keychain; tests replace them.
struct Keychain
{
    std::function<decltype(readFromKeychain)> read = readFromKeychain;
    std::function<decltype(writeToKeychain)> write = writeToKeychain;
    std::function<decltype(removeFromKeychain)> remove = removeFromKeychain;
};

} // namespace daybook
