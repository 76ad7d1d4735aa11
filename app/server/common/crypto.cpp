#include "app/server/common/crypto.h"

#include "sync/internal/testhooks/passwordhashcost.h"

#include <QCryptographicHash>
#include <QMessageAuthenticationCode>

#include <openssl/evp.h>
#include <openssl/sha.h>
#include <sodium.h>

#include <array>

namespace daybook::server {
namespace {

/// Normalizes to NFC, so that the password does not depend on the input method (RFC 8265, OpaqueString).
/// Removes trailing line breaks, which a script may read from a file but a user cannot type.
QByteArray passwordBytes(QString password)
{
    while (password.endsWith(u'\n') || password.endsWith(u'\r'))
        password.chop(1);
    return password.normalized(QString::NormalizationForm_C).toUtf8();
}

/// Returns the Argon2id memory cost in bytes.
std::size_t passwordHashMemory()
{
    return isFastPasswordHashEnabled() ? crypto_pwhash_MEMLIMIT_MIN : crypto_pwhash_MEMLIMIT_INTERACTIVE;
}

QByteArray randomKeyBytes()
{
    QByteArray bits(32, Qt::Uninitialized);
    randombytes_buf(bits.data(), static_cast<std::size_t>(bits.size()));
    return bits;
}

constexpr QLatin1StringView signingSecretPrefix("whsec_");

} // namespace

bool initCrypto() { return sodium_init() >= 0; }

QByteArray hashPassword(const QString &password)
{
    const QByteArray bytes = passwordBytes(password);
    std::array<char, crypto_pwhash_STRBYTES> hash{};
    const int failed =
        crypto_pwhash_str(hash.data(), bytes.constData(), static_cast<unsigned long long>(bytes.size()),
                          crypto_pwhash_OPSLIMIT_INTERACTIVE, passwordHashMemory());
    return failed != 0 ? QByteArray() : QByteArray(hash.data());
}

bool verifyPassword(const QString &password, const QByteArray &hash)
{
    const QByteArray bytes = passwordBytes(password);
    return crypto_pwhash_str_verify(hash.constData(), bytes.constData(),
                                    static_cast<unsigned long long>(bytes.size())) == 0;
}

QByteArray sha256(QByteArrayView data)
{
    // Otherwise, OpenSSL would look up the algorithm in each call.
    static const EVP_MD *const algorithm = EVP_MD_fetch(nullptr, "SHA256", nullptr);
    QByteArray hash(SHA256_DIGEST_LENGTH, Qt::Uninitialized);
    if (EVP_Digest(data.data(), std::size_t(data.size()), reinterpret_cast<uchar *>(hash.data()), nullptr,
                   algorithm, nullptr) != 1)
        qFatal("OpenSSL cannot compute SHA-256. Check its configuration.");
    return hash;
}

QString newToken()
{
    return QString::fromLatin1(
        randomKeyBytes().toBase64(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals));
}

QByteArray tokenHash(const QString &token) { return sha256(token.toUtf8()); }

QString newTypedCode()
{
    constexpr QStringView alphabet = u"0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    QString code(12, Qt::Uninitialized);
    for (QChar &character : code)
        character = alphabet[randombytes_uniform(alphabet.size())];
    return code.insert(8, u'-').insert(4, u'-');
}

QString normalizedCode(const QString &code)
{
    return code.toUpper()
        .removeIf([](QChar character) { return !character.isLetterOrNumber(); })
        .replace(u'O', u'0')
        .replace(u'I', u'1')
        .replace(u'L', u'1');
}

QString newSigningSecret() { return signingSecretPrefix + QString::fromLatin1(randomKeyBytes().toBase64()); }

QByteArray hmacSignature(const QString &secret, const QByteArray &text)
{
    const QByteArray key = QByteArray::fromBase64(secret.mid(signingSecretPrefix.size()).toLatin1());
    return "v1," + QMessageAuthenticationCode::hash(text, key, QCryptographicHash::Sha256).toBase64();
}

QByteArray shortHash(const QByteArray &key) { return sha256(key).toHex().left(8); }

} // namespace daybook::server
