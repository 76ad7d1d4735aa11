#pragma once

#include "app/server/common/request.h"

namespace daybook::server {

/// Returns \p response in the content coding `deflate` (RFC 9110, section 8.4.1.2) if \p request accepts it
/// and the body is larger than a network packet. Otherwise returns \p response unchanged.
ServerResponse compressed(ServerResponse response, const ServerRequest &request);

} // namespace daybook::server
