#include "ui/details/attemptreport.h"

#include <QStringList>

namespace daybook {

namespace {

QString isoTimestamp(Instant instant) { return toUtcDateTime(instant).toString(Qt::ISODateWithMs); }

QString orHyphen(const QString &text) { return text.isEmpty() ? QStringLiteral("-") : text; }

QString operationReport(const Operation &operation)
{
    QStringList parts{QStringLiteral("Operation %1").arg(operation.id.toString()), name(operation.type),
                      name(operation.state),
                      QStringLiteral("created %1").arg(isoTimestamp(operation.createdAt)),
                      QStringLiteral("error %1").arg(orHyphen(operation.lastErrorCode))};
    if (operation.cancelRequested)
        parts << QStringLiteral("cancel requested");
    if (operation.baseVersion)
        parts << QStringLiteral("base version %1").arg(*operation.baseVersion);
    if (operation.backoffStartedAt)
        parts << QStringLiteral("next attempt %1")
                     .arg(isoTimestamp(*operation.backoffStartedAt + operation.backoffDuration));
    if (operation.supersededBy)
        parts << QStringLiteral("superseded by %1").arg(operation.supersededBy->toString());
    if (operation.completedAt)
        parts << QStringLiteral("completed %1").arg(isoTimestamp(*operation.completedAt));
    return parts.join(QStringLiteral(", "));
}

QString attemptReport(const Attempt &attempt)
{
    QStringList parts{
        QStringLiteral("  Attempt %1: %2").arg(attempt.number).arg(isoTimestamp(attempt.startedAt)),
        attempt.finishedAt ? QStringLiteral("%1 ms").arg((*attempt.finishedAt - attempt.startedAt).count())
                           : QStringLiteral("in flight"),
        name(attempt.trigger)};
    if (attempt.result)
        parts << name(*attempt.result);
    if (attempt.httpStatus > 0)
        parts << QStringLiteral("HTTP %1").arg(attempt.httpStatus);
    if (!attempt.errorCode.isEmpty())
        parts << attempt.errorCode;
    if (attempt.replayed)
        parts << QStringLiteral("replayed");
    return parts.join(QStringLiteral(", "));
}

} // namespace

QString attemptReport(const RecordDetails &details, Instant now)
{
    const Record &entry = details.record;
    QStringList lines{
        QStringLiteral("Daybook %1, %2").arg(QStringLiteral(DAYBOOK_VERSION), isoTimestamp(now)),
        QStringLiteral("Entry %1, server version %2, error %3")
            .arg(entry.id.toString(),
                 entry.server ? QString::number(entry.server->version) : QStringLiteral("-"),
                 orHyphen(entry.sync.errorCode))};
    for (const OperationDetails &operationDetails : details.operations) {
        lines << operationReport(operationDetails.operation);
        for (const Attempt &attempt : operationDetails.attempts)
            lines << attemptReport(attempt);
    }
    return lines.join(QLatin1Char('\n')) + QLatin1Char('\n');
}

} // namespace daybook
