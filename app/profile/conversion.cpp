#include "app/profile/conversion.h"

#include "app/profile/oldfiles.h"
#include "models/calendar/accountsettings.h"
#include "models/conversion/exportcopies.h"
#include "models/conversion/knowndefinitions.h"
#include "models/conversion/version2file.h"
#include "models/entry/entry.h"
#include "models/import/write/importhistory.h"
#include "models/store/entrystore.h"
#include "sync/internal/filesystem.h"

#include <DaybookSync/AccountManager>
#include <DaybookSync/RecordReader>
#include <DaybookSync/SnapshotFolder>

#include <QFileInfo>
#include <QLockFile>
#include <QTemporaryDir>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView fileStampKey("file-stamp");

/// Returns a text that changes when a program writes to the old database.
QString oldFileStamp(const ProfilePaths &paths)
{
    const QFileInfo file(oldDatabasePath(paths));
    const QFileInfo log(file.filePath() + "-wal"_L1);
    return u"%1 %2 %3"_s.arg(file.size())
        .arg(file.lastModified().toMSecsSinceEpoch())
        .arg(log.size() > 0 ? log.lastModified().toMSecsSinceEpoch() : 0);
}

QString convertedStampKey(const Version2Account &source)
{
    return conversionKey(source.id, u"converted-%1"_s.arg(source.key));
}

/// Maps the fractions of a step to the range of \p progress from \p start to \p end.
Progress partOf(const Progress &progress, double start, double end)
{
    const auto report = [&progress, start, end](const Progress::Value &value) {
        std::ignore = progress.report({.fraction = start + value.fraction * (end - start)});
    };
    return {report, progress.shouldCancel};
}

using AccountStep = std::function<Result<void>(const Version2Account &, const Progress &)>;

/// Calls \p step for each of \p sources, with a share of \p progress that depends on its size.
Result<void> forEachOldAccount(const QList<Version2Account> &sources, const Progress &progress,
                               const AccountStep &step)
{
    double total = 0;
    for (const Version2Account &source : sources)
        total += double(source.entryCount + 1);
    for (double start = 0; const Version2Account &source : sources) {
        const double end = start + double(source.entryCount + 1) / total;
        TRY(step(source, partOf(progress, std::exchange(start, end), end)));
    }
    return {};
}

constexpr double readingShare = 0.5; ///< of the time for one account

/// One run of upgradeDataFolder().
class FolderUpgrade
{
public:
    FolderUpgrade(const ProfilePaths &paths, const Version2File &file) : m_paths(paths), m_file(file) {}

    Result<void> run(const Progress &progress)
    {
        TRY_ASSIGN(const auto scratch, createScratchFolder(m_paths.databasePath()));
        TRY_ASSIGN(const auto all, m_file.accounts());
        m_isFirst = !QFile::exists(m_paths.databasePath());
        if (m_isFirst)
            m_target.path = scratch->filePath(u"upgraded"_s);
        TRY_ASSIGN(m_earlierAccounts, AccountManager(m_target).serverAccounts());
        m_keepsSignIn = std::ranges::all_of(m_earlierAccounts, [&all](const Account &account) {
            return std::ranges::count(all, account.serverAccountId, &Version2Account::id) > 0;
        });

        TRY(readLocalDeletions());
        QList<Version2Account> sources = all;
        sources.removeIf([this](const Version2Account &source) {
            return source.isRemoved || (isConverted(source) && !mayHaveLocalDeletions(source));
        });
        TRY(forEachOldAccount(sources, progress, std::bind_front(&FolderUpgrade::upgradeAccount, this)));
        if (m_isFirst &&
            (QFileInfo(m_target.path + "-wal"_L1).size() > 0 ||
             !QFile::rename(m_target.path, m_paths.databasePath()) || !syncFolder(m_paths.path())))
            return Error{ErrorKind::DiskFull, u"cannot write %1"_s.arg(m_paths.databasePath())};
        for (const Version2Account &source : std::as_const(sources))
            TRY(setConversionState(m_paths, convertedStampKey(source), source.changeStamp));
        for (const Version2Account &source : all) {
            if (source.isRemoved)
                TRY(eraseFromOldFiles(m_paths, source.owner));
        }
        return {};
    }

private:
    Result<void> upgradeAccount(const Version2Account &source, const Progress &progress)
    {
        const QString journal = oldImportJournalPath(m_paths, source.key);
        QHash<QByteArray, QByteArray> digests;
        Version2File::EntryHandler addDigest;
        if (QFile::exists(journal))
            addDigest = [&digests](const RecordId &id, const Fields &old, const Fields &converted) {
                if (id.isDerived())
                    digests.insert(ImportHistory::digestOf(old), ImportHistory::digestOf(converted));
            };
        TRY_ASSIGN(CarriedAccount carried,
                   m_file.convert(source, partOf(progress, 0, readingShare), addDigest));
        carried.account.signedIn &= m_keepsSignIn;
        carried.isBackup = false; // The user may have put a backup in place of the database.
        const auto deletions =
            mayHaveLocalDeletions(source) ? followLocalDeletions(carried) : QList<CarriedRecord>();
        if (isConverted(source)) {
            carried.account.signedIn = false;
            if (!deletions.isEmpty())
                TRY(carryAccount(m_target, {carried.account, deletions}, {}));
            return {};
        }
        TRY(followEarlierMove(source, carried));
        TRY_ASSIGN(const AccountId id,
                   carryAccount(m_target, std::move(carried), partOf(progress, readingShare, 1)));
        if (m_isFirst || conversionState(m_paths, convertedStampKey(source)).isEmpty())
            TRY(ImportHistory(m_paths.database(id)).addJournal(journal, digests));
        if (!m_isFirst) {
            TRY_ASSIGN(const auto store, EntryStore::open(m_target.withAccount(id)));
            TRY(removeCopiesOfConvertedEntries(*store, {.shouldCancel = progress.shouldCancel}));
        }

        // The user has followed the notes of 3.0, but has not converted this computer.
        AccountManager accounts(m_target);
        TRY_ASSIGN(const Account current, accounts.current());
        if (source.owner.signedIn && current.signedIn && current.id != id &&
            current.username.compare(source.owner.username, Qt::CaseInsensitive) == 0)
            return accounts.markReplaced(id, current.id);
        return {};
    }

