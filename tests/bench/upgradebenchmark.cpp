#include "tests/bench/benchmarks.h"
#include "tests/bench/programrun.h"
#include "tests/support/files.h"
#include "tests/support/sqlitefile.h"

#include <QTemporaryDir>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr int upgradeRounds = 3;

/// Copies the database \p name of Daybook 2.0 to \p path, and adds \p count entries with \p insert. That
/// statement reads their numbers from the column `i` of `n`.
bool writeOldDatabase(const QString &name, const QString &path, qint64 count, const QString &insert)
{
    const QString numbers = u"WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT %1) "_s;
    return QDir().mkpath(QFileInfo(path).path()) &&
           overwriteFile(path, fileContents(QStringLiteral(DAYBOOK_VERSION2_DATA "/") + name)) &&
           modifySqliteFile(path, numbers.arg(count) + insert) == count;
}

QByteArray oldCsvExport(qint64 count)
{
    QByteArray csv = "recordedAt,value,category,note,clientEntryId\r\n";
    for (qint64 i = 0; i < count; ++i)
        csv +=
            QDateTime::fromSecsSinceEpoch(1'700'000'000 + 300 * i).toUTC().toString(Qt::ISODate).toLatin1() +
            ",72.5,Steps,," + QUuid::createUuid().toByteArray(QUuid::WithoutBraces) + "\r\n";
    return csv;
}

/// Writes the old files with \p size further entries to \p folder.
bool writeOldFiles(const QDir &folder, qint64 size)
{
    const QString clientEntries = uR"(
        INSERT INTO entries (account_id, local_id, deleted, sync_state, sync_error, version, server_serial,
                             server_deleted, value, recorded_at, recorded_at_offset, category)
        SELECT account_id, CAST(printf('%06d', i) || randomblob(10) AS BLOB), 0, 0, '', 1, 1,
               0, 72500, 1700000000000 + 300000 * i, 60, (SELECT key FROM trackers WHERE name = 'Weight')
        FROM n, accounts WHERE signed_in)"_s;
    const QString serverEntries = uR"(
        INSERT INTO records
        SELECT actor_id, CAST(printf('%06d', i) || randomblob(10) AS BLOB), collection, server_id, version,
               deleted, created_at, updated_at, 1000000 + i, last_operation_id, fields
        FROM n, (SELECT * FROM records WHERE fields LIKE '%"category":"Weight%' LIMIT 1))"_s;
    return writeOldDatabase(u"laptop/daybook.sqlite"_s, folder.filePath(u"old/daybook.sqlite"_s), size,
                            clientEntries) &&
           writeOldDatabase(u"server.sqlite"_s, folder.filePath(u"server.sqlite"_s), size, serverEntries) &&
           overwriteFile(folder.filePath(u"export.csv"_s), oldCsvExport(size));
}

} // namespace

Result<QList<ReportRow>> measureUpgrade(const QDir &folder, const Scale &scale)
{
    // `@` is replaced by the folder of the run. `restored` is the only command that upgrades and then exits.
    const QList<std::pair<QString, QString>> steps{
        {u"first start"_s, u"daybook-cli --data @/old list"_s},
        {u"preview of a restore"_s,
         u"daybook-cli --data @/old restore @/old/daybook.sqlite --dry-run --no-sync"_s},
        {u"import of a CSV export"_s, u"daybook-cli --data @/imported import @/export.csv"_s},
        {u"server"_s, u"daybook-server restored --database sqlite://@/server.sqlite"_s}};
    QList<ReportRow> rows;
    for (const qint64 size : {scale.importedRows / 100, scale.importedRows}) {
        QMap<QString, RunMeasurements> results;
        for (int round = 0; round < upgradeRounds; ++round) {
            const QTemporaryDir run(folder.absoluteFilePath(u"upgrade-XXXXXX"_s));
            if (!writeOldFiles(run.path(), size))
                return Error{ErrorKind::Internal, u"cannot write the old files to %1"_s.arg(run.path())};
            for (const auto &[name, line] : steps) {
                QStringList command = line.split(u' ').replaceInStrings(u"@"_s, run.path());
                command.first() = programPath(qPrintable(command.first()));
                TRY(runOnce(command, results[name]));
            }
        }
        for (const auto &[name, line] : steps) {
            const QString title = u"%L1 entries of 2.0: %2"_s.arg(size).arg(name);
            rows += comparisonRow("P14", title, "ms", results[name].milliseconds, {}, {});
            rows += comparisonRow("P14", title + ", peak memory"_L1, "MB", results[name].megabytes, {}, {});
        }
    }
    return rows;
}

} // namespace daybook
