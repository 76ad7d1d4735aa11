#include "app/profile/conversion.h"

#include "app/profile/automaticbackup.h"
#include "models/calendar/accountsettings.h"
#include "models/conversion/version2records.h"

#include <DaybookSync/AccountManager>
#include <DaybookSync/FieldsJson>
#include <DaybookSync/RecordReader>
#include <DaybookSync/SnapshotFolder>

#include <QCryptographicHash>
#include <QDir>
#include <QSettings>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView erasureOfferKey("erasure-offer");
/// A recovery has kept these files. They can have entries of any account, and are never converted.
constexpr QLatin1StringView version2DamagedFiles("daybook-damaged-*");

QString version2DatabasePath(const ProfilePaths &paths) { return paths.path() + "/daybook.sqlite"_L1; }
QString conversionStatePath(const ProfilePaths &paths) { return paths.path() + "/conversion.ini"_L1; }

/// The state outlasts the removal of an account, so it contains no ids.
QString accountDigest(const QString &id)
{
    return QString::fromLatin1(QCryptographicHash::hash(id.toUtf8(), QCryptographicHash::Sha256).toHex());
}

QString destinationKey(const Version2Account &source) { return accountDigest(source.id) + "/destination"_L1; }
QString convertedStampKey(const Version2Account &source)
{
    return accountDigest(source.id) + u"/converted-%1"_s.arg(source.key);
}

QString readConversionState(const ProfilePaths &paths, const QString &key)
{
    return QSettings(conversionStatePath(paths), QSettings::IniFormat).value(key).toString();
}

Result<void> writeConversionState(const ProfilePaths &paths, const QString &key, const QString &value)
{
    QSettings state(conversionStatePath(paths), QSettings::IniFormat);
    state.setValue(key, value);
    state.sync();
    if (state.status() == QSettings::AccessError)
        return Error{ErrorKind::StoreReadOnly, u"cannot write %1"_s.arg(state.fileName())};
    return {};
}

Result<std::unique_ptr<Version2File>> openVersion2File(const ProfilePaths &paths, const QString &path)
{
    return Version2File::open(path.isEmpty() ? version2DatabasePath(paths) : path, paths.databasePath());
}

bool keepsUsername(const Conversion &conversion)
{
    return conversion.source.username.compare(conversion.destination.username, Qt::CaseInsensitive) == 0;
}

Conversion::Status statusInDataFolder(const ProfilePaths &paths, const Conversion &conversion)
{
    using enum Conversion::Status;
    const Version2Account &source = conversion.source;
    if (readConversionState(paths, convertedStampKey(source)) == source.changeStamp)
        return Finished;
    if (const QString recorded = readConversionState(paths, destinationKey(source)); !recorded.isEmpty())
        return recorded == accountDigest(conversion.destination.serverAccountId) ? Ready : Denied;
    if (source.isSignedIn || source.username.isEmpty())
        return keepsUsername(conversion) ? Ready : NeedsConsent;
    return keepsUsername(conversion) ? NeedsConsent : Denied;
}

/// Returns true if an account may own the local entries of \p source.
bool mayBeAdopted(const ProfilePaths &paths, const Version2Account &source)
{
    if (!readConversionState(paths, destinationKey(source)).isEmpty())
        return true;
    const auto database = openVersion2File(paths, {});
    const auto isAdopted = database ? (*database)->hasAdopted(source) : database.error();
    return isAdopted && *isAdopted;
}

/// Follows restoreBackup(): a backup was handed over by its owner, but every user of a data folder has its
/// snapshots.
Conversion::Status statusInChosenFile(const ProfilePaths &paths, const Conversion &conversion, bool isBackup)
{
    using enum Conversion::Status;
    const bool isLocal = conversion.source.username.isEmpty();
    if (isLocal && !mayBeAdopted(paths, conversion.source))
        return Ready;
    const bool isOwnAccount = !isLocal && keepsUsername(conversion);
    if (isBackup || isOwnAccount)
        return NeedsConsent;
    return Denied;
}

