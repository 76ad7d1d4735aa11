#pragma once

#include "models/import/read/table.h"

#include <DaybookSync/Progress>
#include <DaybookSync/Result>

class QIODevice;

namespace daybook {

/// Streams the `export.xml` of Apple Health, and returns an optional table for each type and unit of
/// quantity.
///
/// A type whose values add up gets a table for each source, because a phone and a watch count the same steps.
/// The rows of a long table are only counted, unless \p isSelected accepts its index and name. \p notices
/// receives a sentence about the records that are not quantities.
Result<QList<Table>> readHealthData(QIODevice &device,
                                    const std::function<bool(qsizetype, const QString &)> &isSelected,
                                    QStringList &notices, const Progress &progress);

} // namespace daybook
