#include "models/store/importclaims.h"

#include "models/tracker/trackersettings.h"

#include <DaybookSync/RecordStore>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Keeps a record below coreRecordBytes, even if all its entries are paired.
constexpr qsizetype maxEntriesPerClaim = 200;

QString packIds(const QList<RecordId> &ids)
{
    QByteArray bytes;
    for (const RecordId &id : ids)
        bytes += id.uuid().toRfc4122();
    return QString::fromLatin1(bytes.toBase64());
}

QList<RecordId> unpackIds(const Record &claim, const QString &name)
{
    constexpr qsizetype uuidSize = 16;
    const QByteArray bytes =
        QByteArray::fromBase64(membersOf(claim.fields.value(u"value"_s)).get<QString>(name).toLatin1());
    QList<RecordId> ids;
    for (qsizetype start = 0; start + uuidSize <= bytes.size(); start += uuidSize)
        ids += RecordId(QUuid::fromRfc4122(bytes.sliced(start, uuidSize)));
    return ids;
}

QString fileKeyOf(const QByteArray &fingerprint) { return QString::fromLatin1(fingerprint.left(8).toHex()); }

bool isOfFile(const Record &claim, const QByteArray &fingerprint)
{
    return claim.fields.get<QString>(u"sensor"_s) == fileKeyOf(fingerprint);
}

Result<QList<Record>> readClaims(const RecordReader &reader)
{
    return reader.records(Query(trackerSettingCollection().name)
                              .where(u"kind"_s, Query::Equal, QString(settingkind::importClaim))
                              .where(u"value"_s, Query::NotEqual, {}));
}

enum class Claimant { ThisDevice, OtherDevice };

Result<QList<Record>> claimsOf(const RecordStore &store, Claimant claimant)
{
    TRY_ASSIGN(const QList<Record> all, readClaims(store));
    QList<Record> claims;
    for (const Record &claim : all) {
        TRY_ASSIGN(const bool isCreatedHere, store.isCreatedHere(claim.id));
        const bool isOwn = isCreatedHere || claim.sync.state != SyncState::Synced;
        if (isOwn == (claimant == Claimant::ThisDevice))
            claims += claim;
    }
    return claims;
}

} // namespace

Result<QList<RecordChange>> claimChanges(const RecordStore &store, const QByteArray &fingerprint,
                                         const QList<Entry> &entries)
{
    TRY_ASSIGN(const QList<Record> claims, claimsOf(store, Claimant::ThisDevice));
    QSet<RecordId> claimed;
    for (const Record &claim : claims) {
        for (const QList<RecordId> ids = unpackIds(claim, u"entries"_s) + unpackIds(claim, u"pairs"_s);
             const RecordId &id : ids)
            claimed += id;
    }
    QMap<RecordId, QList<Entry>> byTracker;
    for (const Entry &entry : entries) {
        const RecordId &row = entry.fields.importedRow;
        if (!claimed.contains(entry.id) || (!row.isNull() && !claimed.contains(row)))
            byTracker[entry.fields.trackerId] += entry;
    }
    const Collection &settings = trackerSettingCollection();
    QList<RecordChange> changes;
    for (const auto &[trackerId, all] : std::as_const(byTracker).asKeyValueRange()) {
        for (qsizetype start = 0; start < all.size(); start += maxEntriesPerClaim) {
            QList<RecordId> ids;
            QList<RecordId> pairs;
            for (const QList<Entry> part = all.mid(start, maxEntriesPerClaim); const Entry &entry : part) {
                ids += entry.id;
                if (!entry.fields.importedRow.isNull())
                    pairs << entry.id << entry.fields.importedRow;
            }
            const RecordId id = RecordId::random(*store.handle().random);
            // All versions ignore a setting of an unknown kind that has a sensor.
            const Fields claim{
                {u"tracker"_s, trackerId.toString()},
                {u"kind"_s, QString(settingkind::importClaim)},
                {u"sensor"_s, fileKeyOf(fingerprint)},
                {u"value"_s, objectOf({{u"entries"_s, packIds(ids)}, {u"pairs"_s, packIds(pairs)}})}};
            changes.append({id, settings.implicitState(claim), claim, settings.name});
        }
    }
    return changes;
}

Result<QList<RecordChange>> withdrawalChanges(const RecordStore &store, const QByteArray &fingerprint)
{
    TRY_ASSIGN(const QList<Record> claims, claimsOf(store, Claimant::ThisDevice));
    QList<RecordChange> changes;
    for (const Record &claim : claims) {
        if (isOfFile(claim, fingerprint))
            changes.append({claim.id, claim.fields, claim.collection.implicitState(claim.fields),
                            claim.collection.name});
    }
    return changes;
}

Result<bool> isFileClaimed(const RecordReader &reader, const QByteArray &fingerprint)
{
    TRY_ASSIGN(const QList<Record> claims, readClaims(reader));
    return std::ranges::any_of(claims, [&](const Record &claim) { return isOfFile(claim, fingerprint); });
}

Result<QSet<RecordId>> entriesClaimedElsewhere(const RecordStore &store)
{
    TRY_ASSIGN(const QList<Record> claims, claimsOf(store, Claimant::OtherDevice));
    QList<RecordId> ids;
    for (const Record &claim : claims)
        ids += unpackIds(claim, u"entries"_s);
    return QSet<RecordId>(ids.cbegin(), ids.cend());
}

Result<QHash<RecordId, QSet<QString>>> claimingFiles(const RecordReader &reader)
{
    TRY_ASSIGN(const QList<Record> claims, readClaims(reader));
    QHash<RecordId, QSet<QString>> files;
    for (const Record &claim : claims) {
        for (const QList<RecordId> ids = unpackIds(claim, u"entries"_s); const RecordId &id : ids)
            files[id] += claim.fields.get<QString>(u"sensor"_s);
    }
    return files;
}

Result<QSet<RecordId>> rowsOfDeletedPairs(const RecordReader &reader)
{
    TRY_ASSIGN(const QList<Record> claims, readClaims(reader));
    QMultiHash<RecordId, RecordId> rowsByEntry;
    for (const Record &claim : claims) {
        const QList<RecordId> pairs = unpackIds(claim, u"pairs"_s);
        for (qsizetype i = 0; i + 1 < pairs.size(); i += 2)
            rowsByEntry.insert(pairs[i], pairs[i + 1]);
    }
    TRY_ASSIGN(const auto records, reader.recordsById(entryCollection().name, rowsByEntry.uniqueKeys()));
    for (const Record &record : records) {
        if (!record.deleted)
            rowsByEntry.remove(record.id);
    }
    return QSet<RecordId>(rowsByEntry.cbegin(), rowsByEntry.cend());
}

} // namespace daybook
