#pragma once

#include "app/cli/arguments.h"

namespace daybook {

class Clock;
class ProfilePaths;
class Random;

/// The commands that need no network.
ExitCode runLocalCommand(const Arguments &arguments, const ProfilePaths &folder, Clock &clock,
                         Random &random);

} // namespace daybook
