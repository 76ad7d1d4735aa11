#include "sync/storage/maintenance/backup.h"

#include "sync/core/result.h"
#include "sync/internal/protocol/fieldcodec.h"
#include "sync/record/fieldsjson.h"
#include "sync/storage/maintenance/dailysnapshot_p.h"
#include "sync/storage/mutations/mutationwriter.h"
#include "sync/storage/sql/connection.h"
#include "sync/storage/sql/sqlerror.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/accountrepository.h"
#include "sync/storage/tables/localownership.h"
#include "sync/storage/tables/opendatabase.h"

#include <QElapsedTimer>
#include <QFileInfo>
#include <QTemporaryDir>
#include <QThread>
#include <QtEndian>

#include <algorithm>
#include <array>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

Error backupError(QLatin1StringView code, const QString &detail)
{
    return {ErrorKind::InvalidArgument, detail, code};
}

Error invalidBackupError(const QString &path, const QString &problem)
{
    return backupError(backupcode::invalid,
                       u"The file %1 %2. Nothing was changed. Choose another file"_s.arg(path, problem));
}

/// Converts an error from the copy of the backup at \p path, so that it does not blame the user's database.
Error toBackupError(const Error &error, const QString &path)
{
    if (error.code == storecode::tooOld)
        return backupError(storecode::tooOld,
                           u"The file %1 has the format of an earlier version"_s.arg(path));
    switch (error.kind) {
    case ErrorKind::StoreTooNew:
        return backupError(
            backupcode::tooNew,
            u"The file %1 was written by a newer version of the application. Install the latest version"_s
                .arg(path));
    case ErrorKind::DiskFull:
    case ErrorKind::StoreReadOnly:
    case ErrorKind::StoreUnavailable: return error;
    default: return invalidBackupError(path, u"is truncated or damaged"_s);
    }
}

/// Returns true if \p path is the database or one of its WAL files.
bool isDatabaseFile(const QString &path, const QString &databasePath)
{
    return std::ranges::any_of(std::array{""_L1, "-wal"_L1, "-shm"_L1}, [&](QLatin1StringView suffix) {
        return QFileInfo::exists(path) && QFileInfo(path) == QFileInfo(databasePath + suffix);
    });
}

Result<void> checkPages(Connection &connection, QLatin1StringView database)
{
    TRY_ASSIGN(const QString result,
               selectOne(connection, u"PRAGMA %1.quick_check(1)"_s.arg(database), readText));
    return result == "ok"_L1 ? Result<void>() : corruptRowError(result);
}

Result<qint64> liveRecordCount(Connection &connection, const Schema &schema, AccountId account)
{
    return selectOne(connection,
                     u"SELECT count(*) FROM %1 WHERE account_id = ? AND deleted = 0"_s.arg(
                         allRecordsSql(schema, u"account_id, deleted"_s)),
                     readNumber, account);
}

/// Creates all objects of \p type, which is TABLE or INDEX, in the attached database `backup`.
Result<void> copyDefinitions(Connection &connection, QLatin1StringView type)
{
    TRY_ASSIGN(
        auto definitions,
        selectAll(connection,
                  u"SELECT sql FROM main.sqlite_schema WHERE type = lower(?) AND name NOT GLOB 'sqlite_*'"_s,
                  readText, type));
    for (QString &sql : definitions) // SQLite normalizes the text before the name.
        TRY(execute(connection, sql.insert(sql.indexOf(type) + type.size(), " backup."_L1)));
    return {};
}

/// Copies the rows of \p account into the attached database `backup`.
Result<void> copyAccountRows(Connection &connection, AccountId account)
{
    TRY_ASSIGN(const auto tables,
               selectAll(connection,
                         u"SELECT t.name FROM sqlite_schema t, pragma_table_info(t.name) c "
                         "WHERE t.type = 'table' AND t.name <> 'accounts' AND c.name = 'account_id'"_s,
                         readText));
    // A damaged index could hide rows.
    const QString copy = u"INSERT INTO backup.\"%1\" SELECT * FROM main.\"%1\" NOT INDEXED WHERE %2"_s;
    for (const QString &table : tables)
        TRY(execute(connection, copy.arg(table, "account_id = ?"_L1), account));
    // Every database has the local-only account.
    TRY(execute(connection, copy.arg("accounts"_L1, "account_id = ? OR server_origin = ''"_L1), account));
    TRY(execute(connection, copy.arg("collections"_L1, "true"_L1)));
    TRY(execute(connection, copy.arg("meta"_L1, "key IN ('install_id', ?)"_L1), localPeriodKey));
    return execute(connection, u"INSERT INTO backup.meta VALUES (?, ?)"_s, backupAccountKey,
                   QString::number(account.key()));
}

