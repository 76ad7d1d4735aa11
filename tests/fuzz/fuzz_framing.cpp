#include "app/server/http/requestframing.h"

#include <cstdlib>

using namespace daybook;

namespace {

/// The first request of a stream.
struct ParsedRequest
{
    std::size_t end = 0; ///< Offset of the next request.
    std::string body;

    bool operator==(const ParsedRequest &) const = default;
};

/// Parses a request as HttpConnection does, receiving a fixed number of bytes at a time.
class ChunkedReader
{
public:
    ChunkedReader(std::string_view input, std::size_t chunkSize) : m_input(input), m_chunkSize(chunkSize)
    {
        m_parser.header_limit(static_cast<std::uint32_t>(m_limits.maxHeaderBytes));
        m_parser.body_limit(m_limits.maxBodyBytes);
    }

    /// Returns std::nullopt if the request is invalid or incomplete.
    std::optional<ParsedRequest> read()
    {
        server::HeaderScan scan;
        while (!scan.complete && !scan.problem && receive())
            scan = server::scanHeader(m_received, m_limits);
        boost::beast::error_code error;
        if (!scan.complete || scan.problem)
            return std::nullopt;
        std::size_t used = m_parser.put(boost::asio::buffer(m_received), error);
        if (error || server::checkFraming(m_parser.get()))
            return std::nullopt;
        do {
            if (!m_parser.is_done())
                used += server::parseBody(m_parser, m_received.substr(used), error);
        } while (!error && !m_parser.is_done() && receive());
        return error || !m_parser.is_done() ? std::nullopt
                                            : std::optional(ParsedRequest{used, m_parser.get().body()});
    }

private:
    /// Receives the next chunk. Returns false at the end of the input.
    bool receive()
    {
        const std::size_t before = m_received.size();
        m_received = m_input.substr(0, before + m_chunkSize);
        return m_received.size() > before;
    }

    const server::HttpLimits m_limits;
    const std::string_view m_input;
    const std::size_t m_chunkSize;
    std::string_view m_received;
    server::BodyParser m_parser;
};

} // namespace

/// Checks that the result of parsing does not depend on how the input is split into chunks.
extern "C" int LLVMFuzzerTestOneInput(const unsigned char *data, std::size_t size)
{
    if (size < 2)
        return 0;
    const std::string_view input(reinterpret_cast<const char *>(data) + 1, size - 1);
    if (ChunkedReader(input, input.size()).read() != ChunkedReader(input, 1 + data[0]).read())
        std::abort();
    return 0;
}
