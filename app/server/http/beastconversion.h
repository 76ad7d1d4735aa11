#pragma once

#include "app/server/common/request.h"

#include <boost/beast/http/message.hpp>
#include <boost/beast/http/string_body.hpp>

namespace daybook::server {

using HttpResponse = boost::beast::http::response<boost::beast::http::string_body>;

/// The properties of a request that determine how its response is written.
struct ResponseOptions
{
    unsigned version = 11; ///< 10 for HTTP/1.0, 11 for HTTP/1.1
    bool keepAlive = false;
    bool isHead = false; ///< send Content-Length but omit the body
};

/// Converts \p header to a request without a body. An empty \p peerAddress denotes the trusted proxy; the
/// client is then taken from X-Forwarded-For.
ServerRequest toServerRequest(const boost::beast::http::request_header<> &header, const QString &peerAddress);

/// Returns whether a proxy has forwarded the request with \p header, as far as the header shows it.
bool isForwarded(const boost::beast::http::request_header<> &header);

/// Converts \p response to a Beast message and adds the headers that every response carries.
HttpResponse toHttpResponse(ServerResponse response, const ResponseOptions &options);

} // namespace daybook::server
