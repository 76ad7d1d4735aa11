#include "app/cli/queueformat.h"

#include "app/cli/formatting.h"
#include "models/diagnostics/attemptdescription.h"
#include "sync/internal/text.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns a number, a time, or for a metric with a label an object with the counts that are not zero.
QJsonValue metricValueJson(const Metric &metric)
{
    if (metric.label.isEmpty()) {
        const auto &value = metric.samples.first().value;
        if (const auto *start = std::get_if<Metric::AgeStart>(&value))
            return timeOrNull(*start);
        return std::get<qint64>(value);
    }
    QJsonObject counts;
    for (const Metric::Sample &sample : metric.samples) {
        if (const qint64 count = std::get<qint64>(sample.value); count != 0)
            counts[sample.labelValue()] = count;
    }
    return counts;
}

} // namespace

QJsonObject toJson(const Attempt &attempt)
{
    return {
        {u"number"_s, attempt.number},
        {u"trigger"_s, QString(name(attempt.trigger))},
        {u"startedAt"_s, formatInstant(attempt.startedAt)},
        {u"finishedAt"_s, timeOrNull(attempt.finishedAt)},
        {u"result"_s, attempt.result ? QJsonValue(QString(name(*attempt.result))) : QJsonValue()},
        {u"httpStatus"_s, attempt.httpStatus},
        {u"errorCode"_s, attempt.errorCode},
        {u"replayed"_s, attempt.replayed},
        {u"charged"_s, attempt.countsTowardBackoff},
    };
}

QString toText(const Attempt &attempt)
{
    const AttemptDescription description(attempt);
    QStringList parts = {formatInstant(attempt.startedAt), description.trigger,
                         description.result.value_or(AttemptDescription::inFlight)};
    parts += description.response;
    if (description.duration)
        parts += u"%1 ms"_s.arg(description.duration->count());
    return u"    attempt %1: %2\n"_s.arg(attempt.number).arg(toSingleLine(parts.join(u", "_s)));
}

QJsonObject toJson(const Operation &operation, const QList<Attempt> &attempts)
{
    return {
        {u"operationId"_s, operation.id.toString()},
        {u"sequence"_s, operation.sequence},
        {u"type"_s, QString(name(operation.type))},
        {u"state"_s, QString(name(operation.state))},
        {u"baseVersion"_s, numberOrNull(operation.baseVersion)},
        {u"fingerprint"_s, QString::fromLatin1(operation.fingerprint.toHex())},
        {u"lastErrorCode"_s, operation.lastErrorCode},
        {u"lastErrorDetail"_s, operation.lastErrorDetail},
        {u"givenUp"_s, operation.cancelRequested},
        {u"supersededBy"_s,
         operation.supersededBy ? QJsonValue(operation.supersededBy->toString()) : QJsonValue()},
        {u"createdAt"_s, formatInstant(operation.createdAt)},
        {u"completedAt"_s, timeOrNull(operation.completedAt)},
        {u"attempts"_s, toJsonArray(attempts)},
    };
}

QString toText(const Operation &operation, const QList<Attempt> &attempts)
{
    QString text = u"  operation %1  %2  %3"_s.arg(operation.id.toString(), QString(name(operation.type)),
                                                   QString(name(operation.state)));
    if (operation.cancelRequested)
        text += u"  cancel requested"_s;
    if (!operation.lastErrorCode.isEmpty()) {
        text += "  "_L1 + toSingleLine(operation.lastErrorCode);
        if (!operation.lastErrorDetail.isEmpty())
            text += ": "_L1 + toSingleLine(operation.lastErrorDetail);
    }
    if (operation.supersededBy)
        text += u"  by %1"_s.arg(operation.supersededBy->toString());
    text += QLatin1Char('\n');
    for (const Attempt &attempt : attempts)
        text += toText(attempt);
    return text;
}

QJsonObject toJson(const QueueSummary &summary)
{
    return {
        {u"pending"_s, summary.pending},
        {u"sending"_s, summary.sending},
        {u"retryWaiting"_s, summary.retryWaiting},
        {u"permanentFailed"_s, summary.permanentFailed},
        {u"conflict"_s, summary.conflict},
        {u"quarantined"_s, summary.quarantined},
        {u"oldestWaitingAt"_s, timeOrNull(summary.oldestQueuedAt)},
        {u"nextAttemptAt"_s, timeOrNull(summary.nextAttemptAt)},
        {u"blockedUntil"_s, timeOrNull(summary.throttledUntil)},
        {u"overQuota"_s, summary.isOverQuota},
        {u"lastConfirmedAt"_s, timeOrNull(summary.lastAcknowledgedAt)},
    };
}

QJsonObject toJson(const QList<Metric> &metrics)
{
    QJsonObject object;
    for (const Metric &metric : metrics) {
        if (!metric.jsonKey.isEmpty())
            object[metric.jsonKey] = metricValueJson(metric);
    }
    return object;
}

QJsonObject toJson(const FaultHit &hit)
{
    return {
        {u"at"_s, formatInstant(hit.at)},
        {u"fault"_s, hit.fault},
        {u"request"_s, hit.request},
        {u"operationId"_s, nonEmptyOrNull(hit.operationId)},
    };
}

QString toLine(const FaultHit &hit)
{
    QString line = u"fault: %1 hit %2"_s.arg(hit.fault, hit.request);
    if (!hit.operationId.isEmpty())
        line += u", operation %1"_s.arg(hit.operationId);
    return line + QLatin1Char('\n');
}

} // namespace daybook
