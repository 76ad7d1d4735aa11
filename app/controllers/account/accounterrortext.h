#pragma once

#include "ui/account/formutils.h"

#include <DaybookSync/AccountError>

namespace daybook {

/// The Error::code of a request that was not sent because the user works offline.
inline constexpr QLatin1StringView workingOfflineCode("WORKING_OFFLINE");

/// Returns the translated message for \p error, and the input field that caused it.
FormError toFormError(const AccountError &error);

} // namespace daybook
