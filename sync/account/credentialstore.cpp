#include "sync/account/credentialstore.h"

#include "sync/core/account/account.h"
#include "sync/core/account/accounterror.h"
#include "sync/internal/errordetail.h"
#include "sync/internal/filesystem.h"

#include <QCryptographicHash>
#include <QDebug>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSaveFile>
#include <QStandardPaths>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

QByteArray serializeTokens(const TokenPair &tokens, const QString &accountId)
{
    const QJsonObject object{{u"account"_s, accountId},
                             {u"accessToken"_s, tokens.accessToken},
                             {u"refreshToken"_s, tokens.refreshToken}};
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

/// Returns no tokens if \p bytes is malformed or belongs to another account.
std::optional<TokenPair> deserializeTokens(const QByteArray &bytes, const QString &accountId)
{
    const QJsonObject object = QJsonDocument::fromJson(bytes).object();
    if (object.value("account"_L1).toString() != accountId)
        return std::nullopt;
    const TokenPair tokens{object.value("accessToken"_L1).toString(),
                           object.value("refreshToken"_L1).toString()};
    if (tokens.accessToken.isEmpty() || tokens.refreshToken.isEmpty())
        return std::nullopt;
    return tokens;
}

QString sessionKey(const CredentialScope &scope)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const QString &part : {foldPathCase(scope.dataFolder), scope.serverOrigin, scope.serverAccountId}) {
        hash.addData(part.toUtf8());
        hash.addData(QByteArrayView("\n"));
    }
    return QString::fromLatin1(hash.result().toHex().left(32));
}

QString sessionFolder(const QString &applicationName)
{
    const QString folder = qEnvironmentVariable(sessionFolderVariable);
    if (!folder.isEmpty())
        return folder;
    // On Windows, the configuration folder is also the data folder, which must contain no tokens.
    const QString suffix = isWindows ? u"-sessions"_s : u"/sessions"_s;
    return QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation) + u'/' + applicationName +
           suffix;
}

void createKeychainMarker(const QString &path)
{
    QFile marker(path);
    QDir().mkpath(QFileInfo(marker).absolutePath());
    // The session is usable without the marker, and the next load() tries again.
    if (!marker.exists() && !marker.open(QIODevice::WriteOnly))
        qWarning() << "Cannot create" << marker.fileName() << marker.errorString();
}

Keychain unavailableKeychain()
{
    const auto fail = [](QObject *context, const KeychainKey &, const KeychainCallback &callback) {
        QMetaObject::invokeMethod(
            context, [callback] { callback({}); }, Qt::QueuedConnection);
    };
    return {fail,
            [fail](QObject *context, const KeychainKey &key, const QByteArray &,
                   const KeychainCallback &callback) { fail(context, key, callback); },
            fail};
}

} // namespace

std::optional<TokenPair> TokenMemory::tokens() const
{
    const std::lock_guard lock(m_mutex);
    return m_tokens;
}

void TokenMemory::setTokens(std::optional<TokenPair> tokens)
{
    const std::lock_guard lock(m_mutex);
    m_tokens = std::move(tokens);
}

CredentialStore::CredentialStore(CredentialScope scope, QObject *parent)
    : QObject(parent),
      m_scope(std::move(scope))
{
    if (!qEnvironmentVariableIsEmpty(sessionFolderVariable)) {
        m_scope.isFileAllowed = true;
        m_scope.keychain = unavailableKeychain();
    }
}

void CredentialStore::load(std::function<void(Result<std::optional<TokenPair>>)> callback)
{
    const Location place = location();
    // Memory and the file take precedence, because they hold tokens only if the last keychain write failed.
    // The keychain may then hold an older refresh token, and reusing that token would end the session.
    const std::optional<TokenPair> memoryTokens = m_scope.memory->tokens();
    const auto fallbackTokens = memoryTokens ? Result(memoryTokens) : loadFromFile(place.filePath);
    if (!fallbackTokens || *fallbackTokens) {
        QMetaObject::invokeMethod(
            this, [fallbackTokens, callback = std::move(callback)] { callback(fallbackTokens); },
            Qt::QueuedConnection);
        return;
    }
    m_scope.keychain.read(
        this, place.key, [this, place, callback = std::move(callback)](const KeychainResult &result) {
            if (result.ok) {
                createKeychainMarker(place.markerPath);
                callback(deserializeTokens(result.secret, m_scope.serverAccountId));
            } else if (QFileInfo::exists(place.markerPath)) {
                callback(Error{ErrorKind::Credentials,
                               errorDetail(QT_TRANSLATE_NOOP(
                                   "Error", "The session cannot be read from the keychain. Unlock the "
                                            "keychain and try again, or sign in again.")),
                               keychainLockedCode});
            } else {
                callback(std::optional<TokenPair>());
            }
        });
}

