#include "sync/account/credentialstore.h"

#include "sync/core/account/accounterror.h"
#include "sync/internal/filesystem.h"
#include "tests/support/testing.h"

#include <QDirIterator>
#include <QFileInfo>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QThread>

#include <atomic>

namespace daybook::tst_credentialstore {

/// Tests token storage in memory, in a file and in a fake keychain.
class TestCredentialStore : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void keepsTokensInMemoryUnlessAllowed();
    void storesTokensInPrivateFileIfAllowed();
    void reusesExistingTokenFile();
    void fileReplacesTokensInMemory();
    void isolatesAccounts();
    void ignoresTokensOfOtherAccount();
    void clearRemovesTokens();
    void clearFailsUntilKeychainIsUnlocked_data();
    void clearFailsUntilKeychainIsUnlocked();
    void clearSucceedsIfUserDeletedKeychainEntry();
    void clearIgnoresLockedKeychainThatWasNeverUsed();
    void reportsUnwritableTokenFile();
    void supportsConcurrentLoads();

private:
    CredentialScope scope(const char *accountId, bool fileAllowed) const;
    static std::optional<TokenPair> load(CredentialStore &store);
    static Result<void> save(CredentialStore &store, const TokenPair &tokens);
    static Result<void> clear(CredentialStore &store);
    QStringList files() const;

    std::unique_ptr<QTemporaryDir> m_home;
};

namespace {

const TokenPair firstTokens{QStringLiteral("access-1"), QStringLiteral("refresh-1")};
const TokenPair secondTokens{QStringLiteral("access-2"), QStringLiteral("refresh-2")};

/// Behaves like QtKeychain with GNOME Keyring. While the keychain is locked, reading finds nothing, writing
/// fails, and removing reports success without removing the secret.
struct FakeKeychain
{
    bool isLocked = false;
    QHash<QString, QByteArray> secrets;

    CredentialScope attachTo(CredentialScope scope)
    {
        scope.keychain.read = [this](QObject *, const KeychainKey &key, const KeychainCallback &done) {
            done(isLocked ? KeychainResult{}
                          : KeychainResult{secrets.contains(key.name), secrets.value(key.name)});
        };
        scope.keychain.write = [this](QObject *, const KeychainKey &key, const QByteArray &secret,
                                      const KeychainCallback &done) {
            if (!isLocked)
                secrets.insert(key.name, secret);
            done({!isLocked, {}});
        };
        scope.keychain.remove = [this](QObject *, const KeychainKey &key, const KeychainCallback &done) {
            if (!isLocked)
                secrets.remove(key.name);
            done({true, {}});
        };
        return scope;
    }
};

} // namespace

void TestCredentialStore::init()
{
#ifdef Q_OS_WIN // The configuration folder is fixed, so scope() selects a temporary folder inside it.
    m_home = std::make_unique<QTemporaryDir>(
        QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation) +
        QStringLiteral("/daybook-test"));
#else
    m_home = std::make_unique<QTemporaryDir>();
    qputenv("XDG_CONFIG_HOME", m_home->path().toUtf8());
#endif
    QVERIFY(m_home->isValid());
    qunsetenv("DBUS_SESSION_BUS_ADDRESS");
}

CredentialScope TestCredentialStore::scope(const char *accountId, bool fileAllowed) const
{
    CredentialScope result{QStringLiteral("/somewhere/daybook"), QStringLiteral("http://127.0.0.1:1"),
                           QString::fromLatin1(accountId), fileAllowed, std::make_shared<TokenMemory>()};
#ifdef Q_OS_WIN
    result.applicationName.prepend(QFileInfo(m_home->path()).fileName() + u'/');
    static FakeKeychain lockedKeychain{true, {}}; // The Credential Manager is always available.
    result = lockedKeychain.attachTo(result);
#endif
    return result;
}

std::optional<TokenPair> TestCredentialStore::load(CredentialStore &store)
{
    std::optional<Result<std::optional<TokenPair>>> result;
    store.load([&result](const Result<std::optional<TokenPair>> &loaded) { result = loaded; });
    [&result] { WAIT_VERIFY(result.has_value()); }();
    return result && *result ? **result : std::nullopt;
}

Result<void> TestCredentialStore::save(CredentialStore &store, const TokenPair &tokens)
{
    std::optional<Result<void>> result;
    store.store(tokens, [&result](const Result<void> &stored) { result = stored; });
    [&result] { WAIT_VERIFY(result.has_value()); }();
    return result.value_or(Result<void>(Error{}));
}

