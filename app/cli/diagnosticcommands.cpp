#include "app/cli/diagnosticcommands.h"

#include "app/cli/output.h"
#include "app/profile/supportreport.h"
#include "sync/queue/queuemetrics.h"
#include "sync/sql/connection.h"
#include "sync/store/accountrepository.h"
#include "sync/store/integrity/integritycheck.h"
#include "sync/store/integrity/recovery.h"

#include <QJsonArray>

#include <numeric>

namespace daybook {

namespace {

ExitCode verify(const Arguments &arguments, Connection &connection)
{
    const auto found = checkIntegrity(connection);
    if (!found)
        return fail(found.error());
    const qint64 findings =
        std::accumulate(found->violationCounts.begin(), found->violationCounts.end(), qint64(0));
    QJsonArray array; // of each kind the first ones
    QString text = QStringLiteral("entries: %1, operations: %2, attempts: %3, %4\n")
                       .arg(found->entries)
                       .arg(found->operations)
                       .arg(found->attempts)
                       .arg(found->isClean() ? QStringLiteral("every invariant holds")
                                             : QStringLiteral("findings: %1").arg(findings));
    for (const Violation &finding : found->violations) {
        text += QStringLiteral("  invariant %1: %2\n").arg(finding.invariant).arg(finding.detail);
        array.append(QJsonObject{{QStringLiteral("invariant"), finding.invariant},
                                 {QStringLiteral("detail"), finding.detail}});
    }
    if (arguments.json)
        print(QJsonObject{{QStringLiteral("entries"), found->entries},
                          {QStringLiteral("operations"), found->operations},
                          {QStringLiteral("attempts"), found->attempts},
                          {QStringLiteral("found"), findings},
                          {QStringLiteral("findings"), array}});
    else
        print(text);
    return found->isClean() ? ExitCode::Success : ExitCode::Damaged;
}

ExitCode metrics(const Arguments &arguments, Connection &connection, AccountId account, Instant now)
{
    const auto metrics = queueMetrics(connection, account, now);
    if (!metrics)
        return fail(metrics.error());
    if (arguments.json)
        print(toJson(*metrics));
    else
        print(prometheusText(*metrics, {}, now)); // the server was not asked what time it is
    return ExitCode::Success;
}

ExitCode report(const Arguments &arguments, Connection &connection, AccountId account, Instant now)
{
    const auto text = supportReport(connection, account, {}, now);
    if (!text)
        return fail(text.error());
    if (arguments.json)
        print(QJsonObject{{QStringLiteral("report"), *text}});
    else
        print(*text);
    return ExitCode::Success;
}

} // namespace

ExitCode runRescue(const Arguments &arguments, const QString &path, Clock &clock, Random &random)
{
    const auto rescued = recoverDatabase(path, clock, random);
    if (!rescued)
        return fail(rescued.error());
    const auto connection = Connection::open(path);
    if (!connection)
        return fail(connection.error());
    if (arguments.json) {
        const auto found = checkIntegrity(**connection);
        if (!found)
            return fail(found.error());
        print(QJsonObject{
            {QStringLiteral("entries"), rescued->entryCount},
            {QStringLiteral("unsynced"), rescued->unsyncedCount},
            {QStringLiteral("lost"), rescued->lostCount ? QJsonValue(*rescued->lostCount) : QJsonValue()},
            {QStringLiteral("kept"), rescued->damagedFilePath},
            {QStringLiteral("isSound"), found->isClean()}});
        return found->isClean() ? ExitCode::Success : ExitCode::Damaged;
    }
    print(QStringLiteral("rescued: %1, of these not yet synced: %2, not readable: %3\n"
                         "the damaged file is kept: %4\n")
              .arg(rescued->entryCount)
              .arg(rescued->unsyncedCount)
              .arg(rescued->lostCount ? QString::number(*rescued->lostCount)
                                      : QStringLiteral("nobody can tell how many there were"))
              .arg(rescued->damagedFilePath));
    return verify(arguments, **connection);
}

bool isDiagnosticCommand(const QString &command)
{
    return command == QLatin1String("verify") || command == QLatin1String("metrics") ||
           command == QLatin1String("report");
}

ExitCode runDiagnosticCommand(const Arguments &arguments, Connection &connection, Clock &clock)
{
    if (arguments.command == QLatin1String("verify"))
        return verify(arguments, connection);
    const auto account = AccountRepository(connection).current();
    if (!account)
        return fail(account.error());
    if (arguments.command == QLatin1String("metrics"))
        return metrics(arguments, connection, account->id, clock.now());
    return report(arguments, connection, account->id, clock.now());
}

} // namespace daybook
