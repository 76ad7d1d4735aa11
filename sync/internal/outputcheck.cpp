#include "sync/internal/outputcheck.h"

#include <cstdio>
#include <cstdlib>

namespace daybook {

void checkStandardOutputAtExit(const char *programName)
{
    static const char *const prefix = programName; // An exit handler cannot capture variables.
    std::atexit([] {
        if (std::fflush(stdout) == 0 && std::ferror(stdout) == 0)
            return;
        std::fprintf(
            stderr,
            "%s: Cannot write to standard output. Any changes made by the command remain in effect.\n",
            prefix);
        std::_Exit(EXIT_FAILURE);
    });
}

} // namespace daybook
