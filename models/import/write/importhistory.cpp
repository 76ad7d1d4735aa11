#include "models/import/write/importhistory.h"

#include "models/entry/entry.h"

#include <DaybookSync/Collection>
#include <DaybookSync/FieldsJson>

#include <QCryptographicHash>
#include <QFile>
#include <QFileInfo>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

// A record of the journal consists of a fingerprint, an id and a digest.
constexpr qsizetype hashSize = 8;
constexpr qsizetype idSize = 16;
constexpr qsizetype journalRecordSize = 2 * hashSize + idSize;
/// Replaces the fingerprint and the digest in a record of ImportHistory::recordOverlap().
constexpr QByteArrayView overlapMark("overlap!", hashSize);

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
    : m_journalPath(QFileInfo(database.path).path() + u"/import-history-%1.bin"_s.arg(database.account.key()))
{
}

Result<void> ImportHistory::record(const QByteArray &fingerprint, const QList<RecordChange> &changes) const
{
    QByteArray records;
    RecordId pairedRow;
    for (const RecordChange &change : changes) {
        if (change.collection != entryCollection().name)
            continue;
        const QByteArray prefix = fingerprint.first(hashSize) + change.id.uuid().toRfc4122();
        if (change.before && change.after)
            pairedRow = EntryFields::from(*change.after).importedRow;
        if (!change.after)
            records += prefix + partDigestOf(pairedRow);
        else if (!change.before)
            records += prefix + digestOf(*change.after);
        else if (!pairedRow.isNull() && EntryFields::from(*change.before).importedRow.isNull())
            records += prefix + digestOf(pairedRow);
        else
            records += prefix + updateDigestOf(*change.after);
    }
    return records.isEmpty() ? Result<void>() : appendToJournal(m_journalPath, records);
}

Result<void> ImportHistory::recordFields(const QByteArray &fingerprint, const QList<RecordId> &ids) const
{
    QByteArray records;
    for (const RecordId &id : ids)
        records += fingerprint.first(hashSize) + id.uuid().toRfc4122() + digestOf(id);
    return records.isEmpty() ? Result<void>() : appendToJournal(m_journalPath, records);
}

Result<void> ImportHistory::recordOverlap(const QByteArray &fingerprint, const QSet<RecordId> &ids) const
{
    if (ids.isEmpty())
        return {};
    // Each entry is recorded only once. Otherwise, a growing file would add all its rows with each import.
    TRY_ASSIGN(const QByteArray records, readJournal(m_journalPath));
    QSet<RecordId> unrecorded;
    for (QByteArrayView rest = records; !rest.isEmpty(); rest = rest.sliced(journalRecordSize)) {
        const RecordId id(QUuid::fromRfc4122(rest.sliced(hashSize, idSize)));
        if (rest.startsWith(overlapMark) || fingerprint.startsWith(rest.first(hashSize)))
            unrecorded.remove(id);
        else if (ids.contains(id))
            unrecorded.insert(id);
    }
    QByteArray added;
    for (const RecordId &id : std::as_const(unrecorded))
        added.append(overlapMark).append(id.uuid().toRfc4122()).append(overlapMark);
    return added.isEmpty() ? Result<void>() : appendToJournal(m_journalPath, added);
}

Result<QSet<RecordId>> ImportHistory::overlappingIds() const
{
    TRY_ASSIGN(const QByteArray records, readJournal(m_journalPath));
    QSet<RecordId> ids;
    for (QByteArrayView rest = records; !rest.isEmpty(); rest = rest.sliced(journalRecordSize)) {
        const RecordId id(QUuid::fromRfc4122(rest.sliced(hashSize, idSize)));
        if (rest.startsWith(overlapMark))
            ids.insert(id);
        else
            ids.remove(id);
    }
    return ids;
}

Result<QHash<RecordId, QByteArray>> ImportHistory::addedBy(const QByteArray &fingerprint) const
{
    TRY_ASSIGN(const QByteArray records, readJournal(m_journalPath));
    QHash<RecordId, QByteArray> digests;
    for (QByteArrayView rest = records; !rest.isEmpty(); rest = rest.sliced(journalRecordSize)) {
        const RecordId id(QUuid::fromRfc4122(rest.sliced(hashSize, idSize)));
        const QByteArray digest = rest.sliced(hashSize + idSize, hashSize).toByteArray();
        if (fingerprint.startsWith(rest.first(hashSize)))
            digests.insert(id, digest);
        else if (digests.value(id) == digest) // Another file has repeated the change after an undo.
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

QByteArray ImportHistory::updateDigestOf(const Fields &fields)
{
    return QCryptographicHash::hash("update" + encodeFields(fields), QCryptographicHash::Md5).first(hashSize);
}

QByteArray ImportHistory::partDigestOf(const RecordId &row)
{
    return digestOf(RecordId(QUuid::createUuidV5(row.uuid(), u"part"_s)));
}

RecordId ImportHistory::idOfField(const RecordId &trackerId, const QString &key)
{
    return RecordId(QUuid::createUuidV5(trackerId.uuid(), u"field "_s + key));
}

Result<void> ImportHistory::addJournal(const QString &path,
                                       const QHash<QByteArray, QByteArray> &digests) const
{
    TRY_ASSIGN(QByteArray records, readJournal(path));
    for (qsizetype at = hashSize + idSize; at < records.size(); at += journalRecordSize) {
        if (const auto digest = digests.constFind(records.sliced(at, hashSize)); digest != digests.cend())
            records.replace(at, hashSize, *digest);
    }
    return records.isEmpty() ? Result<void>() : appendToJournal(m_journalPath, records);
}

Result<void> ImportHistory::moveTo(const ImportHistory &target) const
{
    TRY(target.addJournal(m_journalPath, {}));
    return removeAll();
}

Result<void> ImportHistory::removeAll() const
{
    if (QFile::exists(m_journalPath) && !QFile::remove(m_journalPath))
        return historyError(m_journalPath);
    return {};
}

} // namespace daybook
