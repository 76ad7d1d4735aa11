#include "sync/network/proxy.h"

#include "sync/core/account/serveraddress.h"

#include <QDeadlineTimer>
#include <QEventLoop>
#include <QLibrary>
#include <QNetworkAccessManager>
#include <QNetworkReply>
#include <QProcess>
#include <QRegularExpression>
#include <QSettings>
#include <QStandardPaths>
#include <QThread>
#include <QTimer>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr std::chrono::seconds proxyScriptTimeout(5);
/// Spares a burst of requests from reading the settings and the script for each request.
constexpr std::chrono::seconds proxyScriptCheckInterval(2);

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

/// Returns the address of the PAC script that is enabled in the desktop's settings, or an empty string.
QString proxyScriptAddress()
{
    const QString desktop = qEnvironmentVariable("XDG_CURRENT_DESKTOP");
    if (desktop.contains("KDE"_L1)) {
        QSettings settings(QStandardPaths::locate(QStandardPaths::GenericConfigLocation, u"kioslaverc"_s),
                           QSettings::IniFormat);
        settings.beginGroup(u"Proxy Settings"_s);
        const bool usesScript = settings.value(u"ProxyType"_s).toInt() == 2;
        return usesScript ? settings.value(u"Proxy Config Script"_s).toStringList().join(u',') : QString();
    }
    static const QRegularExpression gnomeDesktops(u"GNOME|MATE|Cinnamon|Pantheon"_s);
    if (!desktop.contains(gnomeDesktops))
        return {};
    QProcess gsettings;
    gsettings.start(u"gsettings"_s, {u"list-recursively"_s, u"org.gnome.system.proxy"_s});
    gsettings.waitForFinished();
    const QString settings = QString::fromUtf8(gsettings.readAllStandardOutput());
    static const QRegularExpression address(u" autoconfig-url '(.*)'"_s);
    return settings.contains(" mode 'auto'"_L1) ? address.match(settings).captured(1) : QString();
}

bool canLoadProxyScript(const QUrl &url)
{
    QByteArray script;
    // An event loop on the calling thread would re-enter the transport.
    const std::unique_ptr<QThread> thread(QThread::create([&] {
        QNetworkAccessManager network;
        network.setProxy(QNetworkProxy::NoProxy);
        QEventLoop loop;
        QNetworkReply *reply = network.get(QNetworkRequest(url));
        QObject::connect(reply, &QNetworkReply::finished, &loop, &QEventLoop::quit);
        QTimer::singleShot(proxyScriptTimeout, &loop, &QEventLoop::quit);
        loop.exec();
        if (reply->isFinished() && reply->error() == QNetworkReply::NoError)
            script = reply->readAll();
    }));
    thread->start();
    thread->wait();
    return script.contains("FindProxyForURL");
}

Result<QNetworkProxy> systemProxy(const QUrl &url)
{
    // libproxy 0.4 runs PAC scripts with this library. The process crashes if libproxy unloads it at exit.
    [[maybe_unused]] static const bool isPinned = QLibrary(u"javascriptcoregtk-4.0"_s, 18).load();
    const QNetworkProxy proxy =
        QNetworkProxyFactory::proxyForQuery(QNetworkProxyQuery(url)).value(0, QNetworkProxy::NoProxy);
    thread_local QDeadlineTimer nextCheck;
    if (proxy.type() != QNetworkProxy::NoProxy || !QNetworkProxyFactory::usesSystemConfiguration() ||
        !nextCheck.hasExpired())
        return proxy;
    // libproxy also reports a direct connection if it cannot load the script.
    const QUrl script = QUrl::fromUserInput(proxyScriptAddress());
    if (!script.isEmpty() && !canLoadProxyScript(script))
        return Error{ErrorKind::Network, u"cannot load the proxy script %1"_s.arg(script.toDisplayString())};
    nextCheck.setRemainingTime(proxyScriptCheckInterval);
    return proxy;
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