/// The account has a new id, so its automatic backup would otherwise stop unnoticed.
Result<void> continueAutomaticBackup(const ProfilePaths &paths, const Conversion &conversion)
{
    Account previous = conversion.destination;
    previous.serverAccountId = conversion.source.id;
    const QString folder = AutomaticBackup(paths, previous).status().folder;
    const AutomaticBackup backup(paths, conversion.destination);
    const bool shouldContinue =
        keepsUsername(conversion) && !folder.isEmpty() && backup.status().folder.isEmpty();
    return shouldContinue ? backup.setFolder(folder) : Result<void>();
}

/// Appends an account setting that states how much of the old feed has been converted. If another device has
/// converted all that this device has synced, marks those \p records as superseded by any state that the
/// account has.
Result<void> applyFeedPosition(const DatabaseHandle &database, const Version2Position &position,
                               QList<CarriedRecord> &records)
{
    if (position.feed.isEmpty())
        return {};
    const QString name = u"converted"_s;
    TRY_ASSIGN(const auto reader, RecordReader::open(database));
    TRY_ASSIGN(const auto earlier,
               reader->records(Query(settingCollection().name).where(u"name"_s, Query::Equal, name)));
    const bool isCovered = std::ranges::any_of(earlier, [&position](const Record &setting) {
        const auto value = setting.fields.get<QString>(u"value"_s);
        return value.section(u' ', 0, 0) == position.feed &&
               value.section(u' ', 1).toLongLong() >= position.knownUpTo;
    });
    for (CarriedRecord &record : records) {
        if (isCovered && record.local == record.server)
            record.relation = CarriedRecord::Relation::Original;
    }
    const Fields setting{{u"name"_s, name},
                         {u"value"_s, u"%1 %2"_s.arg(position.feed).arg(position.pulledUpTo)}};
    if (!isCovered)
        records.append({settingCollection().name, RecordId::derived({}, encodeFields(setting)), setting,
                        setting, CarriedRecord::Relation::Original});
    return {};
}

Result<QList<CarriedRecord>> readConvertedRecords(const ProfilePaths &paths, const Conversion &conversion,
                                                  const Progress &progress)
{
    TRY_ASSIGN(const auto file, openVersion2File(paths, conversion.path));
    TRY_ASSIGN(const auto records, file->records(conversion.source, progress));
    TRY_ASSIGN(auto converted, convertVersion2Records(records, progress));
    TRY_ASSIGN(const Version2Position position, file->position(conversion.source));
    TRY(applyFeedPosition(paths.database(conversion.destination.id), position, converted));
    return converted;
}

Result<CarryReport> runConversion(const ProfilePaths &paths, const Conversion &conversion,
                                  const Progress &progress)
{
    TRY_ASSIGN(auto records, readConvertedRecords(paths, conversion, progress));
    const DatabaseHandle database = paths.database(conversion.destination.id);
    if (!conversion.path.isEmpty())
        return carryRecords(database, std::move(records), progress);

    const Version2Account &source = conversion.source;
    const QString destination = accountDigest(conversion.destination.serverAccountId);
    if (const QString recorded = readConversionState(paths, destinationKey(source));
        !recorded.isEmpty() && recorded != destination)
        return Error{ErrorKind::InvalidArgument,
                     u"the conversion was started for another account; sign in to that account"_s};
    TRY(writeConversionState(paths, destinationKey(source), destination));
    TRY_ASSIGN(const CarryReport report, carryRecords(database, std::move(records), progress));
    TRY(continueAutomaticBackup(paths, conversion));
    TRY(writeConversionState(paths, convertedStampKey(source), source.changeStamp));
    return report;
}

} // namespace

bool awaitsConversion(const ProfilePaths &paths)
{
    return QFile::exists(version2DatabasePath(paths)) && !QFile::exists(conversionStatePath(paths));
}

