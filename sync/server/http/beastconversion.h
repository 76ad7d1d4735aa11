#pragma once

#include "sync/server/common/request.h"

#include <boost/beast/http/message.hpp>
#include <boost/beast/http/string_body.hpp>

namespace daybook::server {

using HttpResponse = boost::beast::http::response<boost::beast::http::string_body>;

/// What the client's next bytes depend on: how the reply to its request has to be written.
struct ResponseOptions
{
    unsigned version = 11; ///< as Beast counts: 10 or 11
    bool keepAlive = false;
    bool isHead = false; ///< the length of the body, but not the body
};

/// The request without its body. Where \p peerAddress is empty, a trusted proxy sent it and says for whom.
ServerRequest toServerRequest(const boost::beast::http::request_header<> &header, const QString &peerAddress);

/// The reply as it goes out, with what every reply of this server carries.
HttpResponse toHttpResponse(ServerResponse response, const ResponseOptions &options);

} // namespace daybook::server
