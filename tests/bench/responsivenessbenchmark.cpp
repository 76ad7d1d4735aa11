#include "app/profile/profilepaths.h"
#include "sync/sql/connection.h"
#include "tests/bench/baselinewriters.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/samples.h"
#include "tests/bench/storesetup.h"
#include "tests/support/serverprocess.h"

#include <QCoreApplication>

namespace daybook {

namespace {

constexpr double frameMilliseconds = 16;
constexpr double longestMilliseconds = 50;

/// How long the window's event loop was away.
struct Stalls
{
    double median = 0;
    double p99 = 0;
    double longest = 0;
};

Result<Stalls> useWindow(const QStringList &arguments, const QString &input = {})
{
    QProcess window;
    window.start(QCoreApplication::applicationDirPath() + QLatin1String("/daybook-bench-stalls"), arguments);
    window.write(input.toUtf8() + '\n');
    window.closeWriteChannel();
    constexpr int patienceMilliseconds = 600'000;
    const bool ended = window.waitForFinished(patienceMilliseconds);
    const QList<QByteArray> words = window.readAllStandardOutput().trimmed().split(' ');
    if (!ended || window.exitStatus() != QProcess::NormalExit || window.exitCode() != 0 || words.size() != 3)
        return Error{ErrorKind::Internal,
                     QStringLiteral("%1: %2").arg(arguments.join(QLatin1Char(' ')),
                                                  QString::fromLocal8Bit(window.readAllStandardError()))};
    return Stalls{words[0].toDouble(), words[1].toDouble(), words[2].toDouble()};
}

QList<TableRow> rows(const QString &work, const Stalls &stalls)
{
    const QString p5 = QStringLiteral("P5");
    const QString unit = QStringLiteral("ms");
    return {{p5, work + QStringLiteral(": longest wait of the window, against 50 ms"), unit, stalls.longest,
             stalls.longest, longestMilliseconds, 1},
            {p5, work + QStringLiteral(": 99 % of its waits, against one frame"), unit, stalls.p99,
             stalls.p99, frameMilliseconds, 1}};
}

Result<QList<TableRow>> measureLongList(const QString &folder, qint64 entries)
{
    if (const auto filled = fillEntries(DataFolder(folder).databasePath(), entries); !filled)
        return filled.error();
    const auto searched = useWindow({QStringLiteral("search"), folder});
    const auto scrolled = useWindow({QStringLiteral("scroll"), folder});
    if (!searched || !scrolled)
        return searched ? scrolled.error() : searched.error();
    return rows(QStringLiteral("search as you type in %L1").arg(entries), *searched) +
           rows(QStringLiteral("scroll through %L1").arg(entries), *scrolled);
}

/// A computer with \p queued new entries signs in to a server that has \p others.
Result<QList<TableRow>> measureSync(const QString &work, const QString &folder, qint64 queued, int others)
{
    if (const auto filled = fillQueue(DataFolder(folder).databasePath(), queued); !filled)
        return filled.error();
    const QString path = folder + QStringLiteral("/server.sqlite");
    ServerProcess server(path);
    if (!server.addAccount(sampleUsername, samplePassword))
        return Error{ErrorKind::Internal, QStringLiteral("the server makes no account")};
    if (const auto filled = fillServer(path, others); !filled)
        return filled.error();
    if (!server.start())
        return Error{ErrorKind::Internal, QStringLiteral("the server does not start")};
    const auto synced =
        useWindow({QStringLiteral("drain"), folder, server.url().toString(), sampleUsername}, samplePassword);
    if (!synced)
        return synced.error();
    return rows(work, *synced);
}

/// A table as a bank gives it, newest first.
Result<QList<TableRow>> measureImport(const QString &folder, qint64 rowCount)
{
    {
        const auto connection = Connection::open(DataFolder(folder).databasePath());
        if (const auto account = connection ? measuredAccount(**connection) : connection.error(); !account)
            return account.error();
    }
    const QString path = folder + QStringLiteral("/rows.csv");
    QFile file(path);
    if (!file.open(QIODevice::WriteOnly))
        return Error{ErrorKind::Internal, file.errorString()};
    file.write("Date;Amount;Kind;Text\r\n");
    const QDateTime last(QDate(2026, 1, 13), QTime(9, 10), utcZone);
    for (qint64 i = 0; i < rowCount; ++i)
        file.write(QStringLiteral("%1;%2,%3;category %4;number %5 of many\r\n")
                       .arg(last.addSecs(-600 * i).toString(QStringLiteral("dd.MM.yyyy HH:mm")))
                       .arg(i)
                       .arg(i % 100, 2, 10, QLatin1Char('0'))
                       .arg(i % 20)
                       .arg(i)
                       .toUtf8());
    file.close();
    QElapsedTimer time;
    time.start();
    const auto imported = useWindow({QStringLiteral("import"), folder, path});
    if (!imported)
        return imported.error();
    const QString work = QStringLiteral("%L1 rows are imported").arg(rowCount);
    const double seconds = static_cast<double>(time.elapsed()) / 1000;
    return rows(work, *imported) +
           QList<TableRow>{{QStringLiteral("P5"), work, QStringLiteral("s"), seconds, seconds, 0, 0}};
}

} // namespace

Result<QList<TableRow>> measureResponsiveness(const QDir &folder, const Scale &scale)
{
    qputenv("QT_QPA_PLATFORM", "offscreen");
    const QString longList = folder.filePath(QStringLiteral("long-list"));
    const QString queue = folder.filePath(QStringLiteral("drain"));
    const QString computer = folder.filePath(QStringLiteral("new-computer"));
    const QString table = folder.filePath(QStringLiteral("import"));
    auto found = measureLongList(longList, scale.entries.last());
    QDir(longList).removeRecursively();
    if (!found)
        return found;
    const auto drained =
        measureSync(QStringLiteral("%L1 operations drain").arg(scale.drained), queue, scale.drained, 0);
    QDir(queue).removeRecursively();
    if (!drained)
        return drained;
    const auto read = measureSync(QStringLiteral("a new computer reads %L1 entries").arg(scale.read),
                                  computer, 0, scale.read);
    QDir(computer).removeRecursively();
    if (!read)
        return read;
    const auto imported = measureImport(table, scale.imported);
    QDir(table).removeRecursively();
    return imported ? Result<QList<TableRow>>(*found + *drained + *read + *imported) : imported;
}

} // namespace daybook
