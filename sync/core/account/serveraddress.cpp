#include "sync/core/account/serveraddress.h"

#include <QRegularExpression>

namespace daybook {

using namespace Qt::StringLiterals;

QString canonicalServerAddress(const QString &text)
{
    QUrl url(text.trimmed(), QUrl::StrictMode);
    const bool isHttps = url.scheme() == "https"_L1;
    if (!url.isValid() || !(isHttps || url.scheme() == "http"_L1) || url.host().isEmpty() ||
        !url.userInfo().isEmpty() || url.hasQuery() || url.hasFragment())
        return {};
    const int defaultPort = isHttps ? 443 : 80;
    if (url.port() == defaultPort)
        url.setPort(-1);
    QString address = url.toString(QUrl::FullyEncoded | QUrl::RemoveUserInfo | QUrl::NormalizePathSegments);
    while (address.endsWith(u'/'))
        address.chop(1);
    return address;
}

bool hasLoopbackHost(const QUrl &url)
{
    // QUrl normalizes valid IP addresses. Any other spelling, such as 127.0.0.256, is a DNS name.
    static const QRegularExpression ipv4Loopback(
        QStringLiteral(R"(\A(::ffff:)?127(\.(25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)){3}\z)"));
    const QString host = url.host();
    return host == "localhost"_L1 || host.endsWith(".localhost"_L1) || host == "::1"_L1 ||
           ipv4Loopback.match(host).hasMatch();
}

bool requiresPlainHttpConsent(const QUrl &url) { return url.scheme() == "http"_L1 && !hasLoopbackHost(url); }

} // namespace daybook
