#include "sync/network/proxy.h"

#include "sync/core/account/serveraddress.h"

#include <QLibrary>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

QString proxyVariable(const QString &name)
{
    const QString value = qEnvironmentVariable(qPrintable(name)).trimmed();
    return value.isEmpty() ? qEnvironmentVariable(qPrintable(name.toUpper())).trimmed() : value;
}

/// Returns true if \p url matches \p rule, an item of `no_proxy`: `*`, an IP address, a subnet, or a domain
/// with an optional port. A domain includes its subdomains.
bool matchesProxyException(const QUrl &url, QString rule)
{
    const QHostAddress address(url.host());
    if (rule == u'*' || (!address.isNull() && address.isInSubnet(QHostAddress::parseSubnet(rule))))
        return true;
    static const QRegularExpression wildcard(u"^[*]?[.]"_s);
    const QUrl domain(u"//"_s + rule.remove(wildcard));
    const int port = url.port(url.scheme() == "https"_L1 ? 443 : 80);
    return !domain.host().isEmpty() && domain.port(port) == port &&
           (url.host() == domain.host() || url.host().endsWith(u'.' + domain.host()));
}

Result<QNetworkProxy> parseProxy(const QString &name, const QString &value)
{
    const QUrl url(value.contains("://"_L1) ? value : u"http://"_s + value);
    const bool isSocks = QStringList{u"socks"_s, u"socks5"_s, u"socks5h"_s}.contains(url.scheme());
    // The error omits the value, which may contain a password.
    if (!url.isValid() || url.host().isEmpty() || !(isSocks || url.scheme() == "http"_L1))
        return Error{
            ErrorKind::Network,
            u"the variable %1 must have the form http://HOST:PORT or socks5://HOST:PORT"_s.arg(name)};
    const auto type = isSocks ? QNetworkProxy::Socks5Proxy : QNetworkProxy::HttpProxy;
    const int defaultPort = isSocks ? 1080 : 80;
    return QNetworkProxy(type, url.host(), static_cast<quint16>(url.port(defaultPort)), url.userName(),
                         url.password());
}

QNetworkProxy systemProxy(const QUrl &url)
{
    // libproxy 0.4 runs PAC scripts with this library. The process crashes if libproxy unloads it at exit.
    [[maybe_unused]] static const bool isPinned = QLibrary(u"javascriptcoregtk-4.0"_s, 18).load();
    return QNetworkProxyFactory::proxyForQuery(QNetworkProxyQuery(url)).value(0, QNetworkProxy::NoProxy);
}

} // namespace

Result<QNetworkProxy> proxyForUrl(const QUrl &url)
{
    const QNetworkProxy direct(QNetworkProxy::NoProxy);
    if (hasLoopbackHost(url))
        return direct;
    for (const QString &name : QStringList{url.scheme() + "_proxy"_L1, u"all_proxy"_s, u"http_proxy"_s}) {
        const QString value = proxyVariable(name);
        if (value.isEmpty() || !QNetworkProxyFactory::usesSystemConfiguration())
            continue;
        const QStringList rules = proxyVariable(u"no_proxy"_s).replace(u',', u' ').split(u' ');
        const auto matches = [&url](const QString &rule) { return matchesProxyException(url, rule); };
        return std::any_of(rules.begin(), rules.end(), matches) ? direct : parseProxy(name, value);
    }
    return systemProxy(url);
}

} // namespace daybook
