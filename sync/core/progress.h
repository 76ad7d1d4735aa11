#pragma once

#include <DaybookSync/Global>
#include <DaybookSync/Result>

#include <functional>

namespace daybook {

/// Connects a long, blocking function to its caller: the function reports its progress, and the caller can
/// cancel it. A default-constructed object ignores the reports and never cancels.
///
/// Both callbacks are optional, and run in the thread of the long function.
struct DAYBOOKSYNC_EXPORT Progress
{
    /// The amount of completed work.
    struct Value
    {
        qint64 count = 0;    ///< records so far, if the function counts them
        double fraction = 0; ///< from 0 to 1, if the function knows its size
    };

    std::function<void(const Value &)> onReport = {};
    std::function<bool()> shouldCancel = {}; ///< called often, so it must be fast

    bool isCanceled() const { return shouldCancel && shouldCancel(); }

    /// Fails with Canceled if isCanceled() returns true.
    Result<void> check() const { return isCanceled() ? canceledError() : Result<void>(); }

    /// Passes \p value to the caller, and then works like check().
    Result<void> report(const Value &value) const
    {
        if (onReport)
            onReport(value);
        return check();
    }

    /// Returns the error of a canceled function.
    static Error canceledError() { return {ErrorKind::Canceled, QStringLiteral("the task was canceled")}; }
};

} // namespace daybook
