#pragma once

#include <QtGlobal>

#include <optional>
#include <span>
#include <vector>

namespace daybook {

/// The role of one reading in the series of a meter.
enum class MeterVerdict : quint8 {
    Valid,
    Suspect, ///< is probably wrong, and is left out
    Restart, ///< is valid, but lower than the previous valid reading; the meter may have been replaced
};

/// Explains each fall in \p readings, which belong to one meter and are in chronological order. Returns a
/// verdict for each reading. See "Meters" in statistics.md.
std::vector<MeterVerdict> judgeMeterReadings(std::span<const qint64> readings);

} // namespace daybook
