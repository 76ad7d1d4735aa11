#pragma once

#include "sync/record/operation.h"

#include <QIcon>

namespace daybook {

// Translated text and icons for operations and their attempts.

/// Returns the name of the change that an operation makes, for example "Edited".
QString operationTypeText(OperationType type);
/// Returns the name of an operation's state, for example "Pending".
QString operationStateText(OperationState state);
/// Returns the reason why an attempt was started, for example "Manual sync".
QString attemptTriggerText(AttemptTrigger trigger);
/// Returns the result of \p attempt with its cause and HTTP status, if known. The text has no final period.
QString attemptResultText(const Attempt &attempt);

/// Returns the last eight digits of \p id. The first digits of an id can be a timestamp.
QString shortIdText(const QUuid &id);

QIcon operationTypeIcon(OperationType type);
/// Returns the icon for the result of \p attempt. Each result, and a replayed success, has a distinct shape.
QIcon attemptResultIcon(const Attempt &attempt);

/// Returns a one-line summary such as "Created 14:02:11 · Synced".
QString operationSummary(const Operation &operation, Instant now);
/// Returns a one-line summary such as "2 · 14:02:15 · Automatic sync · 0.3 s".
QString attemptSummary(const Attempt &attempt, Instant now);

} // namespace daybook
