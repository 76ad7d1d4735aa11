#pragma once

#include <QLatin1StringView>
#include <QString>

#include <array>

namespace daybook {

/// What the network lab offers, as the command line names it; each starts the text of a fault, such as
/// `status=503,retry-after=5,times=1`.
inline constexpr std::array faultKinds = {
    QLatin1StringView("lose-request"),  QLatin1StringView("lose-reply"), QLatin1StringView("cut-reply"),
    QLatin1StringView("endless-reply"), QLatin1StringView("latency"),    QLatin1StringView("status"),
    QLatin1StringView("html"),          QLatin1StringView("mix"),
};

/// The statuses whose refusals are told apart in words.
inline constexpr std::array faultStatusCodes = {401, 403, 409, 412, 413, 422, 429, 500, 503};

/// "Reply lost after the server acted, 1 more time": what a fault does and how often it still will. What is
/// not understood stays as it is; so do the others.
QString faultDescription(const QString &fault);
/// The first half of it: what a request met, or would.
QString faultEffectText(const QString &fault);
/// One of faultKinds in words, before it has a parameter.
QString faultKindText(QLatin1StringView kind);
/// "422: a value is not acceptable"
QString faultStatusText(int status);
/// What stands for it, see glyph().
QLatin1StringView faultIconName(const QString &fault);

} // namespace daybook
