#pragma once

#include "sync/core/clock.h"
#include "sync/core/random.h"
#include "sync/core/result.h"
#include "sync/record/recoveryreport.h"

namespace daybook {

/// Puts a new store in place of a damaged one, with every row that can be read, above all what is unsynced;
/// the damaged file is kept beside it. What the server has comes down from there again. Nobody else may have
/// the store open (StoreBusy). After an error everything is as it was.
Result<RecoveryReport> recoverDatabase(const QString &path, Clock &clock, Random &random);

} // namespace daybook