/// Writes the backup to the empty file \p path, and returns the number of records. Closes \p connection,
/// which releases the file and rolls back after a failure.
Result<qint64> fillBackup(std::unique_ptr<Connection> connection, const Schema &schema, AccountId account,
                          const QString &path, const Progress &progress)
{
    TRY_ASSIGN(const int version, connection->userVersion());
    TRY(execute(*connection, u"ATTACH ? AS backup"_s, path));
    for (const QString &sql :
         {u"PRAGMA foreign_keys = OFF"_s, u"PRAGMA backup.journal_mode = MEMORY"_s,
          u"PRAGMA backup.synchronous = FULL"_s, u"PRAGMA backup.auto_vacuum = INCREMENTAL"_s})
        TRY(execute(*connection, sql));
    // A Transaction would also lock the source for writing.
    TRY_ASSIGN(const auto snapshot, ReadTransaction::begin(*connection));
    TRY(execute(*connection, u"PRAGMA backup.application_id = %1"_s.arg(storeApplicationId)));
    TRY(execute(*connection, u"PRAGMA backup.user_version = %1"_s.arg(version)));
    TRY(copyDefinitions(*connection, "TABLE"_L1));
    TRY(copyAccountRows(*connection, account));
    TRY(progress.report({.fraction = 0.3}));
    TRY(copyDefinitions(*connection, "INDEX"_L1));
    TRY(progress.report({.fraction = 0.7}));
    TRY_ASSIGN(const qint64 count, liveRecordCount(*connection, schema, account));
    TRY(execute(*connection, u"COMMIT"_s));
    TRY(checkPages(*connection, "backup"_L1));
    return count;
}

/// Copies the backup at \p path to \p copyPath. Checks the header first, because a wrong file may be large.
/// See https://www.sqlite.org/fileformat.html for the offsets.
Result<void> copyBackupFile(const QString &path, const QString &copyPath)
{
    QFile file(path);
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly))
        return backupError(backupcode::unreadable,
                           u"Cannot read %1. Check the name and the permissions of the file"_s.arg(path));
    const QByteArray header = file.read(100);
    if (file.error() != QFileDevice::NoError)
        return fileAccessError(file.errorString(), 0);
    if (header.isEmpty())
        return invalidBackupError(path, u"is empty"_s);
    if (header.size() < 100 || !header.startsWith("SQLite format 3") ||
        qFromBigEndian<qint32>(header.constData() + 68) != storeApplicationId)
        return invalidBackupError(path, u"is not a Daybook backup"_s);
    // SQLite detects missing pages, but fills an incomplete last page with zeros.
    if (const int pageSize = qFromBigEndian<quint16>(header.constData() + 16);
        pageSize == 0 || file.size() % pageSize != 0)
        return invalidBackupError(path, u"is truncated or damaged"_s);
    // In a copied data folder, the WAL holds the latest changes.
    for (const auto suffix : {""_L1, "-wal"_L1}) {
        QFile source(path + suffix);
        TRY_ASSIGN(const bool exists, fileExists(source.fileName()));
        if (exists && !(source.copy(copyPath + suffix) &&
                        QFile::setPermissions(copyPath + suffix, QFile::ReadOwner | QFile::WriteOwner)))
            return Error{ErrorKind::StoreUnavailable,
                         u"cannot copy %1 to the data folder (%2); check the free space"_s.arg(
                             source.fileName(), source.errorString())};
    }
    return {};
}

/// Restores the records of one backup into the account of a StoreContext.
class RestoreRun
{
public:
    RestoreRun(StoreContext &target, const RestoreRequest &request, const Progress &progress)
        : m_target(target),
          m_request(request),
          m_progress(progress)
    {
    }

