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

QByteArray toBytes(const TokenPair &tokens, const QString &accountId)
{
    const QJsonObject object{{QStringLiteral("account"), accountId},
                             {QStringLiteral("accessToken"), tokens.accessToken},
                             {QStringLiteral("refreshToken"), tokens.refreshToken}};
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

/// Nothing where the session is another account's, however it came to this place.
std::optional<TokenPair> fromBytes(const QByteArray &bytes, const QString &accountId)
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

QString sessionKey(const CredentialPlace &place)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const QString &part : {place.dataFolder, place.serverOrigin, place.serverAccountId}) {
        hash.addData(part.toUtf8());
        hash.addData(QByteArrayView("\n"));
    }
    return QString::fromLatin1(hash.result().toHex().left(32));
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

CredentialStore::CredentialStore(CredentialPlace place, QObject *parent)
    : QObject(parent),
      m_place(std::move(place)),
      m_key(sessionKey(m_place)),
      m_filePath(QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation) +
                 QStringLiteral("/daybook/sessions/") + m_key + QStringLiteral(".json"))
{
}

void CredentialStore::load(std::function<void(Result<std::optional<TokenPair>>)> done)
{
    // Memory and file hold something only where the keychain took the latest pair no more: an older one in it
    // would be refused, and its use end the session.
    const std::optional<TokenPair> remembered = m_place.memory->tokens();
    const auto kept = remembered ? Result(remembered) : loadFromFile();
    if (!kept || *kept) {
        QMetaObject::invokeMethod(
            this, [kept, done = std::move(done)] { done(kept); }, Qt::QueuedConnection);
        return;
    }
    m_place.keychain.read(this, m_key, [this, done = std::move(done)](const KeychainAnswer &answer) {
        if (answer.ok)
            createKeychainMarker();
        done(answer.ok ? fromBytes(answer.secret, m_place.serverAccountId) : std::nullopt);
    });
}

void CredentialStore::store(const TokenPair &tokens, std::function<void(Result<void>)> done)
{
    m_place.keychain.write(this, m_key, toBytes(tokens, m_place.serverAccountId),
                           [this, tokens, done = std::move(done)](const KeychainAnswer &answer) {
                               m_persistent = answer.ok;
                               if (answer.ok) {
                                   createKeychainMarker();
                                   m_place.memory->setTokens(std::nullopt);
                                   QFile::remove(m_filePath);
                                   done({});
                               } else if (m_place.fileAllowed || QFileInfo::exists(m_filePath)) {
                                   const auto stored = storeInFile(tokens);
                                   m_persistent = stored.ok();
                                   done(stored);
                               } else {
                                   m_place.memory->setTokens(tokens);
                                   done({});
                               }
                           });
}

void CredentialStore::clear(std::function<void(Result<void>)> done)
{
    m_place.memory->setTokens(std::nullopt);
    Result<void> fileRemoval;
    if (QFileInfo::exists(m_filePath) && !QFile::remove(m_filePath))
        fileRemoval = Error{ErrorKind::Credentials, QStringLiteral("cannot remove %1").arg(m_filePath)};
    const auto removeEntry = [this, fileRemoval, done] {
        m_place.keychain.remove(this, m_key,
                                [fileRemoval, done](const KeychainAnswer &) { done(fileRemoval); });
    };
    if (!QFileInfo::exists(keychainMarkerPath())) {
        removeEntry();
        return;
    }
    // Overwrite the tokens first. If the keychain is locked, libsecret reports an error for a write but not
    // for a removal.
    m_place.keychain.write(this, m_key, "{}", [this, removeEntry, done](const KeychainAnswer &answer) {
        if (!answer.ok) {
            done(Error{ErrorKind::Credentials,
                       QStringLiteral("cannot remove the session from the keychain; unlock the keychain, "
                                      "then start Daybook or sign in to retry the removal")});
            return;
        }
        QFile::remove(keychainMarkerPath());
        removeEntry();
    });
}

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
    return fromBytes(file.readAll(), m_place.serverAccountId);
}

Result<void> CredentialStore::storeInFile(const TokenPair &tokens)
{
    const QString folder = QFileInfo(m_filePath).absolutePath();
    constexpr auto ownerOnly = QFile::ReadOwner | QFile::WriteOwner;
    QSaveFile file(m_filePath);
    const bool written = QDir().mkpath(folder) &&
                         QFile::setPermissions(folder, ownerOnly | QFile::ExeOwner) &&
                         file.open(QIODevice::WriteOnly) && file.setPermissions(ownerOnly) &&
                         file.write(toBytes(tokens, m_place.serverAccountId)) > 0 && file.commit();
    if (!written)
        return Error{ErrorKind::Credentials,
                     QStringLiteral("cannot keep the session in %1: %2").arg(m_filePath, file.errorString())};
    return {};
}

} // namespace daybook
