#pragma once

#include "models/io/importtypes.h"

#include <functional>

namespace daybook {

class ProfilePaths;

/// Asked after each piece of the file, with what came of it so far and how much of the file that is, from 0
/// to 1: whether to go on.
using ImportProgress = std::function<bool(const ImportReport &, double)>;

/// Reads a file of any size into an account, or looks through it. Entries are added a few at a time, so that
/// no Save waits; wherever that ends, what was added stays, and the same file again adds the rest.
ImportReport importFile(const ProfilePaths &folder, AccountId account, const ImportRequest &request,
                        const ImportProgress &shouldContinue);

} // namespace daybook
