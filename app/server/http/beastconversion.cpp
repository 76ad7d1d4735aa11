#include "app/server/http/beastconversion.h"

#include "app/server/common/response.h"
#include "app/server/http/clientaddress.h"
#include "app/server/http/requestframing.h"
#include "sync/internal/protocol/endpoints.h"

#include <DaybookSync/Clock>

#include <algorithm>

namespace http = boost::beast::http;

namespace daybook::server {
namespace {

QByteArray toBytes(boost::beast::string_view text)
{
    return {text.data(), static_cast<qsizetype>(text.size())};
}

boost::beast::string_view toView(const QByteArray &bytes)
{
    return {bytes.constData(), static_cast<std::size_t>(bytes.size())};
}

/// Returns the last X-Forwarded-For address, which the proxy added. The client can forge the others.
QString forwardedClient(const ServerRequest &request)
{
    const QList<QByteArray> lines = request.headerValues("X-Forwarded-For");
    if (lines.isEmpty())
        return unknownClientKey;
    const QString key = clientKey(lines.last().split(',').last().trimmed().toStdString());
    return key.isEmpty() ? unknownClientKey : key;
}

} // namespace

ServerRequest toServerRequest(const http::request_header<> &header, const QString &peerAddress)
{
    ServerRequest request;
    request.method = toBytes(header.method_string());
    request.target = toBytes(originForm(header.target()));
    for (const auto &line : header)
        request.headers.append({toBytes(line.name_string()), toBytes(line.value())});
    request.clientKey = peerAddress.isEmpty() ? forwardedClient(request) : peerAddress;
    return request;
}

bool isForwarded(const http::request_header<> &header)
{
    // By default, nginx adds no header, but forwards with HTTP/1.0.
    return header.version() == 10 || std::any_of(header.begin(), header.end(), [](const auto &line) {
               const QByteArray name = toBytes(line.name_string()).toLower();
               return name.startsWith("x-forwarded-") || name == "forwarded" || name == "x-real-ip" ||
                      name == "via";
           });
}

HttpResponse toHttpResponse(ServerResponse response, const ResponseOptions &options)
{
    HttpResponse out;
    out.version(options.version);
    out.result(static_cast<unsigned>(response.status));
    out.keep_alive(options.keepAlive);
    if (!options.keepAlive)
        out.set(http::field::connection, "close"); // Beast omits this for HTTP/1.0.
    out.set(header::protocol, protocolVersion);
    out.set(http::field::cache_control, "no-store");
    out.set(http::field::date, toView(httpDate(SystemClock().now())));
    if (!response.contentType.isEmpty())
        out.set(http::field::content_type, toView(response.contentType));
    for (const auto &[name, value] : std::as_const(response.headers))
        out.insert(toView(name), toView(value));
    if (out.result() != http::status::no_content)
        out.content_length(static_cast<std::uint64_t>(response.body.size()));
    if (!options.isHead)
        out.body() = response.body.toStdString();
    return out;
}

} // namespace daybook::server