void CredentialStore::store(const TokenPair &tokens, std::function<void(Result<void>)> callback)
{
    const Location place = location();
    m_scope.keychain.write(
        this, place.key, serializeTokens(tokens, m_scope.serverAccountId),
        [this, place, tokens, callback = std::move(callback)](const KeychainResult &result) {
            m_persistent = result.ok;
            if (result.ok) {
                createKeychainMarker(place.markerPath);
                m_scope.memory->setTokens(std::nullopt);
                QFile::remove(place.filePath);
                callback({});
            } else if (m_scope.isFileAllowed || usesFile()) {
                const auto stored = storeInFile(place.filePath, tokens);
                m_persistent = stored.has_value();
                if (stored) // load() would prefer older tokens in memory.
                    m_scope.memory->setTokens(std::nullopt);
                callback(stored);
            } else {
                m_scope.memory->setTokens(tokens);
                callback({});
            }
        });
}

void CredentialStore::clear(std::function<void(Result<void>)> callback)
{
    m_scope.memory->setTokens(std::nullopt);
    const Location place = location();
    Result<void> fileRemoval;
    if (QFileInfo::exists(place.filePath) && !QFile::remove(place.filePath))
        fileRemoval = Error{ErrorKind::Credentials, u"cannot remove %1"_s.arg(place.filePath)};
    const auto removeRecord = [this, place, fileRemoval, callback] {
        m_scope.keychain.remove(this, place.key,
                                [fileRemoval, callback](const KeychainResult &) { callback(fileRemoval); });
    };
    if (!QFileInfo::exists(place.markerPath)) {
        removeRecord();
        return;
    }
    // Overwrite the tokens first. If the keychain is locked, libsecret reports an error for a write but not
    // for a removal.
    m_scope.keychain.write(
        this, place.key, "{}", [place, removeRecord, callback](const KeychainResult &result) {
            if (!result.ok) {
                callback(
                    Error{ErrorKind::Credentials,
                          errorDetail(QT_TRANSLATE_NOOP(
                              "Error", "cannot remove the session from the keychain; unlock the keychain, "
                                       "then start the application or sign in to retry the removal"))});
                return;
            }
            QFile::remove(place.markerPath);
            removeRecord();
        });
}

bool CredentialStore::usesFile() const { return QFileInfo::exists(location().filePath); }

CredentialStore::Location CredentialStore::location() const
{
    const QString key = sessionKey(m_scope);
    const QString path = sessionFolder(m_scope.applicationName) + u'/' + key;
    return {{m_scope.applicationName, key}, path + u".json"_s, path + u".keychain"_s, path + u".lock"_s};
}

QString CredentialStore::refreshLockPath() const
{
    const QString path = location().lockPath;
    QDir().mkpath(QFileInfo(path).absolutePath());
    return path;
}

Result<std::optional<TokenPair>> CredentialStore::loadFromFile(const QString &path) const
{
    QFile file(path);
    if (!file.exists())
        return std::optional<TokenPair>();
    if (!file.open(QIODevice::ReadOnly))
        return Error{ErrorKind::Credentials, u"cannot read %1: %2"_s.arg(path, file.errorString())};
    return deserializeTokens(file.readAll(), m_scope.serverAccountId);
}

Result<void> CredentialStore::storeInFile(const QString &path, const TokenPair &tokens)
{
    const QString folder = QFileInfo(path).absolutePath();
    QSaveFile file(path);
    const bool written =
        QDir().mkpath(folder) &&
        QFile::setPermissions(folder, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner) &&
        file.open(QIODevice::WriteOnly) && restrictToOwner(file) &&
        file.write(serializeTokens(tokens, m_scope.serverAccountId)) > 0 && file.commit();
    if (!written)
        return Error{ErrorKind::Credentials,
                     errorDetail(QT_TRANSLATE_NOOP("Error", "cannot store the session in %1: %2"))
                         .arg(path, file.errorString())};
    return {};
}

} // namespace daybook
