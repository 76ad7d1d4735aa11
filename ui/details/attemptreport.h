#pragma once

#include "sync/record/recorddetails.h"

namespace daybook {

/// Operations and attempts of an entry as plain text for somebody who helps: ids, times (UTC) and codes, as
/// they are stored, in no language. Nothing of what the person wrote is in it, nor what a server said in
/// words.
QString attemptReport(const EntryDetails &details, Instant now);

} // namespace daybook
