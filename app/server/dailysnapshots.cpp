#include "app/server/dailysnapshots.h"

#include "app/server/backup.h"
#include "app/server/common/timerthread.h"
#include "app/server/maintenance/sqlitefiles.h"
#include "app/server/storage/erasure.h"
#include "app/server/storage/migrations.h"
#include "app/server/storage/postgresdatabase.h"
#include "sync/internal/logging.h"

#include <QDir>

#include <array>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

Result<bool> hasAnyRecord(const QString &databasePath)
{
    TRY_ASSIGN(const auto database, openReadOnly(databasePath, RequiredSchema::Current));
    const auto rows = database->query("SELECT 1 FROM records LIMIT 1", {});
    if (rows->failure())
        return Error{ErrorKind::StoreUnavailable, u"Cannot read the database."_s};
    return rows->next();
}

/// Returns whether each record of the snapshot \p oldPath is in the snapshot \p newPath, unchanged or in a
/// later version, or belongs to a removed account. Returns false if a file is unreadable.
bool isSuperseded(const QString &oldPath, const QString &newPath, const CancelCheck &isCanceled)
{
    const auto database = openReadOnly(newPath, RequiredSchema::Current);
    if (!database || !openReadOnly(oldPath, RequiredSchema::CurrentOrOlder) ||
        (*database)->query("ATTACH ? AS earlier", std::array{SqlValue(oldPath)})->failure())
        return false;
    (*database)->setCancelCheck(isCanceled);
    const auto missing = (*database)->query(
        "SELECT 1 FROM earlier.records o WHERE NOT o.deleted"
        " AND NOT EXISTS (SELECT 1 FROM main.records n WHERE n.actor_id = o.actor_id"
        "  AND n.record_id = o.record_id AND (n.version > o.version OR n.fields = o.fields))"
        " AND NOT EXISTS (SELECT 1 FROM main.meta WHERE name = ? || o.actor_id) LIMIT 1",
        std::array{SqlValue(QString(removalMarkerPrefix))});
    return !missing->next() && !missing->failure();
}

} // namespace

DailySnapshots::DailySnapshots(const ServiceOptions &service, const SnapshotOptions &options,
                               const Clock &clock, Metrics &metrics)
    : m_service(service),
      m_options(options),
      m_clock(clock),
      m_metrics(metrics),
      m_copies(service.databaseLocation, service.snapshotFolder)
{
}

void DailySnapshots::start()
{
    if (!isEnabled())
        return;
    m_thread = std::jthread([this](const std::stop_token &stopToken) {
        while (!stopToken.stop_requested())
            interruptibleSleep(update(stopToken) ? m_options.checkInterval : m_options.retryInterval,
                               stopToken);
    });
}

bool DailySnapshots::update(const std::stop_token &stopToken)
{
    if (!isEnabled())
        return true;
    const CancelCheck isCanceled = [&stopToken] { return stopToken.stop_requested(); };
    const Result<void> result = m_copies.runExclusively([&] { return writeIfDue(isCanceled); }, stopToken);
    const bool isFailing = !result && !stopToken.stop_requested();
    if (isFailing)
        qCWarning(lcServer,
                  "Cannot write the daily snapshot. %s Check the database, and the free space and the "
                  "permissions of %s. The server retries later.",
                  qUtf8Printable(result.error().detail), qUtf8Printable(m_copies.snapshotFolder()));
    m_metrics.setSnapshotFailing(isFailing);
    return !isFailing;
}

QString DailySnapshots::restoreHint() const
{
    if (m_copies.snapshotDates().isEmpty())
        return {};
    if (const auto hasRecords = hasAnyRecord(m_service.databaseLocation); !hasRecords || *hasRecords)
        return {};
    const QString latest = m_copies.latestSnapshot();
    if (latest.isEmpty())
        return {};
    return u"The database has no entries, but it has snapshots. To get the entries back, stop the server and "
           "run:\n  daybook-server restore \"%1\" --database \"sqlite://%2\""_s.arg(
               latest, m_service.databaseLocation);
}

bool DailySnapshots::isEnabled() const
{
    return m_options.count > 0 && !isPostgres(m_service.databaseLocation);
}

Result<void> DailySnapshots::writeIfDue(const CancelCheck &isCanceled) const
{
    m_copies.removePartialCopies();
    const QDate today = toUtcDateTime(m_clock.now()).date();
    const QString path = m_copies.snapshotPath(today);
    if (QFileInfo(path).isFile())
        return {};
    TRY_ASSIGN(const bool hasRecords, hasAnyRecord(m_service.databaseLocation));
    if (!hasRecords)
        return {};
    if (const QString &folder = m_copies.snapshotFolder(); !QFile::exists(folder) && QDir().mkpath(folder))
        QFile::setPermissions(folder, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    TRY_ASSIGN(const BackupReport report, backUpDatabase(m_service, path, isCanceled));
    if (report.violations.isEmpty())
        removeOldSnapshots(today, isCanceled);
    else
        qCWarning(lcServer,
                  "The snapshot %s is inconsistent, so all older snapshots are kept. Run \"daybook-server "
                  "check\".",
                  qUtf8Printable(path));
    return {};
}

void DailySnapshots::removeOldSnapshots(QDate today, const CancelCheck &isCanceled) const
{
    QList<QDate> candidates = m_copies.snapshotDates();
    // A later date means that the clock is wrong or was wrong. Such a file must not displace another
    // snapshot.
    candidates.removeIf([today](QDate date) { return date > today; });
    QStringList keptPaths;
    for (qsizetype i = 0; i < candidates.size() - m_options.count && !isCanceled(); ++i) {
        const QString path = m_copies.snapshotPath(candidates[i]);
        if (!isSuperseded(path, m_copies.snapshotPath(today), isCanceled)) {
            keptPaths.append(path);
            continue;
        }
        // An interrupted erasure leaves a write-ahead log.
        for (const QStringList paths = databaseFiles(path); const QString &filePath : paths) {
            if (QFile file(filePath); file.exists() && !file.remove())
                qCWarning(lcServer, "Cannot remove the old snapshot %s: %s. Check its permissions.",
                          qUtf8Printable(filePath), qUtf8Printable(file.errorString()));
        }
    }
    if (!keptPaths.isEmpty() && !isCanceled())
        qCWarning(lcServer,
                  "These old snapshots are kept, because they are unreadable or have entries that the "
                  "database lacks. Delete them if you do not need them: %s",
                  qUtf8Printable(keptPaths.join(", "_L1)));
}

} // namespace daybook::server
