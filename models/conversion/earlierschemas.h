#pragma once

#include <QStringList>

#include <optional>

namespace daybook {

/// Returns the statements after which a client database with the schema \p version has the tables and columns
/// that Version2File reads. Returns no value unless Daybook 0.1, 1.0 or 2.0 has written that version.
std::optional<QStringList> stepsToVersion2(int version);

} // namespace daybook
