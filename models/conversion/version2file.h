#pragma once

#include <DaybookSync/CarriedRecords>
#include <DaybookSync/Progress>

#include <QCoreApplication>
#include <QSqlDatabase>

#include <memory>

class QTemporaryDir;

namespace daybook {

/// An account that has records in a Version2File.
struct Version2Account
{
    qint64 key = 0;          ///< identifies the account within the file
    QString id = {};         ///< the id on its server, or the id of the period of local entries
    QString username = {};   ///< of the owner; empty for local entries that no account owns
    bool isSignedIn = false; ///< the owner was signed in
    qint64 entryCount = 0;
    QString changeStamp = {}; ///< changes when a record is added, edited or deleted
};

/// The position of a device in the change feed of its 2.0 server.
struct Version2Position
{
    QString feed = {};     ///< identifies the account and the server's epoch; empty without a server
    qint64 pulledUpTo = 0; ///< the device has all changes up to this number
    qint64 knownUpTo = 0;  ///< the device has no synced state with a higher number
};

/// Reads a database, snapshot or backup of Daybook 2.0. Use it only in the thread that opened it.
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

    Result<QList<Version2Account>> accounts() const;
    Result<bool> isBackup() const;
    /// Returns true if the local entries of \p account, which is from an earlier copy, were moved to an
    /// account.
    Result<bool> hasAdopted(const Version2Account &account) const;
    Result<Version2Position> position(const Version2Account &account) const;
    /// Returns the records and tombstones of \p account in the format of 2.0.
    Result<QList<CarriedRecord>> records(const Version2Account &account, const Progress &progress) const;

private:
    Version2File(QString path, std::unique_ptr<QTemporaryDir> folder);

    Result<void> openCopy();
    Error fileError(const QString &text) const;
    Error damageError() const;
    Result<void> forEachRow(const QString &sql, const QVariant &parameter,
                            const std::function<Result<void>(const QSqlQuery &)> &visit) const;
    Result<QVariant> selectValue(const QString &sql, const QVariant &parameter = {}) const;
    Result<Collection> layoutOf(const QString &name) const;
    Result<QList<CarriedRecord>> readTable(const QString &name, qint64 account,
                                           const Progress &progress) const;

    QString m_path;
    std::unique_ptr<QTemporaryDir> m_folder;
    QSqlDatabase m_database;
};

} // namespace daybook
