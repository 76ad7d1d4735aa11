#include "app/server/home/certificates.h"

#include "sync/internal/filesystem.h"

#include <QDir>
#include <QRandomGenerator>
#include <QSaveFile>

#include <openssl/pem.h>
#include <openssl/x509v3.h>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

auto inputFrom(const QByteArray &text)
{
    return owned(BIO_new_mem_buf(text.constData(), int(text.size())), BIO_free_all);
}

auto parseCertificate(const QByteArray &der)
{
    const auto *bytes = reinterpret_cast<const unsigned char *>(der.constData());
    return owned(d2i_X509(nullptr, &bytes, long(der.size())), X509_free);
}

QByteArray toDer(const X509 *certificate)
{
    QByteArray der(certificate ? std::max(i2d_X509(certificate, nullptr), 0) : 0, '\0');
    auto *end = reinterpret_cast<unsigned char *>(der.data());
    return !der.isEmpty() && i2d_X509(certificate, &end) > 0 ? der : QByteArray();
}

bool setCommonName(X509_NAME *name, const QByteArray &text)
{
    return X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_UTF8,
                                      reinterpret_cast<const unsigned char *>(text.constData()), -1, -1, 0);
}

bool setValidity(X509 *certificate, const CertificateRequest &request)
{
    if (!request.validity) // For the end, see RFC 5280, section 4.1.2.5.
        return ASN1_TIME_set_string_X509(X509_getm_notBefore(certificate), "20000101000000Z") &&
               ASN1_TIME_set_string_X509(X509_getm_notAfter(certificate), "99991231235959Z");
    return ASN1_TIME_set(X509_getm_notBefore(certificate),
                         toEpochMilliseconds(request.validity->first) / 1000) &&
           ASN1_TIME_set(X509_getm_notAfter(certificate),
                         toEpochMilliseconds(request.validity->second) / 1000);
}

bool addExtensions(X509 *certificate, const CertificateRequest &request)
{
    // The key identifiers need a certificate with the issuer's key.
    const auto issuer = owned(X509_new(), X509_free);
    if (!issuer || !X509_set_pubkey(issuer.get(), request.issuerKey ? request.issuerKey : request.key))
        return false;
    const auto add = [&issuer](X509 *target, const QByteArray &name, const QByteArray &value) {
        X509V3_CTX context;
        X509V3_set_ctx(&context, issuer.get(), target, nullptr, nullptr, 0);
        const auto extension = owned(X509V3_EXT_nconf(nullptr, &context, name.constData(), value.constData()),
                                     X509_EXTENSION_free);
        return extension && X509_add_ext(target, extension.get(), -1);
    };
    return add(issuer.get(), "subjectKeyIdentifier", "hash") &&
           std::ranges::all_of(request.extensions, [&](const auto &extension) {
               return add(certificate, extension.first, extension.second);
           });
}

} // namespace

KeyPointer generateKey() { return {EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"), EVP_PKEY_free}; }

KeyPointer readPrivateKey(const QByteArray &pem)
{
    const auto noPassword = [](char *, int, int, void *) { return -1; };
    return {PEM_read_bio_PrivateKey(inputFrom(pem).get(), nullptr, noPassword, nullptr), EVP_PKEY_free};
}

QByteArray readCertificate(const QByteArray &pem)
{
    return toDer(owned(PEM_read_bio_X509(inputFrom(pem).get(), nullptr, nullptr, nullptr), X509_free).get());
}

QByteArray issueCertificate(const CertificateRequest &request)
{
    const auto certificate = owned(X509_new(), X509_free);
    if (!request.key || !certificate)
        return {};
    // A browser refuses two certificates with the same issuer and serial number.
    const quint64 serialNumber = QRandomGenerator::system()->generate64() / 2 + 1;
    const bool isSigned =
        X509_set_version(certificate.get(), X509_VERSION_3) &&
        ASN1_INTEGER_set_uint64(X509_get_serialNumber(certificate.get()), serialNumber) &&
        setValidity(certificate.get(), request) &&
        setCommonName(X509_get_subject_name(certificate.get()), request.name) &&
        setCommonName(X509_get_issuer_name(certificate.get()),
                      request.issuerKey ? request.issuerName : request.name) &&
        X509_set_pubkey(certificate.get(), request.key) && addExtensions(certificate.get(), request) &&
        X509_sign(certificate.get(), request.issuerKey ? request.issuerKey : request.key, EVP_sha256());
    return isSigned ? toDer(certificate.get()) : QByteArray();
}

bool hasExtension(const QByteArray &certificate, const QByteArray &name, const QByteArray &value)
{
    const auto parsed = parseCertificate(certificate);
    const auto expected =
        owned(X509V3_EXT_nconf(nullptr, nullptr, name.constData(), value.constData()), X509_EXTENSION_free);
    if (!parsed || !expected)
        return false;
    X509_EXTENSION *found = X509_get_ext(
        parsed.get(), X509_get_ext_by_OBJ(parsed.get(), X509_EXTENSION_get_object(expected.get()), -1));
    return found && ASN1_OCTET_STRING_cmp(X509_EXTENSION_get_data(found),
                                          X509_EXTENSION_get_data(expected.get())) == 0;
}

Result<void> storeIdentity(const QString &path, const QByteArray &certificate, EVP_PKEY *key)
{
    const auto parsed = parseCertificate(certificate);
    const auto output = owned(BIO_new(BIO_s_mem()), BIO_free_all);
    if (!parsed || !output || !PEM_write_bio_X509(output.get(), parsed.get()) ||
        !PEM_write_bio_PrivateKey(output.get(), key, nullptr, nullptr, 0, nullptr, nullptr))
        return Error{ErrorKind::Internal, u"OpenSSL cannot create a certificate. Check its installation."_s};
    char *text = nullptr;
    const long size = BIO_get_mem_data(output.get(), &text);

    const QString folder = QFileInfo(path).absolutePath();
    QDir().mkpath(folder);
    QSaveFile file(path);
    const bool isWritten =
        file.open(QIODevice::WriteOnly) && file.setPermissions(QFile::ReadOwner | QFile::WriteOwner) &&
        file.write(text, size) == size && file.flush() && syncFile(file.handle()) && file.commit();
    if (!isWritten)
        return Error{
            ErrorKind::StoreUnavailable,
            u"Cannot write %1: %2. Check the free disk space and the permissions of the folder."_s.arg(
                path, file.errorString())};
    if (!syncFolder(folder))
        return Error{ErrorKind::StoreUnavailable, u"Cannot flush %1. Check the disk."_s.arg(path)};
    return {};
}

} // namespace daybook::server
