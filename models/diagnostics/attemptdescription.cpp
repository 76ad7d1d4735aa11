#include "models/diagnostics/attemptdescription.h"

namespace daybook {

using namespace Qt::StringLiterals;

AttemptDescription::AttemptDescription(const Attempt &attempt) : trigger(name(attempt.trigger))
{
    if (attempt.result)
        result = name(*attempt.result);
    if (attempt.finishedAt)
        duration = *attempt.finishedAt - attempt.startedAt;
    if (attempt.httpStatus > 0)
        response += u"HTTP %1"_s.arg(attempt.httpStatus);
    if (!attempt.errorCode.isEmpty())
        response += attempt.errorCode;
    if (attempt.replayed)
        response += u"replayed"_s;
}

} // namespace daybook
