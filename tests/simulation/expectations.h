#pragma once

#include "sync/record/operation.h"
#include "tests/simulation/coverage.h"
#include "tests/simulation/simulatednetwork.h"

namespace daybook {

QString transitionName(OperationState from, OperationState to);
/// Returns the coverage label for the class of response in \p delivery.
QString resultName(const Delivery &delivery);
QString crashName(Failpoint point);

/// Registers the state transitions, response classes and failpoints that `--everything` requires.
void addCoverageGoals(Coverage &coverage);

} // namespace daybook