    /// Keeps \p carried from adding the entries again that the user has moved after an earlier conversion.
    Result<void> followEarlierMove(const Version2Account &source, CarriedAccount &carried) const
    {
        const auto upgraded = std::ranges::find(m_earlierAccounts, source.id, &Account::serverAccountId);
        bool isEmptied = false;
        if (upgraded != m_earlierAccounts.end()) {
            TRY_ASSIGN(const qint64 count, AccountManager(m_target).recordCount(upgraded->id));
            isEmptied = count == 0;
        }
        for (const Account &account : m_earlierAccounts) {
            const bool isSuccessor =
                isEmptied && account.id != upgraded->id &&
                account.username.compare(source.owner.username, Qt::CaseInsensitive) == 0;
            if (!isSuccessor && !source.owner.isLocalOnly())
                continue;
            TRY_ASSIGN(const auto ids, m_file.entryIds(source));
            TRY_ASSIGN(const QSet<RecordId> moved, movedEntries(ids, m_target.withAccount(account.id)));
            if (!moved.isEmpty() && isSuccessor)
                carried.account = account;
            else if (!moved.isEmpty())
                removeEntries(carried, moved);
        }
        return {};
    }

    bool isConverted(const Version2Account &source) const
    {
        return !m_isFirst && conversionState(m_paths, convertedStampKey(source)) == source.changeStamp;
    }

    Result<void> readLocalDeletions()
    {
        TRY_ASSIGN(const Account localOnly, AccountManager(m_target).localOnly());
        TRY_ASSIGN(const auto store, RecordStore::open(m_target.withAccount(localOnly.id)));
        TRY_ASSIGN(const auto deleted, store->deletedRecords(entryCollection().name));
        for (const DeletedRecord &record : deleted)
            m_localDeletions += record.id;
        return {};
    }

    /// Version 3.0 could convert an account into the local-only account.
    bool mayHaveLocalDeletions(const Version2Account &source) const
    {
        return !m_localDeletions.isEmpty() && !source.owner.isLocalOnly() &&
               std::ranges::count(m_earlierAccounts, source.id, &Account::serverAccountId) == 0;
    }

    /// Deletes the entries whose local copies the user has deleted, and returns those that the server has.
    /// They become conflicts, because the user may have meant only the copy.
    QList<CarriedRecord> followLocalDeletions(CarriedAccount &carried) const
    {
        QList<CarriedRecord> conflicts;
        for (CarriedRecord &record : carried.records) {
            if (!record.local || !m_localDeletions.contains(record.id))
                continue;
            record.local.reset();
            record.relation = CarriedRecord::Relation::Conflict;
            if (record.server)
                conflicts.append(
                    {record.collection, record.id, {}, record.server, record.relation, record.version});
        }
        return conflicts;
    }

    static void removeEntries(CarriedAccount &carried, const QSet<RecordId> &ids)
    {
        carried.records.removeIf([&ids](const CarriedRecord &record) { return ids.contains(record.id); });
        carried.revisions.removeIf(
            [&ids](const CarriedRevision &revision) { return ids.contains(revision.id); });
        if (std::ranges::count(carried.records, entryCollection().name, &CarriedRecord::collection) == 0)
            carried = {carried.account};
    }

