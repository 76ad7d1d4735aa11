// Replaces sync/internal/testhooks/inactivehooks.cpp at link time.

#include "tests/support/testhooks.h"

#include "sync/internal/testhooks/passwordhashcost.h"

#include <atomic>
#include <cstdlib>
#include <cstring>
#include <string>
#include <utility>

namespace daybook {

namespace {

struct FailpointTrigger
{
    std::string name;
    int hitNumber = 1;
};

FailpointTrigger failpointTriggerFromEnvironment()
{
    const char *text = std::getenv("DAYBOOK_CRASH_AT");
    if (text == nullptr)
        return {};
    const char *colon = std::strchr(text, ':');
    if (colon == nullptr)
        return {text, 1};
    return {std::string(text, colon), std::atoi(colon + 1)};
}

std::function<void(Failpoint)> failpointHandler;

} // namespace

void setFailpointHandler(std::function<void(Failpoint)> handler) { failpointHandler = std::move(handler); }

void failpoint(Failpoint point)
{
    if (failpointHandler)
        failpointHandler(point);
    static const FailpointTrigger trigger = failpointTriggerFromEnvironment();
    static std::atomic<int> hitCount = 0;
    if (trigger.name == failpointName(point) && ++hitCount == trigger.hitNumber)
        std::_Exit(failpointExitCode);
}

bool isFastPasswordHashEnabled()
{
    const char *text = std::getenv("DAYBOOK_TEST_FAST_PASSWORD_HASH");
    return text != nullptr && std::strcmp(text, "1") == 0;
}

} // namespace daybook
