#include "app/server/settings.h"

#include "sync/server/http/httpserver.h"
#include "sync/server/storage/postgresdatabase.h"

#include <QRegularExpression>

namespace daybook::server {
namespace {

Result<void> setDatabase(ServerOptions &options, const QString &value)
{
    const QString scheme = QStringLiteral("sqlite://");
    const bool isFile = value.startsWith(scheme + QLatin1Char('/')) && !value.endsWith(QLatin1Char('/'));
    if (!isFile && !isPostgres(value)) // which is not repeated: it may hold a password
        return usageError(QStringLiteral("This is no database: write sqlite:///folder/file or "
                                         "postgresql://user@host/database, and %40, %2F and %3F for "
                                         "an @, a / and a ? in its password."));
    options.service.databaseLocation = isFile ? value.mid(scheme.size()) : value;
    return {};
}

Result<void> setListen(ServerOptions &options, const QString &value)
{
    static const QRegularExpression pattern(QStringLiteral(R"(^(?:\[([^\]]+)\]|([^:]+)):(\d{1,5})$)"));
    const auto match = pattern.match(value);
    QString host = match.captured(1) + match.captured(2);
    if (host == QLatin1StringView("localhost"))
        host = QStringLiteral("127.0.0.1");
    const uint port = match.captured(3).toUInt();
    if (!match.hasMatch() || port > 65535 || !isLoopback(host).has_value())
        return usageError(
            QStringLiteral("\"%1\" is no address to listen on: write an IP address and a port, such as "
                           "127.0.0.1:8640 or [::1]:8640.")
                .arg(value));
    options.listenHost = host;
    options.listenPort = static_cast<quint16>(port);
    return {};
}

Result<void> setRegistration(ServerOptions &options, const QString &value)
{
    options.service.registrationOpen = value == QLatin1StringView("open");
    if (options.service.registrationOpen || value == QLatin1StringView("closed"))
        return {};
    return usageError(
        QStringLiteral("\"%1\" is not how registration can be: write open or closed.").arg(value));
}

Result<void> setDuration(std::chrono::seconds &duration, const QString &value)
{
    static const QRegularExpression pattern(QStringLiteral("^([1-9]\\d{0,4})([smhd])$"));
    const auto match = pattern.match(value);
    if (!match.hasMatch())
        return usageError(
            QStringLiteral("\"%1\" is no length of time: write a number from 1 to 99999 and s, m, h "
                           "or d, such as 30d or 12h.")
                .arg(value));
    const int count = match.captured(1).toInt();
    switch (match.captured(2).at(0).toLatin1()) {
    case 's': duration = std::chrono::seconds(count); break;
    case 'm': duration = std::chrono::minutes(count); break;
    case 'h': duration = std::chrono::hours(count); break;
    default: duration = std::chrono::hours(24) * count;
    }
    return {};
}

Result<void> setResponseRetention(ServerOptions &options, const QString &value)
{
    return setDuration(options.service.responseRetention, value);
}

Result<void> setTombstoneRetention(ServerOptions &options, const QString &value)
{
    return setDuration(options.service.tombstoneRetention, value);
}

Result<void> setRequestsPerMinute(ServerOptions &options, const QString &value)
{
    static const QRegularExpression pattern(QStringLiteral("^\\d{1,9}$"));
    if (!pattern.match(value).hasMatch())
        return usageError(
            QStringLiteral("\"%1\" is no number of requests: write 0 for no limit, or such as 6000.")
                .arg(value));
    options.service.requestsPerMinute = value.toInt();
    return {};
}

Result<void> setSwitch(bool &isOn, const QString &value)
{
    isOn = value == QLatin1StringView("true");
    if (isOn || value == QLatin1StringView("false"))
        return {};
    return usageError(
        QStringLiteral("\"%1\" does not say whether it is allowed: write true or false.").arg(value));
}

Result<void> setAllowPlainHttp(ServerOptions &options, const QString &value)
{
    return setSwitch(options.allowPlainHttp, value);
}

Result<void> setAllowPrivateWebhooks(ServerOptions &options, const QString &value)
{
    return setSwitch(options.service.webhooks.allowPrivate, value);
}

Result<void> setTlsCertificate(ServerOptions &options, const QString &value)
{
    options.tlsCertificate = value;
    return {};
}

Result<void> setTlsKey(ServerOptions &options, const QString &value)
{
    options.tlsKey = value;
    return {};
}

Result<void> setTrustedProxy(ServerOptions &options, const QString &value)
{
    options.trustedProxy = value;
    if (isLoopback(value).has_value())
        return {};
    return usageError(QStringLiteral("\"%1\" is no IP address: write such as 127.0.0.1.").arg(value));
}

Result<void> setLogLevel(ServerOptions &options, const QString &value)
{
    options.logLevel = value;
    if (QStringList{QStringLiteral("debug"), QStringLiteral("info"), QStringLiteral("warning")}.contains(
            value))
        return {};
    return usageError(QStringLiteral("\"%1\" is no level: write debug, info or warning.").arg(value));
}

} // namespace

const std::vector<Setting> &settings()
{
    static const std::vector<Setting> all = {
        {"database", "ADDRESS",
         "Where the data is: sqlite:///PATH, made when missing, or postgresql://USER@HOST/DATABASE. Default: "
         "sqlite:///HOME/.local/share/daybook-server/server.sqlite.",
         setDatabase},
        {"listen", "HOST:PORT", "Where to listen; port 0 takes a free one. Default: 127.0.0.1:8640.",
         setListen},
        {"registration", "open|closed", "Whether anybody may make an account. Default: closed.",
         setRegistration},
        {"response-retention", "TIME",
         "How long a repeated request gets its first reply again, such as 12h. Default: 30d.",
         setResponseRetention},
        {"tombstone-retention", "TIME", "How long a repeated request is still recognised. Default: 400d.",
         setTombstoneRetention},
        {"log-level", "debug|info|warning",
         "What is written to standard error, as one object of JSON a line; info: each request. Default: "
         "warning.",
         setLogLevel},
        {"requests-per-minute", "COUNT",
         "How often one account may ask; each operation of a batch counts. Default: 0, as often as it likes.",
         setRequestsPerMinute},
        {"tls-cert", "FILE", "Speak HTTPS with this certificate (PEM, the whole chain).", setTlsCertificate},
        {"tls-key", "FILE", "The key of the certificate (PEM).", setTlsKey},
        {"allow-plain-http", nullptr, "Listen without encryption where other computers can reach it.",
         setAllowPlainHttp},
        {"trusted-proxy", "ADDRESS",
         "A proxy at this IP address says in X-Forwarded-For who asks, so that limits are kept for each.",
         setTrustedProxy},
        {"allow-private-webhooks", nullptr,
         "Send webhooks also without encryption, and to this computer and its networks.",
         setAllowPrivateWebhooks},
    };
    return all;
}

const Setting *findSetting(const QString &name)
{
    for (const Setting &setting : settings()) {
        if (name == QLatin1StringView(setting.name))
            return &setting;
    }
    return nullptr;
}

} // namespace daybook::server
