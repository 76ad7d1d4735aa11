#pragma once

#include "sync/record/operation.h"
#include "sync/server/common/request.h"

#include <chrono>
#include <memory>

namespace daybook {

/// What changes all the time and is asked for when somebody looks.
struct LoadFigures
{
    std::size_t writesWaiting = 0; ///< for the writer
    std::size_t lastGroup = 0;     ///< how many writes the last COMMIT held
};

/// The figures for the operator, as `GET /metrics` tells them. No label ever names an account or a key.
/// **Thread:** any.
class Metrics
{
public:
    Metrics();
    ~Metrics();

    /// Of any request; \p route as the router spells it.
    void answered(const QByteArray &route, int status);
    void took(const QByteArray &route, std::chrono::duration<double> time);
    /// One operation on an entry, whether it came alone or with others.
    void operationAnswered(OperationType type, const ServerReply &reply);
    void connectionsChanged(std::size_t count);
    /// \p depth events wait for their receivers, one of them for \p oldest.
    void outboxChanged(qint64 depth, std::chrono::duration<double> oldest);

    /// Prometheus' text format.
    QByteArray text(const LoadFigures &load) const;

private:
    struct Private;
    const std::unique_ptr<Private> d;
};

} // namespace daybook
