#pragma once

#include "app/server/api/service.h"

namespace daybook::server {

/// Adds the handlers for entries, readings and phones, the start page, and the embedded files of
/// app/server/web, to \p options.
void addDaybookEndpoints(ServiceOptions &options);

} // namespace daybook::server
