#pragma once

#include <DaybookSync/Clock>
#include <DaybookSync/Result>

#include <openssl/types.h>

#include <memory>

namespace daybook::server {

/// Returns a pointer that passes \p pointer to \p release.
template<typename T>
auto owned(T *pointer, void (*release)(T *))
{
    return std::unique_ptr<T, void (*)(T *)>(pointer, release);
}

using KeyPointer = std::shared_ptr<EVP_PKEY>;

KeyPointer generateKey();                          ///< on the curve P-256; null after a failure
KeyPointer readPrivateKey(const QByteArray &pem);  ///< null if \p pem has no unencrypted key
QByteArray readCertificate(const QByteArray &pem); ///< returns the DER format, or an empty array

/// The content of an X.509 certificate.
struct CertificateRequest
{
    QByteArray name; ///< the common name of the subject
    EVP_PKEY *key = nullptr;
    QByteArray issuerName = {};    ///< unused without `issuerKey`
    EVP_PKEY *issuerKey = nullptr; ///< null for a self-signed certificate
    /// The first and the last valid instant. Without them, the certificate is valid from 2000 and does not
    /// expire.
    std::optional<std::pair<Instant, Instant>> validity = {};
    /// The names and values of the extensions, as in OpenSSL's x509v3_config.
    QList<std::pair<QByteArray, QByteArray>> extensions = {};
};

/// Returns the signed certificate in DER format, or an empty array after a failure.
QByteArray issueCertificate(const CertificateRequest &request);
/// Returns true if the DER \p certificate has the extension \p name with exactly this \p value.
bool hasExtension(const QByteArray &certificate, const QByteArray &name, const QByteArray &value);

/// Replaces the PEM file \p path durably with the DER \p certificate and its \p key. Only its owner can read
/// it.
Result<void> storeIdentity(const QString &path, const QByteArray &certificate, EVP_PKEY *key);

} // namespace daybook::server
