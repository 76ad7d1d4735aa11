#include "tests/simulation/trafficchecker.h"

#include "sync/protocol/endpoints.h"
#include "sync/queue/operationqueue.h"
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

void TrafficChecker::recordExternalWrite(UserName user, const RecordId &id, const Fields &before,
                                         const std::optional<Fields> &after)
{
    m_expectedState[user][id].isConcurrentlyEdited = true;
    m_trace.log(QStringLiteral("the external device changes %1 to %2").arg(id.toString(), describe(after)));
    recordRemoteValues(id, before, after);
}

void TrafficChecker::recordRemoteValues(const RecordId &id, const Fields &before,
                                        const std::optional<Fields> &after, const Device *writer)
{
    QList<RemoteValue> &remote = m_remoteValues[id];
    const QStringList oldValues = fieldValues(before);
    const QStringList newValues = after ? fieldValues(*after) : QStringList();
    remote.resize(newValues.size());
    for (qsizetype i = 0; i < newValues.size(); ++i) {
        if (newValues[i] != oldValues[i])
            remote[i] = {newValues[i], writer};
    }
}

bool TrafficChecker::isLatest(const RecordId &id, const Fields &fields) const
{
    const auto it = m_remoteValues.find(id);
    const QStringList newValues = fieldValues(fields);
    for (qsizetype i = 0; it != m_remoteValues.end() && i < it->second.size(); ++i) {
        const QString &value = it->second[i].value;
        if (!value.isNull() && value != newValues.value(i))
            return false;
    }
    return true;
}

void TrafficChecker::recordDeviceRestore(const Device &device)
{
    for (auto &[id, values] : m_remoteValues)
        for (RemoteValue &remote : values)
            if (remote.writer == &device)
                remote.writer = nullptr;
}

void TrafficChecker::recordServerLoss(const RecordId &id)
{
    std::erase_if(m_executions, [&](const auto &execution) {
        const std::optional<TrackedOperation> trackedOperation = find(execution.first);
        return !trackedOperation || trackedOperation->operation.recordId == id;
    });
    m_lastExecuted.erase(id);
    m_remoteValues.erase(id);
}

void TrafficChecker::checkExecution(UserName user, const QByteArray &key)
{
    const QString name = QLatin1String(key);
    m_trace.log(QStringLiteral("the server executes ") + name);
    if (++m_executions[key] > 1)
        return m_trace.fail(QStringLiteral("operation %1 was executed twice").arg(name));
    const std::optional<TrackedOperation> trackedOperation = find(key);
    if (!trackedOperation)
        return m_trace.fail(
            QStringLiteral("operation %1 was executed, but is in no device's queue").arg(name));
    if (trackedOperation->user != user)
        return m_trace.fail(QStringLiteral("operation %1 was executed for another account").arg(name));
    const Operation &operation = trackedOperation->operation;
    // Sequence numbers are reused after a purge, so look the previous operation up again.
    const std::optional<TrackedOperation> previous =
        find(std::exchange(m_lastExecuted[operation.recordId], key));
    const bool isSameQueue = previous && &previous->device == &trackedOperation->device;
    if (isSameQueue && previous->operation.sequence >= operation.sequence)
        m_trace.fail(QStringLiteral("operation %1 was executed out of order").arg(name));
    m_coverage.count(executionName(operation.collection, operation.type));
    m_fieldChecker.checkExecution(user, operation, trackedOperation->device.collectionWhenQueued(operation));
    checkNoLostUpdate(*trackedOperation);
}

/// Checks that the operation overwrites another device's value only if that value is in its merge base.
void TrafficChecker::checkNoLostUpdate(const TrackedOperation &tracked)
{
    const Operation &operation = tracked.operation;
    QList<RemoteValue> &remote = m_remoteValues[operation.recordId];
    if (operation.type == OperationType::Create)
        remote.clear(); // A create succeeds only if the record does not exist.
    const auto convert = [&operation](const std::optional<Fields> &fields) {
        return fields ? std::optional(withLatestTypes(operation.collection, *fields)) : std::nullopt;
    };
    const std::optional<Fields> base = convert(operation.base);
    const std::optional<Fields> after = convert(operation.fields);
    const QStringList baseValues = base ? fieldValues(*base) : QStringList();
    const QStringList newValues = after ? fieldValues(*after) : QStringList();
    for (qsizetype i = 0; i < remote.size(); ++i) {
        const auto &[value, writer] = remote[i];
        if (value.isNull() || newValues.value(i) == value)
            continue;
        if (baseValues.value(i) != value && writer != &tracked.device)
            m_trace.fail(QStringLiteral("operation %1 overwrites the unseen value \"%2\"")
                             .arg(operation.id.toString(), value));
        remote[i] = {};
    }
    if (base) // The new values are unseen by all other devices.
        recordRemoteValues(operation.recordId, *base, after, &tracked.device);
}

void TrafficChecker::checkSent(const SimulatedProcess &process, const TransportRequest &operation,
                               int inFlightCount)
{
    const QByteArray key = operation.header(header::idempotencyKey);
    const std::optional<TrackedOperation> trackedOperation = find(key);
    if (!trackedOperation)
        return m_trace.fail(
            QStringLiteral("a request has the unknown operation ID %1").arg(QLatin1String(key)));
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
    static const QString sql =
        QStringLiteral("SELECT %1 FROM offline_operations WHERE account_id = ? AND operation_id = ?")
            .arg(operationColumns());
    for (Device *device : m_devices) {
        const auto read = [device](const Statement &row) { return readOperation(device->schema(), row); };
        for (const UserName user : device->users()) {
            if (const auto operation =
                    unwrap(selectFirst(device->connection(), sql, read, device->accountId(user), *id)))
                return TrackedOperation{*device, user, *operation};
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
