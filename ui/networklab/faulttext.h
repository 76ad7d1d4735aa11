#pragma once

#include <QLatin1StringView>
#include <QString>

#include <array>

namespace daybook {

/// The fault kinds that the Network Lab offers. A fault specification starts with its kind, as in
/// `status=503,retry-after=5,times=1`.
inline constexpr std::array faultKinds = {
    QLatin1StringView("lose-request"),  QLatin1StringView("lose-reply"), QLatin1StringView("cut-reply"),
    QLatin1StringView("endless-reply"), QLatin1StringView("latency"),    QLatin1StringView("status"),
    QLatin1StringView("html"),          QLatin1StringView("mix"),
};

/// The HTTP status codes that have their own description.
inline constexpr std::array faultStatusCodes = {401, 403, 409, 412, 413, 422, 429, 500, 503};

/// Describes the effect and the frequency of the specification \p fault. Returns an invalid specification
/// unchanged.
QString faultDescription(const QString &fault);
/// Describes only the effect of \p fault. Returns an invalid specification unchanged.
QString faultEffectText(const QString &fault);
/// Returns the translated name of \p kind, which is an element of faultKinds.
QString faultKindText(QLatin1StringView kind);
/// Returns \p status with its meaning, such as "422: invalid value".
QString faultStatusText(int status);
/// Returns the name of the icon for \p fault.
QLatin1StringView faultIconName(const QString &fault);

} // namespace daybook
