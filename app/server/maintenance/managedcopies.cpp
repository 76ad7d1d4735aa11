#include "app/server/maintenance/managedcopies.h"

#include "app/server/common/timerthread.h"
#include "app/server/maintenance/sqlitefiles.h"
#include "app/server/storage/erasure.h"
#include "app/server/storage/postgresdatabase.h"

#include <QDir>
#include <QMap>
#include <QRegularExpression>
#include <QScopeGuard>

#include <cerrno>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds copyLockRetryDelay(50);

QString defaultSnapshotFolder(const QString &databasePath)
{
    return QFileInfo(databasePath).dir().absoluteFilePath(u"snapshots"_s);
}

/// Returns the entries of \p folder whose names match \p pattern, sorted by name.
QStringList pathsMatching(const QDir &folder, const QString &pattern)
{
    QStringList paths;
    const QStringList names = folder.entryList(QDir::AllEntries | QDir::Hidden, QDir::Name)
                                  .filter(QRegularExpression(QRegularExpression::anchoredPattern(pattern)));
    for (const QString &name : names)
        paths += folder.filePath(name);
    return paths;
}

QString datedNamePattern(const QString &prefix, const QString &suffix)
{
    return QRegularExpression::escape(prefix) + uR"(\d{4}-\d\d-\d\d)"_s + QRegularExpression::escape(suffix);
}

/// Returns the inventories of the readable snapshots.
QMap<QDate, AccountInventory> snapshotInventories(const ManagedCopies &copies)
{
    QMap<QDate, AccountInventory> inventories;
    for (const QList<QDate> dates = copies.snapshotDates(); const QDate date : dates) {
        if (const auto inventory = readAccountInventory(copies.snapshotPath(date)))
            inventories.insert(date, *inventory);
    }
    return inventories;
}

} // namespace

ManagedCopies::ManagedCopies(const QString &databaseLocation, const QString &snapshotFolder)
    : m_databaseLocation(databaseLocation),
      m_snapshotFolder(snapshotFolder.isEmpty() ? defaultSnapshotFolder(databaseLocation)
                                                : QDir(snapshotFolder).absolutePath())
{
    // The names include the suffix of the database, so that server.sqlite and server.db do not share them.
    const QFileInfo database(databaseLocation);
    m_snapshotPrefix = database.completeBaseName() + u'-';
    m_snapshotSuffix = database.fileName().mid(database.completeBaseName().size());
}

QString ManagedCopies::snapshotPath(QDate date) const
{
    return QDir(m_snapshotFolder).filePath(m_snapshotPrefix + date.toString(Qt::ISODate) + m_snapshotSuffix);
}

QList<QDate> ManagedCopies::snapshotDates() const
{
    if (isPostgres(m_databaseLocation))
        return {};
    QList<QDate> dates;
    for (const QStringList paths =
             pathsMatching(m_snapshotFolder, datedNamePattern(m_snapshotPrefix, m_snapshotSuffix));
         const QString &path : paths) {
        const QFileInfo file(path);
        const QDate date = QDate::fromString(
            file.fileName().mid(m_snapshotPrefix.size()).chopped(m_snapshotSuffix.size()), Qt::ISODate);
        if (date.isValid() && file.isFile())
            dates += date;
    }
    return dates;
}

// The date in a name comes from a clock that may have been wrong. Change numbers do not, but they are
// comparable only within an epoch, because a restore lowers them.
QString ManagedCopies::latestSnapshot() const
{
    const QMap<QDate, AccountInventory> inventories = snapshotInventories(*this);
    const auto current = readAccountInventory(m_databaseLocation);
    QSet<qint64> removed = current ? current->removed : QSet<qint64>();
    for (const AccountInventory &inventory : inventories)
        removed += inventory.removed;

    QMap<std::pair<qint64, qint64>, QDate> ranking; // Of equal snapshots, it keeps the last.
    for (const auto &[date, inventory] : inventories.asKeyValueRange()) {
        qint64 changeCount = 0;
        for (const auto &[actorId, lastChange] : inventory.lastChanges.asKeyValueRange())
            changeCount += removed.contains(actorId) ? 0 : lastChange;
        if (changeCount > 0)
            ranking.insert({inventory.epochStart, changeCount}, date);
    }
    return ranking.isEmpty() ? QString() : snapshotPath(ranking.last());
}

