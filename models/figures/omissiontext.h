#pragma once

#include "models/statistics/statistics.h"

namespace daybook {

/// Returns a sentence that names \p omission, which belongs to \p tracker or to a view of it.
QString omissionText(const Tracker &tracker, const Omission &omission, const QLocale &locale = {});

} // namespace daybook
