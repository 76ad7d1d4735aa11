#pragma once

#include "sync/record/attempt.h"
#include "sync/record/operation.h"

#include <QIcon>

namespace daybook {

// Operations and attempts in the words of people: one table for each kind of fact.

/// What an operation does to its entry, done: "Edited".
QString operationTypeText(OperationType type);
/// Where it stands, to follow what it is: "waiting to be sent".
QString operationStateText(OperationState state);
/// Why an attempt was made, to stand between commas: "you asked for it".
QString attemptTriggerText(AttemptTrigger trigger);
/// How it ended and why, with the HTTP status in brackets where one came; without a full stop.
QString attemptResultText(const Attempt &attempt);

QIcon operationTypeIcon(OperationType type);
/// Each result has a shape of its own, a replay too.
QIcon attemptResultIcon(const Attempt &attempt);

/// `Created 14:02:11 · done`
QString operationSummary(const Operation &operation, Instant now);
/// `2 · 14:02:15 · by itself, after a wait · 0.3 s`
QString attemptSummary(const Attempt &attempt, Instant now);

} // namespace daybook
