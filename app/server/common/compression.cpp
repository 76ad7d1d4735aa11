#include "app/server/common/compression.h"

#include <QRegularExpression>

namespace daybook::server {
namespace {

constexpr qsizetype maxUncompressedBytes = 1400;
constexpr int fastestCompressionLevel = 1;
/// qCompress() puts the original size in front of the zlib stream.
constexpr qsizetype sizePrefixBytes = 4;

/// Returns true if Accept-Encoding lists `deflate` with a weight above zero (RFC 9110, section 12.5.3).
bool acceptsDeflate(const ServerRequest &request)
{
    static const QRegularExpression element(
        QStringLiteral(R"((^|,)\s*deflate\s*(;\s*q=[0.]*[1-9]\S*\s*)?(,|$))"),
        QRegularExpression::CaseInsensitiveOption);
    return QString::fromLatin1(request.headerValues("Accept-Encoding").join(',')).contains(element);
}

} // namespace

ServerResponse compressed(ServerResponse response, const ServerRequest &request)
{
    if (response.body.size() <= maxUncompressedBytes || !acceptsDeflate(request))
        return response;
    response.body = qCompress(response.body, fastestCompressionLevel).sliced(sizePrefixBytes);
    response.headers.emplaceBack("Content-Encoding", "deflate");
    response.headers.emplaceBack("Vary", "Accept-Encoding");
    return response;
}

} // namespace daybook::server