    Result<RestoreReport> run(const QString &copyPath)
    {
        TRY(copyBackupFile(m_request.path, copyPath));
        if (const auto opened = openBackup(copyPath); !opened)
            return opened.error().kind == ErrorKind::InvalidArgument && !opened.error().code.isEmpty()
                       ? opened.error()
                       : toBackupError(opened.error(), m_request.path);
        // The preview also validates all records, so an invalid record cannot interrupt the writing.
        TRY_ASSIGN(const RestoreReport preview, processRecords(false));
        return m_request.isPreview ? preview : processRecords(true);
    }

private:
    Result<void> openBackup(const QString &copyPath)
    {
        TRY_ASSIGN(m_backup, openDatabaseCopy(copyPath, m_target.schema));
        TRY(checkPages(*m_backup, "main"_L1));
        const AccountRepository accounts(*m_backup);
        TRY_ASSIGN(QList<Account> candidates, accounts.serverAccounts());
        // A snapshot is available to every user of the data folder, so the accounts of other users are never
        // read. The address is not compared, because the server may have moved. The same username with
        // another id can be an account that was created again after the server lost its database.
        const auto isTarget = [this](const Account &account) {
            return account.serverAccountId == m_target.account.serverAccountId;
        };
        candidates.removeIf([&](const Account &account) {
            return !isTarget(account) &&
                   account.username.compare(m_target.account.username, Qt::CaseInsensitive) != 0;
        });
        std::stable_partition(candidates.begin(), candidates.end(), isTarget);
        TRY_ASSIGN(const Account localOnly, accounts.localOnly());
        candidates.append(localOnly);
        // A backup was handed over by its owner, like an export.
        TRY_ASSIGN(const auto owner, selectFirst(*m_backup, u"SELECT value FROM meta WHERE key = ?"_s,
                                                 readNumber, backupAccountKey));
        if (owner) {
            TRY_ASSIGN(const Account account, accounts.byId(AccountId(*owner)));
            candidates.append(account);
        }
        for (const Account &candidate : std::as_const(candidates)) {
            m_source = candidate;
            TRY_ASSIGN(m_recordCount, liveRecordCount(*m_backup, m_target.schema, m_source.id));
            if (m_recordCount == 0)
                continue;
            if (m_source.isLocalOnly())
                return excludeOtherUsers(owner && m_request.lostIds.isEmpty());
            if (isTarget(m_source) || m_request.allowsOtherAccount)
                return {};
            return backupError(backupcode::otherAccount,
                               u"The file %1 is a backup of another account, %2 at %3"_s.arg(
                                   m_request.path, m_source.username, m_source.serverOrigin));
        }
        return backupError(
            backupcode::noRecords,
            u"The file %1 contains no data of the current account. Sign in to the account that it "
            "belongs to, or choose another file"_s.arg(m_request.path));
    }

    Result<void> excludeOtherUsers(bool isBackup)
    {
        if (isBackup && m_request.allowsOtherAccount)
            return {};
        TRY_ASSIGN(m_excludedIds, localRecordsOfOtherUsers(*m_target.connection, *m_backup, m_target.schema,
                                                           m_target.account.id));
        if (!isBackup || m_excludedIds.isEmpty())
            return {};
        return backupError(
            backupcode::otherAccount,
            u"The records in the file %1 have been moved to another account"_s.arg(m_request.path));
    }

    Result<RestoreReport> processRecords(bool shouldWrite)
    {
        RestoreReport report{m_source};
        m_matchedCount = 0;
        TRY_ASSIGN(const qint64 existingCount,
                   liveRecordCount(*m_target.connection, m_target.schema, m_target.account.id));
        TRY_ASSIGN(const auto tables,
                   RecordTable(*m_backup, m_target.schema, m_source.id).tablesInCopyOrder());
        for (const CollectionTable &table : tables) {
            for (RecordId lastId;;) {
                const auto batch = readBatch(table, lastId);
                if (!batch)
                    return toBackupError(batch.error(), m_request.path);
                if (batch->isEmpty())
                    break;
                lastId = batch->last().id;
                const qint64 doneCount = report.added + report.changed + report.unchanged + report.skipped +
                                         report.ofOtherAccount + report.differences.size();
                // Validation takes only a small part of the time of a restore.
                TRY(m_progress.report({.fraction = shouldWrite || m_request.isPreview
                                                       ? double(doneCount) / double(m_recordCount)
                                                       : 0}));
                TRY(shouldWrite ? writeBatch(*batch, report) : processBatch(nullptr, *batch, report));
            }
        }
        report.notInBackup = std::max<qint64>(0, existingCount - m_matchedCount);
        return report;
    }

