#pragma once

#include "sync/record/attempt.h"
#include "sync/record/operation.h"

#include <QIcon>

namespace daybook {

// Operations and attempts in the words of people: one table for each kind of fact.

/// What an operation does to its entry, done: "Edited".
QString intentWords(OperationType type);
/// Where it stands, to follow what it is: "waiting to be sent".
QString stateWords(OperationState state);
/// Why an attempt was made, to stand between commas: "you asked for it".
QString triggerWords(AttemptTrigger trigger);
/// How it ended and why, with the HTTP status in brackets where one came; without a full stop.
QString resultWords(const Attempt &attempt);

QIcon intentIcon(OperationType type);
/// Each result has a shape of its own, a replay too.
QIcon resultIcon(const Attempt &attempt);

/// `Created 14:02:11 · done`
QString operationLine(const Operation &operation, Instant now);
/// `2 · 14:02:15 · by itself, after a wait · 0.3 s`
QString attemptLine(const Attempt &attempt, Instant now);

} // namespace daybook
