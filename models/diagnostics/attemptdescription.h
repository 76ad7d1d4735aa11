#pragma once

#include <DaybookSync/Operation>

#include <QStringList>

#include <optional>

namespace daybook {

/// The untranslated words for an attempt, which the reports and the command line arrange in their own order.
struct AttemptDescription
{
    static constexpr QLatin1StringView inFlight{"in flight"};

    explicit AttemptDescription(const Attempt &attempt);

    QString trigger;
    std::optional<QString> result;        ///< empty while the request is in flight
    std::optional<Milliseconds> duration; ///< empty while the request is in flight
    QStringList response; ///< the parts that apply of the HTTP status, the error code and `replayed`
};

} // namespace daybook
