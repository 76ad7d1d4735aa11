// Replaces keychain.cpp if DAYBOOK_KEYCHAIN is off. Every request fails, as on a system without a keychain.

#include "sync/account/keychain.h"

namespace daybook {

namespace {

void reportMissingKeychain(QObject *context, const KeychainCallback &done)
{
    QMetaObject::invokeMethod(
        context, [done] { done({}); }, Qt::QueuedConnection);
}

} // namespace

void readFromKeychain(QObject *context, const KeychainKey &, const KeychainCallback &done)
{
    reportMissingKeychain(context, done);
}

void writeToKeychain(QObject *context, const KeychainKey &, const QByteArray &, const KeychainCallback &done)
{
    reportMissingKeychain(context, done);
}

void removeFromKeychain(QObject *context, const KeychainKey &, const KeychainCallback &done)
{
    reportMissingKeychain(context, done);
}

} // namespace daybook
