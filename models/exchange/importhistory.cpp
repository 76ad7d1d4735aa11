#include "models/exchange/importhistory.h"

#include "models/entry/entry.h"

#include <DaybookSync/Collection>

#include <QCryptographicHash>
#include <QFile>
#include <QFileInfo>
#include <QSettings>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

// A record of the journal consists of a fingerprint, an id and a digest.
constexpr qsizetype hashSize = 8;
constexpr qsizetype idSize = 16;
constexpr qsizetype journalRecordSize = 2 * hashSize + idSize;

QString accountFilePath(const DatabaseHandle &database, const QString &pattern)
{
    return QFileInfo(database.path).path() + u'/' + pattern.arg(database.account.key());
}

Error historyError(const QString &path)
{
    return {ErrorKind::StoreReadOnly, u"cannot access %1"_s.arg(path)};
}

Result<void> appendToJournal(const QString &path, const QByteArray &records)
{
    QFile file(path);
    // A full disk can have left a partial record.
    if (file.open(QIODevice::Append, QFile::ReadOwner | QFile::WriteOwner) &&
        (file.size() % journalRecordSize == 0 ||
         file.resize(file.size() / journalRecordSize * journalRecordSize)) &&
        file.write(records) == records.size() && file.flush())
        return {};
    return historyError(path);
}

Result<QByteArray> readJournal(const QString &path)
{
    QFile file(path);
    if (!file.exists())
        return QByteArray();
    const QByteArray records = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    if (file.error() != QFileDevice::NoError)
        return historyError(path);
    return records.left(records.size() / journalRecordSize * journalRecordSize);
}

} // namespace

ImportHistory::ImportHistory(const DatabaseHandle &database)
    : m_journalPath(accountFilePath(database, u"import-journal-%1.bin"_s)),
      m_optionsPath(accountFilePath(database, u"import-options-%1.ini"_s))
{
}

Result<void> ImportHistory::record(const QByteArray &fingerprint, const QList<RecordChange> &changes,
                                   const QHash<RecordId, RecordId> &replacements) const
{
    QByteArray records;
    for (const RecordChange &change : changes) {
        if ((!change.before || !change.after) && change.collection == entryCollection().name)
            records += fingerprint.first(hashSize) + change.id.uuid().toRfc4122() +
                       (change.after ? digestOf(*change.after) : digestOf(replacements.value(change.id)));
    }
    return records.isEmpty() ? Result<void>() : appendToJournal(m_journalPath, records);
}

Result<QHash<RecordId, QByteArray>> ImportHistory::addedBy(const QByteArray &fingerprint) const
{
    TRY_ASSIGN(const QByteArray records, readJournal(m_journalPath));
    QHash<RecordId, QByteArray> digests;
    for (QByteArrayView rest = records; !rest.isEmpty(); rest = rest.sliced(journalRecordSize)) {
        const RecordId id(QUuid::fromRfc4122(rest.sliced(hashSize, idSize)));
        if (fingerprint.startsWith(rest.first(hashSize)))
            digests.insert(id, rest.sliced(hashSize + idSize, hashSize).toByteArray());
        else
            digests.remove(id);
    }
    return digests;
}

QByteArray ImportHistory::digestOf(const Fields &fields)
{
    return QCryptographicHash::hash(encodeFields(fields), QCryptographicHash::Md5).first(hashSize);
}

QByteArray ImportHistory::digestOf(const RecordId &id)
{
    return QCryptographicHash::hash(id.uuid().toRfc4122(), QCryptographicHash::Md5).first(hashSize);
}

ImportOptions ImportHistory::version1Options(const QByteArray &signature) const
{
    ImportOptions options;
    if (signature.isEmpty() || !QFile::exists(m_optionsPath))
        return options;
    QSettings settings(m_optionsPath, QSettings::IniFormat);
    settings.beginGroup(signature);
    const auto text = [&settings](const char *key) { return settings.value(key).toString(); };
    // An absent or invalid value is ignored.
    std::ignore = options.set(u"zone"_s, text("zone"));
    std::ignore = options.set(
        u"decimal"_s, decimalPointNames().value(QStringList{u"."_s, u","_s}.indexOf(text("decimalPoint"))));
    std::ignore = options.set(u"dates"_s, dateOrderNames().value(settings.value("dateOrder", -1).toInt()));
    if (!text("invert").isEmpty())
        options.invertsSigns = text("invert") == u'1';
    for (const QString &name : {u"outgoing"_s, u"incoming"_s}) {
        for (const QStringList words = settings.value(name).toStringList(); const QString &word : words)
            std::ignore = options.set(name, word);
    }
    for (const QStringList roles = settings.value("roles").toStringList();
         const QString &assignment : roles) {
        const QStringList parts = assignment.split(u' ');
        if (const auto role = columnRoleFromName(parts.first()); role && parts.size() == 3)
            options.roles[{parts[1].toUShort(), parts[2].toUShort()}] = *role;
        else if (role)
            options.undetectedRoles += *role;
    }
    return options;
}

Result<void> ImportHistory::moveTo(const ImportHistory &target) const
{
    TRY_ASSIGN(const QByteArray records, readJournal(m_journalPath));
    if (!records.isEmpty())
        TRY(appendToJournal(target.m_journalPath, records));
    if (QFile::exists(m_optionsPath) && !QFile::exists(target.m_optionsPath) &&
        !QFile::copy(m_optionsPath, target.m_optionsPath))
        return historyError(target.m_optionsPath);
    return removeAll();
}

Result<void> ImportHistory::removeAll() const
{
    for (const QString &path : {m_journalPath, m_optionsPath}) {
        if (QFile::exists(path) && !QFile::remove(path))
            return historyError(path);
    }
    return {};
}

} // namespace daybook
