#pragma once

#include <DaybookSync/CarriedRecords>

#include <QCoreApplication>
#include <QSqlDatabase>

#include <memory>

class QTemporaryDir;

namespace daybook {

/// An account of a Version2File.
struct Version2Account
{
    qint64 key = 0;  ///< identifies the account within the file
    QString id = {}; ///< the id on its server, or the id of the period of local entries
    /// The owner of the records. During an unfinished move, the local entries belong to its target.
    Account owner = {};
    qint64 entryCount = 0;
    QString changeStamp = {}; ///< changes when a record is added, edited or deleted
    bool isRemoved = false;   ///< the user has removed its data, but that was interrupted
};

/// The position of a device in the change feed of its server.
struct Version2Position
{
    QString feed = {};    ///< identifies the account and the server's epoch; empty without a server
    qint64 knownUpTo = 0; ///< the device has no synced state with a higher number
};

/// Reads a database, snapshot or backup of Daybook 0.1, 1.0 or 2.0 in the form of 2.0. Use it only in the
/// thread that opened it.
///
/// A problem with the file is reported with the code `FILE_ERROR` and translated sentences.
class Version2File
{
    Q_DECLARE_TR_FUNCTIONS(Version2File)

public:
    /// Opens a private copy of \p path, because SQLite modifies the WAL even for a reader. The copy is next
    /// to the database at \p databasePath.
    static Result<std::unique_ptr<Version2File>> open(const QString &path, const QString &databasePath);
    ~Version2File();
    Q_DISABLE_COPY_MOVE(Version2File)

    /// Erases the accounts with \p keys from the file at \p path, which its own release can still open.
    static Result<void> eraseAccounts(const QString &path, const QList<qint64> &keys);

    /// Returns the accounts, most recent sign-in first. The local-only account is last.
    Result<QList<Version2Account>> accounts() const;
    Result<Version2Position> position(const Version2Account &account) const;
    /// Returns the ids of the entries of \p account, and of its deleted entries that have a revision.
    Result<QList<RecordId>> entryIds(const Version2Account &account) const;

    /// Receives the fields of a local entry before and after its conversion, and its old id.
    using EntryHandler = std::function<void(const RecordId &, const Fields &, const Fields &)>;
    /// Returns the complete \p account, converted for daybookSchema().
    Result<CarriedAccount> convert(const Version2Account &account, const Progress &progress,
                                   const EntryHandler &onEntry = {}) const;

private:
    using RowVisitor = std::function<Result<void>(const QSqlQuery &)>;
    using RecordVisitor = std::function<Result<void>(CarriedRecord)>;

    Version2File(QString path, std::unique_ptr<QTemporaryDir> folder);

    Result<void> openCopy();
    Result<void> prepareCopy() const;
    Error fileError(const QString &text) const;
    Error copyError() const;
    Error damageError() const;
    Result<void> forEachRow(const QString &sql, const QVariant &parameter, const RowVisitor &visit) const;
    Result<QVariant> selectValue(const QString &sql, const QVariant &parameter = {}) const;
    Result<Collection> layoutOf(const QString &name) const;
    Result<void> forEachRecord(const QString &collection, qint64 account, const RecordVisitor &visit) const;
    Result<void> forEachTombstone(qint64 account, const RecordVisitor &visit) const;
    Result<QList<CarriedRevision>> revisions(qint64 account) const;
    Result<CarriedAccount> accountState(const Version2Account &account) const;

    QString m_path;
    std::unique_ptr<QTemporaryDir> m_folder;
    QSqlDatabase m_database;
};

} // namespace daybook
