#pragma once

#include <DaybookSync/CarriedRecords>
#include <DaybookSync/Progress>

namespace daybook {

/// Converts the result of Version2File::records() to daybookSchema(). Trackers precede their entries, and
/// rules follow them, so that nothing is due by mistake after an interruption.
///
/// The result depends neither on the clock nor on the locale, so all devices convert equal records alike.
Result<QList<CarriedRecord>> convertVersion2Records(const QList<CarriedRecord> &records,
                                                    const Progress &progress);

} // namespace daybook