    Result<QList<Record>> readBatch(const CollectionTable &table, const RecordId &after) const
    {
        const auto readRecord = [&table](const Statement &row) -> Result<Record> {
            TRY_ASSIGN(Record record, table.readRecord(row));
            TRY_ASSIGN(record.fields, prepareFields(record.collection, record.fields));
            if (record.id.isNull())
                return corruptRowError(u"a record has no id"_s);
            return record;
        };
        return selectAll(*m_backup,
                         u"SELECT %1 FROM %2 WHERE account_id = ? AND local_id > ? AND +deleted = 0 "
                         "ORDER BY local_id LIMIT ?"_s.arg(table.storedColumns(), table.name()),
                         readRecord, m_source.id, after, qint64(recordsPerTransaction));
    }

    Result<void> writeBatch(const QList<Record> &batch, RestoreReport &report)
    {
        QElapsedTimer timer;
        timer.start();
        TRY(runInTransaction(*m_target.connection, [&](Transaction &transaction) {
            return processBatch(&transaction, batch, report);
        }));
        // Leave the write lock free half of the time, for saves and the sync service.
        QThread::usleep(static_cast<unsigned long>(timer.nsecsElapsed() / 1000));
        return {};
    }

    /// Counts the records of \p batch in \p report. Also restores them unless \p transaction is null.
    Result<void> processBatch(Transaction *transaction, const QList<Record> &batch, RestoreReport &report)
    {
        for (const Record &record : batch) {
            if (!m_request.lostIds.isEmpty() && !m_request.lostIds.contains(record.id))
                continue;
            if (m_excludedIds.contains(record.id)) {
                ++report.ofOtherAccount;
                continue;
            }
            TRY(processRecord(transaction, record, report));
        }
        return {};
    }

    Result<void> processRecord(Transaction *transaction, const Record &record, RestoreReport &report)
    {
        const Collection &collection = record.collection;
        TRY_ASSIGN(const auto stored, m_target.records.find(record.id));
        const bool exists = stored && !stored->deleted;
        m_matchedCount += exists ? 1 : 0;
        const Fields fields = exists ? restoredFields(record, *stored) : record.fields;
        if (exists && stored->fields == fields) {
            ++report.unchanged;
            return {};
        }
        if (stored &&
            (stored->sync.state == SyncState::Conflict || stored->collection.name != collection.name)) {
            ++report.skipped;
            return {};
        }
        TRY_ASSIGN(const bool isDifference, stored ? Result<bool>(true) : wasDeleted(record.id));
        if (isDifference && !m_request.isSelected(record.id) && m_request.lostIds.isEmpty()) {
            report.differences.append(
                {{collection, record.id, fields}, exists ? std::optional(stored->fields) : std::nullopt});
            return {};
        }
        ++(isDifference ? report.changed : report.added);
        if (!transaction)
            return {};
        return exists ? editRecord(*transaction, record, *stored, fields)
                      : addRecord(*transaction, record, stored);
    }

    Fields restoredFields(const Record &record, const Record &stored) const
    {
        // The user cannot see undescribed fields, so an existing record keeps them.
        const Fields fields = record.collection.withUnknownFields(record.fields, stored.fields);
        return m_request.restoredFields && fields != stored.fields ? m_request.restoredFields(fields, stored)
                                                                   : fields;
    }

    /// Returns true if the account has had the missing record \p id. In the local-only account, most
    /// deletions leave only a revision.
    Result<bool> wasDeleted(const RecordId &id) const
    {
        TRY_ASSIGN(const auto tombstone, m_target.records.tombstone(id));
        TRY_ASSIGN(const auto revisions, m_target.revisions.revisionsOf(id, 1));
        return tombstone || !revisions.isEmpty();
    }

    /// Changes \p stored to \p fields, the fields of \p record.
    Result<void> editRecord(Transaction &transaction, const Record &record, const Record &stored,
                            const Fields &fields)
    {
        RecordEdit edit{record.id, stored.fields, serverVersion(stored), fields};
        if (!m_request.lostIds.isEmpty() && existsOnServer(record.server)) {
            edit.base = record.collection.withUnknownFields(record.server->fields, stored.fields);
            edit.baseVersion = record.server->version;
            // The merge may have another result. The revision shows that the state is no longer lost.
            TRY(m_target.revisions.append(transaction, record, RevisionReason::Merged, m_target.clock.now()));
        }
        TRY(MutationWriter(m_target).edit(transaction, edit));
        return {};
    }

