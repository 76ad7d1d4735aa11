#include "sync/core/serveraddress.h"

#include <QRegularExpression>

namespace daybook {

bool hasLoopbackHost(const QUrl &url)
{
    // QUrl normalizes valid IP addresses. Any other spelling, such as 127.0.0.256, is a DNS name.
    static const QRegularExpression ipv4Loopback(
        QStringLiteral(R"(\A(::ffff:)?127(\.(25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)){3}\z)"));
    const QString host = url.host();
    return host == QLatin1String("localhost") || host.endsWith(QLatin1String(".localhost")) ||
           host == QLatin1String("::1") || ipv4Loopback.match(host).hasMatch();
}

bool requiresPlainHttpConsent(const QUrl &url)
{
    return url.scheme() == QLatin1String("http") && !hasLoopbackHost(url);
}

} // namespace daybook