Result<void> TestCredentialStore::clear(CredentialStore &store)
{
    std::optional<Result<void>> result;
    store.clear([&result](const Result<void> &cleared) { result = cleared; });
    [&result] { WAIT_VERIFY(result.has_value()); }();
    return result.value_or(Result<void>(Error{}));
}

QStringList TestCredentialStore::files() const
{
    QStringList paths;
    for (QDirIterator it(m_home->path(), QDir::Files, QDirIterator::Subdirectories); it.hasNext();)
        paths += it.next();
    return paths;
}

void TestCredentialStore::keepsTokensInMemoryUnlessAllowed()
{
    const CredentialScope sharedScope = scope("a", false);
    CredentialStore store(sharedScope);
    QVERIFY(save(store, firstTokens));
    QVERIFY(!store.isPersistent());
    QVERIFY(files().isEmpty());
    QCOMPARE(load(store), firstTokens);
    CredentialStore sameProcess(sharedScope);
    QCOMPARE(load(sameProcess), firstTokens);
    CredentialStore otherProcess(scope("a", false));
    QCOMPARE(load(otherProcess), std::nullopt);
}

void TestCredentialStore::storesTokensInPrivateFileIfAllowed()
{
    CredentialStore store(scope("a", true));
    QVERIFY(save(store, firstTokens));
    QVERIFY(store.isPersistent());
    QCOMPARE(files().size(), 1);
#ifndef Q_OS_WIN // Windows has no permission bits.
    const QFileInfo file(files().first());
    QCOMPARE(file.permissions() &
                 (QFile::ReadGroup | QFile::WriteGroup | QFile::ReadOther | QFile::WriteOther),
             QFile::Permissions());
    QCOMPARE(QFileInfo(file.absolutePath()).permissions() &
                 (QFile::ExeGroup | QFile::ReadGroup | QFile::ReadOther | QFile::ExeOther),
             QFile::Permissions());
#endif
    CredentialStore reopenedStore(scope("a", false));
    QCOMPARE(load(reopenedStore), firstTokens);
}

void TestCredentialStore::reusesExistingTokenFile()
{
    CredentialStore store(scope("a", true));
    QVERIFY(save(store, firstTokens));
    CredentialStore refreshing(scope("a", false)); // An existing file implies the user's consent.
    QVERIFY(save(refreshing, secondTokens));
    QVERIFY(refreshing.isPersistent());
    CredentialStore laterStore(scope("a", false));
    QCOMPARE(load(laterStore), secondTokens);
}

void TestCredentialStore::fileReplacesTokensInMemory()
{
    CredentialScope sharedScope = scope("a", false);
    CredentialStore inMemory(sharedScope);
    QVERIFY(save(inMemory, firstTokens));
    sharedScope.isFileAllowed = true;
    CredentialStore inFile(sharedScope);
    QVERIFY(save(inFile, secondTokens));
    QCOMPARE(load(inMemory), secondTokens);
}

void TestCredentialStore::isolatesAccounts()
{
    CredentialStore a(scope("a", true));
    CredentialStore b(scope("b", true));
    QVERIFY(save(a, firstTokens));
    QCOMPARE(load(b), std::nullopt);
    QVERIFY(save(b, secondTokens));
    QCOMPARE(load(a), firstTokens);
    QVERIFY(a.refreshLockPath() != b.refreshLockPath());
}

/// Copies one account's token file over that of another account.
void TestCredentialStore::ignoresTokensOfOtherAccount()
{
    CredentialStore a(scope("a", true));
    QVERIFY(save(a, firstTokens));
    const QString fileA = files().first();
    CredentialStore b(scope("b", true));
    QVERIFY(save(b, secondTokens));
    const QStringList bothFileNames = files();
    const QString fileB = bothFileNames.first() == fileA ? bothFileNames.last() : bothFileNames.first();
    QVERIFY(QFile::remove(fileB) && QFile::copy(fileA, fileB));
    QCOMPARE(load(b), std::nullopt);
    QCOMPARE(load(a), firstTokens);
}

void TestCredentialStore::clearRemovesTokens()
{
    CredentialStore store(scope("a", true));
    QVERIFY(save(store, firstTokens));
    QVERIFY(clear(store));
    QCOMPARE(load(store), std::nullopt);
    QVERIFY(files().isEmpty());
}

