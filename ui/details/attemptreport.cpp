#include "ui/details/attemptreport.h"

#include "models/diagnostics/attemptdescription.h"

#include <QStringList>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

QString isoTimestamp(Instant instant) { return toUtcDateTime(instant).toString(Qt::ISODateWithMs); }

QString orHyphen(const QString &text) { return text.isEmpty() ? u"-"_s : text; }

QString operationReport(const Operation &operation)
{
    QStringList parts{u"Operation %1"_s.arg(operation.id.toString()), name(operation.type),
                      name(operation.state), u"created %1"_s.arg(isoTimestamp(operation.createdAt)),
                      u"error %1"_s.arg(orHyphen(operation.lastErrorCode))};
    if (operation.cancelRequested)
        parts << u"cancel requested"_s;
    if (operation.baseVersion)
        parts << u"base version %1"_s.arg(*operation.baseVersion);
    if (operation.backoffStartedAt)
        parts << u"next attempt %1"_s.arg(
            isoTimestamp(*operation.backoffStartedAt + operation.backoffDuration));
    if (operation.supersededBy)
        parts << u"superseded by %1"_s.arg(operation.supersededBy->toString());
    if (operation.completedAt)
        parts << u"completed %1"_s.arg(isoTimestamp(*operation.completedAt));
    return parts.join(u", "_s);
}

QString attemptReport(const Attempt &attempt)
{
    const AttemptDescription description(attempt);
    QStringList parts{u"  Attempt %1: %2"_s.arg(attempt.number).arg(isoTimestamp(attempt.startedAt))};
    if (description.duration)
        parts << u"%1 ms"_s.arg(description.duration->count());
    else
        parts << AttemptDescription::inFlight;
    parts << description.trigger;
    if (description.result)
        parts << *description.result;
    parts << description.response;
    return parts.join(u", "_s);
}

} // namespace

QString attemptReport(const RecordDetails &details, Instant now)
{
    const Record &entry = details.record;
    QStringList lines{u"Daybook %1, %2"_s.arg(QStringLiteral(DAYBOOK_VERSION), isoTimestamp(now)),
                      u"Entry %1, server version %2, error %3"_s.arg(
                          entry.id.toString(), entry.server ? QString::number(entry.server->version) : u"-"_s,
                          orHyphen(entry.sync.errorCode))};
    for (const OperationDetails &operationDetails : details.operations) {
        lines << operationReport(operationDetails.operation);
        for (const Attempt &attempt : operationDetails.attempts)
            lines << attemptReport(attempt);
    }
    return lines.join(QLatin1Char('\n')) + QLatin1Char('\n');
}

} // namespace daybook
