#pragma once

#include "models/tracker/trackerfield.h"

namespace daybook {

TrackerField moodField(); ///< a rating with five translated words

} // namespace daybook
