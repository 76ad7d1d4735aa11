#include "sync/account/keychain.h"

#include "sync/account/keychainrelay.h"

#include <QCoreApplication>
#include <QThread>
#include <QTimer>

#include <memory>

#include <qt6keychain/keychain.h>

namespace daybook {

namespace {

/// Limits the wait for an unlock prompt, which may not be visible if the process runs from cron or over SSH.
constexpr std::chrono::seconds keychainTimeout{30};

/// Runs the job that \p makeJob creates on the main thread. \p readSecret extracts the secret from a
/// successful job.
template<typename MakeJob, typename ReadSecret>
void runKeychainJob(QObject *context, const KeychainCallback &callback, const MakeJob &makeJob,
                    ReadSecret readSecret)
{
    const auto relay = std::make_shared<KeychainRelay>();
    QObject::connect(relay.get(), &KeychainRelay::finished, context, callback);
    const auto run = [relay, makeJob, readSecret] {
        auto *job = makeJob();
        QObject::connect(job, &QKeychain::Job::finished, job, [relay, job, readSecret] {
            const bool ok = job->error() == QKeychain::NoError;
            relay->finish({ok, ok ? readSecret(*job) : QByteArray()});
        });
        QTimer::singleShot(keychainTimeout, job, [relay] { relay->finish({}); });
        job->start();
    };
    QMetaObject::invokeMethod(QCoreApplication::instance(), run, Qt::QueuedConnection);
}

template<typename Job>
Job *createKeychainJob(const KeychainKey &key)
{
    auto *job = new Job(key.service);
    job->setKey(key.name);
    return job;
}

QByteArray noSecret(const QKeychain::Job &) { return {}; }

} // namespace

void readFromKeychain(QObject *context, const KeychainKey &key, const KeychainCallback &callback)
{
    runKeychainJob(
        context, callback, [key] { return createKeychainJob<QKeychain::ReadPasswordJob>(key); },
        [](const QKeychain::ReadPasswordJob &job) { return job.binaryData(); });
}

void writeToKeychain(QObject *context, const KeychainKey &key, const QByteArray &secret,
                     const KeychainCallback &callback)
{
    const auto makeJob = [key, secret] {
        auto *job = createKeychainJob<QKeychain::WritePasswordJob>(key);
        job->setBinaryData(secret);
        return job;
    };
    runKeychainJob(context, callback, makeJob, noSecret);
}

void removeFromKeychain(QObject *context, const KeychainKey &key, const KeychainCallback &callback)
{
    runKeychainJob(
        context, callback, [key] { return createKeychainJob<QKeychain::DeletePasswordJob>(key); }, noSecret);
}

} // namespace daybook