void TestCredentialStore::clearFailsUntilKeychainIsUnlocked_data()
{
    QTest::addColumn<bool>("hasMarker");
    QTest::newRow("new session") << true;
    QTest::newRow("session stored without a marker file") << false;
}

void TestCredentialStore::clearFailsUntilKeychainIsUnlocked()
{
    QFETCH(bool, hasMarker);
    FakeKeychain keychain;
    CredentialStore store(keychain.attachTo(scope("a", false)));
    QVERIFY(save(store, firstTokens));
    if (!hasMarker) {
        QVERIFY(QDir(m_home->path()).removeRecursively());
        QCOMPARE(load(store), firstTokens);
    }

    keychain.isLocked = true;
    CredentialStore restartedStore(keychain.attachTo(scope("a", false)));
    QString errorCode;
    restartedStore.load([&errorCode](const Result<std::optional<TokenPair>> &loaded) {
        errorCode = loaded ? QString() : loaded.error().code;
    });
    WAIT_COMPARE(errorCode, QString(keychainLockedCode));
    QVERIFY(!clear(restartedStore));
    QVERIFY(!clear(restartedStore));

    keychain.isLocked = false;
    QCOMPARE(load(restartedStore), firstTokens);
    QVERIFY(clear(restartedStore));
    QVERIFY(keychain.secrets.isEmpty());
    QVERIFY(files().isEmpty());
}

void TestCredentialStore::clearSucceedsIfUserDeletedKeychainEntry()
{
    FakeKeychain keychain;
    CredentialStore store(keychain.attachTo(scope("a", false)));
    QVERIFY(save(store, firstTokens));
    keychain.secrets.clear();
    QVERIFY(clear(store));
    QVERIFY(keychain.secrets.isEmpty());
}

void TestCredentialStore::clearIgnoresLockedKeychainThatWasNeverUsed()
{
    FakeKeychain keychain;
    keychain.isLocked = true;
    CredentialStore store(keychain.attachTo(scope("a", true)));
    QVERIFY(save(store, firstTokens));
    QVERIFY(clear(store));
    QVERIFY(files().isEmpty());
}

void TestCredentialStore::reportsUnwritableTokenFile()
{
    // A file blocks the path of the folder.
    QFile blockingFile(m_home->filePath(QLatin1StringView(isWindows ? "daybook-sessions" : "daybook")));
    QVERIFY(blockingFile.open(QIODevice::WriteOnly));
    CredentialStore store(scope("a", true));
    const auto saveResult = save(store, firstTokens);
    QVERIFY(!saveResult);
    QCOMPARE(saveResult.error().kind, ErrorKind::Credentials);
    QVERIFY(saveResult.error().detail.contains(m_home->path()));
    QVERIFY(!saveResult.error().detail.contains(firstTokens.accessToken));
}

void TestCredentialStore::supportsConcurrentLoads()
{
    constexpr int rounds = 25;
    const CredentialScope sharedScope = scope("a", true);
    CredentialStore store(sharedScope);
    QVERIFY(save(store, firstTokens));

    QThread thread;
    QObject worker;
    worker.moveToThread(&thread);
    thread.start();
    std::atomic<int> workerLoads = 0;
    const auto loadInWorker = [&workerLoads, sharedScope, &thread] {
        auto *workerStore = new CredentialStore(sharedScope);
        QObject::connect(&thread, &QThread::finished, workerStore, &QObject::deleteLater);
        for (int i = 0; i < rounds; ++i)
            workerStore->load([&workerLoads](const Result<std::optional<TokenPair>> &loaded) {
                workerLoads += loaded && *loaded == firstTokens ? 1 : 0;
            });
    };
    QMetaObject::invokeMethod(&worker, loadInWorker, Qt::QueuedConnection);
    int mainLoads = 0;
    for (int i = 0; i < rounds; ++i)
        store.load([&mainLoads](const Result<std::optional<TokenPair>> &loaded) {
            mainLoads += loaded && *loaded == firstTokens ? 1 : 0;
        });
    WAIT_COMPARE(mainLoads, rounds);
    WAIT_COMPARE(workerLoads.load(), rounds);
    thread.quit();
    QVERIFY(thread.wait());
}

DAYBOOK_TEST(TestCredentialStore)

} // namespace daybook::tst_credentialstore

#include "tst_credentialstore.moc"
