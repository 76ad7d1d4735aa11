#pragma once

#include <QString>

/// Names of the JSON members that several messages share.
namespace daybook::member {

inline constexpr QLatin1StringView clientEntryId("clientEntryId");
inline constexpr QLatin1StringView status("status");
inline constexpr QLatin1StringView version("version");

} // namespace daybook::member