    const ProfilePaths &m_paths;
    const Version2File &m_file;
    DatabaseHandle m_target = m_paths.database();
    QList<Account> m_earlierAccounts; ///< those that the database had before this run
    QSet<RecordId> m_localDeletions;  ///< the entries that the local-only account had deleted before this run
    bool m_isFirst = false;           ///< the data folder has no current database
    bool m_keepsSignIn = false;       ///< no user has signed in to another account with a later version
};

} // namespace

bool needsUpgrade(const ProfilePaths &paths)
{
    if (!QFile::exists(oldDatabasePath(paths)))
        return false;
    if (!QFile::exists(paths.databasePath())) // The snapshots of a lost database are newer than the old one.
        return listSnapshots(paths.databasePath()).isEmpty();
    return conversionState(paths, fileStampKey) != oldFileStamp(paths);
}

Result<void> upgradeDataFolder(const ProfilePaths &paths, const Progress &progress)
{
    if (!needsUpgrade(paths))
        return {};
    QLockFile lock(paths.path() + "/conversion.lock"_L1);
    lock.setStaleLockTime(0);
    // If the lock file cannot be written, the next step fails too, and names the cause.
    while (!lock.tryLock(std::chrono::milliseconds(100)) && lock.error() == QLockFile::LockFailedError)
        TRY(progress.check());
    if (!needsUpgrade(paths))
        return {};
    const QString stamp = oldFileStamp(paths);
    TRY_ASSIGN(const auto file, Version2File::open(oldDatabasePath(paths), paths.databasePath()));
    TRY(FolderUpgrade(paths, *file).run(progress));
    return setConversionState(paths, fileStampKey, stamp);
}

bool isCurrentAccountInUse(const ProfilePaths &paths)
{
    if (!QFile::exists(paths.databasePath()))
        return false;
    const AccountManager accounts(paths.database());
    const auto current = accounts.current();
    const auto count =
        current ? accounts.recordCount(current->id, {entryCollection().name}) : current.error();
    return count && *count > 0;
}

Result<void> convertOldFile(const QString &path, const DatabaseHandle &account, const DatabaseHandle &target,
                            const Progress &progress, std::optional<qint64> accountKey)
{
    TRY_ASSIGN(const auto file, Version2File::open(path, account.path));
    TRY_ASSIGN(const auto store, EntryStore::open(account));
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(auto sources, file->accounts());
    if (accountKey)
        sources.removeIf([&accountKey](const Version2Account &source) { return source.key != accountKey; });
    return forEachOldAccount(
        sources, progress, [&](const Version2Account &source, const Progress &part) -> Result<void> {
            TRY_ASSIGN(CarriedAccount carried, file->convert(source, partOf(part, 0, readingShare)));
            KnownDefinitions(trackers).complete(carried.records);
            carried.isBackup |= accountKey.has_value();
            TRY(carryAccount(target, std::move(carried), partOf(part, readingShare, 1)));
            return {};
        });
}

Result<void> dropRecordsConvertedElsewhere(const ProfilePaths &paths, AccountId source, AccountId target)
{
    // Each conversion by 3.0 has added a setting with its feed and its position in that feed.
    TRY_ASSIGN(const auto reader, RecordReader::open(paths.database(target)));
    TRY_ASSIGN(
        const auto marks,
        reader->records(Query(settingCollection().name).where(u"name"_s, Query::Equal, u"converted"_s)));
    if (marks.isEmpty())
        return {};
    const auto file = Version2File::open(oldDatabasePath(paths), paths.databasePath());
    if (!file) // The user is then asked about each difference.
        return {};
    TRY_ASSIGN(const auto known, AccountManager(paths.database()).serverAccounts());
    TRY_ASSIGN(const auto oldAccounts, (*file)->accounts());
    const auto upgraded = std::ranges::find(known, source, &Account::id);
    if (upgraded == known.end())
        return {};
    const auto old = std::ranges::find(oldAccounts, upgraded->serverAccountId, &Version2Account::id);
    if (old == oldAccounts.end())
        return {};
    TRY_ASSIGN(const Version2Position position, (*file)->position(*old));
    const bool isCovered = std::ranges::any_of(marks, [&position](const Record &mark) {
        const auto value = mark.fields.get<QString>(u"value"_s);
        return value.section(u' ', 0, 0) == position.feed &&
               value.section(u' ', 1).toLongLong() >= position.knownUpTo;
    });
    return isCovered ? dropCarriedRecords(paths.database(source)) : Result<void>();
}

} // namespace daybook