QSet<qint64> ManagedCopies::accountsRemovedFromSnapshots() const
{
    QSet<qint64> removed;
    QSet<qint64> present;
    for (const auto inventories = snapshotInventories(*this);
         const AccountInventory &inventory : inventories) {
        removed += inventory.removed;
        present += inventory.present();
    }
    return removed - present;
}

// The lock is on the folder, because closing a file of the database would release SQLite's locks.
Result<void> ManagedCopies::runExclusively(const std::function<Result<void>()> &work,
                                           const std::stop_token &stopToken) const
{
    const QString folder = QFileInfo(m_databaseLocation).absolutePath();
    const auto lockError = [&folder](int code) {
        return Error{ErrorKind::StoreUnavailable,
                     u"Cannot lock the folder %1: %2."_s.arg(folder, qt_error_string(code))};
    };
    const int descriptor = ::open(QFile::encodeName(folder).constData(), O_RDONLY | O_CLOEXEC);
    if (descriptor < 0)
        return lockError(errno);
    const auto unlock = qScopeGuard([descriptor] { ::close(descriptor); });
    while (::flock(descriptor, LOCK_EX | LOCK_NB) != 0) {
        if (const int code = errno; code != EWOULDBLOCK || stopToken.stop_requested())
            return lockError(code);
        interruptibleSleep(copyLockRetryDelay, stopToken);
    }
    return work();
}

void ManagedCopies::removePartialCopies() const
{
    const QString partial = uR"(\.partial-\w{6}(?:-journal)?)"_s;
    // A restore works next to the target of a symbolic link. It cannot be running while the database is open.
    const QFileInfo database(resolvedPath(m_databaseLocation));
    const QStringList paths =
        pathsEndingWith(partial) +
        pathsMatching(database.dir(), QRegularExpression::escape(database.fileName()) + partial);
    for (const QString &path : paths) {
        if (!QFile::remove(path))
            QDir(path).removeRecursively();
    }
}

Result<void> ManagedCopies::eraseRemovedAccounts(const std::stop_token &stopToken) const
{
    if (isPostgres(m_databaseLocation))
        return {};
    TRY_ASSIGN(const AccountInventory inventory, readAccountInventory(m_databaseLocation));
    if (inventory.removed.isEmpty())
        return {};
    const auto erase = [&]() -> Result<void> {
        removePartialCopies();
        QStringList failedPaths;
        for (const QStringList paths = pathsEndingWith({}); const QString &path : paths) {
            if (stopToken.stop_requested() || !eraseAccounts(path, inventory.removed, stopToken))
                failedPaths += path;
        }
        // If the database was missing, a restore has kept only its write-ahead log.
        for (const QStringList logs = pathsEndingWith(u"-wal"_s); const QString &log : logs) {
            if (QFileInfo(log).size() > 0 && !QFile::exists(log.chopped(4)))
                failedPaths += log;
        }
        if (failedPaths.isEmpty())
            return {};
        return Error{
            ErrorKind::StoreUnavailable,
            u"These copies may still contain a removed account: %1. Check their permissions and the "
            "free disk space, delete them if they are damaged, and run \"daybook-server purge\"."_s.arg(
                failedPaths.join(", "_L1))};
    };
    return runExclusively(erase, stopToken);
}

QStringList ManagedCopies::pathsEndingWith(const QString &rest) const
{
    QStringList paths;
    // The default folder keeps its snapshots after the operator has chosen another one.
    for (const QString &folder : {m_snapshotFolder, defaultSnapshotFolder(m_databaseLocation)})
        paths += pathsMatching(folder, datedNamePattern(m_snapshotPrefix, m_snapshotSuffix) + rest);
    // See migrate() and restoreDatabase(), which resolves symbolic links.
    const QString kinds = uR"(\.(before-schema-\d+(\.earlier-\w{16})?|replaced-\d{8}-\d{6}(-\d+)?))"_s;
    for (const QFileInfo &file : {QFileInfo(m_databaseLocation), QFileInfo(resolvedPath(m_databaseLocation))})
        paths += pathsMatching(file.dir(), QRegularExpression::escape(file.fileName()) + kinds + rest);
    paths.removeDuplicates();
    return paths;
}

} // namespace daybook::server
