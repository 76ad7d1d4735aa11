#pragma once

#include <QLoggingCategory>

namespace daybook {

// One category per module. Never log passwords, tokens, or the values of fields.
Q_DECLARE_LOGGING_CATEGORY(lcStore)
Q_DECLARE_LOGGING_CATEGORY(lcSync)
Q_DECLARE_LOGGING_CATEGORY(lcServer)
Q_DECLARE_LOGGING_CATEGORY(lcApp)

} // namespace daybook
