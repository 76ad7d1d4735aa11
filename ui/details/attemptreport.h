#pragma once

#include <DaybookSync/RecordDetails>

namespace daybook {

/// Returns the operations and attempts of an entry as plain text for a support request.
///
/// The report is not translated. It contains IDs, UTC timestamps and error codes, but no entry contents and
/// no error details from the server.
QString attemptReport(const RecordDetails &details, Instant now);

} // namespace daybook
