#include "app/profile/automaticbackup.h"

#include "sync/internal/filesystem.h"

#include <DaybookSync/Backup>

#include <QCryptographicHash>
#include <QDir>
#include <QRegularExpression>
#include <QSettings>
#include <QSysInfo>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView backupFolderKey("folder");
constexpr QLatin1StringView backupSuccessKey("last-success");
constexpr QLatin1StringView backupFailuresKey("failures");
constexpr QLatin1StringView backupStampKey("change-stamp");
/// A drive that is unplugged for a short time causes no warning. Unlike a duration, a count needs no clock.
constexpr int toleratedBackupFailures = 2;

QString fileNameHash(const QString &text)
{
    return QString::fromLatin1(
        QCryptographicHash::hash(text.toUtf8(), QCryptographicHash::Sha256).toHex().left(12));
}

Error backupFolderError(const QString &path)
{
    return {ErrorKind::InvalidArgument, u"cannot write to the folder %1"_s.arg(path), backupcode::unwritable};
}

/// Creates the folder \p path, but not its parents.
Result<void> createBackupFolder(const QString &path)
{
    if (QFileInfo(path).isDir() || (QDir().mkdir(path) && syncFolder(QFileInfo(path).path())))
        return {};
    return backupFolderError(path);
}

} // namespace

AutomaticBackup::AutomaticBackup(ProfilePaths paths, Account account)
    : m_paths(std::move(paths)),
      m_account(std::move(account))
{
}

AutomaticBackupStatus AutomaticBackup::status() const
{
    const QSettings settings(settingsPath(), QSettings::IniFormat);
    AutomaticBackupStatus result;
    result.folder = settings.value(backupFolderKey).toString();
    if (settings.contains(backupSuccessKey))
        result.lastSuccessAt = fromEpochMilliseconds(settings.value(backupSuccessKey).toLongLong());
    const int toleratedFailures = result.lastSuccessAt ? toleratedBackupFailures : 0;
    result.isFailing = settings.value(backupFailuresKey).toInt() > toleratedFailures;
    result.isUndecided = !m_account.isLocalOnly() && !settings.contains(backupFolderKey) &&
                         !AutomaticBackup(m_paths, {}).status().folder.isEmpty();
    return result;
}

Result<void> AutomaticBackup::setFolder(const QString &folder) const
{
    QSettings settings(settingsPath(), QSettings::IniFormat);
    settings.clear();
    settings.setValue(backupFolderKey, folder);
    settings.sync();
    if (settings.status() == QSettings::AccessError)
        return Error{ErrorKind::StoreReadOnly, u"cannot write %1"_s.arg(settingsPath())};
    return {};
}

Result<void> AutomaticBackup::removeSetting() const
{
    if (QFile::exists(settingsPath()) && !QFile::remove(settingsPath()))
        return Error{ErrorKind::StoreReadOnly, u"cannot remove %1"_s.arg(settingsPath())};
    return {};
}

Result<void> AutomaticBackup::update(Instant now) const
{
    QSettings settings(settingsPath(), QSettings::IniFormat);
    if (settings.value(backupFolderKey).toString().isEmpty())
        return {};
    const Result<void> result = writeIfDue(settings, now);
    const int failures = result ? 0 : settings.value(backupFailuresKey).toInt() + 1;
    settings.setValue(backupFailuresKey, failures);
    return result;
}

QString AutomaticBackup::settingsPath() const
{
    return u"%1/automatic-backup-%2.ini"_s.arg(m_paths.path(), fileNameHash(m_account.serverAccountId));
}

QString AutomaticBackup::ownFolder() const
{
    const QString folder = QSettings(settingsPath(), QSettings::IniFormat).value(backupFolderKey).toString();
    if (folder.isEmpty())
        return {};
    // The name identifies the computer, the database and the account. A stored id would be copied with the
    // data folder.
    static const QRegularExpression unsafe(u"\\W+"_s, QRegularExpression::UseUnicodePropertiesOption);
    const QString id = fileNameHash(QString::fromLatin1(QSysInfo::machineUniqueId()) +
                                    foldPathCase(m_paths.databasePath()) + m_account.serverAccountId);
    QString name = u"%1-%2-%3"_s.arg(QSysInfo::machineHostName().left(32), m_account.username.left(32), id);
    return QDir(folder).filePath("Daybook Backups/"_L1 + name.replace(unsafe, u"-"_s));
}

Result<void> AutomaticBackup::writeIfDue(QSettings &settings, Instant now) const
{
    // The mount point of an unplugged drive can be an ordinary, empty folder. The parent folder identifies
    // the drive, so it is created only for the first backup.
    const QString ownPath = ownFolder();
    if (!settings.contains(backupSuccessKey))
        TRY(createBackupFolder(QFileInfo(ownPath).path()));
    TRY(createBackupFolder(ownPath));

    TRY_ASSIGN(const auto stamp, writeRotatingBackup(m_paths.database(m_account.id), ownPath,
                                                     settings.value(backupStampKey).toString(), now));
    if (!stamp)
        return {};
    settings.setValue(backupStampKey, *stamp);
    settings.setValue(backupSuccessKey, toEpochMilliseconds(now));
    return {};
}

} // namespace daybook
