#include "sync/server/http/requestframing.h"

#include <cstdlib>

using namespace daybook;

namespace {

/// The first request of a stream.
struct Request
{
    std::size_t end = 0; ///< where the next one begins
    std::string body;

    bool operator==(const Request &) const = default;
};

/// Reads as HttpConnection does, with so many more bytes each time.
class Reader
{
public:
    Reader(std::string_view sent, std::size_t step) : m_sent(sent), m_step(step)
    {
        m_parser.header_limit(static_cast<std::uint32_t>(m_limits.headerBytes));
        m_parser.body_limit(m_limits.bodyBytes);
    }

    /// Empty: it is refused, or not whole.
    std::optional<Request> read()
    {
        HeaderScan scan;
        while (!scan.complete && !scan.refusal && receive())
            scan = scanHeader(m_received, m_limits);
        boost::beast::error_code error;
        if (!scan.complete || scan.refusal)
            return std::nullopt;
        std::size_t used = m_parser.put(boost::asio::buffer(m_received), error);
        if (error || framingRefusal(m_parser.get()))
            return std::nullopt;
        do {
            if (!m_parser.is_done())
                used += parseBody(m_parser, m_received.substr(used), error);
        } while (!error && !m_parser.is_done() && receive());
        return error || !m_parser.is_done() ? std::nullopt
                                            : std::optional(Request{used, m_parser.get().body()});
    }

private:
    /// False: that was all.
    bool receive()
    {
        const std::size_t before = m_received.size();
        m_received = m_sent.substr(0, before + m_step);
        return m_received.size() > before;
    }

    const HttpLimits m_limits;
    const std::string_view m_sent;
    const std::size_t m_step;
    std::string_view m_received;
    BodyParser m_parser;
};

} // namespace

/// Whether there is a request, what it is and where it ends must not depend on how its bytes arrive.
extern "C" int LLVMFuzzerTestOneInput(const unsigned char *data, std::size_t size)
{
    if (size < 2)
        return 0;
    const std::string_view sent(reinterpret_cast<const char *>(data) + 1, size - 1);
    if (Reader(sent, sent.size()).read() != Reader(sent, 1 + data[0]).read())
        std::abort();
    return 0;
}
