#include "app/server/http/requestframing.h"

#include "sync/internal/protocol/endpoints.h"

#include <boost/beast/core/string.hpp>
#include <boost/beast/http/error.hpp>

#include <algorithm>

namespace http = boost::beast::http;

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

Problem malformedRequest(const char *detail)
{
    return {ProblemCode::MalformedRequest, QString::fromLatin1(detail)};
}

Problem sizeLimitExceeded(ProblemCode code, const char *subject, std::size_t bytes)
{
    return {code, u"%1 must not exceed %2 bytes."_s.arg(QLatin1StringView(subject)).arg(bytes)};
}

/// Returns the target from a request line that may be incomplete.
std::string_view requestTarget(std::string_view received)
{
    const std::string_view line = received.substr(0, received.find('\n'));
    const std::size_t space = line.find(' ');
    if (space == std::string_view::npos)
        return {};
    const std::string_view rest = line.substr(space + 1);
    return rest.substr(0, rest.find(' '));
}

bool isDigits(std::string_view text)
{
    return !text.empty() &&
           std::all_of(text.begin(), text.end(), [](char c) { return c >= '0' && c <= '9'; });
}

} // namespace

std::string_view originForm(std::string_view target)
{
    const std::size_t scheme = target.find("://");
    if (target.empty() || target.front() == '/' || scheme == std::string_view::npos)
        return target;
    const std::size_t path = target.find('/', scheme + 3);
    return path == std::string_view::npos ? "/" : target.substr(path);
}

std::size_t bodyLimit(std::string_view received, const HttpLimits &limits)
{
    const std::string_view target = originForm(requestTarget(received));
    const std::string_view route = target.substr(0, target.find('?'));
    // With escapes, a character of a journal entry takes up to 12 bytes.
    const bool isLarge = route == path::batch || route == path::readings ||
                         route.starts_with(path::phoneEntries) ||
                         route.starts_with("/v1/collections/entries/");
    return isLarge ? limits.maxBatchBytes : limits.maxBodyBytes;
}

HeaderScan scanHeader(std::string_view received, const HttpLimits &limits)
{
    if (requestTarget(received).size() > limits.maxUriBytes)
        return {false, sizeLimitExceeded(ProblemCode::UriTooLong, "The request target", limits.maxUriBytes)};

    const std::string_view header = received.substr(0, limits.maxHeaderBytes);
    std::size_t begin = 0;
    for (std::size_t end = header.find('\n'); end != std::string_view::npos; end = header.find('\n', begin)) {
        if (end == begin || header[end - 1] != '\r')
            return {false, malformedRequest("Header lines must end with CRLF.")};
        if (end == begin + 1)
            return {true, {}};
        if (header[begin] == ' ' || header[begin] == '\t')
            return {false, malformedRequest("Header lines must not start with whitespace.")};
        begin = end + 1;
    }
    if (received.size() >= limits.maxHeaderBytes)
        return {false, sizeLimitExceeded(ProblemCode::HeadersTooLarge, "The header", limits.maxHeaderBytes)};
    return {};
}

std::optional<Problem> checkFraming(const http::request_header<> &header)
{
    const bool isHttp11 = header.version() == 11;
    const auto hosts = header.count(http::field::host);
    if (hosts > 1 || (isHttp11 && hosts == 0))
        return malformedRequest("The request must have exactly one Host header.");
    if (hosts == 1 && (header[http::field::host].empty() ||
                       header[http::field::host].find_first_of(" \t,/?#@\\") != std::string_view::npos))
        return malformedRequest("The Host header must contain a single host.");

    const auto lengths = header.count(http::field::content_length);
    if (lengths > 1 || (lengths == 1 && !isDigits(header[http::field::content_length])))
        return malformedRequest("Content-Length must appear once and contain a single number.");

    const auto encodings = header.count(http::field::transfer_encoding);
    if (encodings > 0 && lengths > 0)
        return malformedRequest("Content-Length and Transfer-Encoding must not be combined.");
    if (encodings > 1 ||
        (encodings == 1 &&
         (!isHttp11 || !boost::beast::iequals(header[http::field::transfer_encoding], "chunked"))))
        return malformedRequest("The only supported Transfer-Encoding is chunked, in HTTP/1.1.");
    return {};
}

std::size_t parseBody(BodyParser &parser, std::string_view received, boost::beast::error_code &error)
{
    // Beast 1.81 asserts if it receives an incomplete final chunk twice. No body can end with these bytes,
    // so it is safe to wait for more.
    constexpr std::string_view incompleteFinalChunk = "0\r\n\r";
    if (received.empty() || (parser.chunked() && incompleteFinalChunk.starts_with(received)))
        return 0;
    parser.eager(true);
    const std::size_t used = parser.put(boost::asio::buffer(received), error);
    if (error == http::error::need_more)
        error = {};
    else if (error == http::error::header_limit) // Newer versions of Beast count trailers as headers.
        error = http::error::bad_chunk;
    return used;
}

std::optional<Problem> problemFromParser(const boost::beast::error_code &error)
{
    static const auto httpError = http::make_error_code(http::error::bad_method);
    if (error.category() != httpError.category() || error == http::error::end_of_stream ||
        error == http::error::partial_message)
        return {};
    Problem problem = malformedRequest("The request is not well-formed HTTP/1.1.");
    if (error == http::error::body_limit) {
        problem.code = ProblemCode::PayloadTooLarge;
        problem.detail = u"The request body is too large."_s;
    } else if (error == http::error::header_limit) {
        problem.code = ProblemCode::HeadersTooLarge;
        problem.detail = u"The request header is too large."_s;
    }
    return problem;
}

} // namespace daybook::server