    /// Adds \p record, which is missing or has the pending deletion \p deleted.
    Result<void> addRecord(Transaction &transaction, const Record &record, std::optional<Record> deleted)
    {
        MutationWriter writer(m_target);
        if (!deleted) {
            TRY_ASSIGN(deleted, m_target.records.insertFromTombstone(transaction, record.collection,
                                                                     record.id, record.fields));
        }
        if (!deleted) // The server may have the record, if this device has not pulled it yet.
            return writer.add(transaction, record.collection, record.id, record.fields, RecordOrigin::Copied);
        TRY_ASSIGN(const auto pending, writer.pendingOperations(record.id));
        Mutation mutation{record.fields, deleted->fields, serverVersion(*deleted)};
        mutation.isUndo = true;
        return writer.write(transaction, *deleted, mutation, pending);
    }

    StoreContext &m_target;
    const RestoreRequest &m_request;
    const Progress &m_progress;
    std::unique_ptr<Connection> m_backup; ///< the migrated copy of the file
    Account m_source;
    QSet<RecordId> m_excludedIds;
    qint64 m_recordCount = 0;  ///< of m_source
    qint64 m_matchedCount = 0; ///< records of the backup that exist in the target account
};

/// Returns a text that changes when a record of \p account is added, edited or deleted. The text is empty if
/// the account has neither records nor revisions.
Result<QString> changeStamp(Connection &connection, const Schema &schema, AccountId account)
{
    TRY_ASSIGN(const qint64 count, liveRecordCount(connection, schema, account));
    // Each edit and each deletion adds a revision.
    return selectOne(connection,
                     u"SELECT nullif(printf('%d %d %d', ?, max(history_id), max(replaced_at)), '0 0 0') "
                     "FROM record_history WHERE account_id = ?"_s,
                     readText, count, account);
}

} // namespace

Result<qint64> writeBackup(const DatabaseHandle &database, const QString &path, const Progress &progress)
{
    TRY_ASSIGN(auto connection, openDatabase(database.path, database.schema));
    if (isDatabaseFile(path, database.path))
        return backupError(backupcode::unwritable,
                           u"The file %1 is the database that is in use. Choose another name"_s.arg(path));
    qint64 count = 0;
    const auto written = writeDatabaseFile(path, [&](const QString &file) -> Result<void> {
        TRY_ASSIGN(count,
                   fillBackup(std::move(connection), database.schema, database.account, file, progress));
        return {};
    });
    if (written)
        return count;
    const Error &error = written.error();
    if (error.kind == ErrorKind::Canceled || error.kind == ErrorKind::StoreCorrupt ||
        error.code == storecode::ioError)
        return error;
    return backupError(
        backupcode::unwritable,
        u"Cannot write %1. Check the permissions and the free space, or choose another location"_s.arg(path));
}

Result<std::optional<QString>> writeRotatingBackup(const DatabaseHandle &database, const QString &folder,
                                                   const QString &stamp, Instant now)
{
    const RotatingFolder backups(folder);
    TRY_ASSIGN(const auto connection, openDatabase(database.path, database.schema));
    TRY_ASSIGN(const QString currentStamp, changeStamp(*connection, database.schema, database.account));
    if (!backups.isDailyCopyDue(now) && currentStamp == stamp)
        return std::optional<QString>();
    if (currentStamp.isEmpty() &&
        !backups.copies().isEmpty()) // After a loss, the newest backup must not be empty.
        return std::optional<QString>();
    TRY(backups.removePartialFiles());
    TRY(backups.add(*connection, now, Snapshot::Reason::Daily, [&](const QString &path) -> Result<void> {
        TRY(writeBackup(database, path, {}));
        return {};
    }));
    return std::optional(currentStamp);
}

Result<RestoreReport> restoreBackup(const DatabaseHandle &database, const RestoreRequest &request,
                                    const Progress &progress)
{
    TRY_ASSIGN(const auto target, StoreContext::open(database));
    if (isDatabaseFile(request.path, database.path))
        return invalidBackupError(request.path, u"is the database that is in use"_s);
    TRY_ASSIGN(const auto scratch, createScratchFolder(database.path));
    return RestoreRun(*target, request, progress).run(scratch->filePath(u"copy"_s));
}

} // namespace daybook
