#pragma once

#include <QByteArray>
#include <QString>

namespace daybook::server {

/// Initializes libsodium. Must succeed before any other function in this file is called.
bool initCrypto();

/// Returns the salted Argon2id hash of \p password in libsodium's string format, or an empty array if memory
/// runs out. Takes about 100 ms and 64 MiB, so it must not run on an I/O or database thread.
QByteArray hashPassword(const QString &password);
/// Returns whether \p password matches \p hash. Costs as much as hashPassword().
bool verifyPassword(const QString &password, const QByteArray &hash);

/// Returns the SHA-256 hash of \p data. OpenSSL computes it several times faster than QCryptographicHash.
QByteArray sha256(QByteArrayView data);

/// Returns 256 random bits in base64url.
QString newToken();
/// Returns the SHA-256 hash under which \p token is stored. Random tokens need no salt or key stretching.
QByteArray tokenHash(const QString &token);

/// Returns 60 random bits for a user to type: three groups of four characters in Crockford's base 32.
QString newTypedCode();
/// Returns \p code in uppercase and without separators. Reads `O` as 0, and `I` and `L` as 1.
QString normalizedCode(const QString &code);

/// Returns a Standard Webhooks secret: `whsec_` followed by 256 random bits in base64.
QString newSigningSecret();
/// Returns a Standard Webhooks signature: `v1,` followed by the HMAC-SHA256 of \p text in base64.
QByteArray hmacSignature(const QString &secret, const QByteArray &text);

/// Returns eight hexadecimal digits that identify \p key in logs and cursors without revealing it.
QByteArray shortHash(const QByteArray &key);

} // namespace daybook::server