Result<QList<Conversion>> findConversions(const ProfilePaths &paths, const QString &path)
{
    QList<Conversion> conversions;
    if (path.isEmpty() && !QFile::exists(version2DatabasePath(paths)))
        return conversions;
    const AccountManager accounts(paths.database());
    TRY_ASSIGN(const Account current, accounts.current());
    TRY_ASSIGN(const Account localOnly, accounts.localOnly());
    TRY_ASSIGN(const auto file, openVersion2File(paths, path));
    TRY_ASSIGN(const auto sources, file->accounts());
    TRY_ASSIGN(const bool isBackup, file->isBackup());
    const bool hasOwnAccount =
        !current.isLocalOnly() && std::ranges::any_of(sources, [&](const Version2Account &source) {
            return keepsUsername({path, source, current});
        });
    for (const Version2Account &source : sources) {
        const bool wasStartedLocally = path.isEmpty() && readConversionState(paths, destinationKey(source)) ==
                                                             accountDigest(localOnly.serverAccountId);
        const bool staysLocal = source.username.isEmpty() || wasStartedLocally;
        Conversion conversion{path, source, staysLocal ? localOnly : current};
        if (path.isEmpty())
            conversion.status = statusInDataFolder(paths, conversion);
        else
            conversion.status = statusInChosenFile(paths, conversion, isBackup);
        // A user with an account under 2.0 is not the renamed owner of another one.
        if (conversion.status == Conversion::Status::NeedsConsent && hasOwnAccount &&
            !keepsUsername(conversion))
            conversion.status = Conversion::Status::Denied;
        conversions += conversion;
    }
    return conversions;
}

Result<CarryReport> runConversions(const ProfilePaths &paths, const QList<Conversion> &conversions,
                                   const Progress &progress)
{
    CarryReport total;
    for (const Conversion &conversion : conversions) {
        TRY_ASSIGN(const CarryReport report, runConversion(paths, conversion, progress));
        total.written += report.written;
        total.known += report.known;
        total.conflicting += report.conflicting;
    }
    return total;
}

QStringList version2Files(const ProfilePaths &paths)
{
    const QDir folder(paths.path());
    QStringList files =
        folder.entryList({u"daybook.sqlite"_s, u"daybook.sqlite-wal"_s, u"daybook.sqlite-shm"_s,
                          u"daybook.sqlite.snapshots"_s, u"daybook.sqlite.new-*"_s, version2DamagedFiles,
                          u"import-journal-*.bin"_s, u"import-options-*.ini"_s, u"second-device-*"_s});
    for (QString &file : files)
        file = folder.filePath(file);
    return files;
}

bool hasUnconvertedData(const ProfilePaths &paths)
{
    if (!QDir(paths.path()).entryList({version2DamagedFiles}).isEmpty())
        return true;
    const QString database = version2DatabasePath(paths);
    if (!QFile::exists(database))
        return !listSnapshots(database).isEmpty();
    const auto conversions = findConversions(paths);
    return !conversions || std::ranges::count(*conversions, Conversion::Status::Finished,
                                              &Conversion::status) < conversions->size();
}

Result<void> eraseVersion2Files(const ProfilePaths &paths)
{
    for (const QStringList files = version2Files(paths); const QString &path : files) {
        const bool isRemoved = QFileInfo(path).isDir() ? QDir(path).removeRecursively() : QFile::remove(path);
        if (!isRemoved)
            return Error{ErrorKind::InvalidArgument,
                         u"cannot delete %1; quit Daybook 2.0, and check the permissions"_s.arg(path)};
    }
    QFile::remove(conversionStatePath(paths));
    return {};
}

ErasureOffer erasureOffer(const ProfilePaths &paths)
{
    return static_cast<ErasureOffer>(readConversionState(paths, erasureOfferKey).toInt());
}

Result<void> setErasureOffer(const ProfilePaths &paths, ErasureOffer offer)
{
    if (version2Files(paths).isEmpty())
        return {};
    return writeConversionState(paths, erasureOfferKey, QString::number(static_cast<int>(offer)));
}

} // namespace daybook
