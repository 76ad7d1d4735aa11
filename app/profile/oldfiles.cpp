#include "app/profile/oldfiles.h"

#include "app/profile/conversion.h"
#include "models/conversion/version2file.h"

#include <DaybookSync/RecordStore>
#include <DaybookSync/Recovery>
#include <DaybookSync/SnapshotFolder>

#include <QCryptographicHash>
#include <QDir>
#include <QSettings>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

QString conversionStatePath(const ProfilePaths &paths) { return paths.path() + "/conversion.ini"_L1; }

QString accountDigest(const QString &id)
{
    return QString::fromLatin1(QCryptographicHash::hash(id.toUtf8(), QCryptographicHash::Sha256).toHex());
}

/// Returns the patterns of the files that belong to the old account \p key, which can be `*`.
QStringList oldAccountFiles(const QString &key)
{
    return {u"import-journal-%1.bin"_s.arg(key), u"import-options-%1.ini"_s.arg(key),
            u"second-device-%1"_s.arg(key)};
}

QStringList filesMatching(const QDir &folder, const QStringList &patterns)
{
    QStringList files = folder.entryList(patterns);
    for (QString &file : files)
        file = folder.filePath(file);
    return files;
}

Result<void> removeOldFiles(const QStringList &files)
{
    for (const QString &path : files) {
        const bool isRemoved = QFileInfo(path).isDir() ? QDir(path).removeRecursively() : QFile::remove(path);
        if (!isRemoved)
            return Error{
                ErrorKind::InvalidArgument,
                u"cannot delete %1; quit the earlier version of Daybook, and check the permissions"_s.arg(
                    path)};
    }
    return {};
}

/// Returns true if the records of \p old belong to \p account now.
Result<bool> belongsTo(const ProfilePaths &paths, const Version2File &file, const Version2Account &old,
                       const Account &account)
{
    const Account &owner = old.owner;
    if (owner.serverAccountId == account.serverAccountId ||
        conversionState(paths, conversionKey(old.id, u"destination"_s)) ==
            accountDigest(account.serverAccountId))
        return true;
    if (!owner.isLocalOnly() && owner.username.compare(account.username, Qt::CaseInsensitive) != 0)
        return false;
    TRY_ASSIGN(const auto ids, file.entryIds(old));
    const auto moved = movedEntries(ids, paths.database(account.id));
    if (!moved && moved.error().kind != ErrorKind::NotFound) // An interrupted removal has deleted its row.
        return moved.error();
    return moved && !moved->isEmpty();
}

/// Returns the keys of the accounts of \p account in the old file at \p path.
Result<QList<qint64>> keysOf(const ProfilePaths &paths, const QString &path, const Account &account)
{
    TRY_ASSIGN(const auto file, Version2File::open(path, paths.databasePath()));
    TRY_ASSIGN(const auto accounts, file->accounts());
    QList<qint64> keys;
    for (const Version2Account &old : accounts) {
        TRY_ASSIGN(const bool isOwn, belongsTo(paths, *file, old, account));
        if (isOwn)
            keys += old.key;
    }
    return keys;
}

} // namespace

QString oldDatabasePath(const ProfilePaths &paths) { return paths.path() + "/daybook.sqlite"_L1; }

QString oldImportJournalPath(const ProfilePaths &paths, qint64 accountKey)
{
    return QDir(paths.path()).filePath(oldAccountFiles(QString::number(accountKey)).constFirst());
}

QStringList oldFiles(const ProfilePaths &paths)
{
    return filesMatching(paths.path(), oldAccountFiles(u"*"_s)
                                           << u"daybook.sqlite"_s << u"daybook.sqlite-wal"_s
                                           << u"daybook.sqlite-shm"_s << u"daybook.sqlite.snapshots"_s
                                           << u"daybook.sqlite.new-*"_s << u"daybook-damaged-*"_s);
}

QString conversionKey(const QString &accountId, const QString &name)
{
    return accountDigest(accountId) + u'/' + name;
}

QString conversionState(const ProfilePaths &paths, const QString &key)
{
    return QSettings(conversionStatePath(paths), QSettings::IniFormat).value(key).toString();
}

Result<void> setConversionState(const ProfilePaths &paths, const QString &key, const QString &value)
{
    QSettings state(conversionStatePath(paths), QSettings::IniFormat);
    state.setValue(key, value);
    state.sync();
    if (state.status() == QSettings::AccessError)
        return Error{ErrorKind::StoreReadOnly, u"cannot write %1"_s.arg(state.fileName())};
    return {};
}

Result<QSet<RecordId>> movedEntries(const QList<RecordId> &entryIds, const DatabaseHandle &account)
{
    TRY_ASSIGN(const auto store, RecordStore::open(account));
    TRY_ASSIGN(const QList<IdState> states, store->idStates(entryIds));
    QSet<RecordId> known;
    for (qsizetype i = 0; i < entryIds.size(); ++i) {
        if (states[i] != IdState::Unused)
            known += entryIds[i];
    }
    const bool isProven =
        known.size() == entryIds.size() || !std::ranges::all_of(known, &RecordId::isDerived);
    return isProven ? known : QSet<RecordId>();
}

Result<QStringList> eraseFromOldFiles(const ProfilePaths &paths, const Account &account)
{
    const QString database = oldDatabasePath(paths);
    QStringList damagedFiles = damagedDatabaseFiles(database);
    QStringList files = filesMatching(snapshotFolder(database), {u"*.daybook"_s});
    if (QFile::exists(database))
        files += database;
    for (const QString &path : std::as_const(files)) {
        const auto keys = keysOf(paths, path, account);
        if (!keys && keys.error().kind == ErrorKind::InvalidArgument) {
            damagedFiles += path;
            continue;
        }
        TRY(keys);
        for (const qint64 key : path == database ? *keys : QList<qint64>())
            TRY(removeOldFiles(filesMatching(paths.path(), oldAccountFiles(QString::number(key)))));
        if (!keys->isEmpty())
            TRY(Version2File::eraseAccounts(path, *keys));
    }
    return damagedFiles;
}

bool hasUnconvertedData(const ProfilePaths &paths)
{
    const QString database = oldDatabasePath(paths);
    if (!damagedDatabaseFiles(database).isEmpty())
        return true;
    if (!QFile::exists(database))
        return !listSnapshots(database).isEmpty();
    return needsUpgrade(paths) || !QFile::exists(paths.databasePath());
}

Result<void> eraseOldFiles(const ProfilePaths &paths)
{
    TRY(removeOldFiles(oldFiles(paths)));
    QFile::remove(conversionStatePath(paths));
    return {};
}

} // namespace daybook
