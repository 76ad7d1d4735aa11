#pragma once

#include "sync/record/operation.h"
#include "tests/simulation/coverage.h"
#include "tests/simulation/simulatednetwork.h"

namespace daybook {

QString transitionName(OperationState from, OperationState to);
/// Returns the coverage label for the class of response in \p delivery.
QString resultName(const Delivery &delivery);
QString crashName(Failpoint point);
QString executionName(const Collection &collection, OperationType type);

/// Registers the state transitions, response classes, kinds of operations and failpoints that `--everything`
/// requires.
void addCoverageGoals(Coverage &coverage);

} // namespace daybook
