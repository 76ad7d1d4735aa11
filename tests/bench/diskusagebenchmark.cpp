#include "sync/core/random.h"
#include "sync/queue/operationqueue.h"
#include "sync/sql/connection.h"
#include "sync/sql/statement.h"
#include "sync/store/recordtable.h"
#include "sync/store/syncstore.h"
#include "tests/bench/baselinewriters.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/storesetup.h"
#include "tests/support/fakeclock.h"

#include <QFileInfo>

namespace daybook {

namespace {

constexpr double bytesOfQueued = 640;
constexpr double retainedGoal = 1.5;
constexpr int groupSize = 1'000;
constexpr std::chrono::hours untilForgotten(8 * 24);

/// Once all that was written stands in the file itself.
Result<double> bytesOf(Connection &connection, const QString &path)
{
    const auto written = execute(connection, QStringLiteral("PRAGMA wal_checkpoint(TRUNCATE)"));
    return written ? Result<double>(static_cast<double>(QFileInfo(path).size())) : written.error();
}

/// All that is queued becomes what it is once the server has confirmed it.
Result<void> confirmAll(Connection &connection, AccountId account, const QString &path)
{
    auto rows = ClientRows::open(path, account);
    if (!rows)
        return rows.error();
    for (;;) {
        const auto ready = OperationQueue(connection, account).ready(SystemClock().now(), groupSize);
        if (!ready)
            return ready.error();
        if (ready->isEmpty())
            return {};
        QList<SampleCreate> group;
        for (const Operation &operation : *ready)
            group.append(sampleCreate(operation));
        if (const auto written = rows->write(group); !written)
            return written;
    }
}

Result<void> forgetWhatIsOver(AccountId account, const QString &path)
{
    FakeClock clock;
    clock.setNow(SystemClock().now() + untilForgotten);
    SystemRandom random;
    const auto journal = SyncJournal::open(path, account, QStringLiteral("bench"), clock, random);
    if (!journal)
        return journal.error();
    for (;;) {
        const auto goesOn = (*journal)->purge(groupSize);
        if (!goesOn || !*goesOn)
            return goesOn ? Result<void>() : goesOn.error();
    }
}

/// The same entries, as they are read, in a file with nothing else.
Result<double> bytesOfEntriesAlone(Connection &connection, const QString &path)
{
    for (const QString &sql :
         {QStringLiteral("ATTACH '%1' AS alone").arg(path),
          QStringLiteral("CREATE TABLE alone.entries AS SELECT account_id, %1 FROM main.entries")
              .arg(entryColumns()),
          QStringLiteral("DETACH alone")})
        if (const auto done = execute(connection, sql); !done)
            return done.error();
    return static_cast<double>(QFileInfo(path).size());
}

} // namespace

Result<QList<TableRow>> measureSpace(const QDir &folder, const Scale &scale)
{
    const QString path = folder.filePath(QStringLiteral("space.sqlite"));
    const auto connection = Connection::open(path);
    if (!connection)
        return connection.error();
    const auto account = measuredAccount(**connection);
    if (!account)
        return account.error();
    const auto count = static_cast<double>(scale.operations.first());
    if (const auto filled = fillQueue(**connection, account->id, scale.operations.first()); !filled)
        return filled.error();
    const auto queued = bytesOf(**connection, path);
    if (const auto confirmed = confirmAll(**connection, account->id, path); !confirmed)
        return confirmed.error();
    const auto synced = bytesOf(**connection, path);
    if (const auto forgotten = forgetWhatIsOver(account->id, path); !forgotten)
        return forgotten.error();
    const auto retained = bytesOf(**connection, path);
    const auto alone = bytesOfEntriesAlone(**connection, folder.filePath(QStringLiteral("alone.sqlite")));
    for (const auto *bytes : {&queued, &synced, &retained, &alone})
        if (!*bytes)
            return bytes->error();
    const auto row = [&](const QString &work, double bytes, double baseline, double goal) {
        return TableRow{
            QStringLiteral("P8"), work, QStringLiteral("B"), bytes / count, bytes / count, baseline, goal};
    };
    const QString entries = QStringLiteral(" of %L1 ").arg(scale.operations.first());
    return QList<TableRow>{
        row(QStringLiteral("one") + entries + QStringLiteral("queued entries on the disk"), *queued,
            bytesOfQueued, 1),
        row(QStringLiteral("one") + entries + QStringLiteral("just synced, against the entries alone"),
            *synced, *alone / count, *synced / *alone),
        row(QStringLiteral("the same when operations are forgotten"), *retained, *alone / count,
            retainedGoal),
    };
}

} // namespace daybook
