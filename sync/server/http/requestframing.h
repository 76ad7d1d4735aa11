#pragma once

#include "sync/protocol/problem.h"
#include "sync/server/http/httpserver.h"

#include <boost/beast/http/fields.hpp>
#include <boost/beast/http/message.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

#include <optional>
#include <string_view>

namespace daybook::server {

using BodyParser = boost::beast::http::request_parser<boost::beast::http::string_body>;

/// What the bytes of a request's header say so far.
struct HeaderScan
{
    bool complete = false;          ///< the empty line is there
    std::optional<Problem> problem; ///< nothing more has to be read to refuse it
};

/// Looks at the raw header before Beast does, for what Beast joins, waits for in vain or has no word for:
/// folded lines, bare line feeds, a request target that is too long. \p received begins at the request line.
HeaderScan scanHeader(std::string_view received, const HttpLimits &limits);

/// Path and query of a request target that may be written as for a proxy, which every server has to take:
/// with `http://host` before them (RFC 9112, 3.2.2).
std::string_view originForm(std::string_view target);

/// How long a body may be, by the request line that \p received begins with.
std::size_t bodyLimit(std::string_view received, const HttpLimits &limits);

/// Why a header that Beast accepts is refused all the same: anything about where the request ends, or whom it
/// is for, that another program on the way might read differently (RFC 9112, 3.2 and 6.3).
std::optional<Problem> checkFraming(const boost::beast::http::request_header<> &header);

/// Gives the parser, which has read the header, what there is of the body; returns how much of it is used up.
/// What it waits for is no error: it is done, or wants more.
std::size_t parseBody(BodyParser &parser, std::string_view received, boost::beast::error_code &error);

/// The problem to answer with when Beast refuses a request; empty when the connection itself has failed.
std::optional<Problem> problemFromParser(const boost::beast::error_code &error);

} // namespace daybook::server
