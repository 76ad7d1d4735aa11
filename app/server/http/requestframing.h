#pragma once

#include "app/server/http/httpserver.h"
#include "sync/internal/protocol/problem.h"

#include <boost/beast/http/fields.hpp>
#include <boost/beast/http/message.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

#include <optional>
#include <string_view>

namespace daybook::server {

using BodyParser = boost::beast::http::request_parser<boost::beast::http::string_body>;

/// The result of scanning a possibly incomplete request header.
struct HeaderScan
{
    bool complete = false;          ///< the terminating empty line was received
    std::optional<Problem> problem; ///< set if the request is already known to be invalid
};

/// Checks the raw header for errors that Beast accepts or does not report: folded lines, bare line feeds and
/// an overlong target. \p received must start at the request line.
HeaderScan scanHeader(std::string_view received, const HttpLimits &limits);

/// Returns the path and query of \p target. Servers must also accept the absolute form, which starts with
/// `http://host` (RFC 9112, 3.2.2).
std::string_view originForm(std::string_view target);

/// Returns the maximum body size in bytes for the request line at the start of \p received.
std::size_t bodyLimit(std::string_view received, const HttpLimits &limits);

/// Returns a problem if the host or the body length in \p header is ambiguous. A proxy could interpret such a
/// request differently, which allows request smuggling (RFC 9112, 3.2 and 6.3).
std::optional<Problem> checkFraming(const boost::beast::http::request_header<> &header);

/// Feeds \p received to \p parser, which has already parsed the header, and returns the number of bytes
/// consumed. An incomplete body does not set \p error.
std::size_t parseBody(BodyParser &parser, std::string_view received, boost::beast::error_code &error);

/// Converts a Beast parser \p error to a problem. Returns nothing for connection errors.
std::optional<Problem> problemFromParser(const boost::beast::error_code &error);

} // namespace daybook::server
