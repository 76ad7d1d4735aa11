#include "tests/simulation/trafficchecker.h"

#include "sync/internal/protocol/endpoints.h"
#include "sync/storage/queue/operationrow.h"
#include "tests/simulation/expectations.h"
#include "tests/simulation/operationexchange.h"
#include "tests/support/faketransport.h"
#include "tests/support/storefixture.h"

namespace daybook {

namespace {

/// A lease that ends more than leaseDuration from \p now counts as expired, because the clock was set back.
bool isLeasedByOther(const Operation &operation, const SimulatedProcess &process, Instant now)
{
    return operation.state == OperationState::Sending &&
           !operation.leaseOwner.endsWith(u'/' + process.leaseOwner) && operation.leaseExpiresAt > now &&
           operation.leaseExpiresAt <= now + leaseDuration;
}

} // namespace

TrafficChecker::TrafficChecker(Trace &trace, ExpectedState &expectedState, FieldChecker &fieldChecker,
                               Coverage &coverage)
    : m_trace(trace),
      m_expectedState(expectedState),
      m_fieldChecker(fieldChecker),
      m_coverage(coverage)
{
}

void TrafficChecker::recordRollback(const Executions &executions)
{
    m_executions = executions;
    for (const auto &[key, operation] : m_sent)
        m_sentBeforeRollback.insert(key);
}

void TrafficChecker::checkExecution(UserName user, const QByteArray &key)
{
    const QString name = QLatin1String(key);
    m_trace.log(QStringLiteral("the server executes ") + name);
    if (m_executions.keys.contains(key))
        return m_trace.fail(QStringLiteral("operation %1 was executed twice").arg(name));
    m_executions.keys.insert(key);
    const std::optional<TrackedOperation> queued = find(key);
    // A rollback also loses idempotency records, so the server executes a delayed copy of a finished request.
    const bool isDelayedCopy =
        m_sentBeforeRollback.contains(key) && !(queued && isUnfinished(queued->operation.state));
    if (!queued && !isDelayedCopy)
        return m_trace.fail(
            QStringLiteral("operation %1 was executed, but is in no device's queue").arg(name));
    const auto &[device, owner, operation] = queued ? *queued : m_sent.at(key);
    if (owner != user)
        return m_trace.fail(QStringLiteral("operation %1 was executed for another account").arg(name));
    // Sequence numbers are reused after a purge, so look the previous operation up again.
    const std::optional<TrackedOperation> previous =
        find(std::exchange(m_executions.lastKeyByRecord[operation.recordId], key));
    const bool isSameQueue = previous && &previous->device == &device;
    if (isSameQueue && !isDelayedCopy && previous->operation.sequence >= operation.sequence)
        m_trace.fail(QStringLiteral("operation %1 was executed out of order").arg(name));
    m_coverage.count(executionName(operation.collection, operation.type));
    m_fieldChecker.checkExecution(operation, device.collectionWhenQueued(operation));
}

void TrafficChecker::checkSent(const SimulatedProcess &process, const TransportRequest &operation,
                               int inFlightCount)
{
    const QByteArray key = operation.header(header::idempotencyKey);
    const std::optional<TrackedOperation> trackedOperation = find(key);
    if (!trackedOperation)
        return m_trace.fail(
            QStringLiteral("a request has the unknown operation ID %1").arg(QLatin1String(key)));
    m_sent.try_emplace(key, *trackedOperation);
    m_trace.log(QStringLiteral("%1 sends %2, %3 %4")
                    .arg(processName(process), QLatin1String(key), QLatin1String(operation.method),
                         trackedOperation->operation.recordId.toString()));
    m_fieldChecker.checkSent(trackedOperation->operation,
                             trackedOperation->device.collectionWhenQueued(trackedOperation->operation));
    // A clock jump can expire a lease early. The resulting duplicate request is harmless.
    if (inFlightCount > 1 && !trackedOperation->device.wasClockSetRecently())
        m_trace.fail(QStringLiteral("operation %1 is in flight twice").arg(QLatin1String(key)));
}

void TrafficChecker::checkDelivery(const SimulatedProcess &process, const Delivery &delivery,
                                   const std::function<void()> &handle)
{
    const bool isForeign =
        delivery.fault == NetworkFault::ForeignReply || delivery.fault == NetworkFault::GatewayError;
    std::vector<Operation> before;
    std::vector<Operation> leasedByOthers;
    for (const OperationExchange &exchange : splitExchanges(delivery.request, delivery.reply)) {
        const std::optional<TrackedOperation> trackedOperation = find(exchange.key);
        if (!trackedOperation)
            continue;
        const QString result = resultName({exchange.request, exchange.reply, delivery.fault});
        m_coverage.count(result);
        m_trace.log(QStringLiteral("%1 receives the result of %2: %3")
                        .arg(processName(process), QLatin1String(exchange.key), result));
        if (delivery.fault == NetworkFault::Rejection)
            m_expectedState[trackedOperation->user][trackedOperation->operation.recordId].wasRejected = true;
        before.push_back(trackedOperation->operation);
        if (isLeasedByOther(trackedOperation->operation, process, trackedOperation->device.clock.now()))
            leasedByOthers.push_back(trackedOperation->operation);
    }
    handle();
    for (const Operation &operation : leasedByOthers) {
        // An acknowledgment is valid without a lease, and the acknowledged operation can be purged.
        const std::optional<TrackedOperation> after = find(operation.id.toString().toLatin1());
        if (after && after->operation.state != OperationState::Done &&
            after->operation.leaseOwner != operation.leaseOwner)
            m_trace.fail(QStringLiteral("a late response ended the lease of another process"));
    }
    for (const Operation &operation : isForeign ? before : std::vector<Operation>()) {
        const OperationState state = find(operation.id.toString().toLatin1())->operation.state;
        const bool isFinal = state == OperationState::PermanentFailed || state == OperationState::Done;
        if (isFinal && state != operation.state)
            m_trace.fail(QStringLiteral("a foreign response completed an operation"));
    }
}

std::optional<TrafficChecker::TrackedOperation> TrafficChecker::find(const QByteArray &key) const
{
    const auto id = OperationId::fromString(QString::fromLatin1(key));
    if (!id)
        return std::nullopt;
    const QString sql = QStringLiteral("SELECT %1 FROM %2 WHERE account_id = ? AND operation_id = ?");
    const std::pair<QString, decltype(&readOperation)> tables[] = {
        {sql.arg(operationColumns(), QStringLiteral("offline_operations")), readOperation},
        {sql.arg(finishedOperationColumns(), QStringLiteral("finished_operations")), readFinishedOperation}};
    for (Device *device : m_devices) {
        for (const UserName user : device->users()) {
            for (const auto &[query, read] : tables) {
                if (const auto operation = unwrap(selectFirst(device->connection(), query,
                                                              std::bind_front(read, device->schema()),
                                                              device->accountId(user), *id)))
                    return TrackedOperation{*device, user, *operation};
            }
        }
    }
    return std::nullopt;
}

QString TrafficChecker::processName(const SimulatedProcess &process) const
{
    for (const Device *device : m_devices) {
        if (device->app && device->app->process.get() == &process)
            return device->name;
        if (device->cli && device->cli->process.get() == &process)
            return device->name + QStringLiteral("'s CLI");
    }
    return QStringLiteral("unknown process");
}

} // namespace daybook
