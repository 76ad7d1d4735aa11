#include "sync/client/auth/credentialstore.h"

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

namespace {

QByteArray serializeTokens(const TokenPair &tokens, const QString &accountId)
{
    const QJsonObject object{{QStringLiteral("account"), accountId},
                             {QStringLiteral("accessToken"), tokens.accessToken},
                             {QStringLiteral("refreshToken"), tokens.refreshToken}};
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

/// Returns no tokens if \p bytes is malformed or belongs to another account.
std::optional<TokenPair> deserializeTokens(const QByteArray &bytes, const QString &accountId)
{
    const QJsonObject object = QJsonDocument::fromJson(bytes).object();
    if (object.value(QLatin1String("account")).toString(accountId) != accountId)
        return std::nullopt;
    const TokenPair tokens{object.value(QLatin1String("accessToken")).toString(),
                           object.value(QLatin1String("refreshToken")).toString()};
    if (tokens.accessToken.isEmpty() || tokens.refreshToken.isEmpty())
        return std::nullopt;
    return tokens;
}

QString sessionKey(const CredentialScope &scope)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const QString &part : {scope.dataFolder, scope.serverOrigin, scope.serverAccountId}) {
        hash.addData(part.toUtf8());
        hash.addData(QByteArrayView("\n"));
    }
    return QString::fromLatin1(hash.result().toHex().left(32));
}

QString sessionFolder()
{
    const QString folder = qEnvironmentVariable(sessionFolderVariable);
    return !folder.isEmpty() ? folder
                             : QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation) +
                                   QStringLiteral("/daybook/sessions");
}

Keychain unavailableKeychain()
{
    const auto fail = [](QObject *context, const QString &, const KeychainCallback &callback) {
        QMetaObject::invokeMethod(
            context, [callback] { callback({}); }, Qt::QueuedConnection);
    };
    return {fail,
            [fail](QObject *context, const QString &key, const QByteArray &,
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
      m_scope(std::move(scope)),
      m_key(sessionKey(m_scope)),
      m_filePath(sessionFolder() + u'/' + m_key + QStringLiteral(".json"))
{
    if (!qEnvironmentVariableIsEmpty(sessionFolderVariable)) {
        m_scope.isFileAllowed = true;
        m_scope.keychain = unavailableKeychain();
    }
}

void CredentialStore::load(std::function<void(Result<std::optional<TokenPair>>)> callback)
{
    // Memory and the file take precedence, because they hold tokens only if the last keychain write failed.
    // The keychain may then hold an older refresh token, and reusing that token would end the session.
    const std::optional<TokenPair> memoryTokens = m_scope.memory->tokens();
    const auto fallbackTokens = memoryTokens ? Result(memoryTokens) : loadFromFile();
    if (!fallbackTokens || *fallbackTokens) {
        QMetaObject::invokeMethod(
            this, [fallbackTokens, callback = std::move(callback)] { callback(fallbackTokens); },
            Qt::QueuedConnection);
        return;
    }
    m_scope.keychain.read(this, m_key, [this, callback = std::move(callback)](const KeychainResult &result) {
        if (result.ok) {
            createKeychainMarker();
            callback(deserializeTokens(result.secret, m_scope.serverAccountId));
        } else if (QFileInfo::exists(keychainMarkerPath())) {
            callback(Error{ErrorKind::Credentials,
                           QStringLiteral("The session cannot be read from the keychain. Unlock the keychain "
                                          "and try again, or sign in again."),
                           keychainLockedCode});
        } else {
            callback(std::optional<TokenPair>());
        }
    });
}

void CredentialStore::store(const TokenPair &tokens, std::function<void(Result<void>)> callback)
{
    m_scope.keychain.write(this, m_key, serializeTokens(tokens, m_scope.serverAccountId),
                           [this, tokens, callback = std::move(callback)](const KeychainResult &result) {
                               m_persistent = result.ok;
                               if (result.ok) {
                                   createKeychainMarker();
                                   m_scope.memory->setTokens(std::nullopt);
                                   QFile::remove(m_filePath);
                                   callback({});
                               } else if (m_scope.isFileAllowed || usesFile()) {
                                   const auto stored = storeInFile(tokens);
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
    Result<void> fileRemoval;
    if (QFileInfo::exists(m_filePath) && !QFile::remove(m_filePath))
        fileRemoval = Error{ErrorKind::Credentials, QStringLiteral("cannot remove %1").arg(m_filePath)};
    const auto removeRecord = [this, fileRemoval, callback] {
        m_scope.keychain.remove(this, m_key,
                                [fileRemoval, callback](const KeychainResult &) { callback(fileRemoval); });
    };
    if (!QFileInfo::exists(keychainMarkerPath())) {
        removeRecord();
        return;
    }
    // Overwrite the tokens first. If the keychain is locked, libsecret reports an error for a write but not
    // for a removal.
    m_scope.keychain.write(this, m_key, "{}", [this, removeRecord, callback](const KeychainResult &result) {
        if (!result.ok) {
            callback(Error{ErrorKind::Credentials,
                           QStringLiteral("cannot remove the session from the keychain; unlock the keychain, "
                                          "then start Daybook or sign in to retry the removal")});
            return;
        }
        QFile::remove(keychainMarkerPath());
        removeRecord();
    });
}

bool CredentialStore::usesFile() const { return QFileInfo::exists(m_filePath); }

void CredentialStore::createKeychainMarker() const
{
    QFile marker(keychainMarkerPath());
    QDir().mkpath(QFileInfo(marker).absolutePath());
    // The session is usable without the marker, and the next load() tries again.
    if (!marker.exists() && !marker.open(QIODevice::WriteOnly))
        qWarning() << "Cannot create" << marker.fileName() << marker.errorString();
}

QString CredentialStore::keychainMarkerPath() const
{
    return QFileInfo(m_filePath).dir().filePath(m_key + QStringLiteral(".keychain"));
}

QString CredentialStore::refreshLockPath() const
{
    const QString folder = QFileInfo(m_filePath).absolutePath();
    QDir().mkpath(folder);
    return folder + QLatin1Char('/') + m_key + QStringLiteral(".lock");
}

Result<std::optional<TokenPair>> CredentialStore::loadFromFile() const
{
    QFile file(m_filePath);
    if (!file.exists())
        return std::optional<TokenPair>();
    if (!file.open(QIODevice::ReadOnly))
        return Error{ErrorKind::Credentials,
                     QStringLiteral("cannot read %1: %2").arg(m_filePath, file.errorString())};
    return deserializeTokens(file.readAll(), m_scope.serverAccountId);
}

Result<void> CredentialStore::storeInFile(const TokenPair &tokens)
{
    const QString folder = QFileInfo(m_filePath).absolutePath();
    constexpr auto ownerOnly = QFile::ReadOwner | QFile::WriteOwner;
    QSaveFile file(m_filePath);
    const bool written = QDir().mkpath(folder) &&
                         QFile::setPermissions(folder, ownerOnly | QFile::ExeOwner) &&
                         file.open(QIODevice::WriteOnly) && file.setPermissions(ownerOnly) &&
                         file.write(serializeTokens(tokens, m_scope.serverAccountId)) > 0 && file.commit();
    if (!written)
        return Error{
            ErrorKind::Credentials,
            QStringLiteral("cannot store the session in %1: %2").arg(m_filePath, file.errorString())};
    return {};
}

} // namespace daybook
