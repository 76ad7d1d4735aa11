#pragma once

#include "sync/record/operation.h"
#include "tests/simulation/coverage.h"
#include "tests/simulation/simulatednetwork.h"

namespace daybook {

QString transitionName(OperationState from, OperationState to);
/// The row that the answer to an operation has in the table of results.
QString resultName(const Delivery &delivery);
QString crashName(Failpoint point);

/// Everything that a run of many seeds has to meet at least once, beside what people and the world do.
void addCoverageGoals(Coverage &coverage);

} // namespace daybook
