#pragma once

#include "sync/record/operation.h"
#include "sync/server/common/request.h"

#include <chrono>
#include <memory>

namespace daybook::server {

/// What changes all the time and is asked for when somebody looks.
struct LoadStats
{
    std::size_t pendingWrites = 0; ///< for the writer
    std::size_t lastGroupSize = 0; ///< how many writes the last COMMIT held
};

/// The figures for the operator, as `GET /metrics` tells them. No label ever names an account or a key.
/// **Thread:** any.
class Metrics
{
public:
    Metrics();
    ~Metrics();

    /// Of any request; \p route as the router spells it.
    void recordResponse(const QByteArray &route, int status);
    void recordDuration(const QByteArray &route, std::chrono::duration<double> duration);
    /// One operation on an entry, whether it came alone or with others.
    void recordOperation(OperationType type, const ServerResponse &response);
    void setConnectionCount(std::size_t count);
    /// \p depth events wait for their receivers, one of them for \p oldest.
    void setOutboxStats(qint64 depth, std::chrono::duration<double> oldest);

    /// Prometheus' text format.
    QByteArray serialize(const LoadStats &load) const;

private:
    struct Private;
    const std::unique_ptr<Private> d;
};

} // namespace daybook::server
