#pragma once

#include <QString>

/// Names of the JSON members that several messages share.
namespace daybook::member {

inline constexpr QLatin1StringView deleted("deleted");
inline constexpr QLatin1StringView fields("fields");
inline constexpr QLatin1StringView id("id");
inline constexpr QLatin1StringView status("status");
inline constexpr QLatin1StringView version("version");
inline constexpr QLatin1StringView changeNumber("changeNumber");

} // namespace daybook::member
