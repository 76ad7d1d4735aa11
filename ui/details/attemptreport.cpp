#include "ui/details/attemptreport.h"

#include <QStringList>

namespace daybook {

namespace {

QString stamp(Instant at) { return toUtcDateTime(at).toString(Qt::ISODateWithMs); }

QString orHyphen(const QString &text) { return text.isEmpty() ? QStringLiteral("-") : text; }

QString operationReport(const Operation &operation)
{
    QStringList facts{QStringLiteral("Operation %1").arg(operation.id.toString()), name(operation.type),
                      name(operation.state), QStringLiteral("made %1").arg(stamp(operation.createdAt)),
                      QStringLiteral("error %1").arg(orHyphen(operation.lastErrorCode))};
    if (operation.discardWanted)
        facts << QStringLiteral("given up");
    if (operation.baseVersion)
        facts << QStringLiteral("base version %1").arg(*operation.baseVersion);
    if (operation.waitStartedAt)
        facts << QStringLiteral("waits until %1").arg(stamp(*operation.waitStartedAt + operation.waitLength));
    if (operation.supersededBy)
        facts << QStringLiteral("superseded by %1").arg(operation.supersededBy->toString());
    if (operation.completedAt)
        facts << QStringLiteral("ended %1").arg(stamp(*operation.completedAt));
    return facts.join(QStringLiteral(", "));
}

QString attemptReport(const Attempt &attempt)
{
    QStringList facts{QStringLiteral("  Attempt %1: %2").arg(attempt.number).arg(stamp(attempt.startedAt)),
                      attempt.finishedAt
                          ? QStringLiteral("%1 ms").arg((*attempt.finishedAt - attempt.startedAt).count())
                          : QStringLiteral("under way"),
                      name(attempt.trigger)};
    if (attempt.result)
        facts << name(*attempt.result);
    if (attempt.httpStatus > 0)
        facts << QStringLiteral("HTTP %1").arg(attempt.httpStatus);
    if (!attempt.errorCode.isEmpty())
        facts << attempt.errorCode;
    if (attempt.replayed)
        facts << QStringLiteral("replayed");
    return facts.join(QStringLiteral(", "));
}

} // namespace

QString attemptReport(const EntryDetails &details, Instant now)
{
    const Entry &entry = details.entry;
    QStringList lines{QStringLiteral("Daybook %1, %2").arg(QStringLiteral(DAYBOOK_VERSION), stamp(now)),
                      QStringLiteral("Entry %1, server version %2, error %3")
                          .arg(entry.id.toString(),
                               entry.server ? QString::number(entry.server->version) : QStringLiteral("-"),
                               orHyphen(entry.sync.errorCode))};
    for (const OperationDetails &each : details.operations) {
        lines << operationReport(each.operation);
        for (const Attempt &attempt : each.attempts)
            lines << attemptReport(attempt);
    }
    return lines.join(QLatin1Char('\n')) + QLatin1Char('\n');
}

} // namespace daybook
